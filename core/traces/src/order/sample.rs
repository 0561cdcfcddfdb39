//! A quick look at some lines of a log: the servers that write them, and their terms.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{ServerId, Term};

use super::Line;
use crate::{Fact, LogReader, Moment, peer_names, time_stamps};

/// The number of lines about Raft that are read at each end.
const LINES_PER_END: usize = 100;

#[derive(Default)]
pub(super) struct Sample {
    /// All names of the servers that write the lines.
    pub servers: BTreeSet<String>,
    pub server_count: usize,
    pub terms: Option<Terms>,
    /// The numbers of steps from one line of a server to its next in which the time or the term rises, and falls.
    pub rises: usize,
    pub falls: usize,
}

/// The lowest and the highest term that the servers have reached.
#[derive(Clone, Copy)]
pub(super) struct Terms {
    lowest: Term,
    highest: Term,
}

impl Terms {
    pub(super) fn can_precede(self, later: Terms) -> bool {
        self.highest <= later.lowest
    }
}

/// Returns the number of signs that a server wrote one line before the other: their times, and their terms.
fn signs_of_order(one: &Fact, other: &Fact) -> usize {
    let is_earlier = one.at != Moment::UNKNOWN && one.at.0 + one.slack < other.at.0;
    let wins = one.named_term() == other.named_term() && one.is_candidacy() && other.names_leader();
    let has_lower_term = one.named_term() > Term(0) && one.named_term() < other.named_term();
    usize::from(is_earlier) + usize::from(wins || has_lower_term)
}

impl Sample {
    /// Reads the lines about Raft at both ends of `lines`.
    pub(super) fn of(lines: &[Line], texts: &[&str], default_server: &str, is_of_real_servers: bool) -> Sample {
        let mut about_raft = lines.iter().filter(|line| line.may_have_fact);
        let first: Vec<&Line> = about_raft.by_ref().take(LINES_PER_END).collect();
        let last: Vec<&Line> = about_raft.rev().take(LINES_PER_END).collect();

        let mut sample = Sample::default();
        let mut reader = LogReader { default_server: Some(default_server.into()), ..LogReader::default() };
        reader.server_log.is_server = is_of_real_servers;
        reader.set_writer(None);
        for line in first.into_iter().chain(last.into_iter().rev()) {
            let text = line.text(texts);
            let first_fact = reader.facts.len();
            reader.skim(text);
            sample.servers.extend(peer_names::writer(text).map(String::from));

            // The program's own time stamp can have more digits than the collector's.
            let Some(stamp) = time_stamps::stamp(text) else { continue };
            for fact in &mut reader.facts[first_fact..] {
                fact.at = stamp.at;
                fact.slack = stamp.precision - 1;
            }
        }

        let own_facts = || reader.facts.iter().filter(|fact| reader.is_own_line(fact));
        let ids: BTreeSet<ServerId> = own_facts().map(|fact| fact.server).collect();
        sample.servers.extend(reader.names.spellings(&ids).map(String::from));
        sample.server_count = ids.len();
        sample.follow_servers(own_facts());

        // A quiet server may have only its prefix.
        if let Some(line) = lines.first()
            && sample.servers.is_empty()
        {
            reader.skim(line.text(texts));
        }
        let names = reader.writers.into_iter().flat_map(|writer| [writer.prefix, writer.name]);
        sample.servers.extend(names.flatten());
        sample
    }

    fn follow_servers<'a>(&mut self, facts: impl Iterator<Item = &'a Fact>) {
        let mut previous = BTreeMap::new();
        for fact in facts {
            if let Some(previous) = previous.insert((fact.group, fact.server), fact) {
                self.rises += signs_of_order(previous, fact);
                self.falls += signs_of_order(fact, previous);
            }

            if fact.named_term() > Term(0) {
                // A candidate has not reached the term that it asks for, so it cannot follow a leader of that term.
                let term = Term(fact.named_term().0 - u64::from(fact.is_candidacy()));
                let terms = self.terms.get_or_insert(Terms { lowest: term, highest: term });
                terms.lowest = terms.lowest.min(term);
                terms.highest = terms.highest.max(term);
            }
        }
    }
}
