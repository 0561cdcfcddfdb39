//! The tests and reports that only a lab gets. `crate::lab` builds it.

pub mod contract;
mod terms;
pub mod watch;
pub mod log_layout;
mod message;
mod steps;
mod timeouts;
mod story;
pub mod diagnosis;
pub mod summary;
