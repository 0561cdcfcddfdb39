//! The search field with its results. It costs a first visit only an empty field: the index is built for the first
//! word.

use std::cell::RefCell;

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{DataTransfer, Event, HtmlElement};
use raft_library::answers::answers;
use raft_library::search::Library;
use raft_sim_engine::share_link::route::Place;

use super::chunks::TOOLS;
use super::left_place::{self, Exit};
use super::search::{Offer, Opens, offers, speed_offer};
use super::search_text as texts;
use crate::dom::flow::{Anew, When};
use crate::dom::log_advice::LogAdvice;
use crate::dom::{browser, js};
use crate::host::scheduler;
use crate::signal::react;
use crate::state::learning::answer_link;
use crate::state::page::tasks::Task;
use crate::state::page::{Dialog, Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::run::own_cluster;
use crate::state::workspace::PROGRAM;
use crate::text::language::{in_language, t, verbatim};

/// The question of the reader, and the offers of the page.
#[derive(Clone, PartialEq, Eq, Default)]
pub(crate) struct Inquiry {
    text: String,
    offers: Vec<Offer>,
    /// The index of the chosen row. The field keeps the focus.
    chosen: usize,
    is_open: bool,
}

/// The library with its titles in the page's language, and the value of `Page::language` for which it was built.
#[derive(Default)]
struct TranslatedLibrary(RefCell<Option<(u32, Library)>>);

/// The field for questions, lines of logs and links. Its results appear below it, over the page.
#[component]
pub fn SearchField(
    id: &'static str,
    /// The text in the empty field without the focus.
    resting: &'static str,
    /// The text with which the field starts.
    #[prop(optional)]
    query: String,
) -> impl IntoView {
    let page = use_page();
    let inquiry = RwSignal::new(Inquiry::default());
    let input = NodeRef::<html::Input>::new();
    let has_rows = move || inquiry.with(|inquiry| inquiry.is_open && !inquiry.offers.is_empty());
    let has_query = move || inquiry.with(|inquiry| inquiry.is_open && !inquiry.text.is_empty());

    if !query.is_empty() {
        // The field takes a text only once it exists.
        scheduler::soon(move || search(page, inquiry, query));
    }

    react(move || {
        // Setting the same value again would disturb an input method.
        inquiry.with(|inquiry| {
            if let Some(input) = input.get_untracked().filter(|input| input.value() != inquiry.text) {
                input.set_value(&inquiry.text)
            }
        });
    });

    view! {
        <div class="question" role="search">
            <input
                node_ref=input
                type="search"
                id=id
                role="combobox"
                autocomplete="off"
                aria-label=t(texts::FIELD)
                aria-autocomplete="list"
                aria-controls=list_id(id)
                aria-expanded=move || has_rows().to_string()
                aria-activedescendant=move || has_rows().then(|| inquiry.with(|inquiry| row_id(id, inquiry.chosen)))
                placeholder=move || t(if inquiry.with(|inquiry| inquiry.is_open) { texts::FIELD } else { resting })
                on:input=move |event| search(page, inquiry, event_target_value(&event))
                on:paste=move |event| paste(page, inquiry, &event)
                on:keydown=move |event| handle_key(page, inquiry, &event)
                on:focus=move |_| inquiry.update(|inquiry| inquiry.is_open = true)
                on:blur=move |_| inquiry.update(|inquiry| inquiry.is_open = false)
            />
            <When holds=has_query>{TOOLS.view(move |tools| (tools.results)(inquiry, id))}</When>
        </div>
    }
}

fn list_id(field: &str) -> String {
    format!("{field}-answers")
}

fn row_id(field: &str, index: usize) -> String {
    format!("{field}-{index}")
}

fn search(page: Page, inquiry: RwSignal<Inquiry>, text: String) {
    inquiry.set(Inquiry { text: text.clone(), is_open: true, ..Inquiry::default() });
    TOOLS.with(move |tools| {
        if is_current(inquiry, &text) {
            inquiry.update(|inquiry| inquiry.offers = (tools.offers)(page, &text));
        }
    });
}

/// Returns false if the field has got another text, or has disappeared, while the tools were loading.
fn is_current(inquiry: RwSignal<Inquiry>, text: &str) -> bool {
    inquiry.try_with_untracked(|inquiry| inquiry.text == text) == Some(true)
}

pub(super) fn offers_for(page: Page, text: &str) -> Vec<Offer> {
    if text.trim().is_empty() {
        return Vec::new();
    }

    // The sandbox's run stays open behind the library, so a query there can be about that run too.
    let is_in_sandbox = matches!(page.layout.get_untracked(), Layout::Tools | Layout::Library);
    let about_run = if is_in_sandbox { page.world(|world| speed_offer(text, world)) } else { None };

    let language = page.language.get_untracked();
    let mut translated = page.state::<TranslatedLibrary>().0.borrow_mut();
    translated.take_if(|(built_for, _)| *built_for != language);
    let translate = |english: &str| in_language(english.to_owned().into());
    let (_, library) = translated.get_or_insert_with(|| (language, Library::translated(translate)));
    offers(library, text, about_run, in_language)
}

/// Takes a text with several lines: the field itself would join them.
fn paste(page: Page, inquiry: RwSignal<Inquiry>, event: &Event) {
    let data = js::get(event, "clipboardData");
    let text = data.dyn_ref::<DataTransfer>().and_then(|data| data.get_data("text").ok()).unwrap_or_default();
    if text.trim().contains('\n') {
        event.prevent_default();
        search(page, inquiry, text);
    }
}

fn handle_key(page: Page, inquiry: RwSignal<Inquiry>, event: &Event) {
    let count = inquiry.with_untracked(|inquiry| inquiry.offers.len());
    let move_down = |rows: usize| inquiry.update(|inquiry| inquiry.chosen = (inquiry.chosen + rows) % count);

    match browser::key(event).as_str() {
        "ArrowDown" if count > 0 => move_down(1),
        // The choice wraps around.
        "ArrowUp" if count > 0 => move_down(count - 1),
        "Enter" if count > 0 => {
            let chosen = inquiry.with_untracked(|inquiry| inquiry.offers[inquiry.chosen].opens.clone());
            TOOLS.with(move |tools| (tools.open_offer)(page, inquiry, chosen));
        }
        // A quick reader presses Enter before the search has loaded.
        "Enter" if TOOLS.get().is_none() => open_first_once_loaded(page, inquiry),
        // A second Escape closes the library around the field.
        "Escape" if inquiry.with_untracked(|inquiry| !inquiry.text.is_empty()) => inquiry.set(Inquiry::default()),
        _ => return,
    }
    event.prevent_default();
}

fn open_first_once_loaded(page: Page, inquiry: RwSignal<Inquiry>) {
    let text = inquiry.with_untracked(|inquiry| inquiry.text.clone());
    TOOLS.with(move |tools| {
        if is_current(inquiry, &text)
            && let Some(first) = (tools.offers)(page, &text).into_iter().next()
        {
            (tools.open_offer)(page, inquiry, first.opens);
        }
    });
}

/// The rows below the search field with an id.
#[component]
pub(super) fn SearchResults(inquiry: RwSignal<Inquiry>, id: &'static str) -> impl IntoView {
    let page = use_page();

    // The focus stays in the field, so the browser does not scroll to the chosen row by itself.
    let chosen = Memo::new(move |_| inquiry.with(|inquiry| inquiry.chosen));
    let mut last_chosen = chosen.get_untracked();
    react(move || {
        let index = chosen.get();
        if std::mem::replace(&mut last_chosen, index) != index {
            scheduler::soon(move || reveal_row(id, index));
        }
    });

    let row = move |(index, Offer { title, text, line, advice, opens })| {
        view! {
            <li
                role="option"
                id=row_id(id, index)
                aria-selected=move || inquiry.with(|inquiry| inquiry.chosen == index).to_string()
                // The field keeps the focus.
                on:mousedown=|event| event.prevent_default()
                on:click=move |_| open(page, inquiry, opens.clone())
            >
                <b>{t(title)}</b>
                {line.map(|line| view! { <code>{verbatim(line)}</code> })}
                {advice.map(|advice| view! { <LogAdvice advice has_links=false /> })}
                {(!text.is_empty()).then(|| view! { <span>{t(text)}</span> })}
            </li>
        }
    };

    let offers = Memo::new(move |_| inquiry.with(|inquiry| inquiry.offers.clone()));
    let list = move || {
        let offers = offers.get();
        if offers.is_empty() {
            return None;
        }

        let rows = offers.into_iter().enumerate().map(row);
        Some(view! {
            <ul role="listbox" id=list_id(id) aria-label=t(texts::RESULTS)>
                {rows.collect_view()}
            </ul>
        })
    };

    view! {
        <div class="question-results">
            <Anew view=list />
            <p role="status">{move || t(if offers.with(Vec::is_empty) { texts::NOTHING } else { "" })}</p>
        </div>
    }
}

/// Scrolls to a row. It must be selected already, because the row of a log's line then grows.
fn reveal_row(field: &str, index: usize) {
    if let Some(row) = browser::by_id(&row_id(field, index)) {
        browser::scroll_to(&row);
        // Of a row that is higher than the list, the title matters most.
        if let Ok(Some(title)) = row.query_selector("b") {
            browser::scroll_to(&title);
        }
    }
}

pub(super) fn open(page: Page, inquiry: RwSignal<Inquiry>, opens: Opens) {
    let text = inquiry.with_untracked(|inquiry| inquiry.text.clone());
    if page.layout.get_untracked() == Layout::Library {
        left_place::remember(page, browser::root().scroll_top(), Exit::Search(text.clone()));
    }

    // A pasted log can contain the numbers of the reader's cluster, with which the form "Your cluster" then starts.
    own_cluster::read_log(page, &text);
    inquiry.set(Inquiry::default());

    // Without the focus in the field, keyboard shortcuts reach the run.
    if let Some(field) = browser::document().active_element().and_then(|element| element.dyn_into::<HtmlElement>().ok())
    {
        let _ = field.blur();
    }

    // `leave_dialog` waits until the click or key has been handled, because a new layout removes its elements.
    page.leave_dialog(move || match opens {
        Opens::Answer(name) => {
            if let Some(answer) = answers().iter().find(|answer| answer.name == name) {
                page.go(answer_link::route(answer));
            }
        }
        Opens::Scenario(name) => _ = page.go(Place::Demo(name.into())),
        Opens::Place(place) => _ = page.go(place),
        Opens::Given(given) => _ = page.dispatch(Task::OpenGiven(given)),
        Opens::Log(text) => _ = page.dispatch(Task::OpenLog(text)),
        Opens::Program => {
            page.show_panel(PROGRAM);
        }
        Opens::SlowWrites => _ = page.dispatch(Task::ExplainSlowWrites),
        Opens::Exercises => page.open_dialog(Dialog::Teach),
        Opens::Legend => page.open_dialog(Dialog::Help),
        Opens::PossibleLogs => _ = page.dispatch(Task::OpenLink(crate::text::common::SAMPLE_LOGS.into())),
    });
}
