//! The edits that become a step at the present moment. If the run had a future, the timeline keeps it as a branch.
//!
//! A *manual* network delivers a message only when a step says so, as on the whiteboard.

use raft_core::Time;
use raft_sim_engine::timeline::Refused;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, MAX_STEPS, Network, Scope, Set, text};

use super::Playback;
use crate::state::playback::MAX_EVENTS_PER_SEEK;
use crate::state::run::open_run::Role;

impl Playback {
    /// Returns true if messages or timers wait for steps, and the run allows a change of that.
    pub fn can_flow(&self) -> bool {
        !self.is_solution() && !self.world().way_to_auto(self.scenario()).is_empty()
    }

    pub(super) fn act_now(&mut self, actions: Vec<Action>) -> Result<(), Text> {
        self.extend_script(&|playback| playback.add_step(actions.clone()))
    }

    pub(super) fn let_flow(&mut self) -> Result<(), Text> {
        if !self.can_flow() {
            return Ok(());
        }
        self.extend_script(&|playback| {
            let actions = playback.world().way_to_auto(playback.scenario());
            playback.timeline.inner.act_here(actions)
        })
    }

    pub(super) fn wait_until(&mut self, until: Time) -> Result<(), Text> {
        self.extend_script(&|playback| {
            // The time must not pass if there is no room for the step.
            if playback.run().steps_done() + usize::from(playback.run().is_halted()) >= MAX_STEPS {
                return Err(Refused::TooManySteps);
            }

            let timeline = &mut playback.timeline.inner;
            timeline.cut_script();
            timeline.approach(until, MAX_EVENTS_PER_SEEK);
            timeline.act_here(Vec::new())
        })
    }

    pub(super) fn cut_open_step(&mut self) {
        if self.timeline.open_step().is_some() {
            self.timeline.inner.cut_script();
        }
    }

    /// An author who acts on their exercise tries it as a student would.
    pub(super) fn end_authorship(&mut self) {
        if self.timeline.role == Role::Author {
            self.timeline.role = Role::Reader;
        }
    }

    /// `add` must change nothing if it refuses.
    fn extend_script(&mut self, add: &dyn Fn(&mut Playback) -> Result<(), Refused>) -> Result<(), Text> {
        if self.is_before_readers_turn() {
            return Err(text!("the steps of the exercise come first, so let time run until they are over"));
        }
        // Without its line, the run has the paper's rule, which is the answer.
        if !self.scenario().has_all_written_rules() {
            return Err(text!("the exercise asks for a rule, so write that first"));
        }
        if self.world().problem().is_some() {
            return Err(text!("the program has failed here, so step back first"));
        }
        // A further step would replace the delayed one, like any step of the future.
        if self.program.has_delayed_action && self.waits_here() {
            return Err(text!("your program has not answered the previous action yet"));
        }
        add(self).map_err(|refused| refused.text())?;
        self.end_authorship();

        // The upcoming halts belong to the old run. The shown one stays while the user acts on it.
        self.halts.clear_upcoming();
        self.sync_history();
        self.program.has_delayed_action = self.waits_here() && !self.run().is_over();
        Ok(())
    }

    /// Adds the step for some actions. If they need a manual or an automatic network, the step switches it first.
    fn add_step(&mut self, wanted: Vec<Action>) -> Result<(), Refused> {
        // The solution of an exercise must not switch the network.
        if self.is_solution() {
            let given = self.scenario().given_steps();
            return self.timeline.inner.act_after_given(given, wanted);
        }

        let is_manual = self.world().settings().network() == Network::Manual;
        let mut actions = Vec::new();
        if self.is_by_hand() {
            // Only the first move makes the network manual, so that switching the mode alone changes nothing.
            if !is_manual {
                actions.push(Action::Set(Set { change: Change::Network(Network::Manual), on: Scope::All }));
            }
        } else if is_manual && !wanted.iter().all(keeps_network_manual) {
            // Nobody would deliver the messages that the action causes, so the network becomes automatic first.
            actions = self.world().way_to_auto(self.scenario());
        }
        actions.extend(wanted);
        self.timeline.inner.act_here(actions)
    }

    /// Returns true if the steps are graded. They then follow all steps of their exercise, and change no setting.
    fn is_solution(&self) -> bool {
        !self.scenario().goals.is_empty()
    }
}

/// Returns true for the actions that handle messages by hand or change a setting.
fn keeps_network_manual(action: &Action) -> bool {
    use Action::{Deliver, Drop, Duplicate, Hold, Release, Set};
    matches!(action, Deliver(_) | Drop(_) | Duplicate(_) | Hold(_) | Release(_) | Set(_))
}
