//! The layouts of the page: how much of it a reader sees at once.

use leptos::prelude::*;
use raft_sim_picture::Arrangement;

use super::app_state::Page;
use super::embed_options::Part;
use super::playback::Playback;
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
    /// A level of the game: its goal, the picture with the moves, and a strip.
    Level,
    /// An exercise: its task, the picture, and the controls of time.
    Exercise,
    /// An answer: like a lesson, with the answer to a question of the reader.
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
        if hash.starts_with("#level=") {
            return Layout::Level;
        }
        // The map of the game stands over the calm start.
        let linked = hash.len() > 1 && hash != "#play" && !hash.starts_with("#solved=");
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
            Layout::Level => "level",
            Layout::Exercise => "exercise",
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
        if layout == Layout::Tools {
            self.end_lesson();
        }
        // Without the tools, an open lesson has its own layout.
        self.layout.set_if_new(if self.has_lesson() && layout == Layout::Start { Layout::Lesson } else { layout });
    }

    /// Returns the arrangement of the servers, and subscribes to it.
    pub fn arrangement(&self) -> Arrangement {
        let has_rows = match self.layout.get() {
            Layout::Tools if self.embed => self.figure.shows(Part::Rows),
            Layout::Tools => return self.chosen_arrangement.get(),
            Layout::Start => self.tried.get().write,
            Layout::Lesson | Layout::Level | Layout::Exercise | Layout::Answer | Layout::Present => true,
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
        self.end_lesson();
        self.update(|model| model.playback.end_level());
        self.layout.set_if_new(Layout::Tools);
    }

    /// Lets a layout without a choice of speed choose it: slow where something happens, and fast where nothing does.
    pub fn guide_by(&self, layout: Layout) {
        let guided = layout != Layout::Tools;
        self.update(|model| model.playback.guide(guided));
    }

    /// Returns true if a lesson is open, and does not subscribe to that.
    pub fn has_lesson(&self) -> bool {
        self.lesson.with_untracked(Option::is_some)
    }

    /// Returns true if a level is open, and does not subscribe to that.
    pub fn has_level(&self) -> bool {
        self.read(|playback| playback.level().is_some())
    }

    /// Ends the open lesson. Its run stays, as an ordinary one.
    pub fn end_lesson(&self) {
        if self.has_lesson() {
            self.lesson.set(None);
            self.change(Playback::end_lesson);
        }
    }

    /// Shows an open lesson in its own layout, and an exercise too, unless the reader prefers all tools. Any other
    /// scenario of the library has all tools.
    pub fn follow_study(&self) {
        let is_calm = || !self.embed && !self.scenario().goals.is_empty() && !prefers_tools();
        match (self.layout.get_untracked(), self.lesson.with(Option::is_some), self.study.with(Option::is_some)) {
            (Layout::Present, ..) => {}
            (_, true, _) => self.layout.set_if_new(Layout::Lesson),
            (Layout::Answer, ..) if self.answer.with(Option::is_some) => {}
            (.., true) if is_calm() => self.layout.set_if_new(Layout::Exercise),
            (Layout::Answer | Layout::Lesson | Layout::Exercise, ..) | (.., true) => self.show_tools(),
            _ => {}
        }
    }
}
