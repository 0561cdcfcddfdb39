//! Changes to the scenario of the open run: an action of the user becomes a new step, and other rules replay the run
//! from its start.

use raft_sim_engine::timeline::Refused;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use super::{MAX_EVENTS_PER_SEEK, Playback};
use crate::drawing::history::History;
use crate::state::quiz::Halt;

impl Playback {
    /// Executes an action now. In the past this starts a new branch, and the old one is kept.
    pub fn act(&mut self, action: Action) -> Result<(), Text> {
        self.change_run(|playback| playback.add_step(action))
    }

    /// Adds to the scenario at the present moment, and forgets what the old run had after it.
    pub(super) fn change_run(&mut self, add: impl FnOnce(&mut Playback) -> Result<(), Refused>) -> Result<(), Text> {
        let now = self.now();
        let branches = self.branches().len();
        let was_halted = self.run().is_halted();
        if let Err(error) = add(self) {
            self.timeline.drop_branch(branches);
            // The remaining events of this time have happened.
            self.sync_history();
            return Err(error.text());
        }
        // The pending question belongs to the old run.
        self.answered = None;
        self.next.clear();
        if was_halted {
            self.history.cut_at_failure();
        }
        let before = self.records().partition_point(|record| record.at < now);
        self.history.cut(self.timeline.first_record() + before, now);
        self.sync_history();
        Ok(())
    }

    /// Replaces the run and goes to the same time. Returns false if this needs more frames.
    pub fn replace(&mut self, scenario: Scenario) -> bool {
        let now = self.now();
        self.timeline.begin_anew(scenario);
        self.history = History::default();
        self.forget_stop();
        let there = self.timeline.approach(now, MAX_EVENTS_PER_SEEK);
        self.sync_history();
        there
    }

    /// Runs the same scenario without these rules, and with all others, up to the present moment or to the first
    /// violation. Returns false if this needs more frames.
    pub fn switch_rules(&mut self, bugs: Vec<Bug>) -> bool {
        let mut scenario = Scenario { bugs, ..Scenario::clone(self.scenario()) };
        // Multi-Paxos has some actions only with a bug.
        for step in &mut scenario.steps {
            step.actions.retain(|action| scenario.protocol.refuses(action, &scenario.bugs).is_none());
        }
        self.replace_to_violation(scenario)
    }

    /// The same with these edited rules.
    pub fn edit_rules(&mut self, rules: Vec<EditedRule>) -> bool {
        self.replace_to_violation(Scenario { rules, ..Scenario::clone(self.scenario()) })
    }

    fn replace_to_violation(&mut self, scenario: Scenario) -> bool {
        if self.is_by_hand() {
            self.show_steps(scenario, self.run().steps_done());
            return true;
        }
        let there = self.replace(scenario);
        let is_violation = |record: &&Record| matches!(record.what, What::Violates(_));
        let violation = self.records().iter().find(is_violation).map(|record| record.event);
        if let Some(event) = violation {
            self.timeline.seek_event(event);
            self.playing = false;
            self.waits = Some(Halt::Violated);
            return true;
        }
        there
    }
}
