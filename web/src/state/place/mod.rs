//! The place: the activity that is open, and the way to another one. Only `navigation.rs` changes the activity.

pub mod activity;
pub(crate) mod navigation;
