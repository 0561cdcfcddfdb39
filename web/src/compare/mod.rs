//! *Compare*: runs on one clock, with the result first.

pub(crate) mod choice;
pub mod comparison;
pub mod verdict;
pub mod modes;
pub mod protocols;
pub mod run_difference;
pub mod with_raft;
pub mod text;

#[cfg(target_arch = "wasm32")]
mod answers;
#[cfg(target_arch = "wasm32")]
mod player;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod choices_view;
#[cfg(target_arch = "wasm32")]
mod runs_view;
#[cfg(target_arch = "wasm32")]
mod figures_view;
#[cfg(target_arch = "wasm32")]
mod link_view;
#[cfg(target_arch = "wasm32")]
mod seeds_view;
