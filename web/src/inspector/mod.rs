//! The cards of the Inspect tab: the cluster, a server, an entry, a client and a link. `following` has that of a
//! message.
//!
//! Each card has the same order: name, reason, state, history, actions. `raft_sim_explain::inspect` writes the reasons
//! and histories, and `app/cards.rs` adds the parts that belong to other features.

pub mod heading;
pub mod content;
pub mod names;
pub mod clients;
pub mod fields;
pub mod program_fields;
pub mod text;
pub mod link_text;

#[cfg(target_arch = "wasm32")]
pub(crate) mod frame_view;
#[cfg(target_arch = "wasm32")]
mod reason_view;
#[cfg(target_arch = "wasm32")]
mod history_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod cluster_card;
#[cfg(target_arch = "wasm32")]
mod overview;
#[cfg(target_arch = "wasm32")]
pub(crate) mod server_view;
#[cfg(target_arch = "wasm32")]
mod store_view;
#[cfg(target_arch = "wasm32")]
mod program_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod entry_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod clients_view;
#[cfg(target_arch = "wasm32")]
mod signs_view;
#[cfg(target_arch = "wasm32")]
mod proof_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod link_panel;
