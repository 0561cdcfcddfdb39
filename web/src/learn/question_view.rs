//! The search field with its results. It costs a first visit only an empty field: the index is built for the first word.

use std::rc::Rc;

use leptos::prelude::event_target_value;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{DataTransfer, Event, HtmlElement, HtmlInputElement};
use raft_library::answers::answers;
use raft_library::search::Library;

use super::library::Door;
use super::question::{Offer, Opens, offers};
use super::{answer_view, library_view, own_cluster_view, question_text as words};
use crate::dom::element::{El, html, react};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::{browser, js};
use crate::state::app_state::{Dialog, Page};
use crate::state::scenarios;
use crate::state::side_panel::PROGRAM;
use crate::state::tasks::Task;

thread_local! {
    /// All scenarios and answers, once somebody has asked a question.
    static LIBRARY: Rc<Library> = Rc::new(Library::new());
}

/// Returns the library. The first call reads all texts.
pub fn library() -> Rc<Library> {
    LIBRARY.with(Rc::clone)
}

/// What the reader asked, and what the page offers.
#[derive(Clone, PartialEq, Eq, Default)]
struct SearchField {
    text: String,
    offers: Vec<Offer>,
    /// The place of the chosen row. The field keeps the focus.
    chosen: usize,
    is_open: bool,
}

/// Returns the field for questions, lines of logs and links. Its results stand below it, over the page. `resting` is
/// the text in the empty field without the focus.
pub fn search_field(page: Page, id: &'static str, resting: &'static str) -> El {
    let asked = RwSignal::new(SearchField::default());
    let placeholder = move || if asked.with(|asked| asked.is_open) { words::FIELD } else { resting };
    html("div")
        .class("question")
        .attr("role", "search")
        .child(field(page, asked, id).follow("placeholder", placeholder))
        .when(move || asked.with(|asked| asked.is_open && !asked.text.is_empty()), move || results(page, asked, id))
}

fn field(page: Page, asked: RwSignal<SearchField>, id: &'static str) -> El {
    let is_open = move || asked.with(|asked| asked.is_open && !asked.offers.is_empty());
    let input = html("input");
    let node: HtmlInputElement = input.as_node();
    react(Box::new(move || {
        // Setting the same value again would disturb an input method.
        asked.with(|asked| {
            if node.value() != asked.text {
                node.set_value(&asked.text)
            }
        });
    }));
    input
        .attr("type", "search")
        .attr("id", id)
        .attr("role", "combobox")
        .attr("autocomplete", "off")
        .attr("aria-label", words::FIELD)
        .attr("aria-autocomplete", "list")
        .attr("aria-controls", list_id(id))
        .truth("aria-expanded", is_open)
        .bind("aria-activedescendant", move || is_open().then(|| asked.with(|asked| row_id(id, asked.chosen))))
        .on("input", move |event| ask(asked, event_target_value(&event)))
        .on("paste", move |event| paste(asked, &event))
        .on("keydown", move |event| key(page, asked, &event))
        .on("focus", move |_| asked.update(|asked| asked.is_open = true))
        .on("blur", move |_| asked.update(|asked| asked.is_open = false))
}

fn list_id(field: &str) -> String {
    format!("{field}-answers")
}

fn row_id(field: &str, place: usize) -> String {
    format!("{field}-{place}")
}

fn ask(asked: RwSignal<SearchField>, text: String) {
    let offers = if text.trim().is_empty() { Vec::new() } else { offers(&library(), &text) };
    asked.set(SearchField { text, offers, chosen: 0, is_open: true });
}

/// Takes a text with several lines: the field itself would join them.
fn paste(asked: RwSignal<SearchField>, event: &Event) {
    let data = js::get(event, "clipboardData");
    let text = data.dyn_ref::<DataTransfer>().and_then(|data| data.get_data("text").ok()).unwrap_or_default();
    if text.trim().contains('\n') {
        event.prevent_default();
        ask(asked, text);
    }
}

fn key(page: Page, asked: RwSignal<SearchField>, event: &Event) {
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
            open(page, asked, chosen);
        }
        // A second Escape closes the dialog around the field.
        "Escape" if asked.with_untracked(|asked| !asked.text.is_empty()) => {
            event.prevent_default();
            asked.set(SearchField::default());
        }
        _ => {}
    }
}

fn results(page: Page, asked: RwSignal<SearchField>, id: &'static str) -> El {
    let row = move |(place, offer): (usize, &Offer)| {
        let opens = offer.opens.clone();
        html("li")
            .attr("role", "option")
            .attr("id", row_id(id, place))
            .truth("aria-selected", move || asked.with(|asked| asked.chosen == place))
            .child(html("b").text(&offer.title))
            .maybe((!offer.text.is_empty()).then(|| html("span").text(&offer.text)))
            // The field keeps the focus.
            .on("mousedown", |event| event.prevent_default())
            .click(move || open(page, asked, opens.clone()))
    };
    let offers = Memo::new(move || asked.with(|asked| asked.offers.clone()));
    let list = move || {
        let rows: Vec<El> = offers.with(|offers| offers.iter().enumerate().map(row).collect());
        let list = html("ul").attr("role", "listbox").attr("id", list_id(id)).attr("aria-label", words::RESULTS);
        (!rows.is_empty()).then(|| list.children(rows))
    };
    let nothing = move || if offers.with(Vec::is_empty) { words::NOTHING } else { "" };
    html("div").class("question-results").slot(list).child(html("p").attr("role", "status").say(nothing))
}

fn open(page: Page, asked: RwSignal<SearchField>, opens: Opens) {
    own_cluster_view::read_log(&asked.with_untracked(|asked| asked.text.clone()));
    asked.set(SearchField::default());
    // From now on, the keys belong to the run.
    if let Some(field) = browser::document().active_element().and_then(|at| at.dyn_into::<HtmlElement>().ok()) {
        let _ = field.blur();
    }
    // The field can be in a dialog.
    page.leave_dialog(move || match opens {
        Opens::Answer(name) => {
            answers().iter().filter(|answer| answer.name == name).for_each(|answer| answer_view::open(page, answer))
        }
        Opens::Scenario(name) => {
            scenarios::find(name).into_iter().for_each(|shipped| answer_view::open_scenario(page, shipped));
        }
        Opens::Given(given) => _ = page.dispatch(Task::OpenGiven(given)),
        Opens::Log(text) => _ = page.dispatch(Task::OpenLog(text)),
        Opens::Program => {
            page.show_tools();
            page.show_panel(PROGRAM);
        }
        Opens::Exercises => library_view::enter(page, Door::Exercises),
        Opens::Legend => page.dialog.set(Some(Dialog::Help)),
        Opens::PossibleLogs => page.dialog.set(Some(Dialog::PossibleLogs)),
    });
}
