//! The completion of a text at the cursor.
//!
//! Completion uses the parser itself. It adds an unknown word at the cursor and parses the line. The words that the
//! parser expects there are the offers, so there is no second grammar.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::compact;

use super::super::highlighting::picks_messages;
use super::super::keywords::{KINDS, STATES};
use super::super::lex::{CURSOR, Line, Roster};
use super::super::rule;
use super::super::settings::Setting;
use super::super::units::named;
use super::{ACTIONS, HEADER, PREDICATES, Parser, Statement, TRIGGERS, header, is_trigger, lines, statements};
use crate::bugs;
use crate::document::parse::{after_only, first_word};
use crate::document::{DocumentKind, Extras, statements as further};
use crate::message_choice::MessageChoice;
use crate::property::SafetyProperty;

/// The possible continuations at the cursor.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Help {
    /// The word at the cursor, as a range of bytes. A chosen offer replaces it. Empty between words.
    pub word: core::ops::Range<usize>,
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
    complete_in(None, text, at)
}

/// Does the same for a document of a kind; `None` offers only what [`parse`](super::parse) accepts.
pub(crate) fn complete_in(kind: Option<DocumentKind>, text: &str, at: usize) -> Help {
    let at = (0..=at.min(text.len())).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0);
    let from = text[..at].rfind('\n').map_or(0, |end| end + 1);
    let until = at + text[at..].find('\n').unwrap_or(text.len() - at);
    let names = names_around(text, from, until);
    let above = &text[..from];
    // After `only 1`, a statement begins as on a new line.
    let mut only = Line::new(&text[from..at], 1, &names);
    let skipped = after_only(only).since(0).text.len();
    let has_runs = kind == Some(DocumentKind::Lesson) && only.take_if("only") && only.take_number().is_some();
    let from = if has_runs && from + skipped < at { from + skipped } else { from };
    let before = &text[from..at];
    let start = word_start(before);
    let typed = &before[start..];
    let word = from + start..at + text[at..until].find(ends_word).unwrap_or(until - at);
    let place = CursorContext { kind, above, before: &before[..start], names: &names };
    let hint = place.ask();
    let looked_for = names.looked_for.take();
    // With several possibilities, the offers show them.
    let hint = hint.filter(|_| looked_for.len() <= 1);
    let mut offers: Vec<Offer> = Vec::new();
    for word in looked_for {
        let goes_on = word.get(..typed.len()).is_some_and(|start| start.eq_ignore_ascii_case(typed));
        if goes_on && !offers.iter().any(|offer| offer.word == word) {
            let means = place.means(&word);
            offers.push(Offer { word, means });
        }
    }
    // The current word comes first, because choosing it changes nothing.
    compact::sort_by_key(&mut offers, |offer| (offer.word != typed, named(&offer.word, 'S').is_some()));
    Help { word, offers, hint }
}

/// Returns the servers and clients that the other lines define. Any line may have errors.
fn names_around(text: &str, from: usize, until: usize) -> Roster {
    let usual = super::Scenario::default();
    let usual = || Roster { servers: usual.servers.clone(), clients: usual.clients, ..Roster::default() };
    let rest = || format!("{}{}", &text[..from], &text[until..]);
    header::names(text).or_else(|_| header::names(&rest())).unwrap_or_else(|_| usual())
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || matches!(c, '=' | '<' | '>' | '!' | '|' | '(' | ')' | '{' | '}' | ',')
}

/// Returns the start of the word before the cursor. The first end of a link counts as its own word: `S1->`, `S1-`.
fn word_start(before: &str) -> usize {
    if before.trim_start().starts_with("rule ") {
        let end = before.char_indices().rfind(|(_, c)| rule::ends_word(*c));
        return end.map_or(0, |(at, c)| at + c.len_utf8());
    }
    let start = before.rfind(ends_word).map_or(0, |at| at + before[at..].chars().next().map_or(0, char::len_utf8));
    let word = &before[start..];
    let is_end = |text: &str| matches!(text, "leader" | "follower") || named(text, 'S').is_some();
    match word.split_once('-') {
        Some((end, _)) if is_end(end) => start + end.len() + 1,
        _ => start,
    }
}

/// The position of the cursor.
struct CursorContext<'a> {
    kind: Option<DocumentKind>,
    /// The lines above.
    above: &'a str,
    /// The line up to the word.
    before: &'a str,
    names: &'a Roster,
}

