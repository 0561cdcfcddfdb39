//! The goal of a search for steps, and a lower bound for the number of steps to it.

use alloc::boxed::Box;

use raft_core::{Index, Membership, Position, RoleName, RuleSet, ServerId, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Compare, MessageKind, Predicate, Protocol, State, Who};

use super::Question;

/// A condition to achieve.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Goal {
    /// This server is the leader.
    Leads(ServerId),
    /// Any server is the leader.
    SomeLeader,
    /// A server knows that this entry is committed. With term 0, any entry at the index counts.
    Committed(Position),
    /// This server knows that the entry is committed.
    Known(ServerId, Position),
    /// The client has the answer to the operation with this number; `None` for all its operations.
    Answered(ClientId, Option<u64>),
    /// The condition holds.
    Holds(Box<Predicate>),
}

/// A distance that no solution has.
const FAR: u32 = 1_000;

impl Goal {
    /// Returns the goal of a question.
    pub fn of(question: Question, world: &World) -> Goal {
        match question {
            Question::NotLeader(id) => Goal::Leads(id),
            Question::NoLeader => Goal::SomeLeader,
            Question::NotCommitted(index) => Goal::Committed(meant(world, index)),
            Question::NotKnown(id, index) => Goal::Known(id, meant(world, index)),
            Question::Waits(client, serial) => Goal::Answered(client, serial),
        }
    }

    /// Returns true if the goal is reached.
    pub fn is_reached(&self, world: &World) -> bool {
        match self {
            Goal::Leads(id) => world.server(*id).is_some_and(Server::leads),
            Goal::SomeLeader => world.leader().is_some(),
            Goal::Committed(at) => {
                let committed = world.checker().committed_term(at.index);
                is_known(world, *at) || committed.is_some_and(|term| at.term.0 == 0 || term == at.term)
            }
            Goal::Known(id, at) => world.server(*id).is_some_and(|server| knows(world, server, *at)),
            Goal::Answered(id, serial) => {
                let Some(client) = world.client(*id) else { return false };
                match serial {
                    None => client.current.is_none(),
                    Some(serial) => {
                        let last = client.calls(*serial).last().and_then(|call| call.result.as_ref());
                        last.is_some_and(|(_, verdict)| !matches!(verdict, Verdict::Unknown))
                    }
                }
            }
            Goal::Holds(predicate) => world.holds(predicate),
        }
    }

    /// Returns a lower bound for the number of steps to the goal.
    pub(super) fn distance(&self, world: &World) -> u32 {
        if self.is_reached(world) {
            return 0;
        }
        let near = match self {
            Goal::Leads(id) => to_lead(world, *id),
            Goal::SomeLeader => to_be_led(world, None),
            Goal::Committed(at) => to_commit(world, at.index),
            Goal::Known(id, at) => {
                let known = is_known(world, *at);
                let asked = world.server(*id).is_some_and(Server::leads);
                if known { 1 } else { to_commit(world, at.index) + u32::from(!asked) }
            }
            Goal::Answered(client, _) => to_answer(world, *client),
            Goal::Holds(predicate) => to_hold(world, predicate),
        };
        near.max(1)
    }

    /// Returns true if a message can contribute to the goal. A message of an older term cannot (§5.1).
    pub(super) fn concerns(&self, world: &World, flight: &Flight) -> bool {
        if let (Parcel::Raft(envelope), Place::Server(to)) = (&flight.parcel, flight.to)
            && world.server(to).is_some_and(|server| envelope.term < server.term())
        {
            return false;
        }
        match self {
            Goal::Leads(id) if world.leader().is_none() && !is_behind(world, *id) => {
                [flight.from, flight.to].contains(&Place::Server(*id))
            }
            Goal::Answered(..) | Goal::Holds(_) => true,
            _ => flight.from.server().is_some() && flight.to.server().is_some(),
        }
    }

