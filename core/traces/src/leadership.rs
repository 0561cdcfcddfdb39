//! The leaders of a real cluster over time, according to the logs of its servers.

use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};
use raft_sim_scenario::text::Text;

use super::signals::{Fault, Signal};
use super::time_stamps::Moment;
use super::{Event, Fact, LogReader};

/// The time before the end of a leadership in which its cause is searched, in microseconds.
const CAUSE: i64 = 30_000_000;
/// The longest election timeout of real systems, in microseconds.
const SIGHT: i64 = 20_000_000;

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
    /// The time without a leader after it, in microseconds. `None` if no other leader followed.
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

/// Returns the leaders of each Raft group, and the causes of their losses. The group with the most lines comes first. The
/// facts are in order.
pub(crate) fn all(reader: &LogReader) -> (Vec<Leadership>, Vec<Cause>) {
    let mut causes = Vec::new();
    let groups =
        reader.facts.chunk_by(|a, b| a.group == b.group).map(|facts| Leadership::of(facts, reader, &mut causes));
    (groups.filter(|leadership| !leadership.leaders.is_empty()).collect(), causes)
}

impl Leadership {
    fn of(facts: &[Fact], reader: &LogReader, causes: &mut Vec<Cause>) -> Leadership {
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
        let undated = reader.signals.partition_point(|signal| signal.at == Moment::default());
        let signals = &reader.signals[undated..];
        let mut leaders = Vec::new();
        for (place, reign) in begun.iter().enumerate() {
            let next = begun.get(place + 1).copied();
            let (id, from) = (reign.server, reign.at);
            let term = Some(reign.term().0).filter(|term| *term > 0);
            let leader = names.name(id).to_string();
            let lost = loses(facts, reign, next).map(|at| {
                // The others can have lost the leader some time before they asked for votes.
                let missed = |signal: &&Signal| {
                    signal.about == Some(id) && signal.kind.fault == Fault::Network && signal.at > from
                };
                let seen = between(signals, |signal| signal.at, at.0 - SIGHT, at.0);
                let since = seen.iter().find(missed).map_or(at, |signal| signal.at);
                let (loss, line) = why(facts, (id, homes.get(&id)), from, at, signals);
                causes.extend(line.map(|line| Cause { leader: leader.clone(), term, line }));
                (since, loss)
            });
            let without = next.zip(lost).map(|(next, (at, _))| (next.at.0 - at.0).max(0).unsigned_abs());
            leaders.push(LeaderInterval { term, leader, from, line: reign.line, lost, without });
        }
        let mut servers: Vec<ServerId> = facts.iter().filter(|fact| fact.tells()).map(|fact| fact.server).collect();
        servers.sort_unstable();
        servers.dedup();
        let first = leaders.first().map_or(Moment::default(), |reign| reign.from);
        let odd = signals.iter().find(|signal| signal.at > first).or(signals.first());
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
    fn of(signal: &Signal) -> Odd {
        Odd { at: signal.at, line: signal.line, meaning: signal.kind.meaning.into() }
    }
}

/// Returns the part between two times of a list in the order of time.
fn between<T>(all: &[T], at: impl Fn(&T) -> Moment, from: i64, to: i64) -> &[T] {
    let start = all.partition_point(|one| at(one).0 < from);
    &all[start..all.partition_point(|one| at(one).0 <= to).max(start)]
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
            Event::NoLeader => lost = true,
            Event::Leads(None) if lost || begun.last().is_none_or(|last| last.server != fact.server) => {
                begun.push(fact);
                lost = false;
            }
            _ => {}
        }
    }
    begun
}

/// Returns the end of a leadership: the leader logs it, or the next leader asks for votes.
fn loses(facts: &[Fact], reign: &Fact, next: Option<&Fact>) -> Option<Moment> {
    let leader = reign.server;
    // Nothing after the next leader matters.
    let until = next.map_or(i64::MAX, |next| next.at.0);
    let later = between(facts, |fact| fact.at, reign.at.0, until);
    let later = || later.iter().filter(|fact| fact.line != reign.line);
    let own = later().filter(|fact| fact.server == leader && fact.basis.is_in_order()).find(|fact| match fact.event {
        Event::Follows | Event::Crash | Event::Restart => true,
        _ => fact.term() > reign.term() && reign.term() > Term(0),
    });
    let stands =
        |fact: &Fact| matches!(fact.event, Event::Campaigns(_)) || fact.is_own_vote() && fact.term() > reign.term();
    let asks =
        next.and_then(|next| later().find(|fact| fact.server == next.server && stands(fact) && fact.at <= next.at));
    let unseen = later().find(|fact| reign.term() == Term(0) && fact.event == Event::NoLeader);
    let ends = [own, asks, unseen].into_iter().flatten().map(|fact| fact.at).min();
    ends.or(next.map(|next| next.at)).map(|at| next.map_or(at, |next| at.min(next.at)))
}

/// Returns the cause from the lines of the leader, or from those of the others, and the first line about it.
fn why(
    facts: &[Fact],
    (leader, home): (ServerId, Option<&usize>),
    from: Moment,
    at: Moment,
    signals: &[Signal],
) -> (Loss, Option<Odd>) {
    let (first, last) = (from.0.max(at.0 - CAUSE), at.0 + 1_000_000);
    let signals = between(signals, |signal| signal.at, first, last);
    // The leader's own lines come first.
    let said = |fault: Fault, own: bool| {
        let fits = |signal: &&Signal| signal.kind.fault == fault && (home == Some(&signal.origin)) == own;
        signals.iter().find(fits).map(Odd::of)
    };
    let stops = |fact: &&Fact| fact.server == leader && matches!(fact.event, Event::Crash | Event::Restart);
    let stop = || {
        let fact = between(facts, |fact| fact.at, first, last).iter().find(stops)?;
        Some(Odd { at: fact.at, line: fact.line, meaning: "the server restarted".into() })
    };
    let causes = [
        (Loss::Stopped, said(Fault::Stop, true).or_else(stop)),
        (Loss::Slow, said(Fault::Slow, true)),
        (Loss::Network, said(Fault::Network, true).or_else(|| said(Fault::Network, false))),
    ];
    let cause = causes.into_iter().find(|(_, line)| line.is_some());
    cause.unwrap_or((Loss::Unknown, None))
}
