//! The statements that make an exercise's text complete.
//!
//! The *given* steps are those of the author, and the reader's steps follow them. A text without a `given` line has
//! only given steps, so the page adds that line with the reader's first change. The run is then an *attempt*, and its
//! link needs no other text to be judged. An author can write the line without its digest, and a *sample solution*
//! after the given steps and in their written answers.

mod earlier;
#[cfg(test)]
mod tests;

use alloc::vec::Vec;
use core::fmt;

use raft_core::Position;

use crate::rule::{EditedRule, Rule};
use crate::{Action, Answers, Scenario, Step};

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

    /// Returns true if it has more than the task: a step after the given ones, or a written answer.
    pub fn has_solution(&self) -> bool {
        let is_answered = |action: &Action| match action {
            Action::Ask(quiz) => matches!(&quiz.answers, Answers::Text(answer) if !answer.is_empty()),
            _ => false,
        };
        self.steps.len() > self.given_steps() || self.actions().any(is_answered)
    }

    /// Returns true if its solution is its author's, who has written the line `given`.
    pub fn has_sample_solution(&self) -> bool {
        self.is_exercise() && self.given.is_some() && !self.is_attempt() && self.has_solution()
    }

    /// Returns the exercise as students get it: without the steps after the given ones, and without written answers.
    #[must_use]
    pub fn for_students(&self) -> Scenario {
        let mut task = self.clone();
        task.steps.truncate(self.given_steps());
        task.steps.iter_mut().for_each(Step::remove_answers);
        task.given = self.given.map(|given| Given { digest: None, ..given });
        // The steps that are gone may have hidden a question about the future.
        task.hide_outdated_texts();
        task
    }

    /// Returns its line for a rule, if it has one.
    pub fn edited_rule(&self, rule: Rule) -> Option<&EditedRule> {
        self.rules.iter().find(|edited| edited.rule == rule)
    }

    /// Returns true if it has a line for each `goal rule`.
    pub fn has_all_written_rules(&self) -> bool {
        self.rules_to_write.iter().all(|rule| self.edited_rule(*rule).is_some())
    }

    /// Returns the reader's answers to all lines `goal rule`, as far as it has them.
    pub fn written_rules(&self) -> Vec<EditedRule> {
        self.rules_to_write.iter().filter_map(|rule| self.edited_rule(*rule)).cloned().collect()
    }

    /// Returns it with these rules, each in the place of its earlier line.
    #[must_use]
    pub fn with_rules(mut self, rules: &[EditedRule]) -> Scenario {
        for new in rules {
            match self.rules.iter_mut().find(|old| old.rule == new.rule) {
                Some(old) => old.clone_from(new),
                None => self.rules.push(new.clone()),
            }
        }
        self
    }

    /// Returns the `given` line for an attempt at this exercise.
    pub fn given_line(&self) -> Given {
        let steps = self.given_steps();
        Given { steps, digest: Some(self.given_digest(steps)) }
    }

    /// Returns true if it has the header and the first steps that a `given` line describes.
    pub fn fits(&self, given: Given) -> bool {
        given.steps <= self.steps.len() && given.digest.is_none_or(|digest| digest == self.given_digest(given.steps))
    }

    /// Returns true if it fits its own `given` line, or has none.
    pub fn is_intact(&self) -> bool {
        self.given.is_none_or(|given| self.fits(given))
    }

    /// Returns this run as an attempt at an exercise, with the goals and limits of that exercise.
    #[must_use]
    pub fn into_attempt_at(self, exercise: &Scenario) -> Scenario {
        let Scenario { goals, allow, .. } = exercise.clone().with_implied_demands();
        Scenario { given: Some(exercise.given_line()), goals, allow, ..self }
    }
}

impl Step {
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
