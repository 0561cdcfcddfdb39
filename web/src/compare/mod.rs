//! The comparison of runs on one clock.

pub mod modes;
pub mod protocols;
pub mod run_difference;
pub mod with_raft;

#[cfg(target_arch = "wasm32")]
mod desk;
#[cfg(target_arch = "wasm32")]
pub(crate) mod side_by_side;
#[cfg(target_arch = "wasm32")]
mod modes_view;
#[cfg(target_arch = "wasm32")]
mod protocols_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;
