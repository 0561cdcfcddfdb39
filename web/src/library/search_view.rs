//! The search field with its results. It costs a first visit only an empty field: the index is built for the first
//! word.

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{DataTransfer, Event, HtmlElement};
use raft_library::answers::answers;
use raft_library::search::Library;
use raft_sim_engine::share_link::route::Place;

use super::chunks::TOOLS;
use super::search::{Offer, Opens, offers, speed_offer};
use super::search_text as texts;
use crate::dom::flow::{Anew, When};
use crate::dom::log_advice::LogAdvice;
use crate::dom::signal::react;
use crate::dom::{browser, js};
use crate::state::activity::Layout;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::side_panel::PROGRAM;
use crate::state::tasks::Task;
use crate::state::{answer_link, own_cluster};
use crate::text::language::{in_language, t, verbatim};

/// The question of the reader, and the offers of the page.
#[derive(Clone, PartialEq, Eq, Default)]
pub(crate) struct Inquiry {
    text: String,
    offers: Vec<Offer>,
    /// The place of the chosen row. The field keeps the focus.
    chosen: usize,
    is_open: bool,
}

/// The field for questions, lines of logs and links. Its results stand below it, over the page.
#[component]
pub fn SearchField(
    id: &'static str,
    /// The text in the empty field without the focus.
    resting: &'static str,
) -> impl IntoView {
    let (page, asked, input) = (use_page(), RwSignal::new(Inquiry::default()), NodeRef::<html::Input>::new());
    let is_open = move || asked.with(|asked| asked.is_open && !asked.offers.is_empty());
    react(move || {
        // Setting the same value again would disturb an input method.
        asked.with(|asked| {
            if let Some(input) = input.get_untracked().filter(|input| input.value() != asked.text) {
                input.set_value(&asked.text)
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
                aria-expanded=move || is_open().to_string()
                aria-activedescendant=move || is_open().then(|| asked.with(|asked| row_id(id, asked.chosen)))
                placeholder=move || t(if asked.with(|asked| asked.is_open) { texts::FIELD } else { resting })
                on:input=move |event| ask(page, asked, event_target_value(&event))
                on:paste=move |event| paste(page, asked, &event)
                on:keydown=move |event| key(page, asked, &event)
                on:focus=move |_| asked.update(|asked| asked.is_open = true)
                on:blur=move |_| asked.update(|asked| asked.is_open = false)
            />
            <When holds=move || {
                asked.with(|asked| asked.is_open && !asked.text.is_empty())
            }>{TOOLS.view(move |tools| (tools.results)(asked, id))}</When>
        </div>
    }
}

fn list_id(field: &str) -> String {
    format!("{field}-answers")
}

fn row_id(field: &str, place: usize) -> String {
    format!("{field}-{place}")
}

fn ask(page: Page, asked: RwSignal<Inquiry>, text: String) {
    asked.set(Inquiry { text: text.clone(), is_open: true, ..Inquiry::default() });
    TOOLS.with(move |tools| {
        // Of the texts that were typed during a wait, only the last one is searched.
        if asked.try_with_untracked(|asked| asked.text == text) == Some(true) {
            asked.update(|asked| asked.offers = (tools.offers)(page, &text));
        }
    });
}

pub(super) fn offers_for(page: Page, text: &str) -> Vec<Offer> {
    if text.trim().is_empty() {
        return Vec::new();
    }
    // The library keeps the run of the sandbox behind it.
    let is_in_sandbox = matches!(page.layout.get_untracked(), Layout::Tools | Layout::Library);
    let about_run = if is_in_sandbox { page.world(|world| speed_offer(text, world)) } else { None };
    about_run.into_iter().chain(offers(page.state::<Library>(), text, in_language)).collect()
}

/// Takes a text with several lines: the field itself would join them.
fn paste(page: Page, asked: RwSignal<Inquiry>, event: &Event) {
    let data = js::get(event, "clipboardData");
    let text = data.dyn_ref::<DataTransfer>().and_then(|data| data.get_data("text").ok()).unwrap_or_default();
    if text.trim().contains('\n') {
        event.prevent_default();
        ask(page, asked, text);
    }
}

fn key(page: Page, asked: RwSignal<Inquiry>, event: &Event) {
    let count = asked.with_untracked(|asked| asked.offers.len());
    let to = |place: fn(usize, usize) -> usize| {
        event.prevent_default();
        asked.update(|asked| asked.chosen = place(asked.chosen, count));
    };
    match browser::key(event).as_str() {
        "ArrowDown" if count > 0 => to(|here, count| (here + 1) % count),
        "ArrowUp" if count > 0 => to(|here, count| (here + count - 1) % count),
        "Enter" if count > 0 => {
            event.prevent_default();
            let chosen = asked.with_untracked(|asked| asked.offers[asked.chosen].opens.clone());
            TOOLS.with(move |tools| (tools.open_offer)(page, asked, chosen));
        }
        // A quick reader presses Enter before the search has loaded.
        "Enter" if TOOLS.get().is_none() => {
            event.prevent_default();
            let text = asked.with_untracked(|asked| asked.text.clone());
            TOOLS.with(move |tools| {
                let is_same = asked.try_with_untracked(|asked| asked.text == text) == Some(true);
                if is_same && let Some(first) = (tools.offers)(page, &text).into_iter().next() {
                    (tools.open_offer)(page, asked, first.opens);
                }
            });
        }
        // A second Escape closes the library around the field.
        "Escape" if asked.with_untracked(|asked| !asked.text.is_empty()) => {
            event.prevent_default();
            asked.set(Inquiry::default());
        }
        _ => {}
    }
}

/// The rows below the search field with an id.
#[component]
pub(super) fn SearchResults(asked: RwSignal<Inquiry>, id: &'static str) -> impl IntoView {
    let page = use_page();
    let row = move |(place, Offer { title, text, line, advice, opens })| {
        view! {
            <li
                role="option"
                id=row_id(id, place)
                aria-selected=move || asked.with(|asked| asked.chosen == place).to_string()
                // The field keeps the focus.
                on:mousedown=|event| event.prevent_default()
                on:click=move |_| open(page, asked, opens.clone())
            >
                <b>{t(title)}</b>
                {line.map(|line| view! { <code>{verbatim(line)}</code> })}
                {advice.map(|advice| view! { <LogAdvice advice has_links=false /> })}
                {(!text.is_empty()).then(|| view! { <span>{t(text)}</span> })}
            </li>
        }
    };
    let offers = Memo::new(move |_| asked.with(|asked| asked.offers.clone()));
    let list = move || {
        let rows = Some(offers.get()).filter(|offers| !offers.is_empty())?.into_iter().enumerate().map(row);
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

pub(super) fn open(page: Page, asked: RwSignal<Inquiry>, opens: Opens) {
    own_cluster::read_log(page, &asked.with_untracked(|asked| asked.text.clone()));
    asked.set(Inquiry::default());
    // From now on, the keys belong to the run.
    if let Some(field) = browser::document().active_element().and_then(|at| at.dyn_into::<HtmlElement>().ok()) {
        let _ = field.blur();
    }
    // The event must leave the field before the layout changes.
    page.leave_dialog(move || match opens {
        Opens::Answer(name) => answers()
            .iter()
            .filter(|answer| answer.name == name)
            .for_each(|answer| _ = page.go(answer_link::route(answer))),
        Opens::Scenario(name) => _ = page.go(Place::Demo(name.into())),
        Opens::Trial(name) => _ = page.go(Place::Trial(name.into())),
        Opens::Given(given) => _ = page.dispatch(Task::OpenGiven(given)),
        Opens::Log(text) => _ = page.dispatch(Task::OpenLog(text)),
        Opens::Program => {
            page.show_panel(PROGRAM);
        }
        Opens::SlowWrites => _ = page.dispatch(Task::ExplainSlowWrites),
        Opens::Exercises => page.dialog.set(Some(Dialog::Teach)),
        Opens::Legend => page.dialog.set(Some(Dialog::Help)),
        Opens::PossibleLogs => _ = page.dispatch(Task::OpenLink(crate::text::common::SAMPLE_LOGS.into())),
    });
}
