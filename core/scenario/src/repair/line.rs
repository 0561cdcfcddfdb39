//! A line under repair. Each character has an *origin*, its position in the text as the user wrote it, so that an
//! error can point there after any number of edits.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::super::error::{ParseError, Problem};
use super::super::lex::Result;
use super::{scan, word};

/// The maximum number of repairs in one line.
const MAX_REPAIRS: usize = 40;
/// The maximum number of characters that the repairs of one line can read. A long line has fewer repairs.
const MAX_WORK: usize = 100_000;

/// Line and column in the text as the user wrote it, from 1.
pub(super) type LineAndColumn = (u32, u32);

/// A line of a scenario.
#[derive(Clone)]
pub(super) struct TrackedLine {
    chars: Vec<char>,
    /// One for each character, and one more for the end of the line.
    origins: Vec<LineAndColumn>,
}

impl TrackedLine {
    /// Creates a line from the first line of a text.
    pub(super) fn new(text: &str) -> TrackedLine {
        let chars: Vec<char> = text.chars().collect();
        let origins = (1..=chars.len() as u32 + 1).map(|column| (1, column)).collect();
        TrackedLine { chars, origins }
    }

    /// Creates an empty line with this origin.
    pub(super) fn at(origin: LineAndColumn) -> TrackedLine {
        TrackedLine { chars: Vec::new(), origins: Vec::from([origin]) }
    }

    /// Adds a character. `next` is the origin of whatever follows it.
    pub(super) fn push(&mut self, c: char, next: LineAndColumn) {
        self.chars.push(c);
        self.origins.push(next);
    }

    /// Moves the end of the line after a removed character.
    pub(super) fn skip(&mut self, next: LineAndColumn) {
        if let Some(end) = self.origins.last_mut() {
            *end = next;
        }
    }

    pub(super) fn text(&self) -> String {
        self.chars.iter().collect()
    }

    /// Returns the characters with plain signs in place of typographic ones.
    pub(super) fn plain(&self) -> Vec<char> {
        self.chars.iter().copied().map(word::plain).collect()
    }

    /// Returns the number of the line in the text as the user wrote it.
    pub(super) fn number(&self) -> u32 {
        self.origins[0].0
    }

    pub(super) fn origin(&self, at: usize) -> LineAndColumn {
        self.origins[at.min(self.chars.len())]
    }

    /// Returns the length of the line as the user wrote it.
    pub(super) fn length(&self) -> usize {
        self.chars.len().checked_sub(1).map_or(0, |last| self.origins[last].1 as usize)
    }

    /// Returns the first word of the statement in lower case and without signs; empty for a blank line or a comment.
    pub(super) fn statement(&self) -> String {
        first_word(self.plain().into_iter())
    }

    /// Returns the same for the statement after the `only 1 2` of a lesson.
    pub(super) fn statement_after_only(&self) -> String {
        match self.statement() {
            word if word == "only" => {
                let from_runs = self.plain().into_iter().skip_while(|c| !c.is_ascii_digit());
                first_word(from_runs.skip_while(|c| !c.is_alphabetic()))
            }
            word => word,
        }
    }

    /// Replaces the first word of the statement by one of the same length, and a colon after it by a space.
    pub(super) fn begin_with(&mut self, word: &str) {
        let start = self.chars.iter().position(|c| c.is_alphanumeric()).unwrap_or_default();
        let end = start + word.chars().count();
        if self.chars.get(end).is_some_and(|c| word::plain(*c) == ':') {
            self.replace(end..end + 1, " ");
        }
        self.replace(start..end, word);
    }

    /// Splits the line at the first such sign; `None` if nothing follows the sign.
    pub(super) fn split_at(&self, sign: char) -> Option<(TrackedLine, TrackedLine)> {
        let at = self.chars.iter().position(|c| word::plain(*c) == sign)?;
        let part = |from: usize, to: usize| TrackedLine {
            chars: self.chars[from..to].into(),
            origins: self.origins[from..=to].into(),
        };
        let rest = part(at + 1, self.chars.len());
        (!rest.statement().is_empty()).then(|| (part(0, at), rest))
    }

    pub(super) fn ends_with(&self, sign: char) -> bool {
        self.chars.iter().rev().find(|c| !c.is_whitespace()).is_some_and(|c| word::plain(*c) == sign)
    }

    /// Removes such a sign at the end.
    pub(super) fn cut_end(&mut self, sign: char) {
        if self.ends_with(sign) {
            let at = self.chars.iter().rposition(|c| word::plain(*c) == sign).expect("it is the last sign");
            self.replace(at..at + 1, "");
        }
    }

    /// Removes the first such sign in the line.
    pub(super) fn cut_sign(&mut self, sign: char) {
        if let Some(at) = self.chars.iter().position(|c| *c == sign) {
            self.replace(at..at + 1, "");
        }
    }

