//! The whiteboard: any run, moved by hand, with captions that become a link, an embed and slides.
//!
//! The story is the scenario of the run, so the URL, the Text tab and all exports follow it. Its edits are
//! in `raft_sim_classroom::whiteboard`, and the rows with their piles are those of the game. The sandbox
//! shows the same caption field and strip of stops.

pub mod text;
pub mod verdict_text;
pub(crate) mod story;
pub(crate) mod session;
pub(crate) mod sandbox;
#[cfg(target_arch = "wasm32")]
mod pointer_view;
pub(crate) mod caption;
pub(crate) mod stops;
#[cfg(target_arch = "wasm32")]
mod caption_view;
#[cfg(target_arch = "wasm32")]
mod revise_view;
#[cfg(target_arch = "wasm32")]
mod notes_view;
pub(crate) mod draft;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod panel_view;
#[cfg(target_arch = "wasm32")]
mod decision_view;
#[cfg(target_arch = "wasm32")]
mod moves_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod strip_view;
#[cfg(target_arch = "wasm32")]
mod setup_view;
pub mod shown_parts;
#[cfg(target_arch = "wasm32")]
mod shown_parts_view;
#[cfg(target_arch = "wasm32")]
mod entry_view;
#[cfg(target_arch = "wasm32")]
mod verdict_view;
