//! The dialog in which a student answers exam questions. It never says which answer is right.
//!
//! Answers come from the student, from the link, and from the storage, which all tabs share. A tab stores one answer at
//! a time and takes over only those that change there, so two tabs never overwrite each other's whole sheet.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Question, Sheet};
use raft_sim_engine::share_link::route::Overlay;

use super::answer_view::OpenQuestion;
use super::links::LinkedSheet;
use super::paper_view::ExamPaper;
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::components::modal::Modal;
use crate::dom::copy_and_save::CopyField;
use crate::dom::flow::When;
use crate::dom::version_cards::StorageWarning;
use crate::host;
use crate::host::storage::{self, Refusal, Value};
use crate::signal::{SetIfNew as _, react};
use crate::state::page::use_page;
use crate::state::sharing::link_base;
use crate::text::language::t;

/// The dialog with the sheet of the last link.
#[component]
pub fn SheetDialog() -> impl IntoView {
    let given = use_page().state::<LinkedSheet>().0.borrow().clone();
    view! { <Modal title=texts::SHEET>{given.map(|given| view! { <SheetForm given /> })}</Modal> }
}

/// The questions, the progress, and the link to hand in.
#[component]
fn SheetForm(given: Sheet) -> impl IntoView {
    let questions = given.questions().into_iter().enumerate();
    let rules = given.rules();
    let answers = Answers::of(given);
    let sheet = answers.sheet;

    // Some students hand in the URL.
    let page = use_page();
    react(move || page.set_dialog_content(Overlay::Sheet(sheet.with(Sheet::link))));

    view! {
        <div class="exam">
            <b>{t(texts::TASK)}</b>
            <ExamPaper rules>
                {questions
                    .map(|(position, question)| view! { <StoredQuestion answers position question /> })
                    .collect_view()}
            </ExamPaper>
            <SheetNotes answers />
            <p role="status">{move || t(sheet.with(|sheet| texts::answered(sheet.answered(), sheet.answers.len())))}</p>
            <CopyField id="sheet-link" name=texts::HAND_IN text=move || link_base::get() + &sheet.with(Sheet::link) />
            <LinkNotice is_hand_in=true />
        </div>
    }
}

/// A question whose answer the sheet stores.
#[component]
fn StoredQuestion(answers: Answers, position: usize, question: Question) -> impl IntoView {
    let answer = Signal::derive(move || answers.sheet.with(|sheet| sheet.answers[position]));
    let choose = Callback::new(move |answer| answers.choose(position, answer));
    view! { <OpenQuestion position question answer choose /> }
}

/// The notes about the stored answers.
#[component]
fn SheetNotes(answers: Answers) -> impl IntoView {
    let take = move |_| {
        answers.take_stored();
        host::focus("sheet-link");
    };

    view! {
        <div class="versions sheet-notes">
            <StorageWarning refusal=move || answers.refusal.get() />
            <When holds=move || answers.is_from_other_tab.get()>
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
    sheet: RwSignal<Sheet>,
    /// The stored answers as this tab last read them.
    stored: RwSignal<Vec<Option<usize>>>,
    /// True if the last change of the sheet came from another tab.
    is_from_other_tab: RwSignal<bool>,
    refusal: RwSignal<Option<Refusal>>,
}

impl Answers {
    /// A link without answers gets those that the student chose earlier in this browser.
    fn of(sheet: Sheet) -> Answers {
        let is_blank = sheet.answered() == 0;
        let stored = answers_in(&storage::read(&storage_key(&sheet)).text);
        let sheet = RwSignal::new(sheet);
        let stored = RwSignal::new(stored);
        let answers = Answers { sheet, stored, is_from_other_tab: RwSignal::new(false), refusal: RwSignal::new(None) };

        if is_blank {
            answers.take_stored();
        }
        storage::watch(move || answers.merge_stored_changes(&storage::read(&sheet.with_untracked(storage_key))));
        answers
    }

    /// Stores one answer, or takes it back. The sheet's other answers are stored only where the storage has none.
    fn choose(self, position: usize, answer: Option<usize>) {
        self.is_from_other_tab.set_if_new(false);
        self.sheet.update(|sheet| sheet.answers[position] = answer);

        let sheet = self.sheet.get_untracked();
        // While the browser refuses to store, the closure runs again at each read, on the text that is stored then.
        let value = storage::change(&storage_key(&sheet), move |stored| {
            let mut sheet = with_answers(&sheet, answers_in(stored));
            sheet.answers[position] = answer;
            sheet.link()
        });

        self.merge_stored_changes(&value);
        self.refusal.set_if_new(value.refusal);
    }

    /// Copies to the sheet each answer that has changed in the storage since this tab last read it.
    fn merge_stored_changes(self, value: &Value) {
        let before = self.stored.get_untracked();
        let now = answers_in(&value.text);

        let mut sheet = self.sheet.get_untracked();
        for (position, (answer, new)) in sheet.answers.iter_mut().zip(&now).enumerate() {
            let old = before.get(position).copied().flatten();
            if old != *new {
                *answer = *new;
            }
        }

        if self.sheet.with_untracked(|old| *old != sheet) {
            self.sheet.set(sheet);
            self.is_from_other_tab.set_if_new(true);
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

fn storage_key(sheet: &Sheet) -> String {
    let name = format!("sheet.{}.{}", sheet.form(), sheet.name());
    storage::usable_name(&name, |link| Sheet::read(link).is_ok())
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
