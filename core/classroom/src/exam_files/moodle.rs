//! The questions for a question bank of Moodle: <https://docs.moodle.org/en/Moodle_XML_format>.

use alloc::format;
use alloc::string::String;

use raft_sim_explain::export::escaped;

use super::{mistakes, reason, table};
use crate::possible_logs::exam::{AnswerField, Edition, Question, QuestionKind, Sheet};

/// The percentage for each right tick box, if one to seven boxes are right. Moodle refuses other values.
const SHARES: [&str; 7] = ["100", "50", "33.33333", "25", "20", "16.66667", "14.28571"];

/// Returns the questions as Moodle XML. From edition 2, each kind has a category, so a quiz can draw one of each.
pub fn moodle_xml(sheet: &Sheet, page: &str) -> String {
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
fn element(number: usize, question: &Question, rules: &str, page: &str) -> String {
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

/// Returns the options and the `<answer>` elements of a question.
fn answers(question: &Question) -> String {
    let Question { field, right, wrong, .. } = question;
    let all_or_nothing = |given: usize, text: &str| {
        let fraction = if given == *right { "100" } else { "0" };
        answer(fraction, text, &mistakes(question.mistakes(given)))
    };

    let mut xml = options(field);
    match field {
        AnswerField::OneOf(texts) => {
            for (position, text) in texts.iter().enumerate() {
                xml += &all_or_nothing(position, &html(&escaped(text)));
            }
        }
        AnswerField::Servers(_) => {
            // Without a server, the one right box is "No server".
            let right_boxes = right.count_ones().max(1) as usize;
            for (position, text) in field.boxes().iter().enumerate() {
                // One wrong tick takes the whole point, or ticking all boxes would earn it.
                let fraction = if field.is_ticked(*right, position) { SHARES[right_boxes - 1] } else { "-100" };
                xml += &answer(fraction, &html(&escaped(text)), "");
            }
        }
        AnswerField::Index(_) => {
            for index in [*right].into_iter().chain(wrong.iter().map(|(index, _)| *index)) {
                let text = format!("format=\"moodle_auto_format\"><text>{index}</text><tolerance>0</tolerance>");
                xml += &all_or_nothing(index, &text);
            }
        }
    }
    xml
}

fn options(field: &AnswerField) -> String {
    let (is_single, letters) = match field {
        AnswerField::OneOf(_) => (true, "ABCD"),
        AnswerField::Servers(_) => (false, "none"),
        AnswerField::Index(_) => return String::new(),
    };
    format!(
        "<single>{is_single}</single>\n<shuffleanswers>0</shuffleanswers>\n\
         <answernumbering>{letters}</answernumbering>\n"
    )
}

/// Returns an answer that earns `fraction` percent of the point. `text` ends the start tag, as [`html`] does.
fn answer(fraction: &str, text: &str, feedback: &str) -> String {
    format!("<answer fraction=\"{fraction}\" {text}<feedback {}</feedback></answer>\n", html(feedback))
}

/// Ends an open start tag with its `format` attribute, and adds HTML as the content.
fn html(text: &str) -> String {
    format!("format=\"html\"><text>{}</text>", escaped(text))
}
