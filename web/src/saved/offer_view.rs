//! The two offers that the page makes without a request: the last run of the previous visit, and a new version.

use std::cell::Cell;

use js_sys::Function;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::Event;
use raft_sim_engine::share_link::{Source, decode};
use raft_sim_scenario::text::Text;

use super::autosave::{self, chapter_of};
use super::text as texts;
use crate::dom::events::on_window;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js};
use crate::host;
use crate::signal::SetIfNew as _;
use crate::state::learning::course::Course;
use crate::state::learning::{chapter_link, lesson_text};
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::text::common;
use crate::text::language::t;

#[derive(Default)]
struct Offers {
    /// The link of the previous visit's last run, while the home page offers it.
    last_run: RwSignal<Option<String>>,
    /// True while a notice offers a new version of the page.
    has_update: RwSignal<bool>,
    /// True once [`follow`] has added its listeners.
    is_listening: Cell<bool>,
}

/// After the reader's first action, stores the last moment of the visit, and announces new versions of the page.
pub fn follow(page: Page) {
    if page.is_embed || page.state::<Offers>().is_listening.replace(true) {
        return;
    }

    // On a phone, closing the browser only hides the page.
    for event in ["pagehide", "visibilitychange"] {
        on_window(event, move |_| autosave::store(page));
    }

    let offer_update = move || {
        if update_function().is_some() {
            page.state::<Offers>().has_update.set(true);
        }
    };
    on_window("raft-update", move |_| offer_update());
    offer_update();
}

/// Offers a visitor without a link to continue the last run.
pub fn begin(page: Page) {
    if host::fragment().is_empty()
        && let Some(link) = link_to_continue()
    {
        page.state::<Offers>().last_run.set(Some(link));
        for action in ["click", "keydown", "drop", "hashchange"] {
            on_window(action, move |event| withdraw(page, &event));
        }
    }

    follow(page);
}

/// Returns the stored link. For a chapter of the course, returns the reader's latest position.
fn link_to_continue() -> Option<String> {
    let link = autosave::link()?;

    let Some(number) = chapter_of(&link) else { return Some(link) };

    let is_extra_chapter = number > Course::first().chapter_count();
    // The reader may have gone on since the link was stored.
    let latest = chapter_link::reread().unwrap_or_else(chapter_link::next_chapter);
    let link = if is_extra_chapter { link } else { latest.to_string() };
    chapter_of(&link).is_some().then_some(link)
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

    page.state::<Offers>().last_run.set_if_new(None);
}

/// Returns the function that loads the new version. `offline.js` has defined it.
fn update_function() -> Option<Function> {
    js::function(&browser::window(), "raftUpdate")
}

/// The button that continues the last run or chapter. It lies over the home page's links, so it moves none of them.
#[component]
pub fn ContinueButton() -> impl IntoView {
    let page = use_page();
    let last_run = page.state::<Offers>().last_run;

    let button = move || {
        let link = last_run.get()?;
        let class = if chapter_of(&link).is_some() { "resume of-chapter" } else { "resume" };
        let description = t(describe_link(&link));
        let open = move |_| {
            last_run.set(None);
            page.reopen(&link, autosave::extras(&link));
        };
        Some(view! {
            <button class=class title=t(texts::OFFER_TO_CONTINUE) on:click=open>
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
    let has_update = page.state::<Offers>().has_update;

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

fn describe_link(link: &str) -> Text {
    if let Some(number) = chapter_of(link) {
        return lesson_text::title(&Course::first(), number);
    }

    let Ok(link) = decode(link) else { return Text::default() };
    let Source::Scenario(scenario, _) = link.source else { return Text::default() };
    let title = if scenario.title.is_empty() { common::UNTITLED } else { &scenario.title };
    texts::at(title, common::moment(link.view.at.unwrap_or_default()))
}
