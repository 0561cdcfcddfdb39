//! The user's answer to the question at which the run has halted.
//!
//! Most questions list their right answers. A *prediction* (`Answers::Run`) asks whether something will happen, so the
//! run plays on until that is decided, and then shows the question again with its outcome.

use raft_sim_classroom::prediction::{Prediction, predict};
use raft_sim_scenario::Answers;

use super::program::Retry;
use super::{Drive, Playback};
use crate::state::learning::quiz::Halt;

/// The maximum number of events that are simulated in advance to answer a question.
const MAX_EVENTS_AHEAD: usize = 100_000;

impl Playback {
    /// Selects an answer. If the run determines the correct answer, it continues up to there.
    pub fn answer(&mut self, index: usize) {
        let Some(Halt::Asked(asked)) = &mut self.halts.shown else { return };
        if !asked.given {
            asked.pick(index);
            self.continue_after_answer();
        }
    }

    /// Submits the selected answers.
    pub fn submit_answer(&mut self) {
        let Some(Halt::Asked(asked)) = &mut self.halts.shown else { return };
        if !asked.given {
            asked.submit_answer();
            self.continue_after_answer();
        }
    }

    /// Continues without an answer. The user first sees the reason for the right one, if the scenario has it.
    pub fn skip(&mut self) {
        if let Some(Halt::Asked(asked)) = &mut self.halts.shown
            && asked.skip()
        {
            self.continue_after_answer();
        } else {
            self.play();
        }
    }

    pub(super) fn continue_after_answer(&mut self) {
        let current_event = self.timeline.events();
        let Some(Halt::Asked(asked)) = &mut self.halts.shown else { return };
        // A question with several answers stays open after a pick.
        if !asked.given {
            return;
        }

        asked.event = current_event;
        if matches!(self.drive, Drive::Viewer(_)) {
            self.continue_story_after_answer();
            return;
        }

        let Answers::Run(predicate) = &asked.quiz.answers else { return };
        let Some(prediction) = predict(self.timeline.run(), predicate, MAX_EVENTS_AHEAD) else { return };

        // A run that ends at an input without an answer has decided nothing.
        if self.scenario().programs.are_needed() {
            let last = self.timeline.run_at(prediction.event);
            if let Err(gap) = self.check_answered(&last) {
                return self.wait_for(gap, Retry::Outcome);
            }
            if last.world().question().is_some() {
                return;
            }
        }
        self.play_to_outcome(prediction);
    }

    fn play_to_outcome(&mut self, prediction: Prediction) {
        let Some(Halt::Asked(asked)) = &mut self.halts.shown else { return };
        asked.prediction = Some(prediction);

        // A prediction that is already decided stays on the screen, and shows its outcome at once.
        if prediction.event > asked.event {
            let asked = asked.clone();
            self.play();
            self.halts.await_outcome(asked);
        }
    }
}
