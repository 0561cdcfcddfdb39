//! The tests and reports that only a lab gets. `crate::lab` builds it.

pub mod contract;
mod terms;
pub mod watch;
pub mod log_layout;
mod message;
mod effects;
mod steps;
mod timeouts;
mod story;
mod evidence;
mod suspects;
mod stall;
pub mod diagnosis;
pub mod summary;
