//! The dialog "Could these logs exist?". The logs stay while the reader looks at a run.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{MOST_OWN_QUESTIONS, OwnQuestion, QuestionKind};
use raft_sim_classroom::possible_logs::{
    Cell, Contradiction, EntryRisk, Fate, LogAnswer, LogTable, PastedQuestion, QUESTION, ReadError,
};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::Overlay;
use raft_sim_scenario::text::Text;

use super::grid_view::{LogGrid, LogGridSettings, NamedCell, ServerFacts};
use super::{Grid, text as says};
use crate::dom::fields::PasteField;
use crate::dom::flow::{Anew, When};
use crate::dom::signal::react;
use crate::dom::take_away::CopyField;
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::exam::ChosenExam;
use crate::state::modal::Modal;
use crate::state::tasks::Task;
use crate::text::language::t;

/// The grid, which outlives the dialog.
#[derive(Default)]
struct KeptGrid {
    grid: RwSignal<Grid>,
    /// True while a link that is a question hides its answer.
    is_asked: RwSignal<bool>,
    /// True if the next dialog opens with the focus in the field for a question.
    starts_with_paste: std::cell::Cell<bool>,
}

/// The answer for the logs in the grid.
#[derive(Clone, PartialEq)]
enum Answer {
    Possible(LogTable, Box<LogAnswer>),
    Impossible(LogTable, Contradiction),
    Unreadable(String),
    /// A pasted text has a mistake, so the grid has other logs than the reader means.
    Refused,
}

impl Answer {
    /// Returns the verdict, and the sentences after it.
    fn words(&self) -> (&'static str, String) {
        let with_reason = |table: &LogTable, reason| {
            table.with_names(&t(Text::sentences([reason].into_iter().chain(table.assumptions()))))
        };
        match self {
            Answer::Possible(table, answer) => {
                (says::POSSIBLE, with_reason(table, says::leaders(&answer.origin.leaders)))
            }
            Answer::Impossible(table, reason) => (says::IMPOSSIBLE, with_reason(table, reason.text.clone())),
            Answer::Unreadable(mistake) => (says::UNREADABLE, mistake.clone()),
            Answer::Refused => (says::REFUSED, t(says::EARLIER_LOGS)),
        }
    }

    fn clashes(&self) -> Vec<NamedCell> {
        let Answer::Impossible(table, reason) = self else { return Vec::new() };
        reason.cells.map(|Cell { server, index }| (table.name(server), index.0 as usize)).into()
    }
}

/// Takes the logs of a link. Returns false if the text is no such link.
pub fn take_link(page: Page, link: &str) -> bool {
    let table = LogTable::from_link(link);
    if let Some(table) = &table {
        let KeptGrid { grid, is_asked, .. } = page.state();
        grid.set(Grid::of(table));
        is_asked.set(link.trim().ends_with(QUESTION));
    }
    table.is_some()
}

/// Opens the dialog with the focus in the field for a question.
pub fn open_to_paste(page: Page) {
    let KeptGrid { is_asked, starts_with_paste, .. } = page.state();
    is_asked.set(false);
    starts_with_paste.set(true);
    scheduler::soon(move || page.dialog.set(Some(Dialog::PossibleLogs)));
}

