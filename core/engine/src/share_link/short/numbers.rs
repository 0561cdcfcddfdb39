//! The prediction of the times between steps. Most of them are round, so a number is coded as `mantissa * 10^zeros`.
//!
//! 12,000 becomes: three zeros, a mantissa of four bits, and the bits `100` after its leading one.
//!
//! This coding and its constants are frozen: any change makes existing `s2.` links unreadable.

use alloc::vec;
use alloc::vec::Vec;

use super::coder::Coder;
use super::model::adapt;

/// A probability of one half, in units of 1/65536.
pub const EVEN_ODDS: u16 = 1 << 15;
const MAX_ZEROS: usize = 6;
/// The number of bits that hold the length of a mantissa.
const LENGTH_BITS: u32 = 6;
const LENGTHS: usize = 1 << LENGTH_BITS;

#[derive(Clone)]
pub struct NumberModel {
    /// The probability of one more zero, by the zeros so far.
    zeros: [u16; MAX_ZEROS],
    /// For each number of zeros, a binary tree with the probabilities for the bits of the length.
    lengths: Vec<u16>,
}

impl NumberModel {
    pub fn new() -> NumberModel {
        NumberModel { zeros: [EVEN_ODDS; MAX_ZEROS], lengths: vec![EVEN_ODDS; LENGTHS * (MAX_ZEROS + 1)] }
    }

    /// Codes a number. A reader ignores `number`, so the result is built only from the bits that the coder returns.
    pub fn code(&mut self, coder: &mut dyn Coder, number: u64) -> u64 {
        let mut mantissa = number;
        let mut zeros = 0;
        while zeros < MAX_ZEROS {
            let ends_in_zero = mantissa > 0 && mantissa.is_multiple_of(10);
            if !code_adaptive_bit(coder, &mut self.zeros[zeros], ends_in_zero) {
                break;
            }
            mantissa /= 10;
            zeros += 1;
        }

        let length = self.code_length(coder, zeros, u64::BITS - mantissa.leading_zeros());

        // The length implies the leading one.
        let mut coded = u64::from(length > 0);
        for shift in (0..length.saturating_sub(1)).rev() {
            let bit = coder.bit(mantissa >> shift & 1 == 1, EVEN_ODDS.into());
            coded = coded << 1 | u64::from(bit);
        }
        coded.saturating_mul(10_u64.pow(zeros as u32))
    }

    fn code_length(&mut self, coder: &mut dyn Coder, zeros: usize, length: u32) -> usize {
        // The index of a node is a one, followed by the bits so far.
        let mut node = 1;
        for shift in (0..LENGTH_BITS).rev() {
            let bit = code_adaptive_bit(coder, &mut self.lengths[zeros * LENGTHS + node], length >> shift & 1 == 1);
            node = node << 1 | usize::from(bit);
        }
        node - LENGTHS
    }
}

/// Codes a bit with the probability of a one, and updates this probability.
pub fn code_adaptive_bit(coder: &mut dyn Coder, probability: &mut u16, bit: bool) -> bool {
    /// The minimum distance of a prediction from certainty.
    const MARGIN: u32 = 512;
    /// Each bit moves the probability by `1 / 2^SLOWNESS` of the distance to certainty.
    const SLOWNESS: u32 = 4;

    let bit = coder.bit(bit, u32::from(*probability).clamp(MARGIN, 65_536 - MARGIN));
    adapt(probability, bit, SLOWNESS);
    bit
}
