//! The heuristic of the search in `takes.rs`: an estimate of the number of steps to a goal.
//!
//! A step is one delivery, timeout, restart or the like. The estimate counts the replies that a majority still lacks.
//! Each costs a round trip, or a single step if it is already in flight. For example, a follower among five servers is
//! five steps from leading: its timeout and two round trips.
//!
//! The estimate aims at a lower bound, but `to_majority` can be too high, so a solution may not be the shortest.

use alloc::vec::Vec;

use raft_core::{Index, Membership, RoleName, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Compare, MessageKind, Predicate, Protocol, State, Who};

use super::goal::{Goal, is_known};
use crate::facts::copies::stored;
use crate::facts::votes::accepts_log;

/// A distance that no solution has.
const UNREACHABLE: u32 = 1_000;

/// The steps that deliver a request and its reply.
const ROUND_TRIP: u32 = 2;

/// The estimate for a server that needs at least one step, such as a restart, before its timeout.
const NOT_READY: u32 = 2;

/// The estimate for a server that must become a voter before it can lead.
const NOT_A_VOTER: u32 = 3;

impl Goal {
    /// Estimates the number of steps to the goal.
    pub(super) fn distance(&self, world: &World) -> u32 {
        if self.is_reached(world) {
            return 0;
        }

        let steps = match self {
            Goal::Leads(id) => to_lead(world, *id),
            Goal::SomeLeader => to_any_leader(world, None),
            Goal::Committed(at) => to_commit(world, at.index),
            Goal::Known(_, at) if is_known(world, *at) => 1,
            Goal::Known(id, at) => {
                // A follower learns of the commit one message later than the leader.
                let is_leader = world.server(*id).is_some_and(Server::leads);
                to_commit(world, at.index) + u32::from(!is_leader)
            }
            Goal::Answered(client, _) => to_answer(world, *client),
            Goal::Holds(predicate) => to_hold(world, predicate),
        };
        steps.max(1)
    }
}

/// Counts the steps for the obvious parts of a condition: the required leader and the required commits.
fn to_hold(world: &World, predicate: &Predicate) -> u32 {
    match predicate {
        _ if world.holds(predicate) => 0,
        Predicate::And(parts) => parts.iter().map(|part| to_hold(world, part)).max().unwrap_or(0),
        Predicate::Or(parts) => parts.iter().map(|part| to_hold(world, part)).min().unwrap_or(0),
        Predicate::Is(Who::Server(id), State::Leader) | Predicate::LeaderIs(Who::Server(id)) => to_lead(world, *id),
        Predicate::SomeLeader => to_any_leader(world, None),
        Predicate::CommitOn { compare: Compare::Ge | Compare::Eq, index, .. } => to_commit(world, *index),
        _ => 1,
    }
}

/// Counts the steps until a server other than `except` leads. Servers that cannot win an election now are left out.
fn to_any_leader(world: &World, except: Option<ServerId>) -> u32 {
    let electable = world.servers().iter().filter(|server| Some(server.id) != except && !is_behind(world, server.id));
    electable.map(|server| to_lead(world, server.id)).min().unwrap_or(NOT_READY)
}

/// Counts the steps until a server leads: its timeout, and a request and a reply for each missing vote.
fn to_lead(world: &World, id: ServerId) -> u32 {
    let Some(server) = world.server(id) else { return UNREACHABLE };
    let view = match server.view() {
        Some(view) if server.runs() => view,
        _ => return NOT_READY,
    };
    if !view.members.votes(id) {
        return NOT_A_VOTER;
    }

    // At one step for each reply, `to_majority` counts votes. Outside joint consensus it returns at least 2, which is
    // too much for up to three voters.
    let missing_votes = to_majority(view.members, &[id], |_| true);
    let whole_round = ROUND_TRIP * missing_votes;
    let timeout = 1;
    if is_behind(world, id) {
        return to_catch_up(world, id) + timeout + whole_round;
    }

    let rest_of_round = |reply| to_majority(view.members, view.votes, |voter| is_replying(world, voter, id, &[reply]));
    match view.role {
        RoleName::Leader => 0,
        RoleName::Candidate => rest_of_round(MessageKind::VoteReply),
        RoleName::PreCandidate => rest_of_round(MessageKind::PreVoteReply) + whole_round,
        RoleName::Follower => {
            // A leadership transfer skips the pre-vote.
            let is_transfer = world.flights().iter().any(|flight| flight.kind() == MessageKind::TimeoutNow);
            let pre_vote = if world.settings().all().pre_vote && !is_transfer { whole_round } else { 0 };
            timeout + pre_vote + whole_round
        }
    }
}

