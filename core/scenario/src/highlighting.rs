//! The classes of the words in a line, for editors that colour them. A line can be classified without the other lines.
//!
//! Unlike the parser, the highlighter accepts any line. It guesses the class of a word from the current statement and
//! the word before it.

mod class;

use alloc::vec::Vec;

pub use self::class::Class;
use super::document::parse::{after_only, first_word};
use super::document::statements::{LOST_WRITE, STATEMENTS};
use super::document::{PICTURE_MECHANISMS, PICTURE_PARTS};
use super::keywords;
use super::keywords::{COMPARISONS, FIELDS, KINDS, RESERVED, RESULTS, STATES};
use super::lex::{Line, Roster, Word, split_link, starts_with_digit};
use super::parse::{ACTIONS, HEADER, ParseAction, Statement, is_trigger, statements};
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

/// The other words of the language: those that start no statement or condition, and name no value.
pub(crate) const MINOR_WORDS: &[&str] = &[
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
    Statement::find(HEADER, statement).is_some_and(|row| row.takes == "TEXT")
        || Statement::find(STATEMENTS, statement).is_some_and(|row| row.takes == "TEXT")
        || action.is_some_and(|row| matches!(row.parse, ParseAction::Text(..) | ParseAction::TextOrEmpty(..)))
}

/// Returns true if the statement can select messages.
pub(crate) fn picks_messages(statement: &str) -> bool {
    statement == "point"
        || ACTIONS.iter().any(|row| row.word == statement && matches!(row.parse, ParseAction::Select(_)))
}

/// Returns the words of a line in order. White space separates them.
pub fn tokens(line: &str) -> Vec<Token> {
    let empty_roster = Roster::default();
    let lexer = Line::new(line, 1, &empty_roster);
    let mut highlighter = Highlighter { line: lexer, statement: "", previous: "", tokens: Vec::new() };

    // The sentence of a guide or an option follows a colon, which ends no word elsewhere.
    if let Some(colon) = line.find(':')
        && matches!(first_word(&after_only(lexer)), "guide" | "option")
    {
        highlighter.tokens = tokens(&line[..colon]);
        highlighter.take(colon..colon + 1, Class::Sign);
        highlighter.take_rest(Class::Text);
    }

    while let Some(word) = highlighter.line.here() {
        highlighter.take_next(word);
    }
    highlighter.tokens
}

struct Highlighter<'a> {
    /// The line, at the end of the last token.
    line: Line<'a>,
    /// The word of the current statement. In `at 1s crash S1`, it changes from `at` to `crash`.
    statement: &'a str,
    /// The previous word, not counting brackets and quoted texts.
    previous: &'a str,
    tokens: Vec<Token>,
}

impl<'a> Highlighter<'a> {
    /// Takes one or more tokens, starting at the next word.
    fn take_next(&mut self, word: Word<'a>) {
        let is_comment = word.text.starts_with('#') && !(is_number(word.text) && self.expects_position());
        let brackets: &[char] = if self.statement == "ask" { &['(', ')', '{', '}'] } else { &['(', ')'] };

        if is_comment {
            self.take_rest(Class::Comment);
        } else if self.statement == "rule" && self.previous == "=" {
            self.take_expression();
        } else if word.text.starts_with('"') {
            let inside = word.at + 1;
            match self.line.whole()[inside..].find('"') {
                Some(length) => self.take(word.at..inside + length + 1, Class::Text),
                None => self.take_rest(Class::Text),
            }
        } else if word.text.starts_with(brackets) {
            self.take(word.at..word.at + 1, Class::Sign);
        } else {
            self.take_word(word);
        }
    }

    /// Returns true after the link of a message, as in `drop S1->S2 vote`. Only there is `#2` not a comment.
    fn expects_position(&self) -> bool {
        let arguments = self.tokens.iter().rev().take_while(|token| token.class != Class::Statement);
        let mut words = arguments.map(|token| &self.line.whole()[token.at.clone()]);
        picks_messages(self.statement) && !self.previous.starts_with('#') && words.any(|word| word.contains("->"))
    }

    /// Takes a word, and the text after it if it introduces one.
    fn take_word(&mut self, mut word: Word<'a>) {
        // The answers to a question can have parentheses. Their conditions are in braces.
        if self.statement == "ask"
            && let Some(bracket) = word.text.find([')', '{', '}'])
        {
            word.text = &word.text[..bracket];
        }

        let class = self.class(word);
        self.take(word.at..word.at + word.text.len(), class);
        if class == Class::Statement {
            self.statement = word.text;
        }

        let starts_text = class == Class::Statement && takes_text(word.text);
        // `ask text "QUESTION" = ANSWER`
        let starts_answer = self.statement == "ask" && self.previous == "text" && word.text == "=";
        if starts_text || starts_answer {
            self.take_rest(Class::Text);
        }
        self.previous = word.text;
    }

    /// Takes the expression of a rule, and the comment after it.
    fn take_expression(&mut self) {
        for (word, class) in rule::tokens(self.line) {
            self.take(word.at..word.at + word.text.len(), class);
        }
        self.take_rest(Class::Comment);
    }

