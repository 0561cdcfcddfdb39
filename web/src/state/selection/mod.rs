//! The selected server, entry, message, client or link, with its card or menu, and the facts that are emphasized.

#[cfg(target_arch = "wasm32")]
mod choosing;
#[cfg(target_arch = "wasm32")]
mod card;
pub mod reveal;
pub mod highlight;
pub mod facts;
pub mod paused_message;
pub mod server_fields;

#[cfg(target_arch = "wasm32")]
pub use choosing::{Selection, Target};
