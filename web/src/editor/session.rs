//! The texts of the editor, which outlive its panel, and their way into the run.

use std::cell::RefCell;
use std::sync::Arc;

use raft_sim_scenario::Scenario;

use crate::editor::{Draft, Missed, has_comments};
use crate::host;
use crate::host::versions::Versions;
use crate::state::page::Page;
use crate::state::playback::{BranchEdit, Edit};
use crate::state::workspace::TEXT;
use crate::state::workspace::side_panel::scroll_to_top;

/// The id of the text field.
pub(super) const FIELD: &str = "editor-text";

/// The texts of the editor. They stay while the panel is closed.
pub(super) struct EditorTexts {
    /// The typed texts in the storage. Each tab has its own run, so none follows the text of another tab.
    pub stored: Versions,
    /// The text in the editor.
    pub draft: RefCell<Option<Draft>>,
    /// The original text of the last opened run, with its comments.
    opened_text: RefCell<Option<String>>,
}

impl Default for EditorTexts {
    fn default() -> Self {
        EditorTexts { stored: Versions::new("draft"), draft: RefCell::default(), opened_text: RefCell::default() }
    }
}

impl EditorTexts {
    pub fn draft_of(&self, run: &Arc<Scenario>) -> Draft {
        Draft::of(run, self.opened_text.borrow().as_deref())
    }

    /// Returns true if the text of the draft has changed.
    pub fn follow_run(&self, draft: &mut Draft, run: &Arc<Scenario>) -> bool {
        let has_changed = draft.follow(run, self.opened_text.borrow().as_deref());
        if has_changed {
            self.stored.follow(&draft.text);
        }
        has_changed
    }

    /// Reads or changes the text in the editor, if it has been open.
    pub fn with_draft<T>(&self, act: impl FnOnce(&mut Draft) -> T) -> Option<T> {
        self.draft.borrow_mut().as_mut().map(act)
    }
}

pub(super) fn editor_texts(page: Page) -> &'static EditorTexts {
    page.state()
}

/// Records that a run is opened from a text.
pub fn set_opened_text(page: Page, text: &str) {
    editor_texts(page).opened_text.replace(Some(text.to_owned()));
}

/// Returns true if the run has comments that a link omits.
pub fn run_has_comments(page: Page) -> bool {
    let texts = editor_texts(page);
    let run = page.scenario();

    if let Some(draft) = texts.draft.borrow_mut().as_mut() {
        texts.follow_run(draft, &run);
        let is_about_run = draft.pending_scenario().is_none() && draft.standalone_kind().is_none();
        if is_about_run {
            return has_comments(&draft.text);
        }
    }
    has_comments(&texts.draft_of(&run).text)
}

/// Opens the editor, or closes it.
pub fn toggle(page: Page) {
    if page.shows_panel(TEXT) {
        return page.show_first_tab();
    }

    page.show_panel(TEXT);
    scroll_to_top();
    host::focus_soon(FIELD);
}

/// Keeps the actions that the user has taken while the text had errors: in the text, or else in a branch. Returns the
/// text if it has changed.
pub(super) fn add_missed_actions(page: Page) -> Option<String> {
    let texts = editor_texts(page);
    match texts.with_draft(Draft::add_missed_actions)? {
        Missed::Nothing => None,
        Missed::Added => {
            let text = texts.with_draft(|draft| draft.text.clone())?;
            texts.stored.write(&text);
            Some(text)
        }
        Missed::DoNotFit => {
            page.apply(Edit::Branch(BranchEdit::Copy));
            None
        }
    }
}

/// Gives the run the scenario of the draft.
pub(super) fn run_draft(page: Page) {
    let texts = editor_texts(page);
    if let Some(typed) = texts.with_draft(|draft| draft.typed_scenario()).flatten()
        && page.apply(Edit::Type(Box::new(typed)))
    {
        texts.with_draft(Draft::mark_as_run);
    }
}
