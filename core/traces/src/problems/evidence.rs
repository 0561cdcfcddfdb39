//! The problems that several lines of a log show together.

use alloc::vec::Vec;

use super::LineContext::{After, Near, NotInLine, SameLine, Then, Without};
use super::clues::{self, ClueReader};
use super::{Kind, LineContext, Phrases, Problem, all};

/// The greatest distance between lines that belong together. A long log has many incidents.
pub(super) const NEAR: u64 = 100;

/// The file of a line, from 0, and its number.
pub(super) type LinePlace = (usize, u64);

/// The problems and clues in the lines of a log.
#[derive(Default)]
pub(crate) struct LogEvidence {
    /// The lines of each problem and clue, in their order.
    lines: Vec<(&'static str, Vec<LinePlace>)>,
    clues: ClueReader,
    file: usize,
}

impl LogEvidence {
    /// Records the next line, and returns the problem that it names. Of several, the first one in the table counts,
    /// unless another overrides it.
    pub(crate) fn read(&mut self, phrases: &Phrases, line: &str, place: LinePlace) -> Option<&'static Problem> {
        if core::mem::replace(&mut self.file, place.0) != place.0 {
            self.clues = ClueReader::default();
        }
        let found = phrases.of_line(line);
        let first = *found.first()?;
        let counts = |row: &&&Problem| {
            let is_explained = first.kind != Kind::Clue && clues::UNKNOWN_ERRORS.contains(&row.name);
            first.kind != Kind::Harmless && first.overrides != Some(row.name) && !is_explained
        };
        for row in found.iter().filter(counts) {
            for name in [Some(row.name), self.clues.read(row.name, line)].into_iter().flatten() {
                match self.lines.iter_mut().find(|(other, _)| *other == name) {
                    Some((_, lines)) => lines.push(place),
                    None => self.lines.push((name, Vec::from([place]))),
                }
            }
        }
        (first.kind != Kind::Clue).then_some(first)
    }

    /// Returns the anchors of a problem that have its context, in their order.
    pub(crate) fn anchors(&self, problem: &Problem) -> Vec<LinePlace> {
        let mut anchors = self.lines_of(problem.anchor);
        for context in problem.context {
            anchors.retain(self.meets(*context));
        }
        anchors
    }

    /// Returns all problems, those that explain most of this log first.
    pub(crate) fn ranking(&self) -> impl Iterator<Item = &'static Problem> + use<> {
        let (minor, major): (Vec<_>, Vec<_>) = all().partition(|problem| self.is_minor(problem));
        major.into_iter().chain(minor)
    }

    fn is_minor(&self, problem: &Problem) -> bool {
        let conditions: Vec<_> = problem.minor_if.iter().map(|context| self.meets(*context)).collect();
        let meets_one = |line: &LinePlace| conditions.iter().any(|meets| meets(line));
        !conditions.is_empty() && self.lines_of(problem.name).iter().all(meets_one)
    }

    /// Returns the test of a line for a condition.
    fn meets(&self, context: LineContext) -> impl Fn(&LinePlace) -> bool + use<> {
        let (Near(names) | SameLine(names) | Then(names) | After(names) | NotInLine(names) | Without(names)) = context;
        let others = self.lines_of(names);
        move |&(file, line)| {
            let (from, to) = match context {
                Near(_) | Without(_) => (line.saturating_sub(NEAR), line + NEAR),
                SameLine(_) | NotInLine(_) => (line, line),
                Then(_) => (line + 1, line + NEAR),
                After(_) => (line.saturating_sub(NEAR), line.saturating_sub(1)),
            };
            let next = others.get(others.partition_point(|other| *other < (file, from)));
            next.is_some_and(|next| *next <= (file, to)) != matches!(context, NotInLine(_) | Without(_))
        }
    }

    fn lines_of(&self, names: &str) -> Vec<LinePlace> {
        let named = self.lines.iter().filter(|(name, _)| names.split('|').any(|other| other == *name));
        let mut lines: Vec<LinePlace> = named.flat_map(|(_, lines)| lines).copied().collect();
        lines.sort_unstable();
        lines.dedup();
        lines
    }
}
