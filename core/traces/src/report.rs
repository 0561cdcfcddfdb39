//! The result of the check of a log.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::check::{ClusterCheck, LogContext, MOST_FINDINGS};
use super::time_stamps::Moment;
use super::{
    Cause, Change, Clock, Ending, Failure, Finding, Format, LeaderInterval, Leadership, LogReader, MOST_SERVERS, Odd,
    Replay, Step, leadership,
};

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
    /// The clock of each file if there are several.
    pub clocks: Vec<Clock>,
    /// The leaders of each Raft group, if the lines have time stamps.
    pub leadership: Vec<Leadership>,
    /// The lines that explain why the leaders were lost.
    pub causes: Vec<Cause>,
    /// The first of the elections at the end of a real cluster's log, if they repeat and no line shows a winner.
    #[doc(hidden)]
    pub leaderless: Option<Odd>,
    endings: BTreeMap<(u64, Option<u64>), Ending>,
    places: Vec<(usize, u64)>,
}

impl Report {
    /// Returns the file of a line, from 0, and the number of the line in that file. The logs of several servers are
    /// merged by time, and findings have lines of the merged log.
    pub fn place(&self, line: u64) -> (usize, u64) {
        let place = line.checked_sub(1).and_then(|line| self.places.get(usize::try_from(line).ok()?));
        place.copied().unwrap_or((0, line))
    }

    /// Returns why a leadership ended, and how long there was no leader after it.
    #[doc(hidden)]
    pub fn ending(&self, reign: &LeaderInterval) -> Option<Ending> {
        self.endings.get(&(reign.line, reign.term)).copied()
    }

    /// Returns the violations, then the unclear findings.
    pub fn all(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().chain(&self.unclear)
    }
}

/// The check of the facts, cluster by cluster.
#[derive(Default)]
pub(crate) struct LogCheck {
    check: ClusterCheck,
    /// The replay of the largest Raft group, and whether it is complete.
    replay: Option<Replay>,
    done_replay: Option<Replay>,
    group: u32,
    /// The number of checked facts, and the number of clusters before them.
    done: usize,
    borders: usize,
    /// True if a line has a fact about the current cluster.
    begun: bool,
    /// The first line of each cluster.
    clusters: Vec<u64>,
    term: u64,
    leaders: usize,
    commit: u64,
    findings: Vec<Finding>,
    more: bool,
}

impl LogCheck {
    pub(crate) fn new(keeps: bool) -> LogCheck {
        LogCheck { check: ClusterCheck::after(None), replay: keeps.then(Replay::default), ..LogCheck::default() }
    }

    /// Returns the progress in thousandths.
    pub(crate) fn progress(&self, reader: &LogReader) -> u64 {
        (self.done as u64 * 1_000).checked_div(reader.facts.len() as u64).unwrap_or(1_000)
    }

    /// Checks this number of facts. Returns true if the check is complete.
    pub(crate) fn go_on(&mut self, reader: &LogReader, count: u64) -> bool {
        let count = usize::try_from(count).unwrap_or(usize::MAX);
        for fact in reader.facts[self.done..].iter().take(count) {
            let begins = reader.borders.get(self.borders) == Some(&self.done);
            self.borders += usize::from(begins);
            let other = self.group != fact.group;
            if begins && self.begun {
                self.end_cluster(reader, fact.line, other);
            }
            if other && self.done > 0 {
                self.done_replay = self.done_replay.take().or(self.replay.take());
            }
            self.group = fact.group;
            if fact.is_substantial() && !core::mem::replace(&mut self.begun, true) {
                self.clusters.push(fact.line);
            }
            self.check.take(fact, &mut self.replay);
            self.done += 1;
        }
        self.done == reader.facts.len()
    }

    /// Completes the check of a cluster at a line.
    fn end_cluster(&mut self, reader: &LogReader, line: u64, other: bool) {
        if let Some(replay) = self.replay.as_mut().filter(|_| !other) {
            for server in self.check.servers.keys().copied() {
                replay.write(Step { line, server, change: Change::Begins }, &self.check.servers);
            }
        }
        self.collect_findings(reader);
        (self.check, self.begun) = (ClusterCheck::after(Some(&self.check)), false);
    }

