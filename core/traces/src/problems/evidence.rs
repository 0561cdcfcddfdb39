//! The problems that several lines of a log show together.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;

use super::LineContext::{After, Anywhere, Leaderless, Near, NotInLine, SameLine, Then, Without};
use super::clues::{self, ClueReader};
use super::recovery::{LaterNews, NewsByLine, OpenTrouble};
use super::{Advice, Kind, LineContext, Phrases, Problem, RecoveryGuide, all, has_name, stack_traces};
use crate::peer_names;

/// The greatest distance between lines that belong together. A long log has many incidents.
pub(super) const NEAR: u64 = 100;

/// The problems that say no more than that a program has crashed.
pub(super) const CRASHES: &str =
    "crashed|panic|request-crashes|crash-in-files|crash-in-teardown|data-race|crash-on-entry|crash-in-scheduler";

/// The file of a line, from 0, and its number.
pub(crate) type LinePlace = (usize, u64);

/// The servers in a line that has a problem or a clue.
pub(super) struct LineDetails {
    /// The name of the first row that matches.
    row: &'static str,
    pub writer: Option<String>,
    /// The names of the other server, the best first.
    pub peers: Vec<String>,
    /// True if the line can quote the error of another server.
    pub is_relayed: bool,
}

/// The problems and clues in the lines of a log.
#[derive(Default)]
pub(crate) struct LogEvidence {
    /// The lines of each problem and clue, in their order.
    lines: Vec<(&'static str, Vec<LinePlace>)>,
    details: BTreeMap<LinePlace, LineDetails>,
    news: NewsByLine,
    /// The guides of the systems that the lines name.
    systems: Vec<&'static RecoveryGuide>,
    /// The first crash, and the function that its stack trace starts with.
    crash: Option<(LinePlace, Option<String>)>,
    /// True within the stack trace of a goroutine that has not crashed.
    is_idle: bool,
    clues: ClueReader,
    /// The trouble of each writer of this file.
    open: BTreeMap<Option<String>, OpenTrouble>,
    file: usize,
}

impl LogEvidence {
    /// Records the next line, and returns the problem that it names. Of several, the first one in the table counts,
    /// unless another overrides it.
    pub(crate) fn read(
        &mut self,
        phrases: &Phrases,
        writer: Option<&str>,
        line: &str,
        place: LinePlace,
    ) -> Option<&'static Problem> {
        // `tail` writes the name of each file.
        let is_heading = line.starts_with("==> ") && line.ends_with(" <==");
        if core::mem::replace(&mut self.file, place.0) != place.0 || is_heading {
            (self.clues, self.open, self.is_idle) = Default::default();
        }
        self.is_idle = stack_traces::is_idle(line).unwrap_or(self.is_idle);
        if self.is_idle && stack_traces::function(line).is_some() {
            return None;
        }
        let mut found = phrases.of_line(line);
        self.read_crash(&found, line, place);
        let first = *found.first()?;
        self.open.entry(writer.map(String::from)).or_default().read(&found, line, place, &mut self.news);
        let details = LineDetails {
            row: first.name,
            writer: writer.or_else(|| peer_names::writer(line)).map(shown),
            peers: peer_names::all(line).map(shown).collect(),
            is_relayed: ["rpc error", "remote error", "{Voter ", "peer="].iter().any(|words| line.contains(words)),
        };
        self.details.insert(place, details);
        self.systems.extend(RecoveryGuide::of_line(line).filter(|guide| !self.systems.contains(guide)));
        found.retain(|row| {
            let is_explained = first.kind != Kind::Clue && clues::UNKNOWN_ERRORS.contains(&row.name);
            first.kind != Kind::Harmless && first.overrides != Some(row.name) && !is_explained
        });
        for row in found {
            for name in [Some(row.name), self.clues.read(row.name, writer, line)].into_iter().flatten() {
                match self.lines.iter_mut().find(|(other, _)| *other == name) {
                    Some((_, lines)) => lines.push(place),
                    None => self.lines.push((name, Vec::from([place]))),
                }
            }
        }
        (first.kind != Kind::Clue).then_some(first)
    }