    /// Returns true if an election of this server can contribute to the goal.
    pub(super) fn wants_to_stand(&self, world: &World, id: ServerId) -> bool {
        match self {
            Goal::Leads(server) => *server == id || is_behind(world, *server),
            Goal::SomeLeader | Goal::Holds(_) => true,
            // A leader steps down when it hears of a higher term, so a server with such a term needs another leader.
            _ => world.leading().is_none_or(|leader| world.servers().iter().any(|other| other.term() > leader.term())),
        }
    }
}

/// Returns the least cost of the obvious parts of a condition: the required leader and the required commits.
fn to_hold(world: &World, predicate: &Predicate) -> u32 {
    match predicate {
        _ if world.holds(predicate) => 0,
        Predicate::And(parts) => parts.iter().map(|part| to_hold(world, part)).max().unwrap_or(0),
        Predicate::Or(parts) => parts.iter().map(|part| to_hold(world, part)).min().unwrap_or(0),
        Predicate::Is(Who::Server(id), State::Leader) | Predicate::LeaderIs(Who::Server(id)) => to_lead(world, *id),
        Predicate::SomeLeader => to_be_led(world, None),
        Predicate::CommitOn { compare: Compare::Ge | Compare::Eq, index, .. } => to_commit(world, *index),
        _ => 1,
    }
}

/// Returns the entry that a question about an index means: the committed one, otherwise the leader's, otherwise the
/// newest.
pub(crate) fn meant(world: &World, index: Index) -> Position {
    // The next leader of Multi-Paxos gives the entry another term.
    if world.protocol() == Protocol::MultiPaxos {
        return Position { index, ..Position::default() };
    }
    let at = |server: &Server| server.log().position(index);
    let committed = world.servers().iter().filter(|server| server.commit() >= index).find_map(at);
    let leaders = world.leading().and_then(at);
    let newest = world.servers().iter().filter_map(at).max();
    let forgotten = world.checker().committed_term(index).map(|term| Position { term, index });
    committed.or(forgotten).or(leaders).or(newest).unwrap_or(Position { index, ..Position::default() })
}

/// Returns true if any server that is up knows that an entry is committed.
fn is_known(world: &World, at: Position) -> bool {
    world.servers().iter().any(|server| knows(world, server, at))
}

/// Returns true if a server knows that an entry is committed. Its snapshot contains the committed entries.
fn knows(world: &World, server: &Server, at: Position) -> bool {
    let term = || server.log().term(at.index).or_else(|| world.checker().committed_term(at.index));
    server.commit() >= at.index && term().is_none_or(|term| at.term.0 == 0 || term == at.term)
}

/// Returns the least number of steps until a server other than `except` is the leader. Servers that cannot win an
/// election now do not count.
fn to_be_led(world: &World, except: Option<ServerId>) -> u32 {
    let servers = world.servers().iter().filter(|server| Some(server.id) != except && !is_behind(world, server.id));
    servers.map(|server| to_lead(world, server.id)).min().unwrap_or(2)
}

/// Returns true if a server cannot be elected, because too many logs are newer than its own (§5.4.1).
fn is_behind(world: &World, id: ServerId) -> bool {
    let Some(view) = world.server(id).and_then(Server::view) else { return false };
    let rules = &world.in_force().rules;
    let comes = |voter| steps_to_reply(world, id, voter, &[MessageKind::VoteReply, MessageKind::PreVoteReply]) == 1;
    let newer = |voter: &ServerId| {
        let log = world.server(*voter).map_or(view.last, |other| other.log().last());
        *voter != id && !rules.up_to_date(view.last, log) && !view.votes.contains(voter) && !comes(*voter)
    };
    let most = |voters: &[ServerId]| voters.iter().filter(|voter| newer(voter)).count() * 2 >= voters.len();
    world.protocol() == Protocol::Raft
        && view.role != RoleName::Leader
        && view.members.votes(id)
        && (most(&view.members.voters) || view.members.is_joint() && most(&view.members.outgoing))
}

