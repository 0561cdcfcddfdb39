//! The lexer of one line. A word ends at white space, at a comparison and at `|`. A comment starts with `#` at the
//! start of a word.
//!
//! There is no list of tokens. A [`Line`] is a text with a position, and the parser copies it to look ahead or to
//! remember where an error belongs. `peek` leaves a word where it is, `take` moves past it, and `want` also fails if it
//! is missing. The submodules add the methods that read names and values.
//!
//! The lexer also serves completion, which parses a line that ends in the word [`CURSOR`]. Each method that tries that
//! word records what it would have accepted.

mod names;
mod values;

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cell::RefCell;

use raft_core::ServerId;

pub(crate) use self::names::{Link, split_link};
use super::characters::{is_forbidden, shown};
use super::error::{ParseError, Problem};
use super::nodes::Site;
use super::spelling;
use super::units::number;

/// The highest N in `#N`.
const MAX_NTH: u32 = 1_000_000;

/// The word that stands for the cursor during completion. No text of a scenario can contain it.
pub(crate) const CURSOR: &str = "\u{1}";

/// The servers and clients that a scenario can name.
#[derive(Clone, Default)]
pub(crate) struct Roster {
    /// The voters.
    pub(crate) servers: Vec<ServerId>,
    pub(crate) learners: Vec<ServerId>,
    pub(crate) spares: Vec<ServerId>,
    /// The servers that the steps have started so far, see [`Line::admit_newcomers`].
    pub(crate) newcomers: RefCell<Vec<ServerId>>,
    pub(crate) sites: Vec<Site>,
    pub(crate) clients: u32,
    pub(crate) protocol: super::Protocol,
    /// The words that the parser expected at the cursor, see [`Line::looks_for`].
    pub(crate) expected_words: RefCell<Vec<String>>,
}

impl Roster {
    /// Returns true if the scenario has this server as a voter, a learner, a spare or a newcomer.
    pub(crate) fn has_server(&self, server: ServerId) -> bool {
        [&self.servers, &self.learners, &self.spares, &self.newcomers.borrow()].iter().any(|all| all.contains(&server))
    }

    /// Returns the number of servers.
    pub(crate) fn count(&self) -> usize {
        self.servers.len() + self.learners.len() + self.spares.len() + self.newcomers.borrow().len()
    }
}

#[cfg(test)]
extern crate std;

#[cfg(test)]
std::thread_local! {
    /// The number of bytes that the lexer has read.
    pub(crate) static READ: core::cell::Cell<usize> = const { core::cell::Cell::new(0) };
}

/// A line with the current position.
#[derive(Clone, Copy)]
pub(crate) struct Line<'a> {
    text: &'a str,
    pub(crate) number: u32,
    /// The position in bytes.
    at: usize,
    pub(crate) names: &'a Roster,
}

/// A word with its start in bytes.
#[derive(Clone, Copy)]
pub(crate) struct Word<'a> {
    pub(crate) text: &'a str,
    pub(crate) at: usize,
}

pub(crate) type Result<T> = core::result::Result<T, ParseError>;

impl<'a> Line<'a> {
    pub(crate) fn new(text: &'a str, number: u32, names: &'a Roster) -> Self {
        Line { text, number, at: 0, names }
    }

    /// Returns the same line at another position.
    pub(crate) fn from(&self, at: usize) -> Self {
        Line { at, ..*self }
    }

    /// Returns the same line with other servers and clients.
    pub(crate) fn with(self, names: &'a Roster) -> Self {
        Line { names, ..self }
    }

    /// Refuses a character that can hide or reorder text, anywhere in the line.
    pub(crate) fn check_characters(&self) -> Result<()> {
        match self.text.char_indices().find(|(_, c)| is_forbidden(*c)) {
            Some((at, c)) => Err(self.error(Word { text: "", at }, Problem::Forbidden(c))),
            None => Ok(()),
        }
    }

