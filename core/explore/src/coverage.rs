//! The states that a search has seen: marks, transitions between marks, and abstract states.
//!
//! A mark is the kind of a note that a server made (`core/raft/src/note.rs`). A transition is a mark with the previous
//! mark of the same server. An abstract state contains the properties of each server that matter for Raft's rules,
//! without names and numbers: its role, the relation of its term and log to the others, and its unfinished disk writes.
//! Exchanging two servers does not change it.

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
        let place = (number % BITS as u64) as usize;
        let (word, bit) = (place / 64, 1 << (place % 64));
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
    ways: SeenNumbers,
    states: SeenNumbers,
}

/// The novelty of a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Novelty {
    None,
    /// A new abstract state.
    State,
    /// A new mark or transition.
    Way,
}

impl Coverage {
    pub(crate) fn new() -> Coverage {
        Coverage { ways: SeenNumbers::new(), states: SeenNumbers::new() }
    }

    /// Returns the numbers of transitions and states.
    pub(crate) fn counts(&self) -> (u64, u64) {
        (self.ways.count, self.states.count)
    }

    /// Adds a world and the marks that led to it, and clears the marks.
    pub(crate) fn look(&mut self, world: &World, marks: &mut Marks) -> Novelty {
        let mut news = Novelty::None;
        for place in 0..marks.made.len() {
            let (server, mark) = marks.made[place];
            let before =
                marks.made[..place].iter().rev().find(|(other, _)| *other == server).map_or(0, |(_, mark)| *mark);
            if self.ways.add(mix(before).wrapping_add(mark)) {
                news = Novelty::Way;
            }
        }
        marks.made.clear();
        if self.states.add(abstract_state(world)) && news == Novelty::None {
            news = Novelty::State;
        }
        news
    }
}

fn mix(number: u64) -> u64 {
    let z = (number ^ (number >> 31)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    z ^ (z >> 29)
}

/// Returns the abstract state of a world.
fn abstract_state(world: &World) -> u64 {
    let servers = world.servers();
    let Some(first) = servers.first() else { return 0 };
    let (mut newest, mut best, mut truth) = (first.term(), first.log().last(), first.log());
    for server in &servers[1..] {
        let last = server.log().last();
        newest = newest.max(server.term());
        if last > best {
            (best, truth) = (last, server.log());
        }
    }
    let committed = world.checker().committed();
    let among = ClusterMaxima { newest, best, truth, committed };
    // The sum does not depend on the order of the servers.
    let sum = servers.iter().map(|server| abstract_server(server, &among)).fold(0u64, u64::wrapping_add);
    let old = world.network().held.iter().any(|flight| match &flight.parcel {
        Parcel::Raft(envelope) => envelope.term < newest,
        _ => false,
    });
    let mut digest = Digest::new();
    digest.write_u64(sum);
    digest.write_u8(u8::from(old) | u8::from(overrates(servers, newest)) << 1);
    digest.write_u64(committed.0.min(4));
    if world.settings().all().reads != Reads::Log {
        digest.write_u64(servers.iter().map(|server| server.pending_reads() as u64).sum::<u64>().min(2));
    }
    digest.finish()
}

/// Returns true if the newest leader overestimates how far a follower's log matches its own.
fn overrates(servers: &[Server], newest: Term) -> bool {
    let nodes = servers.iter().filter_map(|server| server.process()).map(|process| &process.node);
    let leader = nodes.into_iter().find(|node| node.role() == RoleName::Leader && node.brief().term == newest);
    let Some(leader) = leader else { return false };
    let log = leader.log();
    leader.view_in_place().followers.iter().any(|known| {
        let own = servers.iter().find(|server| server.id == known.server).map(Server::log);
        let told = |own: &&Log| known.matched >= own.base().index.max(log.base().index);
        own.filter(told).is_some_and(|own| own.term(known.matched) != log.term(known.matched))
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
    newest: Term,
    /// The end of the most up-to-date log.
    best: Position,
    truth: &'a Log,
    committed: Index,
}

fn abstract_server(server: &Server, among: &ClusterMaxima<'_>) -> u64 {
    let ClusterMaxima { newest, best, truth, committed } = *among;
    let mut bits = Bits(1);
    let process = server.process();
    let last = server.log().last();
    // Another order of the conditions or the roles would change the schedule of each seed.
    bits.add(2, server.condition() as u64);
    bits.add(2, (newest.0 - server.term().0).min(3));
    bits.add(2, (best.term.0 - last.term.0).min(3));
    bits.add(2, best.index.0.saturating_sub(last.index.0).min(3));
    bits.flag(last.index >= committed);
    // True if the log matches the most up-to-date log at its end.
    let agrees = last == best || truth.term(last.index).is_none_or(|term| term == last.term);
    bits.flag(agrees);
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
    bits.add(2, view.stream.map_or(0, |(_, verified)| 1 + u64::from(verified >= last.index)));
    let known = view.followers.iter().filter(|follower| follower.matched >= last.index).count();
    bits.add(4, known as u64);
    mix(mix(bits.0))
}
