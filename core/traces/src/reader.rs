//! The reader that hands each line to its format, and collects the facts.
//!
//! A line loses the prefix of its log collector, and is then tried as a line of a test runner, a row of a table,
//! objects, and a sentence. Its *writer* is the program that printed it, and its *run* the test that it belongs to.
//! Lines count from 1 through all *parts* (see [`crate::order`]), until [`LogReader::merge`]
//! numbers them in the order of time.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};

use super::facts::NO_GROUP;
use super::names::ServerNames;
use super::objects::OpenObject;
use super::order::Line;
use super::peers::Peers;
use super::problems::Sign;
use super::tidy::tidy;
use super::writers::{LogFile, LogPart, Origin};
use super::{
    Basis, Clock, Event, Fact, Format, LogWriter, MOST_NUMBER, MOST_SERVERS, Moment, TraceError, docker, etcd, groups,
    hashicorp, lines, maelstrom, nats, prefixes, records, runner, signals, text, time_stamps,
};

const MAX_UNKNOWN_EXAMPLES: usize = 3;

/// The common state of the readers for all formats.
#[derive(Default)]
pub(crate) struct LogReader {
    pub chosen_format: Option<Format>,
    /// The server of the lines that name none, according to the caller or the name of the file.
    pub default_server: Option<String>,

    // The current line.
    pub line_number: u64,
    /// Each line starts with [`NO_GROUP`]. Its format must set the group before it records a fact.
    pub group: u32,
    /// The number of lines so far that mark the start of another cluster, such as the start of a test.
    pub run: u32,
    /// An index into `writers`.
    pub writer: usize,
    /// The time stamp of the object in which the line is wrapped.
    pub object_stamp: Option<time_stamps::TimeStamp>,
    pub open_object: Option<OpenObject>,

    // The content of the lines so far.
    pub facts: Vec<Fact>,
    pub names: ServerNames,
    /// The servers that belong to one cluster.
    pub peers: Peers,
    pub servers_with_entries: BTreeSet<ServerId>,
    /// The numbers of the Raft groups, from 1.
    pub groups: BTreeMap<String, u32>,
    /// The groups that are only named after a program, such as Consul. Unrelated clusters can share such a name.
    pub programs: BTreeSet<u32>,
    pub files: Vec<LogFile>,
    pub parts: Vec<LogPart>,
    /// The origin of each line, including the current one.
    pub origins: Vec<Origin>,
    pub writers: Vec<LogWriter>,
    /// The writer of each part and prefix, which can be empty.
    pub writers_by_prefix: BTreeMap<(usize, String), usize>,

    // The counts and examples for the report.
    /// The number of lines and objects with facts in each format.
    pub events: BTreeMap<Format, u64>,
    pub skipped_lines: u64,
    pub first_cut_line: Option<u64>,
    pub first_unread_date: Option<u64>,
    /// The first lines that could not be read, with their numbers.
    pub unknown_examples: Vec<(u64, String)>,
    pub has_too_many_servers: bool,
    /// True if each time that the table of leaders can show is UTC, according to its line. `None` without such times.
    pub are_times_utc: Option<bool>,

    // `end` fills these after the last line.
    /// The indexes of the facts with which another cluster starts, in order and each once.
    pub borders: Vec<usize>,
    /// The Raft groups and lines at which another cluster may start.
    pub possible_borders: Vec<(u32, u64)>,
    /// The clock of each part, and the part with which they are compared, if the log was merged.
    pub clocks: Vec<Clock>,
    pub reference_clock: usize,
    /// The origin of each line by its new number, if the log was merged.
    pub merged_lines: Vec<Origin>,

    // Each format keeps its own state between lines.
    pub lines: lines::LinesState,
    pub maelstrom: maelstrom::MaelstromState,
    pub runner: runner::RunnerState,
    pub text: text::TextState,
    pub hashicorp: hashicorp::HashicorpState,
    pub server_log: signals::ServerLogState,
}

impl LogReader {
    /// Reads the next line, with its line end, of the part that [`Self::begin_part`] has begun.
    pub(crate) fn next_line(
        &mut self,
        scanned: &Line,
        line: &str,
        etcd: &mut Option<etcd::InteractionTest>,
    ) -> Result<(), TraceError> {
        self.line_number += 1;
        self.origins.push((scanned.file as usize, scanned.number.into()));

        // A signal is a line that names a known problem. Only lines with a fact or a signal get a time.
        let first_fact = self.facts.len();
        // A stop without a time stamp on the previous line gets the time of this line.
        let first_signal = self.server_log.signals.len() - usize::from(self.server_log.has_undated_stop);
        self.object_stamp = if scanned.needs_docker_time { docker::time(line) } else { None };
        match etcd {
            Some(etcd) => etcd.read(line, self)?,
            None => self.read_line(line, 0)?,
        }
        if self.facts.len() > first_fact || self.server_log.signals.len() > first_signal {
            self.stamp(line, first_fact, first_signal);
        }

        let last_signal = self.server_log.signals.last();
        let is_stop = last_signal.is_some_and(|last| last.line == self.line_number && last.problem.sign == Sign::Stops);
        self.server_log.has_undated_stop = is_stop && self.object_stamp.or(time_stamps::stamp(&tidy(line))).is_none();
        self.follow_shutdown(scanned.at, is_stop);
        Ok(())
    }

