//! The code in the storage of the browser. The editor follows the changes of another tab, and says so.

use leptos::prelude::*;

use super::{script, text as texts};
use crate::dom::flow::When;
use crate::dom::signal::{SetIfNew as _, react};
use crate::dom::versions::{VersionCards, Versions};
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js, storage};
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

/// The id of the editor.
const FIELD: &str = "program-code";

/// The stored code, and what the editor shows of it.
struct StoredCode {
    versions: Versions,
    /// The code that the editor has reported last.
    shown: RwSignal<Option<String>>,
    /// True while the editor is closed, or has not reported a code that it was given.
    waits: RwSignal<bool>,
    /// The code of this tab before it followed another tab.
    earlier: RwSignal<Option<String>>,
}

impl Default for StoredCode {
    fn default() -> Self {
        StoredCode {
            versions: Versions::new("program"),
            shown: RwSignal::new(None),
            waits: RwSignal::new(true),
            earlier: RwSignal::new(None),
        }
    }
}

/// Returns the code with which the editor starts; `None` for the template.
pub fn first(page: Page) -> Option<String> {
    let &StoredCode { versions, shown, .. } = page.state();
    // The editor keeps its code while the panel is closed.
    shown.get_untracked().or_else(|| {
        let code = versions.latest()?;
        versions.edit(&code);
        Some(code).filter(|code| !code.trim().is_empty())
    })
}

/// Takes the code that the editor reports: once when it opens, and after each change.
pub fn report(page: Page, code: &str, is_change: bool) {
    let &StoredCode { versions, shown, waits, earlier } = page.state();
    if is_change {
        versions.write(code);
        if !waits.get_untracked() {
            earlier.set_if_new(None);
        }
    }
    shown.set(Some(code.to_owned()));
    waits.set_if_new(false);
}

/// The cards about the code of other tabs. While they exist, the editor follows these tabs.
#[component]
pub fn StoredCodeCards() -> impl IntoView {
    let page = use_page();
    let &StoredCode { versions, shown, waits, earlier } = page.state();
    let show = move |code: &str| script::replace(page, Some(code.to_owned()));
    on_cleanup(move || waits.set(true));
    // A hidden tab follows later: each change would end its tests, and play its run again.
    let is_hidden = || js::get(&browser::document(), "hidden").is_truthy();
    let hidden = RwSignal::new(is_hidden());
    storage::watch(move || hidden.set_if_new(is_hidden()));
    react(move || {
        if let (Some(code), false, false) = (versions.successor(), waits.get(), hidden.get()) {
            earlier.set_if_new(earlier.get_untracked().or(shown.get_untracked()));
            versions.edit(&code);
            waits.set(true);
            untrack(|| show(&code));
        }
    });
    let close = move || {
        earlier.set(None);
        browser::focus(FIELD);
    };
    let back = move |_| {
        if let Some(code) = earlier.get_untracked() {
            versions.add(&code);
            show(&code);
        }
        close();
    };
    view! {
        <div class="versions">
            <VersionCards versions about=texts::STORED field=FIELD shown=move || shown.get().unwrap_or_default() show />
            <When holds=move || earlier.with(Option::is_some)>
                <div class="editor-card" role="status">
                    <p>{t(texts::FOLLOWS)}</p>
                    <button on:click=back>{t(texts::EARLIER)}</button>
                    <CloseButton name="Dismiss" close />
                </div>
            </When>
        </div>
    }
}
