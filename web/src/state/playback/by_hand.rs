//! A run that the user moves by hand, as on the whiteboard: the clock is paused, and each move is a step of the
//! scenario.
//!
//! Such a run has a *manual* network, which delivers a message only when a step says so. A *drawn* story is one that
//! was made on the whiteboard, and a *stop* is a moment with a caption.

use raft_core::Time;
use raft_sim_classroom::whiteboard::{Cursor, caption_of};
use raft_sim_engine::timeline::Refused;
use raft_sim_picture::moment::Pointed;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, MAX_STEPS, Network, Scenario, Scope, Set};

use super::long_seek::OnReturn;
use super::{Drive, MAX_EVENTS_PER_SEEK, Playback, Seek};

impl Playback {
    /// Returns true on the whiteboard.
    pub fn is_by_hand(&self) -> bool {
        matches!(self.drive, Drive::ByHand)
    }

    /// Returns true if a drawn story has become a live run at the present moment: its messages travel by themselves.
    pub fn is_drawn_story_live(&self) -> bool {
        self.labels().says_drawn && !self.is_by_hand() && self.world().settings().network() != Network::Manual
    }

    /// Returns true if the steps are graded. They then follow all steps of their exercise, and change no setting.
    fn is_solution(&self) -> bool {
        !self.scenario().goals.is_empty()
    }

    /// Adds the step for some actions. If they need a manual or an automatic network, the step switches it first.
    pub(super) fn add_step(&mut self, wanted: Vec<Action>) -> Result<(), Refused> {
        // The solution of an exercise must not switch the network.
        if self.is_solution() {
            return self.timeline.act_after_given(self.scenario().given_steps(), wanted);
        }

        let is_manual = self.world().settings().network() == Network::Manual;
        let mut actions = Vec::new();
        if self.is_by_hand() {
            // Only the first move makes the network manual, so that switching the mode alone changes nothing.
            if !is_manual {
                actions.push(Action::Set(Set { change: Change::Network(Network::Manual), on: Scope::All }));
            }
        } else if is_manual && !wanted.iter().all(keeps_network_manual) {
            // Nobody would deliver the messages that the action causes, so the network becomes automatic first.
            actions = self.world().way_to_auto(self.scenario());
        }
        actions.extend(wanted);
        self.timeline.act_here(actions)
    }

    /// Lets messages flow and timers run. Returns false if they already do, or if the run does not allow it.
    pub fn let_flow(&mut self) -> bool {
        let actions = self.world().way_to_auto(self.scenario());
        if actions.is_empty() || self.is_solution() {
            return false;
        }
        self.change_run(|playback| playback.timeline.act_here(actions)).is_ok()
    }

    /// Lets time pass without the later steps. An empty step records this.
    pub fn wait_until(&mut self, until: Time) -> Result<(), Text> {
        self.change_run(|playback| {
            // The time must not pass if there is no room for the step.
            if playback.run().steps_done() + usize::from(playback.run().is_halted()) >= MAX_STEPS {
                return Err(Refused::TooManySteps);
            }

            playback.timeline.cut_script();
            playback.timeline.approach(until, MAX_EVENTS_PER_SEEK);
            playback.timeline.act_here(Vec::new())
        })
    }

    /// Replaces the scenario, and goes to the moment after a number of its steps, or before the first impossible one.
    pub fn show_steps(&mut self, scenario: Scenario, steps: usize) {
        self.timeline.adopt(scenario);
        self.start_seek(Seek::Steps(steps));
    }

    /// Replaces the scenario, and goes to a moment of an earlier version, or as near to it as the steps allow.
    pub fn show_cursor(&mut self, scenario: &Scenario, cursor: Cursor) {
        let old_end = self.rejoin_branch(scenario);
        self.timeline.adopt(scenario.clone());
        self.start_seek(Seek::Return(cursor, OnReturn::CheckStep));
        if let Some(end) = old_end {
            self.keep_end(end);
        }
    }

    /// Returns the thing that the stop at the present moment points at.
    pub fn pointed(&self) -> Option<Pointed> {
        let (step, _) = self.caption_here()?;
        let pointer = self.scenario().steps[step].pointer()?;
        Pointed::of(self.world(), pointer)
    }

    /// Goes to the first stop, or to the moment after the first step if there is no stop.
    pub fn show_first_stop(&mut self) {
        let scenario = Scenario::clone(self.scenario());
        let first = scenario.steps.iter().position(|step| caption_of(step).is_some());
        let steps = first.map_or(scenario.steps.len().min(1), |step| step + 1);
        self.show_steps(scenario, steps);
    }

    /// Returns the step and the caption of the stop at the present moment.
    pub fn caption_here(&self) -> Option<(usize, &str)> {
        let step = self.step_with_text_here()?;
        Some((step, caption_of(self.scenario().steps.get(step)?)?))
    }

    /// Returns the step that has just shown a text, such as a `stop` or a `note`.
    pub fn step_with_text_here(&self) -> Option<usize> {
        let step = self.run().steps_done().checked_sub(1)?;
        // The stop is over as soon as the clock moves on, or another event happens.
        if self.records().last()?.at != self.now() {
            return None;
        }

        let mut of_this_event = self.records().iter().rev().take_while(|record| record.event == self.timeline.events());
        of_this_event.any(|record| record.what.is_text()).then_some(step)
    }
}

/// Returns true for the actions that handle messages by hand or change a setting.
fn keeps_network_manual(action: &Action) -> bool {
    use Action::{Deliver, Drop, Duplicate, Hold, Release, Set};
    matches!(action, Deliver(_) | Drop(_) | Duplicate(_) | Hold(_) | Release(_) | Set(_))
}

#[cfg(test)]
mod tests;
