//! The dialog "Could these logs exist?". The logs stay while the reader looks at a run.

use leptos::prelude::event_target_checked;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Event, KeyboardEvent};
use raft_core::{Index, ServerId, Term};
use raft_sim_classroom::possible_logs::{Cell, Contradiction, Fate, Logs, MOST_ENTRIES, MOST_SERVERS, Origin, Outlook};
use raft_sim_engine::share_link::View;

use super::{Grid, text as says};
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{DialogContent, changing_field, text_button};
use crate::scene::tint;
use crate::state::app_state::{Dialog, Page};
use crate::state::tasks::Task;

thread_local! {
    static GRID: RwSignal<Grid> = RwSignal::lasting(Grid::default());
}

/// The answer for the logs in the grid.
#[derive(Clone, PartialEq)]
enum Answer {
    Possible(Origin, Outlook),
    Impossible(Contradiction),
}

/// Opens the dialog with the logs of a link. Returns false if the text is no such link.
pub fn open_link(page: Page, link: &str) -> bool {
    let logs = Logs::from_link(link);
    if let Some(logs) = &logs {
        GRID.with(|grid| grid.set(Grid::of(logs)));
        page.dialog.set(Some(Dialog::PossibleLogs));
    }
    logs.is_some()
}

/// Returns the dialog. `exam` is the button for exam questions.
pub fn dialog(page: Page, exam: El) -> DialogContent {
    page.pause();
    let grid = GRID.with(|grid| *grid);
    let answer = Memo::new(move || {
        let logs = grid.with(Grid::logs);
        match logs.run() {
            Ok(run) => Answer::Possible(run, logs.outlook()),
            Err(reason) => Answer::Impossible(reason),
        }
    });
    let verdict = move || {
        answer.with(|answer| match answer {
            Answer::Possible(..) => says::POSSIBLE,
            Answer::Impossible(_) => says::IMPOSSIBLE,
        })
    };
    let reason = move || {
        answer.with(|answer| match answer {
            Answer::Possible(run, _) => says::leaders(&run.leaders),
            Answer::Impossible(reason) => reason.text.clone(),
        })
    };
    let status = html("div")
        .class("logs-answer")
        .attr("role", "status")
        .child(html("b").say(verdict))
        .text(" ")
        .child(html("span").say(reason));
    let link = move || [browser::here(), grid.with(|grid| grid.logs().link())].concat();
    let given = html("div")
        .child(html("p").text(says::ABOUT))
        .child(cells(grid, answer))
        .child(settings(grid))
        .child(changing_field("logs-link", says::LINK, 0, None, link))
        .child(html("div").class("with").child(exam));
    let found = html("div").child(status).slot(move || {
        answer.with(|answer| match answer {
            Answer::Possible(run, outlook) => Some(future(page, grid, run, outlook)),
            Answer::Impossible(_) => None,
        })
    });
    let body = html("div").class("compare possible-logs").child(given).child(found);
    DialogContent { title: says::TITLE, fields: false, body: vec![body] }
}

/// Returns the grid. One cell is in the tab order, and the arrow keys lead to the others.
fn cells(grid: RwSignal<Grid>, answer: Memo<Answer>) -> El {
    let key = move |event: Event| {
        let event: &KeyboardEvent = event.unchecked_ref();
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let mut new = grid.get_untracked();
        if new.key(&event.key()) {
            event.prevent_default();
            event.stop_propagation();
            let at = new.at;
            grid.set(new);
            browser::focus(&id(at));
        }
    };
    let hidden = move |column: usize| grid.with(|grid| column >= grid.columns());
    let head = (0..MOST_ENTRIES).map(|column| {
        let cell = html("th").attr("scope", "col").flag("hidden", move || hidden(column));
        cell.text((column + 1).to_string())
    });
    let row = move |row: usize| {
        let server = ServerId(row as u32 + 1);
        let cells = (0..MOST_ENTRIES).map(|column| {
            let cell = html("td").flag("hidden", move || hidden(column));
            cell.child(button(grid, answer, server, (row, column)))
        });
        html("tr").child(html("th").attr("scope", "row").verbatim(&server.to_string())).children(cells)
    };
    let rows = html("tbody").repeat(move || grid.with(Grid::servers), row);
    let head = html("thead").child(html("tr").child(html("td")).children(head));
    let table =
        html("table").class("log-grid").attr("role", "grid").attr("aria-label", says::GRID).child(head).child(rows);
    html("div").class("scroll").child(table.on("keydown", key))
}

