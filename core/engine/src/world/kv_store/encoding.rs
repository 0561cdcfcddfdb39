//! The encoding of a [`Request`] as the command of a log entry.
//!
//! A command has three parts: a *header* of 4 bytes, the serial number in 8 bytes, and the *words* of the operation,
//! separated by zero bytes. The header has the client in bits 0 to 7, the maximum number of sessions above them, and
//! [`SESSIONS_OFF`].
//!
//! These bytes enter the digest in share links, so the encoding of an existing operation is frozen.
//!
//! An operation has no tag. It is identified by the number of its words, and by empty words at its start, which no key
//! can be:
//!
//! | Empty words | Operations |
//! |---|---|
//! | none | get, set, compare-and-set |
//! | one | delete, append |
//! | two, then a name | those on keys that expire |

use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Command, Index, Time};

use super::{ClientId, Operation, Request, Sessions, Token};

/// The bit for [`Sessions::Off`] in the header.
const SESSIONS_OFF: u32 = 1 << 31;

/// The position of the maximum number of sessions in the header. A maximum of 0 means all.
const SESSION_LIMIT_SHIFT: u32 = 8;

/// The length of a command with a short key and value.
const USUAL_BYTES: usize = 24;

impl Request {
    /// The `size` with which a command counts only as its own bytes.
    pub(crate) const UNPADDED: u32 = 0;

    /// Encodes the command for the log. A command that is shorter than `size` counts as `size` bytes.
    pub fn encode(&self, size: u32) -> Command {
        let client = self.client.map_or(0, |client| client.0);
        let header = match self.sessions {
            Sessions::All => client,
            Sessions::Latest(max_sessions) => client | u32::from(max_sessions) << SESSION_LIMIT_SHIFT,
            Sessions::Off => client | SESSIONS_OFF,
        };

        let mut bytes = Vec::with_capacity(USUAL_BYTES);
        bytes.extend_from_slice(&header.to_le_bytes());
        bytes.extend_from_slice(&self.serial.to_le_bytes());
        encode_operation(&self.operation, &mut bytes);
        Command::standing_for(&bytes, size)
    }

    /// Decodes the output of [`Request::encode`]; `None` for other bytes.
    pub fn decode(command: &Command) -> Option<Request> {
        let (header, rest) = command.bytes().split_first_chunk::<4>()?;
        let (serial, words) = rest.split_first_chunk::<8>()?;
        let operation = decode_operation(words)?;

        let header = u32::from_le_bytes(*header);
        let client = header & ((1 << SESSION_LIMIT_SHIFT) - 1);
        let max_sessions = (header & !SESSIONS_OFF) >> SESSION_LIMIT_SHIFT;
        let sessions = if header & SESSIONS_OFF != 0 {
            Sessions::Off
        } else if max_sessions == 0 {
            Sessions::All
        } else {
            Sessions::Latest(u16::try_from(max_sessions).ok()?)
        };

        Some(Request {
            client: (client > 0).then_some(ClientId(client)),
            serial: u64::from_le_bytes(*serial),
            operation,
            sessions,
        })
    }
}

fn encode_operation(operation: &Operation, bytes: &mut Vec<u8>) {
    // Numbers are decimal, and a missing field is an empty word.
    let number = |n: Option<u64>| n.map(|n| n.to_string()).unwrap_or_default();
    let words: &[&str] = match operation {
        Operation::Set { key, value } => &[key, value],
        Operation::Get { key } => &[key],
        Operation::Cas { key, expected, value } => &[key, expected, value],
        Operation::Append { key, value } => &["", key, value],
        Operation::Delete { key } => &["", key],
        Operation::SetWith { key, value, ttl, token } => {
            let lock = token.as_ref().map_or("", |token| &token.key);
            let index = token.as_ref().and_then(|token| token.index);
            &["", "", "set", key, value, &number(ttl.map(|ttl| ttl.0)), lock, &number(index.map(|index| index.0))]
        }
        Operation::Lock { key, owner, ttl } => {
            &["", "", "lock", key, &number(Some(owner.0.into())), &number(Some(ttl.0))]
        }
        Operation::Expire { key, written } => &["", "", "expire", key, &number(Some(written.0))],
    };

    for (index, word) in words.iter().enumerate() {
        if index > 0 {
            bytes.push(0);
        }
        bytes.extend_from_slice(word.as_bytes());
    }
}

fn decode_operation(bytes: &[u8]) -> Option<Operation> {
    let words = bytes.split(|byte| *byte == 0).map(|word| core::str::from_utf8(word).map(Arc::from));
    let words: Vec<Arc<str>> = words.collect::<Result<_, _>>().ok()?;

    Some(match words.as_slice() {
        [first, second, name, rest @ ..] if first.is_empty() && second.is_empty() => decode_ttl_operation(name, rest)?,
        [first, key] if first.is_empty() => Operation::Delete { key: key.clone() },
        [first, key, value] if first.is_empty() => Operation::Append { key: key.clone(), value: value.clone() },
        [key] => Operation::Get { key: key.clone() },
        [key, value] => Operation::Set { key: key.clone(), value: value.clone() },
        [key, expected, value] => Operation::Cas { key: key.clone(), expected: expected.clone(), value: value.clone() },
        _ => return None,
    })
}

/// Decodes an operation on a key that expires, from its name and its other words.
fn decode_ttl_operation(name: &str, words: &[Arc<str>]) -> Option<Operation> {
    let number = |word: &str| word.parse::<u64>().ok();
    Some(match (name, words) {
        ("set", [key, value, ttl, lock, index]) => {
            let token = Token { key: lock.clone(), index: number(index).map(Index) };
            let token = Some(token).filter(|token| !token.key.is_empty());
            Operation::SetWith { key: key.clone(), value: value.clone(), ttl: number(ttl).map(Time), token }
        }
        ("lock", [key, owner, ttl]) => Operation::Lock {
            key: key.clone(),
            owner: ClientId(u32::try_from(number(owner)?).ok()?),
            ttl: Time(number(ttl)?),
        },
        ("expire", [key, written]) => Operation::Expire { key: key.clone(), written: Index(number(written)?) },
        _ => return None,
    })
}
