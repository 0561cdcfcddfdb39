//! The files of a log, and its *writers*: the programs that printed its lines. A file has several writers if a log
//! collector has put the name of a container, a pod or a host before each line.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::text::Text;

use super::facts::NO_GROUP;
use super::names::MIN_ID_LENGTH;
use super::{Event, LogReader, Moment, TraceError, names};

/// A program that wrote lines of the log.
#[derive(Debug, Default)]
pub(crate) struct LogWriter {
    pub file: usize,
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

/// A server, and the writer of a line about it.
#[derive(Clone, Copy)]
pub(crate) struct LoggedServer {
    pub id: ServerId,
    pub writer: usize,
}

/// A file of a log.
#[derive(Debug, Default)]
pub(crate) struct LogFile {
    pub name: String,
    /// The server that the file is named after.
    pub server: String,
    /// The number of lines in the previous files.
    pub lines_before: u64,
    /// The number of runs that began in the previous files.
    pub runs_before: u32,
    /// The time of the last line with a time stamp.
    pub now: Moment,
    pub zones: super::time_zones::Zones,
    /// The true time of that line is up to so many microseconds later.
    pub slack: i64,
    /// The precision in microseconds of the coarsest time stamp of a fact.
    pub precision: i64,
    /// True if a line has a fact.
    pub is_understood: bool,
    pub first_line_has_stamp: bool,
    /// The number of time stamps after the first line. Only lines with a fact or a signal are searched for one.
    pub later_stamps: u64,
    /// True if it has the logs of several servers one after another.
    pub is_concatenated: bool,
    /// A fact whose time stamp goes back gets the file's later time. These are such times, each with its first line.
    pub setbacks: BTreeMap<Moment, u64>,
    /// The last time stamp as the line has it, which can be before `now`.
    pub last_stamp: Option<Moment>,
    /// The numbers of time stamps that are later and earlier than the one before them.
    pub steps_forward: u64,
    pub steps_back: u64,
    /// True if the last line with a fact or a signal has no line end.
    pub lacks_line_end: bool,
}

impl LogFile {
    /// Returns true if the newest line seems to be the first, as log viewers list them.
    pub fn is_reversed(&self) -> bool {
        // A clock that was set back, or the log of a second server, is one step.
        self.steps_back > 1 + 2 * self.steps_forward
    }
}

impl LogReader {
    pub(crate) fn begin_file(&mut self, name: &str, server: &str) {
        let (name, server) = (name.to_string(), server.to_string());
        if !name.is_empty() {
            self.default_server = Some(server.clone());
        }
        self.files.push(LogFile {
            name,
            server,
            lines_before: self.line_number,
            runs_before: self.run,
            precision: 1,
            ..LogFile::default()
        });
        self.set_writer(None);
    }

    /// Returns the index of the current file.
    pub(crate) fn file_index(&self) -> usize {
        self.files.len().saturating_sub(1)
    }

    /// Sets the program that wrote the current line, by the prefix of the line.
    pub(crate) fn set_writer(&mut self, prefix: Option<String>) {
        let file = self.file_index();
        if self.writers.get(self.writer).is_some_and(|current| current.file == file && current.prefix == prefix) {
            return;
        }

        let next = self.writers.len();
        let key = (file, prefix.clone().unwrap_or_default());
        self.writer = *self.writers_by_prefix.entry(key).or_insert(next);
        if self.writer == next {
            self.writers.push(LogWriter { file, prefix, ..LogWriter::default() });
        }
    }

    pub(crate) fn end_file(&mut self) {
        if let Some(open) = self.open_object.take() {
            self.first_cut_line.get_or_insert(open.first_line);
            self.skipped_lines += 1;
        }
        self.lines.table = None;
        self.server_log.has_undated_stop = false;
    }

    /// Returns an error with the number of the line in its file.
    pub(crate) fn in_file(&self, error: TraceError) -> TraceError {
        let lines_before = self.files.last().map_or(0, |file| file.lines_before);
        TraceError { line: error.line.saturating_sub(lines_before), file: self.file_index(), ..error }
    }

    /// Names a line for the reader, with its file if there are several. `number` is from before a merge.
    pub(crate) fn line_name(&self, number: u64) -> Text {
        let [first, _, ..] = &*self.files else { return number.into() };
        let file = self.files.iter().rfind(|file| file.lines_before < number).unwrap_or(first);
        text!("{line} of {file}", line = number - file.lines_before, file = Text::verbatim(&file.name))
    }

