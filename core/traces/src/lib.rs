//! Logs of other Raft implementations, checked for violations of Raft's safety properties.
//!
//! A log tells which entries servers stored, and which votes, leaders and commits there were. It is untrusted and
//! rarely complete: it can be cut, wrapped, in another encoding, mixed with the output of a test runner, or contain
//! several runs. The check has three steps:
//!
//! 1. [`tidy`] restores the original lines, and the reader of their format returns [`Fact`]s.
//! 2. [`clusters`] finds the places at which the servers of another run begin.
//! 3. [`check`] checks the facts of each cluster. A finding has two lines and a certainty. Missing, late or mixed lines
//!    of a correct program never give a certain finding.
//!
//! The log of a real cluster also tells who led ([`leadership`]), why each leader was lost ([`endings`]), and which known
//! [`problems`] the servers had.
//!
//! Programs should depend on `raft-sim`, whose paths stay the same in each version.
#![no_std]

extern crate alloc;
#[macro_use]
extern crate raft_sim_scenario;

pub mod decode;
#[doc(hidden)]
pub mod problems;
mod check;
mod clocks;
mod clusters;
mod endings;
mod reign;
mod etcd;
mod finding;
mod groups;
mod hashicorp;
mod journal;
mod leadership;
mod lines;
mod maelstrom;
mod names;
mod nats;
mod origin;
mod peer_names;
mod peers;
mod quantities;
mod records;
mod replay;
mod report;
mod rerun;
mod runner;
mod server;
mod sightings;
mod signals;
mod text;
mod tidy;
mod time_stamps;
mod line_times;
mod timers;
mod write;

#[cfg(test)]
mod tests;

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cmp::Reverse;
use core::fmt;

use raft_core::{Index, Payload, Position, ServerId, Term};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::value::Value;

pub use clocks::Clock;
#[doc(hidden)]
pub use endings::{Ending, Gap, Reason};
pub use finding::{Certainty, Finding, Rule};
pub use journal::{Failure, Journal, Message};
pub use leadership::{Cause, LeaderInterval, Leadership, Loss, Odd};
pub use replay::{Replay, Step, value};
pub use report::Report;
pub use rerun::rerun;
pub use server::{Change, Server};
#[doc(hidden)]
pub use sightings::Sighting;
pub use time_stamps::Moment;
pub use write::write;

use names::ServerNames;
use peers::Peers;
use problems::{LogEvidence, Phrases, Sign};
use report::LogCheck;
use signals::Signal;
use text::Lacks;
use tidy::tidy;

pub use raft_sim_scenario::value;

/// The maximum size of a log in bytes.
pub const MOST_BYTES: usize = 64 * 1024 * 1024;
/// The maximum number of lines.
pub const MOST_LINES: u64 = 1_000_000;
/// The maximum size in bytes of an object that spans several lines.
pub const MOST_LINE: usize = 64 * 1024;
/// The maximum number of servers.
pub const MOST_SERVERS: usize = 64;
/// The highest index and term.
pub const MOST_NUMBER: u64 = 1_000_000_000_000;
/// The highest index at which a log can start.
const MOST_FIRST: u64 = u32::MAX as u64;
/// The maximum number of indexes, in all, by which servers can be ahead of the stored entries.
const MOST_AHEAD: u64 = 1_000_000;
/// The maximum number of objects to look for in a line of text.
const MOST_OBJECTS: usize = 6;
/// The number of stored examples of unknown lines.
const EXAMPLES: usize = 3;

/// An event of a server, according to a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Event {
    /// The server is in this term.
    Term(Term),
    /// The server voted in a term.
    Vote(Term, ServerId),
    /// The server is the leader of a term; `None` means its current term.
    Leads(Option<Term>),
    /// The server stored an entry. This removes an entry of another term at the index, and all entries after it. The
    /// value may be missing.
    Append(Position, Option<Payload>),
    /// The entries from this index on were removed.
    Truncate(Index),
    /// The server's commit index.
    Commit(Index),
    /// The server applied an entry.
    Apply(Index, Option<Term>),
    /// A snapshot replaced the log up to this position.
    Snapshot(Position),
    /// The server stopped. Its next lines describe the content of its disk.
    Crash,
    /// The server restarted. Its next lines describe the content of its disk.
    Restart,
    /// From here on the log does not contain every entry.
    LookAway,
    /// A line of the server contains this term.
    Mentions(Term),
    /// The server asks for votes or pre-votes in a term.
    Campaigns(Term),
    /// The server is no longer the leader.
    Follows,
    /// The server knows no leader.
    NoLeader,
}

/// The reliability of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Basis {
    /// A change of state, in the order of the changes.
    Said,
    /// A line of debug output, which may be late.
    Printed,
    /// A change that may not be on disk yet.
    Early,
    /// A message to another server, which may be late.
    Sent,
    /// A line with a number without a name, which may be the term.
    Guessed,
    /// A line of debug output without the name of its server. The prefix or the file has the name.
    Unnamed,
    /// A conclusion from the line that is valid if the program follows the paper.
    Implied,
}

impl Basis {
    /// Returns true if lines of this kind are nearly in the order of the events.
    fn is_in_order(self) -> bool {
        !matches!(self, Basis::Sent | Basis::Implied)
    }
}

