//! The test suite for programs: implementations of Raft in any language, connected through a protocol.
//!
//! The engine runs them like its own servers, and checks only what they do and report. This crate has no processes:
//! [`Programs`] is the connection to them.
//!
//! - `protocol`: inputs and answers as lines of JSON (feature `programs`).
//! - `possible_causes`: the mistake behind a failed expectation; `timers`: those among the timers.
//! - [`expected`](mod@expected): the behaviour of Raft where a program went wrong.
//! - [`run`]: a scenario on live programs; `records`: everything that happened.
//! - `watch`: the checks of each answer that the engine does not have.
//! - `recording`: the file of a run (feature `programs`).
//! - `refused`: the statements that need the Raft of this project.
//! - [`stages`]: the test suite; [`schedule`]: random faults for its searches.
//! - [`shorten`](mod@shorten): the shortest scenario that still fails; `failure`: a failed run (feature `programs`).
//! - `runner`: the tests of a stage, and their verdicts; `prerequisites`: those to skip (feature `programs`).
//! - `readable`: a run as a person reads it (feature `programs`).
//!
//! This crate is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;
#[macro_use]
extern crate raft_sim_scenario;

mod possible_causes;
mod timers;
pub mod expected;
#[cfg(feature = "programs")]
pub mod protocol;
#[cfg(feature = "programs")]
pub mod recording;
pub(crate) mod records;
mod refused;
pub mod run;
pub mod watch;
pub mod schedule;
pub mod stages;
pub mod shorten;
#[cfg(feature = "programs")]
pub mod failure;
#[cfg(feature = "programs")]
pub mod runner;
#[cfg(feature = "programs")]
mod prerequisites;
#[cfg(feature = "programs")]
pub mod readable;

#[cfg(test)]
mod tests;

pub use raft_sim_scenario::programs::contract::{
    Answer, Effect, Fault, Feature, Input, Programs, Reply, Report, Terms,
};
pub use raft_sim_scenario::programs::extensions::InputContext;
pub use records::{Record, What};
pub use refused::{Refusal, refused};
pub use run::{Played, play};
