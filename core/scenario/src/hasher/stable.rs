//! The hash of a text. `xtask` includes this file, so that it still builds while this crate has a mistake.

/// FNV-1a. Links and the wordings of the library store it, so it must never change.
pub const fn stable_hash(mut text: &[u8]) -> u32 {
    let mut hash: u32 = 0x811c_9dc5;
    while let [byte, rest @ ..] = text {
        hash = (hash ^ *byte as u32).wrapping_mul(0x0100_0193);
        text = rest;
    }
    hash
}
