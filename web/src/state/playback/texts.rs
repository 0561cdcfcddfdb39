//! The texts that the reader adds to the run: answers to questions, marks and explanations. They become part of the
//! scenario and change none of its events. The later part of the run therefore stays, and there is no new branch.

use raft_core::Time;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, MAX_TEXT, Scenario, Step, Trigger, clean_text};

use super::{EVENTS_A_SEEK, Playback};
use crate::state::quiz::{Asked, Halt};

/// A moment that the reader has marked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MarkedMoment {
    /// The name of the mark.
    pub name: String,
    /// The explanation; empty without one.
    pub explanation: String,
}

impl Playback {
    /// Writes the reader's answer to the current question into the scenario.
    pub fn write_answer(&mut self, answer: &str) {
        let Some(Halt::Asked(Asked { quiz, .. })) = &self.waits else { return };
        let quiz = quiz.clone();
        let is_question = |record: &&Record| matches!(&record.what, What::Poses(posed) if *posed == quiz);
        let Some(event) = self.records().iter().rfind(is_question).map(|record| record.event) else { return };
        let mut scenario = Scenario::clone(self.scenario());
        let done = self.run().steps_done().min(scenario.steps.len());
        let actions = scenario.steps[..done].iter_mut().rev().flat_map(|step| &mut step.actions);
        let mut questions = actions.filter_map(|action| match action {
            Action::Ask(asked) => Some(asked).filter(|asked| **asked == quiz),
            _ => None,
        });
        let Some(question) = questions.next() else { return };
        question.answers = Answers::Text(clean_text(answer, MAX_TEXT));
        let answered = question.clone();
        self.revise(scenario, event);
        self.waits = Some(Halt::Asked(Asked::new(answered, self.scenario())));
    }

    /// Marks the present moment.
    pub fn mark(&mut self, name: &str) -> Result<(), Text> {
        self.playing = false;
        let mark = Action::Mark(name.into());
        let was_halted = self.run().is_halted();
        let end = self.timeline.annotate(mark).map_err(|error| error.text())?;
        if was_halted {
            self.history.cut_at_failure();
        }
        self.simulate_again(end);
        Ok(())
    }

    /// Returns the mark of the reader at the present moment.
    pub fn marked(&self) -> Option<MarkedMoment> {
        let mut actions = self.scenario().steps[self.step_of_mark()?].actions.iter();
        let Some(Action::Mark(name)) = actions.next() else { return None };
        let explanation = actions.find_map(|action| match action {
            Action::Note(text) => Some(text.clone()),
            _ => None,
        });
        Some(MarkedMoment { name: name.clone(), explanation: explanation.unwrap_or_default() })
    }

    /// Explains the marked present moment. An empty text removes the explanation.
    pub fn explain(&mut self, text: &str) {
        let text = clean_text(text, MAX_TEXT);
        self.change_mark(|actions| {
            actions.retain(|action| !matches!(action, Action::Note(_)));
            if !text.is_empty() {
                actions.insert(1, Action::Note(text));
            }
        });
    }

    /// Removes the mark at the present moment, and its explanation. The empty step stays, because the next step can
    /// count its time from there.
    pub fn unmark(&mut self) {
        self.change_mark(Vec::clear);
    }

    fn change_mark(&mut self, change: impl FnOnce(&mut Vec<Action>)) {
        let Some(place) = self.step_of_mark() else { return };
        let now = self.now();
        let is_mark = |record: &&Record| record.at == now && matches!(record.what, What::Marks(_));
        let Some(event) = self.records().iter().rfind(is_mark).map(|record| record.event) else { return };
        let mut scenario = Scenario::clone(self.scenario());
        change(&mut scenario.steps[place].actions);
        self.revise(scenario, event);
    }

    /// Returns the number of the step that marks the present moment.
    fn step_of_mark(&self) -> Option<usize> {
        let now = Trigger::At(self.now());
        let is_mark = |step: &Step| step.trigger == now && matches!(step.actions.first(), Some(Action::Mark(_)));
        self.scenario().steps.iter().take(self.run().steps_done()).rposition(is_mark)
    }

