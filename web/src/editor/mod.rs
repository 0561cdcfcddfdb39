//! The text of a run in the editor: merging it with a changed run, its current line, and its coloured parts.

#[cfg(target_arch = "wasm32")]
pub(crate) mod field;
#[cfg(target_arch = "wasm32")]
pub(crate) mod completion;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod controls;
pub mod text;

use std::ops::Range;
use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::share_link::{MAX_LINK, View, encode_text};
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario as scenario;
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::{Class, ParseError, Parsed, Scenario, Token, Trigger, format_step, tokens};

use crate::state::scenarios;

/// The maximum number of events that are played to find the time of a step.
const EVENTS_A_LINE: usize = 100_000;

/// The text in the editor, which can differ from the run.
#[derive(Clone, Debug)]
pub struct Draft {
    /// The text in the field.
    pub text: String,
    /// The meaning of the text.
    read: Reading,
    /// The run at the last comparison.
    of: Arc<Scenario>,
    /// True if the run has changed while the text could not follow it.
    pub outdated: bool,
}

/// The meaning of a text for the editor.
#[derive(Clone, Debug)]
enum Reading {
    /// A scenario, which the run follows.
    Run(Box<Parsed>),
    /// A lesson or a level. It has a screen of its own, so the run and the text leave each other alone.
    Apart(DocumentKind),
    Mistakes(Vec<ParseError>),
}

impl Draft {
    /// Creates the text of a run. `came` is the original text if the run was opened as a text.
    pub fn of(scenario: &Arc<Scenario>, came: Option<&str>) -> Draft {
        let text = text_of(scenario, came);
        Draft { read: read_for(scenario, &text), text, of: scenario.clone(), outdated: false }
    }

    /// Replaces the text after typing.
    pub fn write(&mut self, text: String) {
        self.read = read_for(&self.of, &text);
        self.outdated &= self.kind_apart().is_none();
        self.text = text;
    }

    /// Returns the mistakes in the text.
    pub fn mistakes(&self) -> &[ParseError] {
        if let Reading::Mistakes(mistakes) = &self.read { mistakes } else { &[] }
    }

    /// Returns the scenario in the text; `None` for a lesson, a level, or a text with mistakes.
    pub fn parsed(&self) -> Option<&Parsed> {
        if let Reading::Run(parsed) = &self.read { Some(parsed) } else { None }
    }

    /// Returns the labels in the text of a scenario.
    pub fn labels(&self) -> Option<Labels> {
        Some(Document::read(&self.text).ok()?.labelled()?.1)
    }

    /// Returns the kind of the text, if it is a lesson or a level without mistakes.
    pub fn kind_apart(&self) -> Option<DocumentKind> {
        if let Reading::Apart(kind) = self.read { Some(kind) } else { None }
    }

    /// Returns the scenario in the text, if it differs from the run.
    pub fn news(&self) -> Option<&Scenario> {
        self.parsed().map(|parsed| &parsed.scenario).filter(|says| **says != *self.of)
    }

    /// Updates the text for a changed run. If the text described the old run, it then describes the new one. An
    /// unfinished text does not change. Returns true if the text has changed.
    pub fn follow(&mut self, now: &Arc<Scenario>, came: Option<&str>) -> bool {
        if Arc::ptr_eq(&self.of, now) {
            return false;
        }
        let was = std::mem::replace(&mut self.of, now.clone());
        let described = self.parsed().is_some_and(|parsed| parsed.scenario == *was);
        if was.programs != now.programs {
            self.read = read_for(now, &self.text);
        }
        match &self.read {
            Reading::Run(parsed) if parsed.scenario == **now => {
                self.outdated = false;
                false
            }
            Reading::Run(parsed) if described => {
                let text = match parsed.scenario.title == now.title && !came.is_some_and(|text| says(text, now)) {
                    true => merged(&self.text, parsed, now),
                    false => text_of(now, came),
                };
                self.write(text);
                true
            }
            Reading::Apart(_) => false,
            _ => {
                self.outdated |= *was != **now;
                false
            }
        }
    }
}

/// Reads the text of a run. No text says that the servers are programs, so this comes from the run.
fn read_for(run: &Scenario, text: &str) -> Reading {
    let document = match Document::read(text) {
        Ok(document) => document,
        Err(mistakes) => return Reading::Mistakes(mistakes),
    };
    let Some((mut parsed, _)) = document.labelled() else { return Reading::Apart(document.kind()) };
    parsed.scenario.programs.clone_from(&run.programs);
    Reading::Run(Box::new(parsed))
}

/// Returns true if a text describes this run.
fn says(text: &str, run: &Scenario) -> bool {
    let parsed = Document::parse(text).ok().and_then(|document| document.labelled());
    parsed.is_some_and(|(parsed, _)| Scenario { programs: run.programs.clone(), ..parsed.scenario } == *run)
}

