//! A digest that is the same on every machine: native or wasm, debug or release.

mod stable;

use core::hash::{Hash, Hasher};

pub use self::stable::stable_hash;

const FNV_OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
const FNV_PRIME: u64 = 0x0000_0100_0000_01b3;
const SPLITMIX_MULTIPLIER: u64 = 0xbf58_476d_1ce4_e5b9;

/// A variant of FNV-1a over 64-bit words. `usize` and `isize` are widened, so that 32-bit wasm and 64-bit native code
/// give the same hash.
#[derive(Clone, Debug)]
pub struct Digest(u64);

impl Default for Digest {
    fn default() -> Digest {
        Digest::new()
    }
}

impl Digest {
    pub fn new() -> Digest {
        Digest(FNV_OFFSET_BASIS)
    }

    /// Returns the digest of a value with all its fields, as its `Hash` writes them.
    ///
    /// Saved whiteboard stories and the keys of embeds contain such digests. So this function must not change, and the
    /// types that they hash must keep their fields and the order of their variants.
    pub fn of(value: &impl Hash) -> u64 {
        let mut digest = Digest::new();
        value.hash(&mut digest);
        digest.finish()
    }

    pub fn word(&mut self, word: u64) {
        // A product carries changes only to higher bits. The rotation brings them back to the low ones.
        self.0 = (self.0 ^ word).wrapping_mul(FNV_PRIME).rotate_left(23);
    }
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        // One round of xorshift and multiplication spreads the last word over all bits.
        let mixed = (self.0 ^ (self.0 >> 32)).wrapping_mul(SPLITMIX_MULTIPLIER);
        mixed ^ (mixed >> 29)
    }

    fn write(&mut self, bytes: &[u8]) {
        self.word(bytes.len() as u64);
        for byte in bytes {
            self.word(u64::from(*byte));
        }
    }

    fn write_u8(&mut self, n: u8) {
        self.word(u64::from(n));
    }

    fn write_u16(&mut self, n: u16) {
        self.word(u64::from(n));
    }

    fn write_u32(&mut self, n: u32) {
        self.word(u64::from(n));
    }

    fn write_u64(&mut self, n: u64) {
        self.word(n);
    }

    fn write_usize(&mut self, n: usize) {
        self.word(n as u64);
    }

    fn write_i64(&mut self, n: i64) {
        self.word(n as u64);
    }

    fn write_isize(&mut self, n: isize) {
        self.word(n as i64 as u64);
    }
}
