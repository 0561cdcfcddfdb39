//! The terms of the glossary in a caption, and the card with the definition of one.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, FocusEvent, KeyboardEvent};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::Protocol;

use super::place_link::PlaceLink;
use crate::dom::flow::Anew;
use crate::dom::loading::split_points;
use crate::dom::signal::{SetIfNew as _, WithSome as _};
use crate::dom::widgets::{CloseButton, OuterLink};
use crate::dom::{browser, js};
use crate::state::app_state::{Page, use_page};
use crate::state::course::Course;
use crate::state::open_lesson::OpenLesson;
use crate::text::glossary::{self, DEFINITIONS, TermMark};
use crate::text::language::{in_language, t};

/// The id of the card.
const CARD: &str = "definition";

/// The term whose definition is open.
type OpenTerm = RwSignal<Option<usize>>;

split_points! {
    /// The card of a term, and with it all definitions.
    static DETAILS: GlossaryCards in Details {
        card: fn(usize, OpenTerm) -> AnyView = |term, open| view! { <DefinitionCard term open /> }.into_any();
    }
}

/// Returns the terms of a caption whose definitions give no answer away, and subscribes to what decides that.
pub fn marks_in(page: Page, said: &str) -> Vec<TermMark> {
    // The definitions are those of Raft.
    if said.is_empty() || page.embed_options.exam || page.scenario().protocol != Protocol::Raft {
        return Vec::new();
    }
    // This also subscribes to the lesson's question, so it comes before the return.
    let passed = page.lesson.with_some(OpenLesson::passed_chapters);
    page.halt.track();
    if page.read(|playback| page.has_open_question(playback)) {
        return Vec::new();
    }
    let course = Course::first();
    glossary::marks(said, in_language, &|word| passed.is_none_or(|count| course.is_among_first(word.chapter, count)))
}

/// Opens the term that a click, Enter or Space has hit, if there is one.
pub fn open_term(page: Page, open: OpenTerm, event: &Event) {
    let is_press = event.type_() == "click" || matches!(browser::key(event).as_str(), "Enter" | " ");
    let word = browser::target(event).and_then(|target| browser::closest(&target, "[data-term]"));
    if is_press && let Some(term) = word.and_then(|word| word.get_attribute("data-term")?.parse().ok()) {
        event.prevent_default();
        event.stop_propagation();
        // "Play all" would take the caption away.
        if page.playing.get_untracked() {
            page.pause();
        }
        open.set(Some(term));
    }
}

/// The card of the open term, once it has loaded.
#[component]
pub fn OpenDefinition(open: OpenTerm) -> impl IntoView {
    let card = move || open.get().map(|term| DETAILS.view(move |cards| (cards.card)(term, open)));
    view! { <Anew view=card /> }
}

/// A definition. It takes the focus, and closes when it loses it.
#[component]
fn DefinitionCard(term: usize, open: OpenTerm) -> impl IntoView {
    let definition = &DEFINITIONS[term];
    let close = move || {
        open.set_if_new(None);
        browser::find(&format!(".sentence [data-term='{term}']")).iter().for_each(browser::focus_on);
    };
    let escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            close();
        }
    };
    let leave = move |event: FocusEvent| {
        let next = js::get(&event, "relatedTarget").dyn_into::<Element>();
        if !next.is_ok_and(|next| browser::closest(&next, ".definition").is_some()) {
            open.set_if_new(None);
        }
    };
    browser::focus_soon(CARD);
    view! {
        <div
            id=CARD
            class="definition"
            role="dialog"
            tabindex="-1"
            aria-live="off"
            aria-label=t(definition.title)
            aria-describedby="definition-text"
            on:keydown=escape
            on:focusout=leave
        >
            <dfn>{t(definition.title)}</dfn>
            <div id="definition-text">{t(definition.means)}</div>
            <div class="definition-foot">
                <span>{t(definition.source.words())}</span>
                <StoryLink story=definition.story />
            </div>
            <CloseButton name="Close" close />
        </div>
    }
}

/// The link to the story of a term, unless that is open. An embed keeps its own run.
#[component]
fn StoryLink(story: &'static str) -> impl IntoView {
    let page = use_page();
    let route = Route { back: untrack(|| page.activity()).way_back(), ..Place::Demo(story.into()).into() };
    let words = t("See it in a story");
    if page.library_scenario.get_untracked() == Some(story) {
        None
    } else if page.is_embed {
        let href = format!("{}{route}", browser::published());
        page.embed_options.links.then(|| view! { <OuterLink href>{words}</OuterLink> }.into_any())
    } else {
        Some(
            view! {
                <PlaceLink route class="term-story">
                    {words}
                </PlaceLink>
            }
            .into_any(),
        )
    }
}
