//! Highlights: overlays that each answer one question about the present moment.
//!
//! - `quorum`: can the selected servers decide on their own?
//! - `commit`: can an entry still be lost?
//! - `knowledge`: what can one server know about the others?
//!
//! The answers are plain data. `text` describes them, `view` shows that text in a panel, and `marks` draws them into
//! the pictures.

pub(crate) mod commands;
mod quorum;
mod commit;
mod knowledge;
pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod marks;

pub use commit::{Safety, Standing, safety};
pub use knowledge::{Belief, Known};
pub use quorum::{Ballot, Half, Quorum, Side};

#[cfg(test)]
mod tests;
