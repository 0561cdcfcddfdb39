//! The results of `raftlab grade` as text and as JSON.

use std::collections::BTreeMap;
use std::io::{self, Write};

use raft_sim_classroom::class_list::{Count, Header, LevelMark, Results, Row};
use raft_sim_classroom::exercise::Verdict;
use raft_sim_scenario::characters::{shown, without_escape_codes};
use serde::Serialize;

use crate::output::{Output, count};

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
    /// The text under each heading of the input.
    cells: BTreeMap<String, String>,
    /// The numbers of the joined rows.
    rows: Vec<usize>,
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

/// Prints a list with an object for each row.
pub fn json(results: &Results, out: &mut Output) -> io::Result<()> {
    let rows = results.rows().iter().enumerate().map(|(index, row)| json_row(results, index, row));
    writeln!(out, "{}", serde_json::to_string(&rows.collect::<Vec<_>>())?)
}

fn json_row(results: &Results, index: usize, row: &Row) -> GradedRow {
    let cell = |(column, heading): (usize, &String)| (heading.clone(), results.cell(row, column).to_owned());
    let cells: BTreeMap<String, String> = results.list().headings().iter().enumerate().map(cell).collect();

    GradedRow {
        number: index + 1,
        name: row.name.clone(),
        verdict: row.word(),
        solved_at_us: match row.verdict {
            Some(Verdict::Solved(at)) => Some(at.0),
            _ => None,
        },
        reason: row.reason().into(),
        same_run_as: results.same_run(index),
        answers: answers(results, row).collect(),
        explanations: row.written.explanations.clone(),
        marks: row.marks.as_ref().map(|marks| ExamMarks {
            sheet: marks.sheet.student,
            points: marks.points,
            misconceptions: marks.misconceptions().map(|(mistake, count)| (mistake.name(), count)).collect(),
        }),
        levels: levels(results, row).collect(),
        student_number: cells.get("student_number").cloned().unwrap_or_default(),
        email: cells.get("email").cloned().unwrap_or_default(),
        cells,
        rows: row.joined.clone(),
    }
}

/// Returns a student's result in every level of the homework.
fn levels(results: &Results, row: &Row) -> impl Iterator<Item = GradedLevel> {
    results.levels().into_iter().enumerate().map(|(index, level)| {
        let moves = row.levels.get(index).and_then(LevelMark::moves);
        GradedLevel { level, moves }
    })
}

/// Returns the answers of a student, without the questions that the student left open.
fn answers(results: &Results, row: &Row) -> impl Iterator<Item = StudentAnswer> {
    let answered = results.questions().iter().zip(&row.written.answers).filter(|(_, answer)| !answer.is_empty());
    answered.map(|(question, answer)| StudentAnswer { question: question.clone(), answer: answer.clone() })
}

/// Prints each row, and a summary.
pub fn text(results: &Results, header: Header, out: &mut Output) -> io::Result<()> {
    for (index, row) in results.rows().iter().enumerate() {
        print_row(results, index, row, out)?;
    }
    writeln!(out, "{} of {} solved", results.solved(), results.with_verdict())?;
    if let Some(reading) = reading(results, header) {
        writeln!(out, "{reading}")?;
    }
    print_misconceptions(results, out)
}

/// Says which rows were the header, which links were graded, and whether rows were joined; `None` if the input has no
/// columns.
pub fn reading(results: &Results, header: Header) -> Option<String> {
    let headings = results.list().headings();
    if headings.is_empty() {
        return None;
    }

    let quoted = |column: &usize| format!("\"{}\"", shown(&headings[*column]));
    let choices = results.choices();
    let links = match &*choices.links {
        [] => String::new(),
        [column] => format!("The links are from the column {}. ", quoted(column)),
        columns => {
            format!("The links are from the columns {}. ", Vec::from_iter(columns.iter().map(quoted)).join(", "))
        }
    };
    let joins = match choices.by {
        Some(by) => {
            let rows = count(results.rows().iter().map(|row| row.joined.len() as u64).sum(), "row");
            format!("{links}Equal values in {} have joined {rows} into {}.", quoted(&by), results.size())
        }
        None => format!("{links}Each row is graded by itself: --by COLUMN joins the rows of one student."),
    };

    let header_rows = results.list().header_rows();
    if header == Header::IsStudent || header_rows.is_empty() {
        return Some(joins);
    }
    let rows = Vec::from_iter(header_rows.iter().map(|row| format!("\"{row}\""))).join(" and ");
    Some(format!("The header is {rows}: if that is a student, pass --no-header.\n{joins}"))
}

fn print_row(results: &Results, index: usize, row: &Row, out: &mut Output) -> io::Result<()> {
    let mut line = format!("{:<12}{}:", row.word(), index + 1);
    if !row.name.is_empty() {
        line += &format!(" {}", row.name);
    }
    if !row.reason().is_empty() {
        line += &format!("{} {}", if row.name.is_empty() { "" } else { ":" }, row.reason());
    }
    match &*results.same_run(index) {
        [] => {}
        same if row.marks.is_some() => line += &format!("; same sheet as {}", same.join(", ")),
        same => line += &format!("; same run as {}", same.join(", ")),
    }
    // Names are the students' own text, which must neither control the terminal nor look like another row.
    writeln!(out, "{}", without_escape_codes(&line).replace('\n', " "))?;

    // A student without a readable link has no marks, and gets no line for any level.
    for GradedLevel { level, moves } in levels(results, row).take(row.levels.len()) {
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

fn print_misconceptions(results: &Results, out: &mut Output) -> io::Result<()> {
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
