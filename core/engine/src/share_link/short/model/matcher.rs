//! Predicts that a text repeats itself. A *match* is an earlier occurrence of the last bytes, and the byte after
//! it is expected again. Probabilities are in units of 1/65536.
//!
//! The predictions and all constants are frozen: any change makes existing `s2.` links unreadable.

use alloc::vec;
use alloc::vec::Vec;

use super::{adapt, hash};

/// The number of bytes by whose hash a match is looked up.
const KEY_BYTES: usize = 5;
const KEY_HASH_BITS: u32 = 12;
/// Longer matches share the hit rate of this length.
const MAX_LENGTH: usize = 31;
const INITIAL_HIT_RATE: u16 = 49_152;
const HIT_RATE_SLOWNESS: u32 = 5;

#[derive(Clone)]
pub struct Matcher {
    /// For each hash of a key, the position after its last occurrence.
    last_seen: Vec<u32>,
    /// The position after the match.
    match_end: usize,
    /// The number of matching bytes; 0 without a match.
    pub length: usize,
    expected_byte: u8,
    /// For each length of a match, the probability that its prediction is right.
    hit_rates: [u16; MAX_LENGTH + 1],
}

impl Matcher {
    pub fn new() -> Matcher {
        Matcher {
            last_seen: vec![0; 1 << KEY_HASH_BITS],
            match_end: 0,
            length: 0,
            expected_byte: 0,
            hit_rates: [INITIAL_HIT_RATE; MAX_LENGTH + 1],
        }
    }

    /// Extends the match by the text's new last byte, or looks for another match.
    pub fn advance(&mut self, text: &[u8]) {
        let Some(key) = text.last_chunk::<KEY_BYTES>() else { return };
        let key_hash = key.iter().fold(KEY_BYTES as u32, |sum, byte| hash(sum, u32::from(*byte)));
        let last_seen = &mut self.last_seen[(key_hash >> (u32::BITS - KEY_HASH_BITS)) as usize];

        let continues_match = self.length > 0 && text[self.match_end] == key[KEY_BYTES - 1];
        if continues_match {
            self.length += 1;
            self.match_end += 1;
        } else {
            // Hashes can collide, so the length comes from comparing the bytes, and can be 0.
            self.match_end = *last_seen as usize;
            let backwards = text[..self.match_end].iter().rev().zip(text.iter().rev());
            self.length = backwards.take(MAX_LENGTH).take_while(|(old, new)| old == new).count();
        }

        *last_seen = text.len() as u32;
        self.expected_byte = text.get(self.match_end).copied().unwrap_or_default();
    }

    /// Returns the next bit of the expected byte and the hit rate, if there is a match and the bits so far agree.
    /// `partial_byte` is a one, followed by these bits.
    pub fn predict(&self, partial_byte: u32) -> Option<(bool, u16)> {
        let expected = 1 << u8::BITS | u32::from(self.expected_byte);
        let bits_left = u8::BITS - partial_byte.ilog2();
        if self.length == 0 || expected >> bits_left != partial_byte {
            return None;
        }

        let bit = expected >> (bits_left - 1) & 1 == 1;
        Some((bit, self.hit_rates[self.length.min(MAX_LENGTH)]))
    }

    /// Updates the hit rate after each bit. A miss ends the match, and `advance` looks for a new one after the byte.
    pub fn learn(&mut self, partial_byte: u32, bit: bool) {
        let Some((predicted, _)) = self.predict(partial_byte) else { return };
        let is_hit = predicted == bit;
        adapt(&mut self.hit_rates[self.length.min(MAX_LENGTH)], is_hit, HIT_RATE_SLOWNESS);
        if !is_hit {
            self.length = 0;
        }
    }
}
