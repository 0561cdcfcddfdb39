//! Checks the demands of goals, such as `with crash-after-write`. A goal counts only once its demand is met too.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Entry, Note, Position, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::exercise::Demand;

use crate::saved_write::SavedWrite;

/// Returns the words that follow the goal of a demand in a verdict.
pub(super) fn wanted(demand: Demand) -> &'static str {
    match demand {
        Demand::CrashAfterWrite => "after a crash of the leader",
        Demand::OwnCommit => "with an entry of the leader's term",
        Demand::LostWrite => "for a confirmed write",
        Demand::ClientEntry(_) => "with the entry of a client",
    }
}

/// Returns the state of a run that does not meet a demand.
pub(super) fn found(demand: Demand) -> String {
    match demand {
        Demand::CrashAfterWrite => "no leader has crashed after the commit of a written value".into(),
        Demand::OwnCommit => "no leader has committed an entry of its own term since then".into(),
        Demand::LostWrite => "no later leader lacks a write that was confirmed to a client".into(),
        Demand::ClientEntry(Position { index, term }) => {
            format!("no client's request has become entry {index} of term {term}")
        }
    }
}

/// The demands of an exercise, and the events of a run that meet them.
pub(super) struct Demands {
    by_goal: Vec<Option<Demand>>,
    /// The server that was elected last, until it steps down or crashes.
    leader: Option<ServerId>,
    has_crash_after_write: bool,
    has_lost_write: bool,
}

impl Demands {
    pub fn of(exercise: &Scenario) -> Demands {
        let by_goal = exercise.goals.iter().map(|goal| goal.demand).collect();
        Demands { by_goal, leader: None, has_crash_after_write: false, has_lost_write: false }
    }

    /// Returns the trace for the run. Only demands need its events.
    pub fn trace(&self) -> Trace {
        if self.by_goal.iter().any(Option::is_some) { Trace::new() } else { Trace::silent() }
    }

    /// Takes the events of a step. `world` is the state after them.
    pub fn observe(&mut self, trace: &mut Trace, world: &World) {
        for Record { what, .. } in trace.drain() {
            match what {
                What::Decided(server, Note::Leads { .. }) => {
                    self.leader = Some(server);
                    self.look_for_lost_write(world);
                }
                // An old leader's answer can arrive after the election of the next one.
                What::Ended { .. } => self.look_for_lost_write(world),
                What::Decided(server, Note::StepsDown { .. }) if self.leader == Some(server) => self.leader = None,
                What::Crashed(server, _) if self.leader == Some(server) => {
                    self.leader = None;
                    self.has_crash_after_write |= has_committed_value(world);
                }
                _ => {}
            }
        }
    }

    fn look_for_lost_write(&mut self, world: &World) {
        if self.has_lost_write || !self.by_goal.contains(&Some(Demand::LostWrite)) {
            return;
        }

        let writes = SavedWrite::all(world);
        let lacks_write = |leader: &Server| {
            writes.iter().any(|write| !write.is_at_least_from(leader.term()) && !write.is_on(world, leader))
        };
        self.has_lost_write = world.servers().iter().filter(|server| server.leads()).any(lacks_write);
    }

    /// Returns the demand of the goal with this index, if it has one that is not met now.
    pub fn unmet(&self, goal: usize, world: &World) -> Option<Demand> {
        let demand = self.by_goal[goal]?;
        let is_met = match demand {
            Demand::CrashAfterWrite => self.has_crash_after_write,
            Demand::OwnCommit => world.leading().is_some_and(has_committed_own_entry),
            Demand::LostWrite => self.has_lost_write,
            Demand::ClientEntry(position) => is_request_of_client(world, position),
        };
        (!is_met).then_some(demand)
    }
}

/// Returns true if a server has applied a request that gives a key a value. Its client need not know this yet.
fn has_committed_value(world: &World) -> bool {
    world.clients().iter().any(|client| {
        client.history().any(|call| {
            let (value_of_new_key, _) = call.operation.on(None);
            value_of_new_key.is_some() && world.checker().first_applied(client.id, call.serial).is_some()
        })
    })
}

fn has_committed_own_entry(leader: &Server) -> bool {
    leader.log().term(leader.commit()) == Some(leader.term())
}

fn is_request_of_client(world: &World, at: Position) -> bool {
    let payload = world.checker().created_payload(at);
    let request = payload.and_then(|payload| Request::of_entry(&Entry { term: at.term, payload: payload.clone() }));
    request.is_some_and(|request| request.client.is_some())
}