/// A statement of a line about a server.
#[derive(Clone, Debug)]
pub(crate) struct Fact {
    line: u64,
    server: ServerId,
    event: Event,
    basis: Basis,
    /// The Raft group, if a process has several.
    group: u32,
    /// The number of earlier lines that mark the start of another run.
    run: u32,
    /// The time stamp of the line, if it has one, and its file.
    at: Moment,
    source: usize,
    /// The true time is up to so many microseconds later, because a time stamp has few digits.
    slack: i64,
    /// The program that wrote the line: see [`LogReader::origins`].
    origin: usize,
}

impl Fact {
    /// Returns the server's term, if the line contains it; otherwise 0.
    fn term(&self) -> Term {
        match &self.event {
            Event::Term(term) | Event::Vote(term, _) | Event::Leads(Some(term)) => *term,
            _ => Term(0),
        }
    }

    /// Returns true if the server votes for itself.
    fn is_own_vote(&self) -> bool {
        matches!(self.event, Event::Vote(_, to) if to == self.server)
    }

    /// Returns true if it contains more than the stop or start of a server.
    fn tells(&self) -> bool {
        let silent = matches!(self.event, Event::Crash | Event::Restart | Event::LookAway | Event::Mentions(_));
        !silent && !matches!(self.event, Event::Campaigns(_) | Event::Follows | Event::NoLeader)
    }
}

/// The format of a log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Format {
    /// JSON with an object on each line, or a table with the same fields: `docs/raftlab.md`.
    Lines,
    /// `008256 VOTE S3 Granting Vote to S1 at T1`, as in the labs of MIT 6.5840.
    Dslogs,
    /// Any other debug output that names votes or leaders with their terms.
    Text,
    /// The output of the interaction tests of etcd's raft library.
    Etcd,
    /// The log of an etcd server, as JSON or text.
    EtcdServer,
    /// The log of hashicorp/raft, as in Consul, Nomad, Vault and rqlite.
    Hashicorp,
    /// The log of a NATS server.
    Nats,
    /// Messages with `src`, `dest` and `body` as JSON or EDN, in the format of Maelstrom.
    Maelstrom,
}

impl Format {
    /// All formats with their names.
    pub const ALL: [(Format, &'static str); 8] = [
        (Format::Lines, "jsonl"),
        (Format::Dslogs, "dslogs"),
        (Format::Text, "text"),
        (Format::Etcd, "etcd"),
        (Format::EtcdServer, "etcd-server"),
        (Format::Hashicorp, "hashicorp"),
        (Format::Nats, "nats"),
        (Format::Maelstrom, "maelstrom"),
    ];

    /// Returns the format with this name.
    pub fn find(name: &str) -> Option<Format> {
        Format::ALL.iter().find(|(_, known)| *known == name).map(|(format, _)| *format)
    }

    /// Returns its name.
    pub fn name(self) -> &'static str {
        Format::ALL.iter().find(|(format, _)| *format == self).map_or("", |(_, name)| name)
    }

    /// Returns the format of the first line that can be read.
    pub fn of(text: &str) -> Option<Format> {
        if Format::is_interaction_test(text) {
            return Some(Format::Etcd);
        }
        let mut reader = LogReader::default();
        text.lines().take(500).find_map(|line| {
            reader.line(line, 0).ok()?;
            reader.format()
        })
    }

    fn is_interaction_test(text: &str) -> bool {
        text.lines().take(500).any(|line| {
            let line = line.trim();
            line.starts_with("INFO newRaft") || line.contains("Ready MustSync") || line.contains(" handling Ready")
        })
    }
}

/// The reason why a log is refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceError {
    /// The number of the line, from 1; 0 for the whole log.
    pub line: u64,
    /// The mistake and its correction.
    pub what: String,
    /// The number of the file, from 0.
    pub file: usize,
}

impl TraceError {
    fn new(line: u64, what: impl Into<String>) -> TraceError {
        TraceError { line, what: what.into(), file: 0 }
    }
}

impl fmt::Display for TraceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.what),
            line => write!(f, "{line}: {}", self.what),
        }
    }
}

impl core::error::Error for TraceError {}

/// Reads and checks a log.
pub fn check(text: &str, format: Option<Format>) -> Result<Report, TraceError> {
    let mut reading = Reading::new(text, format)?;
    while !reading.go_on(u64::MAX)? {}
    Ok(reading.end()?.0)
}

/// A log that is read in slices, so that a page can show the progress.
pub struct Reading<T> {
    files: Vec<(String, T)>,
    /// The number of files that are read, and the number of bytes of the next one.
    file: usize,
    at: usize,
    /// The state between lines, which only interaction tests need.
    etcd: Option<etcd::InteractionTest>,
    reader: LogReader,
    keeps: bool,
    judge: Option<LogCheck>,
}

impl<T: AsRef<str>> Reading<T> {
    /// Starts to read a log. Without a format, each line can have its own.
    pub fn new(text: T, format: Option<Format>) -> Result<Reading<T>, TraceError> {
        Reading::of_files(Vec::from([(String::new(), text)]), format)
    }

