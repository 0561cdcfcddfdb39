//! A quick look at some lines of a log: the servers that write them, and their terms.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{ServerId, Term};
use raft_sim_scenario::hasher::Digest;

use super::Line;
use crate::tidy::tidy;
use crate::{Event, Fact, Format, LogReader, Moment, docker, peer_names, time_stamps};

/// The number of lines about Raft that are read at each end.
const LINES_PER_END: usize = 100;

#[derive(Default)]
pub(super) struct Sample {
    /// All names of the servers that write the lines.
    pub servers: BTreeSet<String>,
    pub server_count: usize,
    pub marks: Vec<TermMark>,
    /// True if its first fact is that of a server that has never had a term.
    pub begins_empty: bool,
    /// True if most facts are from etcd's raft library, whose lines need not look like those of a server.
    pub is_of_etcd: bool,
    /// The numbers of steps from one line of a server to its next in which the time or the term rises, and falls.
    pub rises: usize,
    pub falls: usize,
}

/// The term that a server has reached at a line.
#[derive(Clone, Copy)]
pub(super) struct TermMark {
    pub line: Line,
    /// A digest of the Raft group, and of the server if the sample has several.
    pub replica: u64,
    pub term: Term,
}

/// A line that names the server that wrote it.
pub(super) struct Author {
    pub index: usize,
    pub server: String,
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
        let mut reader = skimmer(Some(default_server), is_of_real_servers);
        let sampled: Vec<&Line> = first.into_iter().chain(last.into_iter().rev()).collect();
        for (index, line) in sampled.iter().enumerate() {
            let text = &*tidy(line.text(texts));
            let first_fact = reader.facts.len();
            reader.line_number = index as u64;
            reader.skim(text);
            sample.servers.extend(peer_names::writer(text).map(String::from));

            // The program's own time stamp can have more digits than the collector's.
            let docker_time = if line.needs_docker_time { docker::time(line.text(texts)) } else { None };
            let Some(stamp) = time_stamps::better(time_stamps::stamp(text), docker_time) else { continue };
            for fact in &mut reader.facts[first_fact..] {
                fact.at = stamp.at;
                fact.slack = stamp.precision - 1;
            }
        }

        let own_facts = || reader.facts.iter().filter(|fact| reader.is_own_line(fact));
        let ids: BTreeSet<ServerId> = own_facts().map(|fact| fact.server).collect();
        sample.servers.extend(reader.names.spellings(&ids).map(String::from));
        sample.server_count = ids.len();
        sample.is_of_etcd = reader.format() == Some(Format::EtcdServer);
        sample.begins_empty = own_facts().next().is_some_and(|fact| fact.event == Event::Term(Term(0)));
        sample.follow_servers(own_facts());
        for fact in own_facts() {
            sample.mark(fact, *sampled[fact.line as usize], &reader);
        }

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
        }
    }

    /// Adds the term of a fact, if it has one.
    fn mark(&mut self, fact: &Fact, line: Line, reader: &LogReader) {
        if fact.named_term() == Term(0) {
            return;
        }

        // Numbers differ from sample to sample, and so does the name of a server of NATS.
        let group = reader.groups.iter().find(|(_, id)| **id == fact.group).map(|(name, _)| name);
        let server = (self.server_count > 1).then(|| reader.names.name(fact.server));
        // A candidate has not reached the term that it asks for, so it cannot follow a leader of that term.
        let term = Term(fact.named_term().0 - u64::from(fact.is_candidacy()));
        self.marks.push(TermMark { line, replica: Digest::of(&(group, server)), term });
    }
}

/// Returns those of every `step`th line about Raft that name their server, each server under one name.
pub(super) fn authors(lines: &[Line], step: usize, texts: &[&str], is_of_real_servers: bool) -> Vec<Author> {
    let mut reader = skimmer(None, is_of_real_servers);
    let mut first_group = None;
    let mut authors = Vec::new();
    for (index, line) in lines.iter().enumerate().filter(|(_, line)| line.may_have_fact).step_by(step) {
        let text = tidy(line.text(texts));
        reader.skim(&text);

        // A server of TiKV has another name in each Raft group.
        let own_fact = reader.facts.iter().find(|fact| reader.is_own_line(fact));
        first_group = first_group.or(own_fact.map(|fact| fact.group));
        let of_fact =
            own_fact.filter(|fact| Some(fact.group) == first_group).map(|fact| reader.names.name(fact.server));
        let named = of_fact.or(peer_names::writer(&text)).map(String::from);

        // The reader forgets the name that the line has given its writer, because the next line may be another's.
        let server = reader.writers[reader.writer].name.take().or(named);
        authors.extend(server.map(|server| Author { index, server }));
        reader.facts.clear();
    }

    for author in &mut authors {
        author.server = reader.names.displayed(&author.server).into();
    }
    authors
}

fn skimmer(default_server: Option<&str>, is_of_real_servers: bool) -> LogReader {
    let mut reader = LogReader { default_server: default_server.map(String::from), ..LogReader::default() };
    reader.server_log.is_server = is_of_real_servers;
    reader.set_writer(None);
    reader
}
