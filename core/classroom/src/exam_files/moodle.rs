//! The questions for a question bank of Moodle: <https://docs.moodle.org/en/Moodle_XML_format>.

use alloc::format;
use alloc::string::{String, ToString};

use raft_sim_explain::export::escaped;

use super::{mistakes, reason, table};
use crate::possible_logs::exam::{AnswerField, AnswerSheet, Edition, QuestionKind, SheetQuestion};

/// The share of each right tick box, by their number. Moodle refuses other percentages.
const SHARES: [&str; 7] = ["100", "50", "33.33333", "25", "20", "16.66667", "14.28571"];

/// Returns the questions as Moodle XML. From edition 2, each kind has a category, so that a quiz can draw one of each.
pub fn moodle_xml(sheet: &AnswerSheet, page: &str) -> String {
    let category = |below: &str| {
        let name = format!("$course$/Raft {} {}{below}", sheet.short_form(), sheet.name());
        format!("<question type=\"category\"><category><text>{name}</text></category></question>\n")
    };
    let mut xml = format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n{}", category(""));
    let questions = sheet.questions();
    let numbered = || questions.iter().zip(1..);
    let element = |(question, number)| element(number, question, sheet.rules(), page);
    if sheet.edition() == Edition::First {
        xml.extend(numbered().map(element));
    } else {
        for kind in QuestionKind::ALL.iter().filter(|kind| questions.iter().any(|question| question.kind == **kind)) {
            xml += &category(&format!("/{}", kind.title()));
            xml.extend(numbered().filter(|(question, _)| question.kind == *kind).map(element));
        }
    }
    xml + "</quiz>\n"
}

/// Returns a question. One with logs has the assumptions, because a quiz can show it alone.
fn element(number: usize, question: &SheetQuestion, rules: &str, page: &str) -> String {
    let rules =
        if question.kind == QuestionKind::Rule { String::new() } else { format!("<p><small>{rules}</small></p>") };
    format!(
        "<question type=\"{}\">\n<name><text>Raft {number:03}</text></name>\n<questiontext {}</questiontext>\n\
         <generalfeedback {}</generalfeedback>\n<defaultgrade>1</defaultgrade>\n{}</question>\n",
        if matches!(question.field, AnswerField::Index(_)) { "numerical" } else { "multichoice" },
        html(&format!("<p>{}</p>{}{rules}", escaped(&question.text), table(question))),
        html(&reason(question, page)),
        answers(question)
    )
}

fn answers(question: &SheetQuestion) -> String {
    let SheetQuestion { field, right, wrong, .. } = question;
    let answer = |fraction: &str, text: String, feedback: String| {
        format!("<answer fraction=\"{fraction}\" {text}<feedback {}</feedback></answer>\n", html(&feedback))
    };
    let feedback = |given: usize| mistakes(question.mistakes(given));
    let fraction = |given: usize| if given == *right { "100" } else { "0" };
    let options = |is_single: bool, letters: &str| {
        format!(
            "<single>{is_single}</single>\n<shuffleanswers>0</shuffleanswers>\n\
             <answernumbering>{letters}</answernumbering>\n"
        )
    };
    match field {
        AnswerField::OneOf(texts) => texts.iter().enumerate().fold(options(true, "ABCD"), |xml, (place, text)| {
            xml + &answer(fraction(place), html(&escaped(text)), feedback(place))
        }),
        // One wrong tick takes the whole point, or ticking all boxes would earn it.
        AnswerField::Servers(_) => {
            field.boxes().iter().enumerate().fold(options(false, "none"), |xml, (place, text)| {
                let share = SHARES[(right.count_ones() as usize).saturating_sub(1)];
                let fraction = if field.is_ticked(*right, place) { share } else { "-100" };
                xml + &answer(fraction, html(&escaped(text)), String::new())
            })
        }
        AnswerField::Index(_) => {
            let indexes = [*right].into_iter().chain(wrong.iter().map(|(index, _)| *index));
            let exactly = |index| format!("format=\"moodle_auto_format\"><text>{index}</text><tolerance>0</tolerance>");
            indexes.map(|index| answer(fraction(index), exactly(index.to_string()), feedback(index))).collect()
        }
    }
}

fn html(text: &str) -> String {
    format!("format=\"html\"><text>{}</text>", escaped(text))
}
