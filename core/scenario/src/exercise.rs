//! The statements that make an exercise's text complete, and the parts of it that a solution must keep.
//!
//! The *given* steps are those of the author, and the reader's steps follow them. A text without a `given` line has
//! only given steps, so the page adds that line with the reader's first change. The run is then an *attempt*, and its
//! link needs no other text to be judged.

mod earlier;
#[cfg(test)]
mod tests;

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raft_core::Position;

use crate::hasher::stable_hash;
use crate::rule::Rule;
use crate::{Action, Answers, Scenario, Step, Trigger, format, format_step};

/// The line `given 2 3735928559`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Given {
    /// The number of given steps.
    pub steps: usize,
    /// The hash of the header and these steps, without their texts. An author leaves it out.
    pub digest: Option<u32>,
}

/// A part of a goal that no condition can state, because it is about the way to the present state.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Demand {
    /// The leader has crashed after a client's value was committed.
    CrashAfterWrite,
    /// The leader has committed an entry of its own term.
    OwnCommit,
    /// A leader has lacked a saved write of an earlier term.
    LostWrite,
    /// The entry with this index and term is the request of a client.
    ClientEntry(Position),
}

impl Demand {
    /// The words after `with`.
    pub(crate) const NAMES: [&'static str; 4] = ["crash-after-write", "own-commit", "lost-write", "client-entry"];
}

impl fmt::Display for Demand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Demand::CrashAfterWrite => f.write_str("crash-after-write"),
            Demand::OwnCommit => f.write_str("own-commit"),
            Demand::LostWrite => f.write_str("lost-write"),
            Demand::ClientEntry(position) => write!(f, "client-entry {position}"),
        }
    }
}

impl Scenario {
    /// Returns true if it has a goal: a condition to reach, or a rule to write.
    pub fn is_exercise(&self) -> bool {
        !self.goals.is_empty() || !self.rules_to_write.is_empty()
    }

    /// Returns the number of its steps that are not the reader's.
    pub fn given_steps(&self) -> usize {
        self.given.map_or(self.steps.len(), |given| given.steps.min(self.steps.len()))
    }

    /// Returns true if the page has recorded its exercise in it.
    pub fn is_attempt(&self) -> bool {
        self.given.is_some_and(|given| given.digest.is_some())
    }

    /// Returns the `given` line for an attempt at this exercise.
    pub fn given_line(&self) -> Given {
        let steps = self.given_steps();
        Given { steps, digest: Some(self.digest(steps)) }
    }

    /// Returns true if it has the header and the first steps that a `given` line describes.
    pub fn fits(&self, given: Given) -> bool {
        given.steps <= self.steps.len() && given.digest.is_none_or(|digest| digest == self.digest(given.steps))
    }

    /// Returns this run as an attempt at an exercise, with the goals and limits of that exercise.
    #[must_use]
    pub fn into_attempt_at(self, exercise: &Scenario) -> Scenario {
        let Scenario { goals, allow, .. } = exercise.clone().with_implied_demands();
        Scenario { given: Some(exercise.given_line()), goals, allow, ..self }
    }

    /// Links store this number, so a change to the hashed text would make them other runs.
    fn digest(&self, steps: usize) -> u32 {
        let mut text = self.required_header(&self.rules_to_write);
        for step in &self.steps[..steps] {
            text += &format_step(&step.without_texts());
        }
        stable_hash(text.as_bytes())
    }

    /// Returns the lines of its header that a solution must keep. It may change its title, author, text and the rules
    /// in `free`. Goals and limits are left out, so a solution stays valid when those of the exercise change.
    pub fn required_header(&self, free: &[Rule]) -> String {
        let mut header = Scenario { steps: Vec::new(), ..self.clone() };
        header.rules.retain(|edited| !free.contains(&edited.rule));
        header.normalised_text()
    }

    /// Returns its text without title, author, labels, texts, goals, limits, notes and answers.
    pub fn normalised_text(&self) -> String {
        let mut bare = Scenario { title: String::new(), author: None, lang: None, ..self.without_labels() };
        bare.about.clear();
        bare.goals.clear();
        bare.allow = None;
        bare.given = None;

        for step in &mut bare.steps {
            step.actions
                .retain(|action| !action.is_remark() || matches!(action, Action::Ask(_) | Action::Expect { .. }));
            step.remove_answers();
        }

        // A time without actions matters only if the next step counts from it.
        let mut steps = core::mem::take(&mut bare.steps).into_iter().peekable();
        while let Some(step) = steps.next() {
            let is_only_time = step.actions.is_empty() && matches!(step.trigger, Trigger::At(_));
            let next_is_relative = steps.peek().is_some_and(|next| matches!(next.trigger, Trigger::After(_)));
            if !is_only_time || next_is_relative {
                bare.steps.push(step);
            }
        }
        format(&bare)
    }

    /// Returns true if at most the texts in the steps of two runs differ. They then get the same verdict.
    pub fn eq_without_texts(&self, other: &Scenario) -> bool {
        let bare =
            |run: &Scenario| Scenario { steps: run.steps.iter().map(Step::without_texts).collect(), ..run.clone() };
        bare(self) == bare(other)
    }
}

impl Step {
    /// Returns the step with empty texts. Solutions of an exercise stay valid when its texts change, and when their own
    /// actions hide one of them.
    #[must_use]
    pub fn without_texts(&self) -> Step {
        let mut step = self.revealed();
        step.set_pointer(None);
        step.actions
            .retain(|action| !matches!(action, Action::Because(_) | Action::PointMessages(_) | Action::NewStop));
        for action in &mut step.actions {
            if let Action::Note(text) | Action::Stop { caption: text, .. } | Action::Mark(text) = action {
                text.clear();
            }
        }
        step.remove_answers();
        step
    }

    /// Removes the reader's answers from its questions.
    pub fn remove_answers(&mut self) {
        for action in &mut self.actions {
            if let Action::Ask(quiz) = action
                && let Answers::Text(answer) = &mut quiz.answers
            {
                answer.clear();
            }
        }
    }
}
