//! The encoding of a store as the bytes of a snapshot (§7), with its client sessions (thesis §6.3).
//!
//! A version byte is followed by the values, the sessions and, in version 2, the keys that expire. Each list and each
//! text starts with its length, and numbers are unsigned LEB128.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use raft_core::compact::SortedMap;
use raft_core::{Image, Index, Time};

use super::kv_store::{Answered, ClientId, Limit, Outcome, Session, Store};

/// The first byte: the version of the encoding.
const VERSION: u8 = 1;

/// The version for a store with keys that expire.
const WITH_LIMITS: u8 = 2;

// The tags of a session's last answer.
const DONE: u8 = 0;
const VALUE_NONE: u8 = 1;
const VALUE_SOME: u8 = 2;
const MISMATCH_NONE: u8 = 3;
const MISMATCH_SOME: u8 = 4;
/// The answer is no longer stored.
const EXPIRED: u8 = 5;
const TOKEN: u8 = 6;
const OLD_TOKEN: u8 = 7;

/// The reason why bytes are not a valid store.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ImageError {
    /// The encoding has a version that this code does not know.
    Version(u8),
    /// The bytes end too early.
    Cut,
    /// The number of bytes that follow the end of the store.
    Longer(usize),
    /// The content is not valid output of [`Store::image`].
    Content,
}

impl fmt::Display for ImageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ImageError::Version(version) => {
                write!(f, "the snapshot has version {version}: this program reads versions {VERSION} and {WITH_LIMITS}")
            }
            ImageError::Cut => write!(f, "the snapshot is incomplete"),
            ImageError::Longer(bytes) => write!(f, "{bytes} bytes follow the snapshot"),
            ImageError::Content => write!(f, "the data is not a snapshot of a key-value store"),
        }
    }
}

impl Store {
    /// Encodes the store. Equal stores give equal bytes.
    pub fn image(&self) -> Image {
        let mut bytes = Vec::from([if self.limits.is_empty() { VERSION } else { WITH_LIMITS }]);

        put_number(&mut bytes, self.values.len() as u64);
        for (key, value) in self.values.iter() {
            put_text(&mut bytes, key);
            put_text(&mut bytes, value);
        }

        put_number(&mut bytes, self.sessions.len() as u64);
        for (client, session) in self.sessions.iter() {
            put_number(&mut bytes, client.0.into());
            put_number(&mut bytes, session.serial);
            put_answer(&mut bytes, session.answer.as_ref());
        }

        if !self.limits.is_empty() {
            put_number(&mut bytes, self.limits.len() as u64);
            for (key, Limit { ttl, token, written }) in self.limits.iter() {
                put_text(&mut bytes, key);
                for number in [ttl.0, token.0, written.0] {
                    put_number(&mut bytes, number);
                }
            }
        }

        Image::from(&bytes[..])
    }

    /// Decodes the output of [`Store::image`].
    pub fn from_image(bytes: &[u8]) -> Result<Store, ImageError> {
        let (version, mut rest) = match bytes.split_first() {
            None => return Err(ImageError::Cut),
            Some((version @ (&VERSION | &WITH_LIMITS), rest)) => (*version, rest),
            Some((version, _)) => return Err(ImageError::Version(*version)),
        };

        let mut values = SortedMap::new();
        for _ in 0..take_number(&mut rest)? {
            let key = take_text(&mut rest)?;
            let value = take_text(&mut rest)?;
            add(&mut values, key, value)?;
        }

        let mut sessions = SortedMap::new();
        for _ in 0..take_number(&mut rest)? {
            let client = u32::try_from(take_number(&mut rest)?).map_err(|_| ImageError::Content)?;
            let session = Session { serial: take_number(&mut rest)?, answer: take_answer(&mut rest)? };
            add(&mut sessions, ClientId(client), session)?;
        }

        let mut limits = SortedMap::new();
        if version == WITH_LIMITS {
            let count = take_number(&mut rest)?;
            // A store without such keys has version 1.
            if count == 0 {
                return Err(ImageError::Content);
            }
            for _ in 0..count {
                let key = take_text(&mut rest)?;
                let mut next = || take_number(&mut rest);
                let limit = Limit { ttl: Time(next()?), token: Index(next()?), written: Index(next()?) };
                add(&mut limits, key, limit)?;
            }
        }

        match rest {
            [] => Ok(Store { values: Arc::new(values), sessions: Arc::new(sessions), limits: Arc::new(limits) }),
            _ => Err(ImageError::Longer(rest.len())),
        }
    }
}

/// Adds a key and its value. Keys must be ascending and unique, so that each store has exactly one encoding.
fn add<K: Ord, V>(map: &mut SortedMap<K, V>, key: K, value: V) -> Result<(), ImageError> {
    if map.last().is_some_and(|(last, _)| *last >= key) {
        return Err(ImageError::Content);
    }
    map.insert(key, value);
    Ok(())
}

/// Adds a session's last answer: its tag, its value or token if it has one, and the index of its last use.
fn put_answer(bytes: &mut Vec<u8>, answer: Option<&Answered>) {
    let Some(Answered { outcome, used }) = answer else { return bytes.push(EXPIRED) };

    bytes.push(match outcome {
        Outcome::Done => DONE,
        Outcome::Value(None) => VALUE_NONE,
        Outcome::Value(Some(_)) => VALUE_SOME,
        Outcome::Mismatch(None) => MISMATCH_NONE,
        Outcome::Mismatch(Some(_)) => MISMATCH_SOME,
        // Never stored: an expired session has no answer. `take_answer` would not read the `used` after this tag.
        Outcome::Expired => EXPIRED,
        Outcome::Token(_) => TOKEN,
        Outcome::OldToken => OLD_TOKEN,
    });
    match outcome {
        Outcome::Value(Some(value)) | Outcome::Mismatch(Some(value)) => put_text(bytes, value),
        Outcome::Token(token) => put_number(bytes, token.0),
        _ => {}
    }
    put_number(bytes, used.0);
}

