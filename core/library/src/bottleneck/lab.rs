//! Runs experiments in slices and within limits, and caches their outcomes.
//!
//! [`Lab::state`] and [`Lab::outcome`] only look a result up, and return a [`Need`] if it is missing. The caller passes
//! that to [`Lab::start`], calls [`Lab::advance`] while the lab is busy, and asks again.

use std::ops::Range;

use raft_core::Time;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;

use super::experiment::{Experiment, Outcome, Plan, Running};
use super::past::Past;

/// The number of events after which an experiment is given up.
const MAX_EVENTS_PER_RUN: u64 = 1_000_000;

/// The number of events after which all further experiments are given up.
const MAX_EVENTS: u64 = 10_000_000;

/// A result that the lab does not have yet.
pub(super) enum Need {
    /// The run before the events of a time.
    State(Time),
    Outcome(Experiment),
}

/// The simulation that satisfies a [`Need`].
enum Work {
    /// Plays the run up to a time, or until its count of events reaches `event_limit`.
    Seeking {
        time: Time,
        run: Box<Run>,
        event_limit: u64,
    },
    Running(Box<Running>),
}

/// The run on the screen, and the results so far.
pub(super) struct Lab {
    pub(super) past: Past,
    states: Vec<(Time, Run)>,
    /// `None` stands for an experiment that was cut short.
    outcomes: Vec<(Experiment, Option<Outcome>)>,
    work: Option<Work>,
    /// The number of events of all experiments.
    pub(super) events: u64,
}

impl Lab {
    /// Creates a lab that can replay a run from `horizon` on.
    pub(super) fn new(timeline: &Timeline, horizon: Time) -> Lab {
        Lab { past: Past::new(timeline, horizon), states: Vec::new(), outcomes: Vec::new(), work: None, events: 0 }
    }

    /// Returns the run at the moment of the question.
    pub(super) fn present(&self) -> &Run {
        &self.past.present
    }

    /// Returns the offered writes per second at that moment.
    pub(super) fn load(&self) -> u64 {
        self.present().world().settings().all().load.into()
    }

    /// Returns the run before the events of a time. A run that plays ahead of the present may have stopped earlier,
    /// after [`MAX_EVENTS_PER_RUN`].
    pub(super) fn state(&self, time: Time) -> Result<&Run, Need> {
        self.states.iter().find(|(known, _)| *known == time).map(|(_, run)| run).ok_or(Need::State(time))
    }

    /// Returns the outcome of an experiment, or `None` if it was cut short.
    pub(super) fn outcome(&self, plan: Plan, period: &Range<Time>) -> Result<Option<&Outcome>, Need> {
        let experiment = Experiment { plan, period: period.clone() };
        let known = self.outcomes.iter().find(|(done, _)| *done == experiment);
        known.map(|(_, outcome)| outcome.as_ref()).ok_or(Need::Outcome(experiment))
    }

    /// Returns the number of finished experiments.
    pub(super) fn experiments(&self) -> usize {
        self.outcomes.len()
    }

    /// Returns true if a limit of events has ended an experiment.
    pub(super) fn is_cut_short(&self) -> bool {
        self.outcomes.iter().any(|(_, outcome)| outcome.is_none())
    }

    pub(super) fn is_busy(&self) -> bool {
        self.work.is_some() || !self.past.is_known()
    }

    /// Begins the work for a result, or for the state that it needs first.
    pub(super) fn start(&mut self, need: Need) {
        match need {
            Need::State(time) => {
                let run = Box::new(self.past.stored_before(time));
                let event_limit = self.present().world().events() + MAX_EVENTS_PER_RUN;
                self.work = Some(Work::Seeking { time, run, event_limit });
            }
            Need::Outcome(experiment) => {
                let start = match experiment.plan {
                    Plan::Actual => self.state(experiment.period.start),
                    Plan::Replay { origin, .. } => self.state(origin),
                    Plan::Continue(_) => Ok(self.present()),
                };
                match start.cloned() {
                    Ok(run) => self.work = Some(Work::Running(Box::new(Running::new(experiment, run)))),
                    Err(need) => self.start(need),
                }
            }
        }
    }

    /// Simulates at most this many events. No result depends on the size of these slices.
    pub(super) fn advance(&mut self, events: usize) {
        let slice = |remaining: u64| remaining.min(events as u64) as usize;
        match &mut self.work {
            // A new lab first has to collect the past actions.
            None => self.past.advance(events),
            Some(Work::Seeking { time, run, event_limit }) => {
                let allowed = slice(event_limit.saturating_sub(run.world().events()));
                let just_before = time.since(Time(1));
                // No event comes before time zero.
                let cannot_advance = *time == Time::ZERO || allowed == 0;
                if cannot_advance || run.advance(just_before, allowed, &mut Trace::silent()) {
                    self.states.push((*time, Run::clone(run)));
                    self.work = None;
                }
            }
            Some(Work::Running(running)) => {
                let limit = MAX_EVENTS_PER_RUN.min(MAX_EVENTS.saturating_sub(self.events));
                let outcome = running.advance(slice(limit.saturating_sub(running.events())));
                if outcome.is_some() || running.events() >= limit {
                    self.events += running.events();
                    self.outcomes.push((running.experiment.clone(), outcome));
                    self.work = None;
                }
            }
        }
    }
}
