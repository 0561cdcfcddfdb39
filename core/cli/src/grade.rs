//! `raftlab grade`: judges the solutions of a class.

mod archive;
mod files;
mod formats;
mod homework;

use std::collections::BTreeMap;
use std::io::Write;

use clap::{Args, ValueHint};
use encoding_rs::Encoding;
use raft_sim_classroom::class_list::{Count, LevelMark, Results, Row, Submission};
use raft_sim_classroom::exercise::{Exercise, Verdict};
use raft_sim_classroom::possible_logs::exam::Exam;
use raft_sim_engine::share_link::route::{Overlay, Route};
use raft_sim_scenario::document::DocumentKind;
use serde::Serialize;

use crate::document::OpenDocument;
use crate::input::Loaded;
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, count, note};

/// The most submissions of all lists together.
const MAX_SUBMISSIONS: usize = 10_000;

/// Grade solutions to an exercise or to levels, or answers to exam questions
#[derive(Args)]
pub struct Grade {
    /// The exercise: a scenario with a line `goal ...`; levels of the game: `levels=1-6`, a level or a folder of levels;
    /// or the link of an exam: `#exam=2.mixed.medium.30.7`
    #[arg(value_hint = ValueHint::FilePath)]
    exercise: String,
    /// The solutions: links, class lists, scenarios, mails, or folders and ZIP files of them; - for standard input
    #[arg(required = true, value_name = "SOLUTION", value_hint = ValueHint::AnyPath)]
    links: Vec<String>,
    /// Print a table for a spreadsheet
    #[arg(long)]
    csv: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    /// Set the encoding of lists that are not Unicode, for example windows-1250 [default: windows-1252]
    #[arg(long, value_name = "NAME", value_parser = encoding)]
    encoding: Option<&'static Encoding>,
}

fn encoding(name: &str) -> Result<&'static Encoding, &'static str> {
    Encoding::for_label(name.as_bytes()).ok_or("write a name such as windows-1250, shift_jis or gbk")
}

/// A row of the output of `--json`.
#[derive(Serialize)]
struct GradedRow {
    number: usize,
    name: String,
    verdict: &'static str,
    solved_at_us: Option<u64>,
    reason: String,
    same_run_as: Vec<String>,
    answers: Vec<StudentAnswer>,
    explanations: Vec<String>,
    #[serde(flatten)]
    marks: Option<ExamMarks>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    levels: Vec<GradedLevel>,
    #[serde(skip_serializing_if = "String::is_empty")]
    student_number: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    email: String,
}

/// A student's result in a level.
#[derive(Serialize)]
struct GradedLevel {
    level: String,
    /// The number of moves of the win; `None` without one.
    moves: Option<usize>,
}

/// The additional fields for the sheet of an exam.
#[derive(Serialize)]
struct ExamMarks {
    sheet: u32,
    points: usize,
    misconceptions: BTreeMap<&'static str, usize>,
}

/// A student's answer to a question of the exercise.
#[derive(Serialize)]
struct StudentAnswer {
    question: String,
    answer: String,
}

impl Grade {
    /// Judges every solution and prints a line for each.
    pub fn run(self, out: &mut Output) -> Outcome {
        if let Ok(Route { overlay: Some(Overlay::Exam(link)), .. }) = Route::parse(&self.exercise) {
            let exam = Exam::read(&link).map_err(|error| format!("link: {error}"))?;
            return self.judge(|results, submission| results.add_answers(&exam, submission), out);
        }

        if let Some(homework) = homework::read(&self.exercise)? {
            return self.judge(|results, submission| results.add_levels(&homework, submission), out);
        }

        let open = OpenDocument::read(&self.exercise)?;
        if open.document.kind() == DocumentKind::Level {
            let homework = homework::of(&[open])?;
            return self.judge(|results, submission| results.add_levels(&homework, submission), out);
        }

        let scenario = Loaded::of_scenario(&open)?.scenario();
        let exercise = Exercise::new(scenario)
            .ok_or_else(|| format!("{}: no exercise: it has no line `goal …`", self.exercise))?;
        self.judge(|results, submission| results.add(&exercise, submission), out)
    }

