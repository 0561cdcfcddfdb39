//! The selected server, entry, message, client or link, with its card or menu, and the facts that are emphasized.

mod choosing;
mod card;
pub mod reveal;
pub mod highlight;
pub mod facts;
pub mod paused_message;
pub mod server_fields;

pub use choosing::{Selection, Target};
