//! Highlights: additional views of one moment. Plain data; `view` marks the pictures, and `text` describes the result.

#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;

use raft_core::compact;
use raft_core::{Index, Membership, Position, RoleName, Rules, ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::knowledge::{Heard, Knowledge};
use raft_sim_picture::moment::members;
use raft_sim_scenario::Protocol;

// ---- Quorum ----------------------------------------------------------------------------------------

/// A set of voters, and the number of selected servers in it.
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
    /// The newest term with a vote, its leader or candidate, and the voters for it.
    pub ballot: Option<(Term, ServerId, Vec<ServerId>)>,
    /// An entry, and the servers that store it.
    pub entry: Option<(Position, Vec<ServerId>)>,
}

impl Quorum {
    /// Returns the decisions of these servers. `entry` is the entry to compare with, or the leader's latest one.
    pub fn of(world: &World, chosen: &[ServerId], entry: Option<Position>) -> Quorum {
        let leader = world.leader();
        let none = Membership::default();
        let members = members(world).unwrap_or(&none);
        let halves = halves(members, chosen);
        let latest = || {
            let server = leader.and_then(|id| world.server(id))?;
            Some(server.log().last()).filter(|last| last.index > Index(0))
        };
        let entry = entry.or_else(latest).map(|at| (at, copies(world, at)));
        let decides = halves.iter().all(|half| half.have >= half.need);
        Quorum { protocol: world.protocol(), chosen: chosen.to_vec(), halves, decides, ballot: ballot(world), entry }
    }

    /// Returns the servers that are selected and in `others`.
    pub fn common(&self, others: &[ServerId]) -> Vec<ServerId> {
        others.iter().filter(|id| self.chosen.contains(id)).copied().collect()
    }
}

/// Counts these servers in each set of voters.
fn halves(members: &Membership, servers: &[ServerId]) -> Vec<Half> {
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

/// Returns the votes of the newest term with a leader or candidate.
fn ballot(world: &World) -> Option<(Term, ServerId, Vec<ServerId>)> {
    let stands = |server: &&Server| {
        server.view().is_some_and(|view| matches!(view.role, RoleName::Leader | RoleName::Candidate))
    };
    let leads = |server: &Server| server.view().is_some_and(|view| view.role == RoleName::Leader);
    let for_whom = world.servers().iter().filter(stands).max_by_key(|server| (server.term(), leads(server)))?;
    let votes = |server: &&Server| server.term() == for_whom.term() && server.voted_for() == Some(for_whom.id);
    let voters = world.servers().iter().filter(votes).map(|server| server.id);
    Some((for_whom.term(), for_whom.id, voters.collect()))
}

/// Returns the [`holders`] of an entry, and in Multi-Paxos also the servers that store its command with another term.
fn copies(world: &World, at: Position) -> Vec<ServerId> {
    if world.protocol() == Protocol::Raft {
        return holders(world, at);
    }
    let mut all: Vec<ServerId> = same_command(world, at).flat_map(|at| holders(world, at)).collect();
    compact::sort(&mut all);
    all.dedup();
    all
}

/// Returns the entries at the same index that have the same command.
fn same_command(world: &World, at: Position) -> impl Iterator<Item = Position> {
    let entries = world.servers().iter().filter_map(move |server| server.log().entry(at.index));
    let own = entries.clone().find(|entry| entry.term == at.term).map(|entry| &entry.payload);
    entries
        .filter(move |entry| entry.term > Term(0) && Some(&entry.payload) == own)
        .map(move |entry| Position { term: entry.term, ..at })
}

/// Returns the servers that store an entry on disk, crashed servers included.
fn holders(world: &World, at: Position) -> Vec<ServerId> {
    let has = |server: &&Server| server.disk().log.holds(at) || server.disk().log.base().index > at.index;
    world.servers().iter().filter(has).map(|server| server.id).collect()
}

// ---- Commit ----------------------------------------------------------------------------------------

/// The durability of one entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Safety {
    /// The entry.
    pub at: Position,
    /// Its text.
    pub caption: String,
    /// The voters that store it on disk, for each configuration.
    pub halves: Vec<Half>,
    /// Its state.
    pub standing: Standing,
    /// The servers that know that it is committed.
    pub known: Vec<ServerId>,
}

/// The state of an entry under the commit rule (§5.3, §5.4.2), the least safe first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Standing {
    /// Too few servers store it: it may be lost.
    Few,
    /// A majority stores it, but it was replicated by a leader of a later term, and no entry of that term follows it
    /// yet. It may still be overwritten, as in Figure 8 (§5.4.2).
    OldTerm,
    /// It cannot be lost: a majority stored it, or a later entry, in the term of that entry, or all servers store it.
    Safe,
    /// A server knows that it is committed.
    Committed,
}

