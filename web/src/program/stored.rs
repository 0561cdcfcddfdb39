//! The code in the storage of the browser. The editor follows the changes of another tab, and says so.
//!
//! The editor reports each new code in the same way, whether the user has typed it or the page has put it there.
//! [`StoredCode::awaits_editor`] tells the code of another tab from the user's own changes.

use crate::host::versions::Versions;
use crate::signal::*;
use crate::state::page::Page;

/// The stored code, and what the editor shows of it.
pub(super) struct StoredCode {
    pub versions: Versions,
    /// The code that the editor has reported last.
    pub shown: RwSignal<Option<String>>,
    /// True while the editor is closed, or has not reported a code that it was given.
    pub awaits_editor: RwSignal<bool>,
    /// The code of this tab before it followed another tab.
    pub own_code: RwSignal<Option<String>>,
    /// True from [`begin_code`] until the editor reports the new code.
    pub is_replaced: RwSignal<bool>,
}

impl Default for StoredCode {
    fn default() -> Self {
        StoredCode {
            versions: Versions::new("program"),
            shown: RwSignal::new(None),
            awaits_editor: RwSignal::new(true),
            own_code: RwSignal::new(None),
            is_replaced: RwSignal::new(false),
        }
    }
}

/// Returns the code with which the editor starts; `None` for the template.
pub fn initial_code(page: Page) -> Option<String> {
    let &StoredCode { versions, shown, .. } = page.state();

    // The editor keeps its code while the panel is closed.
    if let Some(code) = shown.get_untracked() {
        return Some(code);
    }

    let code = versions.latest()?;
    versions.edit(&code);
    if code.trim().is_empty() { None } else { Some(code) }
}

/// Stores a changed code. Call it before [`set_shown`], which clears `awaits_editor`.
pub fn save(page: Page, code: &str) {
    let &StoredCode { versions, awaits_editor, own_code, is_replaced, .. } = page.state();
    if is_replaced.get_untracked() {
        is_replaced.set(false);
        versions.add(code);
    } else {
        versions.write(code);
    }

    // A user who edits the other tab's code has accepted it.
    if !awaits_editor.get_untracked() {
        own_code.set_if_new(None);
    }
}

/// Stores the code of the editor if it is the unedited template, because a reload and a saved run need their program.
pub fn keep_template(page: Page) {
    let &StoredCode { versions, shown, .. } = page.state();
    let has_stored_code = versions.latest().is_some_and(|code| !code.trim().is_empty());
    if !has_stored_code && let Some(template) = shown.get_untracked() {
        versions.write(&template);
    }
}

/// Records the code that the editor has reported.
pub fn set_shown(page: Page, code: &str) {
    let &StoredCode { shown, awaits_editor, .. } = page.state();
    shown.set(Some(code.to_owned()));
    awaits_editor.set_if_new(false);
}
