//! The tests and reports that only a lab gets. `crate::lab` builds it.

pub mod contract;
pub mod log_layout;
mod message;
mod steps;
mod story;
pub mod diagnosis;
pub mod summary;
