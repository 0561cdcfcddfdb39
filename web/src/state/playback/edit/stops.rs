//! The texts that the user adds to the run: answers to questions, and captions. They become part of the
//! scenario and change none of its events. The later part of the run therefore stays, and there is no new branch.
//!
//! A *stop* is a moment with a caption, and a *story* is a scenario with stops. The viewer shows a story from stop to
//! stop, so a new stop also records what its author sees.
//!
//! A *drawn* story was made on the whiteboard. The *followed* message is the one whose card is open.

use raft_sim_classroom::whiteboard::with_caption;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Flight;
use raft_sim_explain::exchange::PresentMessages;
use raft_sim_explain::storyboard::{has_aftermath, keep_stops_apart, point_at_flights, stops_in};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, MAX_TEXT, Quiz, Scenario, Step, clean_text, whole_clean_text};

use super::Playback;
use crate::state::learning::quiz::{Asked, Halt};

impl Playback {
    pub(super) fn write_answer(&mut self, answer: &str, is_final: bool) {
        let was_given = matches!(self.halt(), Some(Halt::Asked(asked)) if asked.given);
        self.put_answer(answer);
        let Some(Halt::Asked(asked)) = &mut self.halts.shown else { return };
        asked.given &= is_final || was_given;
        if asked.given {
            self.continue_story_after_answer();
        }
    }

    fn put_answer(&mut self, answer: &str) {
        // In the viewer, the timeline can lag behind the picture, and may not have reached the question yet.
        self.catch_up(usize::MAX);

        let Some(Halt::Asked(Asked { quiz, .. })) = &self.halts.shown else { return };
        let quiz = quiz.clone();
        let is_question = |record: &&Record| matches!(&record.what, What::Poses(posed) if *posed == quiz);
        let Some(event) = self.records().iter().rfind(is_question).map(|record| record.event) else { return };

        let mut scenario = Scenario::clone(self.scenario());
        let steps_done = self.run().steps_done().min(scenario.steps.len());
        let Some(question) = latest_question(&mut scenario.steps[..steps_done], &quiz) else { return };
        question.answers = Answers::Text(clean_text(answer, MAX_TEXT));
        let answered = Box::new(question.clone());

        self.revise(scenario, event);
        self.halts.shown = Some(Halt::Asked(Asked::new(answered, self.scenario())));
        self.reload_story();
    }

    /// A caption that is too long changes nothing.
    pub(super) fn set_caption_here(&mut self, typed: &str) -> Result<(), Text> {
        let caption = whole_clean_text(typed, MAX_TEXT)?;
        match self.own_caption_here() {
            None if caption.is_empty() => {}
            None => self.add_stop(&caption)?,
            Some((step, _)) if caption.is_empty() => {
                self.show_edit_of_step(with_caption(self.scenario(), step, None), step);
            }
            Some((step, _)) => {
                self.stand_still();
                self.revise(with_caption(self.scenario(), step, Some(caption)), self.timeline.events());
            }
        }
        Ok(())
    }

    pub(super) fn add_stop(&mut self, typed: &str) -> Result<(), Text> {
        let caption = whole_clean_text(typed, MAX_TEXT)?;
        self.stand_still();

        // Read these first: the new step is an event, and changes them.
        let followed = self.followed_flight().cloned();
        let is_new_story = stops_in(self.scenario()).is_empty();
        let is_exercise = !self.scenario().goals.is_empty();

        // The steps of an exercise must come before those of its solution.
        if is_exercise {
            self.timeline.finish_given(self.scenario().given_steps());
            self.end_authorship();
        }
        let before = self.scenario().clone();
        let end = self.timeline.inner.annotate_here(Action::stop(caption)).map_err(|error| error.text())?;
        if !before.labels.supplied.is_empty() {
            self.receive(Scenario::clone(self.scenario()).with_supplied_of_same_run(&before));
        }

        // Nobody reads a solution as a story.
        if !is_exercise {
            self.keep_shown_messages(followed.as_ref());
            self.separate_new_stop(&before);
            self.keep_shown_limits(is_new_story);
        }

        self.keep_end(end);
        // If the new stop follows a message, its card stays open.
        self.open_kept_card();
        Ok(())
    }

    /// Adds `point messages` lines to the new stop for the messages that its author sees. Without them, the viewer
    /// would choose the messages itself.
    fn keep_shown_messages(&mut self, followed: Option<&Flight>) {
        let followed = followed.and_then(|flight| PresentMessages::of(&self.timeline)?.choice_of(flight));
        // A drawn story shows all its messages anyway.
        if self.scenario().is_drawn() && followed.is_none() {
            return;
        }

        let Some((step, _)) = self.caption_here() else { return };
        let mut scenario = Scenario::clone(self.scenario());
        let actions = &mut scenario.steps[step].actions;
        if let Some(followed) = &followed {
            actions.push(Action::PointMessages(followed.clone().into()));
        }
        // With nothing in flight, this would add `point messages none`, although the stop points at a message.
        if followed.is_none() || !self.world().flights().is_empty() {
            actions.extend(point_at_flights(self.world()));
        }
        self.timeline.inner.revise(scenario, self.timeline.events());
    }

    /// Keeps the new stop from joining the texts of the same moment, which the reader would get as one stop.
    fn separate_new_stop(&mut self, before: &Scenario) {
        let Some((step, _)) = self.caption_here() else { return };
        let mut scenario = Scenario::clone(self.scenario());
        keep_stops_apart(before, &mut scenario, step);
        if scenario != **self.scenario() {
            self.timeline.inner.revise(scenario, self.timeline.events());
        }
    }

