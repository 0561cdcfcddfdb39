//! The result of the check of a log, and the loop that checks its clusters one after another.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::check::{ClusterCheck, LogContext};
use super::facts::NO_GROUP;
use super::writers::{Origin, origin_among};
use super::{
    Change, Ending, Fact, Failure, Finding, Format, Gap, LeaderInterval, Leadership, LogReader, Moment, Odd, Replay,
    Step, leadership, notes,
};

/// The maximum number of findings for each rule. The first one matters most.
const MAX_FINDINGS: usize = 50;

/// The result of the check of a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// Its format.
    pub format: Format,
    /// The number of lines.
    pub lines: u64,
    /// The number of lines without facts.
    pub passed: u64,
    /// The number of events of servers.
    pub events: u64,
    /// The number of servers.
    pub servers: usize,
    /// The number of clusters. Each test in a log has its own.
    pub clusters: usize,
    /// The highest term.
    pub term: u64,
    /// The number of terms with a leader.
    pub leaders: usize,
    /// The highest commit index of a server.
    pub commit: u64,
    /// The violations, in the order of the lines.
    pub findings: Vec<Finding>,
    /// Possible violations in a log that a correct program can have written.
    pub unclear: Vec<Finding>,
    /// True if there are more findings.
    pub more: bool,
    /// The problem of the test, if the log is a recording of `raftlab test`.
    pub failure: Option<Failure>,
    /// Sentences for the reader about the way in which the log was read.
    pub notes: Vec<Text>,
    /// The names of the files.
    pub files: Vec<String>,
    /// The leaders of each Raft group, if the lines have time stamps.
    pub leadership: Vec<Leadership>,
    /// True if the times of the leaders are UTC. Otherwise a line has no time zone, and its time is taken as it is.
    pub are_times_utc: bool,
    /// The first of the elections at the end of a real cluster's log, if they repeat and no line shows a winner.
    pub leaderless: Option<Odd>,
    /// The end of each leadership, by its line and its term.
    endings: BTreeMap<(u64, Option<u64>), Ending>,
    /// The file and the original number of each line. It is empty unless the log was merged.
    places: Vec<Origin>,
}

impl Report {
    /// Returns the file of a line, from 0, and the number of the line in that file. The logs of several servers are
    /// merged by time, and findings have lines of the merged log.
    pub fn place(&self, line: u64) -> (usize, u64) {
        origin_among(&self.places, line)
    }

    /// Returns why a leadership ended, and how long there was no leader after it.
    pub fn ending(&self, reign: &LeaderInterval) -> Option<Ending> {
        self.endings.get(&(reign.line, reign.term)).copied()
    }

    /// Returns the times without a leader in a Raft group.
    pub fn gaps(&self, group: &Leadership) -> impl Iterator<Item = Gap> {
        group.leaders.iter().filter_map(|reign| self.ending(reign)?.gap)
    }

    /// Returns the leaderships whose end a line explains, each with this line.
    pub fn causes(&self) -> impl Iterator<Item = (&LeaderInterval, &Odd)> {
        let reigns = self.leadership.iter().flat_map(|group| &group.leaders);
        reigns.filter_map(|reign| Some((reign, reign.cause.as_ref()?)))
    }

    /// Returns the violations, then the unclear findings.
    pub fn all(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().chain(&self.unclear)
    }

    /// Returns the first `count` findings, and then the first one of each rule that those lack.
    pub fn first_findings(&self, count: usize) -> Vec<&Finding> {
        let mut first: Vec<&Finding> = Vec::new();
        for finding in self.all() {
            if first.len() < count || first.iter().all(|other| other.rule != finding.rule) {
                first.push(finding);
            }
        }
        first
    }
}

/// The check of the facts, cluster by cluster. They are sorted by Raft group, the largest group first.
#[derive(Default)]
pub(crate) struct LogCheck {
    /// Indexes into the facts and the borders of the reader.
    next_fact: usize,
    next_border: usize,
    /// Only the first Raft group is replayed. At its end, `replay` moves to `finished_replay`.
    replay: Option<Replay>,
    finished_replay: Option<Replay>,

    // The current cluster.
    check: ClusterCheck,
    group: u32,
    has_substantial_fact: bool,

    // The totals for the report.
    /// The first line of each cluster.
    clusters: Vec<u64>,
    term: u64,
    leaders: usize,
    commit: u64,
    findings: Vec<Finding>,
    has_more_findings: bool,
}

impl LogCheck {
    pub(crate) fn new(stores_replay: bool) -> LogCheck {
        LogCheck {
            check: ClusterCheck::after(None),
            replay: stores_replay.then(Replay::default),
            ..LogCheck::default()
        }
    }

    /// Returns the progress in thousandths.
    pub(crate) fn progress(&self, reader: &LogReader) -> u64 {
        (self.next_fact as u64 * 1_000).checked_div(reader.facts.len() as u64).unwrap_or(1_000)
    }

    /// Checks this number of facts. Returns true if the check is complete.
    pub(crate) fn advance(&mut self, reader: &LogReader, count: u64) -> bool {
        let count = usize::try_from(count).unwrap_or(usize::MAX);
        for fact in reader.facts[self.next_fact..].iter().take(count) {
            self.check_fact(fact, reader);
            self.next_fact += 1;
        }
        self.next_fact == reader.facts.len()
    }

