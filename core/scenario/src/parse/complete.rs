//! The completion of a text at the cursor.
//!
//! Completion uses the parser itself. It adds an unknown word at the cursor and parses the line. The words that the
//! parser expects there are the offers, so there is no second grammar.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::compact;

use super::{
    ACTIONS, HEADER, PREDICATES, ParseHeader, Parser, Statement, TRIGGERS, header, is_trigger, lines, statements,
};
use crate::bugs;
use crate::document::parse::{after_only, first_word};
use crate::document::statements::OwnLines;
use crate::document::{self, DocumentKind};
use crate::highlighting::picks_messages;
use crate::keywords::{KINDS, STATES};
use crate::lex::{CURSOR, Line, Result, Roster};
use crate::message_choice::MessageChoice;
use crate::property::SafetyProperty;
use crate::rule;
use crate::settings::Setting;
use crate::units::named;

/// The possible continuations at the cursor.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Help {
    /// The word at the cursor, as a range of bytes. A chosen offer replaces it. Empty between words.
    pub word: Range<usize>,
    /// The words that continue the text before the cursor. Words of the language come before names.
    pub offers: Vec<Offer>,
    /// The expected kind of value if there is no list of words, such as a time.
    pub hint: Option<String>,
}

/// An offered word.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Offer {
    /// The word.
    pub word: String,
    /// The description; may be empty.
    pub means: &'static str,
}

/// Returns the possible continuations at the cursor, `at` in bytes. Other lines may have errors.
pub fn complete(text: &str, at: usize) -> Help {
    let kind = DocumentKind::of(text);
    let cursor = (0..=at.min(text.len())).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0);
    let line_start = text[..cursor].rfind('\n').map_or(0, |newline| newline + 1);
    let line_end = cursor + text[cursor..].find('\n').unwrap_or(text.len() - cursor);
    let names = roster_around(text, line_start..line_end);

    let mut statement = &text[line_start..cursor];
    if kind == DocumentKind::Lesson {
        statement = strip_only(statement, &names);
    }
    let (before, typed) = statement.split_at(word_start(statement));
    let word_end = cursor + text[cursor..line_end].find(ends_word).unwrap_or(line_end - cursor);

    let context = CursorContext { kind, above: &text[..line_start], before, names: &names };
    // The probe fills `expected_words`, so it must come first.
    let hint = context.probe();
    let expected_words = names.expected_words.take();

    // With several possibilities, the offers show them.
    let hint = if expected_words.len() <= 1 { hint } else { None };
    Help { word: cursor - typed.len()..word_end, offers: context.offers(expected_words, typed), hint }
}

/// Returns the roster of the text, or else of the text without the cursor's line, or else the default one.
fn roster_around(text: &str, line: Range<usize>) -> Roster {
    if let Ok(roster) = header::names(text) {
        return roster;
    }

    let other_lines = format!("{}{}", &text[..line.start], &text[line.end..]);
    header::names(&other_lines).unwrap_or_else(|_| header::default_roster())
}

/// Removes `only 1` from the start of a line, if anything follows it. A statement begins there as on a new line.
fn strip_only<'a>(text: &'a str, names: &Roster) -> &'a str {
    let mut line = Line::new(text, 1, names);
    let prefix_length = after_only(line).since(0).text.len();
    let has_runs = line.take_if("only") && line.take_number().is_some();
    if has_runs && prefix_length < text.len() { &text[prefix_length..] } else { text }
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || matches!(c, '=' | '<' | '>' | '!' | '|' | '(' | ')' | '{' | '}' | ',')
}

/// Returns the start of the word before the cursor. The first end of a link counts as its own word: `S1->`, `S1-`.
fn word_start(before: &str) -> usize {
    if before.trim_start().starts_with("rule ") {
        return before.trim_end_matches(|c| !rule::ends_word(c)).len();
    }

    let start = before.trim_end_matches(|c| !ends_word(c)).len();
    let is_server = |text: &str| matches!(text, "leader" | "follower") || named(text, 'S').is_some();
    match before[start..].split_once('-') {
        Some((first_end, _)) if is_server(first_end) => start + first_end.len() + 1,
        _ => start,
    }
}

/// The position of the cursor.
struct CursorContext<'a> {
    kind: DocumentKind,
    /// The lines above.
    above: &'a str,
    /// The line up to the word.
    before: &'a str,
    names: &'a Roster,
}

