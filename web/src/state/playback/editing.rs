//! Changes to the scenario of the open run: an action of the user becomes a new step, and other rules replay the run
//! from its start.

use raft_sim_engine::timeline::Refused;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::What;
use raft_sim_explain::storyboard::without_stale_choices;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use super::{MAX_EVENTS_PER_SEEK, Playback};
use crate::drawing::history::History;
use crate::state::quiz::Halt;

impl Playback {
    /// Executes actions now, as one step. In the past this starts a new branch, and the old one is kept.
    pub fn act_all(&mut self, actions: Vec<Action>) -> Result<(), Text> {
        self.change_run(|playback| playback.add_step(actions))
    }

    /// Adds to the scenario at the present moment. If the run had a future, the timeline appends it to its branches,
    /// and the history forgets it.
    pub(super) fn change_run(&mut self, add: impl FnOnce(&mut Playback) -> Result<(), Refused>) -> Result<(), Text> {
        let now = self.now();
        let next_branch_index = self.branches().len();
        let had_failed_step = self.run().is_halted();

        // At a stop inside a step, the action replaces the rest of that step too, unless it is refused.
        let uncut = self.timeline.open_step().is_some().then(|| self.timeline.clone());
        self.timeline.cut_open_step();

        if let Err(error) = add(self) {
            if let Some(uncut) = uncut {
                self.timeline = uncut;
            }
            // Even a refused action can have stored a branch, and processed the remaining events of this time.
            self.timeline.drop_branch(next_branch_index);
            self.sync_history();
            return Err(error.text());
        }

        // The upcoming halts belong to the old run. The shown one stays while the user acts on it.
        self.halts.clear_upcoming();
        if had_failed_step {
            // The new scenario no longer has the step that failed.
            self.history.cut_at_failure();
        }
        self.cut_history(now);
        self.sync_history();
        Ok(())
    }

    /// Replaces the run and goes to the same time. Returns false if this needs more frames.
    pub fn replace(&mut self, scenario: Scenario) -> bool {
        let now = self.now();
        self.restart_with(scenario);
        let has_arrived = self.timeline.approach(now, MAX_EVENTS_PER_SEEK);
        self.sync_history();
        has_arrived
    }

    /// Replays the scenario with exactly these bugs, each of which switches a rule of the protocol off. It goes to the
    /// present time, or to the first violation before it. Returns false if this needs more frames.
    pub fn switch_rules(&mut self, bugs: Vec<Bug>) -> bool {
        let mut scenario = Scenario { bugs, ..Scenario::clone(self.scenario()) };
        // Multi-Paxos has some actions only with a bug.
        for step in &mut scenario.steps {
            step.actions.retain(|action| scenario.protocol.refuses(action, &scenario.bugs).is_none());
        }
        self.replace_to_violation(scenario)
    }

    /// Like [`Playback::switch_rules`], for rules whose conditions the user has edited.
    pub fn edit_rules(&mut self, rules: Vec<EditedRule>) -> bool {
        self.replace_to_violation(Scenario { rules, ..Scenario::clone(self.scenario()) })
    }

    fn replace_to_violation(&mut self, scenario: Scenario) -> bool {
        let scenario = without_stale_choices(scenario);
        // On the whiteboard, many steps have the same time, so their number identifies the moment.
        if self.is_by_hand() {
            self.show_steps(scenario, self.run().steps_done());
            return true;
        }

        let has_arrived = self.replace(scenario);
        let Some(violation) = self.records().iter().find(|record| matches!(record.what, What::Violates(_))) else {
            return has_arrived;
        };

        self.timeline.seek_event(violation.event);
        self.halt_with(Halt::Violated);
        true
    }

    /// Replaces the scenario, and goes to its start. The other branches stay.
    pub(super) fn restart_with(&mut self, scenario: Scenario) {
        self.timeline.begin_anew(scenario);
        self.history = History::default();
        self.halts.clear();
    }
}
