//! The requests of clients, from their arrival to their reply.
//!
//! A call is first *new*, then *submitted* to the core with the others of its batch, and then *waiting* until an index
//! is applied.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use std::{io, mem};

use raft_core::{Command, Index, Log, Position, Term};

use super::inbox::ConnectionId;
use super::protocol::Reply;
use super::state::State;

/// The time after which a server gives up on a call.
const MAX_WAIT: Duration = Duration::from_secs(2);

/// The number of calls that a server holds. Beyond it, a quick refusal serves a client better than a long wait.
pub const MAX_CALLS: usize = 1_000;

/// The size of the keys and values of all calls that a server holds.
pub const MAX_BYTES: usize = 4 << 20;

/// A put or a get.
struct Call {
    client: ConnectionId,
    key: String,
    /// The value of a put; `None` for a get.
    value: Option<String>,
    deadline: Instant,
}

impl Call {
    fn bytes(&self) -> usize {
        self.key.len() + self.value.as_ref().map_or(0, String::len)
    }

    /// Returns the reply to a call that never takes effect.
    fn refusal(self, reason: &str) -> (ConnectionId, Reply) {
        (self.client, Reply::Unavailable { unavailable: reason.into(), may_take_effect: false })
    }

    /// Returns the reply to a call that the core has got, and whose outcome this server does not know.
    fn abandonment(self, reason: &str) -> (ConnectionId, Reply) {
        (self.client, Reply::Unavailable { unavailable: reason.into(), may_take_effect: self.value.is_some() })
    }
}

struct Waiting {
    call: Call,
    index: Index,
    /// The term of a put's entry; `None` for a get.
    term: Option<Term>,
}

/// All calls of a server.
#[derive(Default)]
pub struct Calls {
    new_puts: Vec<Call>,
    new_gets: Vec<Call>,
    /// The batches by the number of their proposal or read.
    submitted: BTreeMap<u64, Vec<Call>>,
    waiting: Vec<Waiting>,
    /// The replies that the server has yet to send.
    pub replies: Vec<(ConnectionId, Reply)>,
}

impl Calls {
    /// Adds a call to the next batch, or refuses it if the server is full.
    pub fn accept(&mut self, client: ConnectionId, key: String, value: Option<String>) {
        let call = Call { client, key, value, deadline: Instant::now() + MAX_WAIT };
        if !self.has_room_for(&call) {
            self.replies.push(call.refusal("this server is overloaded"));
        } else if call.value.is_some() {
            self.new_puts.push(call);
        } else {
            self.new_gets.push(call);
        }
    }

    fn has_room_for(&self, call: &Call) -> bool {
        let new = self.new_puts.iter().chain(&self.new_gets);
        let waiting = self.waiting.iter().map(|waiting| &waiting.call);
        let held = new.chain(self.submitted.values().flatten()).chain(waiting);

        let bytes: usize = held.clone().map(Call::bytes).sum();
        held.count() < MAX_CALLS && bytes + call.bytes() <= MAX_BYTES
    }

    /// Makes the new puts the batch `number`, and returns their commands.
    pub fn take_puts(&mut self, number: u64) -> io::Result<Vec<Command>> {
        // A command is the JSON `[key, value]`, which state.rs and trace.rs decode.
        let encode = |call: &Call| Ok(serde_json::to_vec(&(&call.key, &call.value))?.into());
        let commands = self.new_puts.iter().map(encode).collect();
        if !self.new_puts.is_empty() {
            self.submitted.insert(number, mem::take(&mut self.new_puts));
        }
        commands
    }

    /// Makes the new gets the batch `number`. Returns false if there are none.
    pub fn take_gets(&mut self, number: u64) -> bool {
        if self.new_gets.is_empty() {
            return false;
        }
        self.submitted.insert(number, mem::take(&mut self.new_gets));
        true
    }

    /// Lets each put of a batch wait for its own entry.
    pub fn await_entries(&mut self, number: u64, first: Position) {
        for (call, index) in self.submitted.remove(&number).into_iter().flatten().zip(first.index.0..) {
            self.waiting.push(Waiting { call, index: Index(index), term: Some(first.term) });
        }
    }

    /// Lets the gets of a batch wait for their read index (thesis §6.4).
    pub fn await_index(&mut self, number: u64, index: Index) {
        for call in self.submitted.remove(&number).into_iter().flatten() {
            self.waiting.push(Waiting { call, index, term: None });
        }
    }

    /// Tells the clients of a batch to try another server.
    pub fn refuse(&mut self, number: u64, reason: &str) {
        self.replies.extend(self.submitted.remove(&number).into_iter().flatten().map(|call| call.refusal(reason)));
    }

    /// Answers the calls whose index is applied.
    pub fn answer(&mut self, state: &State, log: &Log) {
        for Waiting { call, index, term } in self.waiting.extract_if(.., |waiting| waiting.index <= state.applied) {
            let reply = match (term, log.term(index)) {
                (None, _) => (call.client, Reply::Value(state.values.get(&call.key).cloned())),
                // The same index and term mean the same entry (§5.3).
                (Some(proposed), Some(applied)) if proposed == applied => (call.client, Reply::Value(call.value)),
                (Some(_), Some(_)) => call.refusal("a later leader has replaced the entry"),
                (Some(_), None) => call.abandonment("the outcome is unknown: a snapshot has replaced the entry"),
            };
            self.replies.push(reply);
        }
    }

    /// Gives up on the calls that have waited too long, for example because no majority answers.
    pub fn expire(&mut self) {
        const TIMED_OUT: &str = "the request has timed out";
        let now = Instant::now();

        // Only puts stay new for longer than a turn, while the leader's last batch is on its way.
        let new = self.new_puts.extract_if(.., |call| call.deadline <= now);
        self.replies.extend(new.map(|call| call.refusal(TIMED_OUT)));

        let submitted = self.submitted.extract_if(.., |_, batch| batch.iter().any(|call| call.deadline <= now));
        let waiting = self.waiting.extract_if(.., |waiting| waiting.call.deadline <= now);
        let in_core = submitted.flat_map(|(_, batch)| batch).chain(waiting.map(|waiting| waiting.call));
        self.replies.extend(in_core.map(|call| call.abandonment(TIMED_OUT)));
    }
}
