//! The edits that put the user's program on the servers, and that bring its *answers*: what each server did with each
//! input, up to some time. `playback/program.rs` lets a move wait for them.

use raft_core::Time;
use raft_sim_classroom::whiteboard::Cursor;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Protocol, Scenario, text};
use raft_sim_suite::refused;

use super::Playback;
use super::repairs::as_played_by;
use crate::state::run::first_run;
use crate::state::run::open_run::Servers;
use crate::state::run::supplied_texts::with_list;

/// Returns a scenario for a program that has not answered yet, or the reason why no program can play it.
///
/// The expectations of the library and of a search test the built-in Raft, so a correct program could not meet them.
/// They are supplied texts, which the run of a program hides.
pub fn for_program(scenario: &Scenario) -> Result<Scenario, Text> {
    if scenario.is_exercise() {
        return Err(text!("exercises are written for the built-in Raft"));
    }
    if let Some(reason) = needs_built_in_header(scenario) {
        return Err(reason);
    }

    // A story whose line `supplied` the user has deleted would get it back with its link, and then play differently.
    let listed = with_list(Scenario { programs: Answers::default(), ..scenario.clone() });
    let played = Scenario { programs: Answers::none(), ..listed }.with_supplied(&[]);
    match refused(&played) {
        Some(refusal) => Err(Text::verbatim(refusal.reason)),
        None => Ok(played),
    }
}

/// Returns the reason why the header is for the built-in servers. The page writes these lines for the user, so the
/// reason does not quote them.
fn needs_built_in_header(scenario: &Scenario) -> Option<Text> {
    Some(if scenario.protocol != Protocol::Raft {
        text!("its servers use Multi-Paxos")
    } else if !scenario.bugs.is_empty() || !scenario.rules.is_empty() {
        text!("it changes a rule of the built-in Raft")
    } else if !scenario.starts.is_empty() {
        text!("its servers start with given logs, and only the program knows its disk")
    } else if !scenario.learners.is_empty() || !scenario.newcomers().is_empty() {
        text!("it has a learner, or a server that starts only when it is added")
    } else {
        return None;
    })
}

impl Playback {
    pub(super) fn use_program(&mut self) {
        self.map_branches(&first_run::without_value);
        self.hand_to_program(first_run::without_value(Scenario::clone(self.scenario())), Time::ZERO);
    }

    /// Lets the program play all branches, and goes to a time of the open one.
    pub(super) fn hand_to_program(&mut self, scenario: Scenario, time: Time) {
        self.timeline.servers = Servers::Program;
        self.map_branches(&|branch| as_played_by(Servers::Program, branch, None));

        let scenario = as_played_by(Servers::Program, scenario, None);
        if scenario.programs.are_needed() {
            self.play_anew(scenario, time);
        }
    }

    /// The steps after a mistake of the program stay, because the corrected program needs them.
    pub(super) fn take_new_program(&mut self, answers: Answers) {
        if self.has_live_program() {
            self.play_anew(Scenario { programs: answers, ..Scenario::clone(self.scenario()) }, self.goal_or_now());
        }
    }

    fn play_anew(&mut self, scenario: Scenario, time: Time) {
        self.begin_with_answers(scenario);
        if time == Time::ZERO { self.show_start() } else { _ = self.seek(time) }
    }

    /// The moment, the end and the halts stay.
    pub(super) fn take_answers(&mut self, answers: Answers) {
        if !self.has_live_program() {
            return;
        }

        let wait = self.interrupted_wait();
        let moment = Cursor::of(self.run());
        let end = self.end();

        self.begin_with_answers(Scenario { programs: answers, ..Scenario::clone(self.scenario()) });
        self.jump_to_moment(moment);
        self.resume_after_answers(wait, end);

        if self.now() < moment.now {
            self.halt_if_answers_end();
        }
    }

    /// The answers to an earlier version let the picture stay during an edit. But only the program knows where its run
    /// of the new version ends, such as at a failed step.
    pub(super) fn confirm_answers(&mut self, previous: &Scenario) {
        let has_same_events = previous.eq_without_labels(self.scenario()) || previous.is_reworded(self.scenario());
        if self.has_live_program() && !has_same_events {
            self.ask_program_again();
        }
    }

    /// Puts a run at its start. Scenarios that differ only in their answers are equal, so `receive` would keep the old
    /// ones.
    pub(super) fn begin_with_answers(&mut self, scenario: Scenario) {
        self.timeline.inner.begin_anew(scenario);
        self.forget_wait();
    }
}
