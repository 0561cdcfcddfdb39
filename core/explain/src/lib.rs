//! Explanations of a run, in words and in the formats of other tools.
//!
//! - `facts`: the links, votes and copies of a moment, which captions, `why` and `inspect` share.
//! - [`narration`]: the story, one line for each fact.
//! - `situation`: the caption under the picture.
//! - [`why`]: the answers to "Why?". It finds facts in the current state and in past events, and tries short sequences
//!   of steps on copies of the world.
//! - `inspect`: the reason and the history of the cluster, a server, an entry or a client.
//! - [`knowledge`]: what one server knows; [`intervals`]: the intervals of the space-time diagram.
//! - `message`: the fields of a message; `figure_2`: its receiver's checks; `exchange`: its way to its effect and its
//!   reply.
//! - `storyboard`: the stops of a run, and the moves between them.
//! - `warnings`: the lines of a scenario that are valid, but do not do what they seem to.
//! - [`state`]: a moment as plain data; [`export`]: pictures, diagrams, transcripts and reports.
//!
//! This crate is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;
#[macro_use]
extern crate raft_sim_scenario;

mod facts;
pub mod narration;
pub mod situation;
pub mod message;
pub mod figure_2;
pub mod exchange;
pub mod why;
pub mod inspect;
pub mod knowledge;
pub mod intervals;
pub mod state;
pub mod storyboard;
pub mod export;
pub mod warnings;

pub use facts::votes::is_split;
pub use raft_sim_engine::checks::verdict;
