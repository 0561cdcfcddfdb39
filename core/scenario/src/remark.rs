//! The meaning of the actions that change nothing in the world.
//!
//! [`Action`] is released and users' code matches it exhaustively, so it cannot get new variants. `because` is
//! therefore stored as a note and `point messages` as a mark, each behind a line break, which no written text starts
//! with. Only this module knows that.

use alloc::format;
use alloc::string::String;

use raft_core::Time;

use crate::message_choice::MessageChoice;
use crate::{Action, Predicate, Quiz, Scenario, Step, Trigger};

const ESCAPE: char = '\n';

/// An action that speaks to the reader or checks the run, as [`Action::remark`] returns it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Remark<'a> {
    /// `note TEXT`: a caption during which the run continues.
    Note(&'a str),
    /// `stop TEXT`: a caption at which the run pauses.
    Stop(&'a str),
    /// `ask "QUESTION" …`
    Question(&'a Quiz),
    /// `because TEXT`: the reason for the right answer to the question before it.
    Reason(&'a str),
    /// `mark NAME`: a moment on the timeline.
    Mark(&'a str),
    /// `point messages …`: the messages that the caption or question before it shows.
    Messages(MessageChoice),
    /// `expect PREDICATE`, with its time limit.
    Expectation(&'a Predicate, Option<Time>),
}

impl Action {
    /// Returns what the action says or checks; `None` if it changes the world.
    ///
    /// Use this instead of matching [`Action::Note`] or [`Action::Mark`], which also store other statements.
    ///
    /// ```
    /// use raft_sim_scenario::{Remark, parse};
    ///
    /// let text = "raft 1\nwhen leader mark elected\nnote S1 leads.\npoint messages vote-reply\n";
    /// let scenario = parse(text).expect("a scenario").scenario;
    /// let remarks = scenario.steps.iter().flat_map(|step| &step.actions).filter_map(|action| action.remark());
    /// let marks: Vec<_> = remarks.filter(|remark| matches!(remark, Remark::Mark(_))).collect();
    /// assert_eq!(marks, [Remark::Mark("elected")]);
    /// ```
    pub fn remark(&self) -> Option<Remark<'_>> {
        Some(match self {
            Action::Note(text) => text.strip_prefix(ESCAPE).map_or(Remark::Note(text), Remark::Reason),
            Action::Stop(text) => Remark::Stop(text),
            Action::Ask(quiz) => Remark::Question(quiz),
            Action::Mark(name) => {
                name.strip_prefix(ESCAPE).and_then(MessageChoice::of_line).map_or(Remark::Mark(name), Remark::Messages)
            }
            Action::Expect { predicate, within } => Remark::Expectation(predicate, *within),
            _ => return None,
        })
    }

    /// Returns the action `because TEXT`, which belongs on the line after `ask`.
    pub fn because(reason: String) -> Action {
        Action::Note(format!("{ESCAPE}{reason}"))
    }

    /// Returns the reason, if this is the action `because TEXT`.
    pub fn reason(&self) -> Option<&str> {
        if let Remark::Reason(reason) = self.remark()? { Some(reason) } else { None }
    }

    /// Returns the action `point messages`.
    pub fn point_messages(choice: &MessageChoice) -> Action {
        Action::Mark(format!("{ESCAPE}{choice}"))
    }

    /// Returns true if it has a [`Remark`].
    pub fn is_remark(&self) -> bool {
        matches!(self, Action::Note(_) | Action::Stop(_) | Action::Ask(_) | Action::Mark(_) | Action::Expect { .. })
    }

    /// Returns the text of a `note` or a `stop`.
    pub fn caption(&self) -> Option<&str> {
        if let Remark::Note(text) | Remark::Stop(text) = self.remark()? { Some(text) } else { None }
    }

    /// Returns true for a caption or a question, each of which makes its moment a stop of the story.
    pub fn makes_stop(&self) -> bool {
        matches!(self.remark(), Some(Remark::Note(_) | Remark::Stop(_) | Remark::Question(_)))
    }

    /// Returns true for `point messages`.
    pub fn chooses_messages(&self) -> bool {
        matches!(self.remark(), Some(Remark::Messages(_)))
    }
}

impl Scenario {
    /// Returns the scenario in which the caption at an action of a step has another text. `None` removes the caption,
    /// the choice of messages that only it had, and the step if nothing is left of it.
    #[must_use]
    pub fn with_caption(&self, step: usize, action: usize, text: Option<String>) -> Scenario {
        let mut edited = self.clone();
        let Some(Step { actions, .. }) = edited.steps.get_mut(step) else { return edited };
        let Some(caption) = actions.get_mut(action).filter(|action| action.caption().is_some()) else { return edited };

        if let Some(text) = text {
            *caption = if matches!(caption, Action::Stop(_)) { Action::Stop(text) } else { Action::Note(text) };
            return edited;
        }

        // Cut the step at the caption, and put back what followed it.
        for later in actions.split_off(action).into_iter().skip(1) {
            let has_lost_its_stop = later.chooses_messages() && !ends_in_stop(actions);
            if !has_lost_its_stop {
                actions.push(later);
            }
        }

        if actions.is_empty() && !self.can_delay_next(step) {
            edited.steps.remove(step);
        }
        edited
    }

    /// Returns true if the wait of a step can decide when the next one happens.
    fn can_delay_next(&self, step: usize) -> bool {
        match (&self.steps[step].trigger, self.steps.get(step + 1).map(|next| &next.trigger)) {
            (_, None) => false,
            (Trigger::At(own), Some(Trigger::At(next))) => own > next,
            _ => true,
        }
    }
}

/// Returns true if these actions of a step end in a stop, so that a choice of messages can follow them.
pub(crate) fn ends_in_stop(actions: &[Action]) -> bool {
    actions.iter().rev().take_while(|action| action.is_remark()).any(Action::makes_stop)
}
