//! The experiments: the runs with and without each change, carried out in slices, and their outcomes.
//!
//! A function that needs a missing outcome returns its experiment as the error.

use std::ops::Range;
use std::sync::Arc;

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::metrics::Writes;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Action, Scenario, Step, Trigger};

use super::MAX_EVENTS_PER_RUN;
use super::figures::Figures;
use super::remedies::{self, Remedy};
use super::report::{LAG_FACTOR, commits_far_less};
use super::restart::{Restart, established_leader};
use super::timing::Timing;

/// One run. `remedy` is a position in [`Lab::remedies`], or `None` for no change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Experiment {
    /// The restarted cluster, with the seed of the run plus an offset.
    Restarted { remedy: Option<usize>, seed_offset: u64 },
    /// The present cluster, with its backlog and its queues.
    Present { remedy: Option<usize> },
}

/// The result of an experiment.
#[derive(Clone, Copy)]
pub(super) struct Outcome {
    /// `None` if too little time fitted into the limit of events.
    pub(super) figures: Option<Figures>,
    /// The start and the end of the measured time.
    pub(super) measured: (Time, Time),
    /// True if the limit of events ended it.
    is_cut_short: bool,
    /// True if an election began after the start of the load.
    pub(super) has_elections: bool,
    /// True if a step was impossible, or a safety property was violated.
    pub(super) has_failed: bool,
    /// The leader at its end.
    pub(super) leader: Option<(ServerId, Term)>,
}

/// An experiment in progress.
struct Running {
    experiment: Experiment,
    run: Run,
    /// The time of the change.
    start: Time,
    period: Range<Time>,
    first_event: u64,
    known_elections: u64,
    known_violations: usize,
}

/// The present cluster, the changes that apply to it, and the results so far.
pub(super) struct Lab {
    pub(super) present: Run,
    timing: Timing,
    restart: Restart,
    pub(super) remedies: Vec<Remedy>,
    outcomes: Vec<(Experiment, Outcome)>,
    running: Option<Running>,
    /// The number of simulated events.
    pub(super) events: u64,
}

impl Lab {
    pub(super) fn new(present: Run, events: u64) -> Lab {
        let timing = Timing::of(present.world());
        let restart = Restart::of(&present, &timing);
        let remedies = remedies::all(&present, &timing);
        Lab { present, timing, restart, remedies, outcomes: Vec::new(), running: None, events }
    }

    /// Begins an experiment.
    pub(super) fn start(&mut self, experiment: Experiment) {
        self.running = Some(self.prepare(experiment));
    }

    pub(super) fn is_running(&self) -> bool {
        self.running.is_some()
    }

    /// Simulates at most this many events of the experiment in progress.
    pub(super) fn advance(&mut self, events: usize) {
        let Some(running) = &mut self.running else { return };
        // The result must not depend on the size of the slices.
        let allowed = events.min((MAX_EVENTS_PER_RUN - running.events()) as usize);
        let has_ended = running.run.advance(running.period.end, allowed, &mut Trace::silent());
        if has_ended || running.events() >= MAX_EVENTS_PER_RUN {
            self.events += running.events();
            self.outcomes.push((running.experiment, running.outcome(has_ended)));
            self.running = None;
        }
    }

    /// Returns true if the limit of events has ended an experiment.
    pub(super) fn is_cut_short(&self) -> bool {
        self.outcomes.iter().any(|(_, outcome)| outcome.is_cut_short)
    }

    /// Returns true if the present run stays far slower than its restart. Restarts then say nothing about its cure.
    pub(super) fn is_stuck(&self) -> Result<bool, Experiment> {
        let restarted = self.restarted(None, 0)?;
        if restarted.has_elections || !self.lags_behind_restart() {
            return Ok(false);
        }
        let present = self.in_present(None)?;
        let Some((present_figures, restarted_figures)) = present.figures.zip(restarted.figures) else {
            return Ok(false);
        };
        let stays_slow = present_figures.tenths_per_second * LAG_FACTOR < restarted_figures.tenths_per_second;
        Ok(stays_slow && !present.is_cut_short)
    }

    fn lags_behind_restart(&self) -> bool {
        let restarted = self.restarted(None, 0).ok().and_then(|unchanged| unchanged.figures);
        let world = self.present.world();
        !world.is_full_of_entries() && restarted.is_some_and(|figures| commits_far_less(world, figures))
    }

    /// Returns true if elections disturb the unchanged cluster. Their backlog can cause new ones even after a change.
    pub(super) fn may_stay_unstable(&self) -> bool {
        self.restarted(None, 0).is_ok_and(|unchanged| unchanged.has_elections)
    }

