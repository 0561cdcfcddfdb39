//! The playback of a lesson. Every text of the scenario waits for the reader, and the run stops with its last step.
//! After an action of the reader, the run is no longer the lesson's, and the page offers the way back.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_engine::world::event_log::What;
use raft_sim_scenario::{Action, Scenario, Step};

use super::Playback;
use crate::state::quiz::{Asked, Halt};

/// The run of a lesson.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Lesson {
    /// The run without the reader's actions.
    scenario: Arc<Scenario>,
    /// The sentence before the run starts.
    opening: String,
}

/// The text of a lesson at the present moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Says {
    /// A text.
    Text(String),
    /// A question, or the reason of its answer.
    Question(Asked),
    /// The reader has changed the run.
    Changed,
    /// The run has shown everything.
    End,
}

impl Playback {
    /// Makes the run a lesson that starts with this sentence.
    pub fn teach(&mut self, opening: &str) {
        self.next.extend(self.waits.take());
        self.waits = Some(Halt::Said(opening.into()));
        self.lesson = Some(Lesson { scenario: self.scenario().clone(), opening: opening.into() });
    }

    /// Makes the run an ordinary one.
    pub fn end_lesson(&mut self) {
        self.lesson = None;
    }

    /// Returns true if the run is a lesson.
    pub fn is_lesson(&self) -> bool {
        self.lesson.is_some()
    }

    /// Returns true if the run of a lesson contains an action of the reader.
    pub fn has_action(&self) -> bool {
        self.lesson.as_ref().is_some_and(|lesson| lesson.scenario != *self.scenario())
    }

    /// Returns true if such an action has changed what the lesson shows. In an exercise, the reader is asked to act.
    pub fn is_changed(&self) -> bool {
        self.has_action() && self.scenario().goals.is_empty()
    }

    /// Returns true if a lesson has shown everything.
    pub(super) fn has_shown_all(&self) -> bool {
        self.run().is_over() && self.is_lesson() && self.scenario().goals.is_empty() && !self.has_action()
    }

    /// Ends the lesson, because its exercise is solved.
    pub fn solved(&mut self) {
        if self.is_lesson() {
            (self.playing, self.waits) = (false, Some(Halt::Ended));
            self.next.clear();
        }
    }

    /// Returns what the lesson says now. A text that the reader has read stays until the next one.
    pub fn says(&self) -> Says {
        match &self.waits {
            _ if self.is_changed() => Says::Changed,
            Some(Halt::Ended) => Says::End,
            Some(Halt::Said(text)) => Says::Text(text.clone()),
            Some(Halt::Asked(asked)) => Says::Question(asked.clone()),
            Some(Halt::Violated) | None => match &self.answered {
                // The run is about to show the answer.
                Some(asked) => Says::Question(asked.clone()),
                None => Says::Text(self.last_text()),
            },
        }
    }

    fn last_text(&self) -> String {
        let text = self.records().iter().rev().find_map(|record| match &record.what {
            What::Says(text) | What::Stops(text) => Some(text.clone()),
            What::Poses(quiz) => Some(self.scenario().reason(quiz).unwrap_or(&quiz.question).to_owned()),
            _ => None,
        });
        text.or_else(|| Some(self.lesson.as_ref()?.opening.clone())).unwrap_or_default()
    }

    /// Returns the number of steps with a text that have happened, and the number of all such steps.
    pub fn texts_shown(&self) -> (usize, usize) {
        let is_text = |action: &Action| matches!(action, Action::Note(_) | Action::Stop(_) | Action::Ask(_));
        let count = |steps: &[Step]| steps.iter().filter(|step| step.actions.iter().any(is_text)).count();
        let steps = self.lesson.as_ref().map_or(&[][..], |lesson| &lesson.scenario.steps);
        (count(&steps[..self.run().steps_done().min(steps.len())]), count(steps))
    }

    /// Returns the event of the latest text before the present time.
    pub fn previous_text(&self) -> Option<u64> {
        let mut past = self.history.story.iter().map(|item| &item.record).filter(|record| record.at < self.now());
        past.rfind(|record| record.what.is_text()).map(|record| record.event)
    }

    /// Shows the next text of the same moment, if a lesson has one.
    pub(super) fn next_text(&mut self) -> bool {
        let next = if self.is_lesson() { self.next.pop_front() } else { None };
        let is_there = next.is_some();
        self.waits = next.or_else(|| self.waits.take());
        is_there
    }

    /// Carries out a change of the texts of the run. The run of the lesson has the same texts.
    pub(super) fn write_texts<T>(&mut self, change: impl FnOnce(&mut Playback) -> T) -> T {
        let is_changed = self.is_changed();
        let result = change(self);
        let scenario = self.scenario().clone();
        if let Some(lesson) = self.lesson.as_mut().filter(|_| !is_changed) {
            lesson.scenario = scenario;
        }
        result
    }

    /// Keeps the run of the lesson as a branch, because an action is about to change it.
    pub(super) fn keep_lesson(&mut self) {
        let Some(lesson) = self.lesson.as_ref().filter(|lesson| lesson.scenario == *self.scenario()) else { return };
        let (scenario, now) = (lesson.scenario.clone(), self.now());
        // A later part that the reader has seen becomes a branch anyway.
        if self.timeline.end() <= now {
            let branch = Branch { scenario, from: now, end: now, name: String::new() };
            self.timeline.put_branch(usize::MAX, branch);
        }
    }

    /// Returns to the run of the lesson. The caller goes to both times, as after [`Playback::take_branch`].
    pub fn back_to_lesson(&mut self) -> Option<(Time, Time)> {
        let scenario = self.lesson.as_ref()?.scenario.clone();
        if let Some(place) = self.branches().iter().rposition(|branch| branch.scenario == scenario) {
            return self.take_branch(place);
        }
        // There was no room for another branch.
        let now = self.now();
        self.replace(Scenario::clone(&scenario));
        Some((now, now))
    }

    /// The texts of the present moment stand again when the reader returns to it.
    pub(super) fn stand_again(&mut self) {
        if self.lesson.is_none() || self.is_changed() {
            return;
        }
        let (now, records) = (self.now(), self.records());
        let is_text = |what: &What| matches!(what, What::Says(_) | What::Stops(_) | What::Poses(_));
        let last = records.iter().rfind(|record| is_text(&record.what)).filter(|record| record.at == now);
        if let Some(event) = last.map(|record| record.event) {
            let first = self.timeline.first_record() + records.partition_point(|record| record.event < event);
            self.halt_at_stop(first);
        }
    }
}

/// Returns the answer that a lesson accepts, for a reader who knows everything.
#[cfg(test)]
pub(crate) fn right_answers(asked: &Asked) -> Vec<usize> {
    use raft_sim_scenario::Answers;
    let listed = asked.quiz.answers.listed();
    let shown = asked.answers();
    let place = |text: &String| shown.iter().position(|answer| answer == text).unwrap_or_default();
    match &asked.quiz.answers {
        Answers::Order(_) => listed.iter().map(|answer| place(&answer.text)).collect(),
        Answers::All(_) => listed.iter().filter(|answer| answer.right).map(|answer| place(&answer.text)).collect(),
        Answers::Choice(_) => listed.iter().position(|answer| answer.right).into_iter().collect(),
        Answers::Run(_) | Answers::Text(_) => vec![0],
    }
}