fn take_answer(rest: &mut &[u8]) -> Result<Option<Answered>, ImageError> {
    let (tag, after) = rest.split_first().ok_or(ImageError::Cut)?;
    *rest = after;

    let outcome = match *tag {
        DONE => Outcome::Done,
        VALUE_NONE => Outcome::Value(None),
        VALUE_SOME => Outcome::Value(Some(take_text(rest)?)),
        MISMATCH_NONE => Outcome::Mismatch(None),
        MISMATCH_SOME => Outcome::Mismatch(Some(take_text(rest)?)),
        EXPIRED => return Ok(None),
        TOKEN => Outcome::Token(Index(take_number(rest)?)),
        OLD_TOKEN => Outcome::OldToken,
        _ => return Err(ImageError::Content),
    };
    Ok(Some(Answered { outcome, used: Index(take_number(rest)?) }))
}

/// Adds a number with seven bits per byte, the lowest bits first. The top bit of a byte says that another follows.
fn put_number(bytes: &mut Vec<u8>, mut n: u64) {
    while n > 0x7f {
        bytes.push(n as u8 | 0x80);
        n >>= 7;
    }
    bytes.push(n as u8);
}

fn take_number(rest: &mut &[u8]) -> Result<u64, ImageError> {
    let mut n = 0u64;
    for shift in (0..64).step_by(7) {
        let (byte, after) = rest.split_first().ok_or(ImageError::Cut)?;
        *rest = after;
        n |= u64::from(byte & 0x7f) << shift;

        if byte & 0x80 == 0 {
            // The encoder never writes a last byte of zero or a number that is too large.
            let is_shortest = *byte > 0 || shift == 0;
            let fits = (u64::from(*byte) << shift) >> shift == u64::from(*byte);
            return if is_shortest && fits { Ok(n) } else { Err(ImageError::Content) };
        }
    }
    Err(ImageError::Content)
}

fn put_text(bytes: &mut Vec<u8>, text: &str) {
    put_number(bytes, text.len() as u64);
    bytes.extend_from_slice(text.as_bytes());
}

fn take_text(rest: &mut &[u8]) -> Result<Arc<str>, ImageError> {
    let len = usize::try_from(take_number(rest)?).map_err(|_| ImageError::Cut)?;
    let (text, after) = rest.split_at_checked(len).ok_or(ImageError::Cut)?;
    *rest = after;
    core::str::from_utf8(text).map(Arc::from).map_err(|_| ImageError::Content)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::world::kv_store::{Operation, Request, Sessions, Token};

    fn store() -> Store {
        let mut store = Store::default();
        let operations = [
            Operation::Set { key: "x".into(), value: "é".into() },
            Operation::Get { key: "x".into() },
            Operation::Get { key: "y".into() },
            Operation::Cas { key: "x".into(), expected: "2".into(), value: "3".into() },
            Operation::Cas { key: "z".into(), expected: "2".into(), value: "3".into() },
            Operation::Set { key: "long".into(), value: "v".repeat(300).into() },
            Operation::Append { key: "x".into(), value: "ê".into() },
        ];
        for (operation, n) in operations.into_iter().zip(1..) {
            let client = Some(ClientId(n));
            let request = Request { client, serial: u64::from(n) * 100, operation, sessions: Sessions::Latest(6) };
            store.apply(Index(u64::from(n) * 50), &request);
        }
        store
    }

    /// The same store with a lock.
    fn store_with_a_lock() -> Store {
        let mut store = store();
        let lock = Operation::Lock { key: "job".into(), owner: ClientId(8), ttl: Time::seconds(1) };
        let token = Some(Token { key: "job".into(), index: Some(Index(1)) });
        let old = Operation::SetWith { key: "x".into(), value: "1".into(), ttl: None, token };
        for (operation, n) in [(lock, 8), (old, 9)] {
            let request = Request { client: Some(ClientId(n)), serial: 1, operation, sessions: Sessions::All };
            store.apply(Index(u64::from(n) * 50), &request);
        }
        store
    }

    #[test]
    fn a_store_reads_back_from_its_image() {
        for store in [Store::default(), store(), store_with_a_lock()] {
            assert_eq!(Store::from_image(&store.image()), Ok(store));
        }
    }

    #[test]
    fn a_cut_or_longer_image_is_refused_and_another_version_is_named() {
        for image in [store().image(), store_with_a_lock().image()] {
            for len in 0..image.len() {
                assert_eq!(Store::from_image(&image[..len]), Err(ImageError::Cut), "{len} bytes");
            }
            assert_eq!(Store::from_image(&[&image[..], &[0]].concat()), Err(ImageError::Longer(1)));
        }
        assert_eq!(Store::from_image(&[3, 0, 0]), Err(ImageError::Version(3)));
    }

    /// Bytes that can be decoded are encoded to the same bytes again.
    #[test]
    fn there_is_one_way_to_write_a_store() {
        let image = store_with_a_lock().image().to_vec();
        let mut read = 0;
        for at in 0..image.len() {
            for byte in 0..=255 {
                let mut other = image.clone();
                other[at] = byte;
                if let Ok(store) = Store::from_image(&other) {
                    assert_eq!(&store.image()[..], other, "byte {at} is {byte}");
                    read += 1;
                }
            }
        }
        assert!(read > image.len());
    }
}
