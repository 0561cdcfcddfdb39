//! `raftlab exam`: writes exam questions and their key.

use std::hash::{BuildHasher, RandomState};
use std::io::Write;
use std::process::ExitCode;

use clap::builder::PossibleValuesParser;
use clap::{Args, ValueEnum, value_parser};
use raft_sim_classroom::exam_files;
use raft_sim_classroom::possible_logs::exam::{
    AnswerField, Edition, Exam, Level, MOST_OWN_QUESTIONS, MOST_QUESTIONS, MOST_STUDENTS, Misconception, OwnQuestion,
    Question, QuestionKind, Sheet, letter,
};
use raft_sim_engine::share_link::route::{Overlay, Route};
use serde_json::{Value, json};

use crate::convert::base_url;
use crate::logs::read_table;
use crate::outcome::Outcome;
use crate::output::{Output, note};
use crate::source::sole_file;
use crate::suite::shell_word;

/// The number of the sheet that belongs to no student.
const COMMON_SHEET: u32 = 0;

/// Write exam questions with a key
#[derive(Args)]
pub struct WriteExam {
    /// The link of an exam that you have made before, which has all its options: `#exam=2.mixed.medium.30.7`
    /// [default: a new exam]
    #[arg(value_name = "EXAM", conflicts_with_all = ["edition", "kind", "level", "questions", "own", "seed"])]
    link: Option<String>,
    /// Set the edition. Use 1 only to repeat an exam of that edition, because its answers can be guessed
    #[arg(long, value_name = "N", default_value_t = 2, value_parser = value_parser!(u8).range(1..=2))]
    edition: u8,
    /// Set the question: can these logs exist, who can win, which entries are safe, what does a request cause, what
    /// breaks with a changed rule
    #[arg(long, default_value = "mixed", value_parser = PossibleValuesParser::new(QuestionKind::ALL.iter().map(|kind| kind.name())))]
    kind: String,
    /// Set the level
    #[arg(long, default_value = "medium", value_parser = Level::NAMES)]
    level: String,
    /// Set the number of questions, besides those of --own
    #[arg(long, value_name = "N", default_value_t = 30, value_parser = value_parser!(u32).range(0..=i64::from(MOST_QUESTIONS)))]
    questions: u32,
    /// Add a question about your own logs, such as "winner=a: 1 1 2; b: 1 1; c: 1". KIND is possible, winner or safe,
    /// and LOGS is a table as for `raftlab logs`, its file or its link
    #[arg(long, value_name = "KIND=LOGS")]
    own: Vec<String>,
    /// Set the seed; everyone who knows it can get the key [default: a random one]
    #[arg(long, value_name = "N")]
    seed: Option<u32>,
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
    /// Start links with the URL of your playground [default: $PLAYGROUND_URL, else that of
    /// `cargo xtask serve`]
    #[arg(long, value_name = "URL")]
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

/// Returns the link to an exam in an argument, also behind a mail filter.
pub fn exam_link(text: &str) -> Option<String> {
    if let Overlay::Exam(link) = Route::parse(text).ok()?.overlay? { Some(link) } else { None }
}

impl WriteExam {
    /// Prints the exam in one format.
    pub fn run(self, out: &mut Output) -> Outcome {
        let exam = match &self.link {
            Some(text) => {
                let link = exam_link(text).unwrap_or_else(|| text.clone());
                Exam::read(&link).map_err(|error| format!("link: {error}"))?
            }
            None => self.exam(self.seed()?)?,
        };
        let sheet = exam.sheet(self.sheet.unwrap_or(COMMON_SHEET));

        let text = if let Some(students) = self.class {
            let links = exam_files::class_links(&exam, students, &self.page_url()?);
            note(format!("grade the answers with: raftlab grade {} CLASS-LIST", shell_word(exam.link())));
            links
        } else if self.json {
            format!("{}\n", sheet_json(&exam, &sheet, &self.page_url()?))
        } else {
            self.format_sheet(&exam, &sheet)?
        };
        out.write_all(text.as_bytes())?;

        if self.link.is_none() && self.seed.is_none() {
            note(self.way_to_key(&exam));
        }
        Ok(ExitCode::SUCCESS)
    }

