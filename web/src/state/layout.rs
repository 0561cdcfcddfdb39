//! The user's choices about the layout, which the browser stores.
//!
//! The *arrangement* says whether the picture has the messages, the logs or both. The *tools* are the sandbox's full
//! set of controls, whose code loads on demand.

use leptos::prelude::*;
use raft_library::recognition::has_library_captions;
use raft_sim_picture::Arrangement;
use raft_sim_picture::stop::Surface;
use raft_sim_scenario::labels::Labelled;

use super::activity::Layout;
use super::app_state::Page;
use super::embed_options::EmbedOptions;
use crate::dom::browser;

/// The name under which the browser stores that the user uses the tools; `loader/chunks.js` reads it.
const LAYOUT_KEY: &str = "layout";

/// The name under which the browser stores that the user has opened the space-time diagram.
const DIAGRAM_KEY: &str = "diagram";

/// Returns true if the user had opened the space-time diagram.
pub fn was_diagram_open() -> bool {
    browser::stored(DIAGRAM_KEY).as_deref() == Some("open")
}

/// The name under which the browser stores that the user has opened the side panel.
const PANEL_KEY: &str = "panel";

/// Returns true if the user had opened the side panel.
pub fn was_panel_open() -> bool {
    browser::stored(PANEL_KEY).as_deref() == Some("open")
}

/// Stores that the user works with the tools, so that later visits load them at the start.
pub fn remember_tools() {
    browser::store(LAYOUT_KEY, Layout::Tools.name());
}

impl Page {
    /// Returns the arrangement of the servers, and subscribes to it.
    pub fn arrangement(&self) -> Arrangement {
        // A presentation can also show a sandbox, in which the user can write.
        let is_story = || self.activity().layout(false) == Layout::Viewer;
        match self.layout.get() {
            Layout::Tools | Layout::Viewer if self.is_embed => self.fitted_embed_options().arrangement(),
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
    pub fn is_library_story(&self, run: &Labelled) -> bool {
        self.library_scenario.get_untracked().is_some() || has_library_captions(&run.scenario)
    }

    /// Returns true if an embed without `view` shows the logs of the run that is open.
    pub fn embeds_logs_of(&self, run: &Labelled) -> bool {
        Surface::Embed.arrangement(run, self.is_library_story(run)) == Arrangement::Rows
    }

    /// Returns the embed's options, with the rows of logs added if its run needs them, and subscribes to them.
    pub fn fitted_embed_options(&self) -> EmbedOptions {
        self.embed_options.for_run(self.needs_rows.get())
    }

    /// Opens or closes the side panel, now and at the next visit.
    pub fn toggle_side_panel(&self) {
        // The card of a message covers the panel.
        let opens = !self.is_panel_open.get_untracked() || self.followed.get_untracked().is_some();
        browser::store(PANEL_KEY, if opens { "open" } else { "" });
        if opens { self.open_side_panel() } else { self.is_panel_open.set(false) }
    }

    /// Shows or hides the space-time diagram, now and at the next visit.
    pub fn show_diagram(&self, shows: bool) {
        browser::store(DIAGRAM_KEY, if shows { "open" } else { "" });
        self.diagram.set(shows);
    }
}
