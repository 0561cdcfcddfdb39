//! The code in the storage of the browser. The editor follows the changes of another tab, and says so.
//!
//! The editor reports each new code in the same way, whether the user has typed it or the page has put it there.
//! [`StoredCode::awaits_editor`] tells the code of another tab from the user's own changes.

use leptos::prelude::*;

use super::{script, text as texts};
use crate::dom::flow::When;
use crate::dom::version_cards::VersionCards;
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js};
use crate::host::versions::Versions;
use crate::host::{self, storage};
use crate::signal::{SetIfNew as _, react};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The id of the editor.
const FIELD: &str = "program-code";

/// The stored code, and what the editor shows of it.
struct StoredCode {
    versions: Versions,
    /// The code that the editor has reported last.
    shown: RwSignal<Option<String>>,
    /// True while the editor is closed, or has not reported a code that it was given.
    awaits_editor: RwSignal<bool>,
    /// The code of this tab before it followed another tab.
    own_code: RwSignal<Option<String>>,
    /// True from [`begin_code`] until the editor reports the new code.
    is_replaced: RwSignal<bool>,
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

/// Replaces the code by an unrelated one; `None` stands for the template. The old code stays among the versions.
pub fn begin_code(page: Page, code: Option<String>) {
    page.state::<StoredCode>().is_replaced.set(true);
    script::replace(page, code);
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

/// Puts the changes of other tabs into the editor while the current owner exists.
fn follow_other_tabs(page: Page) {
    let &StoredCode { versions, shown, awaits_editor, own_code, .. } = page.state();
    on_cleanup(move || awaits_editor.set(true));

    // A hidden tab follows later: each change would end its tests, and play its run again.
    let is_hidden_now = || js::get(&browser::document(), "hidden").is_truthy();
    let is_tab_hidden = RwSignal::new(is_hidden_now());
    storage::watch(move || is_tab_hidden.set_if_new(is_hidden_now()));

    react(move || {
        let newer_code = versions.successor();
        let is_waiting = awaits_editor.get();
        let is_hidden = is_tab_hidden.get();
        if is_waiting || is_hidden {
            return;
        }
        let Some(code) = newer_code else { return };

        // After several changes, `own_code` still has the code from before the first one.
        own_code.set_if_new(own_code.get_untracked().or(shown.get_untracked()));
        versions.edit(&code);
        awaits_editor.set(true);
        untrack(|| script::replace(page, Some(code)));
    });
}

/// The cards about the code of other tabs. While they exist, the editor follows these tabs.
#[component]
pub fn StoredCodeCards() -> impl IntoView {
    let page = use_page();
    let &StoredCode { versions, shown, own_code, .. } = page.state();
    follow_other_tabs(page);

    let show = move |code: &str| script::replace(page, Some(code.to_owned()));
    let close = move || {
        own_code.set(None);
        host::focus(FIELD);
    };
    let restore_own_code = move |_| {
        if let Some(code) = own_code.get_untracked() {
            versions.add(&code);
            show(&code);
        }
        close();
    };

    view! {
        <div class="versions">
            <VersionCards versions about=texts::STORED field=FIELD shown=move || shown.get().unwrap_or_default() show />
            <When holds=move || own_code.with(Option::is_some)>
                <div class="editor-card" role="status">
                    <p>{t(texts::FOLLOWS)}</p>
                    <button on:click=restore_own_code>{t(texts::EARLIER)}</button>
                    <CloseButton name="Dismiss" close />
                </div>
            </When>
        </div>
    }
}