    /// Returns the sentence with the command that prints the key of a new exam.
    fn way_to_key(&self, exam: &Exam) -> String {
        let link = shell_word(exam.link());
        let format = if matches!(self.format, ExamFormat::Sheet) { "key" } else { "text-key" };
        match self.class {
            Some(_) => format!("print the key of the first sheet with: raftlab exam {link} --as {format} --sheet 1"),
            None => format!("print the key with: raftlab exam {link} --as {format}"),
        }
    }

    /// Returns the seed of `--seed`, or draws one for a new exam.
    fn seed(&self) -> Result<u32, &'static str> {
        match (self.seed, self.format) {
            (Some(seed), _) => Ok(seed),
            (None, ExamFormat::Key | ExamFormat::TextKey) => {
                Err("a key needs its exam: add the link that was printed when you made it, or its options and --seed")
            }
            (None, _) if self.sheet.is_some() => {
                Err("--sheet needs its exam: add the link that --class has printed, or its options and --seed")
            }
            // The standard library seeds its hash functions with random numbers of the system.
            (None, _) => Ok((RandomState::new().hash_one(0) as u32).max(1)),
        }
    }

    fn format_sheet(&self, exam: &Exam, sheet: &Sheet) -> Result<String, String> {
        let numbered = || sheet.questions().into_iter().zip(1..);
        Ok(match self.format {
            ExamFormat::Text => {
                let questions: String = numbered().map(|(question, number)| question_text(number, &question)).collect();
                format!("Questions about Raft, sheet {}\n\n{}\n{questions}", sheet.heading(), sheet.rules())
            }
            ExamFormat::TextKey => {
                let page = self.page_url()?;
                let answers: String = numbered().map(|(question, number)| key_text(number, &question, &page)).collect();
                format!("Key, sheet {} of {}\n{answers}", sheet.heading(), exam.link())
            }
            ExamFormat::Sheet => exam_files::sheet_page(sheet),
            ExamFormat::Key => exam_files::key_page(exam, sheet, &self.page_url()?),
            ExamFormat::Moodle => exam_files::moodle_xml(sheet, &self.page_url()?),
        })
    }

    /// Returns the start of links. It can print a note or fail, so only formats with links call it.
    fn page_url(&self) -> Result<String, String> {
        base_url(self.url.clone().unwrap_or_default())
    }

    /// Builds the exam from the text that its link has, such as `2.mixed.medium.30.7`. Edition 1 has no prefix.
    fn exam(&self, seed: u32) -> Result<Exam, String> {
        let WriteExam { kind, level, questions, own, .. } = self;
        let is_first_edition = self.edition == 1;
        if is_first_edition && kind == QuestionKind::Rule.name() {
            return Err("edition 1 has no --kind rule: leave out --edition 1".into());
        }
        if is_first_edition && !own.is_empty() {
            return Err("edition 1 has no --own: leave out --edition 1".into());
        }
        if own.len() > MOST_OWN_QUESTIONS {
            return Err(format!("--own is given {} times: use it at most {MOST_OWN_QUESTIONS} times", own.len()));
        }

        let edition = if is_first_edition { "" } else { "2." };
        // `read` refuses an exam without questions, but `--questions 0` is valid with `--own`, so it is set afterwards.
        let drawn = if own.is_empty() { *questions } else { (*questions).max(1) };
        let exam = Exam::read(&format!("{edition}{kind}.{level}.{drawn}.{seed}"));
        let mut exam = exam.map_err(|error| format!("--questions: {error}"))?;
        exam.count = *questions;

        for text in own {
            exam.own.push(own_question(text).map_err(|error| format!("--own {text:?}: {error}"))?);
        }
        Ok(exam)
    }
}

/// Reads the value of `--own`, whose logs can be in a file.
fn own_question(text: &str) -> Result<OwnQuestion, String> {
    if let Some((kind, logs)) = text.split_once('=')
        && let Some(file) = sole_file(&[logs.to_owned()])?
    {
        return OwnQuestion::read(&format!("{kind}={}", read_table(file)?));
    }
    OwnQuestion::read(text)
}

fn question_text(number: usize, question: &Question) -> String {
    let boxes = question.field.boxes().into_iter();
    let answer_field: String = match question.field {
        AnswerField::OneOf(_) => boxes.map(|words| format!("   {words}\n")).collect(),
        AnswerField::Index(_) => "   Up to index ____\n".into(),
        // `Servers`: a checkbox for each server, and one for none.
        _ => boxes.map(|words| format!("   [ ] {words}")).collect::<String>() + "\n",
    };
    format!("\n{number}. {}\n{}{answer_field}", question.text, logs_text(question))
}

