//! The dialog in which a student answers exam questions. It never says which answer is right.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Question, Sheet};

use super::paper_view::{ExamPaper, ExamQuestion, lettered};
use super::text as says;
use crate::dom::browser;
use crate::dom::flow::When;
use crate::dom::signal::SetIfNew as _;
use crate::dom::storage::{self, Refusal, Value};
use crate::dom::take_away::CopyField;
use crate::dom::versions::StorageWarning;
use crate::state::app_state::{Page, use_page};
use crate::state::modal::Modal;
use crate::text::language::t;

/// The sheet of the last link.
#[derive(Default)]
struct LinkedSheet(RefCell<Option<Sheet>>);

/// Takes the sheet of a link.
pub(super) fn take(page: Page, sheet: Sheet) {
    page.state::<LinkedSheet>().0.replace(Some(sheet));
}

/// The dialog with the sheet of the last link.
#[component]
pub fn SheetDialog() -> impl IntoView {
    let given = use_page().state::<LinkedSheet>().0.borrow().clone();
    view! { <Modal title=says::SHEET>{given.map(|given| view! { <SheetForm given /> })}</Modal> }
}

/// The questions, the progress, and the link to hand in.
#[component]
fn SheetForm(given: Sheet) -> impl IntoView {
    let questions = given.questions().into_iter().enumerate();
    let answers = Answers::of(given);
    let sheet = answers.sheet;
    view! {
        <div class="exam">
            <b>{t(says::TASK)}</b>
            <ExamPaper>
                {questions.map(|(number, question)| view! { <OpenQuestion answers number question /> }).collect_view()}
            </ExamPaper>
            <SheetNotes answers />
            <p role="status">{move || t(sheet.with(|sheet| says::answered(sheet.answered(), sheet.answers.len())))}</p>
            <CopyField
                id="sheet-link"
                name=says::HAND_IN
                text=move || browser::published() + &sheet.with(Sheet::link)
            />
        </div>
    }
}

/// A question whose answers the student can choose.
#[component]
fn OpenQuestion(answers: Answers, number: usize, question: Question) -> impl IntoView {
    let choices = question.choices.iter().enumerate().map(|(place, choice)| {
        view! {
            <label>
                <input
                    type="radio"
                    name=format!("question-{number}")
                    prop:checked=move || answers.sheet.with(|sheet| sheet.answers[number] == Some(place))
                    on:change=move |_| answers.choose(number, place)
                />
                {lettered(place, choice)}
            </label>
        }
    });
    let choices = choices.collect_view().into_any();
    view! { <ExamQuestion place=number question choices /> }
}

/// The notes about the stored answers.
#[component]
fn SheetNotes(answers: Answers) -> impl IntoView {
    let take = move |_| {
        answers.take_stored();
        browser::focus("sheet-link");
    };
    view! {
        <div class="versions sheet-notes">
            <StorageWarning refusal=move || answers.refusal.get() />
            <When holds=move || answers.followed.get()>
                <div class="editor-card" role="status">
                    <p>{t(says::FOLLOWS)}</p>
                </div>
            </When>
            <When holds=move || answers.with_stored() != answers.sheet.get()>
                <div class="editor-card" role="status">
                    <p>{t(says::DIFFERS)}</p>
                    <button on:click=take>{t(says::TAKE_STORED)}</button>
                </div>
            </When>
        </div>
    }
}

/// The answers on the sheet and in the storage. They differ only if the link has brought answers.
#[derive(Clone, Copy)]
struct Answers {
    sheet: RwSignal<Sheet>,
    stored: RwSignal<Vec<Option<usize>>>,
    /// True if the last change of the sheet came from another tab.
    followed: RwSignal<bool>,
    refusal: RwSignal<Option<Refusal>>,
}

impl Answers {
    /// A link without answers gets those that the student chose earlier in this browser.
    fn of(sheet: Sheet) -> Answers {
        let (is_blank, stored) = (sheet.answered() == 0, answers_in(&storage::read(&stored_as(&sheet)).text));
        let (sheet, stored) = (RwSignal::new(sheet), RwSignal::new(stored));
        let answers = Answers { sheet, stored, followed: RwSignal::new(false), refusal: RwSignal::new(None) };
        if is_blank {
            answers.take_stored();
        }
        storage::watch(move || answers.follow(&storage::read(&sheet.with_untracked(stored_as))));
        answers
    }

    /// Stores one answer. The other answers of the sheet replace no stored ones.
    fn choose(self, number: usize, place: usize) {
        self.followed.set_if_new(false);
        self.sheet.update(|sheet| sheet.answers[number] = Some(place));
        let sheet = self.sheet.get_untracked();
        let value = storage::change(&stored_as(&sheet), move |stored| {
            let mut sheet = with_answers(&sheet, answers_in(stored));
            sheet.answers[number] = Some(place);
            sheet.link()
        });
        self.follow(&value);
        self.refusal.set_if_new(value.refusal);
    }

    /// Takes the answers that have changed in the storage.
    fn follow(self, value: &Value) {
        let (before, now) = (self.stored.get_untracked(), answers_in(&value.text));
        let changed = now.iter().enumerate().map(|(n, answer)| answer.filter(|_| before.get(n) != Some(answer)));
        let sheet = with_answers(&self.sheet.get_untracked(), changed.collect());
        if self.sheet.with_untracked(|old| *old != sheet) {
            self.sheet.set(sheet);
            self.followed.set_if_new(true);
        }
        self.stored.set_if_new(now);
    }

    fn with_stored(self) -> Sheet {
        with_answers(&self.sheet.get(), self.stored.get())
    }

    fn take_stored(self) {
        self.sheet.set(untrack(|| self.with_stored()));
    }
}

fn stored_as(sheet: &Sheet) -> String {
    format!("sheet.{}.{}", sheet.form(), sheet.name())
}

fn answers_in(link: &str) -> Vec<Option<usize>> {
    Sheet::read(link).map(|sheet| sheet.answers).unwrap_or_default()
}

/// Returns a sheet with other answers. It keeps its own answer where the list has none.
fn with_answers(sheet: &Sheet, answers: Vec<Option<usize>>) -> Sheet {
    let mut sheet = sheet.clone();
    for (own, other) in sheet.answers.iter_mut().zip(answers) {
        *own = other.or(*own);
    }
    sheet
}