    /// Replaces each pair of such signs by one.
    pub(super) fn halve(&mut self, sign: char) {
        let mut at = 0;
        while at + 1 < self.chars.len() {
            if self.chars[at] == sign && self.chars[at + 1] == sign {
                self.replace(at..at + 1, "");
            }
            at += 1;
        }
    }

    /// Removes the first characters.
    pub(super) fn cut_start(&mut self, count: usize) {
        self.replace(0..count, "");
    }

    /// Joins this line and the next one.
    pub(super) fn joined(&self, next: &TrackedLine) -> TrackedLine {
        let mut whole = self.clone();
        while whole.chars.last().is_some_and(|c| c.is_whitespace()) {
            whole.chars.pop();
            whole.origins.pop();
        }

        // The space takes the origin of the old end of the line.
        whole.chars.push(' ');
        let start = next.chars.iter().take_while(|c| c.is_whitespace()).count();
        whole.chars.extend(&next.chars[start..]);
        whole.origins.extend(&next.origins[start..]);
        whole
    }

    /// Returns the length of this text if the line has it at the position, or 0.
    pub(super) fn length_of(&self, at: usize, text: &str) -> usize {
        let length = text.chars().count();
        let here = self.chars.get(at..at + length);
        if here.is_some_and(|here| here.iter().copied().eq(text.chars())) { length } else { 0 }
    }

    /// Replaces a part, and gives each new character the origin of an old one.
    fn replace(&mut self, range: Range<usize>, text: &str) {
        const LOOKAHEAD: usize = 3;

        // `old` walks along the replaced characters. If the new text is longer, its rest shares the last origin.
        let last_old = range.end.saturating_sub(1).max(range.start);
        let mut old = range.start;
        let mut origins = Vec::new();
        for c in text.chars() {
            // The new text can lack one or two old characters, so look ahead for this one. A space replaces any sign.
            if c != ' ' {
                let is_same = |other: &char| word::plain(*other).eq_ignore_ascii_case(&c);
                old += self.chars[old..range.end].iter().take(LOOKAHEAD).position(is_same).unwrap_or(0);
            }
            origins.push(self.origins[old]);
            old = (old + 1).min(last_old);
        }

        self.chars.splice(range.clone(), text.chars());
        self.origins.splice(range, origins);
    }

    /// Repairs words until the parser accepts the line. Returns false if some words cannot be repaired; the words
    /// before them are repaired.
    pub(super) fn repair(&mut self, check: &dyn Fn(&str) -> Result<()>) -> bool {
        let Err(mut error) = check(&self.text()) else { return true };

        let max_repairs = (MAX_WORK / (self.chars.len() + 1)).clamp(2, MAX_REPAIRS);
        for _ in 0..max_repairs {
            let Some((line, result)) = self.find_repair(&error, check) else { return false };
            *self = line;
            match result {
                Ok(()) => return true,
                Err(next_error) => error = next_error,
            }
        }
        false
    }

    /// Tries the replacements for the word at an error. Returns the first line with which the parser makes progress,
    /// and the result of its check.
    fn find_repair(&self, error: &ParseError, check: &dyn Fn(&str) -> Result<()>) -> Option<(TrackedLine, Result<()>)> {
        let at = position_of(error);
        let word_end = self.origin(scan::word_end(&self.plain(), at));

        for (range, text) in word::replacements(&self.chars, at) {
            let mut line = self.clone();
            line.replace(range, &text);
            if line.chars == self.chars {
                continue;
            }

            let Err(next_error) = check(&line.text()) else { return Some((line, Ok(()))) };
            // A replacement shifts the positions in the line, so progress is measured in origins.
            let is_past_word = line.origin(position_of(&next_error)) >= word_end;
            let fixes_syntax = is_syntax_error(error) && !is_syntax_error(&next_error);
            if is_past_word || fixes_syntax {
                return Some((line, Err(next_error)));
            }
        }
        None
    }
}

/// Returns the index of an error's first character in its line.
pub(super) fn position_of(error: &ParseError) -> usize {
    error.column.saturating_sub(1) as usize
}

fn first_word(chars: impl Iterator<Item = char>) -> String {
    let letters = chars.skip_while(|c| !c.is_alphanumeric() && *c != '#');
    letters.take_while(|c| c.is_alphanumeric() || *c == '-').map(|c| c.to_ascii_lowercase()).collect()
}

/// Returns true if the parser has not understood a word, as opposed to refusing its meaning, such as a missing server.
fn is_syntax_error(error: &ParseError) -> bool {
    use Problem::{Expected, Leftover, NextLine, OneOf, Opening, Superfluous, Unknown};
    matches!(error.problem, Expected(_) | Leftover | NextLine(_) | OneOf(_) | Opening | Superfluous(_) | Unknown(_))
}