    /// Starts to read the logs of the servers of one cluster, each with the name of its file.
    pub fn of_files(files: Vec<(String, T)>, format: Option<Format>) -> Result<Reading<T>, TraceError> {
        let bytes: usize = files.iter().map(|(_, text)| text.as_ref().len()).sum();
        if bytes > MOST_BYTES || files.len() > MOST_SERVERS {
            let most = MOST_BYTES / 1024 / 1024;
            return Err(TraceError::new(0, format!("a log has at most {most} MiB and {MOST_SERVERS} files")));
        }
        let interaction = match (format, &*files) {
            (Some(format), _) => format == Format::Etcd,
            (None, [(_, text)]) => Format::is_interaction_test(text.as_ref()),
            (None, _) => false,
        };
        let etcd = interaction.then(etcd::InteractionTest::default);
        let reader = LogReader { only: format, ..LogReader::default() };
        Ok(Reading { files, file: 0, at: 0, etcd, reader, keeps: false, judge: None })
    }

    /// Also stores the changes, for a replay.
    pub fn to_replay(mut self) -> Reading<T> {
        self.keeps = true;
        self
    }

    /// Sets the name of the server whose lines contain no name, such as a log of a single server.
    pub fn of_server(mut self, name: &str) -> Reading<T> {
        self.reader.home = Some(name.to_string());
        self
    }

    /// Returns the progress in thousandths.
    pub fn progress(&self) -> u64 {
        let size = |files: &[(String, T)]| files.iter().map(|(_, text)| text.as_ref().len() as u64).sum::<u64>();
        let done = size(&self.files[..self.file]) + self.at as u64;
        let read = (done * 800).checked_div(size(&self.files)).unwrap_or(800);
        read + self.judge.as_ref().map_or(0, |judge| judge.progress(&self.reader) / 5)
    }

    /// Reads this number of lines, or checks their facts. Returns true if the check is complete.
    pub fn go_on(&mut self, lines: u64) -> Result<bool, TraceError> {
        if let Some(judge) = &mut self.judge {
            return Ok(judge.go_on(&self.reader, lines));
        }
        if let Some((name, text)) = self.files.get(self.file) {
            if self.at == 0 {
                let paths: Vec<&str> = self.files.iter().map(|(name, _)| &**name).collect();
                self.reader.begin_file(name, server_of_file(name, &paths));
            }
            let text = text.as_ref();
            // Some programs end a line with only a carriage return.
            let end = if text.bytes().take(MOST_LINE).any(|byte| byte == b'\n') { '\n' } else { '\r' };
            for line in text[self.at..].split_inclusive(end).take(usize::try_from(lines).unwrap_or(usize::MAX)) {
                self.at += line.len();
                self.reader.next_line(line, &mut self.etcd).map_err(|error| self.reader.in_file(error))?;
            }
            if self.at == text.len() {
                self.reader.end_file();
                (self.file, self.at) = (self.file + 1, 0);
            }
        }
        if self.file == self.files.len() {
            if let Some(etcd) = &mut self.etcd {
                etcd.end(&mut self.reader);
            }
            self.reader.end()?;
            self.judge = Some(LogCheck::new(self.keeps));
        }
        Ok(false)
    }

    /// Returns the known problems of real servers in the log, the one that explains most first. They are there after the
    /// last line, also if the log is refused because it has nothing to check.
    #[doc(hidden)]
    pub fn sightings(&self) -> &[Sighting] {
        &self.reader.sightings
    }

    /// Returns the result of a complete check, and the changes for a replay if they were stored.
    pub fn end(self) -> Result<(Report, Replay), TraceError> {
        let mut judge = self.judge.unwrap_or_else(|| LogCheck::new(self.keeps));
        judge.go_on(&self.reader, u64::MAX);
        Ok(judge.end(self.reader, self.etcd.is_some()))
    }
}

