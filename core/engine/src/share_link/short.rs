//! The form `s2.`: the compressed canonical text of a scenario.
//!
//! A model predicts each bit from the text before it, and an arithmetic coder stores the difference from the
//! prediction. Both sides start with the same text, which teaches the model the language and some words of captions.
//! The time of a step `at TIME` is coded as the difference from the previous one.
//!
//! A *letter* is a character of base64url, or its value of six bits. A link has three parts:
//!
//! ```text
//! s2. Z      a2ib      AU0WO9Aaah61WN56bUGtagqxe
//!     count  checksum  letters of the coder
//! ```
//!
//! The reader can thus distinguish a link that was cut from one that was changed, before it starts the expensive part.
//!
//! The form is frozen, including the model, the initial text and the alphabet.

mod coder;
mod model;
mod numbers;
#[cfg(test)]
mod tests;

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use coder::{Coder, LETTER_BITS, Reader, Trainer, Writer};
use model::Model;
use numbers::{EVEN_ODDS, NumberModel, code_adaptive_bit};
use once_cell::race::OnceBox;
use raft_core::Time;
use raft_sim_scenario::{MAX_BYTES, units};

use super::LinkError;

/// The initial text of both sides: the words of the language, and typical captions.
const KNOWN: &str = include_str!("short/known.txt");

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const CHECKSUM_LETTERS: u32 = 4;

/// The count is written in this base, lowest digit first. The base is added to each digit but the last.
const COUNT_BASE: usize = 32;
const MAX_COUNT_LETTERS: u32 = 5;

/// The byte that replaces `at TIME` at the start of a line. The time follows as a number.
const TIMED: u8 = 1;
/// The maximum number of bytes that the model codes for one link.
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

    let link = header(&letters).into_iter().chain(letters);
    Some(link.map(|letter| char::from(ALPHABET[usize::from(letter)])).collect())
}

/// Returns the count and the checksum of the coder's letters.
fn header(letters: &[u8]) -> Vec<u8> {
    let mut header = Vec::new();

    let mut count = letters.len();
    while count >= COUNT_BASE {
        header.push((count % COUNT_BASE + COUNT_BASE) as u8);
        count /= COUNT_BASE;
    }
    header.push(count as u8);

    let checksum = checksum(letters);
    for n in 0..CHECKSUM_LETTERS {
        header.push((checksum >> (LETTER_BITS * n)) as u8 % (1 << LETTER_BITS));
    }
    header
}

/// Returns the text for the letters after `s2.`. The times of its steps are in microseconds.
pub fn unpack(payload: &str) -> Result<String, LinkError> {
    let text = ScenarioCoder::new().read(&mut Reader::new(&letters(payload)?))?;
    String::from_utf8(text).map_err(|_| LinkError::Corrupt)
}

/// Returns an unpacked text with the times of its steps in their usual units.
pub fn with_usual_times(text: &str) -> String {
    let usual = |line| match split_time(line) {
        Some((time, rest)) => format!("at {time}{rest}\n"),
        None => format!("{line}\n"),
    };
    text.lines().map(usual).collect()
}

/// Returns true if [`unpack`] and [`with_usual_times`] restore a text to the letter.
pub fn can_restore(text: &str) -> bool {
    !text.as_bytes().contains(&TIMED) && with_usual_times(text) == text
}

/// Returns the letters of the coder, after checking their count and checksum.
pub fn letters(payload: &str) -> Result<Vec<u8>, LinkError> {
    let mut letters = Vec::with_capacity(payload.len());
    for byte in payload.bytes().filter(|byte| *byte != b'=') {
        letters.push(value_of(byte).ok_or(LinkError::Corrupt)?);
    }

    let mut rest = letters.as_slice();
    let count = take_count(&mut rest)?;
    let mut stored_checksum = 0;
    for n in 0..CHECKSUM_LETTERS {
        let letter = *rest.split_off_first().ok_or(LinkError::Cut)?;
        stored_checksum |= u32::from(letter) << (LETTER_BITS * n);
    }

    // A tool can have added letters at the end.
    let letters = rest.get(..count).ok_or(LinkError::Cut)?;
    if checksum(letters) != stored_checksum {
        return Err(LinkError::Corrupt);
    }
    Ok(letters.to_vec())
}

fn take_count(rest: &mut &[u8]) -> Result<usize, LinkError> {
    let mut count = 0;
    for n in 0..MAX_COUNT_LETTERS {
        let letter = usize::from(*rest.split_off_first().ok_or(LinkError::Cut)?);
        count += (letter % COUNT_BASE) * COUNT_BASE.pow(n);
        if letter < COUNT_BASE {
            return Ok(count);
        }
    }
    Err(LinkError::Corrupt)
}

