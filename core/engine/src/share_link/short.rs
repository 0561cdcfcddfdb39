//! The form `s2.`: the compressed canonical text of a scenario.
//!
//! A model predicts each bit from the text before it, and an arithmetic coder stores the difference from the
//! prediction. Both sides start with the same text, which teaches the model the language and some words of captions.
//! The time of a step `at TIME` is coded as the difference from the previous one. The letters start with their number
//! and a checksum. The reader can thus distinguish a link that was cut from one that was changed, before it starts the
//! expensive part.
//!
//! The form is frozen, including the model, the initial text and the alphabet.

mod coder;
mod model;
#[cfg(test)]
mod tests;

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use coder::{Coder, Known, Reader, Writer};
use model::{Model, TIMED};
use raft_core::Time;
use raft_sim_scenario::{MAX_BYTES, units};

use super::LinkError;

/// The initial text of both sides: the words of the language, and typical captions.
const KNOWN: &str = include_str!("short/known.txt");

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
/// The number of letters in the checksum, with six bits each.
const SUM: usize = 4;
/// The maximum number of letters that the model reads for one link. A time counts as one letter for each microsecond.
const MAX_READ: usize = 32 * 1024;

/// Returns the letters after `s2.`; `None` if the text is too long for the model.
pub fn pack(text: &str) -> Option<String> {
    let mut writer = Writer::new();
    if !ScenarioCoder::new().write(&mut writer, text) {
        return None;
    }
    let mut letters = writer.finish();
    // A link must not end in `-` or `_`. Every release reads zeros after the end, so one more changes nothing.
    if letters.last().is_some_and(|last| !ALPHABET[usize::from(*last)].is_ascii_alphanumeric()) {
        letters.push(0);
    }
    let mut out = String::with_capacity(letters.len() + 8);
    let mut put = |number: usize| out.push(char::from(ALPHABET[number & 63]));
    let mut count = letters.len();
    while count >= 32 {
        put(count & 31 | 32);
        count >>= 5;
    }
    put(count);
    let sum = sum(&letters);
    (0..SUM).for_each(|n| put((sum >> (6 * n)) as usize));
    letters.iter().for_each(|letter| put(usize::from(*letter)));
    Some(out)
}

/// Returns the text for the letters after `s2.`. The times of its steps are in microseconds.
pub fn unpack(payload: &str) -> Result<String, LinkError> {
    let text = ScenarioCoder::new().read(&mut Reader::new(&letters(payload)?))?;
    String::from_utf8(text).map_err(|_| LinkError::Corrupt)
}

/// Returns an unpacked text with the times of its steps in their usual units.
pub fn with_usual_times(text: &str) -> String {
    let usual = |line| match timed(line) {
        Some((time, rest)) => format!("at {time}{rest}\n"),
        None => format!("{line}\n"),
    };
    text.lines().map(usual).collect()
}

/// Returns true if [`unpack`] and [`with_usual_times`] restore a text to the letter.
pub fn can_restore(text: &str) -> bool {
    !text.as_bytes().contains(&TIMED) && with_usual_times(text) == text
}

/// Returns the letters after their number and checksum, and checks both.
pub fn letters(payload: &str) -> Result<Vec<u8>, LinkError> {
    let mut letters = Vec::with_capacity(payload.len());
    for byte in payload.bytes().filter(|byte| *byte != b'=') {
        letters.push(number_of(byte).ok_or(LinkError::Corrupt)?);
    }
    let mut rest = letters.as_slice();
    let mut take = || {
        let (first, others) = rest.split_first().ok_or(LinkError::Cut)?;
        rest = others;
        Ok(*first)
    };
    let (mut count, mut shift) = (0, 0);
    loop {
        let letter = usize::from(take()?);
        count |= (letter & 31) << shift;
        shift += 5;
        match letter {
            0..32 => break,
            _ if shift > 20 => return Err(LinkError::Corrupt),
            _ => {}
        }
    }
    let mut told = 0;
    for n in 0..SUM {
        told |= u32::from(take()?) << (6 * n);
    }
    // A tool can have added letters at the end.
    let letters = rest.get(..count).ok_or(LinkError::Cut)?;
    if sum(letters) != told {
        return Err(LinkError::Corrupt);
    }
    Ok(letters.to_vec())
}

/// Returns a checksum of 24 bits. Links that differ in one letter have different checksums.
fn sum(letters: &[u8]) -> u32 {
    // FNV-1a, with its upper half folded into the lower one.
    let step = |sum: u32, letter: &u8| {
        let sum = (sum ^ u32::from(*letter)).wrapping_mul(0x0100_0193);
        sum ^ (sum >> 15)
    };
    letters.iter().fold(0x811C_9DC5, step) & ((1 << (6 * SUM)) - 1)
}

fn number_of(letter: u8) -> Option<u8> {
    Some(match letter {
        b'A'..=b'Z' => letter - b'A',
        b'a'..=b'z' => letter - b'a' + 26,
        b'0'..=b'9' => letter - b'0' + 52,
        // This includes the other alphabet of base64.
        b'-' | b'+' => 62,
        b'_' | b'/' => 63,
        _ => return None,
    })
}

