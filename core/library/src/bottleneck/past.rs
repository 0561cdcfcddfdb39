//! The past of the run on the screen: its stored states, and what its recent steps did at which time.
//!
//! A scenario does not say when a `when` step happened, or whom `crash leader` hit, so these steps are replayed. That
//! happens in slices: call [`Past::advance`] until [`Past::is_known`] before you read the actions.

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
    /// A copy for its keyframes (the stored states), because the user can change the original meanwhile.
    timeline: Timeline,
    /// The run at that moment.
    pub(super) present: Run,
    /// Its scenario without later steps.
    pub(super) scenario: Arc<Scenario>,
    /// The time from which the actions are known.
    pub(super) horizon: Time,
    actions: Vec<PastAction>,
    /// The replay that collects the actions, until it has all.
    replay: Option<Run>,
}

impl Past {
    pub(super) fn new(timeline: &Timeline, horizon: Time) -> Past {
        let present = timeline.run().clone();
        let scenario = Arc::new(present.scenario_until_now());
        let mut past =
            Past { timeline: timeline.clone(), present, scenario, horizon, actions: Vec::new(), replay: None };

        let start = past.stored_before(horizon);
        past.replay = past.approach_next_step(start);
        past
    }

    /// Returns the actions at and after a time. Those before the horizon may be missing.
    pub(super) fn actions_since(&self, time: Time) -> &[PastAction] {
        &self.actions[self.actions.partition_point(|past| past.time < time)..]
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

        // Remove the steps after the present. A failed step already ends the scenario, and must stay, because its first
        // actions have happened.
        if !self.present.is_halted() {
            run.rewrite(self.scenario.clone());
        }
        run
    }

    pub(super) fn is_known(&self) -> bool {
        self.replay.is_none()
    }

    /// Replays at most this many events, and at most one step.
    pub(super) fn advance(&mut self, events: usize) {
        let Some(mut run) = self.replay.take() else { return };
        let mut trace = Trace::silent();
        let step = run.steps_done();

        for _ in 0..events {
            // Naming a fault needs the world before its step.
            let before = run.is_script_next().then(|| run.world().clone());
            if !run.step(&mut trace) || run.is_halted() {
                // The replay is over, and is not put back.
                return;
            }

            if let Some(before) = before
                && run.steps_done() > step
            {
                let time = run.world().now();
                for action in self.scenario.steps[step].actions.iter().filter(|action| !action.is_remark()) {
                    let fault = Fault::of(action, &before, run.world());
                    self.actions.push(PastAction { time, action: action.clone(), fault });
                }
                self.replay = self.approach_next_step(run);
                return;
            }
        }
        self.replay = Some(run);
    }

    /// Skips to a keyframe before the next step, if its time is known. Returns `None` after the last step.
    fn approach_next_step(&mut self, run: Run) -> Option<Run> {
        if run.steps_done() >= self.present.steps_done() {
            return None;
        }
        let Some((_, due)) = run.between_steps() else { return Some(run) };

        let keyframe = self.stored_before(due);
        let is_ahead = keyframe.world().events() > run.world().events();
        Some(if is_ahead { keyframe } else { run })
    }
}