    /// Returns the figures for each seed, or `None` if one of the runs has none.
    pub(super) fn with_seeds(&self, remedy: Option<usize>, seeds: u64) -> Result<Option<Vec<Figures>>, Experiment> {
        let mut runs = Vec::new();
        for seed_offset in 0..seeds {
            let Some(figures) = self.measured(remedy, seed_offset)?.figures else { return Ok(None) };
            runs.push(figures);
        }
        Ok(Some(runs))
    }

    /// Returns the outcome that a row of the answer shows.
    pub(super) fn measured(&self, remedy: Option<usize>, seed_offset: u64) -> Result<Outcome, Experiment> {
        if self.is_stuck()? { self.in_present(remedy) } else { self.restarted(remedy, seed_offset) }
    }

    /// Returns the scenario of such a row.
    pub(super) fn measured_scenario(&self, actions: &[Action]) -> Result<Scenario, Experiment> {
        Ok(if self.is_stuck()? { self.present_with(actions) } else { self.restart.with(actions) })
    }

    fn present_with(&self, actions: &[Action]) -> Scenario {
        let mut scenario = Scenario::clone(self.present.scenario());
        if !actions.is_empty() {
            scenario.steps.push(Step { trigger: Trigger::At(self.present.world().now()), actions: actions.to_vec() });
        }
        scenario
    }

    fn restarted(&self, remedy: Option<usize>, seed_offset: u64) -> Result<Outcome, Experiment> {
        self.outcome(Experiment::Restarted { remedy, seed_offset })
    }

    pub(super) fn in_present(&self, remedy: Option<usize>) -> Result<Outcome, Experiment> {
        self.outcome(Experiment::Present { remedy })
    }

    fn outcome(&self, experiment: Experiment) -> Result<Outcome, Experiment> {
        self.outcomes.iter().find(|(done, _)| *done == experiment).map(|(_, outcome)| *outcome).ok_or(experiment)
    }

    fn prepare(&self, experiment: Experiment) -> Running {
        let world = self.present.world();
        let (Experiment::Restarted { remedy, .. } | Experiment::Present { remedy }) = experiment;
        let actions = remedy.map_or(&[][..], |remedy| &self.remedies[remedy].actions);
        let mut settings = world.settings().clone();
        for action in actions {
            if let Action::Set(set) = action {
                settings.apply(set);
            }
        }
        let warm_up = self.timing.warm_up(&settings);

        let (run, start, period) = match experiment {
            Experiment::Restarted { seed_offset, .. } => {
                let mut scenario = self.restart.with(actions);
                scenario.seed = scenario.seed.wrapping_add(seed_offset);
                let start = self.restart.load_start;
                let has_leader = established_leader(world).is_some();
                let from =
                    start + warm_up + if has_leader { Time::ZERO } else { self.timing.time_for_elections(&settings) };
                (Run::new(Arc::new(scenario), &mut Trace::silent()), start, from..from + self.timing.period(&settings))
            }
            Experiment::Present { .. } => {
                let now = world.now();
                let mut run = self.present.clone();
                run.rewrite(Arc::new(self.present_with(actions)));
                // Queued work keeps its due time, and a blocked follower times out only afterwards.
                let queue = world.longest_disk_queue().max(world.longest_link_queue());
                let settled = now + queue + warm_up + self.timing.timeouts(&settings).end;
                let is_measured = self.may_stay_unstable() || self.lags_behind_restart();
                let period = if is_measured { self.timing.period(&settings) } else { Time::ZERO };
                (run, now, settled..settled + period)
            }
        };
        let first_event = run.world().events();
        let known_violations = run.world().checker().violations().len();
        let known_elections = elections(run.world());
        Running { experiment, run, start, period, first_event, known_elections, known_violations }
    }
}

impl Running {
    fn events(&self) -> u64 {
        self.run.world().events() - self.first_event
    }

    fn outcome(&self, has_ended: bool) -> Outcome {
        let world = self.run.world();
        let now = world.now();
        // A run that is cut short early still has a second half.
        let from =
            if has_ended { self.period.start } else { self.period.start.min(Time(self.start.0.midpoint(now.0))) };
        let has_failed = self.run.is_halted() || world.checker().violations().len() > self.known_violations;
        Outcome {
            figures: if self.run.is_halted() { None } else { Figures::measure(world, &(from..now)) },
            measured: (from, now),
            is_cut_short: !has_ended,
            has_elections: elections(world) > self.known_elections,
            has_failed,
            leader: leader_of(world),
        }
    }
}

/// Returns the number of elections since the load began.
fn elections(world: &World) -> u64 {
    world.metrics().writes().map(Writes::total).map_or(0, |total| total.elections)
}

pub(super) fn leader_of(world: &World) -> Option<(ServerId, Term)> {
    world.leading().map(|leader| (leader.id, leader.term()))
}
