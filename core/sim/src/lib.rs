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
//! The code is in the internal crates `raft-sim-…`. The names that the README shows are stable, and any other can
//! change in a new version.
#![no_std]

/// The protocol. Its types are in the interface of this crate.
pub use raft_core;
/// The protocol to compare it with.
pub use raft_paxos;
pub use raft_sim_classroom::possible_logs;
pub use raft_sim_engine::{checks, metrics, timeline, world};
pub use raft_sim_scenario::{text, value};
#[doc(inline)]
pub use {raft_sim_explain as explain, raft_sim_explore as explore};

/// The text of a run: parser, formatter, settings and exercises.
pub mod scenario {
    pub use raft_sim_classroom::{exercise, prediction};
    pub use raft_sim_scenario::*;
}

/// Programs as servers: implementations of Raft in any language, their checks and their test suite.
pub mod programs {
    pub use raft_sim_engine::programs::{checks, storm};
    pub use raft_sim_scenario::programs::{answers, contract, extensions};
    pub use raft_sim_suite::*;
}

/// A run in the formats of other programs.
pub mod formats {
    #[cfg(feature = "class-lists")]
    pub use raft_sim_classroom::class_list;
    pub use raft_sim_classroom::{exam_files, slides};
    pub use raft_sim_engine::share_link;
    pub use raft_sim_explain::{export, state};
    #[doc(inline)]
    pub use raft_sim_traces::{self as foreign_traces, decode};
}

/// The program in README.md is a test.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
