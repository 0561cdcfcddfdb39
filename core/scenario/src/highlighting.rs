//! The classes of the words in a line, for editors that colour them. A line can be classified without the other lines.

mod class;

use alloc::vec::Vec;

pub use self::class::Class;
use super::document::parse::{after_only, first_word};
use super::document::statements::{LOST_WRITE, STATEMENTS};
use super::document::{PICTURE_MECHANISMS, PICTURE_PARTS};
use super::keywords;
use super::keywords::{COMPARISONS, FIELDS, KINDS, RESERVED, STATES};
use super::lex::{Line, Roster, Word, link_ends};
use super::parse::{ACTIONS, ParseAction, Statement, is_trigger, statements};
use super::presets::Preset;
use super::rule;
use super::settings::Setting;
use super::units::named;
use crate::property::SafetyProperty;

/// A word of a line with its class.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Token {
    /// Its position in bytes.
    pub at: core::ops::Range<usize>,
    /// Its class.
    pub class: Class,
}

/// The statements of the header that contain a text up to the end of the line.
pub(crate) const TEXTS: &[&str] = &["title", "about", "author"];

/// The other words of the language: those that start no statement or condition, and name no value.
pub(crate) const SMALL: &[&str] = &[
    "to",
    "from",
    "by",
    "via",
    "on",
    "all",
    "majority",
    "none",
    "got",
    "holds",
    "ttl",
    "token",
    "no",
    "one",
    "joint",
    "votes",
    "quiet",
    "safe",
    "linearizable",
    "violated",
    "violation",
    "learners",
    "off",
    "unlimited",
];

/// Returns true if the rest of the line is a text for the reader.
pub(crate) fn takes_text(statement: &str) -> bool {
    let action = Statement::find(ACTIONS, statement);
    TEXTS.contains(&statement)
        || Statement::find(STATEMENTS, statement).is_some_and(|row| row.takes == "TEXT")
        || action.is_some_and(|row| matches!(row.parse, ParseAction::Text(..)))
}

/// Returns true if the statement selects messages. `#2` is then not a comment.
pub(crate) fn picks_messages(statement: &str) -> bool {
    ACTIONS.iter().any(|row| row.word == statement && matches!(row.parse, ParseAction::Select(_)))
}

/// Returns the words of a line in order. White space separates them.
pub fn tokens(line: &str) -> Vec<Token> {
    let nobody = Roster::default();
    let mut reader = Highlighter { line: Line::new(line, 1, &nobody), text: line, head: "", last: "", all: Vec::new() };
    // The sentence of a guide or an option follows a colon, which ends no word elsewhere.
    let colon = line.find(':').filter(|_| matches!(first_word(&after_only(reader.line)), "guide" | "option"));
    if let Some(colon) = colon {
        reader.all = tokens(&line[..colon]);
        reader.put(colon, colon + 1, Class::Sign);
        reader.text_from(colon + 1);
    } else {
        while reader.next() {}
    }
    reader.all
}

struct Highlighter<'a> {
    line: Line<'a>,
    text: &'a str,
    /// The current statement.
    head: &'a str,
    /// The previous word.
    last: &'a str,
    all: Vec<Token>,
}

impl<'a> Highlighter<'a> {
    fn next(&mut self) -> bool {
        let Some(word) = self.line.here() else { return false };
        let end = self.text.trim_end().len();
        if word.text.starts_with('#') && !(picks_messages(self.head) && starts_as_number(&word.text[1..])) {
            self.put(word.at, end, Class::Comment);
            return false;
        }
        if self.head == "rule" && self.last == "=" {
            self.expression();
            return false;
        }
        if word.text.starts_with('"') {
            let inside = word.at + 1;
            let close = self.text[inside..].find('"').map_or(end, |at| inside + at + 1);
            self.put(word.at, close, Class::Text);
            return self.go_on(close);
        }
        let signs: &[char] = if self.head == "ask" { &['(', ')', '{', '}'] } else { &['(', ')'] };
        if word.text.starts_with(signs) {
            self.put(word.at, word.at + 1, Class::Sign);
            return self.go_on(word.at + 1);
        }
        // The answers to a question can have parentheses. Their conditions are in braces.
        let close = word.text.find([')', '{', '}']).filter(|_| self.head == "ask").unwrap_or(word.text.len());
        let word = Word { text: &word.text[..close], at: word.at };
        let stop = word.at + close;
        let class = self.class(word);
        self.put(word.at, stop, class);
        if class == Class::Statement {
            self.head = word.text;
            if takes_text(word.text) {
                return self.text_from(stop);
            }
        }
        // The reader's answer to `ask text "QUESTION"`.
        if self.head == "ask" && self.last == "text" && word.text == "=" {
            return self.text_from(stop);
        }
        self.last = word.text;
        self.go_on(stop)
    }

