//! The records of a run: everything that happened, in order.

use alloc::string::String;
use alloc::sync::Arc;

use raft_core::{ServerId, Time};
use raft_sim_scenario::programs::contract::{Answer, Input};

/// Something that happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    /// The time.
    pub at: Time,
    /// The event.
    pub what: What,
}

/// An event of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(clippy::large_enum_variant, reason = "each input of a program is a step, so a box would only add allocations")]
pub enum What {
    /// A program got an input and answered. Without an answer it failed.
    Step {
        /// Its server.
        server: ServerId,
        /// The input.
        input: Input,
        /// The answer.
        answer: Option<Answer>,
    },
    /// An action of the scenario, as its text.
    Act(String),
    /// A client's request, or the end of one.
    Client {
        /// The event in words.
        sentence: String,
        /// True for each attempt of a request after the first.
        is_retry: bool,
    },
    /// A message leaves for another server.
    Sends {
        /// Its number in the run.
        flight: u64,
        /// The sender.
        from: ServerId,
        /// The receiver.
        to: ServerId,
        /// The message, as the sender wrote it.
        body: Arc<str>,
    },
    /// The message with this number reaches its receiver.
    Arrives(u64),
    /// A server crashes.
    Crashes(ServerId),
}
