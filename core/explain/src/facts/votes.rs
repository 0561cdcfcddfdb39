//! The votes that a candidate can get (§5.2, §5.4.1).

use raft_core::{RoleName, RuleSet, ServerId, Term, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;

use super::links::reaches;
use super::tally;

/// Returns true if a candidate's log is up to date enough for a voter. A server that is down has the log on its disk.
pub fn accepts_log(world: &World, voter: ServerId, candidate: ServerId) -> bool {
    let (Some(voter), Some(candidate)) = (world.server(voter), world.server(candidate)) else { return false };
    let rules = &world.in_force().rules;

    // This is the end of the log as the candidate reports it, which differs only with a broken rule.
    let candidate_last = rules.last_told(candidate.log().last(), candidate.term());
    voter.id == candidate.id || rules.up_to_date(candidate_last, voter.log().last())
}

/// Returns the server for which a voter has voted in a term, if the voter is still in that term.
pub fn vote_in(world: &World, voter: ServerId, term: Term) -> Option<ServerId> {
    world.server(voter).filter(|voter| voter.term() == term)?.voted_for()
}

/// Returns true if several running candidates have divided the votes of a term so that none of them can win it.
pub fn is_split(world: &World, term: Term) -> bool {
    let running = world.servers().iter().filter(|server| server.runs()).filter_map(Server::view);
    let mut candidates = running.filter(|view| view.role == RoleName::Candidate && view.term == term);

    let has_winner = world.servers().iter().any(|server| server.leads() && server.term() == term);
    let has_chance = |view: View<'_>| tally(world, view.members, &|voter| may_get_vote(world, &view, voter)).agreed;
    !has_winner && candidates.clone().count() > 1 && !candidates.any(has_chance)
}

/// Returns true if a voter has voted for a candidate, or is within its reach and has not voted.
fn may_get_vote(world: &World, candidate: &View<'_>, voter: ServerId) -> bool {
    match vote_in(world, voter, candidate.term) {
        _ if candidate.votes.contains(&voter) => true,
        Some(chosen) => chosen == candidate.id,
        None => reaches(world, candidate.id, voter),
    }
}

/// Returns true if a vote request or its reply may be in flight, held, or waiting for a disk. Any message of a user's
/// program may be one.
pub fn are_votes_under_way(world: &World) -> bool {
    let is_vote = |flight: &Flight| {
        matches!(flight.kind(), MessageKind::Vote | MessageKind::VoteReply)
            || matches!(flight.parcel, Parcel::Program { .. })
    };
    let held = world.network().held.iter().map(|flight| &**flight);
    world.arrivals().chain(held).any(is_vote) || world.servers().iter().any(Server::is_writing)
}
