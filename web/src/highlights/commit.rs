//! The highlight *Commit*: whether an entry can still be lost. It looks at all disks, so it can call an entry safe
//! before any server knows that.

use raft_core::{Index, Membership, Position, Rules, ServerId, Term, compact};
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::{World, kv_store};
use raft_sim_explain::inspect::has_stored_in_term;
use raft_sim_explain::message::value_of;
use raft_sim_picture::moment::members;
use raft_sim_scenario::Protocol;

use super::quorum::{Half, halves, holders, keeps_guarantees, same_command};

/// The durability of one entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Safety {
    /// The entry.
    pub at: Position,
    /// Its text; empty if an author has given only its term.
    pub caption: String,
    /// The voters that store it on disk, for each configuration.
    pub halves: Vec<Half>,
    /// Its state.
    pub standing: Standing,
    /// The servers that know that it is committed.
    pub known_to: Vec<ServerId>,
    /// True if the run has [`keeps_guarantees`].
    pub is_guaranteed: bool,
    /// False for programs, which can know of a commit without showing it.
    pub is_knowledge_known: bool,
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

/// Returns the durability of each different entry that the logs have at an index.
pub fn safety(world: &World, index: Index) -> Vec<Safety> {
    let Some(members) = members(world) else { return Vec::new() };

    let mut terms: Vec<Term> = world.servers().iter().filter_map(|server| server.log().term(index)).collect();
    // Term 0 is a hole of Multi-Paxos.
    terms.retain(|term| *term > Term(0));
    compact::sort(&mut terms);
    terms.dedup();

    terms.into_iter().map(|term| safety_of(world, members, Position { term, index })).collect()
}

fn safety_of(world: &World, members: &Membership, at: Position) -> Safety {
    let holders = holders(world, at);
    let knows_commit = |server: &&Server| server.commit() >= at.index && server.log().holds(at);
    let known_to: Vec<ServerId> = world.servers().iter().filter(knows_commit).map(|server| server.id).collect();

    let standing = if !known_to.is_empty() {
        Standing::Committed
    } else if world.protocol() == Protocol::MultiPaxos {
        standing_in_paxos(world, members, at)
    } else {
        standing_in_raft(world, members, at, &holders)
    };

    // The last entry of a snapshot has a position, but no content.
    let holder = world.servers().iter().find(|server| server.log().holds(at));
    let entry = holder.and_then(|server| server.log().entry(at.index));
    let caption = match entry {
        Some(entry) if value_of(world, entry).is_empty() => String::new(),
        Some(entry) => kv_store::caption(&entry.payload),
        None => "⬢".into(),
    };

    Safety {
        at,
        caption,
        halves: halves(members, &holders),
        standing,
        known_to,
        is_guaranteed: keeps_guarantees(world),
        is_knowledge_known: !world.has_programs(),
    }
}

/// In Multi-Paxos, a command is chosen once a majority stores it with the same term, whichever term that is.
fn standing_in_paxos(world: &World, members: &Membership, at: Position) -> Standing {
    let is_chosen = |copy| is_majority(members, &|id| holders(world, copy).contains(&id));
    if same_command(world, at).any(is_chosen) { Standing::Safe } else { Standing::Few }
}

fn standing_in_raft(world: &World, members: &Membership, at: Position, holders: &[ServerId]) -> Standing {
    // A leader commits by counting the copies of an entry of its own term (§5.4.2). Each term in which a log ends can
    // be that term, so try them all. A duplicate that `dedup` misses only repeats a test.
    let mut last_terms: Vec<Term> = world.servers().iter().map(|server| server.log().last().term).collect();
    last_terms.dedup();
    let has_stored = |id, term| world.server(id).is_some_and(|server| has_stored_in_term(server, at, term));
    let meets_commit_rule = last_terms.iter().any(|term| is_majority(members, &|id| has_stored(id, *term)));

    if meets_commit_rule || members.all().iter().all(|id| holders.contains(id)) {
        Standing::Safe
    } else if is_majority(members, &|id| holders.contains(&id)) {
        Standing::OldTerm
    } else {
        Standing::Few
    }
}

fn is_majority(members: &Membership, counts: &dyn Fn(ServerId) -> bool) -> bool {
    members.tally(&Rules::PAPER, counts).agreed
}
