//! `raftlab exam`: writes exam questions about logs, and their key.

use std::io::Write;
use std::process::ExitCode;

use clap::{Args, ValueEnum, value_parser};
use raft_sim_classroom::exam_files::{self, proof_link};
use raft_sim_classroom::possible_logs::exam::{
    self, Choice, Kind, Level, MOST_QUESTIONS, MOST_STUDENTS, Question, RULES, letter,
};
use serde_json::{Value, json};

use crate::convert::base;
use crate::outcome::Outcome;
use crate::output::{Output, note};

/// Write exam questions about logs, with a key
#[derive(Args)]
pub struct Exam {
    /// Set the question: can these logs exist, who can win, which entries are safe, what does the reply contain
    #[arg(long, default_value = "mixed", value_parser = Kind::NAMES)]
    kind: String,
    /// Set the level
    #[arg(long, default_value = "medium", value_parser = Level::NAMES)]
    level: String,
    /// Set the number of questions
    #[arg(long, value_name = "N", default_value_t = 30, value_parser = value_parser!(u32).range(1..=i64::from(MOST_QUESTIONS)))]
    questions: u32,
    /// Set the seed; everyone who knows it can get the key
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u32,
    /// Set the format
    #[arg(long = "as", value_name = "FORMAT", default_value = "text")]
    format: ExamFormat,
    /// Print the questions and their key as JSON
    #[arg(long, conflicts_with = "format")]
    json: bool,
    /// Print a table with a link for each of N students, who all get different sheets
    #[arg(long, value_name = "N", conflicts_with_all = ["format", "json", "sheet"], value_parser = value_parser!(u32).range(1..=i64::from(MOST_STUDENTS)))]
    class: Option<u32>,
    /// Use the sheet with this number in the table of --class [default: a common sheet]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(0..=i64::from(MOST_STUDENTS)))]
    sheet: Option<u32>,
    /// Start links with the address of your playground [default: $PLAYGROUND_URL, else the address of
    /// `cargo xtask serve`]
    #[arg(long, value_name = "ADDRESS")]
    url: Option<String>,
}

#[derive(Clone, Copy, ValueEnum)]
enum ExamFormat {
    /// The questions as plain text
    Text,
    /// The key as plain text
    TextKey,
    /// The questions as a web page to print
    Sheet,
    /// The key as a web page to print
    Key,
    /// The questions and their key as Moodle XML
    Moodle,
}

impl Exam {
    /// Prints the exam in one format.
    pub fn run(self, out: &mut Output) -> Outcome {
        let exam = exam::Exam::read(&format!("{}.{}.{}.{}", self.kind, self.level, self.questions, self.seed))?;
        let sheet = exam.sheet(self.sheet.unwrap_or(0));
        let page = || base(self.url.clone().unwrap_or_default());
        let numbered = || sheet.questions().into_iter().zip(1..);
        let text = match (self.class, self.format) {
            (Some(students), _) => {
                let links = exam_files::links(&exam, students, &page()?);
                note(format!("grade the answers with: raftlab grade '{}' CLASS-LIST", exam.link()));
                links
            }
            _ if self.json => {
                let page = page()?;
                let questions: Vec<Value> =
                    sheet.questions().iter().map(|question| question_json(question, &page)).collect();
                let all = json!({ "exam": exam.link(), "sheet": sheet.name(), "rules": RULES, "questions": questions });
                format!("{all}\n")
            }
            (_, ExamFormat::Text) => {
                let questions: String = numbered().map(|(question, number)| question_text(number, &question)).collect();
                format!("Questions about Raft, sheet {}\n\n{RULES}\n{questions}", sheet.name())
            }
            (_, ExamFormat::TextKey) => {
                let page = page()?;
                let answers: String = numbered().map(|(question, number)| key_text(number, &question, &page)).collect();
                format!("Key, sheet {} of {}\n{answers}", sheet.name(), exam.link())
            }
            (_, ExamFormat::Sheet) => exam_files::sheet(&sheet),
            (_, ExamFormat::Key) => exam_files::key(&exam, &sheet, &page()?),
            (_, ExamFormat::Moodle) => exam_files::moodle(&sheet, &page()?),
        };
        out.write_all(text.as_bytes())?;
        Ok(ExitCode::SUCCESS)
    }
}

fn question_text(number: usize, question: &Question) -> String {
    let indexes: String = (1..=question.columns()).map(|index| format!("{index:>3}")).collect();
    let mut text = format!("\n{number}. {}\n   index{indexes}\n", question.text);
    for row in &question.logs.servers {
        let terms: String = row.log.iter().map(|term| format!("[{term}]")).collect();
        text += &format!("   {}    {terms}\n", row.server);
    }
    for (place, choice) in question.choices.iter().enumerate() {
        text += &format!("   {}. {}\n", letter(place), choice.text);
    }
    text
}

fn key_text(number: usize, question: &Question, page: &str) -> String {
    let right = question.right();
    let mut text = format!("\n{number}. {}. {}\n   {}\n", letter(right), question.choices[right].text, question.reason);
    for (place, choice) in question.choices.iter().enumerate() {
        for mistake in &choice.mistakes {
            text += &format!(
                "   {} comes from the misconception {}: \"{}\"\n",
                letter(place),
                mistake.name(),
                mistake.belief()
            );
        }
    }
    text + &format!("   {page}{}\n", proof_link(question))
}

fn question_json(question: &Question, page: &str) -> Value {
    let logs = question.logs.servers.iter().map(|row| row.log.iter().map(|term| term.0).collect::<Vec<_>>());
    let choice = |(place, choice): (usize, &Choice)| {
        let names: Vec<&str> = choice.mistakes.iter().map(|mistake| mistake.name()).collect();
        json!({ "letter": letter(place), "text": choice.text, "misconceptions": names })
    };
    json!({
        "logs": logs.collect::<Vec<_>>(),
        "question": question.text,
        "choices": question.choices.iter().enumerate().map(choice).collect::<Vec<_>>(),
        "answer": letter(question.right()),
        "reason": question.reason,
        "link": format!("{page}{}", proof_link(question)),
    })
}