impl CursorContext<'_> {
    /// Parses the line with [`CURSOR`] as its last word, which records the expected words in the roster. Returns the
    /// expected kind of value.
    fn probe(&self) -> Option<String> {
        let in_steps = lines(self.above, self.names).any(|line| is_trigger(first_word(&after_only(line))));
        let text = format!("{}{CURSOR}", self.before);
        let line = Line::new(&text, 1, self.names);

        if first_word(&line) == CURSOR {
            self.expect_statement(&line, in_steps);
            return None;
        }

        let error = self.parse_statement(line, in_steps).err()?;
        let cursor_column = self.before.chars().count() + 1;
        let is_at_cursor = error.column as usize == cursor_column && error.line == line.number;
        if is_at_cursor { error.wanted().map(String::from) } else { None }
    }

    /// Records the words that can start this line.
    fn expect_statement(&self, line: &Line<'_>, in_steps: bool) {
        let first_words_above = || self.above.lines().filter_map(|line| line.split_whitespace().next());
        let is_first_statement = first_words_above().all(|word| word.starts_with('#'));
        if is_first_statement {
            line.looks_for(CURSOR, ["raft 1"]);
            return;
        }

        if in_steps {
            let previous_line = self.above.lines().rfind(|line| !line.trim().is_empty()).unwrap_or_default();
            let is_after_question = previous_line.split_whitespace().any(|word| word == "ask");
            line.looks_for(CURSOR, actions().chain(is_after_question.then_some("because")));
        } else {
            for &Statement { word, parse, .. } in HEADER {
                let is_used_up =
                    matches!(parse, ParseHeader::Once(_)) && first_words_above().any(|above| above == word);
                if word != "raft" && !is_used_up {
                    line.looks_for(CURSOR, [word]);
                }
            }
        }

        line.looks_for(CURSOR, Statement::words(TRIGGERS));
        line.looks_for(CURSOR, document::statements::words(self.kind));
    }

    /// Runs the parser of the line's statement, if it is a known one, and discards the value. The cases mirror
    /// `Parser::read_statement`.
    fn parse_statement(&self, mut line: Line<'_>, in_steps: bool) -> Result<()> {
        if let Some((row, mut rest)) = document::statements::find(line)
            && row.parse.kinds.contains(&self.kind)
        {
            return (row.parse.read)(&mut OwnLines::default(), &mut rest, in_steps.then_some(0));
        }

        let Some(first) = line.take() else { return Ok(()) };
        if let Some(trigger) = Statement::find(TRIGGERS, first.text) {
            (trigger.parse)(&mut line)?;
            let Some(action) = line.take() else { return Ok(()) };
            line.looks_for(action.text, actions());
            parse_action(action.text, &mut line)
        } else if first.text == "point" && line.take_if("messages") {
            MessageChoice::parse(&mut line).map(drop)
        } else if in_steps {
            parse_action(first.text, &mut line)
        } else if let Some(statement) = Statement::find(HEADER, first.text) {
            let (ParseHeader::Once(parse) | ParseHeader::Repeated(parse)) = statement.parse;
            parse(&mut Parser::new(self.names).parsed.scenario, &mut line)
        } else {
            Ok(())
        }
    }

    /// Returns each expected word that starts with the typed letters, once.
    fn offers(&self, expected_words: Vec<String>, typed: &str) -> Vec<Offer> {
        let mut offers: Vec<Offer> = Vec::new();
        for word in expected_words {
            let has_prefix = word.get(..typed.len()).is_some_and(|start| start.eq_ignore_ascii_case(typed));
            if has_prefix && !offers.iter().any(|offer| offer.word == word) {
                let means = self.describe(&word).unwrap_or_default();
                offers.push(Offer { word, means });
            }
        }

        // The current word comes first, because choosing it changes nothing. Servers come last.
        compact::sort_by_key(&mut offers, |offer| (offer.word != typed, named(&offer.word, 'S').is_some()));
        offers
    }

    /// Describes an offered word. A word such as `heartbeat` is in several tables, so the words before it choose one.
    fn describe(&self, word: &str) -> Option<&'static str> {
        let mut words = self.before.split_whitespace();
        let first = words.next().unwrap_or_default();
        let previous = words.next_back().unwrap_or(first);

        match (first, previous) {
            ("", _) => describe_statement(word),
            (_, "set") => Some(Setting::find(word)?.does),
            (_, "bug") => Some(bugs::Bug::find(word)?.row().rule),
            (_, "rule") => Some(rule::Rule::find(word)?.row().means),
            (_, "is") => describe_keyword(STATES, word),
            (_, "violated" | "violation") => Some(SafetyProperty::find(word)?.title()),
            _ if self.before.split_whitespace().any(picks_messages) => describe_keyword(KINDS, word),
            ("at" | "after", _) | (_, "card" | "guide") => describe_statement(word),
            ("when", _) => describe_statement(word).or_else(|| describe_condition(word)),
            ("goal", _) | (_, "expect" | "and" | "or" | "not") => describe_condition(word),
            ("ask", _) if self.before.ends_with(['{', '=']) => describe_condition(word),
            ("ask", "ask") => match word {
                "all" => Some("All right answers are wanted, and no other."),
                "order" => Some("The answers are wanted in the right order."),
                "text" => Some("The reader writes the answer."),
                _ => None,
            },
            _ => None,
        }
    }
}

fn parse_action(word: &str, line: &mut Line<'_>) -> Result<()> {
    let Some(statement) = Statement::find(ACTIONS, word) else { return Ok(()) };
    statement.parse.run(line)?;
    line.end()
}

/// Returns the actions that can follow any line.
fn actions() -> impl Iterator<Item = &'static str> {
    Statement::words(ACTIONS).filter(|word| *word != "because")
}

fn describe_statement(word: &str) -> Option<&'static str> {
    statements().find(|(name, _)| *name == word).map(|(_, does)| does)
}

/// Describes the condition that starts with a word, or else has it as its second word, as `S1 term = N` has `term`.
fn describe_condition(word: &str) -> Option<&'static str> {
    let as_first = PREDICATES.iter().find(|(form, ..)| form.split([' ', ',']).next() == Some(word));
    let as_second = || PREDICATES.iter().find(|(form, ..)| form.split_whitespace().nth(1) == Some(word));
    as_first.or_else(as_second).map(|(_, means, _)| *means)
}

fn describe_keyword<T>(table: &'static [(T, &'static str, &'static str)], word: &str) -> Option<&'static str> {
    table.iter().find(|(_, name, _)| *name == word).map(|(_, _, means)| *means)
}