    /// Replaces the texts of the step that happens at an event.
    fn revise(&mut self, scenario: Scenario, event: u64) {
        let present = self.timeline.events();
        let end = self.timeline.revise(scenario, event);
        self.simulate_again(end);
        if present > event {
            self.timeline.seek_event(present);
            self.look();
        }
    }

    /// Simulates the part of the run after a changed step again, up to the latest time that was shown. A long part is
    /// left out until the reader goes there.
    fn simulate_again(&mut self, end: Time) {
        let (event, now) = (self.timeline.events(), self.now());
        let before = self.records().partition_point(|record| record.at < now);
        self.history.cut(self.timeline.first_record() + before, now);
        self.timeline.approach(end, EVENTS_A_SEEK);
        self.look();
        self.timeline.seek_event(event);
        self.look();
    }
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_scenario::{format, parse};

    use super::*;

    const TEXT: &str = "raft 1\nservers 3\nset speed 10\nat 0ms timeout S1\nwhen leader ask text \"Why S1?\"\n\
                        after 100ms crash leader\n";

    fn playback() -> Playback {
        let mut playback = Playback::new(parse(TEXT).expect("a scenario").scenario);
        playback.play();
        assert!((0..10_000).any(|_| !playback.tick(10_000, || true)), "it waits");
        playback
    }

    #[test]
    fn an_answer_becomes_part_of_the_scenario_and_play_goes_on() {
        let mut playback = playback();
        let (now, events) = (playback.now(), playback.timeline.events());
        playback.write_answer("  Its timer\nwas \u{202E}first.\t");
        let Some(Halt::Asked(asked)) = &playback.waits else { panic!("{:?}", playback.waits) };
        assert!(asked.given && asked.quiz.answers == Answers::Text("Its timer was  first.".into()), "{asked:?}");
        assert_eq!((playback.now(), playback.timeline.events(), playback.branches().len()), (now, events, 0));
        let text = format(playback.scenario());
        assert!(text.contains("when leader ask text \"Why S1?\" = Its timer was  first.\n"), "{text}");
        playback.play();
        assert!(playback.playing && playback.waits.is_none());
        playback.seek(Time::seconds(1));
        assert_eq!(playback.run().steps_done(), 3, "the crash still happens");
        // The question has the answer when the reader comes to it again.
        playback.seek(Time::ZERO);
        playback.play();
        while playback.tick(10_000, || true) {}
        assert!(matches!(&playback.waits, Some(Halt::Asked(asked)) if asked.given));
    }

    #[test]
    fn a_moment_of_the_past_is_marked_explained_and_freed_without_a_branch() {
        let mut playback = playback();
        playback.seek(Time::seconds(1));
        let story = playback.history.story.len();
        let at = playback.scenario().steps.len();
        playback.seek(Time::millis(80));
        assert_eq!(playback.marked(), None);
        playback.mark("Moment 1").expect("there is room");
        playback.explain("S1 leads.");
        playback.explain("S1 leads now.");
        let marked = MarkedMoment { name: "Moment 1".into(), explanation: "S1 leads now.".into() };
        assert_eq!((playback.marked(), playback.now()), (Some(marked), Time::millis(80)));
        assert_eq!((playback.end(), playback.branches().len()), (Time::seconds(1), 0));
        assert_eq!(playback.history.story.len(), story + 2, "the later part is still there");
        let text = format(playback.scenario());
        assert!(text.contains("at 80ms\n  mark Moment 1\n  note S1 leads now.\n"), "{text}");
        playback.unmark();
        assert_eq!((playback.marked(), playback.history.story.len()), (None, story));
        assert_eq!(playback.scenario().steps.len(), at + 1);
        playback.seek(Time::seconds(1));
        assert_eq!(playback.run().steps_done(), at + 1, "the crash still happens");
    }
}