    /// Reads only the facts of a line, for a first look at a log. Its errors wait for the real pass.
    pub(crate) fn skim(&mut self, line: &str) {
        self.group = NO_GROUP;
        _ = self.read_line(line, 1);
    }

    pub(crate) fn record_candidacy(&mut self, name: &str, term: Term) {
        self.server_log.candidates.insert((self.group, name.to_string()), term);
    }

    /// Returns the term of a server's last candidacy, which its win or loss ends.
    pub(crate) fn end_candidacy(&mut self, name: &str) -> Option<Term> {
        self.server_log.candidates.remove(&(self.group, name.to_string())).filter(|term| *term > Term(0))
    }

    pub(crate) fn error(&self, what: impl Into<String>) -> TraceError {
        TraceError::new(self.line_number, what)
    }

    /// Returns true unless the caller chose another format. One reader serves both `Text` and `Dslogs`.
    pub(crate) fn accepts(&self, format: Format) -> bool {
        self.chosen_format.is_none_or(|chosen| chosen == format || (chosen == Format::Dslogs && format == Format::Text))
    }

    /// Returns the format with the most facts.
    pub(crate) fn format(&self) -> Option<Format> {
        self.events.iter().max_by_key(|(_, count)| **count).map(|(format, _)| *format)
    }

    /// Returns true if real servers wrote the log. An excerpt can consist of lines of etcd's raft library alone.
    pub(crate) fn is_of_real_servers(&self) -> bool {
        self.server_log.is_server || self.format() == Some(Format::EtcdServer)
    }

    /// Reads a line that is wrapped in `depth` objects. A line of the file itself has depth 0.
    pub(crate) fn read_line(&mut self, raw: &str, depth: usize) -> Result<(), TraceError> {
        let tidied = tidy(raw);
        let line = self.read_prefixes(&tidied, depth);
        if depth == 0 {
            self.group = NO_GROUP;
            // A line in the format of this project needs no search for the problems of real servers.
            if !line.starts_with("{\"server\":") {
                signals::read(line, self);
            }
        }

        if let Some(open) = self.open_object.take()
            && self.continue_object(open, line)?
        {
            return Ok(());
        }
        if line.is_empty() || runner::read(line, self) {
            return Ok(());
        }

        if !line.starts_with('{')
            && let Some(label) = groups::possible_name(line)
        {
            self.text.labels.insert(self.line_number, label.into());
        }
        let is_understood = self.read_facts(line, depth)?;
        if !is_understood && self.open_object.is_none() && depth == 0 {
            self.skip_unknown(line);
        }
        Ok(())
    }