    fn read_crash(&mut self, found: &[&Problem], line: &str, place: LinePlace) {
        if found.iter().any(|row| has_name("crashed|request-crashes|panics", row.name)) {
            self.crash.get_or_insert((place, None));
        }
        if let Some(((file, start), function @ None)) = &mut self.crash
            && place <= (*file, *start + NEAR)
        {
            *function = stack_traces::function(line).map(shown);
        }
    }

    /// Returns true if a later line shows that the trouble of a line is over. Such a line is no evidence for anything.
    pub(crate) fn has_ended(&self, line: LinePlace) -> bool {
        matches!(self.news.get(&line), Some(LaterNews::Ended | LaterNews::PeerRemoved))
    }

    /// Returns a key that sorts lines with open trouble first, and lines whose trouble has ended last.
    pub(crate) fn staleness(&self, line: LinePlace) -> (bool, bool) {
        (self.has_ended(line), self.news.contains_key(&line))
    }

    pub(super) fn details(&self, line: LinePlace) -> &LineDetails {
        &self.details[&line]
    }

    /// Returns the lines that name a problem before any other, and then its anchors.
    pub(super) fn lines_showing(&self, problem: &Problem) -> Vec<LinePlace> {
        let named = self.details.iter().filter(|(_, details)| details.row == problem.name);
        named.map(|(line, _)| *line).chain(self.anchors(problem)).collect()
    }

    /// Returns the explanation of a problem at one of its lines. `name` turns the ID of a server into the name to show.
    pub(crate) fn advice(&self, problem: &Problem, line: LinePlace, name: impl Fn(&str) -> Text) -> Advice {
        let about = problem.about.sentence(self.details(line), name);
        Advice::new(problem, about, self.news.get(&line).copied(), &self.systems)
    }

    /// Returns true if servers reject each other as members of another cluster.
    pub(crate) fn has_several_clusters(&self) -> bool {
        self.lines.iter().any(|(name, _)| *name == "other-cluster")
    }

    /// Returns the meaning of a problem, with what the lines after its line add to it.
    pub(crate) fn meaning(&self, problem: &Problem, line: LinePlace) -> Text {
        let what = Text::from(problem.proves);
        match (self.news.get(&line), &self.crash) {
            (Some(LaterNews::Ended), _) => text!("{what}, but later lines suggest that this has ended", what),
            (Some(LaterNews::PeerRemoved), _) => text!("{what}, but the log shows that this peer was removed", what),
            (Some(LaterNews::PeerIsBack), _) => text!("{what}, but later lines show that this peer is back", what),
            (None, Some((start, Some(function)))) if *start == line && has_name(CRASHES, problem.name) => {
                text!("{what}, in {function}", what, function = Text::verbatim(function))
            }
            _ => what,
        }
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
        !conditions.is_empty() && self.lines_of(problem.name).iter().chain(&self.anchors(problem)).all(meets_one)
    }

    /// Returns the test of a line for a condition.
    fn meets(&self, context: LineContext) -> impl Fn(&LinePlace) -> bool + use<> {
        let others = self.lines_of(context.names());
        let losses = if context == Leaderless { self.lines_of("campaigns|no-majority") } else { Vec::new() };
        move |&(file, line)| {
            let (start, end) = (line.saturating_sub(NEAR), line + NEAR);
            let last = |lines: &[LinePlace], from: u64, to: u64| {
                let before = &lines[..lines.partition_point(|other| *other <= (file, to))];
                before.last().filter(|other| **other >= (file, from)).map(|other| other.1)
            };
            match context {
                Anywhere(_) => !others.is_empty(),
                Near(_) => last(&others, start, end).is_some(),
                Without(_) => last(&others, start, end).is_none(),
                SameLine(_) => last(&others, line, line).is_some(),
                NotInLine(_) => last(&others, line, line).is_none(),
                Then(_) => last(&others, line + 1, end).is_some(),
                After(_) => last(&others, start, line.saturating_sub(1)).is_some(),
                Leaderless => {
                    last(&others, start, end).is_none_or(|won| won < line && last(&losses, won, end).is_some())
                }
            }
        }
    }

    fn lines_of(&self, names: &str) -> Vec<LinePlace> {
        let named = self.lines.iter().filter(|(name, _)| has_name(names, name));
        let mut lines: Vec<LinePlace> =
            named.flat_map(|(_, lines)| lines).copied().filter(|line| !self.has_ended(*line)).collect();
        lines.sort_unstable();
        lines.dedup();
        lines
    }
}
