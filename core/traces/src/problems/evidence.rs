//! The problems that several lines of a log show together.

use alloc::vec::Vec;

use super::LineContext::{Near, SameLine, Then, Without};
use super::clues::ClueReader;
use super::{Kind, Phrases, Problem};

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
        let counts = |row: &&&Problem| first.kind != Kind::Harmless && first.overrides != Some(row.name);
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
            let (Near(names) | SameLine(names) | Then(names) | Without(names)) = context;
            let others = self.lines_of(names);
            anchors.retain(|&(file, line)| {
                let (from, to) = match context {
                    Near(_) | Without(_) => (line.saturating_sub(NEAR), line + NEAR),
                    SameLine(_) => (line, line),
                    Then(_) => (line + 1, line + NEAR),
                };
                let next = others.get(others.partition_point(|other| *other < (file, from)));
                next.is_some_and(|next| *next <= (file, to)) != matches!(context, Without(_))
            });
        }
        anchors
    }

    fn lines_of(&self, names: &str) -> Vec<LinePlace> {
        let named = self.lines.iter().filter(|(name, _)| names.split('|').any(|other| other == *name));
        let mut lines: Vec<LinePlace> = named.flat_map(|(_, lines)| lines).copied().collect();
        lines.sort_unstable();
        lines.dedup();
        lines
    }
}
