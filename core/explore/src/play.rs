//! The execution of a schedule on a world: a wait, then an action, and so on.
//!
//! The result is the same as in a [`Run`](raft_sim_engine::world::run::Run) with the steps `after TIME ACTION`, so each
//! found schedule is a scenario with the same violation.

use raft_core::{Time, Timer};
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Action, Predicate, Reads};

/// The maximum number of events during one wait of a schedule.
const MAX_EVENTS_PER_WAIT: usize = 20_000;

/// One operation of a schedule: a wait and an action.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Op {
    /// The time after the operation before it.
    pub wait: Time,
    /// The action.
    pub action: Action,
}

/// The target of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Goal {
    /// Any safety property is violated.
    Broken,
    /// The condition holds.
    Holds(Predicate),
}

/// A world during the execution of a schedule.
#[derive(Clone)]
pub(crate) struct Play {
    pub(crate) world: World,
    pub(crate) violated: Option<SafetyProperty>,
    pub(crate) has_reached_goal: bool,
    /// True if a wait had too many events. The state after it is unknown.
    pub(crate) is_abandoned: bool,
}

impl Play {
    pub(crate) fn new(world: World) -> Play {
        Play { world, violated: None, has_reached_goal: false, is_abandoned: false }
    }

    pub(crate) fn is_over(&self) -> bool {
        self.has_reached_goal || self.is_abandoned
    }

    /// Returns a running count of the world's events and the trace's deliveries. Only differences of it have a meaning.
    pub(crate) fn events(&self, trace: &Trace) -> u64 {
        self.world.events() + trace.delivered
    }

    /// Waits, then executes the action. Returns false if the action was impossible or would break a lease, or if the
    /// schedule ended during the wait.
    pub(crate) fn execute(&mut self, op: &Op, goal: &Goal, trace: &mut Trace) -> bool {
        if self.wait(op.wait, goal, trace) {
            return false;
        }

        let happened = !breaks_lease(&self.world, &op.action) && self.world.act(&op.action, trace).is_ok();
        self.check_goal(goal);
        happened
    }

    /// Lets time pass. Returns true if the schedule ends there, because the goal is reached or the wait has too many
    /// events.
    pub(crate) fn wait(&mut self, time: Time, goal: &Goal, trace: &mut Trace) -> bool {
        let until = self.world.now() + time;
        for _ in 0..MAX_EVENTS_PER_WAIT {
            if self.world.next_due().is_none_or(|due| due > until) {
                self.world.reach(until);
                return false;
            }

            self.world.step(trace);
            self.check_goal(goal);
            if self.has_reached_goal {
                return true;
            }
        }

        self.is_abandoned = true;
        true
    }

    fn check_goal(&mut self, goal: &Goal) {
        match goal {
            Goal::Broken => {
                self.violated = first_violation(&self.world);
                self.has_reached_goal = self.violated.is_some();
            }
            Goal::Holds(predicate) => self.has_reached_goal = self.world.holds(predicate),
        }
    }
}

/// Returns true if a leader's lease may rely on a server's promise to start no election. Raft's safety does not depend
/// on time, but leases do: they assume that no election timer expires early (thesis §6.4.1).
pub(crate) fn has_promised(world: &World, server: &Server) -> bool {
    world.settings().all().reads == Reads::Lease && server.other_timers().any(|(timer, _)| timer == Timer::Lease)
}

/// Returns true for a timeout that would end a server's promise early.
fn breaks_lease(world: &World, action: &Action) -> bool {
    let Action::Timeout(who) = action else { return false };
    let Some(server) = world.resolve(*who).ok().and_then(|id| world.server(id)) else { return false };

    // A timeout that waits for the disk can follow a heartbeat that waits too, and so a new promise.
    let settings = world.settings().of_server(server.id);
    let may_promise_first = settings.reads == Reads::Lease && settings.disk_blocks && server.is_writing();
    may_promise_first || has_promised(world, server)
}

/// Returns the property of the first violation that counts. Without sessions, retries may be applied twice.
pub(crate) fn first_violation(world: &World) -> Option<SafetyProperty> {
    let mut violated = world.checker().violations().iter().map(|violation| violation.property());
    violated.find(|property| *property != SafetyProperty::ExactlyOnce || world.settings().all().sessions)
}
