//! Entering the viewer, moving through its story, and leaving it.
//!
//! A story is a scenario with captions, and the viewer shows it from one captioned moment, a stop, to the next. It
//! drives the open run, so the user can leave it at any moment and experiment from there.
//!
//! A *drawn* story was made on the whiteboard. Other stories are edited in the sandbox's story editor.

use std::sync::Arc;

use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Network, text};

use crate::host;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::{Activity, Mode, Sandbox, Tools, stop_name};
use crate::state::playback::{CoverPhase, OpenStep, StoryCommand, is_story};
use crate::state::run::open_run::Servers;
use crate::state::workspace::DiagramKind;

/// The end of a story's id in the URL while the story is not saved. A reload must not prefer the stored, older version.
pub const UNSAVED: &str = "-unsaved";

impl Page {
    /// Returns true if the run is in the viewer, and does not subscribe to that.
    pub fn is_in_viewer(&self) -> bool {
        self.read(|playback| playback.reader().is_some())
    }

    /// Returns true if the run is a story, and this page or embed has the viewer.
    pub fn can_open_in_viewer(&self) -> bool {
        self.embed_options.uses_viewer
            && self.read(|playback| playback.servers() != Servers::Recording && is_story(playback.scenario()))
    }

    /// Shows the present run in the viewer, at a position.
    pub fn open_in_viewer(&self, position: usize) {
        self.enter(self.sandbox_or_default().in_viewer().into());
        self.hide_poster();
        self.reset_selections();
        self.begin_reading(position);
    }

    /// Lets the viewer drive the run from a position. Its layout must be open already.
    pub fn begin_reading(&self, position: usize) {
        // At its beginning, a sequence diagram would be empty lines. An inline embed opens at a stop.
        let options = &self.embed_options;
        let is_empty_at_first = options.diagram == Some(DiagramKind::SpaceTime) && !options.is_inline && !options.exam;
        let has_cover = !self.is_embed || options.poster || (is_empty_at_first && host::query("poster").is_none());

        self.reset_story_diagram();
        self.change(|playback| {
            playback.open_in_viewer(position, !host::reduced_motion());
            if has_cover {
                playback.add_cover();
            }
        });
    }

    /// Returns the state of the open story's cover, and subscribes to it.
    pub fn cover_phase(&self) -> CoverPhase {
        self.bookmark.with_some(|bookmark| bookmark.cover)
    }

    /// Returns true while the picture shows a cover instead of the run, and subscribes to that.
    pub fn is_covered(&self) -> bool {
        self.cover_phase() != CoverPhase::Hidden
    }

    /// Moves in the story. Returns false if it has nothing in this direction.
    pub fn turn(&self, command: StoryCommand) -> bool {
        self.hide_poster();
        self.hide_menu();
        self.set_selection(None);
        self.change(|playback| {
            playback.set_animates(!host::reduced_motion());
            playback.turn(command)
        })
    }

    /// Opens the moment of the viewer in the sandbox, or on the whiteboard if its messages wait.
    pub(in crate::state) fn experiment_with_story(&self) {
        let is_manual = self.world(|world| world.settings().network() == Network::Manual);
        let mode = if is_manual { Mode::Whiteboard { returns_to: Tools::Shown } } else { Mode::Auto(Tools::Shown) };
        self.leave_viewer(mode, OpenStep::Cut);
        self.show_everything();
    }

    /// Leaves the viewer and keeps all steps, so that the user can seek in the whole run. Elsewhere, it does nothing.
    pub fn unfold_story(&self) {
        self.leave_viewer(Mode::Auto(Tools::Shown), OpenStep::Finish);
    }

    /// Returns true if the viewer offers [`Page::edit_story`].
    pub fn can_edit_story(&self) -> bool {
        !self.is_embed && (self.scenario().is_drawn() || self.saved_story().is_some())
    }

    /// Opens the whole story where it was made: the author's own one, or else a copy.
    pub fn edit_story(&self) {
        let saved_story = untrack(|| self.saved_story());
        // End the presentation, if there is one.
        self.present(false);

        // `editing` chooses the whiteboard, which always shows its editor. The sandbox shows one only on request.
        let mut sandbox = Sandbox::editing(saved_story);
        if !self.scenario().is_drawn() {
            sandbox = sandbox.off_whiteboard();
            self.set_edits_story(true);
        }
        // This draws the page, so it comes last.
        self.leave_viewer_for(sandbox.into());
    }

    /// Returns the label for [`Page::edit_story`], and subscribes to it.
    pub fn edit_label(&self) -> Text {
        if self.saved_story().is_some() { text!("Edit the story") } else { text!("Edit a copy") }
    }

    /// Returns the id under which the open story is saved, and subscribes to it.
    pub fn saved_story(&self) -> Option<String> {
        self.activity.with(|activity| activity.sandbox()?.saved_story.clone())
    }

    /// Leaves the viewer for an experiment with a link back to the current stop. Elsewhere, it does nothing.
    pub(in crate::state) fn leave_viewer(&self, mode: Mode, open_step: OpenStep) {
        let Some(stop) = self.route_to_stop() else { return };
        self.enter_from_viewer(self.sandbox_or_default().experimenting(mode, stop).into(), open_step);
    }

    /// Leaves the viewer for another activity with the same run. Unlike an experiment, it adds no back link.
    pub fn leave_viewer_for(&self, activity: Activity) {
        self.enter_from_viewer(activity, OpenStep::Finish);
    }

    fn enter_from_viewer(&self, activity: Activity, open_step: OpenStep) {
        self.hide_poster();
        self.enter_with(activity, &|playback| playback.leave_viewer(open_step));
        self.refresh();
    }

    fn sandbox_or_default(&self) -> Sandbox {
        self.activity.get_untracked().sandbox().cloned().unwrap_or_default()
    }

    /// Returns the route to the current stop; `None` outside the viewer. It names even the first stop, because a back
    /// link is recognized as one to a story by its stop.
    fn route_to_stop(&self) -> Option<Route> {
        let diagram = self.diagram_for_link();
        self.with(|model| {
            let stop = Some(stop_name(model.playback.reader()?.bookmark().position));
            let run = model.playback.scenario().clone();

            // An unchanged story of the library keeps its short link, which has its name instead of its text.
            if let Some(origin) = &model.origin
                && Arc::ptr_eq(&origin.scenario, &run)
                && matches!(origin.route.place, Place::Demo(_))
            {
                let View { seed, servers, .. } = origin.route.view;
                let view = View { seed, servers, ..View::default() };
                return Some(Route { view, stop, diagram, ..origin.route.place.clone().into() });
            }

            Some(Route {
                stop,
                diagram,
                saved_story: untrack(|| self.saved_story()),
                ..Place::Scenario(model.playback.linked_scenario()).into()
            })
        })
    }
}
