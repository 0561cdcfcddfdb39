//! The goal of a level, and the harm that a win means for a client.
//!
//! A saved write counts as lost only if a client can see that: a leader lacks it, and a read from this leader succeeds
//! with another value. So each win has a harm to show, and correct Raft has no win.
//!
//! The *witness* is an additional client that makes this read, on a copy of the world.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::checks::verdict::conflict;
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::{ClientId, Operation, Outcome};
use raft_sim_engine::world::node_host::Server;
use raft_sim_picture::text::value as key_value;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Reads, Scenario, Scope, Select, Set, Which, Who};

use super::{Game, act};
use crate::level::Level;
use crate::saved_write::SavedWrite;

/// The result of a win in words.
#[derive(Clone, PartialEq, Debug)]
pub struct Harm {
    /// The heading.
    pub heading: Text,
    /// The sentences under it.
    pub facts: Text,
    /// The scenario at whose end both are true.
    pub scenario: Scenario,
    /// For a lost write: the words of the button that lets a client read, and the harm after this read.
    pub read: Option<(Text, Arc<Harm>)>,
}

/// A leader that lacks a write for which a client has heard "saved".
#[derive(Clone)]
pub(super) struct MissingWrite {
    pub leader: ServerId,
    saved: SavedWrite,
    key: Arc<str>,
    value: Arc<str>,
}

/// A read by the witness that shows a lost write.
struct ProofOfLoss {
    world_after: World,
    read_value: Option<Arc<str>>,
}

impl MissingWrite {
    /// Returns the write, such as `x=1`.
    pub fn write(&self) -> Text {
        key_value(&self.key, Some(&self.value))
    }

    /// Returns true if both are about the same leader and the same request.
    pub fn is_same(&self, other: &MissingWrite) -> bool {
        self.leader == other.leader
            && (self.saved.client, self.saved.serial) == (other.saved.client, other.saved.serial)
    }

    /// Returns the actions after which the witness has read the key from the leader.
    fn read_actions(&self, world: &World, witness: ClientId) -> Vec<Action> {
        let leader = Who::Server(self.leader);
        let mut actions = Vec::from([Action::Drop(Select { link: None, kind: None, which: Which::All })]);
        let down = world.servers().iter().filter(|server| !server.is_up());
        actions.extend(down.map(|server| Action::Restart(Who::Server(server.id))));

        // A preset or a step can choose other reads, and those can be outdated without any lost write.
        if world.settings().all().reads != Reads::Log {
            actions.push(Action::Set(Set { change: Change::Reads(Reads::Log), on: Scope::All }));
        }

        let read = Action::Request {
            operation: Operation::Get { key: self.key.clone() },
            to: Some(leader),
            by: Some(witness),
        };
        for action in [Action::Heartbeat(leader), read, Action::Heartbeat(leader)] {
            actions.extend([action, Action::Settle(Vec::new())]);
        }
        actions
    }

    /// Lets the witness read. Returns `None` if the read fails, or if the write turns out not to be lost.
    fn prove_loss(&self, before: &World, witness: ClientId) -> Option<ProofOfLoss> {
        let mut world = before.clone();
        let mut trace = Trace::silent();
        for action in self.read_actions(before, witness) {
            if !act(&mut world, &action, &mut trace) {
                return None;
            }
        }

        let (_, verdict) = world.client(witness)?.last_call()?.result.clone()?;
        let Verdict::Ok(Outcome::Value(read_value)) = verdict else { return None };
        let is_lost = read_value.as_ref() != Some(&self.value) && !self.saved.is_on(&world, world.server(self.leader)?);
        is_lost.then_some(ProofOfLoss { world_after: world, read_value })
    }
}

/// Returns the saved writes that a leader lacks.
pub(super) fn missing_writes(world: &World) -> Vec<MissingWrite> {
    let mut all = Vec::new();
    for saved in SavedWrite::all(world) {
        let Operation::Set { key, value } = &saved.operation else { continue };
        for leader in world.servers().iter().filter(|server| server.leads() && !saved.is_on(world, server)) {
            all.push(MissingWrite { leader: leader.id, saved: saved.clone(), key: key.clone(), value: value.clone() });
        }
    }
    all
}

