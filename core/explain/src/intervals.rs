//! The intervals that the space-time diagram draws: leadership, downtime, client requests and partitions. They are read
//! from the records, like the story.
//!
//! An interval is *open* until a record ends it. A pause does not end a role, so a server can have two open intervals.

use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Note, ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::links_between;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::roles::{Role, RoleReader};
use raft_sim_picture::sequence::{AxisPosition, Bar, BarKind};

/// The maximum length of each list.
const MAX_INTERVALS: usize = 8_192;

/// A time interval with its content.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stretch<T> {
    /// The content.
    pub what: T,
    /// Its start.
    pub from: Time,
    /// Its end; `None` if it is not over.
    pub to: Option<Time>,
}

/// The state of a server that is not a running follower.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum State {
    /// The server was the leader.
    Leads,
    /// The server was a candidate or asked for pre-votes.
    Stands,
    /// The server was down.
    Down,
    /// The server was paused.
    Paused,
}

impl State {
    /// Returns the state of a running or crashed server; `None` for a follower.
    fn of(role: Role) -> Option<State> {
        match role {
            Role::Leader => Some(State::Leads),
            Role::Candidate | Role::PreCandidate => Some(State::Stands),
            Role::Crashed => Some(State::Down),
            _ => None,
        }
    }
}

/// The outcome of a client's request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    /// There is no result yet.
    Waits,
    /// The operation was applied.
    Ok,
    /// The operation was not applied.
    Failed,
    /// The outcome is unknown.
    Unknown,
}

/// A call of a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Call {
    /// The client.
    pub client: ClientId,
    /// The operation.
    pub words: String,
    /// The outcome.
    pub end: End,
}

/// Cut links, each from one server to another.
pub type Cuts = Vec<(ServerId, ServerId)>;

/// All intervals, oldest first.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Intervals {
    /// The states of servers.
    pub states: Vec<Stretch<(ServerId, State)>>,
    /// The calls of clients.
    pub calls: Vec<Stretch<Call>>,
    /// The times with cut links, each with the list of links.
    pub parted: Vec<Stretch<Cuts>>,
    /// The links that are cut now. After a change, `update_partition` must copy them into `parted`.
    cuts: BTreeSet<(ServerId, ServerId)>,
    roles: RoleReader,
}

impl Intervals {
    /// Returns the states and the cuts of a world whose earlier records are not read. They begin at a given time.
    pub(crate) fn starting_at(world: &World, at: Time) -> Intervals {
        let mut intervals = Intervals { cuts: world.network().cuts.iter().copied().collect(), ..Intervals::default() };
        intervals.update_partition(at);

        for server in world.servers() {
            intervals.set_state(server.id, State::of(Role::of(server)), at);
            if server.condition() == Condition::Paused {
                push(&mut intervals.states, (server.id, State::Paused), at);
            }
        }
        intervals
    }

    /// Updates the intervals with a record.
    pub fn read(&mut self, record: &Record) {
        let at = record.at;
        if let Some((server, role, _)) = self.roles.read(&record.what) {
            return self.set_state(server, State::of(role), at);
        }

        match &record.what {
            What::Paused(id) => push(&mut self.states, (*id, State::Paused), at),
            What::Resumed(id) => self.end_states(*id, at, |state| state == State::Paused),
            What::Asks { client, operation, tries: 1, .. } => {
                let what = Call { client: *client, words: operation.to_string(), end: End::Waits };
                push(&mut self.calls, what, at);
            }
            What::Ended { client, verdict, .. } => self.end_call(*client, verdict, at),
            What::Cut(links) => {
                self.cuts.extend(links);
                self.update_partition(at);
            }
            What::Partitioned(groups) => {
                self.cuts = links_between(groups);
                self.update_partition(at);
            }
            What::Healed(links) => {
                // An empty list means all links.
                if links.is_empty() {
                    self.cuts.clear();
                }
                for link in links {
                    self.cuts.remove(link);
                }
                self.update_partition(at);
            }
            _ => {}
        }
    }

