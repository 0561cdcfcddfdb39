//! The leaders of a real cluster over time, according to the logs of its servers.

use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};
use raft_sim_scenario::text::Text;

use super::endings::Ending;
use super::reign::{Reign, misses};
use super::signals::Signal;
use super::time_stamps::Moment;
use super::{Event, Fact, LogReader};

/// The leaders of one Raft group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leadership {
    /// The name of the group, where the servers have several.
    pub group: Option<String>,
    /// The servers in the log.
    pub servers: Vec<String>,
    /// The leaderships in the order of their terms.
    pub leaders: Vec<LeaderInterval>,
    /// The first unusual line.
    pub odd: Option<Odd>,
    /// The time of the last line.
    pub ends: Moment,
}

/// A leadership of one server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaderInterval {
    /// The term, if the log has it.
    pub term: Option<u64>,
    /// The leader, with its name in the log.
    pub leader: String,
    /// The start.
    pub from: Moment,
    /// The line of the start: see [`Report::place`](super::Report::place).
    pub line: u64,
    /// The end and its cause. `None` if the server was still the leader at the end of the log.
    pub lost: Option<(Moment, Loss)>,
    /// The time from its end to the next leader, in microseconds. `None` if no other leader followed. It can be too
    /// short: [`Report::ending`](super::Report::ending) says whether it is exact.
    pub without: Option<u64>,
}

/// The reason why a cluster lost its leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Loss {
    /// The leader stopped or restarted.
    Stopped,
    /// The leader was busy with its disk or with other work.
    Slow,
    /// The connection between the leader and the others failed.
    Network,
    /// The log contains no reason.
    Unknown,
}

/// The line that explains why a server lost its leadership.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cause {
    /// The server, with its name in the log.
    pub leader: String,
    /// The term, if the log has it.
    pub term: Option<u64>,
    /// The line.
    pub line: Odd,
}

/// An unusual line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Odd {
    /// Its time.
    pub at: Moment,
    /// The line: see [`Report::place`](super::Report::place).
    pub line: u64,
    /// Its meaning.
    pub meaning: Text,
}

impl Leadership {
    /// Returns the total time without a leader in microseconds, and the number of such intervals.
    pub fn without_leader(&self) -> (u64, usize) {
        let gaps = || self.leaders.iter().filter_map(|reign| reign.without).filter(|gap| *gap > 0);
        (gaps().sum(), gaps().count())
    }
}

/// The leaders of all Raft groups, and why they were lost.
#[derive(Default)]
pub(crate) struct Leaders {
    /// The group with the most lines comes first.
    pub groups: Vec<Leadership>,
    pub causes: Vec<Cause>,
    /// The end of each leadership, by its line and its term.
    pub endings: BTreeMap<(u64, Option<u64>), Ending>,
}

/// Returns the leaders of a log whose facts are in order.
pub(crate) fn all(reader: &LogReader) -> Leaders {
    let mut all = Leaders::default();
    for facts in reader.facts.chunk_by(|a, b| a.group == b.group) {
        let group = Leadership::of(facts, reader, &mut all);
        all.groups.extend(Some(group).filter(|group| !group.leaders.is_empty()));
    }
    all
}

/// Returns the first of the elections after the last leader of the largest Raft group, if they repeat.
pub(crate) fn leaderless(reader: &LogReader) -> Option<Odd> {
    let facts = reader.facts.chunk_by(|a, b| a.group == b.group).next()?;
    let last = facts.rsplit(|fact| matches!(fact.event, Event::Leads(_) | Event::Follows)).next()?;
    let is_candidacy = |fact: &&Fact| fact.is_own_vote() || matches!(fact.event, Event::Campaigns(_));
    let first = last.iter().find(is_candidacy)?;
    // Several lines belong to one election, and the next election comes a timeout later.
    let again = last.iter().filter(is_candidacy).any(|fact| {
        let is_later = fact.at.0 - first.at.0 > 1_000_000 || first.is_own_vote() && fact.term() > first.term();
        fact.server == first.server && is_later
    });
    let server = Text::verbatim(reader.names.name(first.server));
    let meaning = text!("{server} starts one election after another, and no line shows a winner", server);
    again.then_some(Odd { at: first.at, line: first.line, meaning })
}

