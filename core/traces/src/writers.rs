//! The files of a log, its *parts* (see [`crate::order`]), and its *writers*: the programs that printed its lines. A
//! part has several writers if they run on one host, or if the lines of a test keep their order.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::text::Text;

use super::facts::NO_GROUP;
use super::names::MIN_ID_LENGTH;
use super::order::Part;
use super::shutdowns::OpenShutdown;
use super::{Basis, Event, Fact, LogReader, Moment, TraceError, names};

/// The file of a line, from 0, and the number of the line in that file.
pub(crate) type Origin = (usize, u64);

/// A program that wrote lines of the log.
#[derive(Debug, Default)]
pub(crate) struct LogWriter {
    pub part: usize,
    /// The prefix of its lines: the name of a container, a pod or a host.
    pub prefix: Option<String>,
    /// The name that the program gives itself.
    pub name: Option<String>,
    /// The name of a server of NATS that starts, until its id follows.
    pub starting_name: Option<String>,
    /// The name of a member of etcd, from a line that lacks its id.
    pub published_name: Option<String>,
    /// Its last stop, as long as its lines go on after it.
    pub shutdown: Option<OpenShutdown>,
    pub has_facts: bool,
    /// True if it stands for the lines of several servers that do not say which of them wrote them.
    pub is_shared: bool,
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

/// A file of a log, as the user gave it.
#[derive(Debug, Default)]
pub(crate) struct LogFile {
    pub name: String,
    /// True if a line has a fact.
    pub is_understood: bool,
    /// The number of lines that are left out, because they repeat others.
    pub repeats: u64,
    /// The number of time stamps. Only lines with a fact or a signal count, here and in the next two fields.
    pub stamps: u64,
    /// Its first line if that has no time stamp, and its last one if that has no line end.
    pub undated_first_line: Option<u64>,
    pub unended_line: Option<u64>,
}

/// The state of the reader for a [`Part`].
#[derive(Debug, Default)]
pub(crate) struct LogPart {
    pub name: String,
    /// The server that its file is named after.
    pub server: String,
    /// The number of runs that began in the previous parts.
    pub runs_before: u32,
    pub has_facts: bool,
    /// The time of its first line, which supplies the day to a time stamp without one.
    pub begins: Moment,
    /// The time of the last line with a time stamp.
    pub now: Moment,
    pub zones: super::time_zones::Zones,
    /// The true time of that line is up to so many microseconds later.
    pub slack: i64,
    /// The precision in microseconds of the coarsest time stamp of a fact.
    pub precision: i64,
    /// A fact whose time stamp goes back gets the part's later time. These are such times, each with its first line.
    pub setbacks: BTreeMap<Moment, u64>,
}

impl LogReader {
    pub(crate) fn begin_part(&mut self, part: &Part) {
        if !part.default_server.is_empty() {
            self.default_server = Some(part.default_server.clone());
        }
        self.server_log.candidates.clear();
        self.parts.push(LogPart {
            name: part.name.clone(),
            server: part.default_server.clone(),
            runs_before: self.run,
            begins: part.first_dated().map_or(Moment::UNKNOWN, |line| line.at),
            precision: 1,
            ..LogPart::default()
        });
        self.set_writer(None);
    }

    /// Returns the index of the current part.
    pub(crate) fn part_index(&self) -> usize {
        self.parts.len().saturating_sub(1)
    }

    /// Sets the program that wrote the current line, by the prefix of the line.
    pub(crate) fn set_writer(&mut self, prefix: Option<String>) {
        let part = self.part_index();
        if self.writers.get(self.writer).is_some_and(|current| current.part == part && current.prefix == prefix) {
            return;
        }

        let next = self.writers.len();
        let key = (part, prefix.clone().unwrap_or_default());
        self.writer = *self.writers_by_prefix.entry(key).or_insert(next);
        if self.writer == next {
            self.writers.push(LogWriter { part, prefix, ..LogWriter::default() });
        }
    }

    pub(crate) fn end_part(&mut self) {
        if let Some(open) = self.open_object.take() {
            self.first_cut_line.get_or_insert(open.first_line);
            self.skipped_lines += 1;
        }
        self.lines.table = None;
        self.server_log.has_undated_stop = false;
    }

    /// Returns the number of lines that are left out, because they repeat others.
    pub(crate) fn repeats(&self) -> u64 {
        self.files.iter().map(|file| file.repeats).sum()
    }

    /// Returns the origin of a line. `number` is from before a merge.
    pub(crate) fn origin(&self, number: u64) -> Origin {
        origin_among(&self.origins, number)
    }

    /// Returns an error with the number of the line in its file.
    pub(crate) fn in_file(&self, error: TraceError) -> TraceError {
        let (file, line) = self.origin(error.line);
        TraceError { line, file, ..error }
    }

    /// Names a line for the reader, with its file if there are several. `number` is from before a merge.
    pub(crate) fn line_name(&self, number: u64) -> Text {
        self.origin_name(self.origin(number))
    }

    /// Does the same for the line of a fact, which a merge may have renumbered.
    pub(crate) fn merged_line_name(&self, number: u64) -> Text {
        self.origin_name(origin_among(&self.merged_lines, number))
    }

