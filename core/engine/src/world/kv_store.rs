//! The replicated state machine: a small key-value store with client sessions (§8, thesis §6.3).
//!
//! A *session* remembers a client's last answer, so that a retry is not applied twice. A *lock* is a key with a time to
//! live ([`Limit`]). A write can name the lock's *fencing token*, and then fails if its client has lost the lock.

mod encoding;

use alloc::string::String;
use alloc::sync::Arc;

use raft_core::compact::SortedMap;
use raft_core::{Entry, Index, Payload, Time};

pub use raft_sim_scenario::operation::{ClientId, Operation, Outcome, Sessions, Token};

/// One command in the log: the client, the serial number of the request, and the operation.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Request {
    /// The client; `None` for an entry of a `start` line, a write of the load, and the removal of an expired key.
    pub client: Option<ClientId>,
    /// The number of the client's operation. A retry has the same number (thesis §6.3).
    pub serial: u64,
    /// The operation.
    pub operation: Operation,
    /// The treatment of retries of this command.
    pub sessions: Sessions,
}

/// The store of one server. It depends only on the applied prefix of the log.
///
/// Clones share their memory until one of them changes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Store {
    pub(crate) values: Arc<SortedMap<Arc<str>, Arc<str>>>,
    pub(crate) sessions: Arc<SortedMap<ClientId, Session>>,
    /// The keys that expire.
    pub(crate) limits: Arc<SortedMap<Arc<str>, Limit>>,
}

/// The time to live of a key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Limit {
    /// The time from the last write until the key expires.
    pub ttl: Time,
    /// The fencing token: the index of the write that created the key. A client that takes its own lock again keeps its
    /// token.
    pub token: Index,
    /// The index of the last write.
    pub written: Index,
}

/// A client session in the store (thesis §6.3).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Session {
    /// The serial number of the last applied command.
    pub(crate) serial: u64,
    /// The answer to the client. An expired session has only its number: it distinguishes a retry, which must not be
    /// applied again, from a new command.
    pub(crate) answer: Option<Answered>,
}

/// The last answer of a session.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Answered {
    pub(crate) outcome: Outcome,
    /// The log index of the command that used the session last.
    pub(crate) used: Index,
}

/// The result of a command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Applied {
    /// The answer to the client.
    pub outcome: Outcome,
    /// True if the command was applied now, and false if it was recognised as a retry.
    pub done: bool,
}

impl Store {
    /// Applies the command at this index of the log. A repeated serial number returns the first answer again (thesis
    /// §6.3).
    pub fn apply(&mut self, index: Index, request: &Request) -> Applied {
        if let Some(client) = request.session_client()
            && let Some(session) = self.sessions.get(&client)
            && session.serial >= request.serial
        {
            let answer = session.answer.as_ref().map(|answer| answer.outcome.clone());
            let recognised = Applied { outcome: answer.unwrap_or(Outcome::Expired), done: false };
            self.update_session(index, request, recognised.outcome.clone());
            return recognised;
        }

        let outcome = self.execute(index, &request.operation);
        self.update_session(index, request, outcome.clone());
        Applied { outcome, done: true }
    }

    fn execute(&mut self, index: Index, operation: &Operation) -> Outcome {
        if !self.allows(operation) {
            return Outcome::OldToken;
        }

        let key = operation.key();
        let current = self.values.get(key);
        let (value, outcome) = operation.on(current);
        if current != value.as_ref() {
            let values = Arc::make_mut(&mut self.values);
            match value {
                Some(value) => values.insert(key.clone(), value),
                None => values.remove(key),
            };
        }

        if outcome == Outcome::Done { self.update_ttl(index, operation) } else { outcome }
    }

    /// Returns false for a write whose fencing token is not valid, and for the removal of a key that was written again.
    fn allows(&self, operation: &Operation) -> bool {
        match operation {
            Operation::SetWith { token: Some(Token { key, index }), .. } => {
                self.limits.get(key).is_some_and(|limit| Some(limit.token) == *index)
            }
            Operation::Expire { key, written } => self.limits.get(key).is_some_and(|limit| limit.written == *written),
            _ => true,
        }
    }