    fn check_fact(&mut self, fact: &Fact, reader: &LogReader) {
        // The replay ends before the cluster does, so that it gets no `Change::Begins` for another group.
        let starts_other_group = self.next_fact > 0 && fact.group != self.group;
        if starts_other_group && let Some(replay) = self.replay.take() {
            self.finished_replay = Some(replay);
        }
        // A border is the first fact of a cluster. A cluster with nothing to check becomes a part of the next one.
        if reader.borders.get(self.next_border) == Some(&self.next_fact) {
            self.next_border += 1;
            if self.has_substantial_fact {
                self.end_cluster(reader, fact.line);
            }
        }

        self.group = fact.group;
        if fact.is_substantial() && !self.has_substantial_fact {
            self.has_substantial_fact = true;
            self.clusters.push(fact.line);
        }
        self.check.add(fact, &mut self.replay);
    }

    /// Completes the check of a cluster, because another one begins at `line`.
    fn end_cluster(&mut self, reader: &LogReader, line: u64) {
        if let Some(replay) = &mut self.replay {
            for server in self.check.servers.keys().copied() {
                replay.write(Step { line, server, change: Change::Begins }, &self.check.servers);
            }
        }

        self.add_to_totals(reader);
        self.check = ClusterCheck::after(Some(&self.check));
        self.has_substantial_fact = false;
    }

    fn add_to_totals(&mut self, reader: &LogReader) {
        self.term = self.term.max(self.check.highest_term().0);
        self.commit = self.commit.max(self.check.highest_commit().0);
        self.leaders += self.check.terms_with_leader();

        // Neither another rule nor unclear findings may use up the room for a violation.
        let kind = |finding: &Finding| (finding.rule, finding.certainty.is_violation());
        for finding in self.findings_of_cluster(reader) {
            if self.findings.iter().filter(|other| kind(other) == kind(&finding)).count() < MAX_FINDINGS {
                self.findings.push(finding);
            } else {
                self.has_more_findings = true;
            }
        }
    }

    fn findings_of_cluster(&self, reader: &LogReader) -> Vec<Finding> {
        // A merge does not renumber a cut line, which then counts as line 0, before all others.
        let is_merged = !reader.merged_lines.is_empty();
        let cut_line = reader.first_cut_line.map(|line| (if is_merged { 0 } else { line }, reader.line_name(line)));
        let headings: &[u64] = if reader.server_log.is_server { &[] } else { &reader.runner.headings };

        let possible_borders = reader.possible_borders.iter().filter(|(group, _)| *group == self.group);
        self.check.findings(&LogContext {
            names: &reader.names,
            line_name: &|line| reader.merged_line_name(line),
            parallel_from: reader.runner.parallel_from.map(|line| reader.line_name(line)),
            cut_line,
            lacks_group: self.group == NO_GROUP && !reader.groups.is_empty(),
            possible_borders: possible_borders.map(|(_, line)| *line).collect(),
            headings,
            labels: &reader.text.labels,
            has_several_writers: reader.writers.len() > 1,
            are_in_one_cluster: &|first, second| reader.are_in_one_cluster(self.group, first, second),
        })
    }

    pub(crate) fn end(mut self, mut reader: LogReader, is_interaction_test: bool) -> (Report, Replay) {
        self.add_to_totals(&reader);
        self.findings.sort_by_key(|finding| finding.line);
        let (findings, unclear) = self.findings.into_iter().partition(|finding| finding.certainty.is_violation());

        // The reader of interaction tests does not count its events.
        let (format, events) = if is_interaction_test {
            (Format::Etcd, reader.facts.len() as u64)
        } else {
            (reader.format().unwrap_or(Format::Lines), reader.events.values().sum())
        };

        let prefixes = reader.writers.iter().filter(|writer| writer.prefix.is_some()).count();
        let is_one_dated_run = self.clusters.len() == 1
            && matches!(format, Format::Text | Format::Dslogs)
            && reader.runner.border_lines == 0
            && reader.facts.iter().all(|fact| fact.at != Moment::UNKNOWN);
        let shows_leaders = reader.is_of_real_servers() || reader.parts.len() > 1 || prefixes > 1 || is_one_dated_run;
        let leaders = if shows_leaders {
            reader.divide_shared_writers();
            leadership::all(&reader)
        } else {
            Default::default()
        };

        let report = Report {
            format,
            lines: reader.line_number + reader.repeats(),
            passed: reader.skipped_lines + reader.repeats(),
            events,
            servers: reader.names.ids().count(),
            clusters: self.clusters.len(),
            term: self.term,
            leaders: self.leaders + leaders.earlier,
            commit: self.commit,
            findings,
            unclear,
            more: self.has_more_findings,
            failure: reader.lines.journal.failure.clone(),
            notes: notes::all(&reader, &self.clusters, !leaders.groups.is_empty()),
            leadership: leaders.groups,
            are_times_utc: reader.are_times_utc == Some(true),
            leaderless: if reader.is_of_real_servers() { leadership::leaderless(&reader) } else { None },
            endings: leaders.endings,
            files: reader.files.iter().map(|file| file.name.clone()).collect(),
            places: reader.merged_lines,
        };

        let mut replay = self.finished_replay.or(self.replay).unwrap_or_default();
        // The lines of several servers have other numbers after they are merged.
        if report.places.is_empty() {
            replay.journal = reader.lines.journal;
        }
        replay.names = reader.names;
        (report, replay)
    }
}