    fn origin_name(&self, (file, line): Origin) -> Text {
        if self.files.len() < 2 {
            return line.into();
        }
        text!("{line} of {file}", line, file = Text::verbatim(&self.files[file].name))
    }

    /// Returns true if the server of a fact has written its line. The other sentences of a real server can be about
    /// anything that looks like a name.
    pub(crate) fn is_own_line(&self, fact: &Fact) -> bool {
        if self.server_log.is_server {
            return fact.basis == Basis::Unsynced;
        }
        fact.basis.is_in_order() && !matches!(fact.event, Event::Mentions(_))
    }

    /// Gives each server a writer of its own where the lines of several are mixed without a prefix. A signal goes with
    /// the server that it names as its author. The others stay with the shared writer, which is no server's.
    pub(crate) fn divide_shared_writers(&mut self) {
        let mut servers_by_writer: BTreeMap<usize, BTreeSet<ServerId>> = BTreeMap::new();
        for fact in self.facts.iter().filter(|fact| self.is_own_line(fact)) {
            servers_by_writer.entry(fact.writer).or_default().insert(fact.server);
        }

        let mut own_writers = BTreeMap::new();
        for (shared, servers) in servers_by_writer {
            let LogWriter { part, has_timers, .. } = self.writers[shared];
            if servers.len() > 1 && self.writers[shared].prefix.is_none() {
                self.writers[shared].is_shared = true;
                for server in servers {
                    own_writers.insert((shared, server), self.writers.len());
                    self.writers.push(LogWriter { part, has_timers, has_facts: true, ..LogWriter::default() });
                }
            }
        }

        for fact in self.facts.iter_mut().filter(|fact| fact.basis.is_in_order()) {
            fact.writer = own_writers.get(&(fact.writer, fact.server)).copied().unwrap_or(fact.writer);
        }
        for signal in &mut self.server_log.signals {
            let Some(author) = signal.author.as_ref().and_then(|author| self.names.known(author)) else { continue };
            signal.writer = own_writers.get(&(signal.writer, author)).copied().unwrap_or(signal.writer);
        }
    }

    /// Learns which address belongs to a name of Consul: a server that has just won announces itself.
    pub(crate) fn identify_announced_leaders(&mut self) {
        let mut winners: BTreeMap<(usize, u32), ServerId> = BTreeMap::new();
        let mut same_servers = BTreeMap::new();
        for fact in &self.facts {
            let writer = (fact.writer, fact.group);
            match fact.event {
                Event::Leads(_) => _ = winners.insert(writer, fact.server),
                Event::Follows => _ = winners.remove(&writer),
                Event::Announced => same_servers.extend(winners.remove(&writer).map(|winner| (fact.server, winner))),
                _ => {}
            }
        }

        for fact in self.facts.iter_mut().filter(|fact| fact.event == Event::Announced) {
            fact.server = same_servers.get(&fact.server).copied().unwrap_or(fact.server);
        }
    }

    /// Replaces an id such as `8e9e05c52164694d` by the name that its writer has published, or else by that of the
    /// container or file. The writer must have only this server. Of members that share a name, the first one gets it.
    pub(crate) fn name_servers_after_writers(&mut self) {
        let mut servers_by_writer: BTreeMap<usize, BTreeSet<ServerId>> = BTreeMap::new();
        for fact in &self.facts {
            if fact.basis.is_in_order() && !matches!(fact.event, Event::Mentions(_)) {
                servers_by_writer.entry(fact.writer).or_default().insert(fact.server);
            }
        }

        let published: Vec<Option<String>> = self.writers.iter().map(|writer| writer.published_name.clone()).collect();
        let outside: Vec<Option<String>> = self.writers.iter().map(|writer| self.outside_name(writer)).collect();
        for (writer, servers) in servers_by_writer {
            let (Some(server), 1) = (servers.first(), servers.len()) else { continue };
            let id = self.names.name(*server).to_string();
            let is_id = id.len() >= MIN_ID_LENGTH && id.bytes().all(|byte| byte.is_ascii_hexdigit());
            let unique = unique_name(&published, writer).or(unique_name(&outside, writer));
            if is_id && let Some(name) = unique.or(published[writer].as_deref()) {
                self.names.rename(&id, name);
            }
        }
    }

    /// Returns the prefix of a writer, or else the name of its file if there are several parts.
    fn outside_name(&self, writer: &LogWriter) -> Option<String> {
        match &writer.prefix {
            None if self.parts.len() > 1 => Some(self.parts[writer.part].server.clone()),
            prefix => prefix.clone(),
        }
    }

    /// Returns the prefix of the current line.
    pub(crate) fn prefix(&self) -> Option<String> {
        self.writers.get(self.writer)?.prefix.clone()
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

/// Returns the name of a writer among those of all writers, unless another has it too. `-` is the standard input.
fn unique_name(names: &[Option<String>], writer: usize) -> Option<&str> {
    let name = names[writer].as_deref().filter(|name| !name.is_empty() && *name != "-")?;
    (names.iter().flatten().filter(|other| *other == name).count() == 1).then_some(name)
}

/// Returns the origin of a line among `origins`. If they lack it, the line has not moved.
pub(crate) fn origin_among(origins: &[Origin], number: u64) -> Origin {
    let origin = number.checked_sub(1).and_then(|index| origins.get(usize::try_from(index).ok()?));
    origin.copied().unwrap_or((0, number))
}