    /// Lets the story begin and end where its author has seen it, after a stop was added.
    fn keep_shown_limits(&mut self, is_new_story: bool) {
        let mut scenario = Scenario::clone(self.scenario());

        // The reader of a new story sees nothing before or after the part that the author has chosen.
        let is_excerpt = is_new_story && !scenario.is_drawn();
        // After the last step, the viewer would play on, and could show the opposite of the caption.
        let would_play_on = self.run().steps_done() == scenario.steps.len() && has_aftermath(self.world());

        scenario.labels.starts_at_stop |= is_excerpt;
        scenario.labels.ends_at_stop |= is_excerpt || would_play_on;
        self.receive(scenario);
    }

    /// Replaces the texts of the step that happens at an event.
    fn revise(&mut self, scenario: Scenario, event: u64) {
        let present = self.timeline.events();
        let end = self.timeline.inner.revise(scenario, event);
        self.timeline.inner.seek_event(present);
        self.keep_end(end);
    }
}

/// Finds a question in the latest step that asks it, because a scenario can ask the same question twice.
fn latest_question<'s>(steps: &'s mut [Step], quiz: &Quiz) -> Option<&'s mut Quiz> {
    let mut actions = steps.iter_mut().rev().flat_map(|step| &mut step.actions);
    actions.find_map(|action| match action {
        Action::Ask(asked) if **asked == *quiz => Some(&mut **asked),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_scenario::{format, parse};

    use super::*;
    use crate::state::playback::Edit;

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
        playback.edit(Edit::Answer { text: "  Its timer\nwas \u{202E}first.\t".into(), is_final: true });
        let Some(Halt::Asked(asked)) = playback.halt() else { panic!("{:?}", playback.halt()) };
        assert!(asked.given && asked.quiz.answers == Answers::Text("Its timer was  first.".into()), "{asked:?}");
        assert_eq!((playback.now(), playback.timeline.events(), playback.branches().len()), (now, events, 0));
        let text = format(playback.scenario());
        assert!(text.contains("when leader ask text \"Why S1?\" = Its timer was  first.\n"), "{text}");
        playback.play();
        assert!(playback.is_playing() && playback.halt().is_none());
        playback.seek(Time::seconds(1));
        assert_eq!(playback.run().steps_done(), 3, "the crash still happens");
        // The question has the answer when the user comes to it again.
        playback.seek(Time::ZERO);
        playback.play();
        while playback.tick(10_000, || true) {}
        assert!(matches!(playback.halt(), Some(Halt::Asked(asked)) if asked.given));
    }

    #[test]
    fn an_older_story_keeps_its_start_and_only_a_last_stop_with_pending_work_changes_its_ending() {
        let is_marked = |later_steps: &str, millis| {
            let text = format!("raft 1\nservers 3\nat 0ms timeout S1\nstop Old.\nat 100ms write x=1\n{later_steps}");
            let mut playback = Playback::new(parse(&text).expect("a scenario").scenario);
            playback.seek(Time::millis(millis));
            let digest = playback.world().digest();
            playback.edit(Edit::CaptionHere("Look.".into()));
            assert_eq!(playback.world().digest(), digest);
            assert!(!playback.labels().starts_at_stop);
            playback.labels().ends_at_stop
        };
        assert!(is_marked("", 105));
        assert!(!is_marked("", 900), "nothing is pending");
        assert!(!is_marked("at 1s crash S1", 105), "a step follows");
        assert!(!is_marked("at 105ms stop Old words.", 105), "the stop is only reworded");
    }

    #[test]
    fn a_moment_of_the_past_gets_a_caption_and_loses_it_without_a_branch() {
        let mut playback = playback();
        playback.seek(Time::seconds(1));
        let (story, steps) = (playback.history.listed.len(), playback.scenario().steps.len());
        playback.seek(Time::millis(80));
        assert_eq!(playback.caption_here(), None);
        playback.edit(Edit::CaptionHere("S1 leads.".into()));
        playback.edit(Edit::CaptionHere("S1 leads\nnow.".into()));
        assert!(playback.apply(Edit::CaptionHere("x".repeat(MAX_TEXT + 1))).is_err());
        assert_eq!(playback.caption_here().map(|(_, caption)| caption), Some("S1 leads now."));
        assert_eq!(
            (playback.now(), playback.end(), playback.branches().len()),
            (Time::millis(80), Time::seconds(1), 0)
        );
        assert_eq!(playback.history.listed.len(), story + 1, "the later part is still there");
        assert!(format(playback.scenario()).contains("at 80ms\n  stop S1 leads now.\n  point messages "));
        playback.edit(Edit::CaptionHere(String::new()));
        assert_eq!((playback.caption_here(), playback.now()), (None, Time::millis(80)));
        assert!(!format(playback.scenario()).contains("stop"));
        playback.seek(Time::seconds(1));
        assert!(playback.run().is_over() && playback.run().steps_done() >= steps, "the crash still happens");
    }

    #[test]
    fn a_stop_before_an_overdue_step_leaves_a_script_that_opens() {
        let text = "raft 1\nservers 3\nwhen leader\nafter 10ms heal\nat 20ms write x=1\n";
        let [mut captioned, mut plain] = [0; 2].map(|_| Playback::new(parse(text).expect("a scenario").scenario));
        captioned.seek(Time::millis(50));
        captioned.edit(Edit::AddStop("No leader yet.".into()));

        let mut linked = Playback::new(parse(&format(captioned.scenario())).expect("its own text").scenario);
        linked.seek(Time::seconds(1));
        plain.seek(Time::seconds(1));
        assert_eq!(linked.world().digest(), plain.world().digest());
    }
}
