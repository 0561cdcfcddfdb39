//! The edits that bring a whole scenario, which the run then plays in place of its own.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::whiteboard::Cursor;
use raft_sim_engine::timeline::Branch;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::What;
use raft_sim_explain::storyboard::without_stale_choices;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::rule::EditedRule;

use super::Playback;
use crate::state::learning::quiz::Halt;
use crate::state::playback::long_seek::{OnReturn, Seek};
use crate::state::run::open_run::Role;
use crate::state::run::supplied_texts::with_list;
use crate::state::run::work::DocumentId;

impl Playback {
    /// A run that plays goes on.
    pub(super) fn replace(&mut self, scenario: Scenario) {
        let scenario = self.as_played(Scenario { programs: self.scenario().programs.clone(), ..scenario });
        if scenario.eq_without_labels(self.scenario()) {
            return self.receive(scenario);
        }
        if self.scenario().is_reworded(&scenario) {
            let was_playing = self.is_playing();
            self.show_version(scenario, self.cursor());
            return self.drive_on(was_playing);
        }

        let time = self.goal_or_now();
        self.restart_with(scenario);
        self.seek(time);
    }

    /// A text that only adds steps to an exercise is an attempt at it. After any other, the user is an author.
    pub(super) fn replace_by_typed(&mut self, typed: Scenario) {
        let shown = self.scenario();
        let has_same_task = shown.is_exercise()
            && (&shown.goals, shown.allow, shown.given) == (&typed.goals, typed.allow, typed.given)
            && typed.fits(shown.given_line());
        // Its line `given` keeps a changed attempt from passing for an exercise.
        let stays_attempt = shown.is_attempt() && typed.given == shown.given;
        if !typed.is_exercise() {
            self.timeline.role = Role::Reader;
        } else if !has_same_task && !stays_attempt {
            self.timeline.role = Role::Author;
        }

        if self.is_other_document(&typed) {
            self.timeline.work.document = Some(DocumentId::of_run(&typed));
        }

        // With another title, the text can be a story of the library that opens here.
        let has_other_title = typed.title != self.scenario().title;
        self.replace(if has_other_title { with_list(typed) } else { typed });
    }

    /// Returns true if a typed text has taken the place of the run's own, and is no further version of it.
    pub fn is_other_document(&self, typed: &Scenario) -> bool {
        typed.title != self.scenario().title && !typed.steps.starts_with(&self.scenario().steps)
    }

    pub(super) fn change_rules(&mut self, bugs: Vec<Bug>, rules: Vec<EditedRule>) {
        let earlier = self.as_branch();
        if earlier.scenario.bugs == bugs && earlier.scenario.rules == rules {
            return;
        }

        let mut scenario = Scenario { bugs, rules, ..Scenario::clone(self.scenario()) };
        // Multi-Paxos has some actions only with a bug.
        for step in &mut scenario.steps {
            step.actions.retain(|action| scenario.protocol.refuses(action, &scenario.bugs).is_none());
        }
        let mut scenario = self.with_fitting_choices(scenario);
        // An answer must not become the rule that the exercise gives.
        if scenario.written_rules() != earlier.scenario.written_rules() {
            self.end_authorship();
            // An attempt is shared with all that it has.
            if scenario.has_sample_solution() {
                scenario = scenario.for_students();
            }
        }

        // The run with the earlier expressions stays as a branch, so that the user can compare the two.
        if earlier.scenario.rules != scenario.rules {
            // As after an action in the past, the name stays with the run that it was given to.
            self.add_branch(Branch { name: self.name().into(), ..earlier });
            self.timeline.inner.rename(None, "");
            self.rejoin_branch(&scenario);
        }
        self.replay_to_violation(scenario);
    }

    fn replay_to_violation(&mut self, scenario: Scenario) {
        // On the whiteboard, many steps have the same time, so their number identifies the moment.
        let seek =
            if self.is_by_hand() { Seek::Steps(self.run().steps_done()) } else { Seek::Time(self.goal_or_now()) };
        self.restart_with(scenario);
        self.start_seek(seek);

        let violation = self.records().iter().find(|record| matches!(record.what, What::Violates(_)));
        if let Some(event) = violation.map(|record| record.event)
            && !self.is_by_hand()
        {
            self.timeline.seek_event(event);
            self.unfinished = None;
            self.halt_with(Halt::Violated);
        }
    }

    pub(super) fn begin_variant(&mut self, scenario: Scenario) {
        let variant = self.with_fitting_choices(scenario).with_look_of(self.scenario());
        self.show_from_start(variant);
    }

    pub(super) fn show_attempt(&mut self, exercise: Arc<Scenario>, mut run: Scenario) {
        if self.scenario().has_sample_solution() {
            run = run.for_students();
        }
        let attempt = self.begin_attempt(exercise, run);
        self.show_from_start(attempt);
    }

    pub(super) fn show_from_start(&mut self, scenario: Scenario) {
        self.stand_still();
        self.restart_with(scenario);
        self.show_start();
    }

    /// Removes the choices of messages that another run of the same steps no longer has. A typed text keeps them.
    fn with_fitting_choices(&self, scenario: Scenario) -> Scenario {
        // A hidden choice must not be removed, because it returns with its caption.
        let scenario = self.as_played(scenario);
        // Without its answers, the run of a program has no messages at all.
        if scenario.programs.are_needed() { scenario } else { without_stale_choices(scenario) }
    }

    /// Puts another run at its start.
    fn restart_with(&mut self, scenario: Scenario) {
        // A recording has only the answers to its own run.
        let scenario = self.as_played(Scenario { programs: Answers::default(), ..scenario });
        self.timeline.inner.begin_anew(scenario);
    }

    pub(super) fn show_story(&mut self, story: &Scenario, cursor: Cursor) {
        let mut story = Scenario { programs: self.scenario().programs.clone(), ..story.clone() };
        // A saved story can be older than the line `supplied` that its run has got.
        if story.labels.supplied.is_empty() {
            story = story.with_supplied(&self.labels().supplied);
        }

        if self.is_by_hand() {
            self.show_story_by_hand(story, cursor);
        } else if story.eq_without_labels(self.scenario()) && cursor == self.cursor() {
            self.receive(story);
        } else {
            self.show_version(story, cursor);
        }
    }

    /// Goes to a moment of an earlier version, or as near to it as the steps allow.
    fn show_story_by_hand(&mut self, story: Scenario, cursor: Cursor) {
        let old_end = self.rejoin_branch(&story);
        self.receive(story);
        self.start_seek(Seek::Return(cursor, OnReturn::CheckStep));
        if let Some(end) = old_end {
            self.keep_end(end);
        }
    }

    /// Shows another version of the run at a moment. The branch keeps its name, and the scrub bar its length.
    pub(super) fn show_version(&mut self, scenario: Scenario, cursor: Cursor) {
        let on_return = if self.halt().is_some() { OnReturn::HaltAnew } else { OnReturn::Show(None) };
        let end = self.end().max(cursor.now);
        self.receive(scenario);
        self.return_to(Seek::Return(cursor, on_return), end);
    }

    /// Pauses, and goes to a moment of a run that has been shown up to `end`.
    pub(super) fn return_to(&mut self, seek: Seek, end: Time) {
        self.stand_still();
        self.start_seek(seek);
        self.keep_end(end);
    }
}
