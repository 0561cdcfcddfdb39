//! Opens the run with another seed or setting, as a new place. Its branches, its servers and Undo come along.
//!
//! The captions of a library story describe the run with its own seed. With another one, the story becomes a plain
//! run, which is called a [`Variant`].

use raft_core::Time;
use raft_library::recognition::{name_by_title, recognise_as};
use raft_library::variant::Variant;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_scenario::Scenario;

use super::supplied_texts::with_list;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::place::activity::Activity;
use crate::state::playback::Edit;

/// A variant that a link has opened.
#[derive(Clone)]
pub struct OpenVariant {
    pub variant: Variant,
    /// The scenario of the link, with its captions and all its steps.
    pub given: Scenario,
}

#[derive(Default)]
struct LastVariant(RwSignal<Option<OpenVariant>>);

impl Page {
    /// Returns the variant that the last link to a run has opened. Another run may have replaced it since.
    pub fn last_variant(self) -> RwSignal<Option<OpenVariant>> {
        self.state::<LastVariant>().0
    }

    /// Returns the scenario to run with other seeds. For a variant, this is its story, whose script may be longer.
    pub fn scenario_for_seeds(self) -> Scenario {
        // Each seed is to be checked against the expectations, which the line `supplied` would hide.
        let scenario = self.read(|playback| playback.linked_scenario());
        match self.last_variant().get_untracked() {
            Some(open) if open.variant.scenario.eq_without_labels(&scenario) => open.given.with_labels_of(&scenario),
            _ => Scenario::clone(&scenario),
        }
    }

    /// Opens a variant of the run at a time.
    pub fn enter_variant(self, scenario: Scenario, at: Time, playing: bool) {
        self.enter(self.activity.with_untracked(Activity::with_new_run));
        self.apply_from_start(Edit::Variant(Box::new(scenario)), at, playing);
    }

    /// Opens one of [`Page::scenario_for_seeds`] with another seed: paused at a time, or else playing from its start.
    pub fn enter_with_seed(self, scenario: Scenario, seed: u64, at: Option<Time>) {
        // Opening a link turns a story of the library into its variant. Other scenarios open directly, and so does one
        // with the user's program, which no link contains.
        if name_by_title(&scenario).is_none() || scenario.programs.are_needed() {
            return self.enter_variant(Scenario { seed, ..scenario }, at.unwrap_or_default(), at.is_none());
        }

        // A copy with texts of the user has no variant, so the link must say which texts to hide.
        let story = name_by_title(&scenario).and_then(|name| self.shipped(name));
        let has_variant = story.is_some_and(|story| recognise_as(&scenario, story).is_some());
        let scenario = if has_variant { scenario } else { with_list(scenario) };

        let place = Place::Scenario(scenario.with_look_of(&self.scenario()).into());
        let view = View { seed: Some(seed), at, ..View::default() };
        let route = Route { view, frame: Some(Frame::Tools), ..place.into() };
        self.dispatch(Task::Reopen(Box::new((route, self.read(|playback| playback.open_run().extras)))));
    }
}
