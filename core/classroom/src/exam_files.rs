//! An exam as files: a sheet and its key to print, the links for a class, and Moodle XML. `page` is the address of the
//! playground, with which each link starts.

use alloc::format;
use alloc::string::String;

use raft_sim_engine::share_link::{View, encode};
use raft_sim_explain::export::escaped;
use raft_sim_scenario::parse;

use crate::possible_logs::exam::{Choice, Exam, Question, RULES, Sheet, letter};

const STYLE: &str = "body{font:11pt/1.4 system-ui,sans-serif;max-width:48rem;margin:1rem auto;padding:0 1rem}\
    h1{font-size:16pt}section{break-inside:avoid;border-top:1px solid #888;padding:.2em 0 .8em}p{margin:.5em 0}\
    div{display:flex;flex-wrap:wrap;gap:.5em 2em;align-items:center}ul{list-style:none;margin:0;padding:0}\
    li{margin:.3em 0}small{display:block;margin-left:2.4em;max-width:24em}@page{margin:16mm}";

/// Returns a web page with the questions.
pub fn sheet(sheet: &Sheet) -> String {
    let mut html = head("Questions about Raft", sheet);
    html += &format!("<p>Name: {}</p>\n<p>{RULES}</p>\n", "_".repeat(36));
    for (place, question) in sheet.questions().iter().enumerate() {
        html += &section(place, question, None);
    }
    html + "</main>\n</html>\n"
}

/// Returns a web page with the right answers, their reasons and runs, and the student's answers if the sheet has any.
pub fn key(exam: &Exam, sheet: &Sheet, page: &str) -> String {
    let (mut letters, mut sections) = (String::new(), String::new());
    for (place, question) in sheet.questions().iter().enumerate() {
        letters += &format!("{}&nbsp;<b>{}</b>&emsp; ", place + 1, letter(question.right()));
        let given = sheet.answers[place].map(|given| format!("<p><b>The student chose {}.</b></p>", letter(given)));
        sections += &section(place, question, Some(&(given.unwrap_or_default() + &reason(question, page))));
    }
    let (head, page, link) = (head("Key", sheet), escaped(page), exam.link());
    format!("{head}<p>Exam: <a href=\"{page}{link}\">{link}</a></p>\n<p>{letters}</p>\n{sections}</main>\n</html>\n")
}

/// Returns a table with a link for each student, as CSV.
pub fn links(exam: &Exam, students: u32, page: &str) -> String {
    let mut csv = String::from("sheet,link\n");
    for student in 1..=students {
        csv += &format!("{student},\"{}{}\"\n", page.replace('"', "%22"), exam.sheet(student).link());
    }
    csv
}

/// Returns the questions for a question bank of Moodle. Each has the assumptions, because a quiz can show it alone.
pub fn moodle(sheet: &Sheet, page: &str) -> String {
    let html = |text: &str| format!("format=\"html\"><text>{}</text>", escaped(text));
    let mut xml = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n\
         <question type=\"category\"><category><text>$course$/Raft {} {}</text></category></question>\n",
        sheet.form(),
        sheet.name()
    );
    for (place, question) in sheet.questions().iter().enumerate() {
        xml += &format!(
            "<question type=\"multichoice\">\n<name><text>Raft {:03}</text></name>\n<questiontext {}</questiontext>\n\
             <generalfeedback {}</generalfeedback>\n<defaultgrade>1</defaultgrade>\n<single>true</single>\n\
             <shuffleanswers>0</shuffleanswers>\n<answernumbering>ABCD</answernumbering>\n",
            place + 1,
            html(&format!("<p>{}</p>{}<p><small>{RULES}</small></p>", escaped(&question.text), table(question))),
            html(&reason(question, page))
        );
        for choice in &question.choices {
            let fraction = if choice.mistakes.is_empty() { 100 } else { 0 };
            let (text, feedback) = (html(&escaped(&choice.text)), html(&mistakes(choice)));
            xml += &format!("<answer fraction=\"{fraction}\" {text}<feedback {feedback}</feedback></answer>\n");
        }
        xml += "</question>\n";
    }
    xml + "</quiz>\n"
}

/// Returns the link to the run that proves the answer, or to the contradiction in impossible logs.
pub fn proof_link(question: &Question) -> String {
    match &question.proof {
        Some(text) => encode(&parse(text).expect("a proof is a scenario").scenario, &View::default()),
        None => question.logs.link(),
    }
}

fn head(title: &str, sheet: &Sheet) -> String {
    let title = format!("{title}, sheet {}", sheet.name());
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n\
         <title>{title}</title>\n<style>{STYLE}</style>\n<main>\n<h1>{title}</h1>\n"
    )
}

/// Returns a question. With a reason, the right answer is marked.
fn section(place: usize, question: &Question, reason: Option<&str>) -> String {
    let mut html = format!(
        "<section><p><b>{}.</b> {}</p><div>{}<ul>",
        place + 1,
        escaped(&question.text).replace(" = ", "&nbsp;=&nbsp;"),
        table(question)
    );
    for (place, choice) in question.choices.iter().enumerate() {
        let text = format!("{}. {}", letter(place), escaped(&choice.text));
        html += &match reason {
            None => format!("<li>☐ {text}</li>"),
            Some(_) if choice.mistakes.is_empty() => format!("<li>☒ <b>{text}</b></li>"),
            Some(_) => format!("<li>☐ {text}{}</li>", mistakes(choice)),
        };
    }
    html + "</ul></div>" + reason.unwrap_or_default() + "</section>\n"
}

/// Returns the logs. Their style is in attributes, because a question in Moodle has no style sheet.
fn table(question: &Question) -> String {
    let mut html = String::from("<table style=\"border-collapse:collapse;text-align:center\"><tr><td>index&nbsp;</td>");
    for index in 1..=question.columns() {
        html += &format!("<th scope=\"col\" style=\"width:1.8em;font-weight:normal\">{index}</th>");
    }
    for row in &question.logs.servers {
        html += &format!("</tr><tr><th scope=\"row\">{}</th>", row.server);
        for term in &row.log {
            html += &format!("<td style=\"border:1px solid\">{term}</td>");
        }
    }
    html + "</tr></table>"
}

fn reason(question: &Question, page: &str) -> String {
    let words = if question.proof.is_some() { "Play the run" } else { "Show the contradiction" };
    format!("<p>{} <a href=\"{}{}\">{words}</a></p>", escaped(&question.reason), escaped(page), proof_link(question))
}

fn mistakes(choice: &Choice) -> String {
    let mut html = String::new();
    for mistake in &choice.mistakes {
        html += &format!(" <small>Misconception {}: “{}”</small>", mistake.name(), mistake.belief());
    }
    html
}
