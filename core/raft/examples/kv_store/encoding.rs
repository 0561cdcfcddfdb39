//! The encoding of messages between servers and of disk writes: postcard, in Base64.
//!
//! JSON would write each byte of a command as a number. Base64 adds only a third, and keeps line breaks and zero bytes
//! out of the text, so that they can mark the end of a record and a torn one.
//!
//! Postcard stores no names, so the format depends on the order of the core's fields and variants.

use std::io;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::de::{self, DeserializeOwned};
use serde::{Deserialize, Deserializer, Serialize, Serializer, ser};

/// Returns a value as text.
pub fn encode(value: &impl Serialize) -> io::Result<String> {
    Ok(STANDARD.encode(postcard::to_vec(value).map_err(io::Error::other)?))
}

/// Reads the text of [`encode`].
pub fn decode<T: DeserializeOwned>(text: &[u8]) -> io::Result<T> {
    let bytes = STANDARD.decode(text).map_err(|error| io::Error::other(error.to_string()))?;
    postcard::from_bytes(&bytes).map_err(io::Error::other)
}

/// Writes a field with `#[serde(with = "encoding")]` as one string.
pub fn serialize<S: Serializer>(value: &impl Serialize, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(&encode(value).map_err(ser::Error::custom)?)
}

/// Reads the string of [`serialize`].
pub fn deserialize<'de, D: Deserializer<'de>, T: DeserializeOwned>(from: D) -> Result<T, D::Error> {
    decode(<&str>::deserialize(from)?.as_bytes()).map_err(de::Error::custom)
}
