//! `raftlab grade`: judges the solutions of a class.

mod archive;
mod homework;
mod inputs;
mod print;

use std::io::Write;

use clap::{Args, ValueEnum, ValueHint};
use encoding_rs::Encoding;
use raft_sim_classroom::class_list::steps::finish;
use raft_sim_classroom::class_list::{Assignment, Choices, ClassList, Header, Latest, Obstacle, Results};
use raft_sim_classroom::exercise::Exercise;
use raft_sim_classroom::possible_logs::exam::Exam;
use raft_sim_scenario::characters::shown;
use raft_sim_scenario::document::DocumentKind;

use crate::document::OpenDocument;
use crate::exam::exam_link;
use crate::input::Loaded;
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};
use crate::source::use_encoding;

/// Grade solutions to an exercise or to levels, or answers to exam questions
#[derive(Args)]
pub struct Grade {
    /// The exercise: a scenario with a line `goal ...`; levels of the game: `levels=1-6`, a level or a folder of levels;
    /// or the link of an exam: `#exam=2.mixed.medium.30.7`
    #[arg(value_hint = ValueHint::FilePath)]
    exercise: String,
    /// The solutions: links, tables, texts, scenarios, or folders and ZIP files of them; - for standard input
    #[arg(required = true, value_name = "SOLUTION", value_hint = ValueHint::AnyPath)]
    solutions: Vec<String>,
    /// Join the rows with equal values in this column, given by its heading or its number [default: join nothing]
    // A list, so that a second column is refused. Otherwise it would replace the first one, and join too many rows.
    #[arg(long, value_name = "COLUMN")]
    by: Vec<String>,
    /// Grade the links in this column; can be repeated [default: the only column with attempts]
    #[arg(long, value_name = "COLUMN")]
    links: Vec<String>,
    /// Say whether a student's latest attempt comes first or last in the input
    #[arg(long, value_name = "PLACE")]
    latest: Option<LatestPlace>,
    /// Grade the first rows of a table as students, even if they look like a header
    #[arg(long)]
    no_header: bool,
    /// Print a table for a spreadsheet
    #[arg(long)]
    csv: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, ValueEnum)]
enum LatestPlace {
    First,
    Last,
}

impl Grade {
    /// Judges every solution and prints a line for each. `encoding` is that of the solutions.
    pub fn run(self, encoding: Option<&'static Encoding>, out: &mut Output) -> Outcome {
        let assignment = self.assignment()?;
        use_encoding(encoding);
        let header = if self.no_header { Header::IsStudent } else { Header::NamesColumns };
        let list =
            finish(ClassList::new(&inputs::read(&self.solutions)?, &assignment, header)).map_err(String::from)?;

        let choices = self.choices(&list)?;
        let which_column = column_question(&list);
        let mut results = Results::new(assignment, list, choices).map_err(|obstacle| match obstacle {
            Obstacle::WhichLinks => which_column,
            Obstacle::Join(reason) => format!("--by: {reason}"),
        })?;
        while !results.grade_next() {}
        if !results.unclear().is_empty() {
            return Err(order_question(&results).into());
        }

        if self.csv {
            out.write_all(finish(results.csv()).as_bytes())?;
        } else if self.json {
            print::json(&results, out)?;
        } else {
            print::text(&results, header, out)?;
        }
        if (self.csv || self.json)
            && let Some(reading) = print::reading(&results, header)
        {
            note(reading);
        }
        Ok(verdict(results.solved() == results.rows().len()))
    }

    fn assignment(&self) -> Result<Assignment, String> {
        if let Some(link) = exam_link(&self.exercise) {
            return Exam::read(&link).map(Assignment::Exam).map_err(|error| format!("link: {error}"));
        }
        if let Some(homework) = homework::read(&self.exercise)? {
            return Ok(Assignment::Levels(homework));
        }

        let open = OpenDocument::read(&self.exercise)?;
        if open.document.kind() == DocumentKind::Level {
            return homework::of(&[open]).map(Assignment::Levels);
        }

        let scenario = Loaded::of_scenario(&open)?.scenario();
        let exercise = Exercise::new(scenario)
            .ok_or_else(|| format!("{}: no exercise: it has no line `goal …`", self.exercise))?;
        Ok(Assignment::Exercise(exercise.into()))
    }

    fn choices(&self, list: &ClassList) -> Result<Choices, String> {
        let by = match &*self.by {
            [] => None,
            [name] => Some(column(list, "--by", name)?),
            _ => return Err("--by takes one column: choose one that identifies a student, such as a login".into()),
        };
        let links = self.links.iter().map(|name| column(list, "--links", name)).collect::<Result<_, _>>()?;
        let latest = self.latest.map(|place| match place {
            LatestPlace::First => Latest::First,
            LatestPlace::Last => Latest::Last,
        });
        Ok(Choices { by, links, latest })
    }
}

/// Finds the column that an option names: by its exact heading, or else by its number from 1.
fn column(list: &ClassList, option: &str, name: &str) -> Result<usize, String> {
    let count = list.headings().len();
    let by_number = || name.parse::<usize>().ok()?.checked_sub(1).filter(|column| *column < count);
    list.column(name).or_else(by_number).ok_or_else(|| match count {
        0 => format!("{option} {name}: the input has no columns"),
        _ => format!("{option} {name}: there is no such column. Give a heading or a number:{}", listed(list, 0..count)),
    })
}

/// Returns a line for each column, with its number and its heading.
fn listed(list: &ClassList, columns: impl Iterator<Item = usize>) -> String {
    columns.map(|column| format!("\n{:>4}  {}", column + 1, shown(&list.headings()[column]))).collect()
}

fn column_question(list: &ClassList) -> String {
    let columns = listed(list, list.link_columns().iter().copied());
    format!("several columns have links. Pass --links COLUMN for each one with the students' work:{columns}")
}

fn order_question(results: &Results) -> String {
    let mut question = String::from(
        "equally full sheets of one student have different points, and the latest one counts. Sort the input by time, \
         and pass --latest first or --latest last to say where the latest attempt is:",
    );
    for row in results.unclear().into_iter().map(|index| &results.rows()[index]) {
        let numbers: Vec<String> = row.joined.iter().map(usize::to_string).collect();
        let noun = if numbers.len() == 1 { "row" } else { "rows" };
        question += &format!("\n  {noun} {}  {}", numbers.join(", "), shown(&row.name));
    }
    question
}
