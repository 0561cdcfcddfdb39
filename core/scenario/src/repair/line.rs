//! A line under repair, with the origin of each character.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::super::error::{ParseError, Problem};
use super::super::lex::Result;
use super::{MAX_REPAIRS, MAX_WORK, word};

/// Line and column in the text as the user wrote it, from 1.
pub(super) type LineAndColumn = (u32, u32);

/// A line of a scenario, and the origin of each character and of the end.
#[derive(Clone)]
pub(super) struct TrackedLine {
    chars: Vec<char>,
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
    pub(super) fn at(place: LineAndColumn) -> TrackedLine {
        TrackedLine { chars: Vec::new(), origins: Vec::from([place]) }
    }

    /// Adds a character. `next` is the place after it.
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

    /// Replaces the first word of the statement.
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
        whole.chars.push(' ');
        let start = next.chars.iter().take_while(|c| c.is_whitespace()).count();
        whole.chars.extend(&next.chars[start..]);
        whole.origins.extend(&next.origins[start..]);
        whole
    }

    /// Returns the length of this text if it is at a place, or 0.
    pub(super) fn length_of(&self, at: usize, text: &str) -> usize {
        let length = text.chars().count();
        let here = self.chars.get(at..at + length);
        if here.is_some_and(|here| here.iter().copied().eq(text.chars())) { length } else { 0 }
    }

    /// Replaces a part. Each new character has the origin of the character that it replaces, or of the previous one.
    fn replace(&mut self, at: Range<usize>, with: &str) {
        let mut origins = Vec::new();
        let mut from = at.start;
        for c in with.chars() {
            let same = |old: &char| word::plain(*old).eq_ignore_ascii_case(&c);
            // One or two signs can be missing. A space can replace any sign.
            let near = if c == ' ' { 0 } else { 3 };
            from += self.chars[from..at.end].iter().take(near).position(same).unwrap_or(0);
            origins.push(self.origins[from]);
            from = (from + 1).min(at.end.saturating_sub(1)).max(at.start);
        }
        self.chars.splice(at.clone(), with.chars());
        self.origins.splice(at, origins);
    }

    /// Repairs words until the parser accepts the line. Returns false if some words cannot be repaired; the words
    /// before them are repaired.
    pub(super) fn repair(&mut self, check: &dyn Fn(&str) -> Result<()>) -> bool {
        let Err(mut error) = check(&self.text()) else { return true };
        for _ in 0..(MAX_WORK / (self.chars.len() + 1)).clamp(2, MAX_REPAIRS) {
            let at = error.column.saturating_sub(1) as usize;
            let plain = self.plain();
            // A repair is progress if the next error is after this word, or concerns its meaning.
            let end = self.origin(word::end_of(&plain, at));
            let mut better = None;
            for (at, with) in word::meanings(&self.chars, at) {
                let mut line = self.clone();
                line.replace(at, &with);
                if line.chars == self.chars {
                    continue;
                }
                match check(&line.text()) {
                    Ok(()) => {
                        *self = line;
                        return true;
                    }
                    Err(next) => {
                        let reads_on = line.origin(next.column.saturating_sub(1) as usize) >= end;
                        if reads_on || is_understood(&next) && !is_understood(&error) {
                            better = Some((line, next));
                            break;
                        }
                    }
                }
            }
            let Some((line, next)) = better else { return false };
            (*self, error) = (line, next);
        }
        false
    }
}

fn first_word(chars: impl Iterator<Item = char>) -> String {
    let letters = chars.skip_while(|c| !c.is_alphanumeric() && *c != '#');
    letters.take_while(|c| c.is_alphanumeric() || *c == '-').map(|c| c.to_ascii_lowercase()).collect()
}

/// Returns true if the syntax is correct, and the error concerns the meaning.
fn is_understood(error: &ParseError) -> bool {
    use Problem::{Expected, Leftover, NextLine, OneOf, Opening, Superfluous, Unknown};
    !matches!(error.problem, Expected(_) | Leftover | NextLine(_) | OneOf(_) | Opening | Superfluous(_) | Unknown(_))
}