    /// Does the same for the line of a fact, which a merge may have renumbered.
    pub(crate) fn merged_line_name(&self, number: u64) -> Text {
        let index = number.checked_sub(1).and_then(|index| usize::try_from(index).ok());
        match index.and_then(|index| self.merged_lines.get(index)) {
            Some(&(file, line)) => self.line_name(self.files[file].lines_before + line),
            None => number.into(),
        }
    }

    /// Replaces an id such as `8e9e05c52164694d` by the name of the container or file, if that has only this server.
    pub(crate) fn name_servers_after_writers(&mut self) {
        let mut servers_by_writer: BTreeMap<usize, BTreeSet<ServerId>> = BTreeMap::new();
        for fact in &self.facts {
            if fact.basis.is_in_order() && !matches!(fact.event, Event::Mentions(_)) {
                servers_by_writer.entry(fact.writer).or_default().insert(fact.server);
            }
        }

        let names: Vec<Option<String>> = self.writers.iter().map(|writer| self.outside_name(writer)).collect();
        for (writer, servers) in servers_by_writer {
            let (Some(name), Some(server)) = (&names[writer], servers.first()) else { continue };
            let is_unique = servers.len() == 1 && names.iter().flatten().filter(|other| *other == name).count() == 1;
            let id = self.names.name(*server).to_string();
            if is_unique && id.len() >= MIN_ID_LENGTH && id.bytes().all(|byte| byte.is_ascii_hexdigit()) {
                self.names.rename(&id, name);
            }
        }
    }

    /// Returns the prefix of a writer, or else the name of its file if there are several.
    fn outside_name(&self, writer: &LogWriter) -> Option<String> {
        match &writer.prefix {
            None if self.files.len() > 1 => Some(self.files[writer.file].server.clone()),
            prefix => prefix.clone(),
        }
    }

    /// Returns the prefix of the current line.
    pub(crate) fn prefix(&self) -> Option<String> {
        self.writers.get(self.writer)?.prefix.clone()
    }

    /// Records the name that the current writer gives itself.
    pub(crate) fn set_own_server(&mut self, name: &str) {
        if let Some(writer) = self.writers.get_mut(self.writer) {
            writer.name = Some(name.to_string());
            if let Some(prefix) = writer.prefix.clone() {
                self.names.join(name, &prefix);
            }
        }
    }

    /// Returns the server of the current writer: by its own words, by the prefix of the line, or by the file.
    pub(crate) fn own_server(&self) -> Option<&str> {
        let writer = self.writers.get(self.writer);
        let named = writer.and_then(|writer| writer.name.as_deref().or(writer.prefix.as_deref()));
        named.or(self.default_server.as_deref())
    }

    /// Returns true if two servers belong to one cluster: a line connects them, or their names suggest it.
    pub(crate) fn are_in_one_cluster(&self, group: u32, first: LoggedServer, second: LoggedServer) -> bool {
        if self.peers.are_joined(group, first.id, second.id) {
            return true;
        }
        // Names prove nothing if servers reject each other as members of another cluster.
        if self.server_log.evidence.has_several_clusters() {
            return false;
        }

        // The servers of a test run in one program, and have plain names, not ids or addresses.
        let has_plain_name = |server: LoggedServer| names::stem(self.names.name(server.id)).is_some();
        let is_one_test = first.writer == second.writer
            && !self.server_log.is_server
            && has_plain_name(first)
            && has_plain_name(second);
        // `kv-0` and `kv-1` are alike. `kv-100-1` and `kv-101-1` are alike too, but apart: they can be two groups.
        let have_related_names =
            (is_one_test || self.names.are_alike(first.id, second.id)) && !self.names.are_apart(first.id, second.id);

        // Two clusters can run the same program, but seldom have the same regions or queues.
        let is_specific_group = group != NO_GROUP && !self.programs.contains(&group);
        (have_related_names || is_specific_group) && !self.have_unrelated_prefixes(first.writer, second.writer)
    }

    /// Returns true for writers such as `orders-0` and `users-1`.
    fn have_unrelated_prefixes(&self, first: usize, second: usize) -> bool {
        let stem = |writer: usize| self.writers.get(writer)?.prefix.as_deref().map(names::unnumbered);
        matches!((stem(first), stem(second)), (Some(first), Some(second)) if first != second)
    }
}
