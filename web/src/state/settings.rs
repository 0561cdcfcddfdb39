//! The settings of the run as signals, which follow the present moment.

use leptos::prelude::*;
use raft_sim_scenario::Scoped;

use super::app_state::Page;

impl Page {
    /// Returns a setting of the present moment.
    pub fn setting<T: PartialEq + Send + Sync + 'static>(
        self,
        read: impl Fn(&Scoped) -> T + Send + Sync + 'static,
    ) -> Memo<T> {
        Memo::new(move |_| self.watch(|playback| read(playback.world().settings())))
    }
}
