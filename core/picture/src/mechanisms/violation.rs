//! The conflicting facts of a violation, for as long as the servers still show them.
//!
//! The checker remembers a violation for ever, while the servers move on. Each kind of conflict therefore has a
//! function that looks for its [`Evidence`] in the present world, and returns `None` once that is gone.

use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim_engine::checks::lemmas::LemmaViolation;
use raft_sim_engine::checks::safety::{Conflict, SafetyProperty, Violation};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic, entry_name};

/// The least time for which a stale read is visible. Its server can catch up before the answer reaches the client.
const STALE_READ_STAYS: Time = Time::millis(500);

/// The least time for which a violation keeps its entry in view while the logs grow.
const ENTRY_STAYS: Time = Time::seconds(2);

/// The number of later entries from which the logs need their columns back.
const MIN_LATER_ENTRIES: u64 = 5;

/// A visible violation.
#[derive(Clone, Debug)]
pub struct Clash {
    property: SafetyProperty,
    /// One fact or two: a server, or an index of its log.
    pub facts: Vec<(ServerId, Option<Index>)>,
}

impl Clash {
    pub fn verdict(&self) -> Text {
        text!("{property} is violated", property = self.property.title())
    }
}

/// A remark about a server, or about an index of its log.
struct Fact {
    remark: Remark,
    index: Option<Index>,
}

fn fact(server: ServerId, index: Option<Index>, head: Text, detail: Text) -> Fact {
    Fact { remark: Remark::new(server, Topic::Harm, head, detail), index }
}

struct Evidence {
    /// The fact that broke the property.
    culprit: Fact,
    /// The fact that it contradicts, if a server still has that.
    witness: Option<Fact>,
}

/// Returns the first violation that is still visible. Adds its remarks, and those of the broken lemmas.
pub fn read(world: &World, remarks: &mut Vec<Remark>) -> Option<Clash> {
    let clash = first_visible(world, remarks);
    remarks.extend(world.checker().broken_lemmas().iter().filter_map(|lemma| broken_lemma(world, &lemma.what)));
    clash
}

fn first_visible(world: &World, remarks: &mut Vec<Remark>) -> Option<Clash> {
    let mut violations = world.checker().violations().iter().filter(|violation| !is_outgrown(world, violation));
    let (violation, evidence) = violations.find_map(|violation| Some((violation, evidence(world, violation)?)))?;

    let mut facts = Vec::new();
    for Fact { remark, index } in [Some(evidence.culprit), evidence.witness].into_iter().flatten() {
        let visible_index = if world.hides_log(remark.server) { None } else { index };
        facts.push((remark.server, visible_index));
        remarks.push(remark);
    }
    Some(Clash { property: violation.property(), facts })
}

/// Returns true if the run has gone on far past the entry of a violation. A framed entry keeps its column, so it would
/// hide the ends of the logs for as long as the evidence lasts, which can be for ever.
fn is_outgrown(world: &World, violation: &Violation) -> bool {
    let framed = match violation.clash {
        Conflict::TwoLeaders { .. } | Conflict::StatesDiffer { .. } => return false,
        Conflict::LeaderLacks { entry, .. } | Conflict::LogsDisagree { at: entry, .. } => entry.index,
        Conflict::AppliedDifferently { index, .. }
        | Conflict::LeaderRewrites { from: index, .. }
        | Conflict::DoneTwice { second: index, .. }
        | Conflict::StaleRead { missed: index, .. } => index,
    };

    let later_entries = world.checker().stored_up_to().0.saturating_sub(framed.0);
    world.now() > violation.at + ENTRY_STAYS && later_entries >= MIN_LATER_ENTRIES
}

fn evidence(world: &World, violation: &Violation) -> Option<Evidence> {
    match violation.clash {
        Conflict::TwoLeaders { term, first, second } => two_leaders(world, term, first, second),
        Conflict::LeaderLacks { leader, term, entry, committed_in } => {
            leader_lacks(world, leader, term, entry.index, committed_in)
        }
        Conflict::AppliedDifferently { index, server, second, .. } => applied_differently(world, server, index, second),
        Conflict::LogsDisagree { at, server } => logs_disagree(world, server, at),
        Conflict::LeaderRewrites { leader, from } => leader_rewrites(world, leader, from),
        Conflict::StatesDiffer { index, server } => states_differ(world, server, index),
        Conflict::DoneTwice { server, first, second, .. } => done_twice(world, server, first, second),
        Conflict::StaleRead { server, client, missed, .. } => stale_read(world, server, client, missed, violation.at),
    }
}

fn two_leaders(world: &World, term: Term, first: ServerId, second: ServerId) -> Option<Evidence> {
    let elected = |id| {
        let is_still_in_term = world.server(id)?.term() == term;
        is_still_in_term.then(|| fact(id, None, text!("elected"), text!("in term {term}", term)))
    };
    Some(Evidence { culprit: elected(second)?, witness: elected(first) })
}

