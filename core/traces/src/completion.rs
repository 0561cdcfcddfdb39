//! The work after the last line: dropping cut lines, merging files, and finding where clusters begin.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::ToString;
use core::cmp::Reverse;

use super::{Event, Fact, Format, LogReader, TraceError, clusters, report, sightings};

impl LogReader {
    /// Completes the log after the last line.
    pub(crate) fn end(&mut self) -> Result<(), TraceError> {
        if !self.facts.iter().any(Fact::is_substantial) {
            self.server_log.sightings = sightings::all(self);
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
        if self.server_log.is_server || self.format() == Some(Format::EtcdServer) {
            self.server_log.sightings = sightings::all(self);
        }
        self.names.keep(&servers);
        if self.sources.len() > 1 || self.sources.iter().any(|source| source.has_parts) {
            self.merge();
        }
        self.server_log.signals.sort_by_key(|signal| signal.at);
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
}