/// The dialog with the grid and its answer. Its child is the button for exam questions.
#[component]
pub fn PossibleLogsDialog(children: Children) -> impl IntoView {
    let page = use_page();
    page.pause();
    let &KeptGrid { grid, is_asked, .. } = page.state();
    let table = Memo::new(move |_| grid.with(Grid::table));
    react(move || {
        if let Ok(table) = table.get() {
            let link = table.link() + if is_asked.get() { QUESTION } else { "" };
            page.dialog_content.set(Some(Overlay::PossibleLogs(link)));
        }
    });
    // The mistake in a pasted text hides the answer for the grid, until the reader returns to the grid.
    let refusal = RwSignal::new(None);
    Effect::new(move |_| {
        grid.with(|_| ());
        if refusal.with_untracked(Option::is_some) {
            refusal.set(None);
        }
    });
    let answer = Memo::new(move |_| match table.get() {
        _ if refusal.with(Option::is_some) => Answer::Refused,
        Ok(table) => match table.answer() {
            Ok(answer) => Answer::Possible(table, Box::new(answer)),
            Err(reason) => Answer::Impossible(table, reason),
        },
        Err(mistake) => Answer::Unreadable(mistake.to_string()),
    });
    let clashes = Memo::new(move |_| if is_asked.get() { Vec::new() } else { answer.with(Answer::clashes) });
    let words = move || if is_asked.get() { (says::TASK, String::new()) } else { answer.with(Answer::words) };
    let future = move || match answer.get() {
        Answer::Possible(table, answer) if !is_asked.get() => Some(view! { <LogsFuture table answer=*answer /> }),
        _ => None,
    };
    let show = move |_| {
        is_asked.set(false);
        browser::focus("logs-answer");
    };
    let as_question = RwSignal::new(false);
    let link = move || {
        let link = table.with(|table| table.as_ref().map(LogTable::link).ok());
        link.map(|link| browser::here() + &link + if as_question.get() { QUESTION } else { "" }).unwrap_or_default()
    };
    view! {
        <Modal title=says::TITLE>
            <div class="compare possible-logs">
                <div>
                    <p>{t(says::ABOUT)}</p>
                    <LogGrid grid clashes />
                    <LogGridSettings grid />
                </div>
                <div class="logs-verdict">
                    <div class="logs-answer" id="logs-answer" role="status" tabindex="-1">
                        <b>{move || t(words().0)}</b>
                        " "
                        <span>{move || words().1}</span>
                    </div>
                    <When holds=move || is_asked.get()>
                        <div class="with">
                            <button class="primary" on:click=show>
                                {t(says::SHOW)}
                            </button>
                        </div>
                    </When>
                </div>
                <div class="logs-fields">
                    <PrintedLogsField grid refusal />
                    <ServerFacts grid />
                </div>
                <div class="logs-outlook">
                    <Anew view=future />
                </div>
                <div class="logs-sharing">
                    <CopyField id="logs-link" name=says::LINK text=link />
                    <div class="with">
                        <label>
                            <input
                                type="checkbox"
                                on:change=move |event| as_question.set(event_target_checked(&event))
                            />
                            <span>{t(says::AS_QUESTION)}</span>
                        </label>
                    </div>
                    <div class="with">
                        <SheetButton table />
                        {children()}
                    </div>
                </div>
            </div>
        </Modal>
    }
}

/// The button that adds the logs to the instructor's exam, and opens it.
#[component]
fn SheetButton(table: Memo<Result<LogTable, ReadError>>) -> impl IntoView {
    let (page, is_full) = (use_page(), RwSignal::new(false));
    let add = move |_| {
        let Ok(table) = table.get_untracked() else { return };
        let (chosen, question) = (page.state::<ChosenExam>(), OwnQuestion::new(QuestionKind::Possible, &table));
        let mut exam = untrack(|| chosen.get());
        exam.own.extend(question.ok().filter(|question| !exam.own.contains(question)));
        if exam.own.len() > MOST_OWN_QUESTIONS {
            return is_full.set(true);
        }
        // Own logs need edition 2, so an exam of edition 1 stays among the stored ones.
        let fitted = exam.clone().fitted();
        if fitted.edition == exam.edition {
            chosen.choose(fitted)
        } else {
            chosen.open(fitted)
        }
        scheduler::soon(move || page.dialog.set(Some(Dialog::Exam)));
    };
    view! {
        <button aria-haspopup="dialog" disabled=move || table.with(Result::is_err) on:click=add>
            {t(says::ON_SHEET)}
        </button>
        <When holds=move || is_full.get()>
            <p class="warm" role="alert">
                {t(says::sheet_is_full(MOST_OWN_QUESTIONS))}
            </p>
        </When>
    }
}

