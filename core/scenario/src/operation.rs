//! Clients, their operations on the store, and the answers to them.

use alloc::sync::Arc;
use core::fmt;

use raft_core::{Index, Time};

/// The key and the value of [`Operation::filler`].
pub const FILLER: &str = "_";

/// A client; prints as `C1`, `C2`, ….
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(pub u32);

verbatim!(ClientId, Operation);

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0)
    }
}

impl fmt::Debug for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// A client's operation on the store.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Operation {
    /// `write x=1`
    Set {
        /// The key.
        key: Arc<str>,
        /// Its new value.
        value: Arc<str>,
    },
    /// `read x`
    Get {
        /// The key.
        key: Arc<str>,
    },
    /// `cas x 1 2`: sets x to 2 if x is 1.
    Cas {
        /// The key.
        key: Arc<str>,
        /// The value that it must have.
        expected: Arc<str>,
        /// Its new value.
        value: Arc<str>,
    },
    /// `append x abc`: appends to the current value.
    Append {
        /// The key.
        key: Arc<str>,
        /// The value to append.
        value: Arc<str>,
    },
    /// `delete x`
    Delete {
        /// The key.
        key: Arc<str>,
    },
    /// `write x=1 ttl 10s token job`: a write with a time to live, a fencing token, or both.
    SetWith {
        /// The key.
        key: Arc<str>,
        /// Its new value.
        value: Arc<str>,
        /// The time after which the key expires.
        ttl: Option<Time>,
        /// The token without which the servers reject the write.
        token: Option<Token>,
    },
    /// `lock job ttl 10s`: sets the key to the client's name if the key has no value. If the client has the lock
    /// already, its time to live starts again.
    Lock {
        /// The key.
        key: Arc<str>,
        /// The client.
        owner: ClientId,
        /// The time after which the key expires.
        ttl: Time,
    },
    /// Removes a key whose time to live is over. Only a leader creates this operation.
    Expire {
        /// The key.
        key: Arc<str>,
        /// The index of the write that started the time to live. After a later write the key stays.
        written: Index,
    },
}

/// The fencing token of a write: the number that a client got when it took a lock.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Token {
    /// The key of the lock.
    pub key: Arc<str>,
    /// The index of the entry with which the client took the lock. In a scenario it is `None`, and the client adds it.
    /// A client that never had the lock adds 0.
    pub index: Option<Index>,
}

impl Operation {
    /// Returns `write _=_`, the write for an entry whose content does not matter. A picture shows only its term.
    pub fn filler() -> Operation {
        Operation::Set { key: FILLER.into(), value: FILLER.into() }
    }

    /// Returns its key.
    pub fn key(&self) -> &Arc<str> {
        match self {
            Operation::Set { key, .. }
            | Operation::Get { key }
            | Operation::Cas { key, .. }
            | Operation::Append { key, .. }
            | Operation::Delete { key }
            | Operation::SetWith { key, .. }
            | Operation::Lock { key, .. }
            | Operation::Expire { key, .. } => key,
        }
    }

    /// Returns the time after which its key expires.
    pub fn ttl(&self) -> Option<Time> {
        match self {
            Operation::SetWith { ttl, .. } => *ttl,
            Operation::Lock { ttl, .. } => Some(*ttl),
            _ => None,
        }
    }

    /// Returns the same operation of another client.
    #[must_use]
    pub fn by(self, client: ClientId) -> Operation {
        match self {
            Operation::Lock { key, ttl, .. } => Operation::Lock { key, owner: client, ttl },
            other => other,
        }
    }

    /// Returns true if it changes no value. It then needs no log entry (thesis §6.4).
    pub fn is_read(&self) -> bool {
        matches!(self, Operation::Get { .. })
    }

    /// Returns the new value of a key, and the answer to the client.
    pub fn on(&self, current: Option<&Arc<str>>) -> (Option<Arc<str>>, Outcome) {
        match self {
            Operation::Set { value, .. } | Operation::SetWith { value, .. } => (Some(value.clone()), Outcome::Done),
            Operation::Get { .. } => (current.cloned(), Outcome::Value(current.cloned())),
            Operation::Cas { expected, value, .. } if current == Some(expected) => (Some(value.clone()), Outcome::Done),
            Operation::Cas { .. } => (current.cloned(), Outcome::Mismatch(current.cloned())),
            Operation::Append { value, .. } => {
                let so_far = current.map_or("", |current| current);
                (Some([so_far, value].concat().into()), Outcome::Done)
            }
            Operation::Delete { .. } | Operation::Expire { .. } => (None, Outcome::Done),
            Operation::Lock { owner, .. } => {
                let owner: Arc<str> = alloc::format!("{owner}").into();
                match current {
                    Some(other) if *other != owner => (current.cloned(), Outcome::Mismatch(current.cloned())),
                    _ => (Some(owner), Outcome::Done),
                }
            }
        }
    }
}

/// `x=1`, `read x`, `cas x 1 2`, `append x abc`, `delete x`, `x=1 ttl 10s token job`, `lock job ttl 10s`.
impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Operation::Set { key, value } => write!(f, "{key}={value}"),
            Operation::Get { key } => write!(f, "read {key}"),
            Operation::Cas { key, expected, value } => write!(f, "cas {key} {expected} {value}"),
            Operation::Append { key, value } => write!(f, "append {key} {value}"),
            Operation::Delete { key } => write!(f, "delete {key}"),
            Operation::SetWith { key, value, ttl, token } => {
                write!(f, "{key}={value}")?;
                if let Some(ttl) = ttl {
                    write!(f, " ttl {ttl}")?;
                }
                match token {
                    None => Ok(()),
                    Some(Token { key, index: None }) => write!(f, " token {key}"),
                    Some(Token { key, index: Some(index) }) => write!(f, " token {key} {index}"),
                }
            }
            Operation::Lock { key, ttl, .. } => write!(f, "lock {key} ttl {ttl}"),
            Operation::Expire { key, .. } => write!(f, "expire {key}"),
        }
    }
}

/// The treatment of repeated commands (thesis §6.3). Each command contains it, so that all servers decide alike when
/// the setting changes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Sessions {
    /// The store recognises them. No session expires.
    #[default]
    All,
    /// The store recognises them and keeps this number of sessions. The session that was used least recently expires
    /// first.
    Latest(u16),
    /// The store does not recognise them: a retried command is applied again.
    Off,
}

/// The answer of the store.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Outcome {
    /// The write was applied.
    Done,
    /// The value of the key; `None` if the key has no value.
    Value(Option<Arc<str>>),
    /// The compare-and-set found this other value.
    Mismatch(Option<Arc<str>>),
    /// The session expired. The command may have been applied before; its answer is lost.
    Expired,
    /// The write was applied, and its key expires. The number is the client's fencing token for this key.
    Token(Index),
    /// The write was rejected: the lock of its fencing token expired, or another client has it.
    OldToken,
}
