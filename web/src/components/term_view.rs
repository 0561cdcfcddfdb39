//! The terms of the glossary in a caption, and the card with the definition of one.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, FocusEvent, KeyboardEvent};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::Protocol;

use super::place_link::PlaceLink;
use crate::components::reference_view::with_references;
use crate::dom::flow::Anew;
use crate::dom::widgets::{CloseButton, OuterLink};
use crate::dom::{browser, js};
use crate::host;
use crate::host::loading::split_points;
use crate::signal::{SetIfNew as _, WithSome as _};
use crate::state::learning::course::Course;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::page::{Page, use_page};
use crate::text::glossary::{self, DEFINITIONS, TermMark, Word};
use crate::text::language::{in_language, t};

/// The id of the card.
const CARD_ID: &str = "definition";

/// The index in [`DEFINITIONS`] of the term whose definition is open.
type OpenTerm = RwSignal<Option<usize>>;

split_points! {
    /// The card of a term, and with it all definitions.
    static DETAILS: GlossaryCards in Details {
        card: fn(usize, OpenTerm) -> AnyView = |term, open| view! { <DefinitionCard term open /> }.into_any();
    }
}

/// Returns the terms of a caption whose definitions give no answer away, and subscribes to what decides that.
pub fn marks_in(page: Page, caption: &str) -> Vec<TermMark> {
    // The definitions are those of Raft.
    if caption.is_empty() || page.embed_options.exam || page.scenario().protocol != Protocol::Raft {
        return Vec::new();
    }

    // This also subscribes to the lesson's question, so it comes before the return.
    let passed_chapters = page.lesson.with_some(OpenLesson::passed_chapters);
    page.halt.track();
    if page.read(|playback| page.has_open_question(playback)) {
        return Vec::new();
    }

    // In a chapter, a term is marked only if the course has taught it. Elsewhere, `passed_chapters` is `None`.
    let course = Course::first();
    let is_taught = |word: &Word| passed_chapters.is_none_or(|count| course.is_among_first(word.chapter, count));
    glossary::marks(caption, in_language, &is_taught)
}

/// Opens the term that a click, Enter or Space has hit, if there is one.
pub fn open_term(page: Page, open: OpenTerm, event: &Event) {
    let is_press = event.type_() == "click" || matches!(browser::key(event).as_str(), "Enter" | " ");
    if is_press && let Some(term) = term_at_target(event) {
        event.prevent_default();
        event.stop_propagation();

        // Pause, because playing on would replace the caption and close the definition.
        if page.playing.get_untracked() {
            page.pause();
        }
        open.set(Some(term));
    }
}

fn term_at_target(event: &Event) -> Option<usize> {
    let word = browser::closest(&browser::target(event)?, "[data-term]")?;
    word.get_attribute("data-term")?.parse().ok()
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
        if let Some(word) = browser::find(&format!(".sentence [data-term='{term}']")) {
            browser::focus_on(&word);
        }
    };
    let close_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            close();
        }
    };
    let close_on_focus_loss = move |event: FocusEvent| {
        let next = js::get(&event, "relatedTarget").dyn_into::<Element>();
        let stays_in_card = next.is_ok_and(|next| browser::closest(&next, ".definition").is_some());
        if !stays_in_card {
            open.set_if_new(None);
        }
    };

    host::focus_soon(CARD_ID);

    view! {
        <div
            id=CARD_ID
            class="definition"
            role="dialog"
            tabindex="-1"
            aria-live="off"
            aria-label=t(definition.title)
            aria-describedby="definition-text"
            on:keydown=close_on_escape
            on:focusout=close_on_focus_loss
        >
            <dfn>{t(definition.title)}</dfn>
            <div id="definition-text">{t(definition.means)}</div>
            <div class="definition-foot">
                <span>{with_references(t(definition.source.words()))}</span>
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
    if page.library_scenario.get_untracked() == Some(story) {
        return None;
    }

    let route = Route { back: untrack(|| page.activity()).way_back(), ..Place::Demo(story.into()).into() };
    let label = t("See it in a story");
    if page.is_embed {
        let href = format!("{}{route}", host::published());
        return page.embed_options.links.then(|| view! { <OuterLink href>{label}</OuterLink> }.into_any());
    }

    let link = view! {
        <PlaceLink route class="term-story">
            {label}
        </PlaceLink>
    };
    Some(link.into_any())
}
