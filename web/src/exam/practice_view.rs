//! The dialog "Test yourself": one question at a time, then its verdict, its reason and its proof.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent};
use raft_sim_classroom::possible_logs::exam::{AnswerField, Level, Question};

use super::answer_view::OpenQuestion;
use super::practice::{QUESTIONS, Round, RoundQuestion, proof_of};
use super::practice_text as texts;
use super::settings_view::ExamSelect;
use super::story_question_view::{OpenStoryQuestion, translated};
use crate::components::modal::Modal;
use crate::components::reference_view::with_references;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::host::{self, scheduler, storage};
use crate::signal::react;
use crate::state::learning::chapter_link;
use crate::state::learning::course::Course;
use crate::state::page::use_page;
use crate::text::common::TEST_YOURSELF;
use crate::text::language::{t, verbatim};

/// The ids of the elements that take the focus: at a new question, and after an answer.
const HEADING: &str = "practice-heading";
const VERDICT: &str = "practice-verdict";

/// The name under which the browser stores the round.
const STORED: &str = "practice";

/// The round, which all tabs share. It outlives the dialog, which closes for each proof.
struct Practice {
    round: RwSignal<Round>,
    /// The result of [`stored_texts`] when this tab last read or stored the round.
    known_texts: RwSignal<Vec<String>>,
}

impl Default for Practice {
    fn default() -> Self {
        let round = stored_round().unwrap_or_else(|| random_round(Level::Easy));
        Practice { round: RwSignal::new(round), known_texts: RwSignal::new(stored_texts()) }
    }
}

impl Practice {
    fn has_answers(&self) -> bool {
        self.round.with_untracked(|round| round.answered().next().is_some())
    }

    /// Takes the round that another tab or an import has stored since. Returns true if there is one.
    fn catch_up(&self) -> bool {
        let texts = stored_texts();
        if self.known_texts.get_untracked() == texts {
            return false;
        }
        self.known_texts.set(texts);

        let Some(stored) = stored_round() else { return false };
        self.round.set(stored);
        true
    }

    /// Changes the round, and stores it. A change to an outdated round is dropped, because it would overwrite answers.
    fn change(&self, change: impl FnOnce(&mut Round)) {
        if self.catch_up() {
            return;
        }

        self.round.update(change);
        storage::replace(&storage_key(), Some(&self.round.with_untracked(Round::write)));
        self.known_texts.set(stored_texts());
    }

    /// Changes the round for a button that disappears with the change, and moves its focus to the heading.
    fn change_and_refocus(&self, change: impl FnOnce(&mut Round)) {
        self.change(change);
        host::focus(HEADING);
    }
}

fn storage_key() -> String {
    storage::usable_name(STORED, |text| Round::read(text).is_some())
}

/// Returns the texts under the round's name and its spare names. Unlike [`stored_round`], it draws no questions.
fn stored_texts() -> Vec<String> {
    storage::names_of(STORED).iter().map(|name| storage::read(name).text).collect()
}

fn stored_round() -> Option<Round> {
    Round::read(&storage::read(&storage_key()).text)
}

fn random_round(level: Level) -> Round {
    Round::new(level, getrandom::u32().unwrap_or_else(|_| scheduler::clock() as u32))
}

/// The dialog with the open question, or with the result.
#[component]
pub fn PracticeDialog() -> impl IntoView {
    let page = use_page();
    page.pause_behind_dialog();
    let practice = page.state::<Practice>();
    let round = practice.round;
    practice.catch_up();
    storage::watch(move || _ = practice.catch_up());

    // The exam tells the results of two rounds apart.
    let shown = Memo::new(move |_| {
        round.with(|round| {
            let question = round.question().map(|(position, question)| (position, question.clone()));
            (round.exam().clone(), question)
        })
    });

    let heading = move || {
        round.with(|round| match round.question() {
            Some((position, _)) => texts::position(position + 1, QUESTIONS),
            None => texts::score(round.points(), QUESTIONS),
        })
    };
    let body = move || match shown.get().1 {
        Some((position, question)) => view! { <PracticeQuestion position question /> }.into_any(),
        None => view! { <RoundResult /> }.into_any(),
    };

    // Another difficulty means a new round, so it waits for the student's consent if this round has answers.
    let wanted = RwSignal::new(None::<Level>);
    let level = move || round.with(|round| round.exam().level);
    let choose_level = move |index: usize| {
        let chosen = Level::ALL[index];
        if !practice.has_answers() {
            practice.change(|round| *round = random_round(chosen));
        } else {
            wanted.set((chosen != untrack(level)).then_some(chosen));
        }
    };
    // A student who goes on with the round has declined.
    react(move || {
        round.track();
        wanted.set(None);
    });
    let consent = move || wanted.get().map(|level| view! { <NewRoundCard level wanted /> });

    view! {
        <Modal title=TEST_YOURSELF>
            <div class="exam">
                <div class="with practice-head">
                    <h3 id=HEADING tabindex="-1">
                        {move || t(heading())}
                    </h3>
                    <ExamSelect
                        name=texts::DIFFICULTY
                        options=Level::NAMES.into()
                        selected=Signal::derive(move || wanted.get().unwrap_or_else(level) as usize)
                        set=choose_level
                    />
                </div>
                <Anew view=consent />
                <Anew view=body />
            </div>
        </Modal>
    }
}

