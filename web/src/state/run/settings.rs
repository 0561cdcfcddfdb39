//! The settings of the run at the present moment: their signals, and their changes.

use raft_library::random_faults::fits_link;
use raft_sim_scenario::{Scoped, Set, Step, Trigger, text};

use super::tuning;
use crate::signal::*;
use crate::state::page::Page;

impl Page {
    /// Returns a setting of the present moment.
    pub fn setting<T: PartialEq + Send + Sync + 'static>(
        self,
        read: impl Fn(&Scoped) -> T + Send + Sync + 'static,
    ) -> Memo<T> {
        Memo::new(move |_| self.watch(|playback| read(playback.world().settings())))
    }

    /// Changes settings now, in one step. Returns false if that is impossible, or if the run would outgrow its link.
    pub fn set_all(&self, sets: Vec<Set>) -> bool {
        let actions = self.world(|world| tuning::step(world, sets));
        let mut with_step = self.read(|playback| playback.run().scenario_until_now());
        with_step.steps.push(Step { trigger: Trigger::At(self.now()), actions: actions.clone() });

        // A run from a large file has no link to lose.
        if !fits_link(&with_step, 0) && fits_link(&self.scenario(), 0) {
            self.refuse(text!("a share link has no room for another step, so go back in time or start a new cluster"));
            return false;
        }

        self.act_all(actions)
    }
}
