//! The answer to "Could these logs exist?" for a drawn start. The details stay folded, because a class may be watching.

use leptos::prelude::*;
use raft_core::Index;
use raft_sim_classroom::possible_logs::exam::{MOST_OWN_QUESTIONS, OwnQuestion, QuestionKind};
use raft_sim_classroom::possible_logs::{
    Candidate, Cell, Contradiction, EntryRisk, Fate, LogAnswer, LogTable, MOST_ENTRIES, QUESTION,
};
use raft_sim_classroom::whiteboard::Setup;
use raft_sim_engine::share_link::View;
use raft_sim_scenario::text::Text;

use super::draft::draft;
use super::verdict_text as texts;
use crate::components::link_notice::LinkNotice;
use crate::components::modal::DialogButton;
use crate::components::one_file::OneFile;
use crate::dom::copy_and_save::CopyField;
use crate::dom::flow::{Anew, When};
use crate::host::{self, scheduler};
use crate::signal::{SetIfNew as _, react};
use crate::state::learning::exam::ChosenExam;
use crate::state::page::tasks::Task;
use crate::state::page::{Dialog, Page, use_page};
use crate::state::sharing::link_base;
use crate::text::language::t;

#[derive(Default)]
struct Clashes(RwSignal<Vec<Cell>>);

/// Returns the entries that contradict each other. [`LogsVerdict`] sets them, and `entry_view` marks their fields.
pub(super) fn clashes(page: Page) -> RwSignal<Vec<Cell>> {
    page.state::<Clashes>().0
}

struct Verdict {
    headline: String,
    reason: String,
}

/// The verdict on the drawn logs, with its details.
#[component]
pub(super) fn LogsVerdict() -> impl IntoView {
    let page = use_page();
    let is_hidden = draft(page).is_asked;
    let setup = checkable_setup(page);
    let table = Memo::new(move |_| setup.with(Setup::table));
    let answer: Memo<Result<LogAnswer, Contradiction>> = Memo::new(move |_| setup.with(Setup::answer));
    let old_leader = move || table.with(LogTable::old_leader);
    let is_impossible = move || !is_hidden.get() && answer.with(Result::is_err) && old_leader().is_none();

    react(move || {
        let cells = answer.with(|answer| match answer {
            Err(contradiction) if !is_hidden.get() => contradiction.cells.to_vec(),
            _ => Vec::new(),
        });
        clashes(page).set_if_new(cells);
    });

    let verdict = move || {
        page.version.track();
        answer.with(|answer| match answer {
            _ if is_hidden.get() => Verdict { headline: t(texts::TASK), reason: String::new() },
            Ok(_) => Verdict { headline: t(texts::POSSIBLE), reason: String::new() },
            Err(contradiction) => match old_leader() {
                Some(remark) => Verdict { headline: t(&contradiction.text), reason: t(remark) },
                None => Verdict { headline: t(texts::IMPOSSIBLE), reason: t(&contradiction.text) },
            },
        })
    };

    let details = move || {
        page.version.track();
        let answer = answer.get().ok()?;
        if is_hidden.get() || answer.outlook.entries.is_empty() {
            return None;
        }
        Some(view! { <LogsFuture table=table.get() answer /> })
    };

    let show = move |_| {
        is_hidden.set(false);
        host::focus("logs-answer");
    };

    view! {
        <div class="logs-verdict" data-impossible=is_impossible>
            <p class="logs-answer" id="logs-answer" role="status" tabindex="-1">
                <b>{move || verdict().headline}</b>
                " "
                <span>{move || verdict().reason}</span>
            </p>
            <When holds=move || is_hidden.get()>
                <button on:click=show>{t(texts::SHOW)}</button>
            </When>
            <Anew view=details />
            <When holds=move || !page.is_embed>
                <QuestionForms table />
            </When>
        </div>
    }
}

/// Returns the latest drawn logs that are short enough for the check. [`LogsVerdict`] can run once more with longer
/// logs, before [`UncheckedLogs`] replaces it.
fn checkable_setup(page: Page) -> Memo<Setup> {
    Memo::new(move |previous: Option<&Setup>| {
        draft(page).setup.with(|setup| match previous {
            Some(previous) if !setup.can_be_checked() => previous.clone(),
            _ => setup.clone(),
        })
    })
}

/// The words in place of the verdict on logs that are too long for it.
#[component]
pub(super) fn UncheckedLogs() -> impl IntoView {
    clashes(use_page()).set_if_new(Vec::new());
    view! {
        <p class="logs-verdict" role="status">
            {t(texts::unchecked(MOST_ENTRIES))}
        </p>
    }
}

/// A part that the user can unfold.
#[component]
fn Fold(title: &'static str, children: Children) -> impl IntoView {
    view! {
        <details open=draft(use_page()).shows_answers.get()>
            <summary>{t(title)}</summary>
            {children()}
        </details>
    }
}