/// The question whether a round of another difficulty may replace one with answers.
#[component]
fn NewRoundCard(level: Level, wanted: RwSignal<Option<Level>>) -> impl IntoView {
    let practice = use_page().state::<Practice>();
    let start = move |_| practice.change_and_refocus(|round| *round = random_round(level));
    let decline = move |_| {
        wanted.set(None);
        host::focus(HEADING);
    };

    view! {
        <div class="editor-card" role="alert">
            <p>{t(texts::DISCARDS)}</p>
            <button on:click=start>{t(texts::NEW_ROUND)}</button>
            <button on:click=decline>{t(texts::KEEP_ROUND)}</button>
        </div>
    }
}

/// A question with its fields, and after the answer with its verdict.
#[component]
fn PracticeQuestion(position: usize, question: RoundQuestion) -> impl IntoView {
    let practice = use_page().state::<Practice>();
    let submitted = Memo::new(move |_| practice.round.with(Round::answer));
    let chosen = RwSignal::new(submitted.get_untracked());
    // The answer can come from another tab.
    react(move || {
        if let Some(answer) = submitted.get() {
            chosen.set(Some(answer));
        }
    });

    let choose = Callback::new(move |answer| chosen.set(answer));
    let submit = move || {
        if let Some(answer) = chosen.get_untracked() {
            practice.change(|round| round.submit(answer));
            host::focus_soon(VERDICT);
        }
    };
    // A form would do this by itself, but a sandboxed iframe refuses forms.
    let submit_on_enter = move |event: KeyboardEvent| {
        if browser::key(&event) == "Enter" {
            submit();
        }
    };

    let is_set_of_servers = matches!(question, RoundQuestion::Exam(Question { field: AnswerField::Servers(_), .. }));
    let asked = question.clone();
    let verdict_or_button = move || match submitted.get() {
        Some(answer) => view! { <Verdict question=asked.clone() answer /> }.into_any(),
        None => view! {
            <div class="with">
                <button class="primary" disabled=move || chosen.get().is_none() on:click=move |_| submit()>
                    {t(texts::CHECK)}
                </button>
                {is_set_of_servers.then(|| t(texts::TICK_ALL))}
            </div>
        }
        .into_any(),
    };

    let rules = practice.round.with_untracked(|round| round.exam().sheet(0).rules());
    // Only the exam is in English, and has assumptions.
    let is_of_exam = matches!(question, RoundQuestion::Exam(_));
    let is_checked = Signal::derive(move || submitted.get().is_some());
    let fields = match question {
        RoundQuestion::Exam(question) => {
            view! { <OpenQuestion position question answer=chosen.into() choose is_checked /> }.into_any()
        }
        RoundQuestion::Story(question) => view! { <OpenStoryQuestion question chosen is_checked /> }.into_any(),
    };

    view! {
        <div class="exam">
            <fieldset
                class="practice-fields"
                lang=is_of_exam.then_some("en")
                dir=is_of_exam.then_some("ltr")
                disabled=move || is_checked.get()
                on:keydown=submit_on_enter
            >
                {fields}
            </fieldset>
            <Anew view=verdict_or_button />
            <details hidden=!is_of_exam open=position == 0>
                <summary>{t(texts::ASSUMPTIONS)}</summary>
                <small lang="en">{verbatim(rules)}</small>
            </details>
        </div>
    }
}

