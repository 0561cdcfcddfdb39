//! The simulator: it executes a scenario with real servers. One run is a pure function of its scenario.
//!
//! Start at [`world::run::Run`] for a run from start to end, and at [`timeline::Timeline`] for time travel.
//!
//! - [`world`]: servers, network, disks and clients, moved by one queue of events.
//! - [`checks`]: safety properties, lemmas, stalls, linearizability; [`programs`]: the same for programs as servers.
//! - [`metrics`]: latencies, throughput and queues, counted at each event, and their distribution over many seeds.
//! - [`timeline`]: time travel, branches, and the comparison of two runs.
//! - [`share_link`]: a run as a URL.
//!
//! # How it works
//!
//! - **Events.** One queue contains all future events, sorted by time and then by number. A message in flight is an
//!   event in this queue, and its position in the picture follows from the times of its ends.
//! - **Steps.** At the same time, an event comes before a step of the scenario. The page records each action of the
//!   user as a step with its time, so a replay reaches the same state.
//! - **Programs.** A server is the Raft or the Multi-Paxos of this project, or a program that runs outside. Everything
//!   that a program has got since its start determines its next answer, so a run stays a function of its scenario and
//!   these answers. If an answer is missing, the world stops with a question. `raftlab test` asks the program and goes
//!   on. An event that can give work to several servers, such as a step of the script, first happens in a copy until
//!   all its answers are known. The page has the answers of a recording.
//! - **Checks.** The checker has its own history of leaders and committed entries. A broken lemma or a stall is not a
//!   violation.
//!
//! # Invariants
//!
//! - `seek(t)` gives the same state as a new run until `t`. Branches, links and stepping back depend on this.
//! - The digest of a state contains defined fields in a fixed order, however the code stores them, so later versions
//!   can verify today's links.
//!
//! This crate is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;
#[macro_use]
extern crate raft_sim_scenario;

pub mod world;
pub mod checks;
pub mod programs;
pub mod metrics;
pub mod timeline;
pub mod share_link;
