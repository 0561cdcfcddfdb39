//! The work after the last line: dropping cut lines, merging parts, and finding where clusters begin.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::ToString;
use core::cmp::Reverse;

use super::{Event, Fact, LogReader, TraceError, clusters, notes, sightings};

impl LogReader {
    /// Completes the log after the last line.
    pub(crate) fn end(&mut self) -> Result<(), TraceError> {
        if !self.facts.iter().any(Fact::is_substantial) {
            self.server_log.sightings = sightings::all(self);
            return Err(TraceError::new(0, notes::why_nothing_was_checked(self)));
        }

        self.drop_cut_lines();
        self.identify_announced_leaders();
        self.name_servers_after_writers();
        // Only real servers have problems, because a test refuses connections on purpose. Sightings need the names of
        // all servers, and the line numbers from before the merge.
        if self.is_of_real_servers() {
            self.server_log.sightings = sightings::all(self);
        }
        self.drop_unused_names();

        let has_moved_lines = self.origins.iter().zip(1..).any(|(origin, number)| *origin != (0, number));
        if self.parts.len() > 1 || has_moved_lines {
            self.merge();
        }
        // The search for the end of a leadership needs the signals in the order of time.
        self.server_log.signals.sort_by_key(|signal| signal.at);
        if !self.groups.is_empty() {
            self.sort_by_group();
        }

        self.find_borders();
        Ok(())
    }

    /// Removes the facts of the first and the last line of a file if a part of the line may be missing.
    fn drop_cut_lines(&mut self) {
        // A line can have any term of the log, or the next one.
        let mut terms: BTreeSet<u64> = self.facts.iter().map(|fact| fact.term().0).collect();
        terms.insert(terms.last().map_or(0, |term| term + 1));

        let mut cut_lines = BTreeSet::new();
        for file in &self.files {
            // The first line has lost its start if it lacks the time stamp that later lines have.
            if file.stamps > 1 {
                cut_lines.extend(file.undated_first_line);
            }

            let mut last_facts = self.facts.iter().filter(|fact| Some(fact.line) == file.unended_line);
            if last_facts.any(|fact| self.may_lack_digits(fact, &terms)) {
                cut_lines.extend(file.unended_line);
            }
        }

        let old_len = self.facts.len();
        self.facts.retain(|fact| !cut_lines.contains(&fact.line));
        if self.facts.len() < old_len {
            self.first_cut_line = self.first_cut_line.or(cut_lines.first().copied());
        }
    }

    /// Returns true if the term or a server of a fact can be the start of another one, as `T1` is of `T12`.
    fn may_lack_digits(&self, fact: &Fact, terms: &BTreeSet<u64>) -> bool {
        let is_start_of = |short: &str, long: &str| {
            long.strip_prefix(short).is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
        };
        let starts_name = |id| self.names.ids().any(|other| is_start_of(self.names.name(id), self.names.name(other)));

        let term = fact.term().0.to_string();
        terms.iter().any(|other| is_start_of(&term, &other.to_string()))
            || starts_name(fact.server)
            || matches!(fact.event, Event::Vote(_, candidate) if starts_name(candidate))
    }

    /// Keeps the servers that act or get a vote.
    fn drop_unused_names(&mut self) {
        let mut servers = BTreeSet::new();
        for fact in self.facts.iter().filter(|fact| !matches!(fact.event, Event::Mentions(_))) {
            servers.insert(fact.server);
            if let Event::Vote(_, candidate) = fact.event {
                servers.insert(candidate);
            }
        }
        self.names.keep(&servers);
    }

    /// Sorts the facts by Raft group. The group with the most lines comes first.
    fn sort_by_group(&mut self) {
        let mut sizes: BTreeMap<u32, usize> = BTreeMap::new();
        for fact in &self.facts {
            *sizes.entry(fact.group).or_default() += 1;
        }
        self.facts.sort_by_key(|fact| (Reverse(sizes[&fact.group]), fact.group));
    }

    /// Finds the first fact of each further cluster. The facts must be in their final order.
    fn find_borders(&mut self) {
        clusters::mark_comebacks(&mut self.facts);

        let facts = &self.facts;
        let cluster_at = |index: usize| (facts[index].group, facts[index].run);
        self.borders = (1..facts.len()).filter(|index| cluster_at(index - 1) != cluster_at(*index)).collect();

        let possible = clusters::find_unmarked(facts, &mut self.borders);
        self.possible_borders = possible.into_iter().map(|index| (facts[index].group, facts[index].line)).collect();
    }
}
