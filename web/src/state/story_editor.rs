//! Opening and closing the story editor of the sandbox. Its views are those of the whiteboard, which always shows them.

use std::cell::Cell;

use leptos::prelude::*;

use super::activity::Layout;
use super::app_state::Page;

/// The state of the editor, which outlives a switch between Auto and By hand.
#[derive(Default)]
pub struct StoryEditor {
    /// True if the user has asked for it, or works on a saved story.
    pub is_wanted: RwSignal<bool>,
    /// True from a click on its button until its code has arrived.
    pub wants_focus: Cell<bool>,
}

impl Page {
    /// Returns true if the sandbox offers the editor, and subscribes to that. Grading needs the steps of an exercise as
    /// they are.
    pub fn takes_captions(&self) -> bool {
        self.version.track();
        !self.is_embed && self.layout.get() == Layout::Tools && self.scenario().goals.is_empty()
    }

    /// Returns true if the sandbox shows the editor, and subscribes to that.
    pub fn shows_story_editor(&self) -> bool {
        self.state::<StoryEditor>().is_wanted.get() && self.takes_captions()
    }

    /// Pauses and opens the editor, or closes it.
    pub fn toggle_story_editor(&self) {
        let editor = self.state::<StoryEditor>();
        let opens = !editor.is_wanted.get_untracked();
        editor.wants_focus.set(opens);
        editor.is_wanted.set(opens);
        if opens {
            self.pause();
        }
    }
}
