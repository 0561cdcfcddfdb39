//! Remarks: the actions that only speak to the reader or check the run, and change nothing in the world.

use alloc::string::String;

use crate::{Action, Scenario, Step, Trigger};

impl Action {
    /// Returns true if it changes nothing in the world.
    pub fn is_remark(&self) -> bool {
        match self {
            Action::Note(_)
            | Action::Stop { .. }
            | Action::Ask(_)
            | Action::Because(_)
            | Action::Mark(_)
            | Action::PointMessages(_)
            | Action::Expect { .. }
            | Action::NewStop
            | Action::Hidden(_) => true,
            Action::Timeout(_)
            | Action::Heartbeat(_)
            | Action::Snapshot(_)
            | Action::Transfer { .. }
            | Action::Reconfigure { .. }
            | Action::Crash(_)
            | Action::Restart(_)
            | Action::Pause(_)
            | Action::Resume(_)
            | Action::PauseClient(_)
            | Action::ResumeClient(_)
            | Action::Clock(..)
            | Action::Wipe(_)
            | Action::Lose { .. }
            | Action::ForceNewCluster(_)
            | Action::ForgetVote(_)
            | Action::Cut { .. }
            | Action::Heal(_)
            | Action::Partition(_)
            | Action::Isolate(_)
            | Action::Set(_)
            | Action::Hold(_)
            | Action::Release(_)
            | Action::Deliver(_)
            | Action::Drop(_)
            | Action::Duplicate(_)
            | Action::Settle(_)
            | Action::Request { .. }
            | Action::Retry(_) => false,
        }
    }

    /// Returns the text of a `note` or a `stop`.
    pub fn caption(&self) -> Option<&str> {
        if let Action::Note(text) | Action::Stop { caption: text, .. } = self { Some(text) } else { None }
    }

    /// Returns the text of a `because`.
    pub fn reason(&self) -> Option<&str> {
        if let Action::Because(reason) = self { Some(reason) } else { None }
    }

    /// Returns true for a caption or a question, each of which makes its moment a stop of the story.
    pub fn makes_stop(&self) -> bool {
        matches!(self, Action::Note(_) | Action::Stop { .. } | Action::Ask(_))
    }

    /// Returns true for `point messages`.
    pub fn chooses_messages(&self) -> bool {
        matches!(self, Action::PointMessages(_))
    }
}

impl Scenario {
    /// Returns the scenario in which the caption at an action of a step has another text. `None` removes the caption,
    /// the remarks that only it had, and the step if nothing is left of it.
    #[must_use]
    pub fn with_caption(&self, step: usize, action: usize, text: Option<String>) -> Scenario {
        let mut edited = self.clone();
        let Some(Step { actions, .. }) = edited.steps.get_mut(step) else { return edited };
        let Some(Action::Note(caption) | Action::Stop { caption, .. }) = actions.get_mut(action) else { return edited };

        if let Some(text) = text {
            *caption = text;
            return edited;
        }

        // Cut the step at the caption, and put back what followed it.
        for later in actions.split_off(action).into_iter().skip(1) {
            let has_lost_its_stop = later.chooses_messages() && !ends_in_stop(actions);
            if !has_lost_its_stop {
                actions.push(later);
            }
        }

        if !actions.iter().any(Action::makes_stop) {
            actions.retain(|action| *action != Action::NewStop);
        }
        if actions.is_empty() && !self.can_delay_next(step) {
            edited.steps.remove(step);
        }
        edited
    }

    /// Returns the scenario without its labels and its hidden texts, for a text that someone reads or replays. Only the
    /// label `supplied` hides a text, so without it an outdated caption would be shown, and an expectation checked.
    ///
    /// Each step stays, because its wait can decide when the next one happens.
    #[must_use]
    pub fn as_played(&self) -> Scenario {
        let mut played = self.without_labels();
        for step in &mut played.steps {
            step.actions.retain(|action| !action.is_hidden());
        }
        played
    }

    /// Returns true if the wait of a step can decide when the next one happens.
    pub(crate) fn can_delay_next(&self, step: usize) -> bool {
        match (&self.steps[step].trigger, self.steps.get(step + 1).map(|next| &next.trigger)) {
            (_, None) => false,
            (Trigger::At(own), Some(Trigger::At(next))) => own > next,
            _ => true,
        }
    }
}

/// Returns true if these actions of a step end in a stop, so that a choice of messages can follow them.
pub(crate) fn ends_in_stop(actions: &[Action]) -> bool {
    actions.iter().rev().take_while(|action| action.is_remark() && **action != Action::NewStop).any(Action::makes_stop)
}