    /// Reads the submissions and prints the results. `add` grades one submission, and appends its row to the results.
    fn judge(&self, add: impl Fn(&mut Results, &Submission), out: &mut Output) -> Outcome {
        let submissions = files::submissions(&self.links, self.encoding)?;
        if submissions.len() > MAX_SUBMISSIONS {
            return Err(format!("{} submissions: at most {MAX_SUBMISSIONS} at once", submissions.len()).into());
        }
        if submissions.is_empty() {
            return Err(
                format!("{}: no solutions: a list has a name and a link in each row", self.links.join(", ")).into()
            );
        }

        let mut results = Results::default();
        for student in &submissions {
            add(&mut results, &student.submission);
            // This completes the last row, so it must follow `add`.
            results.attribute_to(student);
        }
        results.notes().iter().for_each(note);

        if self.csv {
            out.write_all(results.csv().as_bytes())?;
        } else if self.json {
            let rows = results.rows().iter().enumerate().map(|(index, row)| json_row(&results, index, row));
            writeln!(out, "{}", serde_json::to_string(&rows.collect::<Vec<_>>())?)?;
        } else {
            print(&results, out)?;
        }
        Ok(verdict(results.solved() == results.rows().len()))
    }
}

fn json_row(results: &Results, index: usize, row: &Row) -> GradedRow {
    GradedRow {
        number: index + 1,
        name: row.name.clone(),
        verdict: row.word(),
        solved_at_us: match row.verdict {
            Some(Verdict::Solved(at)) => Some(at.0),
            _ => None,
        },
        reason: row.reason(),
        same_run_as: results.same_run(index),
        answers: answers(results, row).collect(),
        explanations: row.written.explanations.clone(),
        marks: row.marks.as_ref().map(|marks| ExamMarks {
            sheet: marks.sheet.student,
            points: marks.points,
            misconceptions: marks.misconceptions().map(|(mistake, count)| (mistake.name(), count)).collect(),
        }),
        levels: levels(results, row).collect(),
        student_number: row.identity().number.clone(),
        email: row.identity().email.clone(),
    }
}

/// Returns a student's result in every level of the homework.
fn levels(results: &Results, row: &Row) -> impl Iterator<Item = GradedLevel> {
    results.levels().iter().enumerate().map(|(index, level)| {
        let moves = row.levels().get(index).and_then(LevelMark::moves);
        GradedLevel { level: level.clone(), moves }
    })
}

/// Returns the answers of a student, without the questions that the student left open.
fn answers(results: &Results, row: &Row) -> impl Iterator<Item = StudentAnswer> {
    let answered = results.questions().iter().zip(&row.written.answers).filter(|(_, answer)| !answer.is_empty());
    answered.map(|(question, answer)| StudentAnswer { question: question.clone(), answer: answer.clone() })
}

fn print(results: &Results, out: &mut Output) -> std::io::Result<()> {
    for (index, row) in results.rows().iter().enumerate() {
        print_row(results, index, row, out)?;
    }
    writeln!(out, "{} of {} solved", results.solved(), results.rows().len())?;
    print_misconceptions(results, out)
}

fn print_row(results: &Results, index: usize, row: &Row, out: &mut Output) -> std::io::Result<()> {
    let name = if row.name.is_empty() { String::new() } else { format!(" {}:", row.name) };
    write!(out, "{:<12}{}:{name} {}", row.word(), index + 1, row.reason())?;
    match &*results.same_run(index) {
        [] => writeln!(out)?,
        same if row.marks.is_some() => writeln!(out, "; same sheet as {}", same.join(", "))?,
        same => writeln!(out, "; same run as {}", same.join(", "))?,
    }

    // A student without a readable link has no marks, and gets no line for any level.
    for GradedLevel { level, moves } in levels(results, row).take(row.levels().len()) {
        let moves = moves.map_or("not won".into(), |moves| count(moves as u64, "move"));
        writeln!(out, "{:<12}{level}: {moves}", "")?;
    }
    for StudentAnswer { question, answer } in answers(results, row) {
        writeln!(out, "{:<12}\"{question}\" {answer}", "")?;
    }
    for explanation in &row.written.explanations {
        writeln!(out, "{:<12}{explanation}", "")?;
    }
    Ok(())
}

fn print_misconceptions(results: &Results, out: &mut Output) -> std::io::Result<()> {
    let counts = results.misconceptions();
    if !counts.is_empty() {
        writeln!(out, "\nStudents  Chosen  Offered  Misconception")?;
    }
    for Count { misconception, students, chosen, offered } in counts {
        writeln!(
            out,
            "{students:>8}  {chosen:>6}  {offered:>7}  {}: {}",
            misconception.name(),
            misconception.belief()
        )?;
    }
    Ok(())
}
