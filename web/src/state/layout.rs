//! The layouts of the page: how much of it a reader sees at once.

use leptos::prelude::*;
use raft_sim_picture::Arrangement;

use super::app_state::Page;
use super::embed_options::Part;
use crate::dom::browser;
use crate::dom::signal::SetIfNew as _;

/// The name under which the browser stores the choice of the reader; `boot.js` reads it.
const STORED: &str = "layout";

/// A layout of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Layout {
    /// The calm start: what Raft is for, the picture with one sentence and one deed, and the ways on.
    Start,
    /// A lesson: the picture, with a conversation below it.
    Lesson,
    /// An answer: the same, with the answer to a question of the reader.
    Answer,
    /// A presentation: the same, large.
    Present,
    /// All tools at once.
    Tools,
}

impl Layout {
    /// Returns the layout that a visit begins with: the calm start, unless the reader prefers all tools or follows a
    /// link to a run.
    pub fn first(embed: bool) -> Layout {
        let hash = browser::window().location().hash().unwrap_or_default();
        if !embed && hash.starts_with("#lesson=") {
            return Layout::Lesson;
        }
        let linked = hash.len() > 1;
        if embed || linked || prefers_tools() { Layout::Tools } else { Layout::Start }
    }

    /// Returns the layout after a lesson: the one that the reader prefers.
    pub fn after_lesson() -> Layout {
        if prefers_tools() { Layout::Tools } else { Layout::Start }
    }

    /// Returns the name for the stylesheet.
    pub fn name(self) -> &'static str {
        match self {
            Layout::Start => "start",
            Layout::Lesson | Layout::Answer => "lesson",
            Layout::Present => "present",
            Layout::Tools => "tools",
        }
    }
}

/// The name under which the browser stores that the reader has opened the space-time diagram.
const DIAGRAM: &str = "diagram";

/// Returns true if the reader had opened the space-time diagram.
pub fn diagram_is_kept() -> bool {
    browser::stored(DIAGRAM).as_deref() == Some("open")
}

/// The name under which the browser stores the arrangement that the reader has chosen.
const ARRANGEMENT: &str = "arrangement";

/// Returns the arrangement that the reader had chosen.
pub fn kept_arrangement() -> Arrangement {
    if browser::stored(ARRANGEMENT).as_deref() == Some("ring") { Arrangement::Ring } else { Arrangement::Rows }
}

fn prefers_tools() -> bool {
    browser::stored(STORED).as_deref() == Some(Layout::Tools.name())
}

impl Page {
    /// Shows the layout that the reader has chosen, now and at the next visit.
    pub fn choose_layout(&self, layout: Layout) {
        browser::store(STORED, layout.name());
        let is_lesson = self.study.with_untracked(|study| study.is_some_and(|study| study.lesson.is_some()));
        // Without the tools, an open lesson has its own layout.
        self.layout.set_if_new(if is_lesson && layout == Layout::Start { Layout::Lesson } else { layout });
    }

    /// Returns the arrangement of the servers, and subscribes to it.
    pub fn arrangement(&self) -> Arrangement {
        let has_rows = match self.layout.get() {
            _ if self.embed => self.figure.shows(Part::Rows),
            Layout::Tools => return self.chosen_arrangement.get(),
            Layout::Start => self.tried.get().write,
            Layout::Lesson | Layout::Answer | Layout::Present => true,
        };
        if has_rows { Arrangement::Rows } else { Arrangement::Ring }
    }

    /// Arranges the servers in the layout with all tools, now and at the next visit.
    pub fn choose_arrangement(&self, arrangement: Arrangement) {
        browser::store(ARRANGEMENT, if arrangement == Arrangement::Ring { "ring" } else { "rows" });
        self.menu.set(false);
        self.chosen_arrangement.set(arrangement);
    }

    /// Shows or hides the space-time diagram, now and at the next visit.
    pub fn show_diagram(&self, shows: bool) {
        if !self.embed {
            browser::store(DIAGRAM, if shows { "open" } else { "" });
        }
        self.diagram.set(shows);
    }

    /// Shows all tools, because the reader has asked for one of them.
    pub fn show_tools(&self) {
        self.layout.set_if_new(Layout::Tools);
    }

    /// Lets a layout without a choice of speed choose it: slow where something happens, and fast where nothing does.
    pub fn guide_by(&self, layout: Layout) {
        let guided = !self.embed && layout != Layout::Tools;
        self.update(|model| model.playback.guide(guided));
    }

    /// Shows an open lesson in its own layout, and any other scenario of the library with all tools.
    pub fn follow_study(&self) {
        let lesson = self.study.with(|study| study.map(|study| study.lesson.is_some()));
        match (self.layout.get_untracked(), lesson) {
            (Layout::Present, _) => {}
            (_, Some(true)) if !self.embed => self.layout.set_if_new(Layout::Lesson),
            (Layout::Answer, _) if self.answer.with(Option::is_some) => {}
            (Layout::Answer | Layout::Lesson, _) | (_, Some(_)) => self.show_tools(),
            _ => {}
        }
    }
}
