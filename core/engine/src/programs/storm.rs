//! Programs that never come to rest: two servers answer each other without end, or a timer fires without a pause.
//!
//! Without a limit, such a run looks like a program that hangs.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::sync::Arc;
use core::fmt;

use raft_core::{ServerId, Time};
use raft_sim_scenario::programs::contract::{Input, quoted_kind};

/// The time in which repetitions are counted.
const SPAN: Time = Time::seconds(1);

/// The most repetitions in this time, if no client sends a request.
const MAX_REPETITIONS: usize = 2_000;

/// The additional repetitions for each request of a client.
const REPETITIONS_PER_REQUEST: usize = 50;

/// An action that a server repeats.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Repeated {
    /// It sends messages to a server.
    Messages(ServerId),
    /// Its timer with this name fires.
    Timer(Arc<str>),
}

/// The repetitions in the current span of time.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Storms {
    since: Time,
    requests: usize,
    counts: BTreeMap<(ServerId, Repeated), usize>,
}

impl Storms {
    /// Counts a request of a client.
    pub(crate) fn request(&mut self) {
        self.requests += 1;
    }

    /// Counts an action. Returns true if the server repeats it too often.
    pub(crate) fn count(&mut self, now: Time, server: ServerId, action: Repeated) -> bool {
        if now.since(self.since) >= SPAN {
            *self = Storms { since: now, ..Storms::default() };
        }

        let count = self.counts.entry((server, action)).or_default();
        *count += 1;
        *count > MAX_REPETITIONS + REPETITIONS_PER_REQUEST * self.requests
    }
}

/// A server that repeats an action again and again.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Storm {
    /// The server.
    pub server: ServerId,
    /// The action.
    pub action: Repeated,
    /// The last message that it sent, by its type.
    pub message: String,
    /// The last input of the server.
    pub input: String,
}

impl Storm {
    /// Describes the storm of a server. `body` is the last message that it sent, and `input` is its last input.
    pub(crate) fn new(server: ServerId, action: Repeated, body: &str, input: Option<&Input>) -> Storm {
        let input = input.map_or_else(|| String::from("the start"), Input::in_words);
        Storm { server, action, message: quoted_kind(body), input }
    }
}

impl fmt::Display for Storm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Storm { server, action, message, input } = self;
        match action {
            Repeated::Messages(to) => write!(
                f,
                "{server} sends messages to {to} again and again: more than {MAX_REPETITIONS} within {SPAN} of simulated time. The last one is {message}, and follows {input}."
            ),
            Repeated::Timer(timer) => write!(
                f,
                "The timer \"{timer}\" of {server} expires again and again: more than {MAX_REPETITIONS} times within {SPAN} of simulated time. The field \"ms\" of \"set_timer\" is in milliseconds."
            ),
        }
    }
}