/// The common state of the readers for all formats.
#[derive(Default)]
pub(crate) struct LogReader {
    names: ServerNames,
    facts: Vec<Fact>,
    /// The facts with which another cluster starts, in order and each once. They are complete after the last line.
    borders: Vec<usize>,
    /// The Raft groups and lines at which another cluster may start.
    possible: Vec<(u32, u64)>,
    /// The Raft groups by name. Group 0 has no name.
    groups: BTreeMap<String, u32>,
    /// The groups that are all servers of a program, such as Consul.
    programs: BTreeSet<u32>,
    /// The Raft group and the run of the current line.
    group: u32,
    run: u32,
    /// The number of the current line.
    number: u64,
    /// The number of lines without facts.
    passed: u64,
    /// The number of facts for each format.
    events: BTreeMap<Format, u64>,
    /// The format, if the caller chose one.
    only: Option<Format>,
    /// The addresses of each program with hashicorp/raft, by its writer and its Raft group.
    addresses: BTreeMap<(usize, u32), hashicorp::OwnAddress>,
    /// True if the last line announces a stop without a time stamp, so that it takes that of this line.
    has_undated_stop: bool,
    /// The server whose lines contain no name.
    home: Option<String>,
    /// The programs that wrote the log, and the one of the current line.
    origins: Vec<LogWriter>,
    by_prefix: BTreeMap<(usize, String), usize>,
    origin: usize,
    /// The job of a continuous integration.
    job: Option<String>,
    /// The time stamp in a field of the current object.
    stamped: Option<time_stamps::TimeStamp>,
    /// The servers that belong to one cluster.
    peers: Peers,
    /// The files with their clocks.
    sources: Vec<LogFile>,
    clocks: Vec<Clock>,
    /// For several servers, the file and line for each line of the merged log.
    places: Vec<(usize, u64)>,
    /// True if a line looks like a log line of a real server, and the lines about problems of such a server.
    is_server: bool,
    signals: Vec<Signal>,
    phrases: Phrases,
    evidence: LogEvidence,
    sightings: Vec<Sighting>,
    timers: timers::LoggedTimers,
    /// The term of the last candidacy of each server.
    candidates: BTreeMap<(u32, String), Term>,
    /// The delimiter and the columns of a table.
    table: Option<(char, Vec<String>)>,
    /// An object that continues on the next lines, and the line of its start.
    open: Option<(u64, String)>,
    /// The first line that is cut.
    cut: Option<u64>,
    /// The number of lines about an event without a server or a term, and the first of them.
    no_server: (u64, u64),
    no_term: (u64, u64),
    /// The first lines that could not be read.
    unknown: Vec<(u64, String)>,
    /// The number of lines of test runners.
    tests: u64,
    test: Option<String>,
    parallel: Option<u64>,
    /// The lines on which another run can begin.
    headings: Vec<u64>,
    /// The words in brackets before the server, on the lines about a leader.
    labels: BTreeMap<u64, String>,
    /// True if the log has too many servers.
    crowded: bool,
    journal: Journal,
    /// The servers with facts about their logs.
    logged: BTreeSet<ServerId>,
    /// For Maelstrom: whether the log contains sent messages, the terms of vote requests, and the started nodes.
    has_sent: bool,
    asked: BTreeMap<(String, u64), Term>,
    begun: BTreeSet<String>,
}

/// A program that wrote lines of the log.
#[derive(Debug, Default)]
pub(crate) struct LogWriter {
    source: usize,
    /// The prefix of its lines: the name of a container, a pod or a host.
    prefix: Option<String>,
    /// The name that the program gives itself.
    name: Option<String>,
    /// The time of its last fact, if it has one.
    now: Option<Moment>,
    /// True if it has named its timers before its first fact.
    has_timers: bool,
    /// The Raft groups of NATS that it has led since its start, each with its name there.
    led: BTreeSet<(u32, String)>,
}

/// A file of a log.
#[derive(Debug, Default)]
struct LogFile {
    name: String,
    /// The server that the file is named after.
    server: String,
    /// The number of lines in the previous files.
    before: u64,
    /// The time of the last line with a time stamp.
    now: Moment,
    /// The true time of that line is up to so many microseconds later.
    slack: i64,
    /// The precision in microseconds of the coarsest time stamp of a fact.
    exact: i64,
    /// True if a line has a fact.
    is_understood: bool,
    /// The number of time stamps on the first line, and on all others with facts.
    stamps: [u64; 2],
    /// True if it has the logs of several servers one after another.
    has_parts: bool,
    /// The times that facts got because their own time stamps go back, each with the first such line.
    setbacks: BTreeMap<Moment, u64>,
    /// True if the last line has no end.
    is_open: bool,
}

impl LogReader {
    fn begin_file(&mut self, name: &str, server: &str) {
        let (name, server) = (name.to_string(), server.to_string());
        self.home = (!name.is_empty()).then(|| server.clone()).or(self.home.take());
        self.sources.push(LogFile { name, server, before: self.number, exact: 1, ..LogFile::default() });
        self.set_writer(None);
    }

    /// Sets the program that wrote the current line, by the prefix of the line.
    fn set_writer(&mut self, prefix: Option<String>) {
        let source = self.sources.len().saturating_sub(1);
        if self.origins.get(self.origin).is_some_and(|now| now.source == source && now.prefix == prefix) {
            return;
        }
        let next = self.origins.len();
        let key = (source, prefix.clone().unwrap_or_default());
        self.origin = *self.by_prefix.entry(key).or_insert(next);
        if self.origin == next {
            self.origins.push(LogWriter { source, prefix, ..LogWriter::default() });
        }
    }

    fn end_file(&mut self) {
        if let Some((number, _)) = self.open.take() {
            self.cut.get_or_insert(number);
            self.passed += 1;
        }
        (self.table, self.has_undated_stop) = (None, false);
    }

    fn next_line(&mut self, line: &str, etcd: &mut Option<etcd::InteractionTest>) -> Result<(), TraceError> {
        self.number += 1;
        if self.number > MOST_LINES {
            return Err(self.error(format!("a log has at most {MOST_LINES} lines")));
        }
        let (facts, signals) = (self.facts.len(), self.signals.len() - usize::from(self.has_undated_stop));
        self.stamped = None;
        match etcd {
            Some(etcd) => etcd.read(line, self)?,
            None => self.line(line, 0)?,
        }
        if (facts, signals) != (self.facts.len(), self.signals.len()) {
            self.stamp(line, facts, signals);
        }
        let stops =
            self.signals.last().is_some_and(|last| last.line == self.number && last.problem.sign == Sign::Stops);
        self.has_undated_stop = stops && self.stamped.or(time_stamps::stamp(line)).is_none();
        Ok(())
    }

