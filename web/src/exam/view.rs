//! The dialog in which an instructor chooses exam questions, reads their key, and saves them.

use leptos::prelude::{event_target_value, untrack};
use raft_sim_classroom::exam_files;
use raft_sim_classroom::possible_logs::exam::{
    EXAM_LINK, Exam, Kind, Level, MOST_QUESTIONS, MOST_STUDENTS, Question, SHEET_LINK, Sheet,
};
use raft_sim_scenario::text::Text;

use super::sheet_view::{self, asked, lettered, paper};
use super::text as says;
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{DialogContent, changing_field, option, save_file, text_button};
use crate::state::app_state::{Dialog, Page};
use crate::state::exam::{self, choose, chosen};
use crate::state::tasks::Task;
use crate::text::common;

/// Opens the link of an exam or of a sheet, and returns true if it is valid. Returns `None` for other links.
pub fn open_link(page: Page, link: &str) -> Option<bool> {
    let opened = match &link[link.find('#')?..] {
        link if link.starts_with(EXAM_LINK) => Exam::read(link).map(exam::open).map(|()| Dialog::Exam),
        link if link.starts_with(SHEET_LINK) => Sheet::read(link).map(sheet_view::take).map(|()| Dialog::Sheet),
        _ => return None,
    };
    match &opened {
        Ok(dialog) => page.dialog.set(Some(*dialog)),
        Err(why) => page.tell("This link could not be opened.", common::error(why.into()), ""),
    }
    Some(opened.is_ok())
}

/// Returns the dialog.
pub fn dialog(page: Page) -> DialogContent {
    page.pause();
    // A new random seed is stored, too.
    choose(chosen());
    let students = RwSignal::new(30u32);
    let save = |words, name: &'static str, file: fn(&Exam, u32, &str) -> String| {
        text_button(words, move || save_file(name, &file(&chosen(), students.get_untracked(), &browser::published())))
    };
    let files = html("div")
        .class("with")
        .child(save(says::FILES[0], "raft-sheet.html", |exam, _, _| exam_files::sheet(&exam.sheet(0))).class("primary"))
        .child(save(says::FILES[1], "raft-key.html", |exam, _, page| exam_files::key(exam, &exam.sheet(0), page)))
        .child(save(says::FILES[2], "raft-moodle.xml", |exam, _, page| exam_files::moodle(&exam.sheet(0), page)));
    let class = html("div")
        .class("with")
        .child(number("Students", students.get(), MOST_STUDENTS, Box::new(move |count| students.set(count))))
        .child(save(says::LINKS, "raft-links.csv", exam_files::links))
        .child(page.dialog_button(Dialog::GradeExam, says::GRADE));
    let body = html("div")
        .class("exam")
        .child(settings())
        .child(files)
        .child(html("p").text(says::HOMEWORK))
        .child(class)
        .child(changing_field("exam-link", says::LINK, 0, None, || browser::published() + &chosen().link()))
        .slot(move || {
            let questions = chosen().sheet(0).questions().into_iter().enumerate();
            Some(paper().children(questions.map(|(place, question)| with_key(page, place, question))))
        });
    DialogContent { title: says::TITLE, fields: false, body: vec![body] }
}

/// Returns the fields that determine the exam, and the other stored exams.
pub fn settings() -> El {
    let restored = RwSignal::new(());
    let restore = move |link: &str| {
        Exam::read(link).into_iter().for_each(choose);
        restored.set(());
    };
    let fields = html("div").attr("id", "exam-fields").attr("tabindex", "-1").slot(move || {
        restored.track();
        Some(untrack(fields))
    });
    html("div")
        .class("exam-stored")
        .child(exam::stored().cards(says::STORED, "exam-fields", String::new, restore))
        .child(fields)
}

fn fields() -> El {
    let now = chosen();
    html("div")
        .class("exam-settings")
        .child(select("Kind", &says::KINDS, now.kind as usize, |n| Exam { kind: Kind::ALL[n], ..chosen() }))
        .child(select("Level", &Level::NAMES, now.level as usize, |n| Exam { level: Level::ALL[n], ..chosen() }))
        .child(number("Questions", now.count, MOST_QUESTIONS, Box::new(|count| choose(Exam { count, ..chosen() }))))
        .child(number("Seed", now.seed, u32::MAX, Box::new(|seed| choose(Exam { seed, ..chosen() }))))
}

fn labelled(name: &str, field: El) -> El {
    html("label").child(html("span").text(name)).text(" ").child(field)
}

fn select(name: &str, options: &[&str], now: usize, exam: fn(usize) -> Exam) -> El {
    let options = options.iter().enumerate().map(|(n, words)| option(n, *words, n == now));
    labelled(name, html("select").on_number("change", move |n| choose(exam(n as usize))).children(options))
}

fn number(name: &'static str, now: u32, most: u32, set: Box<dyn Fn(u32)>) -> El {
    let wrong = RwSignal::new(Text::default());
    let change = move |event| {
        let given = event_target_value(&event);
        let taken = given.trim().parse().ok().filter(|number| (1..=most).contains(number)).map(&set);
        wrong.set(taken.map_or_else(|| says::no_number(name, &given, most), |()| Text::default()));
    };
    let field = html("input").attr("type", "text").attr("inputmode", "numeric").attr("value", now.to_string());
    let field = field.attr("size", most.to_string().len().to_string()).on("change", change);
    html("div")
        .child(labelled(name, field))
        .child(html("p").class("warm").attr("role", "alert").say(move || wrong.get()))
}

fn with_key(page: Page, place: usize, question: Question) -> El {
    let choices = question.choices.iter().enumerate().map(|(place, choice)| {
        let text = lettered(place, choice);
        let mistakes = choice
            .mistakes
            .iter()
            .map(|mistake| html("small").verbatim(&format!("Misconception: “{}”", mistake.belief())));
        match choice.mistakes.is_empty() {
            true => html("b").verbatim("✓ ").verbatim(&text),
            false => html("p").verbatim("✕ ").verbatim(&text).children(mistakes),
        }
    });
    let shown = asked(place, &question, choices.collect()).child(html("p").verbatim(&question.reason));
    let words = if question.proof.is_some() { says::PLAY } else { says::CONTRADICTION };
    let prove = move || {
        let link = exam_files::proof_link(&question);
        page.leave_dialog(move || {
            // The calm start has no logs.
            page.show_tools();
            page.dispatch(Task::OpenLink(link));
        });
    };
    shown.child(text_button(words, prove).class("small"))
}