/// Returns the text of a scenario: the original text with its comments, or the canonical one.
pub fn text_of(scenario: &Scenario, came: Option<&str>) -> String {
    if let Some(text) = came.filter(|text| says(text, scenario)) {
        return text.to_owned();
    }
    let title = ["title ", &scenario.title].concat();
    let all = scenarios::SHIPPED.iter().chain(scenarios::BROKEN).chain(scenarios::EXERCISES);
    let named = all.filter(|shipped| shipped.text.lines().any(|line| line == title));
    let same = |text: &&str| says(text, scenario);
    named.map(|shipped| shipped.text).find(same).map_or_else(|| scenario::format(scenario), String::from)
}

/// Returns the text after a change of the run. Comments and lines stay up to the first step that differs.
pub fn merged(text: &str, was: &Parsed, now: &Scenario) -> String {
    let without_steps = |scenario: &Scenario| Scenario { steps: Vec::new(), ..scenario.clone() };
    let lines: Vec<&str> = text.lines().collect();
    let line_of = |step: usize| match was.lines.trigger(step) {
        0 => lines.len(),
        line => line as usize - 1,
    };
    let (before, after) = (&was.scenario.steps, &now.steps);
    let same = before.iter().zip(after).take_while(|(one, other)| one == other).count();
    let head = match without_steps(&was.scenario) == without_steps(now) {
        true => joined(&lines[..line_of(0)]),
        false => scenario::format(&without_steps(now)),
    };
    let kept = joined(&lines[line_of(0)..line_of(same)]);
    let new = after[same..].iter().map(format_step);
    let merged: String = [head, kept].into_iter().chain(new).collect();
    match read_for(now, &merged) {
        Reading::Run(parsed) if parsed.scenario == *now => merged,
        _ => scenario::format(now),
    }
}

fn joined(lines: &[&str]) -> String {
    lines.iter().flat_map(|line| [line, "\n"]).collect()
}

/// Returns true if the text has comments. A run has none.
pub fn has_comments(text: &str) -> bool {
    text.lines().any(|line| tokens(line).iter().any(|token| token.class == Class::Comment))
}

/// The fragment of a link to this text with its comments. `None` if it has none, or too many for a link.
pub fn fragment_with_comments(text: &str, view: &View) -> Option<String> {
    let fragment = encode_text(&Document::repaired(text).ok().filter(|text| has_comments(text))?, view);
    (fragment.len() < MAX_LINK).then_some(fragment)
}

/// Returns the text in canonical form; `None` if it has mistakes. In a text with comments, only white space and what
/// the language writes in another way changes, so that the comments stay.
pub fn tidied(text: &str) -> Option<String> {
    let text = Document::repaired(text).ok()?;
    let document = Document::parse(&text).ok()?;
    if !has_comments(&text) {
        return Some(document.format());
    }
    let runs = document.runs().iter();
    let triggers: Vec<u32> =
        runs.flat_map(|run| (0..run.scenario.steps.len()).map(|step| run.lines.trigger(step))).collect();
    let first = triggers.iter().copied().min().unwrap_or(u32::MAX);
    let mut out = String::new();
    let mut empty = 0;
    for (line, number) in text.lines().zip(1..) {
        let line = line.trim();
        empty = if line.is_empty() { empty + 1 } else { 0 };
        if empty > 1 {
            continue;
        }
        if number > first && !triggers.contains(&number) && !line.is_empty() {
            out.push_str("  ");
        }
        out.push_str(line);
        out.push('\n');
    }
    Some(out)
}

// ---- Where the present stands ------------------------------------------------------------------

/// Returns the line of the last executed step, from 1; 0 before the first one.
pub fn line_now(parsed: &Parsed, steps_done: usize) -> u32 {
    match steps_done {
        0 => 0,
        done => parsed.lines.trigger(done - 1),
    }
}

/// Returns the step to which a line belongs; `None` in the header.
pub fn step_of_line(parsed: &Parsed, line: u32) -> Option<usize> {
    let steps = 0..parsed.scenario.steps.len();
    steps.take_while(|step| parsed.lines.trigger(*step) <= line).last()
}

/// Returns the time of a step. The result is `None` if the step does not happen, or not within [`EVENTS_A_LINE`]
/// events.
pub fn time_of_step(scenario: &Scenario, step: usize) -> Option<Time> {
    if let Trigger::At(time) = scenario.steps.get(step)?.trigger {
        return Some(time);
    }
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(scenario.clone()), &mut trace);
    for _ in 0..EVENTS_A_LINE {
        if run.steps_done() > step {
            return Some(run.world().now());
        }
        if run.is_halted() || !run.step(&mut trace) {
            return None;
        }
    }
    None
}

// ---- Coloured lines ----------------------------------------------------------------------------