impl Leadership {
    fn of(facts: &[Fact], reader: &LogReader, all: &mut Leaders) -> Leadership {
        let names = &reader.names;
        let group = facts.first().map_or(0, |fact| fact.group);
        let name = reader.groups.iter().find(|(_, id)| **id == group).map(|(name, _)| name.clone());
        let begun = by_term(facts);
        let begun = if begun.is_empty() { without_terms(facts) } else { begun };
        let ends = facts.iter().map(|fact| fact.at).max().unwrap_or_default();
        let mut homes: BTreeMap<ServerId, usize> = BTreeMap::new();
        for fact in facts.iter().filter(|fact| fact.basis.is_in_order()) {
            homes.entry(fact.server).or_insert(fact.origin);
        }
        // The signals are in the order of their times.
        let undated = reader.server_log.signals.partition_point(|signal| signal.at == Moment::default());
        let signals = &reader.server_log.signals[undated..];
        let mut leaders = Vec::new();
        for (place, reign) in begun.iter().enumerate() {
            let next = begun.get(place + 1).copied();
            let (id, from) = (reign.server, reign.at);
            let term = Some(reign.term().0).filter(|term| *term > 0);
            let leader = names.name(id).to_string();
            let home = homes.get(&id).copied();
            let lost = Reign { reader, facts, signals, start: reign, next, home }.end().map(|(at, ending, line)| {
                all.causes.extend(line.map(|line| Cause { leader: leader.clone(), term, line }));
                all.endings.insert((reign.line, term), ending);
                (at, ending.reason.loss())
            });
            let without = next.zip(lost).map(|(next, (at, _))| (next.at.0 - at.0).max(0).unsigned_abs());
            leaders.push(LeaderInterval { term, leader, from, line: reign.line, lost, without });
        }
        let mut servers: Vec<ServerId> =
            facts.iter().filter(|fact| fact.is_substantial()).map(|fact| fact.server).collect();
        servers.sort_unstable();
        servers.dedup();
        let first = leaders.first().map_or(Moment::default(), |reign| reign.from);
        let trouble = || signals.iter().filter(|signal| signal.problem.is_trouble());
        let odd = trouble().find(|signal| signal.at > first).or(trouble().next());
        Leadership {
            group: name,
            servers: servers.into_iter().map(|id| names.name(id).to_string()).collect(),
            leaders,
            odd: odd.map(Odd::of),
            ends,
        }
    }
}

impl Odd {
    pub(crate) fn of(signal: &Signal) -> Odd {
        Odd { at: signal.at, line: signal.line, meaning: signal.problem.proves.into() }
    }
}

/// Returns the first line of each term that names its leader. The leader's own line is preferred.
fn by_term(facts: &[Fact]) -> Vec<&Fact> {
    let mut terms: BTreeMap<Term, &Fact> = BTreeMap::new();
    for fact in facts {
        let Event::Leads(Some(term)) = fact.event else { continue };
        let known = terms.entry(term).or_insert(fact);
        if fact.basis.is_in_order() && !known.basis.is_in_order() {
            *known = fact;
        }
    }
    terms.into_values().collect()
}

/// Returns the same for a log without terms: each line that names another leader, or the same one after a time without
/// a leader.
fn without_terms(facts: &[Fact]) -> Vec<&Fact> {
    let mut begun: Vec<&Fact> = Vec::new();
    let mut lost = false;
    for fact in facts {
        match fact.event {
            Event::NoLeader => lost |= begun.last().is_some_and(|last| misses(facts, fact, last)),
            Event::Restart => lost |= begun.last().is_some_and(|last| last.server == fact.server),
            Event::Leads(None) if lost || begun.last().is_none_or(|last| last.server != fact.server) => {
                begun.push(fact);
                lost = false;
            }
            _ => {}
        }
    }
    begun
}
