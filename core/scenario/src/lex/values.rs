//! The words for numbers, times, sizes, comparisons, keys and values.
//!
//! A method that ends in `_of` takes nothing from the line. It parses `text`, which is all or part of `word`, such as
//! `20ms` in `10ms..20ms`. Errors point at `word`, and `what` describes the expected value in them.
//!
//! `repair/amount.rs` recognises an expected time or size by the words "time" and "bytes" in that description.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use core::ops::Range;

use raft_core::{Term, Time};

use super::{Line, Result, Word};
use crate::characters::shown;
use crate::error::{ParseError, Problem};
use crate::predicate::Compare;
use crate::units::{BYTE_UNITS, NoTime, Speed, misspelt_bytes, number, time};
use crate::{MAX_NUMBER, MAX_TIME, MAX_WORD, keywords};

/// The largest number of bytes: one gibibyte.
const MAX_SIZE: u32 = 1 << 30;

const MAX_WRITES_PER_SECOND: u64 = 100_000;

impl Line<'_> {
    pub(crate) fn number(&mut self, what: &'static str, min: u64, max: u64) -> Result<u64> {
        let word = self.want(what)?;
        self.number_of(word, word.text, what, min, max)
    }

    /// Takes a term, an index or a count. The limit is far below an overflow.
    pub(crate) fn count(&mut self, what: &'static str) -> Result<u64> {
        self.number(what, 0, MAX_NUMBER)
    }

    pub(crate) fn number_of(&self, word: Word<'_>, text: &str, what: &'static str, min: u64, max: u64) -> Result<u64> {
        if text.is_empty() || !text.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(self.error(word, Problem::Expected(what)));
        }

        match number(text) {
            Some(n) if (min..=max).contains(&n) => Ok(n),
            _ => Err(self.error(word, Problem::Bounds(what, min, max))),
        }
    }

    pub(crate) fn term_of(&self, word: Word<'_>, text: &str) -> Result<Term> {
        self.number_of(word, text, "a term", 0, MAX_NUMBER).map(Term)
    }

    pub(crate) fn time(&mut self, min: Time) -> Result<Time> {
        let word = self.want("a time such as 20ms")?;
        self.time_of(word, word.text, min)
    }

    fn time_of(&self, word: Word<'_>, text: &str, min: Time) -> Result<Time> {
        match time(text) {
            Ok(time) if (min..=MAX_TIME).contains(&time) => Ok(time),
            Ok(_) | Err(NoTime::TooLong) => {
                // The error shows only the wrong end of a range.
                Err(ParseError { found: shown(text), ..self.error(word, Problem::Times(min, MAX_TIME)) })
            }
            Err(NoTime::TooFine) => Err(self.error(word, Problem::TooFine)),
            Err(NoTime::Other) => {
                let nearest = number(text).map(|n| format!("{n}ms"));
                Err(ParseError { nearest, ..self.error(word, Problem::Expected("a time such as 250us, 20ms or 1.5s")) })
            }
        }
    }

    /// Takes `10ms..20ms` or a single time, which is a range of one microsecond.
    pub(crate) fn span(&mut self, min: Time) -> Result<Range<Time>> {
        let word = self.want("a range of times such as 10ms..20ms")?;
        let (low, high) = word.text.split_once("..").unwrap_or((word.text, word.text));

        let low = self.time_of(word, low, min)?;
        let high = self.time_of(word, high, min)?;
        if high < low {
            return Err(self.error(word, Problem::Backwards));
        }
        Ok(low..high.max(low + Time(1)))
    }

    /// Takes `64KiB`, `1MB` or `500B`.
    pub(crate) fn bytes(&mut self, min: u32) -> Result<u32> {
        const WHAT: &str = "a number of bytes such as 500B, 64KiB or 1MB";
        let word = self.want(WHAT)?;
        self.bytes_of(word, word.text, min, WHAT)
    }

    /// Takes `1MB/s` or `unlimited`, which is 0.
    pub(crate) fn rate(&mut self) -> Result<u32> {
        const WHAT: &str = "\"unlimited\" or bytes per second such as 64KiB/s or 1MB/s";
        let word = self.want(WHAT)?;
        match word.text.strip_suffix("/s") {
            Some(bytes) => self.bytes_of(word, bytes, 1, WHAT),
            None if word.text == "unlimited" => Ok(0),
            None => Err(self.unknown(word, Problem::Expected(WHAT), ["unlimited"])),
        }
    }

    /// Takes `1000/s` or `off`, which is 0.
    pub(crate) fn load(&mut self) -> Result<u32> {
        const WHAT: &str = "\"off\" or a number of writes per second such as 1000/s";
        let word = self.want(WHAT)?;
        match word.text.strip_suffix("/s") {
            Some(writes) => Ok(self.number_of(word, writes, WHAT, 1, MAX_WRITES_PER_SECOND)? as u32),
            None if word.text == "off" => Ok(0),
            None => Err(self.unknown(word, Problem::Expected(WHAT), ["off"])),
        }
    }

    fn bytes_of(&self, word: Word<'_>, text: &str, min: u32, what: &'static str) -> Result<u32> {
        let unit_start = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
        let (digits, unit_name) = text.split_at(unit_start);
        let unit = BYTE_UNITS.iter().find(|(_, name)| *name == unit_name);
        let (Some(amount), Some(&(unit_size, _))) = (number(digits), unit) else {
            let nearest = suggest_size(word, text, min);
            return Err(ParseError { nearest, ..self.error(word, Problem::Expected(what)) });
        };

        match amount.checked_mul(unit_size.into()).map(u32::try_from) {
            Some(Ok(bytes)) if (min..=MAX_SIZE).contains(&bytes) => Ok(bytes),
            _ => Err(self.error(word, Problem::Bounds("the number of bytes", min.into(), MAX_SIZE.into()))),
        }
    }

    pub(crate) fn percent(&mut self) -> Result<u32> {
        let word = self.want("a percentage such as 20%")?;
        let Some(digits) = word.text.strip_suffix('%') else {
            let nearest = number(word.text).filter(|n| *n <= 100).map(|n| format!("{n}%"));
            return Err(ParseError { nearest, ..self.error(word, Problem::Expected("a percentage such as 20%")) });
        };
        if digits.contains('.') {
            return Err(self.error(word, Problem::Expected("a whole percentage from 0% to 100%")));
        }

        let percent = self.number_of(word, digits, "a percentage", 0, 100)?;
        Ok(u32::try_from(percent).expect("at most 100"))
    }

    pub(crate) fn speed(&mut self) -> Result<Speed> {
        let word = self.want("a speed such as 1/20")?;
        Speed::parse(word.text)
            .ok_or_else(|| self.error(word, Problem::Expected("a speed from 1/1000 to 100, such as 1/20")))
    }

    pub(crate) fn compare(&mut self) -> Result<Compare> {
        const WHAT: &str = "a comparison: = != < <= > >=";
        let word = self.want(WHAT)?;
        self.looks_for(word.text, keywords::names(keywords::COMPARISONS));
        keywords::find(keywords::COMPARISONS, word.text).ok_or_else(|| self.error(word, Problem::Expected(WHAT)))
    }

    /// Takes `=` or `!=`.
    pub(crate) fn equals(&mut self) -> Result<Compare> {
        let word = self.want("= or !=")?;
        self.looks_for(word.text, ["=", "!="]);
        match keywords::find(keywords::COMPARISONS, word.text) {
            Some(compare @ (Compare::Eq | Compare::Ne)) => Ok(compare),
            _ => Err(self.error(word, Problem::Expected("= or !="))),
        }
    }

    pub(crate) fn key(&mut self) -> Result<Arc<str>> {
        let word = self.want("a key such as x")?;
        self.key_of(word, word.text)
    }

    pub(crate) fn key_of(&self, word: Word<'_>, text: &str) -> Result<Arc<str>> {
        if keywords::RESERVED.contains(&text) {
            return Err(self.error(word, Problem::Reserved));
        }

        let starts_with_letter = text.starts_with(|c: char| c.is_alphabetic() || c == '_');
        let has_valid_characters = text.chars().all(|c| c.is_alphanumeric() || matches!(c, '_' | '-' | '.'));
        if !starts_with_letter || !has_valid_characters || text.chars().count() > MAX_WORD {
            let what = match text.starts_with(char::is_numeric) {
                true => "a key that starts with a letter, such as x1",
                false => "a key of at most 64 letters, digits, \"_\", \"-\" and \".\"",
            };
            return Err(self.error(word, Problem::Expected(what)));
        }
        Ok(text.into())
    }

    pub(crate) fn value(&mut self) -> Result<Arc<str>> {
        let word = self.want("a value such as 1")?;
        let has_sign = word.text.contains(['"', '#', '=', '<', '>', '(', ')', '|']);
        if has_sign || word.text.chars().count() > MAX_WORD {
            return Err(self.error(word, Problem::Expected("a value of at most 64 characters, none of \"#=<>()|")));
        }
        Ok(word.text.into())
    }
}

/// Returns a valid spelling of a size: `1000MB/s` for `1GB/s`, or `500B` for `500`.
fn suggest_size(word: Word<'_>, text: &str, min: u32) -> Option<String> {
    let per_second = &word.text[text.len()..];
    match misspelt_bytes(text) {
        Some(bytes) if (min..=MAX_SIZE).contains(&bytes.0) => Some(format!("{bytes}{per_second}")),
        _ => number(word.text).map(|n| format!("{n}B")),
    }
}