    /// Returns an error with the number of the line in its file.
    fn in_file(&self, error: TraceError) -> TraceError {
        let before = self.sources.last().map_or(0, |source| source.before);
        TraceError { line: error.line.saturating_sub(before), file: self.sources.len().saturating_sub(1), ..error }
    }

    /// Returns the name of a line: its number, with its file if there are several.
    fn shown(&self, number: u64) -> Text {
        let [first, _, ..] = &*self.sources else { return number.into() };
        let source = self.sources.iter().rfind(|source| source.before < number).unwrap_or(first);
        text!("{line} of {file}", line = number - source.before, file = Text::verbatim(&source.name))
    }

    /// Uses the name of the container or file for a server that has a number such as `8e9e05c52164694d`.
    fn name_by_origin(&mut self) {
        let several = self.sources.len() > 1;
        let file = |program: &LogWriter| self.sources[program.source].server.clone();
        let name = |program: &LogWriter| program.prefix.clone().or_else(|| several.then(|| file(program)));
        let names: Vec<Option<String>> = self.origins.iter().map(name).collect();
        let mut own: BTreeMap<usize, BTreeSet<ServerId>> = BTreeMap::new();
        let tells = |fact: &&Fact| fact.basis.is_in_order() && !matches!(fact.event, Event::Mentions(_));
        for fact in self.facts.iter().filter(tells) {
            own.entry(fact.origin).or_default().insert(fact.server);
        }
        for (origin, servers) in own {
            let Some(name) = &names[origin] else { continue };
            let is_only = names.iter().filter(|other| *other == &names[origin]).count() == 1;
            if let (true, [server]) = (is_only, &*servers.into_iter().collect::<Vec<_>>()) {
                let id = self.names.name(*server).to_string();
                if id.len() > 8 && id.bytes().all(|byte| byte.is_ascii_hexdigit()) {
                    self.names.rename(&id, name);
                }
            }
        }
    }

    /// Returns the prefix of the current line.
    fn prefix(&self) -> Option<String> {
        self.origins.get(self.origin)?.prefix.clone()
    }

    /// Records the server whose lines contain no name.
    fn set_home(&mut self, name: &str) {
        if let Some(program) = self.origins.get_mut(self.origin) {
            program.name = Some(name.to_string());
            if let Some(prefix) = program.prefix.clone() {
                self.names.join(name, &prefix);
            }
        }
    }

    /// Records a candidacy in a term.
    fn record_candidacy(&mut self, name: &str, term: Term) {
        self.candidates.insert((self.group, name.to_string()), term);
    }

    /// Returns the term of a server's last candidacy, in which it can win.
    fn candidacy_term(&self, name: &str) -> Option<Term> {
        self.candidates.get(&(self.group, name.to_string())).copied().filter(|term| *term > Term(0))
    }

    fn error(&self, what: impl Into<String>) -> TraceError {
        TraceError::new(self.number, what)
    }

    fn wants(&self, format: Format) -> bool {
        self.only.is_none_or(|only| only == format || only == Format::Dslogs && format == Format::Text)
    }

    /// Returns the format with the most facts.
    fn format(&self) -> Option<Format> {
        self.events.iter().max_by_key(|(_, count)| **count).map(|(format, _)| *format)
    }

    /// Reads a line, or the line that is wrapped in it.
    fn line(&mut self, raw: &str, depth: usize) -> Result<(), TraceError> {
        let line = &*tidy(raw);
        let origin = origin::split(line);
        let line = origin.line;
        if depth == 0 || origin.name.is_some() {
            self.set_writer(origin.name);
        }
        if let Some(job) = origin.job.filter(|job| self.job.as_deref() != Some(job)) {
            self.job = Some(job.to_string());
            self.begin_cluster();
        }
        if depth == 0 {
            self.group = 0;
            // The logs of real servers have other keys first.
            if !line.starts_with("{\"server\":") {
                signals::read(line, self);
            }
        }
        if let Some((number, open)) = self.open.take()
            && self.continues(number, open, line)?
        {
            return Ok(());
        }
        if line.is_empty() {
            return Ok(());
        }
        let is_object = line.starts_with('{');
        if !is_object && runner::is_parallel(line) {
            self.parallel.get_or_insert(self.number);
        }
        if !is_object && runner::is_border(line) {
            self.begin_cluster();
            (self.passed, self.tests) = (self.passed + 1, self.tests + 1);
            return Ok(());
        }
        if !is_object && let Some(label) = groups::label(line) {
            self.labels.insert(self.number, label.into());
        }
        if self.is_understood(line, depth)? {
            return Ok(());
        }
        if self.open.is_none() && depth == 0 {
            if !is_object && runner::may_begin(line) {
                self.headings.push(self.number);
            }
            self.passed += 1;
            if self.unknown.len() < EXAMPLES {
                self.unknown.push((self.number, raft_sim_scenario::characters::shown(line)));
            }
        }
        Ok(())
    }