/// Draws the logs of a question, if it has any:
///
/// ```text
///    index  1  2  3
///    S1    [1][1][2]
///    S2    [1]
/// ```
fn logs_text(question: &Question) -> String {
    let rows = question.rows();
    if rows.is_empty() {
        return String::new();
    }

    let columns = question.columns();
    let name_width = rows.iter().map(|row| row.name.len()).fold("index".len(), usize::max);
    let digits = rows.iter().flat_map(|row| &row.terms).map(|term| term.to_string().len()).fold(1, usize::max);
    let cell_width = digits + "[]".len();
    let log_width = cell_width * columns;

    let indexes: String = (1..=columns).map(|index| format!("{index:>cell_width$}")).collect();
    let mut text = format!("   {:name_width$}{indexes}\n", "index");
    for row in rows {
        let terms: String = row.terms.iter().map(|term| format!("[{:>digits$}]", term.0)).collect();
        text += format!("   {:name_width$} {terms:log_width$}  {}", row.name, row.facts).trim_end();
        text.push('\n');
    }
    text
}

fn key_text(number: usize, question: &Question, page: &str) -> String {
    let right = match question.field {
        AnswerField::OneOf(_) => question.field.boxes().swap_remove(question.right),
        _ => question.field.words(question.right),
    };
    let mut text = format!("\n{number}. {right}\n   {}\n", question.reason);

    for (wrong, mistakes) in &question.wrong {
        let wrong = match question.field {
            AnswerField::OneOf(_) => question.field.words(*wrong),
            _ => format!("The answer \"{}\"", question.field.words(*wrong)),
        };
        for mistake in mistakes {
            text += &format!("   {wrong} comes from the misconception {}: \"{}\"\n", mistake.name(), mistake.belief());
        }
    }
    text + &format!("   {page}{}\n", question.link())
}

fn sheet_json(exam: &Exam, sheet: &Sheet, page: &str) -> Value {
    let questions: Value =
        sheet.questions().iter().map(|question| question_json(question, exam.edition, page)).collect();
    json!({ "exam": exam.link(), "sheet": sheet.name(), "rules": sheet.rules(), "questions": questions })
}

fn question_json(question: &Question, edition: Edition, page: &str) -> Value {
    let rows = question.rows();
    let field = &question.field;
    let logs = rows.iter().map(|row| row.terms.iter().map(|term| term.0).collect::<Vec<_>>());
    let mut object = json!({
        "logs": logs.collect::<Vec<_>>(),
        "question": question.text,
        "choices": choices_json(question),
        "answer": answer_json(field, question.right),
        "reason": question.reason,
        "link": format!("{page}{}", question.link()),
    });

    if edition != Edition::First {
        let mistakes = question.wrong.iter().map(|(answer, misconceptions)| {
            json!({ "answer": answer_json(field, *answer), "misconceptions": names(misconceptions) })
        });
        object["kind"] = question.kind.name().into();
        object["servers"] = rows.iter().map(|row| json!({ "name": row.name, "facts": row.facts })).collect();
        object["boxes"] = field.boxes().into();
        object["mistakes"] = mistakes.collect();
    }
    object
}

fn choices_json(question: &Question) -> Vec<Value> {
    let AnswerField::OneOf(texts) = &question.field else { return Vec::new() };
    let choice = |(index, text)| {
        let misconceptions = names(question.mistakes(index));
        json!({ "letter": letter(index), "text": text, "misconceptions": misconceptions })
    };
    texts.iter().enumerate().map(choice).collect()
}

/// Decodes the number that stands for an answer into a letter, a list of servers, or a log index.
fn answer_json(field: &AnswerField, answer: usize) -> Value {
    match field {
        AnswerField::OneOf(_) => json!(letter(answer)),
        AnswerField::Servers(servers) => {
            let ticked = servers.iter().enumerate().filter(|(index, _)| field.is_ticked(answer, *index));
            ticked.map(|(_, server)| server.as_str()).collect()
        }
        _ => json!(answer),
    }
}

fn names(misconceptions: &[Misconception]) -> Vec<&'static str> {
    misconceptions.iter().map(|misconception| misconception.name()).collect()
}
