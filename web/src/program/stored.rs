//! The code in the storage of the browser. The editor follows the changes of another tab, and says so.

use leptos::prelude::{on_cleanup, untrack};

use super::text as says;
use crate::dom::element::{El, html, react};
use crate::dom::signal::RwSignal;
use crate::dom::versions::Versions;
use crate::dom::widgets::{close_button, text_button};
use crate::dom::{browser, js, storage};

/// The id of the editor.
const FIELD: &str = "program-code";

#[derive(Clone, Copy)]
struct Stored {
    versions: Versions,
    /// The code that the editor has reported last.
    shown: RwSignal<Option<String>>,
    /// True while the editor is closed, or has not reported a code that it was given.
    waits: RwSignal<bool>,
    /// The code of this tab before it followed another tab.
    earlier: RwSignal<Option<String>>,
}

thread_local! {
    static STORED: Stored = Stored {
        versions: Versions::new("program"),
        shown: RwSignal::lasting(None),
        waits: RwSignal::lasting(true),
        earlier: RwSignal::lasting(None),
    };
}

fn stored() -> Stored {
    STORED.with(|stored| *stored)
}

/// Returns the code with which the editor starts; `None` for the template.
pub fn first() -> Option<String> {
    let Stored { versions, shown, .. } = stored();
    // The editor keeps its code while the panel is closed.
    shown.get_untracked().or_else(|| {
        let code = versions.latest()?;
        versions.edit(&code);
        Some(code).filter(|code| !code.trim().is_empty())
    })
}

/// Takes the code that the editor reports: once when it opens, and after each change.
pub fn report(code: &str, is_change: bool) {
    let Stored { versions, shown, waits, earlier } = stored();
    if is_change {
        versions.write(code);
        if !waits.get_untracked() {
            earlier.set_if_new(None);
        }
    }
    shown.set(Some(code.to_owned()));
    waits.set_if_new(false);
}

/// Returns the cards about the code of other tabs, and follows these tabs. `replace` gives the editor another code.
pub fn cards(replace: fn(Option<String>)) -> El {
    let Stored { versions, shown, waits, earlier } = stored();
    let show = move |code: &str| replace(Some(code.to_owned()));
    let cards = versions.cards(says::STORED, FIELD, move || shown.get().unwrap_or_default(), show);
    on_cleanup(move || waits.set(true));
    // A hidden tab follows later: each change would end its tests, and play its run again.
    let is_hidden = || js::get(&browser::document(), "hidden").is_truthy();
    let hidden = RwSignal::new(is_hidden());
    storage::watch(move || hidden.set_if_new(is_hidden()));
    react(Box::new(move || {
        if let (Some(code), false, false) = (versions.successor(), waits.get(), hidden.get()) {
            earlier.set_if_new(earlier.get_untracked().or(shown.get_untracked()));
            versions.edit(&code);
            waits.set(true);
            untrack(|| show(&code));
        }
    }));
    let close = move || {
        earlier.set(None);
        browser::focus(FIELD);
    };
    let back = move || {
        if let Some(code) = earlier.get_untracked() {
            versions.add(&code);
            show(&code);
        }
        close();
    };
    let followed = move || {
        let card = html("div").class("editor-card").attr("role", "status").child(html("p").text(says::FOLLOWS));
        card.child(text_button(says::EARLIER, back)).child(close_button("Dismiss", close))
    };
    cards.when(move || earlier.with(Option::is_some), followed)
}
