//! An exam as files: a sheet and its key to print, the links for a class, Moodle XML, and the report of a student.
//! `page` is the URL of the playground, with which each link starts.

mod moodle;

use alloc::format;
use alloc::string::String;

use raft_sim_explain::export::escaped;

pub use self::moodle::moodle_xml;
use crate::possible_logs::exam::{AnswerField, Edition, Exam, Marks, Misconception, Question, Sheet};

const STYLE: &str = "body{font:11pt/1.4 system-ui,sans-serif;max-width:48rem;margin:1rem auto;padding:0 1rem}\
    h1{font-size:16pt}section{break-inside:avoid;border-top:1px solid #888;padding:.2em 0 .8em}p{margin:.5em 0}\
    div{display:flex;flex-wrap:wrap;gap:.5em 2em;align-items:center}ul{list-style:none;margin:0;padding:0}\
    li{margin:.3em 0}small{display:block;margin-left:2.4em;max-width:24em}@page{margin:16mm}";

/// The additional style for a row of tick boxes, and for the typical mistakes below it.
const STYLE_OF_EDITION_2: &str = ".servers li{display:inline-block;margin-right:1.2em}p small{display:inline;margin:0}";

/// The numbers of underscores on which a student writes a name and an index.
const NAME_BLANK: usize = 36;
const INDEX_BLANK: usize = 6;

/// Returns a web page with the questions.
pub fn sheet_page(sheet: &Sheet) -> String {
    let mut html = head("Questions about Raft", sheet);
    html += &format!("<p>Name: {}</p>\n<p>{}</p>\n", "_".repeat(NAME_BLANK), sheet.rules());
    for (position, question) in sheet.questions().iter().enumerate() {
        html += &section(position, question, &blank_field(&question.field), "");
    }
    html + "</main>\n</html>\n"
}

/// Returns a web page with the right answers, their reasons and runs. It prints the exam's link, which grading needs.
pub fn key_page(exam: &Exam, sheet: &Sheet, page: &str) -> String {
    let link = exam.link();
    // Own logs make the link one word that is wider than the paper.
    let style = if exam.own.is_empty() { "" } else { " style=\"overflow-wrap:anywhere\"" };
    let exam = format!("<p>Exam: <a href=\"{}{link}\"{style}>{link}</a></p>\n", escaped(page));
    head("Key", sheet) + &exam + &solved_questions(sheet, page)
}

/// Returns a web page for a student, with the points, and each answer beside the right one. It lacks the exam's link,
/// which would open the keys of all other students.
pub fn report_page(marks: &Marks, name: &str, page: &str) -> String {
    let points = format!("<p><b>{marks}</b></p>\n");
    head(&format!("Report for {}", escaped(name)), &marks.sheet) + &points + &solved_questions(&marks.sheet, page)
}

/// Returns the rest of a key or a report: the right answers in short, and then each question with its reason.
fn solved_questions(sheet: &Sheet, page: &str) -> String {
    let mut answers = String::new();
    let mut sections = String::new();
    for (position, question) in sheet.questions().iter().enumerate() {
        let words = |answer| escaped(&question.field.words(answer));
        answers += &format!("{}&nbsp;<b>{}</b>&emsp; ", position + 1, words(question.right));

        let given = sheet.answers[position].map(|given| format!("<p><b>The student chose {}.</b></p>", words(given)));
        let notes = given.unwrap_or_default() + &reason(question, page) + &typical_wrong_answers(question);
        sections += &section(position, question, &solved_field(question), &notes);
    }

    format!("<p>{answers}</p>\n{sections}</main>\n</html>\n")
}

/// Returns a table with a link for each student, as CSV.
pub fn class_links(exam: &Exam, students: u32, page: &str) -> String {
    let mut csv = String::from("sheet,link\n");
    for student in 1..=students {
        csv += &format!("{student},\"{}{}\"\n", page.replace('"', "%22"), exam.sheet(student).link());
    }
    csv
}

/// Returns the text that an instructor keeps beside the links for a class. It ends with the exam's link.
pub fn grading_note(exam: &Exam, page: &str) -> String {
    format!(
        "Keep this file to yourself: its link opens the keys of all sheets.\n\n\
         To grade the class, open the link, unfold \"Assign as homework\", and click \"Grade solutions\".\n\
         Or pass the link to \"raftlab grade\", before the class list.\n\n\
         {page}{}\n",
        exam.link()
    )
}

