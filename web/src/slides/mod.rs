//! Slides on the page: their preview, their files and their print. `raft-sim-classroom` makes them.

#[cfg(target_arch = "wasm32")]
mod files;
#[cfg(target_arch = "wasm32")]
mod print_view;
pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