/// The way to the logs, and the things that can happen next.
#[component]
fn LogsFuture(table: LogTable, answer: LogAnswer) -> impl IntoView {
    let page = use_page();

    let candidate = |(candidate, text): (&Candidate, &Text)| {
        view! {
            <li>
                <span aria-hidden="true">{if candidate.can_win { "✓ " } else { "✕ " }}</span>
                {t(text)}
            </li>
        }
    };
    let candidates = answer.outlook.candidates.iter().zip(&answer.candidates).map(candidate).collect_view();
    let history =
        answer.history.iter().chain(&table.assumptions()).map(|text| view! { <li>{t(text)}</li> }).collect_view();

    let run = answer.origin.scenario.clone();
    let play = move |_| {
        let run = raft_sim_scenario::parse(&run).expect("the run to some logs is a scenario");
        let named = raft_sim_scenario::Scenario { labels: page.labels().without_look(), ..run.scenario };
        page.dispatch(Task::OpenText(raft_sim_scenario::format(&named), View::default()));
    };

    let first_index = table.first();
    view! {
        <div class="logs-future">
            <Fold title=texts::ELECTION>
                <ul>{candidates}</ul>
            </Fold>
            <Fold title=texts::ENTRIES>
                <EntryFates first_index answer />
            </Fold>
            <Fold title=texts::HISTORY>
                <ul>{history}</ul>
                <button on:click=play>{t(texts::PLAY)}</button>
            </Fold>
        </div>
    }
}

/// The ways to turn the logs into a question: a link, or a part of an exam.
#[component]
fn QuestionForms(table: Memo<LogTable>) -> impl IntoView {
    let page = use_page();
    let as_question = RwSignal::new(false);
    let link = move || link_base::get() + &table.with(LogTable::link) + if as_question.get() { QUESTION } else { "" };

    view! {
        <Fold title=texts::AS_TASK>
            <CopyField id="logs-link" name=texts::LINK rows=2 text=link />
            <LinkNotice file=move || OneFile {
                title: page.shared_title(""),
                link: link(),
            } />
            <label>
                <input type="checkbox" on:change=move |event| as_question.set(event_target_checked(&event)) />
                {t(texts::AS_QUESTION)}
            </label>
            <SheetButton table />
            <DialogButton dialog=Dialog::Exam words=texts::EXAM />
        </Fold>
    }
}

/// The button that adds the logs to the instructor's exam, and opens it.
#[component]
fn SheetButton(table: Memo<LogTable>) -> impl IntoView {
    let page = use_page();
    let is_full = RwSignal::new(false);

    let add = move |_| {
        let chosen = page.state::<ChosenExam>();
        let mut exam = untrack(|| chosen.get());
        if let Ok(question) = OwnQuestion::new(QuestionKind::Possible, &table.get_untracked())
            && !exam.own.contains(&question)
        {
            exam.own.push(question);
        }
        if exam.own.len() > MOST_OWN_QUESTIONS {
            return is_full.set(true);
        }

        chosen.change(|changed| *changed = exam);
        scheduler::soon(move || page.open_dialog(Dialog::Exam));
    };

    view! {
        <button aria-haspopup="dialog" on:click=add>
            {t(texts::ON_SHEET)}
        </button>
        <When holds=move || is_full.get()>
            <p class="warm" role="alert">
                {t(texts::sheet_is_full(MOST_OWN_QUESTIONS))}
            </p>
        </When>
    }
}

/// The table that says which entries are safe.
#[component]
fn EntryFates(first_index: Index, answer: LogAnswer) -> impl IntoView {
    let labels = use_page().labels();
    let head = |name| view! { <th scope="col">{t(name)}</th> };
    let row = |(fate, risk): (&Fate, &EntryRisk)| {
        let servers: Vec<String> = fate.servers.iter().map(|id| labels.name(*id)).collect();
        view! {
            <tr>
                <td>{fate.at.index.to_string()}</td>
                <td>{fate.at.term.to_string()}</td>
                <td>{servers.join(" ")}</td>
                <td>{t(texts::committed(fate.committed))}</td>
                <td>{t(&risk.text)}</td>
            </tr>
        }
    };

    let entries = answer.outlook.entries.iter().zip(&answer.risks);
    let rows = entries.filter(|(fate, _)| fate.at.index >= first_index).map(row).collect_view();
    let missing_fact = answer.missing_fact.clone().map(|fact| view! { <p class="missing-fact">{t(fact)}</p> });

    view! {
        <div class="scroll">
            <table class="grid-table" aria-label=t(texts::ENTRIES)>
                <thead>
                    <tr>{texts::COLUMNS.map(head).collect_view()}</tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
        {missing_fact}
        <p>
            <small>{t(texts::COMMITTED)}</small>
        </p>
    }
}
