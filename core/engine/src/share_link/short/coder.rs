//! An arithmetic coder between bits and letters, with six bits for each letter.
//!
//! Each bit divides an interval in the ratio of its probability. The letters are the common leading digits of the
//! numbers in the interval. The writer, the reader and the learning model execute the same steps.
//!
//! The arithmetic is frozen, including its rounding: any change makes existing `s2.` links unreadable.

use alloc::vec::Vec;

/// The number of bits in the interval: five letters.
const INTERVAL_BITS: u32 = 30;
pub const LETTER_BITS: u32 = 6;
const INTERVAL_MASK: u32 = (1 << INTERVAL_BITS) - 1;

/// A source or a receiver of bits.
pub trait Coder {
    /// Codes a bit. A writer returns the given bit, and a reader ignores it and returns the decoded one. `probability`
    /// is that of a one in units of 1/65536, and neither 0 nor 1.
    fn bit(&mut self, bit: bool, probability: u32) -> bool;

    /// Returns true if more letters were read than written.
    fn is_past_end(&self) -> bool {
        false
    }
}

/// A coder that only lets a model learn from the initial text.
pub struct Trainer;

impl Coder for Trainer {
    fn bit(&mut self, bit: bool, _: u32) -> bool {
        bit
    }
}

/// The numbers that can still stand for the bits so far, including both ends.
struct Interval {
    low: u32,
    high: u32,
}

impl Interval {
    const WHOLE: Interval = Interval { low: 0, high: INTERVAL_MASK };

    /// Returns the last number of the lower part, which stands for a one.
    fn split(&self, probability: u32) -> u32 {
        self.low + ((u64::from(self.high - self.low) * u64::from(probability)) >> 16) as u32
    }

    fn narrow(&mut self, bit: bool, split: u32) {
        if bit {
            self.high = split;
        } else {
            self.low = split + 1;
        }
    }

    /// Removes and returns the first letter if all numbers in the interval share it.
    fn shift_out(&mut self) -> Option<u8> {
        let letter = self.low >> (INTERVAL_BITS - LETTER_BITS);
        if letter != self.high >> (INTERVAL_BITS - LETTER_BITS) {
            return None;
        }

        self.low = (self.low << LETTER_BITS) & INTERVAL_MASK;
        self.high = (self.high << LETTER_BITS) & INTERVAL_MASK | ((1 << LETTER_BITS) - 1);
        Some(letter as u8)
    }
}

/// A coder that writes letters as numbers below 64.
pub struct Writer {
    interval: Interval,
    letters: Vec<u8>,
}

impl Writer {
    pub fn new() -> Writer {
        Writer { interval: Interval::WHOLE, letters: Vec::new() }
    }

    /// Returns the letters. The reader adds zeros at the end.
    pub fn finish(mut self) -> Vec<u8> {
        if self.interval.low > 0 {
            // The first letters of `low` and `high` differ, so this number is between them.
            self.letters.push((self.interval.low >> (INTERVAL_BITS - LETTER_BITS)) as u8 + 1);
        }
        self.letters
    }
}

impl Coder for Writer {
    fn bit(&mut self, bit: bool, probability: u32) -> bool {
        let split = self.interval.split(probability);
        self.interval.narrow(bit, split);
        while let Some(letter) = self.interval.shift_out() {
            self.letters.push(letter);
        }
        bit
    }
}

/// A coder that reads the output of a [`Writer`].
pub struct Reader<'a> {
    interval: Interval,
    /// The five letters that correspond to the interval.
    number: u32,
    letters: &'a [u8],
    /// The number of letters so far.
    read: usize,
}

impl<'a> Reader<'a> {
    pub fn new(letters: &'a [u8]) -> Self {
        let mut reader = Reader { interval: Interval::WHOLE, number: 0, letters, read: 0 };
        for _ in 0..INTERVAL_BITS / LETTER_BITS {
            reader.shift_in();
        }
        reader
    }

    fn shift_in(&mut self) {
        let letter = self.letters.get(self.read).copied().unwrap_or_default();
        self.number = (self.number << LETTER_BITS) & INTERVAL_MASK | u32::from(letter);
        self.read += 1;
    }
}

impl Coder for Reader<'_> {
    fn bit(&mut self, _: bool, probability: u32) -> bool {
        let split = self.interval.split(probability);
        let bit = self.number <= split;
        self.interval.narrow(bit, split);
        while self.interval.shift_out().is_some() {
            self.shift_in();
        }
        bit
    }

    fn is_past_end(&self) -> bool {
        // The reader needs this number of letters in advance.
        self.read > self.letters.len() + (INTERVAL_BITS / LETTER_BITS) as usize
    }
}