/// Returns the durability of each stored entry in this range of indexes.
pub fn safety(world: &World, first: u64, last: u64) -> Vec<Safety> {
    let Some(members) = members(world) else { return Vec::new() };
    let mut found = Vec::new();
    for index in (first..=last).map(Index) {
        let mut terms: Vec<Term> = world.servers().iter().filter_map(|server| server.log().term(index)).collect();
        // Term 0 is a hole of Multi-Paxos.
        terms.retain(|term| *term > Term(0));
        compact::sort(&mut terms);
        terms.dedup();
        for term in terms {
            found.push(safety_of(world, members, Position { term, index }));
        }
    }
    found
}

fn safety_of(world: &World, members: &Membership, at: Position) -> Safety {
    let holders = holders(world, at);
    let tally = |agrees: &dyn Fn(ServerId) -> bool| members.tally(&Rules::PAPER, agrees).agreed;
    let knows = |server: &&Server| server.commit() >= at.index && server.log().holds(at);
    let known: Vec<ServerId> = world.servers().iter().filter(knows).map(|server| server.id).collect();
    // If the server is still in the term of the entry, it stored the entry in this term.
    let in_term = |id: ServerId, term: Term| {
        let Some(server) = world.server(id) else { return false };
        let log = &server.disk().log;
        log.holds(at) && server.term() == term && log.last().index >= at.index && log.last().term == term
    };
    let mut terms: Vec<Term> = world.servers().iter().map(|server| server.log().last().term).collect();
    terms.dedup();
    let standing = match () {
        () if !known.is_empty() => Standing::Committed,
        // In Multi-Paxos, a majority with the same term is enough. A copy with an older term has the same command.
        () if world.protocol() == Protocol::MultiPaxos => {
            let is_chosen = |at| tally(&|id| self::holders(world, at).contains(&id));
            if same_command(world, at).any(is_chosen) { Standing::Safe } else { Standing::Few }
        }
        () if terms.iter().any(|term| tally(&|id| in_term(id, *term))) => Standing::Safe,
        () if members.all().iter().all(|id| holders.contains(id)) => Standing::Safe,
        () if tally(&|id| holders.contains(&id)) => Standing::OldTerm,
        () => Standing::Few,
    };
    let holder = world.servers().iter().find(|server| server.log().holds(at));
    let entry = holder.and_then(|server| server.log().entry(at.index));
    let caption =
        entry.map(|entry| raft_sim_engine::world::kv_store::caption(&entry.payload)).unwrap_or_else(|| "⬢".into());
    Safety { at, caption, halves: halves(members, &holders), standing, known }
}

// ---- Knowledge -------------------------------------------------------------------------------------

/// The knowledge of one server about another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Belief {
    /// The messages that it has received.
    pub heard: Heard,
    /// The last index at which its log is known to match the other's. For a leader this is `matchIndex`.
    pub agrees: Index,
    /// The leader's `nextIndex` for it.
    pub next: Option<Index>,
}

/// The knowledge of a server, and its own log.
pub struct Known<'w> {
    /// The information that can have reached it.
    pub knowledge: Knowledge,
    /// Its knowledge about each other server.
    pub beliefs: Vec<Belief>,
    own: &'w Server,
}

impl Known<'_> {
    /// Returns the knowledge of a server at this moment.
    pub fn of<'w>(
        world: &'w World,
        id: ServerId,
        records: &[raft_sim_engine::world::event_log::Record],
    ) -> Option<Known<'w>> {
        let own = world.server(id)?;
        let ids: Vec<ServerId> = world.servers().iter().map(|server| server.id).collect();
        let knowledge = Knowledge::of(id, world.now(), &ids, records);
        let followers = own.view().map(|view| view.followers).unwrap_or_default();
        let beliefs = knowledge.others.iter().map(|heard| {
            let progress = followers.iter().find(|progress| progress.server == heard.server);
            let told = heard.said.map(|said| said.log).filter(|log| log.term == Term(0) || own.log().holds(*log));
            let agrees = progress.map_or(told.map_or(Index(0), |log| log.index), |progress| progress.matched);
            Belief { heard: *heard, agrees, next: progress.map(|progress| progress.next) }
        });
        Some(Known { beliefs: beliefs.collect(), own, knowledge })
    }

    /// Returns true if it can know that a server has an entry.
    pub fn knows_entry(&self, server: ServerId, at: Position) -> bool {
        if server == self.own.id {
            return true;
        }
        let Some(belief) = self.beliefs.iter().find(|belief| belief.heard.server == server) else { return false };
        let said = belief.heard.said;
        let told = said.is_some_and(|said| {
            at == said.log
                || said
                    .first
                    .is_some_and(|first| first <= at.index && at.index <= said.log.index && at.term <= said.log.term)
        });
        told || (at.index <= belief.agrees && self.own.log().holds(at))
    }

    /// Returns true if it can know about an event on a server at this time.
    pub fn covers(&self, server: ServerId, at: Time) -> bool {
        self.knowledge.covers(server, at)
    }
}

#[cfg(test)]
mod tests;
