//! The user's choice of the language and the theme.

use leptos::prelude::*;

use super::presentation_view;
use crate::dom::browser;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::widgets::{CloseButton, NotLoaded};
use crate::host::{self, scheduler, storage};
use crate::state::page::{Page, use_page};
use crate::text::language_choice::{self, LANGUAGES};

/// The time that a change of the language gets to rebuild the views, before its field takes the focus again.
const REFOCUS_MILLIS: u64 = 300;

/// The fields for the language and the theme.
#[component]
pub fn Preferences() -> impl IntoView {
    view! {
        <div class="tastes">
            <LanguageChoice />
            <ThemeChoice />
            <MissingTranslations />
        </div>
    }
}

/// The choice of the page's language. Each language has its own name for itself, so that a user finds it on a page
/// in a foreign language.
#[component]
fn LanguageChoice() -> impl IntoView {
    let page = use_page();
    let current = language_choice::tag();
    let options = LANGUAGES.map(|(tag, name)| {
        view! {
            <option value=tag lang=tag selected=tag == current>
                {name}
            </option>
        }
    });

    let pick = move |event| {
        let tag = event_target_value(&event);
        overrule_url("language", &tag);
        switch_language(page, tag);
        // Another language rebuilds all views, so this field loses the focus.
        scheduler::later(REFOCUS_MILLIS, || host::focus("language"));
    };

    view! {
        <Labelled name="Language">
            <select id="language" on:change=pick>
                {options.collect_view()}
            </select>
        </Labelled>
    }
}

/// Lets a choice outlast a reload, although the URL's query names another one. `boot.js` reads it.
fn overrule_url(preference: &str, value: &str) {
    storage::store_in_tab(preference, value);
}

/// Changes the language of the page. The typed text and the run stay.
fn switch_language(page: Page, tag: String) {
    leptos::task::spawn_local(async move {
        language_choice::choose(&tag).await;
        rebuild_views(page);
    });
}

fn rebuild_views(page: Page) {
    page.language.update(|count| *count += 1);
    scheduler::soon(move || page.repaint());
}

/// The error if a file with translations did not load.
#[component]
fn MissingTranslations() -> impl IntoView {
    let page = use_page();
    language_choice::missing()
        .map(|(tag, file)| view! { <NotLoaded file again=move || switch_language(page, tag.clone()) /> })
}

/// The notice that a file with translations did not load.
#[component]
pub fn LanguageNotice() -> impl IntoView {
    let page = use_page();
    let close = move || {
        language_choice::forget_missing();
        rebuild_views(page);
    };

    view! {
        <div class="notice">
            <MissingTranslations />
            <CloseButton name="Dismiss" close />
        </div>
    }
}

/// The colour themes and sizes; `boot.js` and `styles/tokens.css` use the same names.
const THEMES: [(&str, &str); 4] = [
    (SYSTEM, "same as the system"),
    ("light", "light"),
    ("dark", "dark"),
    ("projector", "projector: thick lines, large text"),
];
const SYSTEM: &str = "system";

/// The choice of the theme.
#[component]
fn ThemeChoice() -> impl IntoView {
    let page = use_page();
    let current = browser::root().get_attribute("data-theme").unwrap_or(SYSTEM.into());
    let options = THEMES.map(|(value, name)| view! { <Choice value name is_chosen=value == current /> });

    let pick = move |event| {
        let name = event_target_value(&event);
        browser::set_or_remove(&browser::root(), "data-theme", (name != SYSTEM).then_some(&name));
        storage::store("theme", &name);
        overrule_url("theme", &name);
        presentation_view::keep_theme(page);
        page.measure_window();
        scheduler::soon(move || page.repaint());
    };

    view! {
        <Labelled name="Theme">
            <select id="theme" on:change=pick>
                {options.collect_view()}
            </select>
        </Labelled>
    }
}
