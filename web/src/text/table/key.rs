//! The short form of an English text in a table. The page has these texts already, and they would be a third of a
//! table's download. `xtask/src/translations.rs` writes the tables, and includes this file.

use super::stable_hash;

/// Returns the length of a text and its hash.
pub fn key(english: &str) -> String {
    let hash = stable_hash(english.as_bytes());
    format!("={:x}", (english.len() as u64) << u32::BITS | u64::from(hash))
}