    fn is_understood(&mut self, line: &str, depth: usize) -> Result<bool, TraceError> {
        if self.wants(Format::Lines) {
            if let Some(table) = self.table.take() {
                let said = lines::row(line, &table, self)?;
                self.table = Some(table);
                return Ok(said && self.count_fact(Format::Lines));
            }
            if self.facts.is_empty() && !line.contains('{') {
                self.table = lines::columns(line);
                if self.table.is_some() {
                    return Ok(true);
                }
            }
        }
        if self.objects(line, depth)? {
            return Ok(true);
        }
        if self.open.is_some() {
            return Ok(false);
        }
        Ok(self.sentence(line).is_some_and(|format| self.count_fact(format)))
    }

    /// Reads a sentence of a program: a line, or the message of an object with its fields. Returns the format if it
    /// contains a fact.
    fn sentence(&mut self, line: &str) -> Option<Format> {
        if !text::may_tell(line) {
            return None;
        }
        if self.is_server && self.wants(Format::Hashicorp) && hashicorp::read(line, self) {
            return Some(Format::Hashicorp);
        }
        if self.is_server && self.wants(Format::Nats) && nats::read(line, self) {
            return Some(Format::Nats);
        }
        // etcd has one Raft group, and its lines about members and clusters are no sentences about votes.
        if self.wants(Format::EtcdServer) && records::is_of_server(line) {
            return records::read(line, self).then_some(Format::EtcdServer);
        }
        let grouped = groups::find(line);
        if let Some(grouped) = &grouped {
            self.set_group(&grouped.name);
        }
        let line = grouped.as_ref().map_or(line, |grouped| &grouped.line);
        if self.wants(Format::EtcdServer) && records::read(line, self) {
            return Some(Format::EtcdServer);
        }
        // TiKV names the replica, and not the server.
        let reads = self.wants(Format::Text) && !line.contains("[raft_id=") && text::read(line, self);
        reads.then(|| if text::is_dslog(line) { Format::Dslogs } else { Format::Text })
    }

    fn count_fact(&mut self, format: Format) -> bool {
        *self.events.entry(format).or_default() += 1;
        true
    }

    /// Reads the objects of a line. Returns true if one contains a fact.
    fn objects(&mut self, line: &str, depth: usize) -> Result<bool, TraceError> {
        let (mut rest, mut said, mut tries) = (line, false, 0);
        while let Some(start) = rest.find('{').filter(|_| tries < MOST_OBJECTS) {
            let (before, object) = rest.split_at(start);
            match Value::first(object) {
                Ok((value, behind)) => {
                    let understood = self.object(&value, before, depth)?;
                    said |= understood;
                    // A list of objects can have any length.
                    tries += usize::from(!understood);
                    rest = behind;
                }
                Err(at) => {
                    let inside = object[1..].trim_start();
                    let alone = before.trim_start_matches(['[', ' ', ',']).is_empty();
                    if at >= object.len() && alone && (inside.is_empty() || inside.starts_with(['"', '\''])) {
                        if object.len() < MOST_LINE {
                            self.open = Some((self.number, object.to_string()));
                        }
                        return Ok(said);
                    }
                    tries += 1;
                    rest = &object[1..];
                }
            }
        }
        Ok(said)
    }

    /// Joins the lines of an object. Returns true if the line belongs to the open object.
    fn continues(&mut self, number: u64, mut open: String, line: &str) -> Result<bool, TraceError> {
        let one_a_line = open.len() > 2 && line.starts_with('{') && !open.ends_with([',', ':', '[']);
        if !one_a_line && !line.is_empty() && open.len() + line.len() < MOST_LINE {
            open.push_str(line);
            match Value::first(&open) {
                Ok((value, _)) => {
                    let now = core::mem::replace(&mut self.number, number);
                    let read = self.object(&value, "", 0);
                    self.number = now;
                    self.passed += u64::from(!read?);
                    return Ok(true);
                }
                Err(at) if at >= open.len() => {
                    self.open = Some((number, open));
                    return Ok(true);
                }
                Err(_) => {}
            }
        }
        self.cut.get_or_insert(number);
        self.passed += 1;
        Ok(false)
    }

    /// Reads an object. Returns true if it contains a fact.
    fn object(&mut self, value: &Value<'_>, before: &str, depth: usize) -> Result<bool, TraceError> {
        if self.wants(Format::Lines) && lines::fits(value) {
            return Ok(lines::read(value, self)? && self.count_fact(Format::Lines));
        }
        if self.wants(Format::Maelstrom) && maelstrom::fits(value) {
            return Ok(maelstrom::read(value, before, self) && self.count_fact(Format::Maelstrom));
        }
        if let Some(test) = runner::test_of(value)
            && self.test.as_deref() != Some(test)
        {
            self.test = Some(test.to_string());
            self.begin_cluster();
        }
        // Test runners and containers put a line of text into an object.
        let wrapped = ["Output", "log", "line", "MESSAGE", "textPayload"].iter().find_map(|name| value.field(name));
        if let Some(Value::Text(line)) = wrapped
            && depth < 2
        {
            let before = self.facts.len();
            let time = value.field("__REALTIME_TIMESTAMP").and_then(Value::text);
            self.stamped = time.and_then(|time| time_stamps::of_journal(&time)).or(self.stamped);
            if let Some(name) = origin::of_object(value) {
                self.set_writer(Some(name));
            }
            self.line(line, depth + 1)?;
            return Ok(self.facts.len() > before);
        }
        let sentence = records::sentence(value);
        Ok(sentence.and_then(|sentence| self.sentence(&tidy(&sentence))).is_some_and(|format| self.count_fact(format)))
    }

