//! The state of a client. It sends one operation after another; `client_retry` finds the leader and retries.
//!
//! An operation is a [`Wish`] while it is queued and an [`Attempt`] while it is in progress. The client's history
//! has a [`Call`] for it, which ends with a [`Verdict`].
//! A *manual retry* sends the last request again, with the same serial number.
//!
//! A *lock* is a key with a time to live. Its *fencing token* is the log index of the write that created it. The store
//! refuses a write with an outdated token, which stops a client that has lost its lock without knowing.

use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact::SortedMap;
use raft_core::{Chunked, Index, ServerId, Time};

use super::event_queue::Event;
use super::kv_store::{ClientId, Operation, Outcome, Token};
use super::redirects::Redirects;

/// The number of attempts after which a client gives up a call. A manual retry after that allows as many again.
pub const MOST_ATTEMPTS: u32 = 20;

/// The total number of attempts for one operation after which a manual retry is refused. It is also the limit of the
/// first call if the servers are external programs.
pub const MOST_TRIES: u32 = 10_000;

/// The time that a client waits after a refusal, unless it follows a redirect.
pub const PATIENCE: Time = Time::millis(50);

/// A client of the cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    /// Its name.
    pub id: ClientId,
    /// The number of its operations so far.
    pub serial: u64,
    /// The next operations, in order.
    pub wishes: VecDeque<Wish>,
    /// The operation that it has sent and that has no answer yet.
    pub current: Option<Attempt>,
    /// The server that it considers the leader.
    pub(crate) leader: Option<ServerId>,
    pub(crate) history: Chunked<Call>,
    /// The records have no event for these decisions, so the explanations find them here.
    pub(crate) ignored_redirects: Chunked<IgnoredRedirect>,
    /// The keys that it set with a time to live: their fencing tokens and values.
    pub(crate) tokens: SortedMap<Arc<str>, HeldLock>,
    /// The events that wait while it is paused; `None` while it runs.
    pub(crate) inbox: Option<Vec<Event>>,
}

/// A redirect that would have led a client back to an outdated leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct IgnoredRedirect {
    /// The serial number of the request.
    pub(crate) serial: u64,
    /// The number of the refused attempt.
    pub(crate) tries: u32,
    pub(crate) leader: ServerId,
}

/// A key with a time to live that a client believes to hold.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct HeldLock {
    /// The fencing token that the cluster returned.
    token: Index,
    /// The value that the client wrote.
    value: Option<Arc<str>>,
}

/// An operation that a client will send.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Wish {
    /// The operation.
    pub operation: Operation,
    /// The server to ask; `None` for the leader.
    pub server: Option<ServerId>,
}

/// An operation in progress at a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Attempt {
    /// The operation.
    pub wish: Wish,
    /// The server that was asked last.
    pub asked: ServerId,
    /// The number of attempts.
    pub tries: u32,
    /// True if an earlier attempt may have taken effect, although no answer arrived.
    pub maybe: bool,
    /// True if the last attempt has no answer yet.
    pub open: bool,
    /// The maximum number of attempts before the client gives up.
    pub(crate) max_tries: u32,
    /// The number of attempts before the latest manual retry.
    pub(crate) tries_before_retry: u32,
    pub(crate) redirects: Redirects,
    /// The time at which the client stops waiting for the answer, and the sequence number of that event in the queue.
    pub timeout: (Time, u64),
}

/// One operation of a client's history.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    /// The operation.
    pub operation: Operation,
    /// Its serial number. A manual retry is a new call with the serial number of the first one.
    pub serial: u64,
    /// The number of attempts, including earlier calls with this number.
    pub tries: u32,
    /// The time of the first request.
    pub invoked: Time,
    /// The time and the result, if the client has one.
    pub result: Option<(Time, Verdict)>,
}

/// The result of an operation, as the client knows it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Verdict {
    /// The operation was applied.
    Ok(Outcome),
    /// The operation was not applied and never will be.
    Failed,
    /// The operation was refused because the session expired. It is unknown whether an earlier attempt was applied.
    Expired,
    /// The outcome is unknown: the operation may or may not be applied, now or later.
    Unknown,
}

impl Attempt {
    pub(crate) fn first(wish: Wish, asked: ServerId) -> Attempt {
        Attempt {
            wish,
            asked,
            tries: 0,
            maybe: false,
            open: false,
            max_tries: MOST_ATTEMPTS,
            tries_before_retry: 0,
            redirects: Redirects::default(),
            timeout: (Time::ZERO, 0),
        }
    }
}

