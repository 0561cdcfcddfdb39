//! Assembles the library's page. Features cannot import each other, so it gets the saved work and the courses here.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Overlay, Place};
use raft_sim_scenario::MAX_BYTES;

use super::header::{Brand, HelpAndShare};
use super::url;
use crate::components::modal::DialogButton;
use crate::components::place_link::PlaceLink;
use crate::course::contents_view::CourseContents;
use crate::course::list_view::Courses;
use crate::dom::widgets::CloseButton;
use crate::library::text as library_text;
use crate::library::view::LibraryPage;
use crate::saved::view::SavedWork;
use crate::state::page::{Dialog, use_page};
use crate::text::common;
use crate::text::language::t;
use crate::trace;

/// The header and the page.
#[component]
pub fn LibraryParts() -> impl IntoView {
    let page = use_page();
    let log_button = || view! { <DialogButton dialog=Dialog::Trace words=trace::text::OPEN class="primary" /> };

    view! {
        <header class="top">
            <Brand />
            <span class="place-name">{t(library_text::TITLE)}</span>
            <span class="space" />
            <HelpAndShare />
            <CloseButton name="Close the library" close=move || page.close_library() />
        </header>
        <LibraryPage
            saved_work=|| view! { <SavedWorkSection /> }
            log_button
            courses=|| view! { <Courses /> }
            contents=|| view! { <CourseContents /> }
        />
    }
}

/// The saved runs, and the other ways to a run.
#[component]
fn SavedWorkSection() -> impl IntoView {
    view! {
        <div class="your-runs">
            <SavedWork can_save=false />
        </div>
        <div class="your-runs">
            <div class="with">
                <PlaceLink route=Place::Board(String::new()).into() class="button">
                    {t("Draw on the whiteboard")}
                </PlaceLink>
                <PlaceLink route=Overlay::PossibleLogs(common::SAMPLE_LOGS.into()).into() class="button">
                    {t(common::POSSIBLE_LOGS)}
                </PlaceLink>
            </div>
            <ScenarioPasteField />
        </div>
    }
}

/// The scenario that the empty field shows.
const EXAMPLE: &str = "raft 1\nat 500ms crash leader";

/// A field for a scenario or a link.
#[component]
fn ScenarioPasteField() -> impl IntoView {
    let page = use_page();
    let text = RwSignal::new(String::new());

    view! {
        <div class="field">
            <h3 id="paste-label">{t("Or paste a scenario or a link")}</h3>
            <textarea
                id="paste"
                rows="5"
                spellcheck="false"
                aria-labelledby="paste-label"
                maxlength=MAX_BYTES.to_string()
                placeholder=t(EXAMPLE)
                on:input=move |event| text.set(event_target_value(&event))
            />
            <div class="with">
                <button
                    class="primary"
                    disabled=move || text.with(|text| text.trim().is_empty())
                    on:click=move |_| _ = url::open_given(page, &text.get_untracked())
                >
                    {t("Open")}
                </button>
            </div>
        </div>
    }
}
