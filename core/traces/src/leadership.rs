//! The leaders of a real cluster over time, according to the logs of its servers.
//!
//! A *reign* is one leadership, and a *signal* a line that names a known problem.

mod starts;

use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};
use raft_sim_scenario::text::Text;

use super::endings::Ending;
use super::reign::Reign;
use super::signals::Signal;
use super::time_stamps::{Moment, SECOND};
use super::{Event, Fact, LogReader};

/// The usual least size of a cluster. A log with fewer servers probably lacks some.
const MIN_SERVERS: usize = 3;

/// The leaders of one Raft group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leadership {
    /// The name of the group, where the servers have several.
    pub group: Option<String>,
    /// The servers in the log.
    pub servers: Vec<String>,
    /// The leaderships in the order of their terms.
    pub leaders: Vec<LeaderInterval>,
}

/// A leadership of one server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaderInterval {
    /// The term, if the log has it.
    pub term: Option<u64>,
    /// The leader, with its name in the log.
    pub leader: String,
    /// The start. It prints as `?` if the log does not show it.
    pub from: Moment,
    /// The line of the start: see [`Report::place`](super::Report::place).
    pub line: u64,
    /// The end and its cause. `None` if the server was still the leader at the end of the log.
    pub lost: Option<(Moment, Loss)>,
    /// The line that explains the end.
    pub cause: Option<Odd>,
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

/// The leaders of all Raft groups, and why they were lost.
#[derive(Default)]
pub(crate) struct Leaders {
    /// The group with the most lines comes first.
    pub groups: Vec<Leadership>,
    /// The number of leaderships that began before the log.
    pub earlier: usize,
    /// The end of each leadership, by its line and its term.
    pub endings: BTreeMap<(u64, Option<u64>), Ending>,
}

/// Returns the leaders of a log. Its facts must be sorted by group and then by time, and its signals by time.
pub(crate) fn all(reader: &LogReader) -> Leaders {
    let mut leaders = Leaders::default();
    for facts in reader.facts.chunk_by(|a, b| a.group == b.group) {
        leaders.add_group(facts, reader);
    }
    leaders
}

/// Returns the first of the elections after the last leader of the largest Raft group, if they repeat.
pub(crate) fn leaderless(reader: &LogReader) -> Option<Odd> {
    let largest_group = reader.facts.chunk_by(|a, b| a.group == b.group).next()?;
    let after_leader = largest_group.rsplit(|fact| fact.names_leader() || fact.event == Event::Follows).next()?;
    let mut candidacies = after_leader.iter().filter(|fact| fact.is_candidacy());
    let first = candidacies.next()?;

    // Several lines belong to one election, and the next election comes a timeout later.
    let repeats = candidacies.any(|fact| {
        let is_later = fact.at.0 - first.at.0 > SECOND || (first.is_own_vote() && fact.term() > first.term());
        fact.server == first.server && is_later
    });

    let server = Text::verbatim(reader.names.name(first.server));
    let meaning = text!("{server} starts one election after another, and no line shows a winner", server);
    repeats.then_some(Odd { at: first.at, line: first.line, meaning })
}

impl Leaders {
    /// Adds the Raft group of these facts, if it has a leader.
    fn add_group(&mut self, facts: &[Fact], reader: &LogReader) {
        let starts = starts::all(facts);
        let earlier = EarlierLeader::before(starts.first().copied(), facts);
        let Some(first) = earlier.as_ref().map(|earlier| &earlier.start).or(starts.first().copied()) else { return };

        let undated = reader.server_log.signals.partition_point(|signal| signal.at == Moment::UNKNOWN);
        let signals = &reader.server_log.signals[undated..];
        // The program that printed each server's own lines. Facts from messages are not "in order".
        let mut writers: BTreeMap<ServerId, usize> = BTreeMap::new();
        for fact in facts.iter().filter(|fact| fact.basis.is_in_order()) {
            writers.entry(fact.server).or_insert(fact.writer);
        }

        let shows_every_leader = shows_every_leader(facts, &writers, reader);
        let reign = |start, server, next: usize| {
            let leader_writer = writers.get(&server).copied();
            Reign { reader, facts, signals, start, next: starts.get(next).copied(), leader_writer, shows_every_leader }
        };

        let mut leaders = Vec::new();
        if let Some(EarlierLeader { start, term, line }) = &earlier {
            leaders.push(self.add_reign(&reign(start, start.server, 0), *term, *line));
            self.earlier += 1;
        }
        for (index, start) in starts.iter().enumerate() {
            leaders.push(self.add_reign(&reign(start, start.server, index + 1), Some(start.term()), start.line));
        }

        self.groups.push(Leadership {
            group: reader.groups.iter().find(|(_, id)| **id == first.group).map(|(name, _)| name.clone()),
            servers: server_names(facts, reader),
            leaders,
        });
    }

