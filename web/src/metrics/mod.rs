//! The panel of metrics: one run as a table, and the same scenario with many seeds.

pub mod table;
pub mod chart;
pub mod seeds;
pub mod text;
#[cfg(target_arch = "wasm32")]
mod seeds_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
