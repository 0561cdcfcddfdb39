//! *Try this*: the menu of trials, and the card of the open one. `raft_library::trials` defines and measures them.

pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
