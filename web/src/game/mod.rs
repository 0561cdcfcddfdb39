//! The game "You are the network": a level with its board, the card of a win, and the map of all levels.
//!
//! The rules of the game are in `raft_sim_classroom::game`. A release loads this code only for a level.

pub(crate) mod linked_solutions;
pub mod text;
pub(crate) mod link;
mod hint;
pub(crate) mod table;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod hint_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod board_view;
#[cfg(target_arch = "wasm32")]
mod pile_view;
#[cfg(target_arch = "wasm32")]
mod win_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod map_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod share_view;
