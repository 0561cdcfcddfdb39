//! The details of a selected server, link or client.

#[cfg(target_arch = "wasm32")]
pub(crate) mod link_panel;
pub mod link_text;

pub mod clients;
pub mod fields;
pub mod program_fields;
#[cfg(target_arch = "wasm32")]
mod program_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod clients_view;
#[cfg(target_arch = "wasm32")]
mod proof_view;
#[cfg(target_arch = "wasm32")]
mod overview;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;