fn id((row, column): (usize, usize)) -> String {
    format!("log-{}-{}", row + 1, column + 1)
}

fn button(grid: RwSignal<Grid>, answer: Memo<Answer>, server: ServerId, at: (usize, usize)) -> El {
    let term = move || grid.with(|grid| grid.term(at));
    let here = Cell { server, index: Index(at.1 as u64 + 1) };
    let clashes =
        move || answer.with(|answer| matches!(answer, Answer::Impossible(reason) if reason.cells.contains(&here)));
    let class = move || {
        let tint = term().map_or(0, |term| tint(Term(term)));
        format!(
            "log-cell bg{tint}{}{}",
            if term().is_none() { " none" } else { "" },
            if clashes() { " clash" } else { "" }
        )
    };
    let click = move || {
        let mut new = grid.get_untracked();
        new.click(at);
        let at = new.at;
        grid.set(new);
        browser::focus(&id(at));
    };
    let focus = move |_| {
        let mut new = grid.get_untracked();
        new.select(at);
        grid.set_if_new(new);
    };
    html("button")
        .attr("id", id(at))
        .on("focus", focus)
        .follow("class", class)
        .follow("tabindex", move || if grid.with(|grid| grid.at == at) { "0" } else { "-1" })
        .follow("aria-label", move || says::cell(server, at.1 + 1, term()))
        .truth("aria-invalid", clashes)
        .click(click)
        .say(move || term().map(|term| term.to_string()).unwrap_or_default())
}

fn settings(grid: RwSignal<Grid>) -> El {
    let count = (1..=MOST_SERVERS).map(|count| {
        let here = move || grid.with(Grid::servers) == count;
        html("option").attr("value", count.to_string()).flag("selected", here).text(count.to_string())
    });
    let resize = move |count| grid.update(|grid| grid.resize(count as usize));
    let select = html("select").on_number("change", resize).children(count);
    let no_op = html("input")
        .attr("type", "checkbox")
        .prop("checked", move || grid.with(|grid| grid.no_op).into())
        .on("change", move |event| grid.update(|grid| grid.no_op = event_target_checked(&event)));
    html("div")
        .class("with")
        .child(html("label").child(html("span").text(says::SERVERS)).text(" ").child(select))
        .child(html("label").child(no_op).child(html("span").text(says::NO_OP)))
}

/// Returns what can happen next, and the buttons that show it.
fn future(page: Page, grid: RwSignal<Grid>, run: &Origin, outlook: &Outlook) -> El {
    let open = move |text: String| {
        page.leave_dialog(move || {
            // The calm start has no logs.
            page.show_tools();
            page.dispatch(Task::OpenText(text, View::default()));
        })
    };
    let scenario = run.scenario.clone();
    let play = text_button(says::PLAY, move || open(scenario.clone())).class("primary");
    let go_on = text_button(says::GO_ON, move || open(grid.with_untracked(|grid| grid.logs().start())));
    let candidates = outlook.candidates.iter().map(|candidate| {
        let sign = html("span").attr("aria-hidden", "true").text(if candidate.can_win { "✓ " } else { "✕ " });
        html("li").child(sign).text(candidate.text())
    });
    html("div")
        .class("logs-future")
        .child(html("div").class("with").child(play).child(go_on))
        .child(html("section").child(html("h3").text(says::ELECTION)).child(html("ul").children(candidates)))
        .maybe((!outlook.entries.is_empty()).then(|| entries(outlook)))
}

fn entries(outlook: &Outlook) -> El {
    let head = html("tr").children(says::COLUMNS.map(|name| html("th").attr("scope", "col").text(name)));
    let row = |fate: &Fate| {
        let servers: Vec<String> = fate.servers.iter().map(ServerId::to_string).collect();
        let lost = outlook.loss(fate);
        html("tr")
            .child(html("td").verbatim(&fate.at.index.to_string()))
            .child(html("td").verbatim(&fate.at.term.to_string()))
            .child(html("td").verbatim(&servers.join(" ")))
            .child(html("td").text(says::committed(fate.committed)))
            .child(html("td").text(lost))
    };
    let table = html("table")
        .class("grid-table")
        .attr("aria-label", says::ENTRIES)
        .child(html("thead").child(head))
        .child(html("tbody").children(outlook.entries.iter().map(row)));
    html("section")
        .child(html("h3").text(says::ENTRIES))
        .child(html("div").class("scroll").child(table))
        .child(html("p").child(html("small").text(says::COMMITTED)))
}