/// Returns a checksum of 24 bits. Links that differ in one letter have different checksums.
fn checksum(letters: &[u8]) -> u32 {
    // FNV-1a, with its upper half folded into the lower one.
    let step = |sum: u32, letter: &u8| {
        let sum = (sum ^ u32::from(*letter)).wrapping_mul(0x0100_0193);
        sum ^ (sum >> 15)
    };
    letters.iter().fold(0x811C_9DC5, step) & ((1 << (LETTER_BITS * CHECKSUM_LETTERS)) - 1)
}

fn value_of(letter: u8) -> Option<u8> {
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

/// Codes a text line by line, with a flag before each line and at the end.
///
/// Writing and reading use the same `code_` methods. A reader passes a dummy value, and gets the decoded one.
#[derive(Clone)]
struct ScenarioCoder {
    model: Model,
    numbers: NumberModel,
    /// The probability that another line follows.
    line_probability: u16,
    /// The time of the last `at`.
    now: u64,
    bytes_left: usize,
}

impl ScenarioCoder {
    /// Returns the state after the initial text. Learning that text takes far longer than a usual link, so it happens
    /// only once.
    fn new() -> ScenarioCoder {
        static TRAINED: OnceBox<ScenarioCoder> = OnceBox::new();
        TRAINED.get_or_init(|| Box::new(ScenarioCoder::train())).clone()
    }

    fn train() -> ScenarioCoder {
        let mut trained = ScenarioCoder {
            model: Model::new(),
            numbers: NumberModel::new(),
            line_probability: EVEN_ODDS,
            now: 0,
            bytes_left: usize::MAX,
        };
        trained.write(&mut Trainer, KNOWN);
        ScenarioCoder { now: 0, bytes_left: MAX_READ, ..trained }
    }

    /// Codes a text. Returns true if the text was within the limit.
    fn write(&mut self, coder: &mut dyn Coder, text: &str) -> bool {
        debug_assert!(!text.as_bytes().contains(&TIMED), "no text of a scenario has control characters");

        for line in text.lines() {
            self.code_has_line(coder, true);

            // A time before the previous one has no positive difference, and stays text.
            let mut rest = line;
            if let Some((time, after_time)) = split_time(line)
                && time.0 >= self.now
            {
                self.code_byte(coder, TIMED);
                self.code_elapsed(coder, time.0 - self.now);
                rest = after_time;
            }

            for byte in rest.bytes().chain(*b"\n") {
                self.code_byte(coder, byte);
            }
            if self.bytes_left == 0 {
                return false;
            }
        }

        self.code_has_line(coder, false);
        true
    }

    fn read(&mut self, coder: &mut dyn Coder) -> Result<Vec<u8>, LinkError> {
        let mut text = Vec::new();
        while self.code_has_line(coder, false) {
            self.read_line(coder, &mut text)?;
        }
        Ok(text)
    }

    fn read_line(&mut self, coder: &mut dyn Coder, text: &mut Vec<u8>) -> Result<(), LinkError> {
        let line_start = text.len();
        loop {
            let byte = self.code_byte(coder, 0);
            if byte == TIMED && text.len() == line_start {
                self.code_elapsed(coder, 0);
                text.extend(format!("at {}us", self.now).bytes());
            } else {
                text.push(byte);
            }

            if coder.is_past_end() {
                return Err(LinkError::Corrupt);
            }
            if text.len() > MAX_BYTES || self.bytes_left == 0 {
                return Err(LinkError::TooBig);
            }
            if byte == b'\n' {
                return Ok(());
            }
        }
    }

    fn code_has_line(&mut self, coder: &mut dyn Coder, has_line: bool) -> bool {
        code_adaptive_bit(coder, &mut self.line_probability, has_line)
    }

    fn code_byte(&mut self, coder: &mut dyn Coder, byte: u8) -> u8 {
        self.bytes_left = self.bytes_left.saturating_sub(1);
        self.model.code(coder, byte)
    }

    /// Codes the microseconds since the last `at`, and advances `now` by them.
    fn code_elapsed(&mut self, coder: &mut dyn Coder, elapsed: u64) {
        let elapsed = self.numbers.code(coder, elapsed);
        self.now = self.now.saturating_add(elapsed);
    }
}

/// Splits a line `at TIME …` into the time and the rest.
fn split_time(line: &str) -> Option<(Time, &str)> {
    let after_keyword = line.strip_prefix("at ")?;
    let (word, rest) = after_keyword.split_at(after_keyword.find(' ').unwrap_or(after_keyword.len()));
    Some((units::time(word).ok()?, rest))
}
