//! The scrub bar, play and steps, branches, and jumps to an event.

pub(crate) mod search;
pub mod branches;
pub mod conditions;
pub mod preview;
#[cfg(target_arch = "wasm32")]
pub(crate) mod undo_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod branches_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod go_to;
#[cfg(target_arch = "wasm32")]
pub(crate) mod landmarks;
pub mod leader_name;
#[cfg(target_arch = "wasm32")]
pub(crate) mod preview_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod scrubber;
#[cfg(target_arch = "wasm32")]
pub(crate) mod seek_progress;
#[cfg(target_arch = "wasm32")]
pub(crate) mod transport;
pub mod text;
