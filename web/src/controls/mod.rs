//! The controls of the bar: requests, faults, protocol settings and election timing.

pub mod timing;
#[cfg(target_arch = "wasm32")]
pub(crate) mod timing_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod faults;
#[cfg(target_arch = "wasm32")]
pub(crate) mod protocol;
pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod cluster;
