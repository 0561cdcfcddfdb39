//! The cards: those of the cluster, a server, an entry, a client, a link and a followed message, and the plain ones of
//! chapters and levels. `state/selection/reveal.rs` says what they may show.
//!
//! Each card has the same order: name, reason, state, history, actions. `raft_sim_explain::inspect` writes the reasons
//! and histories, and `app/cards.rs` adds the parts that belong to other features.

pub mod heading;
pub mod content;
pub mod names;
pub mod clients;
pub mod fields;
pub mod program_fields;
pub mod exchange;
pub mod plain_state;
pub mod plain_message;
pub mod text;
pub mod link_text;

#[cfg(target_arch = "wasm32")]
pub(crate) mod frame_view;
#[cfg(target_arch = "wasm32")]
mod reason_view;
#[cfg(target_arch = "wasm32")]
mod history_view;
#[cfg(target_arch = "wasm32")]
mod departure;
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
#[cfg(target_arch = "wasm32")]
pub(crate) mod exchange_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod plain_view;
