//! The space-time diagram, its marks and its zoom, and its form as a figure.

pub(crate) mod window;
pub mod event_marks;
#[cfg(target_arch = "wasm32")]
pub(crate) mod causality;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod figure_view;
#[cfg(target_arch = "wasm32")]
mod paint;
#[cfg(target_arch = "wasm32")]
pub(crate) mod zoom_view;
pub mod zoom;
#[cfg(target_arch = "wasm32")]
pub(crate) mod emphasis;
pub mod text;