    fn collect_findings(&mut self, reader: &LogReader) {
        let merged = !reader.places.is_empty();
        let line = |line: u64| match line.checked_sub(1).and_then(|line| reader.places.get(usize::try_from(line).ok()?))
        {
            Some((file, line)) => reader.shown(reader.sources[*file].before + line),
            None => line.into(),
        };
        let no_group = self.group == 0 && !reader.groups.is_empty();
        let context = LogContext {
            names: &reader.names,
            parallel: reader.runner.parallel.map(|line| reader.shown(line)),
            unread: reader.cut.map(|line| (if merged { 0 } else { line }, reader.shown(line))),
            line: &line,
            no_group,
            possible: reader.possible.iter().filter(|(group, _)| *group == self.group).map(|(_, line)| *line).collect(),
            // The lines of several files are in another order.
            labels: &reader.text.labels,
            headings: if merged || reader.server_log.is_server { &[] } else { &reader.runner.headings },
            several: reader.origins.len() > 1,
            are_peers: &|first, second| reader.are_in_one_cluster(self.group, first, second),
        };
        let (term, leaders, commit) = self.check.extent();
        (self.term, self.commit) = (self.term.max(term.0), self.commit.max(commit.0));
        self.leaders += leaders;
        self.findings.extend(self.check.findings(&context));
        self.more |= self.findings.len() > MOST_FINDINGS;
        self.findings.truncate(MOST_FINDINGS);
    }

    pub(crate) fn end(mut self, reader: LogReader, interaction: bool) -> (Report, Replay) {
        self.collect_findings(&reader);
        self.findings.sort_by_key(|finding| finding.line);
        let (findings, unclear) = self.findings.into_iter().partition(|finding| finding.certainty.is_violation());
        let events = if interaction { reader.facts.len() as u64 } else { reader.events.values().sum() };
        let format = if interaction { Format::Etcd } else { reader.format().unwrap_or(Format::Lines) };
        // An excerpt can consist of lines of etcd's raft library alone.
        let is_server = reader.server_log.is_server || format == Format::EtcdServer;
        let prefixes = reader.origins.iter().filter(|program| program.prefix.is_some()).count();
        let shows_leaders = is_server || reader.sources.len() > 1 || prefixes > 1;
        let leaders = if shows_leaders { leadership::all(&reader) } else { Default::default() };
        let report = Report {
            format,
            lines: reader.number,
            passed: reader.passed,
            events,
            servers: reader.names.ids().count(),
            clusters: self.clusters.len(),
            term: self.term,
            leaders: self.leaders,
            commit: self.commit,
            findings,
            unclear,
            more: self.more,
            failure: reader.lines.journal.failure.clone(),
            notes: notes(&reader, &self.clusters),
            leadership: leaders.groups,
            causes: leaders.causes,
            leaderless: leadership::leaderless(&reader).filter(|_| is_server),
            endings: leaders.endings,
            files: reader.sources.iter().map(|source| source.name.clone()).collect(),
            clocks: reader.clocks,
            places: reader.places,
        };
        let mut replay = self.done_replay.or(self.replay).unwrap_or_default();
        // The lines of several servers have other numbers after they are merged.
        if report.places.is_empty() {
            replay.journal = reader.lines.journal;
        }
        replay.names = reader.names;
        (report, replay)
    }
}

fn notes(reader: &LogReader, clusters: &[u64]) -> Vec<Text> {
    let mut notes = Vec::new();
    let groups = 1 + reader.facts.windows(2).filter(|pair| pair[0].group != pair[1].group).count();
    if groups > 1 {
        notes.push(text!("The log has {n} Raft groups, each checked on its own.", n = groups));
    } else if clusters.len() > 1 {
        let mut lines: Vec<String> = clusters.iter().skip(1).take(5).map(u64::to_string).collect();
        if clusters.len() > 6 {
            lines.push("…".into());
        }
        notes.push(text!(
            "The log has {n} clusters, each checked on its own: new ones begin on line {lines}.",
            n = clusters.len(),
            lines = Text::verbatim(lines.join(", "))
        ));
    }
    if let Some(line) = reader.cut {
        notes.push(text!("Line {line} is incomplete and was skipped.", line = reader.shown(line)));
    }
    if let Some(line) = reader.runner.parallel {
        notes.push(text!(
            "Several tests run at once from line {line} on. Run them one by one to get a certain result.",
            line = reader.shown(line)
        ));
    }
    if let Some(line) = reader.sources.iter().find_map(|source| source.setbacks.values().min()) {
        notes.push(text!(
            "The time goes back on line {line}, so later times and reasons can be wrong. If the log of another server \
             begins there, give it a file of its own.",
            line = reader.shown(*line)
        ));
    }
    if reader.crowded {
        notes.push(text!("The log has more than {n} servers. The others were skipped.", n = MOST_SERVERS));
    }
    notes.extend(lacking(reader));
    notes.extend(unread(reader));
    notes.extend(clocks(reader));
    notes
}