/// A piece of a line: its position, the class of its words, and true if it contains an error.
pub type Piece = (Range<usize>, Option<Class>, bool);

/// Splits a line into pieces without gaps. The column of an error starts at 1.
pub fn pieces(line: &str, wrong: Option<&ParseError>) -> Vec<Piece> {
    let wrong = wrong.map(|error| wrong_range(line, error));
    let mut pieces = Vec::new();
    let mut at = 0;
    for Token { at: word, class } in tokens(line) {
        if word.start > at {
            cut(&mut pieces, at..word.start, None, wrong.as_ref());
        }
        at = word.end;
        cut(&mut pieces, word, Some(class), wrong.as_ref());
    }
    if at < line.len() {
        cut(&mut pieces, at..line.len(), None, wrong.as_ref());
    }
    pieces
}

/// Adds a piece. If a part of it is wrong, splits it into two or three.
fn cut(pieces: &mut Vec<Piece>, at: Range<usize>, class: Option<Class>, wrong: Option<&Range<usize>>) {
    let Some(wrong) = wrong else { return pieces.push((at, class, false)) };
    let start = wrong.start.clamp(at.start, at.end);
    let end = wrong.end.clamp(start, at.end);
    for (from, to, is_wrong) in [(at.start, start, false), (start, end, true), (end, at.end, false)] {
        if from < to {
            pieces.push((from..to, class, is_wrong));
        }
    }
}

/// Returns the wrong part of a line, in bytes. If something is missing at the end, it is the last word.
fn wrong_range(line: &str, error: &ParseError) -> Range<usize> {
    let column = error.column.saturating_sub(1) as usize;
    let start = line.char_indices().nth(column).map_or(line.len(), |(at, _)| at);
    if start >= line.trim_end().len() {
        let words = line.trim_end();
        return words.rfind(char::is_whitespace).map_or(0, |at| at + 1)..words.len();
    }
    match part_at(line, start, &error.found).filter(|_| !error.found.is_empty()) {
        Some(part) => part..part + error.found.len(),
        None => start..start + word_at(line, start).len().max(1),
    }
}

/// Returns the start of the wrong part within a word, such as one end of `S1->S9`.
fn part_at(line: &str, start: usize, wrong: &str) -> Option<usize> {
    let part = line[start..].find(wrong).filter(|part| *part <= word_at(line, start).len())?;
    Some(start + part)
}

fn word_at(line: &str, start: usize) -> &str {
    line[start..].split(char::is_whitespace).next().unwrap_or_default()
}

/// Returns the number of equal lines at the start and at the end.
pub fn difference(old: &[String], new: &[&str]) -> (usize, usize) {
    let start = old.iter().zip(new).take_while(|(old, new)| old == *new).count();
    let most = old.len().min(new.len()) - start;
    let end = old.iter().rev().zip(new.iter().rev()).take(most).take_while(|(old, new)| old == *new).count();
    (start, end)
}

// ---- Places ------------------------------------------------------------------------------------

/// Converts a position of the browser, which counts UTF-16 units, to bytes.
pub fn bytes_before(text: &str, units: usize) -> usize {
    let mut seen = 0;
    for (at, c) in text.char_indices() {
        if seen >= units {
            return at;
        }
        seen += c.len_utf16();
    }
    text.len()
}

/// Converts a position in bytes to UTF-16 units.
pub fn units_before(text: &str, bytes: usize) -> usize {
    text.char_indices().take_while(|(at, _)| *at < bytes).map(|(_, c)| c.len_utf16()).sum()
}

/// Returns the line of a position in bytes, from 1, and the number of letters before it in the line.
pub fn line_and_column(text: &str, bytes: usize) -> (u32, usize) {
    let before = &text[..bytes.min(text.len())];
    let line = before.rsplit('\n').next().unwrap_or_default();
    (1 + before.matches('\n').count() as u32, line.chars().count())
}

/// Returns the position of an error, in bytes of the text.
pub fn place_of(text: &str, error: &ParseError) -> usize {
    let mut lines = text.split_inclusive('\n');
    let before: usize = lines.by_ref().take(error.line.saturating_sub(1) as usize).map(str::len).sum();
    let line = lines.next().unwrap_or_default().trim_end_matches('\n');
    let column = error.column.saturating_sub(1) as usize;
    let at = line.char_indices().nth(column).map_or(line.len(), |(at, _)| at);
    before + part_at(line, at, &error.found).unwrap_or(at)
}

/// Returns the correction of an error: the range of the wrong word, and the nearest valid word.
pub fn fixed(text: &str, error: &ParseError) -> Option<(Range<usize>, String)> {
    let nearest = error.nearest.as_ref()?;
    let start = place_of(text, error);
    text[start..].starts_with(&error.found).then(|| (start..start + error.found.len(), nearest.clone()))
}

#[cfg(test)]
mod tests;
