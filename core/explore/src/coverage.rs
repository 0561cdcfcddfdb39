//! The states that a search has seen: marks, transitions between marks, and abstract states.
//!
//! A mark is the kind of a note that a server made (`core/raft/src/note.rs`). A transition is a mark with the previous
//! mark of the same server. An abstract state contains the properties of each server that matter for Raft's rules,
//! without names and numbers: its role, the relation of its term and log to the others, and its unfinished disk writes.
//! Exchanging two servers does not change it.
//!
//! Distances and counts are capped, so that few states exist: a log that lacks 3 entries equals one that lacks 30.

use alloc::boxed::Box;
use core::hash::Hasher;

use raft_core::{Index, Log, Position, RoleName, Term};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Marks;
use raft_sim_engine::world::network::Parcel;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Reads;
use raft_sim_scenario::hasher::Digest;

/// The number of bits for the seen values. Values with the same bit count as equal.
const BITS: usize = 1 << 15;

/// An approximate set of numbers.
#[derive(Clone, Debug)]
struct SeenNumbers {
    bits: Box<[u64]>,
    count: u64,
}

impl SeenNumbers {
    fn new() -> SeenNumbers {
        SeenNumbers { bits: alloc::vec![0; BITS / 64].into(), count: 0 }
    }

    /// Adds a number. Returns true if it is new.
    fn add(&mut self, number: u64) -> bool {
        let index = (number % BITS as u64) as usize;
        let (word, bit) = (index / 64, 1 << (index % 64));
        if self.bits[word] & bit != 0 {
            return false;
        }

        self.bits[word] |= bit;
        self.count += 1;
        true
    }
}

/// Everything that the search has seen.
#[derive(Clone, Debug)]
pub(crate) struct Coverage {
    transitions: SeenNumbers,
    states: SeenNumbers,
}

/// The novelty of a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Novelty {
    None,
    /// A new abstract state.
    State,
    /// A new mark or transition.
    Transition,
}

impl Coverage {
    pub(crate) fn new() -> Coverage {
        Coverage { transitions: SeenNumbers::new(), states: SeenNumbers::new() }
    }

    /// Returns the numbers of transitions and states.
    pub(crate) fn counts(&self) -> (u64, u64) {
        (self.transitions.count, self.states.count)
    }

    /// Adds a world and the marks that led to it, and clears the marks.
    pub(crate) fn record(&mut self, world: &World, marks: &mut Marks) -> Novelty {
        let mut novelty = Novelty::None;
        for (index, &(server, mark)) in marks.made.iter().enumerate() {
            let previous = marks.made[..index].iter().rfind(|(other, _)| *other == server);
            let previous_mark = previous.map_or(0, |(_, mark)| *mark);
            if self.transitions.add(mix(previous_mark).wrapping_add(mark)) {
                novelty = Novelty::Transition;
            }
        }
        marks.made.clear();

        if self.states.add(abstract_state(world)) && novelty == Novelty::None {
            novelty = Novelty::State;
        }
        novelty
    }
}

