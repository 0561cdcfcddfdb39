//! The picture of the run on the page, and everything that the reader can do in it.

pub mod text;
pub mod menu_place;
pub mod first_actions;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod paint;
#[cfg(target_arch = "wasm32")]
mod names;
#[cfg(target_arch = "wasm32")]
mod server_middles;
#[cfg(target_arch = "wasm32")]
pub(crate) mod menu;
#[cfg(target_arch = "wasm32")]
mod server_actions;
#[cfg(target_arch = "wasm32")]
mod menu_items;
#[cfg(target_arch = "wasm32")]
pub(crate) mod wall_gesture;
#[cfg(target_arch = "wasm32")]
pub(crate) mod log_keys;
#[cfg(target_arch = "wasm32")]
pub(crate) mod log_tools;
#[cfg(target_arch = "wasm32")]
pub(crate) mod tools;
#[cfg(target_arch = "wasm32")]
mod menu_links;
