//! The parts of the built-in tasks that no condition of the language can state, such as "crash the leader".
//!
//! A *demand* belongs to one goal, which counts only once the demand is met too. It also applies to an instructor's copy
//! that keeps this goal, and either the seed and the steps or the title. The texts of the steps can change.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Entry, Index, Note, Position, ServerId, Term};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Goal, Scenario, format_predicate, format_step};

use crate::saved_write::SavedWrite;

/// An addition to a goal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Demand {
    /// The leader has crashed after a client's value was committed.
    CrashAfterWrite,
    /// The leader has committed an entry of its own term.
    OwnCommit,
    /// A leader has lacked a saved write of an earlier term.
    LostWrite,
    /// Entry 2 of term 1 is the request of a client.
    ClientEntry,
}

/// A built-in exercise with demands.
struct Original {
    title: &'static str,
    seed: u64,
    /// Its steps, as [`outline`] writes them.
    steps: &'static str,
    /// Each demand, after its goal.
    demands: &'static [(&'static str, Demand)],
}

const ORIGINALS: [Original; 3] = [
    Original {
        title: "Exercise: observe the crash of a leader",
        seed: 8,
        steps: "when commit = 1 on all",
        demands: &[("no leader", Demand::CrashAfterWrite), ("leader and commit >= 3 on majority", Demand::OwnCommit)],
    },
    Original {
        title: "Exercise: a write is acknowledged and then lost",
        seed: 4,
        steps: "at 1ms",
        demands: &[("violated leader-completeness", Demand::LostWrite)],
    },
    Original {
        title: "Exercise: an uncommitted entry is overwritten",
        seed: 5,
        steps: "at 0ms timeout S1 when commit = 1 on all within 2s",
        demands: &[("S1 log >= 1 1 and S1 log < 1 2", Demand::ClientEntry)],
    },
];

/// Returns the steps of an exercise on one line, without their captions and questions.
fn outline(exercise: &Scenario) -> String {
    let mut text = String::new();
    for mut step in exercise.steps.iter().cloned() {
        step.actions.retain(|action| !action.is_remark());
        text.extend([&*format_step(&step), "\n"]);
    }
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

impl Demand {
    /// Returns the words that follow its goal in a verdict.
    pub fn wanted(self) -> &'static str {
        match self {
            Demand::CrashAfterWrite => "after a crash of the leader",
            Demand::OwnCommit => "with an entry of the leader's term",
            Demand::LostWrite => "for a confirmed write",
            Demand::ClientEntry => "with the entry of a client",
        }
    }

    /// Returns the state of a run that does not meet it.
    pub fn found(self) -> &'static str {
        match self {
            Demand::CrashAfterWrite => "no leader has crashed after the commit of a written value",
            Demand::OwnCommit => "no leader has committed an entry of its own term since then",
            Demand::LostWrite => "no later leader lacks a write that was confirmed to a client",
            Demand::ClientEntry => "no client's request has become entry 2 of term 1",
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
        let steps = outline(exercise);
        let is_copied = |original: &&Original| {
            original.seed == exercise.seed && original.steps == steps || original.title == exercise.title
        };
        let demands = ORIGINALS.iter().find(is_copied).map_or(&[][..], |original| original.demands);

        let demand_of = |goal: &Goal| {
            let condition = format_predicate(&goal.predicate);
            demands.iter().find(|(goal, _)| *goal == condition).map(|(_, demand)| *demand)
        };
        let by_goal = exercise.goals.iter().map(demand_of).collect();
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
            Demand::ClientEntry => is_request_of_client(world, Position { term: Term(1), index: Index(2) }),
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
