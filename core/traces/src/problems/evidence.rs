//! The problems that several lines of a log show together.
//!
//! While the log is read, this module records the lines that match each *row* of the table: a problem or a clue.
//! Afterwards it answers questions about them. An *anchor* of a problem is a line of another row that shows the problem
//! because the lines around it meet its conditions.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::RangeInclusive;

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;

use super::LineContext::{After, Anywhere, Leaderless, Near, NotInLine, SameLine, Then, Without};
use super::clues::{self, ClueReader};
use super::recovery::{LaterNews, News, OpenTrouble};
use super::{Advice, Kind, LineContext, Phrases, Problem, RecoveryGuide, all, has_name, stack_traces};
use crate::peer_names;

/// The greatest distance between lines that belong together. A long log has many incidents.
pub(super) const NEAR: u64 = 100;

/// The problems that say no more than that a program has crashed.
pub(super) const CRASHES: &str =
    "crashed|panic|request-crashes|crash-in-files|crash-in-teardown|data-race|crash-on-entry|crash-in-scheduler";

/// The file of a line, from 0, and its number.
pub(crate) type FileLine = (usize, u64);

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

impl LineDetails {
    fn new(row: &Problem, writer: Option<&str>, line: &str) -> LineDetails {
        LineDetails {
            row: row.name,
            writer: writer.or_else(|| peer_names::writer(line)).map(shown),
            peers: peer_names::all(line).map(shown).collect(),
            is_relayed: ["rpc error", "remote error", "{Voter ", "peer="].iter().any(|words| line.contains(words)),
        }
    }
}

struct Crash {
    at: FileLine,
    /// The function that its stack trace starts with.
    function: Option<String>,
}

/// The problems and clues in the lines of a log.
#[derive(Default)]
pub(crate) struct LogEvidence {
    /// The lines of each problem and clue, in their order.
    lines: Vec<(&'static str, Vec<FileLine>)>,
    details: BTreeMap<FileLine, LineDetails>,
    news: News,
    /// The guides of the systems that the lines name.
    systems: Vec<&'static RecoveryGuide>,
    first_crash: Option<Crash>,
    file: FileState,
}

/// The state that starts anew with each file.
#[derive(Default)]
struct FileState {
    index: usize,
    /// True within the stack trace of a goroutine that has not crashed.
    in_idle_trace: bool,
    clues: ClueReader,
    trouble_by_writer: BTreeMap<Option<String>, OpenTrouble>,
}

impl LogEvidence {
    /// Records the next line, and returns the problem that it names. Of several, the first one in the table counts,
    /// unless another overrides it.
    pub(crate) fn read(
        &mut self,
        phrases: &Phrases,
        writer: Option<&str>,
        line: &str,
        at: FileLine,
    ) -> Option<&'static Problem> {
        // `tail` writes `==> NAME <==` before each of several files, so this heading also starts a new file.
        let is_heading = line.starts_with("==> ") && line.ends_with(" <==");
        let (file_index, _) = at;
        if file_index != self.file.index || is_heading {
            self.file = FileState { index: file_index, ..FileState::default() };
        }

        // Go can print the stacks of all goroutines. The frames of those that were not running show no problem.
        self.file.in_idle_trace = stack_traces::is_idle(line).unwrap_or(self.file.in_idle_trace);
        if self.file.in_idle_trace && stack_traces::function(line).is_some() {
            return None;
        }

        let rows = phrases.of_line(line);
        self.read_crash(&rows, line, at);
        let first = *rows.first()?;

        let trouble = self.file.trouble_by_writer.entry(writer.map(String::from)).or_default();
        trouble.read(&rows, line, at, &mut self.news);
        self.details.insert(at, LineDetails::new(first, writer, line));
        self.systems.extend(RecoveryGuide::of_line(line).filter(|guide| !self.systems.contains(guide)));

        for row in rows.iter().filter(|row| !hides(first, row)) {
            self.add_line(row.name, at);
            if let Some(clue) = self.file.clues.derive(row.name, writer, line) {
                self.add_line(clue, at);
            }
        }
        (first.kind != Kind::Clue).then_some(first)
    }

    fn add_line(&mut self, row: &'static str, at: FileLine) {
        match self.lines.iter_mut().find(|(name, _)| *name == row) {
            Some((_, lines)) => lines.push(at),
            None => self.lines.push((row, Vec::from([at]))),
        }
    }

    fn read_crash(&mut self, rows: &[&Problem], line: &str, at: FileLine) {
        if rows.iter().any(|row| has_name("crashed|request-crashes|panics", row.name)) {
            self.first_crash.get_or_insert(Crash { at, function: None });
        }

        if let Some(Crash { at: (file, start), function }) = &mut self.first_crash
            && function.is_none()
            && at <= (*file, *start + NEAR)
        {
            *function = stack_traces::function(line).map(shown);
        }
    }

    /// Returns the news in later lines about a problem at one of its lines.
    fn news(&self, problem: &Problem, line: FileLine) -> Option<LaterNews> {
        let is_without_leader = problem.context.contains(&Leaderless) && self.details(line).row != problem.name;
        if is_without_leader && self.news.before_leader.contains(&line) {
            return Some(LaterNews::Ended);
        }
        self.news.by_line.get(&line).copied()
    }

    /// Returns true if a later line shows that a problem is over at one of its lines.
    pub(crate) fn has_ended(&self, problem: &Problem, line: FileLine) -> bool {
        self.news(problem, line).is_some_and(LaterNews::is_end)
    }

