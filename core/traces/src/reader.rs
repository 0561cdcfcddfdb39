//! The reader that hands each line to its format, and collects the facts.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};

use super::names::ServerNames;
use super::peers::Peers;
use super::problems::Sign;
use super::tidy::tidy;
use super::writers::LogFile;
use super::{
    Basis, Clock, Event, Fact, Format, LogWriter, MOST_LINES, MOST_NUMBER, MOST_SERVERS, Moment, TraceError, etcd,
    groups, hashicorp, lines, maelstrom, nats, origin, records, runner, signals, text, time_stamps,
};

/// The number of stored examples of unknown lines.
const EXAMPLES: usize = 3;

/// The common state of the readers for all formats.
#[derive(Default)]
pub(crate) struct LogReader {
    pub names: ServerNames,
    pub facts: Vec<Fact>,
    /// The facts with which another cluster starts, in order and each once. They are complete after the last line.
    pub borders: Vec<usize>,
    /// The Raft groups and lines at which another cluster may start.
    pub possible: Vec<(u32, u64)>,
    /// The Raft groups by name. Group 0 has no name.
    pub groups: BTreeMap<String, u32>,
    /// The groups that are all servers of a program, such as Consul.
    pub programs: BTreeSet<u32>,
    /// The Raft group and the run of the current line.
    pub group: u32,
    pub run: u32,
    /// The number of the current line.
    pub number: u64,
    /// The number of lines without facts.
    pub passed: u64,
    /// The number of facts for each format.
    pub events: BTreeMap<Format, u64>,
    /// The format, if the caller chose one.
    pub only: Option<Format>,
    /// The server whose lines contain no name.
    pub home: Option<String>,
    /// The programs that wrote the log, and the one of the current line.
    pub origins: Vec<LogWriter>,
    pub by_prefix: BTreeMap<(usize, String), usize>,
    pub origin: usize,
    /// The time stamp in a field of the current object.
    pub stamped: Option<time_stamps::TimeStamp>,
    /// The servers that belong to one cluster.
    pub peers: Peers,
    /// The files with their clocks.
    pub sources: Vec<LogFile>,
    pub clocks: Vec<Clock>,
    /// For several servers, the file and line for each line of the merged log.
    pub places: Vec<(usize, u64)>,
    /// An object that continues on the next lines, and the line of its start.
    pub open: Option<(u64, String)>,
    /// The first line that is cut.
    pub cut: Option<u64>,
    /// The first lines that could not be read.
    pub unknown: Vec<(u64, String)>,
    /// True if the log has too many servers.
    pub crowded: bool,
    /// The servers with facts about their logs.
    pub logged: BTreeSet<ServerId>,
    // Each format keeps its own state between lines.
    pub lines: lines::LinesState,
    pub maelstrom: maelstrom::MaelstromState,
    pub runner: runner::RunnerState,
    pub text: text::TextState,
    pub hashicorp: hashicorp::HashicorpState,
    pub server_log: signals::ServerLogState,
}

impl LogReader {
    pub(crate) fn next_line(&mut self, line: &str, etcd: &mut Option<etcd::InteractionTest>) -> Result<(), TraceError> {
        self.number += 1;
        if self.number > MOST_LINES {
            return Err(self.error(format!("a log has at most {MOST_LINES} lines")));
        }
        let (facts, signals) =
            (self.facts.len(), self.server_log.signals.len() - usize::from(self.server_log.has_undated_stop));
        self.stamped = None;
        match etcd {
            Some(etcd) => etcd.read(line, self)?,
            None => self.line(line, 0)?,
        }
        if (facts, signals) != (self.facts.len(), self.server_log.signals.len()) {
            self.stamp(line, facts, signals);
        }
        let stops = self
            .server_log
            .signals
            .last()
            .is_some_and(|last| last.line == self.number && last.problem.sign == Sign::Stops);
        self.server_log.has_undated_stop = stops && self.stamped.or(time_stamps::stamp(line)).is_none();
        Ok(())
    }

    /// Records a candidacy in a term.
    pub(crate) fn record_candidacy(&mut self, name: &str, term: Term) {
        self.server_log.candidates.insert((self.group, name.to_string()), term);
    }

    /// Returns the term of a server's last candidacy, in which it can win.
    pub(crate) fn candidacy_term(&self, name: &str) -> Option<Term> {
        self.server_log.candidates.get(&(self.group, name.to_string())).copied().filter(|term| *term > Term(0))
    }

    pub(crate) fn error(&self, what: impl Into<String>) -> TraceError {
        TraceError::new(self.number, what)
    }

    pub(crate) fn wants(&self, format: Format) -> bool {
        self.only.is_none_or(|only| only == format || only == Format::Dslogs && format == Format::Text)
    }

    /// Returns the format with the most facts.
    pub(crate) fn format(&self) -> Option<Format> {
        self.events.iter().max_by_key(|(_, count)| **count).map(|(format, _)| *format)
    }