    /// Starts the time to live of a key, starts it again, or ends it: after a write without `ttl` the key stays.
    fn update_ttl(&mut self, index: Index, operation: &Operation) -> Outcome {
        let key = operation.key();
        let old_limit = self.limits.get(operation.key());
        let Some(ttl) = operation.ttl() else {
            if old_limit.is_some() {
                Arc::make_mut(&mut self.limits).remove(key);
            }
            return Outcome::Done;
        };

        let token = match (operation, old_limit) {
            // A client that renews its lock keeps its fencing token.
            (Operation::Lock { .. }, Some(limit)) => limit.token,
            _ => index,
        };
        Arc::make_mut(&mut self.limits).insert(key.clone(), Limit { ttl, token, written: index });
        Outcome::Token(token)
    }

    /// Stores the last answer to a client, and removes the answers that were used least recently.
    fn update_session(&mut self, index: Index, request: &Request, outcome: Outcome) {
        let Some(client) = request.session_client() else { return };
        let sessions = Arc::make_mut(&mut self.sessions);
        let session = sessions.get_or_insert_with(client, || Session { serial: 0, answer: None });
        if session.serial < request.serial {
            *session = Session { serial: request.serial, answer: Some(Answered { outcome, used: index }) };
        } else if let Some(answer) = &mut session.answer {
            answer.used = index;
        }

        let Sessions::Latest(max_sessions) = request.sessions else { return };
        // A session that has already expired sorts last.
        let last_use = |session: &Session| session.answer.as_ref().map_or(Index(u64::MAX), |answer| answer.used);
        while sessions.values().filter(|session| session.answer.is_some()).count() > usize::from(max_sessions) {
            let Some(oldest) = sessions.values_mut().min_by_key(|session| last_use(session)) else { return };
            oldest.answer = None;
        }
    }

    /// Returns the store without its sessions.
    pub(crate) fn without_sessions(&self) -> Store {
        Store { values: self.values.clone(), limits: self.limits.clone(), ..Store::default() }
    }

    /// Returns the value of a key.
    pub fn value(&self, key: &str) -> Option<&str> {
        self.values.get(key).map(|value| &**value)
    }

    /// Returns the clients with a session, each with the serial number of its last applied command, and the answer if
    /// it is still stored.
    pub fn sessions(&self) -> impl Iterator<Item = (ClientId, u64, Option<&Outcome>)> {
        self.sessions
            .iter()
            .map(|(client, session)| (*client, session.serial, session.answer.as_ref().map(|answer| &answer.outcome)))
    }

    /// Returns the keys that expire.
    pub fn limits(&self) -> impl Iterator<Item = (&Arc<str>, &Limit)> {
        self.limits.iter().map(|(key, limit)| (key, limit))
    }

    /// Returns all keys and values in order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.values.iter().map(|(key, value)| (&**key, &**value))
    }
}

impl Request {
    /// Returns the client whose session detects retries of this request; `None` if sessions are off.
    fn session_client(&self) -> Option<ClientId> {
        if self.sessions == Sessions::Off { None } else { self.client }
    }

    /// Returns the request in an entry; `None` for a no-op, a configuration or other bytes.
    pub fn of_entry(entry: &Entry) -> Option<Request> {
        match &entry.payload {
            Payload::Noop | Payload::Membership(_) => None,
            Payload::Command(command) => Request::decode(command),
        }
    }

    /// Returns true if an entry holds the request of a client with this serial number.
    pub fn is_in(entry: &Entry, client: ClientId, serial: u64) -> bool {
        Request::of_entry(entry).is_some_and(|request| request.client == Some(client) && request.serial == serial)
    }
}

/// Returns the text of a log cell: `x=1`, or `·` for a no-op.
pub fn caption(payload: &Payload) -> String {
    match payload {
        Payload::Noop => String::from("·"),
        Payload::Membership(_) => String::from("⚙"),
        Payload::Command(command) => match Request::decode(command) {
            Some(request) => match request.operation {
                // The cell has no room for the rest.
                Operation::SetWith { key, value, .. } => alloc::format!("{key}={value}"),
                Operation::Lock { key, owner, .. } => alloc::format!("{key}={owner}"),
                operation => alloc::format!("{operation}"),
            },
            None => String::from("?"),
        },
    }
}

#[cfg(test)]
mod tests;
