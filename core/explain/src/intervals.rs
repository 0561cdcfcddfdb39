//! The intervals that the space-time diagram draws: leadership, downtime, client requests and partitions. They are read
//! from the records, like the story.

use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Note, RoleName, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::links_between;
use raft_sim_engine::world::node_host::Condition;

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
    cuts: BTreeSet<(ServerId, ServerId)>,
}

impl Intervals {
    /// Returns the states and the cuts of a world whose earlier records are not read.
    pub(crate) fn starting_in(world: &World) -> Intervals {
        let mut lanes = Intervals { cuts: world.network().cuts.iter().copied().collect(), ..Intervals::default() };
        lanes.part(world.now());
        for server in world.servers() {
            let state = match server.view().map(|view| view.role) {
                _ if !server.is_up() => Some(State::Down),
                Some(RoleName::Leader) => Some(State::Leads),
                Some(RoleName::Candidate | RoleName::PreCandidate) => Some(State::Stands),
                _ => None,
            };
            lanes.becomes(server.id, state, world.now());
            if server.condition() == Condition::Paused {
                push(&mut lanes.states, (server.id, State::Paused), world.now());
            }
        }
        lanes
    }

    /// Updates the intervals with a record.
    pub fn read(&mut self, record: &Record) {
        let at = record.at;
        match &record.what {
            What::Decided(id, Note::Leads { .. }) => self.becomes(*id, Some(State::Leads), at),
            What::Decided(id, Note::Campaigns { .. } | Note::AsksFirst { .. }) => {
                self.becomes(*id, Some(State::Stands), at);
            }
            What::Decided(id, Note::StepsDown { .. } | Note::Follows { .. } | Note::GrantsVote { .. })
            | What::GivesUp(id)
            | What::Restarted(id) => self.becomes(*id, None, at),
            What::Crashed(id, _) => self.becomes(*id, Some(State::Down), at),
            What::Paused(id) => push(&mut self.states, (*id, State::Paused), at),
            What::Resumed(id) => self.end(*id, at, |state| state == State::Paused),
            What::Asks { client, operation, tries: 1, .. } => {
                let what = Call { client: *client, words: operation.to_string(), end: End::Waits };
                push(&mut self.calls, what, at);
            }
            What::Ended { client, verdict, .. } => self.ended(*client, verdict, at),
            What::Cut(links) => {
                self.cuts.extend(links);
                self.part(at);
            }
            What::Partitioned(groups) => {
                self.cuts = links_between(groups);
                self.part(at);
            }
            What::Healed(links) => {
                if links.is_empty() {
                    self.cuts.clear();
                }
                links.iter().for_each(|link| _ = self.cuts.remove(link));
                self.part(at);
            }
            _ => {}
        }
    }

    /// Removes everything at and after a time. `records` are the records before it.
    pub fn cut<'r>(&mut self, at: Time, records: impl Iterator<Item = &'r Record>) {
        forget(&mut self.states, at);
        forget(&mut self.calls, at);
        self.calls.iter_mut().filter(|call| call.to.is_none()).for_each(|call| call.what.end = End::Waits);
        forget(&mut self.parted, at);
        let mut cuts = Intervals::default();
        records.filter(|record| is_of_links(&record.what)).for_each(|record| cuts.read(record));
        self.cuts = cuts.cuts;
    }

    /// Ends the state of a server and starts the next one; `None` for a follower.
    fn becomes(&mut self, id: ServerId, state: Option<State>, at: Time) {
        let goes_on = |open: &&Stretch<(ServerId, State)>| open.to.is_none() && open.what.0 == id;
        if let Some(state) = state
            && self.states.iter().rev().find(goes_on).is_some_and(|open| open.what.1 == state)
        {
            return;
        }
        // A paused server makes no decisions, but it can crash.
        self.end(id, at, |_| true);
        if let Some(state) = state {
            push(&mut self.states, (id, state), at);
        }
    }

    fn end(&mut self, id: ServerId, at: Time, which: impl Fn(State) -> bool) {
        let open = self.states.iter_mut().rev().take(OPEN).filter(|open| open.to.is_none() && open.what.0 == id);
        open.filter(|open| which(open.what.1)).for_each(|open| open.to = Some(at));
    }

    fn ended(&mut self, client: ClientId, verdict: &Verdict, at: Time) {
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
    fn part(&mut self, at: Time) {
        let open = self.parted.last_mut().filter(|last| last.to.is_none());
        if open.as_ref().map_or(self.cuts.is_empty(), |open| open.what.iter().eq(&self.cuts)) {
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

fn is_of_links(what: &What) -> bool {
    matches!(what, What::Cut(_) | What::Partitioned(_) | What::Healed(_))
}

/// Removes the intervals that start at or after a time, and opens those that end there.
fn forget<T>(all: &mut Vec<Stretch<T>>, at: Time) {
    all.truncate(all.partition_point(|one| one.from < at));
    all.iter_mut().for_each(|one| one.to = one.to.filter(|to| *to < at));
}

/// Adds an interval. If there are too many, removes the oldest.
fn push<T>(all: &mut Vec<Stretch<T>>, what: T, from: Time) {
    if all.len() == MOST {
        all.drain(..MOST / 2);
    }
    all.push(Stretch { what, from, to: None });
}

/// The maximum number of intervals in each list.
const MOST: usize = 8_192;

/// The number of latest intervals that are searched for the open ones.
const OPEN: usize = 512;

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
}