impl CursorContext<'_> {
    /// Parses the line with the cursor. Returns the expected kind of value.
    fn ask(&self) -> Option<String> {
        let first_words = || self.above.lines().filter_map(|line| line.split_whitespace().next());
        let in_steps = lines(self.above, self.names).any(|line| is_trigger(first_word(&after_only(line))));
        let probe = format!("{}{CURSOR}", self.before);
        let mut line = Line::new(&probe, 1, self.names);
        let further = self.kind.and_then(|kind| further::find(line).filter(|(row, _)| row.parse.kinds.contains(&kind)));
        let first = line.take()?;
        if first.text == CURSOR {
            if !first_words().any(|first| !first.starts_with('#')) {
                line.looks_for(CURSOR, ["raft 1"]);
                return None;
            }
            // Statements that may occur only once are not offered again, except these.
            let again = ["set", "bug", "rule", "about", "start", "goal"];
            let fits = |word: &&str| *word != "raft" && (again.contains(word) || !first_words().any(|it| it == *word));
            if in_steps {
                let above = self.above.lines().rfind(|line| !line.trim().is_empty()).unwrap_or_default();
                let answers = above.split_whitespace().any(|word| word == "ask");
                line.looks_for(CURSOR, actions().chain(answers.then_some("because")));
            } else {
                line.looks_for(CURSOR, names(HEADER).filter(fits));
            }
            line.looks_for(CURSOR, names(TRIGGERS));
            line.looks_for(CURSOR, self.kind.into_iter().flat_map(further::words));
            return None;
        }
        let result = if let Some((row, mut rest)) = further {
            (row.parse.read)(&mut Extras::default(), &mut rest, in_steps.then_some(0))
        } else if let Some(trigger) = Statement::find(TRIGGERS, first.text) {
            (trigger.parse)(&mut line).and_then(|_| match line.take() {
                Some(word) if word.text == CURSOR => {
                    line.looks_for(CURSOR, actions());
                    Ok(())
                }
                Some(word) => action(word.text, &mut line),
                None => Ok(()),
            })
        } else if first.text == "point" && line.take_if("messages") {
            MessageChoice::parse(&mut line).map(drop)
        } else if in_steps {
            action(first.text, &mut line)
        } else {
            let statement = Statement::find(HEADER, first.text)?;
            (statement.parse)(&mut Parser::new(self.names).parsed.scenario, &mut line)
        };
        let error = result.err()?;
        let column = self.before.chars().count() + 1;
        let is_here = error.column as usize == column && line.number == error.line;
        error.wanted().filter(|_| is_here).map(String::from)
    }

    /// Returns the description of an offered word.
    fn means(&self, word: &str) -> &'static str {
        let mut words = self.before.split_whitespace();
        let first = words.next().unwrap_or_default();
        let last = words.next_back().unwrap_or(first);
        let of_setting = || Setting::find(word).map(|setting| setting.does);
        let of_bug = || bugs::Bug::find(word).map(|bug| bug.row().rule);
        let of_rule = || rule::Rule::find(word).map(|rule| rule.row().means);
        let of_promise = || SafetyProperty::find(word).map(SafetyProperty::title);
        let of_action = || statements().find(|(of, _)| *of == word).map(|(_, does)| does);
        let of_kind = || means(KINDS, word);
        let of_state = || means(STATES, word);
        let of_condition = || {
            let begins = |form: &str| form.split([' ', ',']).next() == Some(word);
            let follows = |form: &str| form.split_whitespace().nth(1) == Some(word);
            let row = PREDICATES.iter().find(|(form, ..)| begins(form));
            row.or_else(|| PREDICATES.iter().find(|(form, ..)| follows(form))).map(|(_, means, _)| *means)
        };
        let of_ask = |word: &str| match word {
            "all" => Some("All right answers are wanted, and no other."),
            "order" => Some("The answers are wanted in the right order."),
            "text" => Some("The reader writes the answer."),
            _ => None,
        };
        let found = match (first, last) {
            ("", _) => of_action(),
            (_, "set") => of_setting(),
            (_, "bug") => of_bug(),
            (_, "rule") => of_rule(),
            (_, "is") => of_state(),
            (_, "violated" | "violation") => of_promise(),
            _ if self.before.split_whitespace().any(picks_messages) => of_kind(),
            ("at" | "after", _) | (_, "card" | "guide") => of_action(),
            ("when", _) => of_action().or_else(of_condition),
            ("goal", _) | (_, "expect" | "and" | "or" | "not") => of_condition(),
            ("ask", _) if self.before.ends_with(['{', '=']) => of_condition(),
            ("ask", "ask") => of_ask(word),
            _ => None,
        };
        found.unwrap_or_default()
    }
}

fn action(word: &str, line: &mut Line<'_>) -> super::Result<()> {
    match Statement::find(ACTIONS, word) {
        Some(statement) => statement.parse.run(line).and_then(|_| line.end()),
        None => Ok(()),
    }
}

/// Returns the actions that can follow any line.
fn actions() -> impl Iterator<Item = &'static str> {
    names(ACTIONS).filter(|word| *word != "because")
}

fn names<P>(table: &'static [Statement<P>]) -> impl Iterator<Item = &'static str> {
    table.iter().map(|statement| statement.word)
}

fn means<T>(table: &'static [(T, &'static str, &'static str)], word: &str) -> Option<&'static str> {
    table.iter().find(|(_, name, _)| *name == word).map(|(_, _, means)| *means)
}