fn leader_lacks(world: &World, leader: ServerId, term: Term, index: Index, committed_in: Term) -> Option<Evidence> {
    let server = world.server(leader)?;
    let is_compacted = server.log().base().index >= index;
    if server.term() != term || is_compacted || has_committed_entry(world, server, index) {
        return None;
    }

    Some(Evidence {
        culprit: fact(leader, Some(index), text!("elected"), without_entry(world, index)),
        witness: committed_copy(world, leader, index, text!("in term {term}", term = committed_in)),
    })
}

fn applied_differently(world: &World, server: ServerId, index: Index, applied_term: Term) -> Option<Evidence> {
    if world.server(server)?.log().term(index) != Some(applied_term) && !world.hides_log(server) {
        return None;
    }

    Some(Evidence {
        culprit: fact(server, Some(index), text!("applied"), text!("another entry")),
        witness: committed_copy(world, server, index, entry_name(index, world.checker().committed_entry(index))),
    })
}

/// Looks for another log that also has the position `at`, but a different entry there or right before it.
fn logs_disagree(world: &World, server: ServerId, at: Position) -> Option<Evidence> {
    let log = world.server(server).map(Server::log).filter(|log| log.holds(at))?;
    let differs = |id, index: Index| {
        let detail = text!("but same term at {index}", index = at.index);
        fact(id, Some(index), text!("differs at {index}", index), detail)
    };

    for other in world.servers().iter().filter(|other| other.log().holds(at)) {
        for index in [at.index, at.index.previous()] {
            if log.entry(index).zip(other.log().entry(index)).is_some_and(|(own, theirs)| own != theirs) {
                return Some(Evidence { culprit: differs(server, index), witness: Some(differs(other.id, index)) });
            }
        }
    }
    None
}

fn leader_rewrites(world: &World, leader: ServerId, from: Index) -> Option<Evidence> {
    let culprit = fact(leader, Some(from), text!("changed its log"), text!("as the leader"));
    world.server(leader)?.leads().then_some(Evidence { culprit, witness: None })
}

fn states_differ(world: &World, server: ServerId, index: Index) -> Option<Evidence> {
    let is_replaced = world.server(server)?.disk().snapshot.last.index > index;
    let culprit = fact(server, None, text!("another state"), text!("at index {index}", index));
    (!is_replaced).then_some(Evidence { culprit, witness: None })
}

fn done_twice(world: &World, server: ServerId, first: Index, second: Index) -> Option<Evidence> {
    let log = world.server(server)?.log();
    let applied = |index| {
        let is_in_log = log.entry(index).is_some();
        is_in_log.then(|| fact(server, Some(index), text!("applied twice"), text!("at index {index}", index)))
    };
    Some(Evidence { culprit: applied(second)?, witness: applied(first) })
}

fn stale_read(world: &World, server: ServerId, client: ClientId, missed: Index, read_at: Time) -> Option<Evidence> {
    let has_asked_again = world.client(client)?.last_call()?.invoked > read_at;
    let has_caught_up = world.server(server)?.commit() >= missed;
    if has_asked_again || (has_caught_up && world.now() > read_at + STALE_READ_STAYS) {
        return None;
    }

    let answered = text!("answered {client}", client = Text::verbatim(client));
    Some(Evidence {
        culprit: fact(server, None, answered, without_entry(world, missed)),
        witness: committed_copy(world, server, missed, text!("before the read")),
    })
}

/// Returns the fact that a server other than the culprit has the committed entry at an index.
fn committed_copy(world: &World, culprit: ServerId, index: Index, detail: Text) -> Option<Fact> {
    let holder =
        world.servers().iter().find(|other| other.id != culprit && has_committed_entry(world, other, index))?;
    Some(fact(holder.id, Some(index), text!("committed"), detail))
}

fn has_committed_entry(world: &World, server: &Server, index: Index) -> bool {
    let Some(own) = server.log().entry(index) else { return false };
    let Some(committed) = world.checker().committed_entry(index) else { return false };
    // In Multi-Paxos, the copies of an entry can have different terms.
    own == committed || (world.protocol() != Protocol::Raft && own.payload == committed.payload)
}

fn without_entry(world: &World, index: Index) -> Text {
    text!("without {entry}", entry = entry_name(index, world.checker().committed_entry(index)))
}

fn broken_lemma(world: &World, lemma: &LemmaViolation) -> Option<Remark> {
    let (server, head, detail) = match *lemma {
        LemmaViolation::VotedTwice { server, term, first, second } if world.server(server)?.term() == term => {
            (server, text!("voted twice"), text!("for {first} and {second}", first, second))
        }
        LemmaViolation::TermWentBack { server, from, to } if world.server(server)?.term() == to => {
            (server, text!("term fell"), text!("from {from} to {to}", from, to))
        }
        LemmaViolation::CommitWentBack { server, from, to } if world.server(server)?.commit() == to => {
            (server, text!("commitIndex fell"), text!("from {from} to {to}", from, to))
        }
        _ => return None,
    };
    Some(Remark::new(server, Topic::Harm, head, detail))
}
