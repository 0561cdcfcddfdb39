//! A simulated world for [`raft_core`]: servers with disks and clocks, a network, clients, scenarios, and time travel.
//! One run is a pure function of its [`scenario::Scenario`].
//!
//! - [`scenario`]: the text of a run: parser, formatter, settings.
//! - [`world`]: servers, network, disks and clients, moved by one queue of events.
//! - [`checks`]: safety properties, lemmas, stalls, linearizability.
//! - [`metrics`]: latencies, throughput and queues, counted at each event.
//! - [`timeline`]: time travel, branches, and the comparison of two runs.
//! - [`explain`]: the story and the answers to "Why?".
//! - [`explore`]: the search for a schedule that violates a safety property.
//! - [`possible_logs`]: the answer to "Could these logs exist?".
//! - [`programs`]: servers that are programs in any language.
//! - [`formats`]: share links, exports, and traces of other implementations.
//!
//! The module `compat` has the paths and names of version 0.1.
#![no_std]

extern crate alloc;

/// The protocol. Its types are in the interface of this crate.
pub use raft_core;
/// The protocol to compare it with.
pub use raft_paxos;

#[macro_use]
pub mod text;
pub mod value;
mod hasher;
pub mod scenario;
pub mod world;
pub mod programs;
pub mod checks;
pub mod metrics;
pub mod timeline;
pub mod explain;
pub mod explore;
pub mod possible_logs;
pub mod formats;
mod old_names;
mod compat;

#[allow(deprecated, reason = "the old paths stay usable")]
pub use compat::*;

/// The program in README.md is a test.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