fn head(title: &str, sheet: &Sheet) -> String {
    let title = format!("{title}, sheet {}", sheet.heading());
    let more = if sheet.edition() == Edition::First { "" } else { STYLE_OF_EDITION_2 };
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n\
         <title>{title}</title>\n<style>{STYLE}{more}</style>\n<main>\n<h1>{title}</h1>\n"
    )
}

/// Returns a question with the list items of its answer field, and the notes of a key below them.
fn section(position: usize, question: &Question, items: &str, notes: &str) -> String {
    let opening = format!(
        "<section><p><b>{}.</b> {}</p><div>{}<ul{}>",
        position + 1,
        escaped(&question.text).replace(" = ", "&nbsp;=&nbsp;"),
        table(question),
        if has_letters(question) { "" } else { " class=\"servers\"" }
    );
    opening + items + "</ul></div>" + notes + "</section>\n"
}

fn has_letters(question: &Question) -> bool {
    matches!(question.field, AnswerField::OneOf(_))
}

fn blank_field(field: &AnswerField) -> String {
    if let AnswerField::Index(_) = field {
        return format!("<li>Up to index {}</li>", "_".repeat(INDEX_BLANK));
    }
    field.boxes().iter().map(|text| format!("<li>☐ {text}</li>", text = escaped(text))).collect()
}

/// Returns the answer field with the right answer. Each wrong answer with a letter names its misconceptions.
fn solved_field(question: &Question) -> String {
    let Question { field, right, .. } = question;
    if let AnswerField::Index(_) = field {
        return format!("<li>Up to index <b>{right}</b></li>");
    }

    let mut html = String::new();
    for (position, text) in field.boxes().iter().map(|text| escaped(text)).enumerate() {
        html += &if field.is_ticked(*right, position) {
            format!("<li>☒ <b>{text}</b></li>")
        } else if has_letters(question) {
            format!("<li>☐ {text}{}</li>", mistakes(question.mistakes(position)))
        } else {
            format!("<li>☐ {text}</li>")
        };
    }
    html
}

/// Lists the wrong answers with their misconceptions, unless [`solved_field`] shows them already.
fn typical_wrong_answers(question: &Question) -> String {
    let mut html = String::new();
    if !has_letters(question) {
        for (wrong, causes) in &question.wrong {
            html += &format!(
                "<p><small>Wrong: {}.</small>{}</p>",
                escaped(&question.field.words(*wrong)),
                mistakes(causes)
            );
        }
    }
    html
}

/// Returns the logs. Their style is in attributes, because a question in Moodle has no style sheet.
fn table(question: &Question) -> String {
    let rows = question.rows();
    if rows.is_empty() {
        return String::new();
    }

    let mut html = String::from("<table style=\"border-collapse:collapse;text-align:center\"><tr><td>index&nbsp;</td>");
    for index in 1..=question.columns() {
        html += &format!("<th scope=\"col\" style=\"width:1.8em;font-weight:normal\">{index}</th>");
    }

    for row in rows {
        html += &format!("</tr><tr><th scope=\"row\">{}</th>", escaped(&row.name));
        for term in &row.terms {
            html += &format!("<td style=\"border:1px solid\">{term}</td>");
        }
        if !row.facts.is_empty() {
            html += &"<td></td>".repeat(question.columns() - row.terms.len());
            html += &format!("<td style=\"padding-left:.6em;text-align:left\">{}</td>", escaped(&row.facts));
        }
    }
    html + "</tr></table>"
}

fn reason(question: &Question, page: &str) -> String {
    let link = escaped(&[page, &question.link()].concat());
    let words = question.proof.words();
    format!("<p>{} <a href=\"{link}\">{words}</a></p>", escaped(&question.reason))
}

fn mistakes(all: &[Misconception]) -> String {
    let mut html = String::new();
    for mistake in all {
        html += &format!(" <small>Misconception {}: “{}”</small>", mistake.name(), mistake.belief());
    }
    html
}