/// Scrambles the bits of a number, as a cheap hash function.
fn mix(number: u64) -> u64 {
    let z = (number ^ (number >> 31)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    z ^ (z >> 29)
}

/// Returns the hash of a world's abstract state.
fn abstract_state(world: &World) -> u64 {
    let servers = world.servers();
    let Some(maxima) = ClusterMaxima::of(world) else { return 0 };

    // The sum does not depend on the order of the servers.
    let sum = servers.iter().map(|server| abstract_server(server, &maxima)).fold(0u64, u64::wrapping_add);
    let holds_stale_message = world.network().held.iter().any(|flight| match &flight.parcel {
        Parcel::Raft(envelope) => envelope.term < maxima.newest_term,
        _ => false,
    });

    let mut digest = Digest::new();
    digest.write_u64(sum);
    digest.write_u8(u8::from(holds_stale_message) | u8::from(has_wrong_match_index(servers, maxima.newest_term)) << 1);
    digest.write_u64(maxima.committed.0.min(4));
    if world.settings().all().reads != Reads::Log {
        digest.write_u64(servers.iter().map(|server| server.pending_reads() as u64).sum::<u64>().min(2));
    }
    digest.finish()
}

/// Returns true if the newest leader overestimates how far a follower's log matches its own.
fn has_wrong_match_index(servers: &[Server], newest_term: Term) -> bool {
    let mut nodes = servers.iter().filter_map(|server| server.process()).map(|process| &process.node);
    let leader = nodes.find(|node| node.role() == RoleName::Leader && node.brief().term == newest_term);
    let Some(leader) = leader else { return false };

    let leader_log = leader.log();
    leader.view_in_place().followers.iter().any(|progress| {
        let Some(follower) = servers.iter().find(|server| server.id == progress.server) else { return false };
        let follower_log = follower.log();
        let is_compacted = progress.matched < follower_log.base().index.max(leader_log.base().index);
        !is_compacted && follower_log.term(progress.matched) != leader_log.term(progress.matched)
    })
}

/// The properties of one server, packed into bits, so that they are hashed once.
struct Bits(u64);

impl Bits {
    /// Adds a number with this number of bits. A larger number is cut.
    fn add(&mut self, bits: u32, number: u64) {
        self.0 = self.0 << bits | number & ((1 << bits) - 1);
    }

    fn flag(&mut self, flag: bool) {
        self.add(1, u64::from(flag));
    }
}

/// The values with which each server is compared.
struct ClusterMaxima<'a> {
    newest_term: Term,
    /// The end of the most up-to-date log.
    best_end: Position,
    best_log: &'a Log,
    committed: Index,
}

impl ClusterMaxima<'_> {
    /// Returns `None` for a world without servers.
    fn of(world: &World) -> Option<ClusterMaxima<'_>> {
        let (first, others) = world.servers().split_first()?;
        let mut maxima = ClusterMaxima {
            newest_term: first.term(),
            best_end: first.log().last(),
            best_log: first.log(),
            committed: world.checker().committed(),
        };

        for server in others {
            maxima.newest_term = maxima.newest_term.max(server.term());
            let end = server.log().last();
            if end > maxima.best_end {
                maxima.best_end = end;
                maxima.best_log = server.log();
            }
        }
        Some(maxima)
    }
}

fn abstract_server(server: &Server, maxima: &ClusterMaxima<'_>) -> u64 {
    let ClusterMaxima { newest_term, best_end, best_log, committed } = *maxima;
    let mut bits = Bits(1);
    let process = server.process();
    let last = server.log().last();

    // Another order of the conditions or the roles would change the schedule of each seed.
    bits.add(2, server.condition() as u64);
    bits.add(2, (newest_term.0 - server.term().0).min(3));
    bits.add(2, (best_end.term.0 - last.term.0).min(3));
    bits.add(2, best_end.index.0.saturating_sub(last.index.0).min(3));
    bits.flag(last.index >= committed);
    // True if the log matches the most up-to-date log at its end.
    let agrees = last == best_end || best_log.term(last.index).is_none_or(|term| term == last.term);
    bits.flag(agrees);

    // A server that is down has only its disk.
    let Some(process) = process else {
        bits.flag(server.disk().state.voted_for.is_some());
        return mix(bits.0);
    };

    let view = process.node.view_in_place();
    bits.flag(view.voted_for.is_some());
    bits.add(2, view.role as u64);
    bits.add(2, committed.0.saturating_sub(view.commit.0).min(2));
    bits.flag(view.commit.0 > committed.0);
    bits.flag(!process.disk.unsynced.is_empty());
    bits.add(4, view.members.voters.len() as u64);
    bits.add(4, view.members.outgoing.len() as u64);
    bits.flag(view.members_index > view.commit);
    bits.flag(view.snapshot.index.0 > 0);
    bits.add(4, view.votes.len() as u64);

    // The progress of replication. A follower has no stream (0), or one that has verified some (1) or all (2) entries.
    bits.add(2, view.stream.map_or(0, |(_, verified)| 1 + u64::from(verified >= last.index)));
    let caught_up = view.followers.iter().filter(|follower| follower.matched >= last.index).count();
    bits.add(4, caught_up as u64);
    mix(mix(bits.0))
}