/// Counts the steps until a server that is behind can have received a leader's entries.
fn to_catch_up(world: &World, id: ServerId) -> u32 {
    let has_incoming = world.flights().iter().any(|flight| flight.to == Place::Server(id) && flight.lost.is_none());
    if has_incoming || world.leader().is_some() { 1 } else { to_any_leader(world, Some(id)) }
}

fn to_commit(world: &World, index: Index) -> u32 {
    let Some(leader) = world.leading() else {
        // A new leader must then receive all acknowledgements again.
        let voters = world.servers().iter().filter_map(Server::view).map(|view| view.members.voters.len()).min();
        let acks = (voters.unwrap_or(0) / 2) as u32;
        return to_any_leader(world, None) + ROUND_TRIP * acks;
    };

    let Some(view) = leader.view() else { return UNREACHABLE };
    let acks = [MessageKind::AppendReply, MessageKind::StreamAck, MessageKind::HeartbeatReply];
    let holders: Vec<ServerId> =
        view.members.all_voters().into_iter().filter(|id| stored(&view, *id) >= index).collect();
    to_majority(view.members, &holders, |voter| is_replying(world, voter, leader.id, &acks))
}

fn to_answer(world: &World, id: ClientId) -> u32 {
    let writes = world.servers().iter().filter_map(Server::process).flat_map(|process| process.waiting.iter());
    let last_index = writes.filter(|(_, waiting)| waiting.client == id).map(|(index, _)| *index).max();
    match last_index {
        Some(index) if world.servers().iter().all(|server| server.commit() < index) => to_commit(world, index),
        _ => 1,
    }
}

/// Counts the steps until `agreed` has grown to a majority, in the set of voters that needs more of them (§6).
fn to_majority(members: &Membership, agreed: &[ServerId], is_replying: impl Fn(ServerId) -> bool) -> u32 {
    let steps_among = |voters: &[ServerId]| {
        let have = voters.iter().filter(|id| agreed.contains(id)).count();
        let missing = (voters.len() / 2 + 1).saturating_sub(have);
        let replying = voters.iter().filter(|id| !agreed.contains(id) && is_replying(**id)).count().min(missing);
        replying as u32 + ROUND_TRIP * (missing - replying) as u32
    };

    // Outside joint consensus, the empty set of outgoing voters counts as one round trip, which can be too much.
    steps_among(&members.voters).max(steps_among(&members.outgoing))
}

/// Returns true if a voter's reply of one of these kinds is one step away: it is in flight, or the asker's own.
fn is_replying(world: &World, voter: ServerId, asker: ServerId, kinds: &[MessageKind]) -> bool {
    let route = (Place::Server(voter), Place::Server(asker));
    let is_reply =
        |flight: &Flight| (flight.from, flight.to) == route && flight.lost.is_none() && kinds.contains(&flight.kind());
    voter == asker || world.flights().into_iter().any(is_reply)
}

/// Returns true if a server cannot be elected, because too many logs are newer than its own (§5.4.1).
pub(super) fn is_behind(world: &World, id: ServerId) -> bool {
    let Some(view) = world.server(id).and_then(Server::view) else { return false };
    if world.protocol() != Protocol::Raft || view.role == RoleName::Leader || !view.members.votes(id) {
        return false;
    }

    // A voter whose log is newer now can have voted before.
    let would_refuse = |voter: ServerId| {
        world.server(voter).is_some()
            && !accepts_log(world, voter, id)
            && !view.votes.contains(&voter)
            && !is_replying(world, voter, id, &[MessageKind::VoteReply, MessageKind::PreVoteReply])
    };
    let half_refuse =
        |voters: &[ServerId]| voters.iter().filter(|voter| would_refuse(**voter)).count() * 2 >= voters.len();

    half_refuse(&view.members.voters) || (view.members.is_joint() && half_refuse(&view.members.outgoing))
}
