//! The dialog in which a student answers exam questions. It never says which answer is right.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{AnswerSheet, SheetQuestion};

use super::answer_view::OpenQuestion;
use super::paper_view::ExamPaper;
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::components::modal::Modal;
use crate::dom::browser;
use crate::dom::flow::When;
use crate::dom::signal::SetIfNew as _;
use crate::dom::storage::{self, Refusal, Value};
use crate::dom::take_away::CopyField;
use crate::dom::versions::StorageWarning;
use crate::state::app_state::{Page, use_page};
use crate::state::link_base;
use crate::text::language::t;

/// The sheet of the last link.
#[derive(Default)]
struct LinkedSheet(RefCell<Option<AnswerSheet>>);

/// Takes the sheet of a link.
pub(super) fn take(page: Page, sheet: AnswerSheet) {
    page.state::<LinkedSheet>().0.replace(Some(sheet));
}

/// The dialog with the sheet of the last link.
#[component]
pub fn SheetDialog() -> impl IntoView {
    let given = use_page().state::<LinkedSheet>().0.borrow().clone();
    view! { <Modal title=texts::SHEET>{given.map(|given| view! { <SheetForm given /> })}</Modal> }
}

/// The questions, the progress, and the link to hand in.
#[component]
fn SheetForm(given: AnswerSheet) -> impl IntoView {
    let questions = given.questions().into_iter().enumerate();
    let (rules, answers) = (given.rules(), Answers::of(given));
    let sheet = answers.sheet;
    view! {
        <div class="exam">
            <b>{t(texts::TASK)}</b>
            <ExamPaper rules>
                {questions
                    .map(|(number, question)| view! { <StoredQuestion answers number question /> })
                    .collect_view()}
            </ExamPaper>
            <SheetNotes answers />
            <p role="status">{move || t(sheet.with(|sheet| texts::answered(sheet.answered(), sheet.answers.len())))}</p>
            <CopyField
                id="sheet-link"
                name=texts::HAND_IN
                text=move || link_base::get() + &sheet.with(AnswerSheet::link)
            />
            <LinkNotice is_hand_in=true />
        </div>
    }
}

/// A question whose answer the sheet stores.
#[component]
fn StoredQuestion(answers: Answers, number: usize, question: SheetQuestion) -> impl IntoView {
    let answer = Signal::derive(move || answers.sheet.with(|sheet| sheet.answers[number]));
    let choose = Callback::new(move |answer| answers.choose(number, answer));
    view! { <OpenQuestion number question answer choose /> }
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
                    <p>{t(texts::FOLLOWS)}</p>
                </div>
            </When>
            <When holds=move || answers.with_stored() != answers.sheet.get()>
                <div class="editor-card" role="status">
                    <p>{t(texts::DIFFERS)}</p>
                    <button on:click=take>{t(texts::TAKE_STORED)}</button>
                </div>
            </When>
        </div>
    }
}

/// The answers on the sheet and in the storage. They differ only if the link has brought answers.
#[derive(Clone, Copy)]
struct Answers {
    sheet: RwSignal<AnswerSheet>,
    stored: RwSignal<Vec<Option<usize>>>,
    /// True if the last change of the sheet came from another tab.
    followed: RwSignal<bool>,
    refusal: RwSignal<Option<Refusal>>,
}

impl Answers {
    /// A link without answers gets those that the student chose earlier in this browser.
    fn of(sheet: AnswerSheet) -> Answers {
        let (is_blank, stored) = (sheet.answered() == 0, answers_in(&storage::read(&stored_as(&sheet)).text));
        let (sheet, stored) = (RwSignal::new(sheet), RwSignal::new(stored));
        let answers = Answers { sheet, stored, followed: RwSignal::new(false), refusal: RwSignal::new(None) };
        if is_blank {
            answers.take_stored();
        }
        storage::watch(move || answers.follow(&storage::read(&sheet.with_untracked(stored_as))));
        answers
    }

    /// Stores one answer, or takes it back. The other answers of the sheet replace no stored ones.
    fn choose(self, number: usize, answer: Option<usize>) {
        self.followed.set_if_new(false);
        self.sheet.update(|sheet| sheet.answers[number] = answer);
        let sheet = self.sheet.get_untracked();
        let value = storage::change(&stored_as(&sheet), move |stored| {
            let mut sheet = with_answers(&sheet, answers_in(stored));
            sheet.answers[number] = answer;
            sheet.link()
        });
        self.follow(&value);
        self.refusal.set_if_new(value.refusal);
    }

    /// Takes the answers that have changed in the storage.
    fn follow(self, value: &Value) {
        let (before, now) = (self.stored.get_untracked(), answers_in(&value.text));
        let mut sheet = self.sheet.get_untracked();
        for (place, (own, new)) in sheet.answers.iter_mut().zip(&now).enumerate() {
            if before.get(place).unwrap_or(&None) != new {
                *own = *new;
            }
        }
        if self.sheet.with_untracked(|old| *old != sheet) {
            self.sheet.set(sheet);
            self.followed.set_if_new(true);
        }
        self.stored.set_if_new(now);
    }

    fn with_stored(self) -> AnswerSheet {
        with_answers(&self.sheet.get(), self.stored.get())
    }

    fn take_stored(self) {
        self.sheet.set(untrack(|| self.with_stored()));
    }
}

fn stored_as(sheet: &AnswerSheet) -> String {
    format!("sheet.{}.{}", sheet.form(), sheet.name())
}

fn answers_in(link: &str) -> Vec<Option<usize>> {
    AnswerSheet::read(link).map(|sheet| sheet.answers).unwrap_or_default()
}

/// Returns a sheet with other answers. It keeps its own answer where the list has none.
fn with_answers(sheet: &AnswerSheet, answers: Vec<Option<usize>>) -> AnswerSheet {
    let mut sheet = sheet.clone();
    for (own, other) in sheet.answers.iter_mut().zip(answers) {
        *own = other.or(*own);
    }
    sheet
}