    /// Completes the log after the last line.
    fn end(&mut self) -> Result<(), TraceError> {
        if !self.facts.iter().any(Fact::tells) {
            self.sightings = sightings::all(self);
            return Err(TraceError::new(0, report::nothing(self)));
        }
        self.drop_cut_lines();
        let mut servers = BTreeSet::new();
        for fact in self.facts.iter().filter(|fact| !matches!(fact.event, Event::Mentions(_))) {
            servers.insert(fact.server);
            servers.extend(if let Event::Vote(_, to) = fact.event { Some(to) } else { None });
        }
        self.name_by_origin();
        // A program under test has refused connections on purpose.
        if self.is_server || self.format() == Some(Format::EtcdServer) {
            self.sightings = sightings::all(self);
        }
        self.names.keep(&servers);
        if self.sources.len() > 1 || self.sources.iter().any(|source| source.has_parts) {
            self.merge();
        }
        self.signals.sort_by_key(|signal| signal.at);
        if !self.groups.is_empty() {
            self.sort_by_group();
        }
        let begins = |pair: &[Fact]| (pair[0].group, pair[0].run) != (pair[1].group, pair[1].run);
        self.borders = (1..).zip(self.facts.windows(2)).filter(|(_, pair)| begins(pair)).map(|(at, _)| at).collect();
        let possible = clusters::find_unmarked(&self.facts, &mut self.borders);
        self.possible = possible.into_iter().map(|at| (self.facts[at].group, self.facts[at].line)).collect();
        Ok(())
    }

    /// Removes the facts of the first and the last line of a file if the rest of the line can change them: `T1` can be the
    /// start of `T12`.
    fn drop_cut_lines(&mut self) {
        let terms: BTreeSet<u64> = self.facts.iter().map(|fact| fact.term().0).collect();
        let next = terms.last().map_or(0, |term| term + 1);
        let starts = |short: &str, long: &str| {
            long.strip_prefix(short).is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
        };
        let is_short = |fact: &Fact| {
            let term = fact.term().0.to_string();
            let to = if let Event::Vote(_, to) = fact.event { to } else { fact.server };
            let mut names = [fact.server, to].into_iter().map(|server| self.names.name(server));
            terms.iter().chain([&next]).any(|other| starts(&term, &other.to_string()))
                || names.any(|name| self.names.ids().any(|other| starts(name, self.names.name(other))))
        };
        let ends = self.sources.iter().skip(1).map(|source| source.before).chain([self.number]);
        let mut cut = BTreeSet::new();
        for (source, end) in self.sources.iter().zip(ends) {
            if source.stamps[0] == 0 && source.stamps[1] > 1 {
                cut.insert(source.before + 1);
            }
            if source.is_open && self.facts.iter().rev().take_while(|fact| fact.line == end).any(is_short) {
                cut.insert(end);
            }
        }
        let facts = self.facts.len();
        self.facts.retain(|fact| !cut.contains(&fact.line));
        if self.facts.len() < facts {
            self.cut = self.cut.or(cut.first().copied());
        }
    }

    /// Sorts the facts by Raft group. The group with the most lines comes first.
    fn sort_by_group(&mut self) {
        let mut sizes: BTreeMap<u32, usize> = BTreeMap::new();
        self.facts.iter().for_each(|fact| *sizes.entry(fact.group).or_default() += 1);
        self.facts.sort_by_key(|fact| (Reverse(sizes[&fact.group]), fact.group));
    }

    /// Marks the start of another cluster.
    fn begin_cluster(&mut self) {
        self.run += 1;
    }

    /// Sets the Raft group of the line.
    fn set_group(&mut self, name: &str) {
        let next = self.groups.len() as u32 + 1;
        self.group = self.groups.get(name).copied().unwrap_or_else(|| {
            self.groups.insert(name.to_string(), next);
            next
        });
    }

    /// Sets the program that writes the line as its Raft group.
    fn set_program(&mut self, name: &str) {
        self.set_group(name);
        self.programs.insert(self.group);
    }

    /// Records the start of a node. A second start means another run.
    fn starts(&mut self, node: &str) -> bool {
        if !self.begun.insert(node.to_string()) {
            self.begun = BTreeSet::from([node.to_string()]);
            self.begin_cluster();
        }
        false
    }

    /// Returns the server whose lines contain no name: by its own words, by the prefix of the line, or by the file.
    fn home(&self) -> Option<&str> {
        let program = self.origins.get(self.origin);
        let named = program.and_then(|program| program.name.as_deref().or(program.prefix.as_deref()));
        named.or(self.home.as_deref())
    }

