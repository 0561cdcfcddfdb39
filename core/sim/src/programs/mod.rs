//! Programs as servers: implementations of Raft in any language, connected through a protocol.
//!
//! [`crate::world`] runs them like its own servers. Every check uses only what a program does and reports. This crate
//! has no processes: [`Programs`] is the connection to them.
//!
//! - [`contract`]: inputs, effects and reports; [`answers`]: the answers so far, which make a run repeatable.
//! - `protocol`: the contract as lines of JSON (feature `programs`).
//! - [`checks`]: the checks from outside, and every way to fail; `majority`: those that need the reports of all voters.
//! - `elections`: mistakes that only delay elections; `timers`: a possible cause of a run without progress.
//! - [`storm`]: programs that never come to rest.
//! - [`expected`](mod@expected): the behaviour of Raft where a program went wrong.
//! - [`run`]: a scenario on live programs; `records`: everything that happened.
//! - `recording`: the file of a run (feature `programs`).
//! - `refused`: the statements that need the Raft of this project.
//! - [`stages`]: the test suite; [`schedule`]: random faults for its searches.
//! - [`shorten`](mod@shorten): the shortest scenario that still fails; `failure`: a failed run (feature `programs`).
//! - `runner`: the tests of a stage, and their verdicts (feature `programs`).

pub mod contract;
pub mod answers;
pub mod checks;
pub(crate) mod majority;
pub(crate) mod elections;
mod timers;
pub mod storm;
pub mod expected;
#[cfg(feature = "programs")]
pub mod protocol;
#[cfg(feature = "programs")]
pub mod recording;
pub(crate) mod records;
mod refused;
pub mod run;
pub mod schedule;
pub mod stages;
pub mod shorten;
#[cfg(feature = "programs")]
pub mod failure;
#[cfg(feature = "programs")]
pub mod runner;

#[cfg(test)]
mod tests;

pub use contract::{Answer, Effect, Fault, Feature, Input, Programs, Report, Terms};
pub use records::{Record, What};
pub use refused::{Refusal, refused};
pub use run::{Played, play};