impl Client {
    pub(crate) fn new(id: ClientId) -> Client {
        Client {
            id,
            serial: 0,
            wishes: VecDeque::new(),
            current: None,
            leader: None,
            history: Chunked::default(),
            ignored_redirects: Chunked::default(),
            tokens: SortedMap::new(),
            inbox: None,
        }
    }

    /// Returns true if it is paused.
    pub fn is_paused(&self) -> bool {
        self.inbox.is_some()
    }

    /// Returns the server that it takes for the leader, and asks first.
    pub fn presumed_leader(&self) -> Option<ServerId> {
        self.leader
    }

    /// Returns the outdated leader that it did not ask, although the refusal of attempt number `tries` named it.
    pub fn avoided_leader(&self, serial: u64, tries: u32) -> Option<ServerId> {
        let ignored =
            self.ignored_redirects.iter().find(|ignored| ignored.serial == serial && ignored.tries == tries)?;
        Some(ignored.leader)
    }

    /// Returns the locks that it believes to hold, with their fencing tokens. A lock may have expired since.
    pub fn locks(&self) -> impl Iterator<Item = (&str, Index)> {
        self.tokens.iter().map(|(key, lock)| (&**key, lock.token))
    }

    /// Returns an operation as the client sends it: with its fencing token.
    pub(crate) fn with_token(&self, mut operation: Operation) -> Operation {
        if let Operation::SetWith { token: Some(Token { key, index }), .. } = &mut operation {
            // A client without the lock sends 0, which is never a valid token.
            *index = Some(self.tokens.get(key).map_or(Index(0), |lock| lock.token));
        }
        operation
    }

    /// Updates the locks that it believes to hold.
    pub(crate) fn learn(&mut self, operation: &Operation, outcome: &Outcome) {
        let key = operation.key();
        match (operation, outcome) {
            (_, Outcome::Token(token)) => {
                // Applying the operation to an absent key gives the value that it writes.
                let (value, _) = operation.on(None);
                self.tokens.insert(key.clone(), HeldLock { token: *token, value });
            }
            (Operation::SetWith { token: Some(token), .. }, Outcome::OldToken) => _ = self.tokens.remove(&token.key),
            // A read and a failed comparison change nothing, but another value shows that the lock is lost.
            (_, Outcome::Value(value) | Outcome::Mismatch(value))
                if self.tokens.get(key).is_some_and(|lock| lock.value != *value) =>
            {
                self.tokens.remove(key);
            }
            // A write without `ttl` ends the time to live of its key.
            (_, Outcome::Done) => _ = self.tokens.remove(key),
            _ => {}
        }
    }

    /// Returns the operation in progress.
    pub fn waits_for(&self) -> Option<&Attempt> {
        self.current.as_ref()
    }

    /// Returns all calls, oldest first.
    pub fn history(&self) -> impl Iterator<Item = &Call> {
        self.history.iter()
    }

    /// Returns the latest calls, at most `limit`, oldest first.
    pub fn latest(&self, limit: usize) -> impl Iterator<Item = &Call> {
        self.history.iter_from(self.history.len().saturating_sub(limit))
    }

    /// Returns the calls of one request: the first call and its manual retries.
    pub fn calls(&self, serial: u64) -> impl Iterator<Item = &Call> {
        let first = self.partition_point(|call| call.serial < serial);
        self.history.iter_from(first).take_while(move |call| call.serial == serial)
    }

    /// Returns the operation that was in progress at a time.
    pub fn call_at(&self, at: Time) -> Option<&Call> {
        let started_calls = self.partition_point(|call| call.invoked <= at);
        let call = self.history.at(started_calls.checked_sub(1)?)?;
        call.result.as_ref().is_none_or(|(ended, _)| *ended >= at).then_some(call)
    }

    /// Returns the number of calls for which the condition holds. These calls come first.
    fn partition_point(&self, before: impl Fn(&Call) -> bool) -> usize {
        let mut low = 0;
        let mut high = self.history.len();
        while low < high {
            let middle = low + (high - low) / 2;
            if self.history.at(middle).is_some_and(&before) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Returns its latest call.
    pub fn last_call(&self) -> Option<&Call> {
        self.history.last()
    }

    pub(crate) fn last_call_mut(&mut self) -> Option<&mut Call> {
        let last = self.history.len().checked_sub(1)?;
        self.history.at_mut(last)
    }
}
