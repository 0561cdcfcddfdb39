//! The conflicting facts of a violation, for as long as the servers still show them.

use alloc::vec::Vec;

use raft_core::{Index, ServerId, Time};
use raft_sim_engine::checks::lemmas::LemmaViolation;
use raft_sim_engine::checks::safety::{Conflict, SafetyProperty, Violation};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic, entry_name};

/// The least time for which a stale read is visible. Its server can catch up before the answer reaches the client.
const STALE_READ_STAYS: Time = Time::millis(500);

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

/// A fact in words, with its index in the server's log.
type Fact = (Remark, Option<Index>);

fn fact(server: ServerId, index: Option<Index>, head: Text, detail: Text) -> Fact {
    (Remark::new(server, Topic::Harm, head, detail), index)
}

/// Returns the first violation that is still visible.
pub fn read(world: &World, remarks: &mut Vec<Remark>) -> Option<Clash> {
    let clash = world.checker().violations().iter().find_map(|violation| {
        let (culprit, witness) = facts(world, violation)?;
        let mut facts = Vec::new();
        for (remark, index) in [Some(culprit), witness].into_iter().flatten() {
            let visible_index = if world.hides_log(remark.server) { None } else { index };
            facts.push((remark.server, visible_index));
            remarks.push(remark);
        }
        Some(Clash { property: violation.property(), facts })
    });
    remarks.extend(world.checker().broken_lemmas().iter().filter_map(|lemma| broken_lemma(world, &lemma.what)));
    clash
}

/// Returns the fact that broke a property, and the one that it contradicts if a server still has that.
fn facts(world: &World, violation: &Violation) -> Option<(Fact, Option<Fact>)> {
    let committed = |index| world.checker().committed_entry(index);
    let name = |index| entry_name(index, committed(index));
    let keeps = |server: &Server, index| {
        let pair = server.log().entry(index).zip(committed(index));
        pair.is_some_and(|(own, it)| own == it || world.protocol() != Protocol::Raft && own.payload == it.payload)
    };
    let witness = |culprit, index, detail| {
        let keeper = world.servers().iter().find(|server| server.id != culprit && keeps(server, index))?;
        Some(fact(keeper.id, Some(index), text!("committed"), detail))
    };
    let in_term = |term| text!("in term {term}", term);
    match violation.clash {
        Conflict::TwoLeaders { term, first, second } => {
            let elected =
                |id| (world.server(id)?.term() == term).then(|| fact(id, None, text!("elected"), in_term(term)));
            Some((elected(second)?, elected(first)))
        }
        Conflict::LeaderLacks { leader, term, entry, committed_in } => {
            let index = entry.index;
            let server = world.server(leader)?;
            if server.term() != term || server.log().base().index >= index || keeps(server, index) {
                return None;
            }
            let lacks = fact(leader, Some(index), text!("elected"), text!("without {entry}", entry = name(index)));
            Some((lacks, witness(leader, index, in_term(committed_in))))
        }
        Conflict::AppliedDifferently { index, server, second, .. } => {
            if world.server(server)?.log().term(index) != Some(second) && !world.hides_log(server) {
                return None;
            }
            let applied = fact(server, Some(index), text!("applied"), text!("another entry"));
            Some((applied, witness(server, index, name(index))))
        }
        Conflict::LogsDisagree { at, server } => {
            let log = world.server(server).map(Server::log).filter(|log| log.holds(at))?;
            let mut others = world.servers().iter().filter(|other| other.log().holds(at));
            let (other, index) = others.find_map(|other| {
                let differs =
                    |index: &Index| log.entry(*index).zip(other.log().entry(*index)).is_some_and(|(a, b)| a != b);
                Some((other.id, [at.index, at.index.previous()].into_iter().find(differs)?))
            })?;
            let differs = |id| {
                fact(
                    id,
                    Some(index),
                    text!("differs at {index}", index),
                    text!("but same term at {index}", index = at.index),
                )
            };
            Some((differs(server), Some(differs(other))))
        }
        Conflict::LeaderRewrites { leader, from } => {
            let rewritten = fact(leader, Some(from), text!("changed its log"), text!("as the leader"));
            world.server(leader)?.leads().then_some((rewritten, None))
        }
        Conflict::StatesDiffer { index, server } => {
            let is_replaced = world.server(server)?.disk().snapshot.last.index > index;
            let differs = fact(server, None, text!("another state"), text!("at index {index}", index));
            (!is_replaced).then_some((differs, None))
        }
        Conflict::DoneTwice { server, first, second, .. } => {
            let log = world.server(server)?.log();
            let applied = |index| {
                log.entry(index)
                    .map(|_| fact(server, Some(index), text!("applied twice"), text!("at index {index}", index)))
            };
            Some((applied(second)?, applied(first)))
        }
        Conflict::StaleRead { server, client, missed, .. } => {
            let has_asked_again = world.client(client)?.last_call()?.invoked > violation.at;
            let has_caught_up = world.server(server)?.commit() >= missed;
            if has_asked_again || (has_caught_up && world.now() > violation.at + STALE_READ_STAYS) {
                return None;
            }
            let answered = text!("answered {client}", client = Text::verbatim(client));
            let stale = fact(server, None, answered, text!("without {entry}", entry = name(missed)));
            Some((stale, witness(server, missed, text!("before the read"))))
        }
    }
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
