//! The short form of an English text in a table. The page has these texts already, and they would be a third of a
//! table's download. `xtask/src/translations.rs` writes the tables, and includes this file.

/// Returns the length of a text and its FNV-1a hash.
pub fn key(english: &str) -> String {
    let hash = english.bytes().fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("={:x}", (english.len() as u64) << u32::BITS | u64::from(hash))
}
