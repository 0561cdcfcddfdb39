//! The two offers that the page makes without a request: earlier work, and a new version.

use js_sys::Function;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::events::on_window;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js};
use crate::state::learning::course::Course;
use crate::state::learning::{chapter_link, lesson_text};
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::recent::offer::{self, Offer};
use crate::text::language::t;
use crate::text::language_choice;

/// True while a notice offers a new version of the page.
#[derive(Default)]
struct HasUpdate(RwSignal<bool>);

/// Announces new versions of the page.
pub fn follow(page: Page) {
    let offer_update = move || {
        if update_function().is_some() {
            page.state::<HasUpdate>().0.set(true);
        }
    };
    on_window("raft-update", move |_| offer_update());
    offer_update();
}

/// Returns a time in milliseconds since 1970 as a date, in the language of the page.
pub(super) fn date_of(unix_millis: u64) -> String {
    let date = js_sys::Date::new(&JsValue::from_f64(unix_millis as f64));
    date.to_locale_string(&language_choice::tag(), &JsValue::UNDEFINED).as_string().unwrap_or_default()
}

/// Returns the function that loads the new version. `offline.js` has defined it.
fn update_function() -> Option<Function> {
    js::function(&browser::window(), "raftUpdate")
}

/// The button that continues the newest work, or the course. It lies over the home page's links, so it moves none of
/// them.
#[component]
pub fn ContinueButton() -> impl IntoView {
    let page = use_page();

    let button = move || {
        let (class, description) = match offer::offered(page)? {
            Offer::Record(record) => ("resume", Text::from(texts::name_of(&record))),
            Offer::Chapter(route) => {
                ("resume of-chapter", lesson_text::title(&Course::first(), chapter_link::number_of(&route)?))
            }
        };
        Some(view! {
            <button class=class title=t(texts::OFFER_TO_CONTINUE) on:click=move |_| offer::take(page)>
                <b>{t(texts::CONTINUE)}</b>
                " "
                <span>{t(description)}</span>
            </button>
        })
    };

    view! { <Anew view=button /> }
}

/// The line that offers the earlier work on the open document.
#[component]
pub fn WorkNotice() -> impl IntoView {
    let page = use_page();
    let is_home = Memo::new(move |_| page.layout.get() == Layout::Start);

    let line = move || {
        let Some(Offer::Record(record)) = offer::offered(page).filter(|_| !is_home.get()) else { return None };
        Some(view! {
            <div class="notice calm earlier-work" role="status">
                <p>
                    <b>{t(texts::HAS_WORKED)}</b>
                    " "
                    <span>{date_of(record.at)}</span>
                </p>
                <button class="primary" on:click=move |_| offer::take(page)>
                    {t(texts::RESUME_WORK)}
                </button>
                <CloseButton name="Dismiss" close=move || offer::withdraw(page) />
            </div>
        })
    };

    view! { <Anew view=line /> }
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