/// The verdict on an answer, the reason for the right one, and the buttons that continue.
#[component]
fn Verdict(question: RoundQuestion, answer: usize) -> impl IntoView {
    let page = use_page();
    let practice = page.state::<Practice>();
    let is_right = answer == question.right();
    let revisit = question.chapter_to_revisit(answer).map(|chapter| view! { <RevisitLink chapter /> });

    let right = right_answer_text(&question);
    let (proof_label, reason) = match question.clone() {
        RoundQuestion::Exam(question) => (question.proof.words(), view! { <ExamReason question answer /> }.into_any()),
        RoundQuestion::Story(question) => (texts::TO_STORY, view! { <p>{translated(&question.reason)}</p> }.into_any()),
    };
    let next_label = if practice.round.with_untracked(Round::is_complete) { texts::TO_RESULT } else { texts::NEXT };

    let show_proof = move |_| {
        let route = match &question {
            RoundQuestion::Exam(question) => proof_of(question),
            RoundQuestion::Story(question) => question.route(),
        };
        page.leave_dialog(move || _ = page.go(route));
    };

    view! {
        <div class="exam">
            <div id=VERDICT class="exam-reason practice-verdict" tabindex="-1" data-right=is_right.to_string()>
                <b>{if is_right { t(texts::RIGHT) } else { t(texts::wrong(&right)) }}</b>
                {reason}
            </div>
            <div class="with">
                <button class="primary" on:click=move |_| practice.change_and_refocus(Round::advance)>
                    {t(next_label)}
                </button>
                <button on:click=show_proof>{t(proof_label)}</button>
                {revisit}
            </div>
        </div>
    }
}

fn right_answer_text(question: &RoundQuestion) -> String {
    match question {
        RoundQuestion::Exam(question) => match &question.field {
            AnswerField::OneOf(options) => options[question.right].clone(),
            field => field.words(question.right),
        },
        RoundQuestion::Story(question) => translated(&question.quiz.answers.listed()[question.right].text),
    }
}

/// The belief behind an answer to an exam question, and the reason for the right one.
#[component]
fn ExamReason(question: Question, answer: usize) -> impl IntoView {
    let belief = belief(&question, answer).map(|belief| {
        view! { <p>{t(texts::BELIEF)} " " <span lang="en">{belief}</span></p> }
    });
    // A reason often has one sentence for each server.
    let reason =
        question.reason.split_inclusive(". ").map(|sentence| view! { <p>{with_references(verbatim(sentence))}</p> });

    view! {
        {belief}
        <div lang="en">{reason.collect_view()}</div>
        {texts::note(&question).map(|note| view! { <p>{t(note)}</p> })}
    }
}

/// The link to the chapter that teaches the right answer. An unfinished one opens where the reader has left it.
#[component]
fn RevisitLink(chapter: &'static str) -> impl IntoView {
    let page = use_page();
    let course = Course::first();
    let number = course.number(chapter)?;
    let words = t(texts::revisit(number, &course.chapter(number)?.title));

    let route = move || chapter_link::resume(number);
    let open = move |event: MouseEvent| {
        event.prevent_default();
        page.leave_dialog(move || _ = page.go(route()));
    };

    Some(view! {
        <a class="revisit" href=route().to_string() on:click=open>
            {words}
        </a>
    })
}

/// Returns the misconceptions behind an answer, if it is a typical wrong one.
fn belief(question: &Question, answer: usize) -> Option<String> {
    let beliefs: Vec<&str> = question.mistakes(answer).iter().map(|mistake| mistake.belief()).collect();
    (!beliefs.is_empty()).then(|| format!("“{}”", beliefs.join(" ")))
}

/// The verdicts of a round, each of which reopens its question, and the buttons for another round.
#[component]
fn RoundResult() -> impl IntoView {
    let practice = use_page().state::<Practice>();
    let round = practice.round.get_untracked();

    let row = |(position, (question, answer)): (usize, (&RoundQuestion, usize))| {
        let title = match question {
            RoundQuestion::Exam(question) => t(question.kind.title()),
            RoundQuestion::Story(question) => translated(&question.quiz.question),
        };
        let sign = if answer == question.right() { '✓' } else { '✕' };
        let review = move |_| practice.change_and_refocus(|round| round.review(position));
        view! {
            <li>
                <button on:click=review>{verbatim(format!("{sign} {}. ", position + 1))} {title}</button>
                {question.chapter_to_revisit(answer).map(|chapter| view! { <RevisitLink chapter /> })}
            </li>
        }
    };

    let restart = move |level| move |_| practice.change_and_refocus(|round| *round = random_round(level));
    let level = round.exam().level;
    let harder = Level::ALL.get(level as usize + 1).copied();

    view! {
        <div class="exam">
            <ol class="practice-results" role="list">
                {round.answered().enumerate().map(row).collect_view()}
            </ol>
            <div class="with">
                <button class="primary" on:click=restart(level)>
                    {t(texts::AGAIN)}
                </button>
                {harder.map(|level| view! { <button on:click=restart(level)>{t(texts::HARDER)}</button> })}
            </div>
        </div>
    }
}