    /// Takes the rest of the line as one token, unless it is blank.
    fn take_rest(&mut self, class: Class) {
        if let Some(first) = self.line.here() {
            self.take(first.at..self.line.whole().trim_end().len(), class);
        }
    }

    fn take(&mut self, at: core::ops::Range<usize>, class: Class) {
        self.line = self.line.from(at.end);
        self.tokens.push(Token { at, class });
    }

    /// Classifies the next word. The first matching arm wins, because a word such as `heartbeat` has several meanings.
    fn class(&self, word: Word<'_>) -> Class {
        let text = word.text;
        let is_first = self.tokens.is_empty();
        // These three contain another statement, as in `card write x=1`.
        let may_start_statement = is_first || matches!(self.statement, "only" | "card" | "guide");

        match self.statement {
            _ if may_start_statement && statements().any(|(word, _)| word == text) => Class::Statement,
            _ if is_first => Class::Value,
            "show" if PICTURE_PARTS.contains(&text) => Class::Name,
            "show" if PICTURE_MECHANISMS.iter().any(|(word, _)| *word == text) => Class::Name,
            "goal" if text == "with" || self.is_lost_write_goal() => Class::Word,

            _ if matches!(text, "|" | "+") || is_comparison(text) => Class::Sign,
            _ if self.is_action(word) => Class::Statement,
            _ if self.is_name(text) => Class::Name,
            _ if is_node_or_link(text) => Class::Server,
            _ if is_number(text) => Class::Number,
            "clock" if text.strip_prefix('x').is_some_and(is_number) => Class::Number,

            // The value of a key may be spelt like a keyword.
            _ if self.is_value_of_key() => Class::Value,
            _ if is_keyword(text) || self.is_choice(text) => Class::Word,
            _ if self.previous == "ask" && matches!(text, "order" | "text") => Class::Word,
            _ if picks_messages(self.statement) && keywords::find(KINDS, text).is_some() => Class::Word,
            "allow" => Class::Word,
            _ => Class::Value,
        }
    }

    fn is_lost_write_goal(&self) -> bool {
        let after_first_word = &self.line.whole()[self.tokens[0].at.end..];
        after_first_word.trim_start().starts_with(LOST_WRITE)
    }

    /// Returns true if the word is the action on the line of a trigger, and not a key or a value of its condition.
    fn is_action(&self, word: Word<'_>) -> bool {
        let next = self.line.from(word.at + word.text.len()).peek();
        let is_compared = is_comparison(self.previous) || next.is_some_and(|next| is_comparison(next.text));
        is_trigger(self.statement) && Statement::find(ACTIONS, word.text).is_some() && !is_compared
    }

    /// Returns true after `x =`, but not after `vote =`.
    fn is_value_of_key(&self) -> bool {
        let left_side = self.tokens.iter().nth_back(1);
        is_comparison(self.previous) && left_side.is_none_or(|token| token.class == Class::Value)
    }

    fn is_name(&self, text: &str) -> bool {
        match self.previous {
            "set" => Setting::find(text).is_some(),
            "rule" => rule::Rule::find(text).is_some(),
            "protocol" => super::Protocol::find(text).is_some(),
            "preset" => Preset::find(text).is_some(),
            "watch" => crate::programs::extra_check::ExtraCheck::find(text).is_some(),
            // Any word can be the name of a site or a level.
            "site" | "level" => self.statement == self.previous,
            "with" => self.statement == "goal" && crate::exercise::Demand::NAMES.contains(&text),
            "bug" => crate::bugs::Bug::find(text).is_some(),
            "violated" | "violation" => SafetyProperty::find(text).is_some(),
            _ => false,
        }
    }

    /// Returns true for a word that the setting before it accepts, such as `manual` after `network`.
    fn is_choice(&self, text: &str) -> bool {
        Setting::find(self.previous).is_some_and(|setting| setting.words.contains(&text))
    }
}

fn is_comparison(text: &str) -> bool {
    keywords::find(COMPARISONS, text).is_some()
}

/// Returns true for a number, a term, a time, a size, a share, or a position in a log.
fn is_number(text: &str) -> bool {
    starts_with_digit(text) || text.strip_prefix('#').is_some_and(starts_with_digit)
}

/// Returns true for a server, a client or a link: `S1`, `C2`, `S1->S2`, `leader-S3`.
fn is_node_or_link(text: &str) -> bool {
    let is_node = |text: &str| named(text, 'S').is_some() || named(text, 'C').is_some();
    let is_end = |text: &str| is_node(text) || matches!(text, "leader" | "follower");
    is_node(text) || split_link(text).is_some_and(|link| is_end(link.from) && is_end(link.to))
}

/// Returns true for a word of a condition, and for a word between the parts of a statement.
fn is_keyword(text: &str) -> bool {
    RESERVED.contains(&text)
        || MINOR_WORDS.contains(&text)
        || keywords::find(STATES, text).is_some()
        || keywords::find(FIELDS, text).is_some()
        || RESULTS.contains(&text)
}

#[cfg(test)]
mod tests;
