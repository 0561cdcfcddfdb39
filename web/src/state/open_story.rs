//! The ways into the viewer, through its story, and out of it.

use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Network, text};

use super::activity::{Activity, Sandbox, stop_name};
use super::app_state::Page;
use super::playback::{Playback, StoryCommand, is_story};
use crate::dom::browser;

impl Page {
    /// Returns true if the viewer tells the run, and does not subscribe to that.
    pub fn is_in_viewer(&self) -> bool {
        self.read(|playback| playback.reader().is_some())
    }

    /// Returns true if the viewer could tell the run.
    pub fn can_open_in_viewer(&self) -> bool {
        self.embed_options.uses_viewer && self.read(|playback| !playback.is_recording && is_story(&playback.labelled()))
    }

    /// Shows the present run in the viewer, at a position.
    pub fn open_in_viewer(&self, position: usize) {
        let sandbox = untrack(|| self.activity()).sandbox().cloned().unwrap_or_default();
        let Sandbox { library_scenario, saved_story, back, .. } = sandbox;
        self.enter(Sandbox { is_story: true, library_scenario, saved_story, back, ..Sandbox::default() }.into());
        self.poster.set(false);
        self.reset_selections();
        self.change(|playback| playback.open_in_viewer(position, !browser::reduced_motion()));
    }

    /// Moves in the story. Returns false if it has nothing in this direction.
    pub fn turn(&self, turn: StoryCommand) -> bool {
        self.poster.set(false);
        self.is_menu_open.set(false);
        self.selection.set(None);
        self.change(|playback| {
            playback.set_animates(!browser::reduced_motion());
            playback.turn(turn)
        })
    }

    /// Opens the moment of the viewer in the sandbox, or on the whiteboard if its messages wait.
    pub(super) fn experiment_with_story(&self) {
        let is_manual = self.world(|world| world.settings().network() == Network::Manual);
        self.leave_viewer(is_manual, true);
    }

    /// Gives the whole run of the viewer to the controls of time. Elsewhere, it does nothing.
    pub fn unfold_story(&self) {
        self.leave_viewer(false, false);
    }

    /// Opens the whole story on the whiteboard: the author's own one, or else a copy.
    pub fn edit_story(&self) {
        let saved_story = untrack(|| self.saved_story());
        // A way back would lead to the first draft. "Read from the start" tells the present one.
        self.leave_viewer_for(Sandbox { is_by_hand: true, saved_story, ..Sandbox::default() }.into(), false);
    }

    /// Returns the label for [`Page::edit_story`], and subscribes to it.
    pub fn edit_label(&self) -> Text {
        if self.saved_story().is_some() { text!("Edit the story") } else { text!("Edit a copy") }
    }

    /// Returns the id under which the open story is saved, and subscribes to it.
    pub fn saved_story(&self) -> Option<String> {
        self.activity.with(|activity| activity.sandbox()?.saved_story.clone())
    }

    /// Lets time run on after the end of the story.
    pub fn keep_running(&self) {
        self.unfold_story();
        if !self.embed_options.readonly && self.world(|world| world.settings().network() == Network::Manual) {
            self.change(Playback::let_flow);
        }
        self.play();
    }

    /// Leaves the viewer with a way back. `cuts` is that of [`Playback::leave_viewer`].
    pub(super) fn leave_viewer(&self, is_by_hand: bool, cuts: bool) {
        let Some(back) = self.route_to_stop() else { return };
        let library_scenario = self.library_scenario.get_untracked();
        let sandbox = Sandbox { is_by_hand, library_scenario, back: Some(Box::new(back)), ..Sandbox::default() };
        self.leave_viewer_for(sandbox.into(), cuts);
    }

    /// Leaves the viewer for another activity with the same run.
    pub fn leave_viewer_for(&self, activity: Activity, cuts: bool) {
        self.poster.set(false);
        self.enter_with(activity, &|playback| playback.leave_viewer(cuts));
        self.refresh(true);
    }

    /// Returns the route to the reader's position. It always names the stop, which marks it as a way back to a story.
    fn route_to_stop(&self) -> Option<Route> {
        self.with(|model| {
            let stop = Some(stop_name(model.playback.reader()?.bookmark().position));
            let run = model.playback.labelled();
            let origin = model.origin.as_ref().filter(|origin| Arc::ptr_eq(&origin.scenario, &run.scenario));
            Some(match origin.map(|origin| &origin.route) {
                Some(Route { place: place @ Place::Demo(_), view, .. }) => {
                    let view = View { seed: view.seed, servers: view.servers, ..View::default() };
                    Route { view, stop, ..place.clone().into() }
                }
                _ => Route { stop, saved_story: untrack(|| self.saved_story()), ..Place::of_run(&run).into() },
            })
        })
    }
}
