//! The guard around the open run. All of the playback can read its timeline and move it, but only the module `edit`
//! can change it.

use std::ops::Deref;
use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::go_to::{Progress, Search};
use raft_sim_engine::timeline::{Branch, Divergence, Timeline};
use raft_sim_engine::world::event_log::Record;
use raft_sim_explain::storyboard::Walk;
use raft_sim_scenario::Scenario;

use super::Playback;
use super::repairs::as_played_by;
use crate::state::run::open_run::{Extras, OpenRun, Role, Servers};
use crate::state::run::supplied_texts::with_list;
use crate::state::run::work::{DocumentId, Work};

/// The timeline of an [`OpenRun`], which has its scenario, its name and its branches, together with the rest of it.
pub struct GuardedTimeline {
    pub(super) inner: Timeline,
    pub(super) servers: Servers,
    pub(super) role: Role,
    pub(super) work: Work,
}

impl GuardedTimeline {
    /// Puts a run at its start. The user's program can have changed since the run was kept, so it is asked anew.
    pub fn open(run: OpenRun) -> GuardedTimeline {
        let Extras { name, mut branches, servers, role, work } = run.extras;
        let opened = |scenario| as_played_by(servers, with_list(Arc::unwrap_or_clone(scenario)), None);

        for Branch { scenario, .. } in &mut branches {
            *scenario = Arc::new(opened(scenario.clone()));
        }
        let mut timeline = Timeline::new(opened(run.scenario));
        timeline.set_branches(name, branches);
        GuardedTimeline { inner: timeline, servers, role, work }
    }

    /// Returns true if the repairs would leave the scenario as it is.
    pub(super) fn is_consistent(&self) -> bool {
        as_played_by(self.servers, Scenario::clone(self.scenario()), None) == **self.scenario()
    }
}

impl Deref for GuardedTimeline {
    type Target = Timeline;

    fn deref(&self) -> &Timeline {
        &self.inner
    }
}

/// Gives the guard those methods of [`Timeline`] that need `&mut`, and yet change no scenario and no branch.
macro_rules! moves {
    ($(fn $name:ident($($argument:ident: $type:ty),*) $(-> $result:ty)?;)*) => {
        impl GuardedTimeline {
            $(pub fn $name(&mut self, $($argument: $type),*) $(-> $result)? {
                self.inner.$name($($argument),*)
            })*
        }
    };
}

moves! {
    fn step() -> bool;
    fn back() -> bool;
    fn seek_event(event: u64);
    fn pass_time(time: Time);
    fn approach(time: Time, budget: usize) -> bool;
    fn approach_moment(time: Time, event: u64, budget: usize) -> bool;
    fn approach_event(event: u64, budget: usize) -> bool;
    fn approach_steps(steps: usize, budget: usize) -> bool;
    fn finish_given(given: usize);
    fn shorten(end: Time);
    fn extend_end(end: Time);
    fn scout(known: usize, budget: usize) -> (usize, Vec<Record>);
    fn take_divergence() -> Option<Divergence>;
}

impl GuardedTimeline {
    /// Moves to a position of the story, even inside a step.
    pub fn show(&mut self, position: &Walk) {
        position.show_in(&mut self.inner);
    }

    /// Continues a search by at most `budget` events.
    pub fn search(&mut self, search: &mut Search, budget: usize) -> Progress {
        search.go_on(&mut self.inner, budget)
    }
}

impl Playback {
    /// Returns all that Undo, Back, a reload and *Saved work* bring back.
    pub fn open_run(&self) -> OpenRun {
        let GuardedTimeline { inner: timeline, servers, role, work } = &self.timeline;
        let extras = Extras {
            name: timeline.name().into(),
            branches: timeline.branches().into(),
            servers: *servers,
            role: role.clone(),
            work: work.clone(),
        };
        OpenRun { scenario: timeline.scenario().clone(), extras }
    }

    /// Returns the servers that the user has chosen. [`Playback::has_live_program`] says whether a program plays.
    pub fn servers(&self) -> Servers {
        self.timeline.servers
    }

    /// Returns the user's part in an exercise.
    pub fn role(&self) -> &Role {
        &self.timeline.role
    }

    /// Returns the user's work beside the scenario.
    pub fn work(&self) -> &Work {
        &self.timeline.work
    }

    /// Returns the document from which the run began.
    pub fn document(&self) -> DocumentId {
        self.work().document.unwrap_or_else(|| DocumentId::of_run(self.scenario()))
    }
}
