//! An arithmetic coder between bits and letters, with six bits for each letter.
//!
//! Each bit divides an interval in the ratio of its probability. The letters are the common leading digits of the
//! numbers in the interval. The writer, the reader and the learning model execute the same steps.

use alloc::vec::Vec;

/// The number of bits in the interval: five letters.
const WIDTH: u32 = 30;
const LETTER: u32 = 6;
const ALL: u32 = (1 << WIDTH) - 1;

/// A source or a receiver of bits.
pub trait Coder {
    /// Codes a bit. A writer returns the given bit, and a reader ignores it and returns the decoded one. `guess` is the
    /// probability of a one in units of 1/65536, and neither 0 nor 1.
    fn bit(&mut self, bit: bool, guess: u32) -> bool;

    /// Returns true if more letters were read than written.
    fn is_over(&self) -> bool {
        false
    }
}

/// A coder that only lets a model learn from the initial text.
pub struct Known;

impl Coder for Known {
    fn bit(&mut self, bit: bool, _: u32) -> bool {
        bit
    }
}

/// The current interval.
struct Interval {
    low: u32,
    high: u32,
}

impl Interval {
    const WHOLE: Interval = Interval { low: 0, high: ALL };

    /// Returns the last number of the part for a one.
    fn cut(&self, guess: u32) -> u32 {
        self.low + ((u64::from(self.high - self.low) * u64::from(guess)) >> 16) as u32
    }

    fn narrow(&mut self, bit: bool, cut: u32) {
        if bit {
            self.high = cut;
        } else {
            self.low = cut + 1;
        }
    }

    /// Returns the first letter if all numbers in the interval share it.
    fn letter(&mut self) -> Option<u8> {
        let letter = self.low >> (WIDTH - LETTER);
        if letter != self.high >> (WIDTH - LETTER) {
            return None;
        }
        self.low = (self.low << LETTER) & ALL;
        self.high = (self.high << LETTER) & ALL | ((1 << LETTER) - 1);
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
            self.letters.push((self.interval.low >> (WIDTH - LETTER)) as u8 + 1);
        }
        self.letters
    }
}

impl Coder for Writer {
    fn bit(&mut self, bit: bool, guess: u32) -> bool {
        let cut = self.interval.cut(guess);
        self.interval.narrow(bit, cut);
        while let Some(letter) = self.interval.letter() {
            self.letters.push(letter);
        }
        bit
    }
}

/// A coder that reads the output of a [`Writer`].
pub struct Reader<'a> {
    interval: Interval,
    number: u32,
    letters: &'a [u8],
    /// The number of letters so far.
    read: usize,
}

impl<'a> Reader<'a> {
    pub fn new(letters: &'a [u8]) -> Self {
        let mut reader = Reader { interval: Interval::WHOLE, number: 0, letters, read: 0 };
        for _ in 0..WIDTH / LETTER {
            reader.next();
        }
        reader
    }

    fn next(&mut self) {
        let letter = self.letters.get(self.read).copied().unwrap_or_default();
        self.number = (self.number << LETTER) & ALL | u32::from(letter);
        self.read += 1;
    }
}

impl Coder for Reader<'_> {
    fn bit(&mut self, _: bool, guess: u32) -> bool {
        let cut = self.interval.cut(guess);
        let bit = self.number <= cut;
        self.interval.narrow(bit, cut);
        while self.interval.letter().is_some() {
            self.next();
        }
        bit
    }

    fn is_over(&self) -> bool {
        // The reader needs this number of letters in advance.
        self.read > self.letters.len() + (WIDTH / LETTER) as usize
    }
}
