//! One experiment: a copy of the run with something changed, measured over a period.

use std::ops::Range;
use std::sync::Arc;

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Action, Scenario, Step, Trigger};

use super::cluster::{times, trip_to_majority};
use super::figures::{Figures, Latency};
use super::meter::Meter;
use super::quorum::Parts;

/// The number of times that a continued run is measured again because its backlog still drains.
const MAX_POSTPONEMENTS: u64 = 3;

/// The description of an experiment, by which the lab looks up its outcome.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Experiment {
    pub(super) plan: Plan,
    /// The time in which the writes are measured.
    pub(super) period: Range<Time>,
}

/// The run of an experiment.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Plan {
    /// The run as it is.
    Actual,
    /// The run until `origin`, and then these actions instead of its own. Impossible ones are left out.
    Replay { origin: Time, actions: Vec<(Time, Action)>, restores_rules: bool },
    /// The present run with one more step, as *Apply* makes it.
    Continue(Vec<Action>),
}

/// The result of a complete experiment.
#[derive(Clone)]
pub(super) struct Outcome {
    pub(super) figures: Figures,
    pub(super) scenario: Arc<Scenario>,
    /// True if its step was impossible, or a safety property was violated.
    pub(super) has_failed: bool,
    /// The leader at its end.
    pub(super) leader: Option<(ServerId, Term)>,
    /// That leader's round trip to its quickest majority.
    pub(super) round_trip: Option<Time>,
    /// All servers that lead at its end, including old leaders that have not heard of the newest one.
    pub(super) all_leaders: Vec<(ServerId, Term)>,
    /// True if the entries fill the simulator's memory at its end.
    pub(super) is_full: bool,
}

/// An experiment in progress.
pub(super) struct Running {
    pub(super) experiment: Experiment,
    run: Run,
    meter: Meter,
    postponements: u64,
    /// The run's counts when the experiment began.
    events_at_start: u64,
    violations_at_start: usize,
}

impl Running {
    /// Begins an experiment. `run` must be at the start of the period for [`Plan::Actual`], at the origin for
    /// [`Plan::Replay`], and at the present for [`Plan::Continue`].
    pub(super) fn new(experiment: Experiment, mut run: Run) -> Running {
        let mut scenario = run.scenario_until_now();
        match &experiment.plan {
            Plan::Actual => {}
            Plan::Continue(actions) => {
                if !actions.is_empty() {
                    scenario.steps.push(Step { trigger: Trigger::At(run.world().now()), actions: actions.clone() });
                }
                run.rewrite(Arc::new(scenario));
            }
            Plan::Replay { actions, restores_rules, .. } => {
                for (time, action) in actions {
                    scenario.steps.push(Step { trigger: Trigger::At(*time), actions: vec![action.clone()] });
                }
                if *restores_rules {
                    // Rules are fixed at the start of a run.
                    scenario.bugs.clear();
                    scenario.rules.clear();
                    run = Run::new(Arc::new(scenario), &mut Trace::silent());
                } else {
                    run.rewrite(Arc::new(scenario));
                }
            }
        }

        Running {
            meter: Meter::new(experiment.period.clone()),
            postponements: 0,
            events_at_start: run.world().events(),
            violations_at_start: run.world().checker().violations().len(),
            experiment,
            run,
        }
    }

    /// Returns the number of events that it has simulated.
    pub(super) fn events(&self) -> u64 {
        self.run.world().events() - self.events_at_start
    }

    /// Simulates at most this many events. Returns the outcome at the end.
    pub(super) fn advance(&mut self, events: usize) -> Option<Outcome> {
        let mut trace = Trace::silent();
        // The meter reads before the events of its time, so the run stops one microsecond earlier.
        let until = self.meter.due().since(Time(1));
        let is_replay = matches!(self.experiment.plan, Plan::Replay { .. });

        for _ in 0..events {
            let has_arrived = self.run.advance(until, 1, &mut trace);
            if has_arrived {
                return self.measure();
            }
            if is_replay && self.run.is_halted() {
                self.skip_step();
            }
        }
        None
    }

    /// Leaves out a step that the change has made impossible, such as the restart of a server that never crashed.
    fn skip_step(&mut self) {
        let mut scenario = Scenario::clone(self.run.scenario());
        scenario.steps.remove(self.run.steps_done());
        self.run.rewrite(Arc::new(scenario));
    }

    /// Takes the meter's next reading. Returns the outcome if no further reading is needed.
    fn measure(&mut self) -> Option<Outcome> {
        let figures = self.meter.read(&mut self.run)?;

        // Figures do not last while a backlog drains. Measure again, after a gap that grows with each attempt.
        let is_continued = matches!(self.experiment.plan, Plan::Continue(_));
        if is_continued && figures.latency == Latency::Falls && self.postponements < MAX_POSTPONEMENTS {
            let length = self.meter.period.end.since(self.meter.period.start);
            let start = self.meter.period.end + times(self.postponements, length);
            self.meter = Meter::new(start..start + length);
            self.postponements += 1;
            return None;
        }

        let world = self.run.world();
        let connected_leader = world.leader().filter(|leader| trip_to_majority(world, *leader).is_some());
        let leaders = world.servers().iter().filter(|server| server.leads());
        Some(Outcome {
            figures,
            scenario: self.run.scenario().clone(),
            has_failed: self.run.is_halted() || world.checker().violations().len() > self.violations_at_start,
            leader: leader_of(world),
            round_trip: connected_leader.map(|leader| Parts::of_commits(world, Some(leader)).round_trip()),
            all_leaders: leaders.map(|leader| (leader.id, leader.term())).collect(),
            is_full: world.is_full_of_entries(),
        })
    }
}

pub(super) fn leader_of(world: &World) -> Option<(ServerId, Term)> {
    world.leading().map(|leader| (leader.id, leader.term()))
}