/// The state of the coder, which works line by line.
struct ScenarioCoder {
    model: Model,
    numbers: NumberModel,
    /// The time of the last `at`.
    now: u64,
    /// The remaining number of letters.
    left: usize,
}

impl ScenarioCoder {
    /// Creates the state after the initial text.
    fn new() -> ScenarioCoder {
        let mut script = ScenarioCoder { model: Model::new(), numbers: NumberModel::new(), now: 0, left: usize::MAX };
        script.write(&mut Known, KNOWN);
        (script.now, script.left) = (0, MAX_READ);
        script
    }

    /// Codes a text. Returns true if the text was within the limit.
    fn write(&mut self, coder: &mut dyn Coder, text: &str) -> bool {
        debug_assert!(!text.as_bytes().contains(&TIMED), "no text of a scenario has control characters");
        for line in text.lines() {
            self.numbers.flag(coder, true);
            let mut rest = line;
            if let Some((time, behind)) = timed(line).filter(|(time, _)| time.0 >= self.now) {
                self.letter(coder, TIMED);
                self.time(coder, time.0 - self.now);
                rest = behind;
            }
            for letter in rest.bytes().chain([b'\n']) {
                self.letter(coder, letter);
            }
            if self.left == 0 {
                return false;
            }
        }
        self.numbers.flag(coder, false);
        true
    }

    fn read(&mut self, coder: &mut dyn Coder) -> Result<Vec<u8>, LinkError> {
        let mut text = Vec::new();
        while self.numbers.flag(coder, false) {
            let line = text.len();
            loop {
                let letter = self.letter(coder, 0);
                if letter == TIMED && text.len() == line {
                    self.time(coder, 0);
                    text.extend(format!("at {}us", self.now).bytes());
                } else {
                    text.push(letter);
                }
                if coder.is_over() {
                    return Err(LinkError::Corrupt);
                }
                if text.len() > MAX_BYTES || self.left == 0 {
                    return Err(LinkError::TooBig);
                }
                if letter == b'\n' {
                    break;
                }
            }
        }
        Ok(text)
    }

    fn letter(&mut self, coder: &mut dyn Coder, letter: u8) -> u8 {
        self.left = self.left.saturating_sub(1);
        self.model.letter(coder, letter)
    }

    fn time(&mut self, coder: &mut dyn Coder, later: u64) {
        let later = self.numbers.number(coder, later);
        self.now = self.now.saturating_add(later);
    }
}

/// Splits a line `at TIME …` into the time and the rest.
fn timed(line: &str) -> Option<(Time, &str)> {
    let behind = line.strip_prefix("at ")?;
    let (word, rest) = behind.split_at(behind.find(' ').unwrap_or(behind.len()));
    Some((units::time(word).ok()?, rest))
}

/// The model for numbers and single bits.
struct NumberModel {
    more: u16,
    /// The probabilities for one more decimal zero at the end.
    zeros: [u16; 8],
    /// The probabilities for the length of the number, by its zeros.
    length: Vec<u16>,
}

impl NumberModel {
    const MAX_ZEROS: usize = 6;

    fn new() -> NumberModel {
        NumberModel { more: 1 << 15, zeros: [1 << 15; 8], length: vec![1 << 15; 64 * (Self::MAX_ZEROS + 1)] }
    }

    fn flag(&mut self, coder: &mut dyn Coder, more: bool) -> bool {
        guessed(coder, &mut self.more, more)
    }

    /// Codes a number as `m * 10^zeros`. `m` is coded as its length and the bits after the first one.
    fn number(&mut self, coder: &mut dyn Coder, number: u64) -> u64 {
        let (mut rest, mut zeros, mut unit) = (number, 0, 1);
        loop {
            let more = zeros < Self::MAX_ZEROS && rest > 0 && rest.is_multiple_of(10);
            if zeros == Self::MAX_ZEROS || !guessed(coder, &mut self.zeros[zeros], more) {
                break;
            }
            (rest, zeros, unit) = (rest / 10, zeros + 1, unit * 10);
        }
        let length = 64 - rest.leading_zeros();
        let mut node = 1;
        for place in (0..6).rev() {
            let bit = guessed(coder, &mut self.length[zeros << 6 | node], length >> place & 1 == 1);
            node = node << 1 | usize::from(bit);
        }
        let length = node & 63;
        let mut read = u64::from(length > 0);
        for place in (0..length.saturating_sub(1)).rev() {
            read = read << 1 | u64::from(coder.bit(rest >> place & 1 == 1, 1 << 15));
        }
        read.saturating_mul(unit)
    }
}

/// Codes a bit with a probability, and updates the probability.
fn guessed(coder: &mut dyn Coder, guess: &mut u16, bit: bool) -> bool {
    let bit = coder.bit(bit, u32::from(*guess).clamp(512, 65_024));
    model::follow(guess, bit, 4);
    bit
}