/// Returns the notes about files that were not checked.
fn unread(reader: &LogReader) -> Vec<Text> {
    let unread = reader.sources.iter().filter(|source| !source.is_understood);
    let text = |file: Text| text!("No line of {file} is understood, so its server was not checked.", file);
    unread.map(|source| text(Text::verbatim(&source.name))).collect()
}

/// Returns the notes about the clocks of several files.
fn clocks(reader: &LogReader) -> Vec<Text> {
    let Some(first) = reader.sources.first().map(|source| Text::verbatim(&source.name)) else { return Vec::new() };
    let time = |micros: i64| Text::verbatim(Time(micros.unsigned_abs()));
    let mut notes = Vec::new();
    for (clock, source) in reader.clocks.iter().zip(&reader.sources).skip(1).filter(|(_, source)| source.is_understood)
    {
        let (file, first) = (Text::verbatim(&source.name), first.clone());
        notes.push(match (clock.correction, clock.uncertainty) {
            _ if source.now == Moment::default() => {
                text!("The lines of {file} have no time stamps, so they come before all others.", file)
            }
            (0, Some(exact)) => {
                text!(
                    "The clock of {file} agrees with that of {first} within {exact}.",
                    file,
                    first,
                    exact = time(exact)
                )
            }
            (0, None) => {
                text!(
                    "The clocks of {file} and {first} may differ: no message between the servers shows by how much.",
                    file,
                    first
                )
            }
            (by, exact) => {
                let by = if by > 0 {
                    text!("{time} behind", time = time(by))
                } else {
                    text!("{time} ahead", time = time(by))
                };
                let exact = match exact {
                    Some(exact) => text!("It is corrected, within {exact}.", exact = time(exact)),
                    None => "It is corrected as little as the messages between the servers allow.".into(),
                };
                Text::sentences([text!("The clock of {file} is {by} that of {first}.", file, by, first), exact])
            }
        });
    }
    notes
}

fn lacking(reader: &LogReader) -> Vec<Text> {
    let mut notes = Vec::new();
    let (lines, line) = reader.text.no_term;
    if lines > 0 {
        notes.push(text!(
            "Lines with a vote or a leader, but without a term: {lines}. The first one is line {line}. To check these lines, print the term as \"T5\" or \"term 5\".",
            lines,
            line = reader.shown(line)
        ));
    }
    let (lines, line) = reader.text.no_server;
    if lines > 0 {
        notes.push(text!(
            "Lines with a vote or a leader, but without the name of the server: {lines}. The first one is line {line}. To check these lines, print the name as \"S1\" or \"node 1\".",
            lines,
            line = reader.shown(line)
        ));
    }
    notes
}

/// Returns the reason why nothing was checked.
pub(crate) fn nothing(reader: &LogReader) -> String {
    let reason = "no line says that a server votes, leads or stores an entry in a term";
    if !reader.server_log.sightings.is_empty() {
        return format!("the log has known problems, but the rules of Raft were not checked: {reason}");
    }
    let mut out = vec![format!("nothing was checked: {reason}")];
    out.extend(lacking(reader).iter().map(Text::to_string));
    out.extend(reader.cut.map(|line| format!("Line {} is incomplete.", reader.shown(line))));
    if reader.unknown.is_empty() && reader.runner.tests > 0 {
        out.push("The log has only lines of a test runner. Switch on the print-outs of your program.".into());
    }
    if !reader.unknown.is_empty() {
        out.push("The first lines that were not understood:".into());
        out.extend(reader.unknown.iter().map(|(number, line)| format!("  {}: {line}", reader.shown(*number))));
    }
    let example = "{\"server\":\"S1\",\"event\":\"vote\",\"term\":3,\"for\":\"S2\"}";
    out.push(format!("A line that is understood: \"S1 votes for S2 in term 3\", or {example}"));
    out.join("\n")
}