/// The field for a printed table or a whole question. The grid shows how it was read, and a list the unread lines.
#[component]
fn PrintedLogsField(grid: RwSignal<Grid>, refusal: RwSignal<Option<String>>) -> impl IntoView {
    let pasted = RwSignal::new(None);
    let take = move |text: String| {
        let mut question = PastedQuestion::read(&[&text]);
        if let Ok(PastedQuestion { table, .. }) = &mut question {
            table.logs.no_op = grid.with_untracked(|grid| grid.no_op);
            grid.set(Grid::of(table));
        }
        refusal.set(question.as_ref().err().map(ReadError::to_string));
        pasted.set(question.ok());
    };
    let unread = move || {
        let question = pasted.get()?;
        let warning = question.warning()?;
        let lines = question.unread.into_iter().map(|line| view! { <li>{line}</li> }).collect_view();
        Some(view! {
            <div class="unread-lines" role="status">
                <b>{t(warning)}</b>
                <ul>{lines}</ul>
            </div>
        })
    };
    if use_page().state::<KeptGrid>().starts_with_paste.take() {
        scheduler::soon(|| {
            browser::find("details:has(#logs-paste)").iter().for_each(|part| browser::set(part, "open", ""));
            browser::focus("logs-paste");
        });
    }
    view! {
        <PasteField id="logs-paste" title=says::PASTE button=says::READ example="a: 1 1 2\nb: [1][1][3]" take />
        <When holds=move || refusal.with(Option::is_some)>
            <p class="warm" role="alert">
                {move || refusal.get().unwrap_or_default()}
            </p>
        </When>
        <Anew view=unread />
    }
}

/// The things that can happen next, and the buttons that show them.
#[component]
fn LogsFuture(table: LogTable, answer: LogAnswer) -> impl IntoView {
    let page = use_page();
    let open = move |text: String| {
        page.leave_dialog(move || {
            // The calm start has no logs.
            page.dispatch(Task::OpenText(text, View::default()));
        })
    };
    let named = |text: &Text| table.with_names(&t(text));
    let candidates = answer.outlook.candidates.iter().zip(&answer.candidates).map(|(candidate, text)| {
        view! {
            <li>
                <span aria-hidden="true">{if candidate.can_win { "✓ " } else { "✕ " }}</span>
                {named(text)}
            </li>
        }
    });
    let candidates = candidates.collect_view();
    let history = answer.history.iter().map(|text| view! { <li>{named(text)}</li> }).collect_view();
    let names = table.names_in_runs().map(|names| view! { <small>{t(names)}</small> });
    let (run, start, has_history) = (answer.origin.scenario.clone(), table.start(), !answer.history.is_empty());
    let has_entries = answer.outlook.entries.iter().any(|fate| fate.at.index >= table.first());
    view! {
        <div class="logs-future">
            <div class="with">
                <button class="primary" on:click=move |_| open(run.clone())>
                    {t(says::PLAY)}
                </button>
                <button on:click=move |_| open(start.clone())>{t(says::GO_ON)}</button>
            </div>
            {names}
            <section>
                <h3>{t(says::ELECTION)}</h3>
                <ul>{candidates}</ul>
            </section>
            {has_entries.then(|| view! { <EntryFates table answer /> })}
            <section hidden=!has_history>
                <h3>{t(says::HISTORY)}</h3>
                <ul>{history}</ul>
            </section>
        </div>
    }
}

/// The table that says which entries are safe.
#[component]
fn EntryFates(table: LogTable, answer: LogAnswer) -> impl IntoView {
    let head = |name| view! { <th scope="col">{t(name)}</th> };
    let row = |(fate, risk): (&Fate, &EntryRisk)| {
        let servers: Vec<String> = fate.servers.iter().map(|server| table.name(*server)).collect();
        view! {
            <tr>
                <td>{fate.at.index.to_string()}</td>
                <td>{fate.at.term.to_string()}</td>
                <td>{servers.join(" ")}</td>
                <td>{t(says::committed(fate.committed))}</td>
                <td>{table.with_names(&t(&risk.text))}</td>
            </tr>
        }
    };
    let entries = answer.outlook.entries.iter().zip(&answer.risks);
    let rows = entries.filter(|(fate, _)| fate.at.index >= table.first()).map(row).collect_view();
    let advice = |fact| table.with_names(&t(Text::sentences([fact, says::place_of_facts()])));
    let missing_fact = answer.missing_fact.clone().map(|fact| view! { <p class="missing-fact">{advice(fact)}</p> });
    view! {
        <section>
            <h3>{t(says::ENTRIES)}</h3>
            <div class="scroll">
                <table class="grid-table" aria-label=t(says::ENTRIES)>
                    <thead>
                        <tr>{says::COLUMNS.map(head).collect_view()}</tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
            {missing_fact}
            <p>
                <small>{t(says::COMMITTED)}</small>
            </p>
        </section>
    }
}