    /// Records how a leadership ended, and returns its interval. `line` names the leader.
    fn add_reign(&mut self, reign: &Reign, term: Option<Term>, line: u64) -> LeaderInterval {
        let Fact { server, at, part, .. } = *reign.start;
        let from = reign.reader.known_time(part, at);
        let term = term.map(|term| term.0).filter(|term| *term > 0);
        let leader = reign.reader.names.name(server).to_string();
        let Some(end) = reign.end() else {
            return LeaderInterval { term, leader, from, line, lost: None, cause: None, without: None };
        };

        self.endings.insert((line, term), end.ending);

        let without = reign.next.map(|next| (next.at.0 - end.at.0).max(0).unsigned_abs());
        LeaderInterval {
            term,
            leader,
            from,
            line,
            lost: Some((end.at, end.ending.reason.loss())),
            cause: end.cause,
            without,
        }
    }
}

/// A leadership that began before the log, which shows only its end.
struct EarlierLeader {
    /// A made-up fact before the first line. Its term is the last one before the end, because the log cannot show the
    /// earlier ones.
    start: Fact,
    term: Option<Term>,
    /// The line that names the leader.
    line: u64,
}

impl EarlierLeader {
    /// Returns the leader that a server loses before `next`, which is the first leadership whose start the log shows.
    fn before(next: Option<&Fact>, facts: &[Fact]) -> Option<EarlierLeader> {
        let mut earlier = facts.iter().take_while(|fact| !matches!(fact.event, Event::Leads(_)));
        earlier.find_map(|fact| {
            let Event::Led { term, until } = fact.event else { return None };

            // A follower can lose a leader that goes on leading.
            let is_replaced =
                next.is_some_and(|next| next.term() > until || next.term() == until && next.server != fact.server);
            let last_term = Term(until.0.saturating_sub(1).max(1));
            let start = Fact { event: Event::Leads(Some(last_term)), line: 0, at: Moment::UNKNOWN, ..fact.clone() };
            (is_replaced || fact.basis.is_in_order()).then_some(EarlierLeader { start, term, line: fact.line })
        })
    }
}

fn server_names(facts: &[Fact], reader: &LogReader) -> Vec<String> {
    let mut servers: Vec<ServerId> =
        facts.iter().filter(|fact| fact.is_substantial() || fact.names_leader()).map(|fact| fact.server).collect();
    servers.sort_unstable();
    servers.dedup();
    servers.into_iter().map(|id| reader.names.name(id).to_string()).collect()
}

impl Odd {
    pub(crate) fn of(signal: &Signal) -> Odd {
        Odd { at: signal.at, line: signal.line, meaning: signal.problem.proves.into() }
    }
}

/// Returns true if each leader has a line: the servers name the leaders that they hear of, or all of them have lines of
/// their own. A server that wins has the entries of the leaders before it, so it has heard of a leader since then.
fn shows_every_leader(facts: &[Fact], writers: &BTreeMap<ServerId, usize>, reader: &LogReader) -> bool {
    let has_hearsay = facts.iter().any(|fact| fact.names_leader() && !fact.basis.is_in_order());
    let mut members = reader.peers.members(facts[0].group);
    has_hearsay || (writers.len() >= MIN_SERVERS && members.all(|member| writers.contains_key(&member)))
}