    /// The rest of the line, which is a text for people.
    fn text_from(&mut self, at: usize) -> bool {
        let end = self.text.trim_end().len();
        let from = at + (self.text[at..].len() - self.text[at..].trim_start().len());
        if from < end {
            self.put(from, end, Class::Text);
        }
        false
    }

    /// The expression of a rule, and the comment after it.
    fn expression(&mut self) {
        for (word, class) in rule::tokens(self.line) {
            self.put(word.at, word.at + word.text.len(), class);
            self.line = self.line.from(word.at + word.text.len());
        }
        if let Some(comment) = self.line.here() {
            self.put(comment.at, self.text.trim_end().len(), Class::Comment);
        }
    }

    fn put(&mut self, from: usize, to: usize, class: Class) {
        self.all.push(Token { at: from..to, class });
    }

    fn go_on(&mut self, at: usize) -> bool {
        self.line = self.line.from(at);
        true
    }

    fn class(&self, word: Word<'_>) -> Class {
        let text = word.text;
        let starts_statement = self.all.is_empty() || matches!(self.head, "only" | "card" | "guide");
        match text {
            _ if starts_statement && statements().any(|(word, _)| word == text) => Class::Statement,
            _ if self.all.is_empty() => Class::Value,
            _ if self.head == "show"
                && (PICTURE_PARTS.contains(&text) || PICTURE_MECHANISMS.iter().any(|(word, _)| *word == text)) =>
            {
                Class::Name
            }
            _ if self.head == "goal" && self.text[self.all[0].at.end..].trim_start().starts_with(LOST_WRITE) => {
                Class::Word
            }
            "|" | "+" => Class::Sign,
            _ if keywords::find(COMPARISONS, text).is_some() => Class::Sign,
            _ if self.is_action(word) => Class::Statement,
            _ if self.is_name(text) => Class::Name,
            _ if is_ends(text) => Class::Server,
            _ if is_number(text) => Class::Number,
            _ if self.head == "clock" && text.strip_prefix('x').is_some_and(is_number) => Class::Number,
            _ if self.expects_value() && !self.compares_word() => Class::Value,
            _ if is_word(text) || self.last == "ask" && matches!(text, "order" | "text") => Class::Word,
            _ if picks_messages(self.head) && keywords::find(KINDS, text).is_some() => Class::Word,
            _ if self.is_choice(text) || self.head == "allow" => Class::Word,
            _ => Class::Value,
        }
    }

    /// Returns true if the word is the action on the line of a trigger.
    fn is_action(&self, word: Word<'_>) -> bool {
        let after = self.line.from(word.at + word.text.len()).peek();
        let is_key = after.is_some_and(|next| keywords::find(COMPARISONS, next.text).is_some());
        is_trigger(self.head) && Statement::find(ACTIONS, word.text).is_some() && !self.expects_value() && !is_key
    }

    /// Returns true if the next word is the value of a comparison.
    fn expects_value(&self) -> bool {
        keywords::find(COMPARISONS, self.last).is_some()
    }

    /// Returns true if a word of the language follows the `=` of this comparison.
    fn compares_word(&self) -> bool {
        let before = self.all.len().checked_sub(2).and_then(|place| self.all.get(place));
        before.is_some_and(|token| token.class != Class::Value)
    }

    fn is_name(&self, text: &str) -> bool {
        match self.last {
            "set" => Setting::find(text).is_some(),
            "rule" => rule::Rule::find(text).is_some(),
            "protocol" => super::Protocol::find(text).is_some(),
            "preset" => Preset::find(text).is_some(),
            // Any word can be the name of a site or a level.
            "site" | "level" => self.head == self.last,
            "bug" => crate::bugs::Bug::find(text).is_some(),
            "violated" | "violation" => SafetyProperty::find(text).is_some(),
            _ => false,
        }
    }

    fn is_choice(&self, text: &str) -> bool {
        Setting::find(self.last).is_some_and(|setting| setting.words.contains(&text))
    }
}

fn starts_as_number(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
}

/// Returns true for a number, a term, a time, a size, a share, or a position in a log.
fn is_number(text: &str) -> bool {
    starts_as_number(text) || text.strip_prefix('#').is_some_and(starts_as_number)
}

/// Returns true for a server, a client or a link: `S1`, `C2`, `S1->S2`, `leader-S3`.
fn is_ends(text: &str) -> bool {
    let is_one = |text: &str| named(text, 'S').is_some() || named(text, 'C').is_some();
    let is_end = |text: &str| is_one(text) || matches!(text, "leader" | "follower");
    is_one(text) || link_ends(text).is_some_and(|(from, to, _)| is_end(from) && is_end(to))
}

/// Returns true for a word of a condition, and for a word between the parts of a statement.
fn is_word(text: &str) -> bool {
    RESERVED.contains(&text)
        || SMALL.contains(&text)
        || keywords::find(STATES, text).is_some()
        || keywords::find(FIELDS, text).is_some()
        || matches!(text, "ok" | "failed" | "unknown" | "expired")
}

#[cfg(test)]
mod tests;