    /// Returns a key that sorts lines with open trouble first, and lines whose trouble has ended last.
    pub(crate) fn staleness(&self, problem: &Problem, line: FileLine) -> (bool, bool) {
        (self.has_ended(problem, line), self.news(problem, line).is_some())
    }

    /// Panics unless the line has matched a row.
    pub(super) fn details(&self, line: FileLine) -> &LineDetails {
        &self.details[&line]
    }

    /// Returns the lines whose first row is this problem, and then its anchors.
    pub(super) fn lines_showing(&self, problem: &Problem) -> Vec<FileLine> {
        let named = self.details.iter().filter(|(_, details)| details.row == problem.name);
        named.map(|(line, _)| *line).chain(self.anchors(problem)).collect()
    }

    /// Returns the explanation of a problem at one of its lines. `name` turns a server's ID into the name to show.
    pub(crate) fn advice(&self, problem: &Problem, line: FileLine, name: impl Fn(&str) -> Text) -> Advice {
        let about = problem.about.sentence(self.details(line), name);
        Advice::new(problem, about, self.news(problem, line), &self.systems)
    }

    /// Returns true if servers reject each other as members of another cluster.
    pub(crate) fn has_several_clusters(&self) -> bool {
        self.lines.iter().any(|(name, _)| *name == "other-cluster")
    }

    /// Returns the meaning of a problem, with what the lines after its line add to it.
    pub(crate) fn meaning(&self, problem: &Problem, line: FileLine) -> Text {
        let what = Text::from(problem.proves);
        match (self.news(problem, line), &self.first_crash) {
            (Some(LaterNews::Ended), _) => text!("{what}, but later lines suggest that this has ended", what),
            (Some(LaterNews::PeerRemoved), _) => text!("{what}, but the log shows that this peer was removed", what),
            (Some(LaterNews::PeerIsBack), _) => text!("{what}, but later lines show that this peer is back", what),
            (None, Some(Crash { at, function: Some(function) })) if *at == line && has_name(CRASHES, problem.name) => {
                text!("{what}, in {function}", what, function = Text::verbatim(function))
            }
            _ => what,
        }
    }

    /// Returns the anchors of a problem that have its context, in their order.
    pub(crate) fn anchors(&self, problem: &Problem) -> Vec<FileLine> {
        let mut anchors = self.lines_of(problem.anchor);
        for context in problem.context {
            anchors.retain(self.predicate(*context));
        }
        anchors
    }

    /// Returns all problems, those that explain most of this log first.
    pub(crate) fn ranking(&self) -> impl Iterator<Item = &'static Problem> + use<> {
        let (minor, major): (Vec<_>, Vec<_>) = all().partition(|problem| self.is_minor(problem));
        major.into_iter().chain(minor)
    }

    fn is_minor(&self, problem: &Problem) -> bool {
        let conditions: Vec<_> = problem.minor_if.iter().map(|context| self.predicate(*context)).collect();
        let meets_one = |line: &FileLine| conditions.iter().any(|meets| meets(line));
        !conditions.is_empty() && self.lines_of(problem.name).iter().chain(&self.anchors(problem)).all(meets_one)
    }

    /// Returns a function that tests a line for a condition.
    fn predicate(&self, context: LineContext) -> impl Fn(&FileLine) -> bool + use<> {
        // For `Leaderless`, these are the lines that name a leader.
        let others = self.lines_of(context.names());
        let losses = if context == Leaderless { self.lines_of("campaigns|no-majority") } else { Vec::new() };

        move |&(file, line)| {
            let (start, end) = (line.saturating_sub(NEAR), line + NEAR);
            let has_other = |range| last_in(&others, file, range).is_some();
            match context {
                Anywhere(_) => !others.is_empty(),
                Near(_) => has_other(start..=end),
                Without(_) => !has_other(start..=end),
                SameLine(_) => has_other(line..=line),
                NotInLine(_) => !has_other(line..=line),
                Then(_) => has_other(line + 1..=end),
                After(_) => has_other(start..=line.saturating_sub(1)),
                Leaderless => match last_in(&others, file, start..=end) {
                    Some(last_leader) => last_leader < line && last_in(&losses, file, last_leader..=end).is_some(),
                    None => true,
                },
            }
        }
    }

    /// Returns the sorted lines of some rows, without those whose trouble has ended: they are no evidence for anything.
    fn lines_of(&self, names: &str) -> Vec<FileLine> {
        let named = self.lines.iter().filter(|(name, _)| has_name(names, name));
        let is_open = |line: &FileLine| !self.news.by_line.get(line).is_some_and(|news| news.is_end());
        let mut lines: Vec<FileLine> = named.flat_map(|(_, lines)| lines).copied().filter(is_open).collect();
        lines.sort_unstable();
        lines.dedup();
        lines
    }
}

/// Returns true if the first row that a line matches keeps the line from counting for `row`.
fn hides(first: &Problem, row: &Problem) -> bool {
    let explains_error = first.kind != Kind::Clue && clues::UNKNOWN_ERRORS.contains(&row.name);
    first.kind == Kind::Harmless || first.overrides == Some(row.name) || explains_error
}

/// Returns the number of the last of some sorted lines that is in this range of a file.
fn last_in(lines: &[FileLine], file: usize, range: RangeInclusive<u64>) -> Option<u64> {
    let end = lines.partition_point(|line| *line <= (file, *range.end()));
    let &(last_file, number) = lines[..end].last()?;
    (last_file == file && range.contains(&number)).then_some(number)
}
