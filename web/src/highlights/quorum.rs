//! The highlight *Quorum*: whether the selected servers are a majority, and how they overlap with the voters of the
//! latest election and with the servers that store an entry.

use raft_core::{Index, Membership, Position, RoleName, Rules, ServerId, Term, compact};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::outside::Reportable;
use raft_sim_picture::moment::members;
use raft_sim_scenario::Protocol;

/// A set of voters, and the number of selected servers in it. Joint consensus has two such halves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Half {
    /// Its part in joint consensus (§6).
    pub side: Side,
    /// The number of selected servers.
    pub have: usize,
    /// The size of a majority.
    pub need: usize,
    /// The number of voters.
    pub of: usize,
}

/// The part of a set of voters in joint consensus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Side {
    /// There is no joint consensus.
    Only,
    /// The old configuration, C_old.
    Old,
    /// The new configuration, C_new.
    New,
}

/// The votes for a candidate, which may already be the leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ballot {
    /// The term of the election.
    pub term: Term,
    /// The server that got the votes.
    pub candidate: ServerId,
    /// The servers that are in this term and have voted for it.
    pub voters: Vec<ServerId>,
}

/// The decisions that the selected servers can make, and the servers that they share with other groups.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// The protocol of the servers.
    pub protocol: Protocol,
    /// The selected servers.
    pub chosen: Vec<ServerId>,
    /// The current configuration, or both in joint consensus.
    pub halves: Vec<Half>,
    /// True if they are a majority of each configuration.
    pub decides: bool,
    /// True if the run has [`keeps_guarantees`].
    pub is_guaranteed: bool,
    /// The votes of the newest term with a leader or candidate.
    pub ballot: Option<Ballot>,
    /// An entry, and the servers that store it.
    pub entry: Option<(Position, Vec<ServerId>)>,
}

impl Quorum {
    /// Returns the decisions of these servers. `entry` is the entry to compare with, or the leader's latest one.
    pub fn of(world: &World, chosen: &[ServerId], entry: Option<Position>) -> Quorum {
        let no_members = Membership::default();
        let halves = halves(members(world).unwrap_or(&no_members), chosen);
        let decides = halves.iter().all(|half| half.have >= half.need);
        let entry = entry.or_else(|| last_entry_of_leader(world)).map(|at| (at, copies(world, at)));

        let ballot = if world.omits(Reportable::Vote) { None } else { ballot(world) };
        let is_guaranteed = keeps_guarantees(world);
        Quorum { protocol: world.protocol(), chosen: chosen.to_vec(), halves, decides, is_guaranteed, ballot, entry }
    }

    /// Returns the servers that are selected and in `others`.
    pub fn common(&self, others: &[ServerId]) -> Vec<ServerId> {
        others.iter().filter(|id| self.chosen.contains(id)).copied().collect()
    }
}

/// Returns true if a highlight may predict what the paper guarantees: no rule is changed, and nothing has failed.
pub fn keeps_guarantees(world: &World) -> bool {
    let has_failed = !world.checker().violations().is_empty() || world.problem().is_some();
    world.bugs().is_empty() && world.edited_rules().is_empty() && !has_failed
}

/// Counts these servers in each set of voters.
pub fn halves(members: &Membership, servers: &[ServerId]) -> Vec<Half> {
    let count = |side, set: &[ServerId]| {
        let have = set.iter().filter(|id| servers.contains(id)).count();
        Half { side, have, need: (Rules::PAPER.majority)(set.len()), of: set.len() }
    };
    if members.is_joint() {
        vec![count(Side::Old, &members.outgoing), count(Side::New, &members.voters)]
    } else {
        vec![count(Side::Only, &members.voters)]
    }
}

fn last_entry_of_leader(world: &World) -> Option<Position> {
    let last = world.server(world.leader()?)?.log().last();
    (last.index > Index(0)).then_some(last)
}

/// Returns the votes of the newest term with a leader or candidate. Within a term, it prefers the leader.
fn ballot(world: &World) -> Option<Ballot> {
    let role = |server: &Server| server.view().map(|view| view.role);
    let contenders =
        world.servers().iter().filter(|server| matches!(role(server), Some(RoleName::Leader | RoleName::Candidate)));
    let newest = contenders.max_by_key(|server| (server.term(), role(server) == Some(RoleName::Leader)))?;

    let term = newest.term();
    let voters = world.servers().iter().filter(|server| server.term() == term && server.voted_for() == Some(newest.id));
    Some(Ballot { term, candidate: newest.id, voters: voters.map(|server| server.id).collect() })
}

/// Returns the [`holders`] of an entry, and in Multi-Paxos also the servers that store its command with another term.
fn copies(world: &World, at: Position) -> Vec<ServerId> {
    if world.protocol() == Protocol::Raft {
        return holders(world, at);
    }

    let mut servers: Vec<ServerId> = same_command(world, at).flat_map(|at| holders(world, at)).collect();
    compact::sort(&mut servers);
    servers.dedup();
    servers
}

/// Returns the entries at the same index that have the same command.
pub fn same_command(world: &World, at: Position) -> impl Iterator<Item = Position> {
    let entries = world.servers().iter().filter_map(move |server| server.log().entry(at.index));
    let command = entries.clone().find(|entry| entry.term == at.term).map(|entry| &entry.payload);
    // Term 0 is a hole of Multi-Paxos.
    entries
        .filter(move |entry| entry.term > Term(0) && Some(&entry.payload) == command)
        .map(move |entry| Position { term: entry.term, ..at })
}

/// Returns the servers that store an entry on disk, or a snapshot beyond its index. Crashed servers are included.
pub fn holders(world: &World, at: Position) -> Vec<ServerId> {
    let stores = |server: &&Server| server.disk().log.holds(at) || server.disk().log.base().index > at.index;
    world.servers().iter().filter(stores).map(|server| server.id).collect()
}