    /// Removes everything at and after a time. `records` are the records before it.
    pub fn cut<'r>(&mut self, at: Time, records: impl Iterator<Item = &'r Record>) {
        forget(&mut self.states, at);
        forget(&mut self.calls, at);
        forget(&mut self.parted, at);
        for call in self.calls.iter_mut().filter(|call| call.to.is_none()) {
            call.what.end = End::Waits;
        }

        let mut replayed = Intervals::default();
        for record in records {
            if matches!(record.what, What::Cut(_) | What::Partitioned(_) | What::Healed(_)) {
                replayed.read(record);
            }
        }
        self.cuts = replayed.cuts;
    }

    /// Ends the state of a server and starts the next one; `None` for a follower.
    fn set_state(&mut self, id: ServerId, state: Option<State>, at: Time) {
        if state.is_some() && state == self.current_state(id) {
            return;
        }

        // This ends a pause too: a paused server makes no decisions, but it can crash.
        self.end_states(id, at, |_| true);
        if let Some(state) = state {
            push(&mut self.states, (id, state), at);
        }
    }

    fn current_state(&self, id: ServerId) -> Option<State> {
        self.states.iter().rev().find_map(|interval| match interval.what {
            (server, state) if server == id && interval.to.is_none() => Some(state),
            _ => None,
        })
    }

    fn end_states(&mut self, id: ServerId, at: Time, should_end: impl Fn(State) -> bool) {
        for interval in self.states.iter_mut().rev().filter(|interval| interval.what.0 == id) {
            let (_, state) = interval.what;
            if interval.to.is_none() && should_end(state) {
                interval.to = Some(at);
            }

            // Every state but a pause begins in `set_state`, which has ended the earlier ones.
            if state != State::Paused {
                break;
            }
        }
    }

    fn end_call(&mut self, client: ClientId, verdict: &Verdict, at: Time) {
        let mut calls = self.calls.iter_mut().rev();
        let Some(call) = calls.find(|call| call.what.client == client && call.to.is_none()) else { return };

        call.to = Some(at);
        call.what.end = match verdict {
            Verdict::Ok(_) => End::Ok,
            Verdict::Failed => End::Failed,
            Verdict::Expired | Verdict::Unknown => End::Unknown,
        };
    }

    /// Starts a new interval after each change of the cut links.
    fn update_partition(&mut self, at: Time) {
        let open = self.parted.last_mut().filter(|last| last.to.is_none());
        let is_unchanged = match &open {
            Some(open) => open.what.iter().eq(&self.cuts),
            None => self.cuts.is_empty(),
        };
        if is_unchanged {
            return;
        }

        if let Some(open) = open {
            open.to = Some(at);
        }
        if !self.cuts.is_empty() {
            push(&mut self.parted, self.cuts.iter().copied().collect(), at);
        }
    }
}

/// The moment at which a server becomes the candidate or the leader of a term. A pre-vote has term 0.
#[derive(Clone, Copy, Debug)]
pub struct TermStart {
    at: Time,
    server: ServerId,
    term: Term,
}

impl TermStart {
    /// Returns the start that a record tells of.
    pub fn of(record: &Record) -> Option<TermStart> {
        let (server, term) = match record.what {
            What::Decided(server, Note::Campaigns { term, .. } | Note::Leads { term, .. }) => (server, term),
            What::Decided(server, Note::AsksFirst { .. }) => (server, Term(0)),
            _ => return None,
        };
        Some(TermStart { at: record.at, server, term })
    }

    /// Returns the terms of the candidates and leaders in a world whose earlier records are not read.
    pub(crate) fn all_in(world: &World, at: Time) -> Vec<TermStart> {
        let start = |server: &Server| {
            let term = match Role::of(server) {
                Role::Candidate | Role::Leader => server.term(),
                Role::PreCandidate => Term(0),
                _ => return None,
            };
            Some(TermStart { at, server: server.id, term })
        };
        world.servers().iter().filter_map(start).collect()
    }
}

/// Splits a state wherever its server starts a term, because a candidate can go through several. The first piece has no
/// known term, and is usually empty. `starts` are in the order of time.
pub(crate) fn split_by_term(state: &Stretch<(ServerId, State)>, starts: &[TermStart]) -> Vec<Stretch<Option<Term>>> {
    let Stretch { what: (server, state), from, to } = *state;
    let first = starts.partition_point(|start| start.at < from);
    let within = starts[first..].iter().take_while(|start| to.is_none_or(|to| start.at < to));
    let has_terms = matches!(state, State::Leads | State::Stands);

    let mut pieces = Vec::new();
    let mut rest = Stretch { what: None, from, to };
    for start in within.filter(|start| has_terms && start.server == server) {
        pieces.push(Stretch { to: Some(start.at), ..rest });
        rest = Stretch { what: Some(start.term), from: start.at, to };
    }
    pieces.push(rest);
    pieces
}

