//! The page inside another page: its parts, and the messages of the embedding page.

pub mod commands;
#[cfg(target_arch = "wasm32")]
pub(crate) mod embedded_page;
#[cfg(target_arch = "wasm32")]
pub(crate) mod ignored_options;
#[cfg(target_arch = "wasm32")]
pub(crate) mod post_message;
pub mod raftscope;
#[cfg(target_arch = "wasm32")]
pub(crate) mod raftscope_view;
#[cfg(target_arch = "wasm32")]
mod stops;
