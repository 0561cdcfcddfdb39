//! The share links to the open run.
//!
//! A link can contain a digest, which is a hash of the state at the linked moment. With it, the page that opens the
//! link can detect that its replay differs.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_engine::world::World;
use raft_sim_scenario::labels::Labelled;

use super::Page;
use crate::dom::browser;
use crate::state::activity::{Layout, stop_name};
use crate::state::link_base;
use crate::state::playback::Playback;

impl Page {
    /// Returns the link to the current moment.
    pub fn link(&self) -> String {
        if let Some(bookmark) = self.read(|playback| Some(playback.reader()?.bookmark())) {
            let stop = (!bookmark.is_first).then(|| stop_name(bookmark.position));
            return link_base::get() + &Route { stop, ..Place::of_run(&self.labelled()).into() }.to_string();
        }

        if let Some((number, _)) = self.read(Playback::stop_inside_step) {
            let stop = Some(stop_name(number));
            return link_base::get() + &Route { stop, ..Place::of_run(&self.labelled()).into() }.to_string();
        }

        if self.layout.get_untracked() == Layout::Whiteboard {
            return link_base::get() + &self.story_route().to_string();
        }
        self.link_at(self.now(), Some(self.world(World::digest)))
    }

    /// Returns the link to a time of the run. Only the present moment has a digest.
    pub fn link_at(&self, at: Time, digest: Option<u64>) -> String {
        // The bare link of a drawn story opens on the whiteboard, where this run would stand still.
        let frame = self.read(Playback::is_drawn_story_live).then_some(Frame::Tools);
        let trial = untrack(|| self.trial()).map(|trial| trial.name.into());

        let mut route = Route { frame, trial, ..route_to(&self.labelled(), at, digest) };
        if route.view.digest.is_some() {
            route.view.event = self.read(Playback::linked_event);
        }
        link_base::get() + &route.to_string()
    }

    /// Returns the link to the open exercise of the library, without the steps of the user.
    pub fn exercise_link(&self) -> Option<String> {
        let name = self.library_scenario.get_untracked()?;
        let is_exercise = !self.scenario().goals.is_empty();
        is_exercise.then(|| link_base::get() + &Route::from(Place::Demo(name.into())).to_string())
    }
}

/// Returns the link to a moment of a run for the user themselves. It reads no signal, so it works after a panic.
pub fn link_to(run: &Labelled, now: Time, digest: Option<u64>) -> String {
    browser::published() + &route_to(run, now, digest).to_string()
}

fn route_to(run: &Labelled, now: Time, digest: Option<u64>) -> Route {
    let needs_program = run.scenario.programs.are_needed();
    // No link contains the user's program, so its replay could not match the digest.
    let digest = if needs_program { None } else { digest };
    let view = View { at: Some(now), digest, ..View::default() };
    Route { view, needs_program, ..Place::of_run(run).into() }
}
