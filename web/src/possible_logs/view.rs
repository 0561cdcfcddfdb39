//! The dialog "Could these logs exist?". The logs stay while the reader looks at a run.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_core::{Index, ServerId, Term};
use raft_sim_classroom::possible_logs::{Cell, Contradiction, Fate, Logs, MOST_ENTRIES, MOST_SERVERS, Origin, Outlook};
use raft_sim_engine::share_link::View;

use super::{Grid, text as says};
use crate::dom::browser;
use crate::dom::events::on_number;
use crate::dom::fields::Labelled;
use crate::dom::flow::{Anew, Repeat};
use crate::dom::signal::SetIfNew as _;
use crate::dom::take_away::CopyField;
use crate::scene::tint;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::modal::Modal;
use crate::state::tasks::Task;
use crate::text::language::t;

/// The grid, which outlives the dialog.
#[derive(Default)]
struct KeptGrid(RwSignal<Grid>);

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
        page.state::<KeptGrid>().0.set(Grid::of(logs));
        page.dialog.set(Some(Dialog::PossibleLogs));
    }
    logs.is_some()
}

/// The dialog with the grid and its answer. Its child is the button for exam questions.
#[component]
pub fn PossibleLogsDialog(children: Children) -> impl IntoView {
    let page = use_page();
    page.pause();
    let &KeptGrid(grid) = page.state();
    let answer = Memo::new(move |_| {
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
    let future = move || match answer.get() {
        Answer::Possible(run, outlook) => Some(view! { <LogsFuture grid scenario=run.scenario outlook /> }),
        Answer::Impossible(_) => None,
    };
    let link = move || [browser::here(), grid.with(|grid| grid.logs().link())].concat();
    view! {
        <Modal title=says::TITLE>
            <div class="compare possible-logs">
                <div>
                    <p>{t(says::ABOUT)}</p>
                    <LogGrid grid answer />
                    <LogGridSettings grid />
                    <CopyField id="logs-link" name=says::LINK text=link />
                    <div class="with">{children()}</div>
                </div>
                <div>
                    <div class="logs-answer" role="status">
                        <b>{move || t(verdict())}</b>
                        " "
                        <span>{move || t(reason())}</span>
                    </div>
                    <Anew view=future />
                </div>
            </div>
        </Modal>
    }
}

/// The grid. One cell is in the tab order, and the arrow keys lead to the others.
#[component]
fn LogGrid(grid: RwSignal<Grid>, answer: Memo<Answer>) -> impl IntoView {
    let key = move |event: KeyboardEvent| {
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
    let head = move |column: usize| {
        view! {
            <th scope="col" hidden=move || hidden(column)>
                {(column + 1).to_string()}
            </th>
        }
    };
    let row = move |row: usize| {
        let server = ServerId(row as u32 + 1);
        let cell = move |column: usize| {
            view! {
                <td hidden=move || hidden(column)>
                    <LogCell grid answer server at=(row, column) />
                </td>
            }
        };
        view! {
            <tr>
                <th scope="row">{server.to_string()}</th>
                {(0..MOST_ENTRIES).map(cell).collect_view()}
            </tr>
        }
    };
    view! {
        <div class="scroll">
            <table class="log-grid" role="grid" aria-label=t(says::GRID) on:keydown=key>
                <thead>
                    <tr>
                        <td />
                        {(0..MOST_ENTRIES).map(head).collect_view()}
                    </tr>
                </thead>
                <tbody>
                    <Repeat count=move || grid.with(Grid::servers) children=row />
                </tbody>
            </table>
        </div>
    }
}

fn id((row, column): (usize, usize)) -> String {
    format!("log-{}-{}", row + 1, column + 1)
}

/// The button with the term of one entry.
#[component]
fn LogCell(grid: RwSignal<Grid>, answer: Memo<Answer>, server: ServerId, at: (usize, usize)) -> impl IntoView {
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
    let click = move |_| {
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
    view! {
        <button
            id=id(at)
            class=class
            tabindex=move || if grid.with(|grid| grid.at == at) { "0" } else { "-1" }
            aria-label=move || t(says::cell(server, at.1 + 1, term()))
            aria-invalid=move || clashes().to_string()
            on:focus=focus
            on:click=click
        >
            {move || term().map(|term| term.to_string()).unwrap_or_default()}
        </button>
    }
}

/// The number of servers, and the switch for empty entries.
#[component]
fn LogGridSettings(grid: RwSignal<Grid>) -> impl IntoView {
    let option = move |count: usize| {
        let is_chosen = move || grid.with(Grid::servers) == count;
        view! {
            <option value=count.to_string() selected=is_chosen>
                {count.to_string()}
            </option>
        }
    };
    let resize = move |count| grid.update(|grid| grid.resize(count as usize));
    view! {
        <div class="with">
            <Labelled name=says::SERVERS>
                " " <select on:change=on_number(resize)>{(1..=MOST_SERVERS).map(option).collect_view()}</select>
            </Labelled>
            <label>
                <input
                    type="checkbox"
                    prop:checked=move || grid.with(|grid| grid.no_op)
                    on:change=move |event| grid.update(|grid| grid.no_op = event_target_checked(&event))
                />
                <span>{t(says::NO_OP)}</span>
            </label>
        </div>
    }
}

/// The things that can happen next, and the buttons that show them.
#[component]
fn LogsFuture(
    grid: RwSignal<Grid>,
    /// The text of the run to these logs.
    scenario: String,
    outlook: Outlook,
) -> impl IntoView {
    let page = use_page();
    let open = move |text: String| {
        page.leave_dialog(move || {
            // The calm start has no logs.
            page.show_tools();
            page.dispatch(Task::OpenText(text, View::default()));
        })
    };
    let candidates = outlook.candidates.iter().map(|candidate| {
        view! {
            <li>
                <span aria-hidden="true">{if candidate.can_win { "✓ " } else { "✕ " }}</span>
                {t(candidate.text())}
            </li>
        }
    });
    let candidates = candidates.collect_view();
    view! {
        <div class="logs-future">
            <div class="with">
                <button class="primary" on:click=move |_| open(scenario.clone())>
                    {t(says::PLAY)}
                </button>
                <button on:click=move |_| open(
                    grid.with_untracked(|grid| grid.logs().start()),
                )>{t(says::GO_ON)}</button>
            </div>
            <section>
                <h3>{t(says::ELECTION)}</h3>
                <ul>{candidates}</ul>
            </section>
            {(!outlook.entries.is_empty()).then(|| view! { <EntryFates outlook /> })}
        </div>
    }
}

/// The table that says which entries are safe.
#[component]
fn EntryFates(outlook: Outlook) -> impl IntoView {
    let head = |name| view! { <th scope="col">{t(name)}</th> };
    let row = |fate: &Fate| {
        let servers: Vec<String> = fate.servers.iter().map(ServerId::to_string).collect();
        view! {
            <tr>
                <td>{fate.at.index.to_string()}</td>
                <td>{fate.at.term.to_string()}</td>
                <td>{servers.join(" ")}</td>
                <td>{t(says::committed(fate.committed))}</td>
                <td>{t(outlook.loss(fate))}</td>
            </tr>
        }
    };
    view! {
        <section>
            <h3>{t(says::ENTRIES)}</h3>
            <div class="scroll">
                <table class="grid-table" aria-label=t(says::ENTRIES)>
                    <thead>
                        <tr>{says::COLUMNS.map(head).collect_view()}</tr>
                    </thead>
                    <tbody>{outlook.entries.iter().map(row).collect_view()}</tbody>
                </table>
            </div>
            <p>
                <small>{t(says::COMMITTED)}</small>
            </p>
        </section>
    }
}
