//! The user's choices about the layout, which the browser stores.
//!
//! The *arrangement* says whether the picture has the messages, the logs or both. The *tools* are the sandbox's full
//! set of controls, whose code loads on demand.

use raft_library::recognition::has_library_captions;
use raft_sim_picture::Arrangement;
use raft_sim_picture::stop::Surface;
use raft_sim_scenario::Scenario;

use super::side_panel::first_tab;
use super::{Diagram, DiagramKind, Fold, Workspace};
use crate::host::{self, storage};
use crate::signal::*;
use crate::state::embed_options::{EmbedOptions, Part};
use crate::state::page::Page;
use crate::state::place::activity::Layout;

/// The name under which the browser stores that the user uses the tools; `loader/chunks.js` reads it.
const LAYOUT_KEY: &str = "layout";

/// The name under which the browser stores that the user has opened a diagram.
const DIAGRAM_KEY: &str = "diagram";

/// The name under which the browser stores that the user has opened or folded the side panel.
const PANEL_KEY: &str = "panel";

/// The greatest zoom of `styles/projector.css`.
const PROJECTOR_ZOOM: f64 = 1.25;

/// Returns the workspace at the start of a visit.
pub fn first_workspace(is_embed: bool, options: EmbedOptions) -> Workspace {
    let fold = match storage::stored(PANEL_KEY).as_deref() {
        _ if is_embed => Fold::Open,
        Some("open") => Fold::Open,
        Some(_) => Fold::Folded,
        None => Fold::Automatic,
    };

    let kind = if is_embed {
        options.shows(Part::Time).then_some(DiagramKind::SpaceTime)
    } else {
        let stored = storage::stored(DIAGRAM_KEY);
        [DiagramKind::SpaceTime, DiagramKind::Roles]
            .into_iter()
            .find(|kind| stored.as_deref() == Some(stored_name(*kind)))
    };
    let diagram = match kind {
        None => Diagram::Closed,
        // An embed of both diagrams can be low, and so can one without a picture.
        Some(_) if is_embed && (options.shows(Part::Roles) || !options.shows(Part::Ring)) => Diagram::Asked,
        Some(_) => Diagram::IfRoom,
    };

    let mut workspace = Workspace::new(host::width(), host::height(), fold, diagram);
    workspace.tab = first_tab(is_embed);
    workspace.diagram_kind = kind.unwrap_or(DiagramKind::SpaceTime);
    workspace
}

fn stored_name(kind: DiagramKind) -> &'static str {
    match kind {
        DiagramKind::SpaceTime => "open",
        DiagramKind::Roles => "roles",
    }
}

/// Stores that the user works with the tools, so that later visits load them at the start.
fn remember_tools() {
    storage::store(LAYOUT_KEY, Layout::Tools.name());
}

impl Page {
    /// Shows the same run with all tools, and lets later visits load the tools from the start.
    pub fn choose_all_tools(&self) {
        remember_tools();
        self.show_tools();
    }

    /// Returns the arrangement of the servers, and subscribes to it.
    pub fn arrangement(&self) -> Arrangement {
        // A presentation can also show a sandbox, in which the user can write.
        let is_story = || self.activity().layout(false) == Layout::Viewer;
        match self.layout.get() {
            Layout::Tools | Layout::Viewer if self.is_embed => self.fitted_embed_options().arrangement(),
            // A story that opened without a need for its logs shows only the ring.
            Layout::Viewer | Layout::Present if !self.needs_rows.get() && is_story() => Arrangement::Ring,
            // The home page has no logs to show until the user writes.
            Layout::Start if self.tried.get().write => Arrangement::Rows,
            Layout::Start => Arrangement::Ring,
            Layout::Tools
            | Layout::Whiteboard
            | Layout::Lesson
            | Layout::Level
            | Layout::Exercise
            | Layout::Viewer
            | Layout::Answer
            | Layout::Present
            | Layout::Library
            | Layout::Missing => Arrangement::Rows,
        }
    }

    /// Returns true if the open run is a story of the library, by its name or by its captions.
    pub fn is_library_story(&self, run: &Scenario) -> bool {
        self.library_scenario.get_untracked().is_some() || has_library_captions(run)
    }

    /// Returns true if an embed without `view` shows the logs of the run that is open.
    pub fn embeds_logs_of(&self, run: &Scenario) -> bool {
        Surface::Embed.arrangement(run, self.is_library_story(run)) == Arrangement::Rows
    }

    /// Returns the embed's options, with the rows of logs added if its run needs them, and subscribes to them.
    pub fn fitted_embed_options(&self) -> EmbedOptions {
        self.embed_options.for_run(self.needs_rows.get())
    }

    /// Changes the workspace, and notifies its views if it differs.
    pub fn arrange(&self, change: impl FnOnce(&mut Workspace)) {
        let mut workspace = self.workspace.get_untracked();
        change(&mut workspace);
        self.workspace.set_if_new(workspace);
    }

    /// Returns true in the sandbox of the whole page.
    pub fn is_in_workspace(&self) -> bool {
        !self.is_embed && self.layout.get_untracked() == Layout::Tools
    }

    /// Gives the workspace the present size of the window, and the zoom of the theme.
    pub fn measure_window(&self) {
        let is_projected = host::marked("data-theme").as_deref() == Some("projector");
        self.arrange(|workspace| {
            workspace.zoom = if is_projected { PROJECTOR_ZOOM } else { 1.0 };
            workspace.width = host::width();
            workspace.height = host::height();
        });
    }

    /// Opens or folds the side panel, now and at the next visit.
    pub fn toggle_side_panel(&self) {
        let opens = !self.workspace.get_untracked().is_panel_open();
        storage::store(PANEL_KEY, if opens { "open" } else { "" });
        if opens { self.open_side_panel() } else { self.fold_side_panel() }
    }

    /// Shows a diagram in the place of the other one, or hides it, now and at the next visit.
    pub fn toggle_diagram(&self, kind: DiagramKind) {
        let workspace = self.workspace.get_untracked();
        // In a narrow window, the side panel is a bottom sheet that takes the diagram's place.
        let is_behind_sheet = !self.is_embed && workspace.has_sheet();
        if is_behind_sheet {
            self.fold_side_panel();
        }

        let shows = is_behind_sheet || !workspace.shows(kind);
        storage::store(DIAGRAM_KEY, if shows { stored_name(kind) } else { "" });
        self.arrange(|workspace| {
            workspace.diagram_kind = kind;
            workspace.set_diagram(shows);
        });
    }
}
