//! The answers to frequent questions, and the forecast for the user's own cluster.

pub mod own_cluster_text;
pub mod shown;
pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chunks;
#[cfg(target_arch = "wasm32")]
pub(crate) mod own_cluster_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
