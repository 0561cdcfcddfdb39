//! Splits a line of debug output into words: `votedFor=S12` has the five words `voted`, `For`, `=`, `S` and `12`.
//!
//! A *sign* is a character that is no letter or digit, and is a word of its own. A word is *attached* if it follows
//! another one without a space. Words are compared without regard to ASCII case.

use alloc::vec::Vec;

use crate::quantities;

/// The highest number that can name a server, or be a term without a label. Ports and years are higher.
const MAX_SMALL_NUMBER: u64 = 999;

/// A word, a number or a sign.
#[derive(Clone, Copy)]
pub(super) struct Word<'a> {
    pub text: &'a str,
    /// Its byte offset in the line.
    pub offset: usize,
    pub is_attached: bool,
    /// True if it is a part of a time, a date, a duration or an address.
    is_in_quantity: bool,
}

impl Word<'_> {
    pub(super) fn is(&self, choices: &[&str]) -> bool {
        choices.iter().any(|word| self.text.eq_ignore_ascii_case(word))
    }

    pub(super) fn has_stem(&self, stems: &[&str]) -> bool {
        stems.iter().any(|stem| self.text.get(..stem.len()).is_some_and(|start| start.eq_ignore_ascii_case(stem)))
    }

    /// Looks inside the word, which in Chinese is a whole phrase.
    pub(super) fn contains(&self, parts: &[&str]) -> bool {
        parts.iter().any(|part| self.text.contains(part))
    }

    pub(super) fn number(&self) -> Option<u64> {
        if self.is_in_quantity { None } else { self.text.parse().ok() }
    }

    pub(super) fn small_number(&self) -> Option<u64> {
        self.number().filter(|number| *number <= MAX_SMALL_NUMBER)
    }

    pub(super) fn is_sign(&self) -> bool {
        !self.text.starts_with(|c: char| c.is_alphanumeric())
    }
}

/// The words of a line. Its methods take and return indexes into `all`.
pub(super) struct LineWords<'a> {
    pub all: Vec<Word<'a>>,
    pub line: &'a str,
    /// True if names such as `node=alpha` and `kv-0` count, besides `S1` and `node 1`.
    pub allows_free_names: bool,
}

impl<'a> LineWords<'a> {
    pub(super) fn of(line: &'a str) -> LineWords<'a> {
        let mut words = Vec::new();
        let mut word_start = None;
        let mut is_attached = false;
        let mut quantity_end = 0;
        let mut previous = ' ';
        let mut previous_class = CharClass::Other;

        // The added space ends the last word.
        for (offset, c) in line.char_indices().chain([(line.len(), ' ')]) {
            let class = CharClass::of(c, previous);
            let is_camel_case = previous.is_lowercase() && c.is_uppercase();
            let ends_word = class != previous_class || class == CharClass::Other || is_camel_case;

            if ends_word && let Some(start) = word_start.take() {
                if start >= quantity_end && previous_class == CharClass::Digit {
                    quantity_end = start + quantities::length(line, start);
                }
                let is_in_quantity = start < quantity_end;
                words.push(Word { text: &line[start..offset], offset: start, is_attached, is_in_quantity });
            }
            if word_start.is_none() && !c.is_whitespace() {
                word_start = Some(offset);
                is_attached = !previous.is_whitespace();
            }

            (previous, previous_class) = (c, class);
        }
        LineWords { all: words, line, allows_free_names: true }
    }

    pub(super) fn get(&self, index: usize) -> Option<&Word<'a>> {
        self.all.get(index)
    }

    /// Returns true if there is a word at `index`, and it is one of `choices`.
    pub(super) fn is_at(&self, index: usize, choices: &[&str]) -> bool {
        self.get(index).is_some_and(|word| word.is(choices))
    }
}

#[derive(Clone, Copy, PartialEq)]
enum CharClass {
    Digit,
    Letter,
    /// Chinese, Japanese or Korean, so that `成为Leader` is two words.
    Cjk,
    /// A sign or white space.
    Other,
}

impl CharClass {
    fn of(c: char, previous: char) -> CharClass {
        match c {
            '0'..='9' => CharClass::Digit,
            '\u{2e80}'.. if c.is_alphabetic() => CharClass::Cjk,
            _ if c.is_alphabetic() => CharClass::Letter,
            // `don't` is one word, and `'S1'` is not.
            '\'' if previous.is_alphabetic() => CharClass::Letter,
            _ => CharClass::Other,
        }
    }
}
