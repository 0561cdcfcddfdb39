//! The two offers that the page makes without a request: the last run of the previous visit, and a new version.

use js_sys::Function;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::Event;

use super::autosave::chapter_of;
use super::last_run::{self, describe_link};
use super::text as texts;
use crate::dom::events::on_window;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js};
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// True while a notice offers a new version of the page.
#[derive(Default)]
struct HasUpdate(RwSignal<bool>);

/// Announces new versions of the page, and withdraws the offer to continue at the visitor's first other action.
pub fn follow(page: Page) {
    if untrack(|| last_run::offered(page)).is_some() {
        for action in ["click", "keydown", "drop", "hashchange"] {
            on_window(action, move |event| withdraw(page, &event));
        }
    }

    let offer_update = move || {
        if update_function().is_some() {
            page.state::<HasUpdate>().0.set(true);
        }
    };
    on_window("raft-update", move |_| offer_update());
    offer_update();
}

/// Removes the offer to continue, because the visitor does something else.
fn withdraw(page: Page, event: &Event) {
    // These keys can be the visitor's way to the offer.
    let is_tab_or_modifier =
        event.type_() == "keydown" && ["Tab", "Shift", "Alt", "Control", "Meta"].contains(&&*browser::key(event));
    let is_in_offer = |target| browser::closest(&target, ".resume").is_some();
    if is_tab_or_modifier || browser::target(event).is_some_and(is_in_offer) {
        return;
    }

    last_run::withdraw(page);
}

/// Returns the function that loads the new version. `offline.js` has defined it.
fn update_function() -> Option<Function> {
    js::function(&browser::window(), "raftUpdate")
}

/// The button that continues the last run or chapter. It lies over the home page's links, so it moves none of them.
#[component]
pub fn ContinueButton() -> impl IntoView {
    let page = use_page();

    let button = move || {
        let link = last_run::offered(page)?;
        let class = if chapter_of(&link).is_some() { "resume of-chapter" } else { "resume" };
        let description = t(describe_link(&link));
        Some(view! {
            <button class=class title=t(texts::OFFER_TO_CONTINUE) on:click=move |_| last_run::take_offer(page)>
                <b>{t(texts::CONTINUE)}</b>
                " "
                <span>{description}</span>
            </button>
        })
    };

    view! { <Anew view=button /> }
}

/// The notice that offers a new version of the page, if there is one.
#[component]
pub fn UpdateNotice() -> impl IntoView {
    let page = use_page();
    let has_update = page.state::<HasUpdate>().0;

    let close = move || has_update.set(false);
    let reload = move |_| {
        close();
        page.pause();
        page.dispatch(Task::LeavePlace);
        if let Some(update) = update_function() {
            let _ = update.call0(&JsValue::NULL);
        }
    };

    view! {
        <When holds=move || has_update.get()>
            <div class="notice calm offer" role="status">
                <b>{t(texts::NEW_VERSION)}</b>
                <CloseButton name="Dismiss" close />
                <p>{t(texts::STAYS)}</p>
                <button on:click=reload>{t(texts::RELOAD)}</button>
            </div>
        </When>
    }
}