    /// Reads a line, or the line that is wrapped in it.
    pub(crate) fn line(&mut self, raw: &str, depth: usize) -> Result<(), TraceError> {
        let line = &*tidy(raw);
        let origin = origin::split(line);
        let line = origin.line;
        if depth == 0 || origin.name.is_some() {
            self.set_writer(origin.name);
        }
        if let Some(job) = origin.job.filter(|job| self.runner.job.as_deref() != Some(job)) {
            self.runner.job = Some(job.to_string());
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
            self.runner.parallel.get_or_insert(self.number);
        }
        if !is_object && runner::is_border(line) {
            self.begin_cluster();
            (self.passed, self.runner.tests) = (self.passed + 1, self.runner.tests + 1);
            return Ok(());
        }
        if !is_object && let Some(label) = groups::label(line) {
            self.text.labels.insert(self.number, label.into());
        }
        if self.is_understood(line, depth)? {
            return Ok(());
        }
        if self.open.is_none() && depth == 0 {
            if !is_object && runner::may_begin(line) {
                self.runner.headings.push(self.number);
            }
            self.passed += 1;
            if self.unknown.len() < EXAMPLES {
                self.unknown.push((self.number, raft_sim_scenario::characters::shown(line)));
            }
        }
        Ok(())
    }

    pub(crate) fn is_understood(&mut self, line: &str, depth: usize) -> Result<bool, TraceError> {
        if self.wants(Format::Lines) {
            if let Some(table) = self.lines.table.take() {
                let said = lines::row(line, &table, self)?;
                self.lines.table = Some(table);
                return Ok(said && self.count_fact(Format::Lines));
            }
            if self.facts.is_empty() && !line.contains('{') {
                self.lines.table = lines::columns(line);
                if self.lines.table.is_some() {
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
    pub(crate) fn sentence(&mut self, line: &str) -> Option<Format> {
        if !text::may_have_fact(line) {
            return None;
        }
        if self.server_log.is_server && self.wants(Format::Hashicorp) && hashicorp::read(line, self) {
            return Some(Format::Hashicorp);
        }
        if self.server_log.is_server && self.wants(Format::Nats) && nats::read(line, self) {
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

    pub(crate) fn count_fact(&mut self, format: Format) -> bool {
        *self.events.entry(format).or_default() += 1;
        true
    }

    /// Marks the start of another cluster.
    pub(crate) fn begin_cluster(&mut self) {
        self.run += 1;
    }

    /// Sets the Raft group of the line.
    pub(crate) fn set_group(&mut self, name: &str) {
        let next = self.groups.len() as u32 + 1;
        self.group = self.groups.get(name).copied().unwrap_or_else(|| {
            self.groups.insert(name.to_string(), next);
            next
        });
    }

    /// Sets the program that writes the line as its Raft group.
    pub(crate) fn set_program(&mut self, name: &str) {
        self.set_group(name);
        self.programs.insert(self.group);
    }

    /// Records that a line connects two servers.
    pub(crate) fn join_peers(&mut self, first: &str, second: &str) {
        if let (Some(first), Some(second)) = (self.server(first), self.server(second)) {
            self.peers.join(self.group, first, second);
        }
    }

    /// Returns the server with a name; `None` if there are too many servers.
    pub(crate) fn server(&mut self, name: &str) -> Option<ServerId> {
        let known = self.names.find(name);
        self.crowded |= known.is_none();
        known
    }

    pub(crate) fn server_or_error(&mut self, name: &str) -> Result<ServerId, TraceError> {
        self.server(name).ok_or_else(|| self.error(format!("more than {MOST_SERVERS} servers")))
    }

    pub(crate) fn record(&mut self, server: ServerId, event: Event, basis: Basis) {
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

    /// Records an event of a server. Returns false if this is not possible.
    pub(crate) fn try_record(&mut self, name: &str, event: Event, basis: Basis) -> bool {
        let is_too_high = matches!(&event, Event::Term(term) | Event::Vote(term, _) | Event::Leads(Some(term)) | Event::Mentions(term) if term.0 > MOST_NUMBER);
        let server = self.server(name).filter(|_| !is_too_high);
        if let Some(server) = server {
            self.record(server, event, basis);
        }
        server.is_some()
    }

    /// Records the vote of a server for a candidate. Returns false if this is not possible.
    pub(crate) fn try_record_vote(&mut self, voter: &str, term: Term, candidate: &str, basis: Basis) -> bool {
        self.server(candidate).is_some_and(|to| self.try_record(voter, Event::Vote(term, to), basis))
    }

    /// Records an event of a server that may not be on its disk yet.
    pub(crate) fn try_record_early(&mut self, name: &str, event: Event) -> bool {
        self.try_record(name, event, Basis::Early)
    }

    /// Returns a valid term or index.
    pub(crate) fn number(&self, what: &str, number: u64) -> Result<u64, TraceError> {
        if number <= MOST_NUMBER {
            return Ok(number);
        }
        Err(self.error(format!("the {what} {number} is more than {MOST_NUMBER}")))
    }
}
