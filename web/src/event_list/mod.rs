//! The event list: the events of the run in words, and the announcements for screen readers.

pub mod description;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub(crate) mod live_region;
pub(crate) mod visible_lines;
#[cfg(target_arch = "wasm32")]
pub(crate) mod caption_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod summary_view;
