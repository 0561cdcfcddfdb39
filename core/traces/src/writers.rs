//! The files of a log, and the programs that wrote their lines.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::text::Text;

use super::{Event, Fact, LogReader, Moment, TraceError, names};

/// A program that wrote lines of the log.
#[derive(Debug, Default)]
pub(crate) struct LogWriter {
    pub source: usize,
    /// The prefix of its lines: the name of a container, a pod or a host.
    pub prefix: Option<String>,
    /// The name that the program gives itself.
    pub name: Option<String>,
    /// The time of its last fact, if it has one.
    pub now: Option<Moment>,
    /// True if it has named its timers before its first fact.
    pub has_timers: bool,
    /// The Raft groups of NATS that it has led since its start, each with its name there.
    pub led: BTreeSet<(u32, String)>,
}

/// A file of a log.
#[derive(Debug, Default)]
pub(crate) struct LogFile {
    pub name: String,
    /// The server that the file is named after.
    pub server: String,
    /// The number of lines in the previous files.
    pub before: u64,
    /// The time of the last line with a time stamp.
    pub now: Moment,
    pub zones: super::time_zones::Zones,
    /// The true time of that line is up to so many microseconds later.
    pub slack: i64,
    /// The precision in microseconds of the coarsest time stamp of a fact.
    pub exact: i64,
    /// True if a line has a fact.
    pub is_understood: bool,
    /// The number of time stamps on the first line, and on all others with facts.
    pub stamps: [u64; 2],
    /// True if it has the logs of several servers one after another.
    pub has_parts: bool,
    /// The times that facts got because their own time stamps go back, each with the first such line.
    pub setbacks: BTreeMap<Moment, u64>,
    /// True if the last line has no end.
    pub is_open: bool,
}

impl LogReader {
    pub(crate) fn begin_file(&mut self, name: &str, server: &str) {
        let (name, server) = (name.to_string(), server.to_string());
        self.home = (!name.is_empty()).then(|| server.clone()).or(self.home.take());
        self.sources.push(LogFile { name, server, before: self.number, exact: 1, ..LogFile::default() });
        self.set_writer(None);
    }

    /// Sets the program that wrote the current line, by the prefix of the line.
    pub(crate) fn set_writer(&mut self, prefix: Option<String>) {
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

    pub(crate) fn end_file(&mut self) {
        if let Some((number, _)) = self.open.take() {
            self.cut.get_or_insert(number);
            self.passed += 1;
        }
        (self.lines.table, self.server_log.has_undated_stop) = (None, false);
    }

    /// Returns an error with the number of the line in its file.
    pub(crate) fn in_file(&self, error: TraceError) -> TraceError {
        let before = self.sources.last().map_or(0, |source| source.before);
        TraceError { line: error.line.saturating_sub(before), file: self.sources.len().saturating_sub(1), ..error }
    }

    /// Returns the name of a line: its number, with its file if there are several.
    pub(crate) fn shown(&self, number: u64) -> Text {
        let [first, _, ..] = &*self.sources else { return number.into() };
        let source = self.sources.iter().rfind(|source| source.before < number).unwrap_or(first);
        text!("{line} of {file}", line = number - source.before, file = Text::verbatim(&source.name))
    }

    /// Uses the name of the container or file for a server that has a number such as `8e9e05c52164694d`.
    pub(crate) fn name_by_origin(&mut self) {
        let several = self.sources.len() > 1;
        let file = |program: &LogWriter| self.sources[program.source].server.clone();
        let name = |program: &LogWriter| program.prefix.clone().or_else(|| several.then(|| file(program)));
        let names: Vec<Option<String>> = self.origins.iter().map(name).collect();
        let mut own: BTreeMap<usize, BTreeSet<ServerId>> = BTreeMap::new();
        let is_ordered_event = |fact: &&Fact| fact.basis.is_in_order() && !matches!(fact.event, Event::Mentions(_));
        for fact in self.facts.iter().filter(is_ordered_event) {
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
    pub(crate) fn prefix(&self) -> Option<String> {
        self.origins.get(self.origin)?.prefix.clone()
    }

    /// Records the server whose lines contain no name.
    pub(crate) fn set_home(&mut self, name: &str) {
        if let Some(program) = self.origins.get_mut(self.origin) {
            program.name = Some(name.to_string());
            if let Some(prefix) = program.prefix.clone() {
                self.names.join(name, &prefix);
            }
        }
    }

    /// Returns the server whose lines contain no name: by its own words, by the prefix of the line, or by the file.
    pub(crate) fn home(&self) -> Option<&str> {
        let program = self.origins.get(self.origin);
        let named = program.and_then(|program| program.name.as_deref().or(program.prefix.as_deref()));
        named.or(self.home.as_deref())
    }

    /// Returns true if two servers belong to one cluster: a line connects them, or their names are alike. The second value
    /// of each is the program that wrote its line.
    pub(crate) fn are_in_one_cluster(&self, group: u32, first: (ServerId, usize), second: (ServerId, usize)) -> bool {
        let prefix = |program: usize| self.origins.get(program).and_then(|program| program.prefix.as_deref());
        let alike = || match (prefix(first.1), prefix(second.1)) {
            (Some(first), Some(second)) => names::unnumbered(first) == names::unnumbered(second),
            _ => true,
        };
        // The servers of a test run in one program.
        let are_ids = || [first.0, second.0].iter().any(|server| names::stem(self.names.name(*server)).is_none());
        let one_program = || first.1 == second.1 && !self.server_log.is_server && !are_ids();
        // Two clusters can run the same program. They seldom have the same regions or queues.
        let one_group = || group != 0 && !self.programs.contains(&group);
        let one_family = || !self.names.are_apart(first.0, second.0);
        let look_alike = || {
            one_program() && one_family()
                || alike() && (one_group() || self.names.are_alike(first.0, second.0) && one_family())
        };
        self.peers.are_joined(group, first.0, second.0)
            || !self.server_log.evidence.has_several_clusters() && look_alike()
    }
}
