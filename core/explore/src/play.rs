//! The execution of a schedule on a world: a wait, then an action, and so on.
//!
//! The result is the same as in a [`Run`](raft_sim_engine::world::run::Run) with the steps `after TIME ACTION`, so each found
//! schedule is a scenario with the same violation.

use raft_core::Time;
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_scenario::{Action, Predicate};

/// The maximum number of events during one wait of a schedule.
const MOST_WAITED: usize = 20_000;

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
    /// The violated property, if there is one.
    pub(crate) broken: Option<SafetyProperty>,
    /// True if the goal is reached.
    pub(crate) reached: bool,
    /// True if a wait had too many events. The state after it is unknown.
    pub(crate) lost: bool,
}

impl Play {
    pub(crate) fn new(world: World) -> Play {
        Play { world, broken: None, reached: false, lost: false }
    }

    /// Waits, then executes the action. Returns false if the action was impossible. Nothing more happens after the goal
    /// is reached.
    pub(crate) fn op(&mut self, op: &Op, goal: &Goal, trace: &mut Trace) -> bool {
        if self.wait(op.wait, goal, trace) {
            return false;
        }
        let done = self.world.act(&op.action, trace).is_ok();
        self.look(goal);
        done
    }

    /// Lets time pass. Returns true if the schedule ends there, because the goal is reached or the wait has too many
    /// events.
    pub(crate) fn wait(&mut self, time: Time, goal: &Goal, trace: &mut Trace) -> bool {
        let until = self.world.now() + time;
        for _ in 0..MOST_WAITED {
            if self.world.next_due().is_none_or(|due| due > until) {
                self.world.reach(until);
                return false;
            }
            self.world.step(trace);
            self.look(goal);
            if self.reached {
                return true;
            }
        }
        self.lost = true;
        true
    }

    fn look(&mut self, goal: &Goal) {
        match goal {
            Goal::Broken => {
                self.broken = first_violation(&self.world);
                self.reached = self.broken.is_some();
            }
            Goal::Holds(predicate) => self.reached = self.world.holds(predicate),
        }
    }
}

/// Returns the property of the first violation that counts. Without sessions, retries may be applied twice.
pub(crate) fn first_violation(world: &World) -> Option<SafetyProperty> {
    let mut violated = world.checker().violations().iter().map(|violation| violation.property());
    violated.find(|property| *property != SafetyProperty::ExactlyOnce || world.settings().all().sessions)
}