    /// Returns true if two servers belong to one cluster: a line connects them, or their names are alike. The second value
    /// of each is the program that wrote its line.
    fn are_in_one_cluster(&self, group: u32, first: (ServerId, usize), second: (ServerId, usize)) -> bool {
        let prefix = |program: usize| self.origins.get(program).and_then(|program| program.prefix.as_deref());
        let alike = || match (prefix(first.1), prefix(second.1)) {
            (Some(first), Some(second)) => names::unnumbered(first) == names::unnumbered(second),
            _ => true,
        };
        // The servers of a test run in one program.
        let are_ids = || [first.0, second.0].iter().any(|server| names::stem(self.names.name(*server)).is_none());
        let one_program = || first.1 == second.1 && !self.is_server && !are_ids();
        // Two clusters can run the same program. They seldom have the same regions or queues.
        let one_group = || group != 0 && !self.programs.contains(&group);
        let one_family = || !self.names.are_apart(first.0, second.0);
        let look_alike = || {
            one_program() && one_family()
                || alike() && (one_group() || self.names.are_alike(first.0, second.0) && one_family())
        };
        self.peers.are_joined(group, first.0, second.0) || !self.evidence.has_several_clusters() && look_alike()
    }

    /// Records that a line connects two servers.
    fn join_peers(&mut self, first: &str, second: &str) {
        if let (Some(first), Some(second)) = (self.server(first), self.server(second)) {
            self.peers.join(self.group, first, second);
        }
    }

    fn lacks(&mut self, what: Lacks) {
        if self.is_server {
            return;
        }
        let lines = match what {
            Lacks::Server => &mut self.no_server,
            Lacks::Term => &mut self.no_term,
        };
        *lines = (lines.0 + 1, if lines.0 == 0 { self.number } else { lines.1 });
    }

    /// Returns the server with a name; `None` if there are too many servers.
    fn server(&mut self, name: &str) -> Option<ServerId> {
        let known = self.names.find(name);
        self.crowded |= known.is_none();
        known
    }

    fn server_or_error(&mut self, name: &str) -> Result<ServerId, TraceError> {
        self.server(name).ok_or_else(|| self.error(format!("more than {MOST_SERVERS} servers")))
    }

    fn record(&mut self, server: ServerId, event: Event, basis: Basis) {
        if matches!(event, Event::Append(..) | Event::Snapshot(_)) {
            self.logged.insert(server);
        }
        match event {
            Event::Vote(_, to) => self.peers.join(self.group, server, to),
            // The format of this project is for one cluster.
            _ if basis == Basis::Said => self.peers.join_all(self.group, server),
            _ => {}
        }
        let (line, group, run, origin) = (self.number, self.group, self.run, self.origin);
        self.facts.push(Fact {
            line,
            server,
            event,
            basis,
            group,
            run,
            at: Moment::default(),
            slack: 0,
            source: 0,
            origin,
        });
    }

    /// Returns true if an earlier line contains a fact about a server.
    fn is_told_of(&mut self, name: &str) -> bool {
        let server = self.server(name);
        self.facts.iter().rev().take(1_000).any(|fact| Some(fact.server) == server && fact.term() > Term(0))
    }

    /// Records an event of a server. Returns false if this is not possible.
    fn tell(&mut self, name: &str, event: Event, basis: Basis) -> bool {
        let is_too_high = matches!(&event, Event::Term(term) | Event::Vote(term, _) | Event::Leads(Some(term)) | Event::Mentions(term) if term.0 > MOST_NUMBER);
        let server = self.server(name).filter(|_| !is_too_high);
        if let Some(server) = server {
            self.record(server, event, basis);
        }
        server.is_some()
    }

    /// Records the vote of a server for a candidate. Returns false if this is not possible.
    fn tell_vote(&mut self, voter: &str, term: Term, candidate: &str, basis: Basis) -> bool {
        self.server(candidate).is_some_and(|to| self.tell(voter, Event::Vote(term, to), basis))
    }

    /// Records an event of a server that may not be on its disk yet.
    fn tell_early(&mut self, name: &str, event: Event) -> bool {
        self.tell(name, event, Basis::Early)
    }

    /// Returns a valid term or index.
    fn number(&self, what: &str, number: u64) -> Result<u64, TraceError> {
        if number <= MOST_NUMBER {
            return Ok(number);
        }
        Err(self.error(format!("the {what} {number} is more than {MOST_NUMBER}")))
    }
}

/// Returns `node-1` for `logs/node-1.log`.
fn file_stem(path: &str) -> &str {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    name.split_once('.').map_or(name, |(stem, _)| stem)
}

/// Returns the server of a file: `node-1` for `logs/node-1.log`, and `s1` for `s1/raft.log` beside `s2/raft.log`.
fn server_of_file<'a>(path: &'a str, all: &[&str]) -> &'a str {
    let folders = |path: &'a str| path.rsplit(['/', '\\']).skip(1);
    let others: Vec<&str> =
        all.iter().copied().filter(|other| *other != path && file_stem(other) == file_stem(path)).collect();
    let differs = |(place, folder): &(usize, &str)| {
        others.iter().any(|other| other.rsplit(['/', '\\']).nth(place + 1) != Some(*folder))
    };
    let own = folders(path).enumerate().find(differs).map(|(_, folder)| folder);
    own.filter(|folder| !folder.is_empty() && !folder.starts_with('.')).unwrap_or_else(|| file_stem(path))
}
