//! The dialog in which a student answers exam questions. It never says which answer is right.

use std::cell::RefCell;

use raft_sim_classroom::possible_logs::exam::{Choice, Question, RULES, Sheet, letter};

use super::text as says;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::storage::{self, Refusal, Value};
use crate::dom::widgets::{DialogContent, changing_field, text_button};
use crate::dom::{browser, versions};
use crate::scene::tint;

thread_local! {
    /// The sheet of the last link.
    static SHEET: RefCell<Option<Sheet>> = const { RefCell::new(None) };
}

/// Takes the sheet of a link.
pub(super) fn take(sheet: Sheet) {
    SHEET.set(Some(sheet));
}

/// Returns the dialog.
pub fn dialog() -> DialogContent {
    let body = SHEET.with_borrow(Clone::clone).map(form).into_iter().collect();
    DialogContent { title: says::SHEET, fields: false, body }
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
        storage::watch(move || answers.follow(&storage::read(&sheet.with(stored_as))));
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
        self.sheet.set(self.with_stored());
    }

    /// Returns the notes about the stored answers.
    fn cards(self) -> El {
        let card = |words: &str| html("div").class("editor-card").attr("role", "status").child(html("p").text(words));
        let take = move || {
            self.take_stored();
            browser::focus("sheet-link");
        };
        let differs = move || self.with_stored() != self.sheet.get();
        versions::warning(move || self.refusal.get())
            .when(move || self.followed.get(), move || card(says::FOLLOWS))
            .when(differs, move || card(says::DIFFERS).child(text_button(says::TAKE_STORED, take)))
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

fn form(given: Sheet) -> El {
    let questions = given.questions();
    let answers = Answers::of(given);
    let sheet = answers.sheet;
    let question = |(number, question): (usize, &Question)| {
        let choices = question.choices.iter().enumerate().map(|(place, choice)| {
            let input = html("input").attr("type", "radio").attr("name", format!("question-{number}"));
            let input = input.prop("checked", move || sheet.with(|sheet| sheet.answers[number] == Some(place)).into());
            let input = input.on("change", move |_| answers.choose(number, place));
            html("label").child(input).verbatim(&lettered(place, choice))
        });
        asked(number, question, choices.collect())
    };
    let progress = move || sheet.with(|sheet| says::answered(sheet.answered(), sheet.answers.len()));
    let link = move || browser::published() + &sheet.with(Sheet::link);
    html("div")
        .class("exam")
        .child(html("b").text(says::TASK))
        .child(paper().children(questions.iter().enumerate().map(question)))
        .child(answers.cards().class("versions sheet-notes"))
        .child(html("p").attr("role", "status").say(progress))
        .child(changing_field("sheet-link", says::HAND_IN, 0, None, link))
}

/// Returns the element for all questions, with their assumptions.
pub(super) fn paper() -> El {
    html("div").class("exam").attr("lang", "en").attr("dir", "ltr").child(html("small").verbatim(RULES))
}

/// Returns an answer with its letter.
pub(super) fn lettered(place: usize, choice: &Choice) -> String {
    format!("{}. {}", letter(place), choice.text)
}

/// Returns a question with its logs and answers.
pub(super) fn asked(place: usize, question: &Question, choices: Vec<El>) -> El {
    let head = |scope, text: String| html("th").attr("scope", scope).verbatim(&text);
    let indexes = (1..=question.columns()).map(|index| head("col", index.to_string()));
    let rows = question.logs.servers.iter().map(|row| {
        let cells =
            row.log.iter().map(|term| html("td").class(&format!("bg{}", tint(*term))).verbatim(&term.to_string()));
        html("tr").child(head("row", row.server.to_string())).children(cells)
    });
    let logs = html("table").child(html("tr").child(head("col", "index".into())).children(indexes)).children(rows);
    html("fieldset")
        .child(html("legend").child(html("b").verbatim(&format!("{}. ", place + 1))).verbatim(&question.text))
        .child(html("div").class("with").child(logs).child(html("div").class("exam-choices").children(choices)))
}