    /// Takes the writer and the CI job from the prefixes of a line, and returns the rest.
    fn read_prefixes<'a>(&mut self, line: &'a str, depth: usize) -> &'a str {
        let prefixed = prefixes::split(line);
        // A wrapped line without a prefix keeps the writer of its wrapper.
        if depth == 0 || prefixed.name.is_some() {
            self.set_writer(prefixed.name);
        }
        if let Some(job) = prefixed.job.filter(|job| self.runner.job.as_deref() != Some(job))
            && self.runner.job.replace(job.to_string()).is_some()
        {
            self.begin_cluster();
        }
        prefixed.line
    }

    fn skip_unknown(&mut self, line: &str) {
        if !line.starts_with('{') && runner::may_begin(line) {
            self.runner.headings.push(self.line_number);
        }
        self.skipped_lines += 1;
        if self.unknown_examples.len() < MAX_UNKNOWN_EXAMPLES {
            self.unknown_examples.push((self.line_number, raft_sim_scenario::characters::shown(line)));
        }
    }

    /// Returns true if the line contains a fact, or is the header of a table.
    fn read_facts(&mut self, line: &str, depth: usize) -> Result<bool, TraceError> {
        if let Some(table) = self.lines.table.take() {
            let has_fact = table.read_row(line, self)?;
            self.lines.table = Some(table);
            return Ok(self.count_event(has_fact.then_some(Format::Lines)));
        }
        let can_be_header = self.accepts(Format::Lines) && self.facts.is_empty() && !line.contains('{');
        if can_be_header && let Some(table) = lines::Table::of_header(line) {
            self.lines.table = Some(table);
            return Ok(true);
        }

        if self.read_objects(line, depth)? {
            return Ok(true);
        }
        if self.open_object.is_some() {
            return Ok(false);
        }

        let format = self.read_sentence(line);
        Ok(self.count_event(format))
    }

    /// Reads a sentence of a program: a line, or the message of an object with its fields. Returns the format if it
    /// contains a fact.
    pub(crate) fn read_sentence(&mut self, line: &str) -> Option<Format> {
        if !text::may_have_fact(line) {
            return None;
        }

        if self.server_log.is_server && self.accepts(Format::Hashicorp) && hashicorp::read(line, self) {
            return Some(Format::Hashicorp);
        }
        if self.server_log.is_server && self.accepts(Format::Nats) && nats::read(line, self) {
            return Some(Format::Nats);
        }
        // etcd has one Raft group, and its lines about members and clusters are no sentences about votes.
        if self.accepts(Format::EtcdServer) && records::is_of_server(line) {
            return records::read(line, self).then_some(Format::EtcdServer);
        }

        let Some(grouped) = groups::find(line) else { return self.read_sentence_without_group(line) };
        self.set_group(&grouped.name);
        self.read_sentence_without_group(&grouped.line)
    }

    /// Tries the formats that systems with many Raft groups use. The name of the group is already removed.
    fn read_sentence_without_group(&mut self, line: &str) -> Option<Format> {
        if self.accepts(Format::EtcdServer) && records::read(line, self) {
            return Some(Format::EtcdServer);
        }
        // Skip the other lines of TiKV, whose `raft_id` names a replica and not a server.
        if self.accepts(Format::Text) && !line.contains("[raft_id=") && text::read(line, self) {
            return Some(if text::is_dslog(line) { Format::Dslogs } else { Format::Text });
        }
        None
    }

    /// Counts an event for the format that has found a fact. Returns false if none has.
    pub(crate) fn count_event(&mut self, format: Option<Format>) -> bool {
        let Some(format) = format else { return false };
        *self.events.entry(format).or_default() += 1;
        true
    }

    /// Marks the start of another cluster.
    pub(crate) fn begin_cluster(&mut self) {
        self.run += 1;
    }

    /// Sets the Raft group of the line.
    pub(crate) fn set_group(&mut self, name: &str) {
        if let Some(known) = self.groups.get(name) {
            self.group = *known;
        } else {
            self.group = self.groups.len() as u32 + 1;
            self.groups.insert(name.to_string(), self.group);
        }
    }

    /// Sets the Raft group of the line to one that is named after its program.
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

    /// Records that two names are one server, also in the facts so far. Other servers can mention both names before
    /// this server's own lines connect them.
    pub(crate) fn unite_servers(&mut self, name: &str, other: &str) {
        let Some((gone, kept)) = self.names.unite(name, other) else { return };
        self.peers.replace(gone, kept);
        for fact in &mut self.facts {
            if fact.server == gone {
                fact.server = kept;
            }
            if let Event::Vote(_, candidate) = &mut fact.event
                && *candidate == gone
            {
                *candidate = kept;
            }
        }
    }

    /// Returns the server with a name, and adds it if it is new. `None` if there are too many servers.
    pub(crate) fn server(&mut self, name: &str) -> Option<ServerId> {
        let known = self.names.find_or_add(name);
        self.has_too_many_servers |= known.is_none();
        known
    }

    pub(crate) fn server_or_error(&mut self, name: &str) -> Result<ServerId, TraceError> {
        self.server(name).ok_or_else(|| self.error(format!("more than {MOST_SERVERS} servers")))
    }

    pub(crate) fn record(&mut self, server: ServerId, event: Event, basis: Basis) {
        if matches!(event, Event::Append(..) | Event::Snapshot(_)) {
            self.servers_with_entries.insert(server);
        }
        match event {
            Event::Vote(_, to) => self.peers.join(self.group, server, to),
            // The format of this project is for one cluster.
            _ if basis == Basis::Stated => self.peers.join_all(self.group, server),
            _ => {}
        }

        self.facts.push(Fact {
            line: self.line_number,
            server,
            event,
            basis,
            group: self.group,
            run: self.run,
            writer: self.writer,
            // `stamp` sets these after the whole line is read.
            at: Moment::UNKNOWN,
            slack: 0,
            part: 0,
        });
    }

    /// Records an event of a server. Returns false if there are too many servers, or the term is too high.
    pub(crate) fn try_record(&mut self, name: &str, event: Event, basis: Basis) -> bool {
        let Some(server) = self.server(name) else { return false };
        if let Event::Term(term) | Event::Vote(term, _) | Event::Leads(Some(term)) | Event::Mentions(term) = event
            && term.0 > MOST_NUMBER
        {
            return false;
        }

        self.record(server, event, basis);
        true
    }

    /// Records the vote of a server for a candidate. Returns false if this is not possible.
    pub(crate) fn try_record_vote(&mut self, voter: &str, term: Term, candidate: &str, basis: Basis) -> bool {
        let Some(candidate) = self.server(candidate) else { return false };
        self.try_record(voter, Event::Vote(term, candidate), basis)
    }

    /// Records an event of a server that may not be on its disk yet.
    pub(crate) fn try_record_unsynced(&mut self, name: &str, event: Event) -> bool {
        self.try_record(name, event, Basis::Unsynced)
    }

    /// Refuses a term or an index that is too high.
    pub(crate) fn check_number(&self, what: &str, number: u64) -> Result<u64, TraceError> {
        if number <= MOST_NUMBER {
            return Ok(number);
        }
        Err(self.error(format!("the {what} {number} is more than {MOST_NUMBER}")))
    }
}
