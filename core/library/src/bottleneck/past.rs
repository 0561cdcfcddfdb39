//! The past of the run on the screen: its stored states, and what its recent steps did at which time.
//!
//! A script does not say when a `when` step happened, or whom `crash leader` hit, so these steps are replayed.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Action, Scenario};

use super::faults::Fault;

/// An action that the run has executed.
pub(super) struct PastAction {
    pub(super) time: Time,
    pub(super) action: Action,
    /// The fault that it began.
    pub(super) fault: Option<Fault>,
}

/// The run up to the moment of the question.
pub(super) struct Past {
    /// A copy for its keyframes, because the user can change the original meanwhile.
    timeline: Timeline,
    /// The run at that moment.
    pub(super) present: Run,
    /// Its scenario without later steps.
    pub(super) script: Arc<Scenario>,
    /// The time from which the actions are known.
    pub(super) horizon: Time,
    actions: Vec<PastAction>,
    /// The replay that collects the actions, until it has all.
    survey: Option<Run>,
}

impl Past {
    pub(super) fn new(timeline: &Timeline, horizon: Time) -> Past {
        let present = timeline.run().clone();
        let script = Arc::new(present.scenario_until_now());
        let mut past = Past { timeline: timeline.clone(), present, script, horizon, actions: Vec::new(), survey: None };
        let start = past.stored_before(horizon);
        past.survey = past.approach_next_step(start);
        past
    }

    /// Returns the actions at and after a time.
    pub(super) fn actions_since(&self, time: Time) -> &[PastAction] {
        &self.actions[self.actions.partition_point(|it| it.time < time)..]
    }

    /// Returns a state shortly before a time, or the present for a later time. It takes no steps after the present.
    pub(super) fn stored_before(&mut self, time: Time) -> Run {
        let mut run = if time == Time::ZERO {
            Run::new(self.present.scenario().clone(), &mut Trace::silent())
        } else if time > self.present.world().now() {
            self.present.clone()
        } else {
            // Without a budget, the timeline only restores a keyframe.
            self.timeline.approach(time.since(Time(1)), 0);
            self.timeline.run().clone()
        };
        // A failed step ends the script anyway, and its first actions have happened.
        if !self.present.is_halted() {
            run.rewrite(self.script.clone());
        }
        run
    }

    pub(super) fn is_known(&self) -> bool {
        self.survey.is_none()
    }

    /// Replays at most this many events, and at most one step.
    pub(super) fn advance(&mut self, events: usize) {
        let Some(mut run) = self.survey.take() else { return };
        let mut trace = Trace::silent();
        let step = run.steps_done();
        for _ in 0..events {
            let before = run.is_script_next().then(|| run.world().clone());
            if !run.step(&mut trace) || run.is_halted() {
                return;
            }
            if let Some(before) = before
                && run.steps_done() > step
            {
                let time = run.world().now();
                for action in self.script.steps[step].actions.iter().filter(|action| !action.is_remark()) {
                    let fault = Fault::of(action, &before, run.world());
                    self.actions.push(PastAction { time, action: action.clone(), fault });
                }
                self.survey = self.approach_next_step(run);
                return;
            }
        }
        self.survey = Some(run);
    }

    /// Skips to a keyframe before the next step, if its time is known. Returns `None` after the last step.
    fn approach_next_step(&mut self, run: Run) -> Option<Run> {
        if run.steps_done() >= self.present.steps_done() {
            return None;
        }
        let stored = run.between_steps().map(|(_, due)| self.stored_before(due));
        Some(stored.filter(|stored| stored.world().events() > run.world().events()).unwrap_or(run))
    }
}