/// Returns true if the goal of a level holds.
pub(super) fn is_goal(level: &Level, world: &World) -> bool {
    match &level.goal {
        Some(predicate) => world.holds(predicate),
        None => missing_writes(world).iter().any(|missing| missing.prove_loss(world, level.witness()).is_some()),
    }
}

impl Game {
    /// Returns the result of a win; `None` before it.
    pub fn harm(&self) -> Option<Harm> {
        if !self.is_won() {
            return None;
        }

        let world = self.world();
        if self.level.goal.is_none() {
            for missing in missing_writes(world) {
                if let Some(proof) = missing.prove_loss(world, self.level.witness()) {
                    return Some(self.harm_before_read(&missing, proof));
                }
            }
        }

        let mut sentences = self.level.won.iter().map(|sentence| Text::from(sentence.clone()));
        let heading = sentences.next().unwrap_or_else(|| text!("You have reached the goal."));
        let violation = world.checker().violations().last();
        let violation = violation.map(|violation| self.disagreement().unwrap_or_else(|| conflict(&violation.clash)));
        Some(Harm {
            heading,
            facts: Text::sentences(violation.into_iter().chain(sentences)),
            scenario: self.scenario(),
            read: None,
        })
    }

    /// Returns the values of two servers that differ for the key of the first card.
    fn disagreement(&self) -> Option<Text> {
        let key = self.level.cards.first()?.operation.key();
        let value = |server: &Server| Some((server.id, key_value(key, Some(server.store()?.value(key)?))));
        let mut values = self.world().servers().iter().filter_map(value);
        let (server, value) = values.next()?;
        let (other, another) = values.find(|(_, another)| *another != value)?;
        Some(text!("{server} has {value}, and {other} has {another}.", server, value, other, another))
    }

    fn harm_before_read(&self, missing: &MissingWrite, proof: ProofOfLoss) -> Harm {
        let MissingWrite { leader, saved: SavedWrite { client, .. }, .. } = *missing;
        let write = missing.write();
        let outlook =
            text!("Next, the network and all servers work again, and {leader} sends its log to the others.", leader);
        let button = text!("Let a client read {key}", key = Text::verbatim(&missing.key));

        Harm {
            heading: text!("{client} was told “saved”, and the leader {leader} lacks {write}.", client, leader, write),
            facts: Text::sentences([self.news(), outlook]),
            scenario: self.scenario(),
            read: Some((button, Arc::new(self.harm_after_read(missing, proof)))),
        }
    }

    fn harm_after_read(&self, missing: &MissingWrite, proof: ProofOfLoss) -> Harm {
        let MissingWrite { leader, saved: SavedWrite { client, .. }, ref key, .. } = *missing;
        let write = &missing.write();
        let witness = self.level.witness();
        let servers = proof.world_after.servers();

        let about_logs = match servers.iter().any(|server| missing.saved.is_on(&proof.world_after, server)) {
            true => text!("{leader} has reached the other servers.", leader),
            false => text!("{leader} has reached the other servers, and no log has {write} any more.", leader, write),
        };
        let about_read = match proof.read_value {
            None => text!(
                "{client} reads {key} through the log, and finds no value.",
                client = witness,
                key = Text::verbatim(key)
            ),
            Some(value) => text!("{client} reads {value}.", client = witness, value = key_value(key, Some(&value))),
        };

        let shows_value = |server: &&Server| server.store().and_then(|store| store.value(key)) == Some(&*missing.value);
        let about_store = servers.iter().find(shows_value).map(|server| {
            text!("{server} shows {write} only because it has applied it earlier.", server = server.id, write)
        });

        Harm {
            heading: text!("{client} was told “saved”, and {write} is gone.", client, write),
            facts: Text::sentences([about_logs, about_read].into_iter().chain(about_store)),
            scenario: self.scenario_with(&missing.read_actions(self.world(), witness)),
            read: None,
        }
    }
}