/// Returns the bars of a sequence diagram, one for each term of a state.
pub fn bars(
    states: &mut dyn Iterator<Item = &Stretch<(ServerId, State)>>,
    starts: &[TermStart],
    position: &dyn Fn(Time) -> AxisPosition,
) -> Vec<Bar> {
    let mut bars = Vec::new();
    for stretch in states {
        let (server, state) = stretch.what;
        let kind = match state {
            State::Leads => BarKind::Leader,
            State::Stands => BarKind::Candidate,
            State::Down => BarKind::Crashed,
            State::Paused => BarKind::Paused,
        };
        for Stretch { what: term, from, to } in split_by_term(stretch, starts) {
            if to != Some(from) {
                bars.push(Bar { server, kind, term, from: position(from), to: to.map(position) });
            }
        }
    }
    bars
}

/// Removes the intervals that start at or after a time, and opens those that end there.
fn forget<T>(intervals: &mut Vec<Stretch<T>>, at: Time) {
    intervals.truncate(intervals.partition_point(|interval| interval.from < at));
    for interval in intervals {
        interval.to = interval.to.filter(|to| *to < at);
    }
}

/// Adds an interval. If there are too many, removes the oldest.
fn push<T>(intervals: &mut Vec<Stretch<T>>, what: T, from: Time) {
    if intervals.len() == MAX_INTERVALS {
        intervals.drain(..MAX_INTERVALS / 2);
    }
    intervals.push(Stretch { what, from, to: None });
}

#[cfg(test)]
mod tests {
    use alloc::vec;

    use super::*;
    use raft_core::Term;

    fn read(what: impl IntoIterator<Item = (u64, What)>) -> Intervals {
        let mut lanes = Intervals::default();
        for (at, what) in what {
            lanes.read(&Record { at: Time::millis(at), event: at, what });
        }
        lanes
    }

    const S1: ServerId = ServerId(1);
    const S2: ServerId = ServerId(2);

    #[test]
    fn a_server_leads_until_it_crashes_and_is_down_until_it_restarts() {
        let leads = What::Decided(S1, Note::Leads { term: Term(1), votes: vec![] });
        let lanes = read([(10, leads), (50, What::Crashed(S1, 0)), (90, What::Restarted(S1))]);
        let stretch =
            |state, from, to| Stretch { what: (S1, state), from: Time::millis(from), to: Some(Time::millis(to)) };
        assert_eq!(lanes.states, [stretch(State::Leads, 10, 50), stretch(State::Down, 50, 90)]);
    }

    #[test]
    fn a_paused_server_keeps_its_role() {
        let leads = What::Decided(S1, Note::Leads { term: Term(1), votes: vec![] });
        let lanes = read([(10, leads), (50, What::Paused(S1)), (60, What::Resumed(S1))]);
        assert_eq!(lanes.states[0].to, None);
        assert_eq!(lanes.states[1].to, Some(Time::millis(60)));
    }

    #[test]
    fn the_network_is_partitioned_until_the_last_link_is_healed() {
        let lanes = read([
            (10, What::Partitioned(vec![vec![S1], vec![S2]])),
            (20, What::Healed(vec![(S1, S2)])),
            (30, What::Healed(vec![])),
            (40, What::Cut(vec![(S1, S2)])),
        ]);
        let stretch = |what: &[_], from, to: Option<u64>| Stretch {
            what: what.to_vec(),
            from: Time::millis(from),
            to: to.map(Time::millis),
        };
        let both = stretch(&[(S1, S2), (S2, S1)], 10, Some(20));
        assert_eq!(lanes.parted, [both, stretch(&[(S2, S1)], 20, Some(30)), stretch(&[(S1, S2)], 40, None)]);
    }

    #[test]
    fn a_downtime_ends_after_many_states_of_another_server() {
        let pauses = (1..=600).flat_map(|at| [(at, What::Paused(S2)), (at, What::Resumed(S2))]);
        let lanes = read([(0, What::Crashed(S1, 0))].into_iter().chain(pauses).chain([(700, What::Restarted(S1))]));
        assert_eq!(lanes.states[0].to, Some(Time::millis(700)));
    }
}
