//! The share links to the open run. `playback/links.rs` finds their moments.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::Scenario;

use super::link_base;
use crate::host;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::{Layout, stop_name};
use crate::state::playback::Playback;

impl Page {
    /// Returns the user's own link to the current moment. It has the whole run, even a sample solution.
    pub fn link(&self) -> String {
        if let Some(bookmark) = self.read(|playback| Some(playback.reader()?.bookmark())) {
            let stop = (!bookmark.is_first).then(|| stop_name(bookmark.position));
            let diagram = self.diagram_for_link();
            return link_base::get()
                + &Route { stop, diagram, ..Place::Scenario(self.read(Playback::linked_scenario)).into() }.to_string();
        }

        if let Some((number, _)) = self.read(Playback::stop_inside_step) {
            let stop = Some(stop_name(number));
            return link_base::get()
                + &Route { stop, ..Place::Scenario(self.read(Playback::linked_scenario)).into() }.to_string();
        }

        if self.layout.get_untracked() == Layout::Whiteboard {
            return link_base::get() + &self.story_route().to_string();
        }
        self.link_in_trial(self.read(Playback::route_to_moment))
    }

    /// Returns the link for other people to the run in Auto, at a moment.
    pub fn link_at(&self, view: View) -> String {
        self.link_in_trial(self.read(|playback| playback.shared_route(playback.route_to(view))))
    }

    fn link_in_trial(&self, route: Route) -> String {
        let trial = untrack(|| self.trial()).map(|trial| trial.name.into());
        link_base::get() + &Route { trial, ..route }.to_string()
    }
}

/// Returns the link to a moment of a run for the user themselves. It reads no signal, so it works after a panic.
pub fn link_to(run: &Arc<Scenario>, now: Time) -> String {
    let view = View { at: Some(now), ..View::default() };
    let route = Route { view, needs_program: run.programs.are_needed(), ..Place::Scenario(run.clone()).into() };
    host::published() + &route.to_string()
}
