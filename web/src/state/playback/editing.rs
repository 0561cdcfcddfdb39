//! Changes to the scenario of the open run: an action of the user becomes a new step, and other rules replay the run
//! from its start.

use raft_sim_engine::timeline::Refused;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::What;
use raft_sim_explain::storyboard::without_stale_choices;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use super::{MAX_EVENTS_PER_SEEK, Playback};
use crate::state::quiz::Halt;
use crate::state::supplied_texts;

impl Playback {
    /// Executes actions now, as one step. In the past this starts a new branch, and the old one is kept.
    pub fn act_all(&mut self, actions: Vec<Action>) -> Result<(), Text> {
        self.change_run(|playback| playback.add_step(actions))
    }

    /// Adds to the scenario at the present moment. If the run had a future, the timeline appends it to its branches,
    /// and the history forgets it. `add` must change nothing if it refuses.
    pub(super) fn change_run(&mut self, add: impl FnOnce(&mut Playback) -> Result<(), Refused>) -> Result<(), Text> {
        if self.is_before_readers_turn() {
            return Err(text!("the steps of the exercise come first, so let time run until they are over"));
        }
        let before = self.scenario().clone();
        // A further step would replace the delayed one, like any step of the future.
        if self.program.has_delayed_action && self.waits_here() {
            return Err(text!("your program has not answered the previous action yet"));
        }
        add(self).map_err(|refused| refused.text())?;
        self.hide_texts_about_old_future(&before);
        self.is_writing_exercise = false;

        // The upcoming halts belong to the old run. The shown one stays while the user acts on it.
        self.halts.clear_upcoming();
        self.sync_history();
        self.program.has_delayed_action = self.waits_here() && !self.run().is_over();
        Ok(())
    }

    /// Hides the supplied questions and expectations about the future that an action has replaced. The moment stays.
    fn hide_texts_about_old_future(&mut self, before: &Scenario) {
        if supplied_texts::of(before).is_empty() {
            return;
        }

        let now = self.now();
        let event = self.timeline.events();
        self.timeline.adopt(supplied_texts::after_change(before, Scenario::clone(self.scenario())));
        if self.timeline.events() < event {
            while !self.timeline.approach_moment(now, event, MAX_EVENTS_PER_SEEK) {}
        }
    }

    /// Replaces the run and goes to the same time. If only texts differ, the moment and the end stay. A run
    /// that plays goes on.
    pub fn replace(&mut self, scenario: Scenario) {
        let is_version = !supplied_texts::is_other_story(self.scenario(), &scenario);
        let scenario = if is_version { supplied_texts::after_change(self.scenario(), scenario) } else { scenario };
        if is_reworded(self.scenario(), &scenario) {
            let was_playing = self.is_playing();
            self.show_version(scenario, self.cursor());
            return self.drive_on(was_playing);
        }

        let now = self.now();
        self.timeline.begin_anew(scenario);
        self.seek(now);
    }

    /// Replays the scenario with exactly these bugs, each of which switches a rule of the protocol off. It goes to the
    /// present time, or to the first violation before it.
    pub fn switch_rules(&mut self, bugs: Vec<Bug>) {
        let mut scenario = Scenario { bugs, ..Scenario::clone(self.scenario()) };
        // Multi-Paxos has some actions only with a bug.
        for step in &mut scenario.steps {
            step.actions.retain(|action| scenario.protocol.refuses(action, &scenario.bugs).is_none());
        }
        self.replace_to_violation(scenario);
    }

    /// Like [`Playback::switch_rules`], for rules whose conditions the user has edited.
    pub fn edit_rules(&mut self, rules: Vec<EditedRule>) {
        self.replace_to_violation(Scenario { rules, ..Scenario::clone(self.scenario()) });
    }

    fn replace_to_violation(&mut self, scenario: Scenario) {
        // A hidden choice of messages must not be removed as stale, because it returns with its caption.
        let scenario = without_stale_choices(supplied_texts::after_change(self.scenario(), scenario));
        // On the whiteboard, many steps have the same time, so their number identifies the moment.
        if self.is_by_hand() {
            return self.show_steps(scenario, self.run().steps_done());
        }

        self.replace(scenario);
        if let Some(violation) = self.records().iter().find(|record| matches!(record.what, What::Violates(_))) {
            self.timeline.seek_event(violation.event);
            self.seek = None;
            self.halt_with(Halt::Violated);
        }
    }
}

/// Returns true if two scenarios differ, but only in their titles, descriptions, labels and the words of their captions.
fn is_reworded(old: &Scenario, new: &Scenario) -> bool {
    let without_words = |scenario: &Scenario| {
        let mut bare = Scenario { title: String::new(), about: Vec::new(), ..scenario.without_labels() };
        for action in bare.steps.iter_mut().flat_map(|step| &mut step.actions) {
            if action.caption().is_some() {
                *action = Action::Note(String::new());
            }
        }
        bare
    };
    old != new && without_words(old) == without_words(new)
}