    /// Returns the next word without taking it; `None` at the end of the statement.
    pub(crate) fn peek(&self) -> Option<Word<'a>> {
        self.here().filter(|word| !word.text.starts_with('#'))
    }

    /// Returns the next word, even if it starts a comment.
    pub(crate) fn here(&self) -> Option<Word<'a>> {
        let rest = self.text[self.at..].trim_start();
        let at = self.text.len() - rest.len();
        let word = &rest[..word_end(rest)];
        #[cfg(test)]
        READ.with(|read| read.set(read.get() + at - self.at + word.len()));
        (!rest.is_empty()).then_some(Word { text: word, at })
    }

    pub(crate) fn take(&mut self) -> Option<Word<'a>> {
        let word = self.peek()?;
        self.at = word.at + word.text.len();
        Some(word)
    }

    /// Peeks with another rule for the end of a word: `end` returns the length of the first word of a text.
    pub(crate) fn peek_by(&self, end: fn(&str) -> usize) -> Option<Word<'a>> {
        let word = self.peek()?;
        let rest = &self.text[word.at..];
        Some(Word { text: &rest[..end(rest)], ..word })
    }

    /// Returns the text between two positions, for an error about several words.
    pub(crate) fn between(&self, from: usize, to: usize) -> Word<'a> {
        Word { text: &self.text[from..to], at: from }
    }

    /// Returns the text from an earlier position to the current one.
    pub(crate) fn since(&self, from: usize) -> Word<'a> {
        self.between(from, self.at)
    }

    /// Takes the next word if it is this one.
    pub(crate) fn take_if(&mut self, text: &str) -> bool {
        let Some(word) = self.peek() else { return false };
        self.looks_for(word.text, [text]);

        let is_next = word.text == text;
        if is_next {
            self.take();
        }
        is_next
    }

    /// Takes the next word. If there is none, the error asks for `what`.
    pub(crate) fn want(&mut self, what: &'static str) -> Result<Word<'a>> {
        self.take().ok_or_else(|| self.error_here(Problem::Expected(what)))
    }

    /// Takes the word `text`. If another word comes next, the error asks for `what`.
    pub(crate) fn want_word(&mut self, text: &str, what: &'static str) -> Result<()> {
        if self.take_if(text) { Ok(()) } else { Err(self.error_here(Problem::Expected(what))) }
    }

    /// Takes the next word if it starts with a digit.
    pub(crate) fn take_number(&mut self) -> Option<Word<'a>> {
        if starts_with_digit(self.peek()?.text) { self.take() } else { None }
    }

    /// Takes `#2` if it is next. Only here `#` does not start a comment.
    pub(crate) fn take_nth(&mut self) -> Result<Option<(Word<'a>, u32)>> {
        let Some(word) = self.here() else { return Ok(None) };
        let Some(digits) = word.text.strip_prefix('#').filter(|rest| starts_with_digit(rest)) else { return Ok(None) };

        self.at = word.at + word.text.len();
        match number(digits).and_then(|n| u32::try_from(n).ok()) {
            Some(nth @ 1..=MAX_NTH) => Ok(Some((word, nth))),
            _ => Err(self.error(word, Problem::Bounds("the position of a message", 1, MAX_NTH.into()))),
        }
    }

    /// Returns the text after the position.
    pub(crate) fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// Takes a text of 1 to `max` characters up to the end of the line, including `#`.
    pub(crate) fn take_text(&mut self, max: usize) -> Result<String> {
        if self.text[self.at..].trim().is_empty() {
            return Err(self.error_here(Problem::Expected("a text")));
        }
        self.take_text_or_empty(max)
    }

    pub(crate) fn take_text_or_empty(&mut self, max: usize) -> Result<String> {
        let rest = self.text[self.at..].trim();
        if rest.chars().count() > max {
            return Err(self.error_here(Problem::TooLong(max)));
        }

        self.at = self.text.len();
        Ok(rest.replace('\t', " "))
    }

    /// Takes a text in quotation marks if it is next. The text ends at the second mark.
    pub(crate) fn take_quoted(&mut self, max: usize) -> Result<Option<String>> {
        let rest = self.text[self.at..].trim_start();
        let Some(inside) = rest.strip_prefix('"') else { return Ok(None) };
        let Some(length) = inside.find('"') else {
            return Err(self.error_here(Problem::Expected("a second quotation mark")));
        };

        let text = inside[..length].trim();
        if text.chars().count() > max {
            return Err(self.error_here(Problem::TooLong(max)));
        }

        self.at = self.text.len() - inside.len() + length + 1;
        Ok(Some(text.replace('\t', " ")))
    }

    /// Takes a sign if it is next.
    pub(crate) fn take_sign(&mut self, sign: char) -> bool {
        let rest = self.text[self.at..].trim_start();
        let is_next = rest.starts_with(sign);
        if is_next {
            self.at = self.text.len() - rest.len() + sign.len_utf8();
        }
        is_next
    }

    /// Takes everything up to a sign or the end, and the sign. Returns the part before it as a line.
    pub(crate) fn take_until(&mut self, sign: char) -> Line<'a> {
        let end = self.text[self.at..].find(sign).map_or(self.text.len(), |length| self.at + length);
        let before = Line { text: &self.text[..end], ..*self };
        self.at = self.text.len().min(end + sign.len_utf8());
        before
    }

    /// Reads the text between `{` and `}` if it is next. `read` must take all of it.
    pub(crate) fn take_braced<T>(&mut self, read: impl FnOnce(&mut Line<'a>) -> Result<T>) -> Result<Option<T>> {
        const UNCLOSED: Problem = Problem::Expected("a closing \"}\" after the condition");
        if !self.take_sign('{') {
            return Ok(None);
        }

        let length = self.text[self.at..].find('}');
        let end = length.map_or(self.text.len(), |length| self.at + length);
        let mut inside = Line { text: &self.text[..end], ..*self };
        let value = read(&mut inside)?;

        if length.is_none() {
            return Err(inside.error_here(UNCLOSED));
        }
        if let Some(leftover) = inside.here() {
            return Err(inside.error(leftover, UNCLOSED));
        }

        self.at = end + 1;
        Ok(Some(value))
    }

    /// Takes the characters for which the condition holds.
    pub(crate) fn take_run(&mut self, accepts: fn(char) -> bool) -> &'a str {
        let rest = self.text[self.at..].trim_start();
        let run = &rest[..rest.find(|c| !accepts(c)).unwrap_or(rest.len())];
        self.at = self.text.len() - rest.len() + run.len();
        run
    }

    /// Records that these words are valid here, if `text` is the cursor.
    pub(crate) fn looks_for<'w>(&self, text: &str, words: impl IntoIterator<Item = &'w str>) {
        if text == CURSOR {
            self.names.expected_words.borrow_mut().extend(words.into_iter().map(String::from));
        }
    }

    /// Records that any server is valid here, if `text` is the cursor.
    pub(crate) fn looks_for_server(&self, text: &str) {
        if text == CURSOR {
            let Roster { servers, learners, spares, newcomers, expected_words, .. } = self.names;
            let newcomers = newcomers.borrow();
            let all = [servers, learners, spares, &newcomers];
            expected_words.borrow_mut().extend(all.into_iter().flatten().map(ToString::to_string));
        }
    }

    /// Fails if a word is left.
    pub(crate) fn end(&self) -> Result<()> {
        self.peek().map_or(Ok(()), |word| Err(self.error(word, Problem::Leftover)))
    }

    /// Returns the text of the line, whatever has been read.
    pub(crate) fn whole(&self) -> &'a str {
        self.text
    }

    // Errors.

    pub(crate) fn error(&self, word: Word<'_>, problem: Problem) -> ParseError {
        let column = self.text[..word.at].chars().count() + 1;
        ParseError {
            line: self.number,
            column: u32::try_from(column).unwrap_or(u32::MAX),
            found: shown(word.text),
            problem,
            nearest: None,
        }
    }

    /// Returns an error about all that was read from this word on.
    pub(crate) fn error_from(&self, word: Word<'_>, problem: Problem) -> ParseError {
        self.error(Word { text: self.text[word.at..self.at].trim_end(), ..word }, problem)
    }

    /// Returns an error at the next word, or at the end of the statement.
    pub(crate) fn error_here(&self, problem: Problem) -> ParseError {
        let end = Word { text: "", at: self.text[..self.at].trim_end().len() };
        self.error(self.peek().unwrap_or(end), problem)
    }

    /// Returns an error at the first word of the line.
    pub(crate) fn error_at_start(&self, problem: Problem) -> ParseError {
        Line { at: 0, ..*self }.error_here(problem)
    }

    /// Returns an error that names the nearest valid word.
    pub(crate) fn unknown<'w>(
        &self,
        word: Word<'_>,
        problem: Problem,
        candidates: impl IntoIterator<Item = &'w str>,
    ) -> ParseError {
        self.unknown_among(word, problem, &mut candidates.into_iter())
    }

    /// Takes `dyn`, so that it is compiled once and not for each type of candidates.
    fn unknown_among(
        &self,
        word: Word<'_>,
        problem: Problem,
        candidates: &mut dyn Iterator<Item = &str>,
    ) -> ParseError {
        if word.text == CURSOR {
            self.looks_for(word.text, candidates);
            return self.error(word, problem);
        }

        let nearest = spelling::nearest(word.text, candidates).map(String::from);
        ParseError { nearest, ..self.error(word, problem) }
    }
}

/// Returns the end of the word at the start of `rest`. `repair/scan.rs` has its own version of these rules.
fn word_end(rest: &str) -> usize {
    for operator in ["!=", "<=", ">=", "=", "<", ">", "|"] {
        if rest.starts_with(operator) {
            return operator.len();
        }
    }

    let mut previous = ' ';
    for (offset, c) in rest.char_indices() {
        let ends = match c {
            '=' | '<' | '|' => true,
            // The arrow of `S1->S2` does not end a word.
            '>' => previous != '-',
            '!' => rest[offset + 1..].starts_with('='),
            _ => c.is_whitespace(),
        };
        if ends {
            return offset;
        }
        previous = c;
    }
    rest.len()
}

pub(crate) fn starts_with_digit(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
}
