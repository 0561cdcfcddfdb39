//! Opening and closing the story editor of the sandbox. Its views are those of the whiteboard, which always shows them.

use std::cell::Cell;

use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::workspace::Fold;

/// The state of the editor while its code loads.
#[derive(Default)]
pub struct StoryEditor {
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
        self.workspace.get().edits_story() && self.takes_captions()
    }

    /// Adds the editor to the sandbox, or removes it.
    pub fn set_edits_story(&self, edits_story: bool) {
        self.arrange(|workspace| workspace.set_edits_story(edits_story && !self.is_embed));
    }

    /// Pauses and opens the editor, or closes it.
    pub fn toggle_story_editor(&self) {
        let opens = !self.workspace.get_untracked().edits_story();
        self.state::<StoryEditor>().wants_focus.set(opens);
        self.set_edits_story(opens);
        if opens {
            self.arrange(|workspace| workspace.fold = Fold::Open);
            self.pause();
        }
    }
}