/// Returns the least number of steps until a server is the leader: its timeout, and a request and a reply for each
/// missing vote.
fn to_lead(world: &World, id: ServerId) -> u32 {
    let Some(server) = world.server(id) else { return FAR };
    let Some(view) = server.view().filter(|_| server.runs()) else { return 2 };
    if !view.members.votes(id) {
        return 3;
    }
    if is_behind(world, id) {
        // The server must first receive a leader's entries. Then it starts another election.
        let came = world.flights().iter().any(|f| f.to == Place::Server(id) && f.lost.is_none());
        let first = if came || world.leader().is_some() { 1 } else { to_be_led(world, Some(id)) };
        return first + 1 + 2 * most_missing(view.members, &[id], |_| 1);
    }
    let ask =
        |votes: &[ServerId], kind| most_missing(view.members, votes, |voter| steps_to_reply(world, id, voter, &[kind]));
    let afresh = 2 * most_missing(view.members, &[id], |_| 1);
    match view.role {
        RoleName::Leader => 0,
        RoleName::Candidate => ask(view.votes, MessageKind::VoteReply),
        RoleName::PreCandidate => afresh + ask(view.votes, MessageKind::PreVoteReply),
        RoleName::Follower => {
            let called = world.flights().iter().any(|f| f.kind() == MessageKind::TimeoutNow);
            let first = if world.settings().all().pre_vote && !called { afresh } else { 0 };
            1 + first + afresh
        }
    }
}

/// Returns the least cost of the missing votes, in the configuration that misses most.
fn most_missing(members: &Membership, have: &[ServerId], cost: impl Fn(ServerId) -> u32) -> u32 {
    let half = |voters: &[ServerId]| {
        let has = voters.iter().filter(|id| have.contains(id)).count();
        let mut costs = [0_usize; 3];
        voters.iter().filter(|id| !have.contains(id)).for_each(|id| costs[cost(*id).min(2) as usize] += 1);
        let missing = (voters.len() / 2 + 1).saturating_sub(has);
        let cheap = missing.min(costs[1]);
        (cheap + 2 * (missing - cheap)) as u32
    };
    half(&members.voters).max(half(&members.outgoing))
}

/// Returns the number of steps until a voter's reply arrives: one if it is in flight, otherwise two.
fn steps_to_reply(world: &World, id: ServerId, voter: ServerId, kinds: &[MessageKind]) -> u32 {
    let (from, to) = (Place::Server(voter), Place::Server(id));
    let comes = |f: &&Flight| (f.from, f.to) == (from, to) && f.lost.is_none() && kinds.contains(&f.kind());
    if voter == id || world.flights().iter().any(comes) { 1 } else { 2 }
}

fn to_commit(world: &World, index: Index) -> u32 {
    let Some(leader) = world.leading() else {
        // A new leader must then receive all acknowledgements again.
        let voters = world.servers().iter().filter_map(Server::view).map(|view| view.members.voters.len()).min();
        return to_be_led(world, None) + 2 * (voters.unwrap_or(0) / 2) as u32;
    };
    let Some(view) = leader.view() else { return FAR };
    let replies = [MessageKind::AppendReply, MessageKind::StreamAck, MessageKind::HeartbeatReply];
    let has: alloc::vec::Vec<ServerId> =
        view.members.all_voters().into_iter().filter(|id| stored(&view, *id) >= index).collect();
    most_missing(view.members, &has, |voter| steps_to_reply(world, leader.id, voter, &replies))
}

pub(crate) fn stored(view: &View<'_>, id: ServerId) -> Index {
    if id == view.id {
        return view.durable;
    }
    view.followers.iter().find(|progress| progress.server == id).map_or(Index(0), |progress| progress.matched)
}

fn to_answer(world: &World, id: ClientId) -> u32 {
    let waits = world.servers().iter().filter_map(Server::process).flat_map(|process| process.waiting.iter());
    let index = waits.filter(|(_, waiting)| waiting.client == id).map(|(index, _)| *index).max();
    match index {
        Some(index) if world.servers().iter().all(|server| server.commit() < index) => to_commit(world, index),
        _ => 1,
    }
}
