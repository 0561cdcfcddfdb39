//! The place: the activity that is open, the way to another one, and its entry in the browser's history.
//!
//! Only `navigation.rs` changes the activity, and only `history.rs` decides what the history gets.

pub mod activity;
pub(crate) mod navigation;
pub(crate) mod screen_route;
pub(crate) mod history;
pub(crate) mod opening;
pub(crate) mod entry_state;
mod unwritten;
