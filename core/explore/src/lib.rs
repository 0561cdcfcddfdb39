//! The explorer: searches for a schedule that violates a safety property, and shortens it.
//!
//! - [`budget`]: the limits for faults; [`Start`]: the state from which the schedules start.
//! - `walk` draws the next operation, `aims` plans sequences of operations, `play` executes them, and `coverage` stores
//!   what the search has seen.
//! - [`Explorer`] stores the schedules that reached something new, and continues them.
//! - [`Minimiser`] removes unnecessary parts of the result and returns it as a scenario.
//! - [`Trials`] runs given scenarios with edited rules until one of them fails. [`stalled_run`] returns a run whose
//!   goal the cluster does not reach.
//! - [`draw`]: random settings, faults, requests and changes, also for the random schedules of the tests.
//!
//! A search is a function of its seed. It has no clock and no threads: the caller runs it in slices of events and can
//! stop at any time.
//!
//! This crate is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;

pub mod draw;
mod setup;
mod play;
mod walk;
mod aims;
mod coverage;
mod search;
mod minimise;
mod simpler;
mod fewer_servers;
mod report;
mod trials;
mod liveness;

#[cfg(test)]
mod tests;

pub use minimise::Minimiser;
pub use play::{Goal, Op};
pub use raft_sim_engine::world::rng::Chance;
pub use raft_sim_scenario::budget::{self, Budget};
pub use search::{Explorer, Found, PHASE, Progress};
pub use setup::Start;
pub use trials::{Trial, Trials, stalled_run};
