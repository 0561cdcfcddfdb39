//! The cards about the code of other tabs, and the replacement of the code in the editor.

use leptos::prelude::*;

use super::stored::StoredCode;
use super::{script, text as texts};
use crate::dom::flow::When;
use crate::dom::version_cards::VersionCards;
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js};
use crate::host::{self, storage};
use crate::signal::{SetIfNew as _, react};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The id of the editor.
const FIELD: &str = "program-code";

/// Replaces the code by an unrelated one; `None` stands for the template. The old code stays among the versions.
pub fn begin_code(page: Page, code: Option<String>) {
    page.state::<StoredCode>().is_replaced.set(true);
    script::replace(page, code);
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
