//! The page inside another page: its parts, and the messages of the embedding page.

pub(crate) mod requests;
pub(crate) mod first_run;
pub mod commands;
#[cfg(target_arch = "wasm32")]
pub(crate) mod embedded_page;
pub(crate) mod ignored_options;
#[cfg(target_arch = "wasm32")]
pub(crate) mod post_message;
pub mod raftscope;
pub(crate) mod raftscope_keys;
mod stops;
