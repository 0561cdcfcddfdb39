//! The results of a class as a table for a spreadsheet.
//!
//! Each row starts with its number, the name and the verdict, and ends with the cells of the input. The columns between
//! them differ for an exercise, levels and an exam.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::{Count, Results, Row};
use crate::class_list::steps::pause;
use crate::class_list::{Assignment, LevelMark};
use crate::exercise::Verdict;
use crate::possible_logs::exam::Marks;

struct Column {
    heading: String,
    cells: Vec<String>,
}

impl Results {
    /// Returns the table for a spreadsheet: UTF-8 with a byte-order mark, which Excel needs.
    pub fn csv(&self) -> impl Future<Output = String> + use<> {
        let mut columns = Vec::from([
            self.column("number", &|index, _| (index + 1).to_string()),
            self.column("name", &|_, row| row.name.clone()),
            self.column("verdict", &|_, row| row.word().into()),
        ]);
        columns.extend(match self.assignment {
            Assignment::Exercise(_) => self.exercise_columns(),
            Assignment::Levels(_) => self.level_columns(),
            Assignment::Exam(_) => self.exam_columns(),
        });
        if self.choices.by.is_some() {
            let numbers = |row: &Row| row.joined.iter().map(usize::to_string).collect::<Vec<_>>().join("; ");
            columns.push(self.column("rows", &|_, row| numbers(row)));
        }
        self.add_input_columns(&mut columns);

        table(columns, self.rows.len())
    }

    fn column(&self, heading: &str, text_of: &dyn Fn(usize, &Row) -> String) -> Column {
        let cells = self.rows.iter().enumerate().map(|(index, row)| text_of(index, row)).collect();
        Column { heading: heading.into(), cells }
    }

    /// Returns the time of the solution, and a column for each text that students wrote.
    fn exercise_columns(&self) -> Vec<Column> {
        let solved_at = |row: &Row| match row.verdict {
            Some(Verdict::Solved(at)) => at.0.to_string(),
            _ => String::new(),
        };
        let mut columns = Vec::from([
            self.column("solved_at_us", &|_, row| solved_at(row)),
            self.column("reason", &|_, row| row.reason().into()),
            self.column("same_run_as", &|index, _| self.same_run(index).join("; ")),
        ]);

        for (position, question) in self.questions.iter().enumerate() {
            // A row without a solution has no answers.
            let answer = |row: &Row| row.written.answers.get(position).cloned().unwrap_or_default();
            columns.push(self.column(question, &|_, row| answer(row)));
        }
        if self.has_explanations() {
            columns.push(self.column("explanations", &|_, row| row.written.explanations.join("; ")));
        }
        columns
    }

    /// Returns the number of wins, and a column for each level with the number of moves.
    fn level_columns(&self) -> Vec<Column> {
        let won = |row: &Row| row.levels.iter().filter_map(LevelMark::moves).count().to_string();
        let mut columns = Vec::from([
            self.column("reason", &|_, row| row.reason().into()),
            self.column("levels_won", &|_, row| if row.is_remark { String::new() } else { won(row) }),
        ]);

        for (position, level) in self.levels().iter().enumerate() {
            let moves = |row: &Row| Some(row.levels.get(position)?.moves()?.to_string());
            columns.push(self.column(level, &|_, row| moves(row).unwrap_or_default()));
        }
        columns
    }

    /// Returns the points, and a column for each misconception of the class.
    fn exam_columns(&self) -> Vec<Column> {
        let of_marks = |heading: &str, number_of: &dyn Fn(&Marks) -> usize| {
            self.column(heading, &|_, row| row.marks.as_ref().map_or(String::new(), |it| number_of(it).to_string()))
        };
        let mut columns = Vec::from([
            self.column("reason", &|_, row| row.reason().into()),
            self.column("same_sheet_as", &|index, _| self.same_run(index).join("; ")),
            of_marks("sheet", &|marks| marks.sheet.student as usize),
            of_marks("points", &|marks| marks.points),
        ]);

        for Count { misconception, .. } in self.misconceptions() {
            columns.push(of_marks(misconception.name(), &|marks| marks.chosen[misconception as usize]));
        }
        columns
    }

    /// Appends the columns of the input. A heading that the results have already gets the prefix `input_`.
    fn add_input_columns(&self, columns: &mut Vec<Column>) {
        for column in self.repeated_columns() {
            let own = &self.list.headings()[column];
            let mut heading = own.clone();
            while columns.iter().any(|known| known.heading == heading)
                || heading != *own && self.list.column(&heading).is_some()
            {
                heading = format!("input_{heading}");
            }
            columns.push(self.column(&heading, &|_, row| self.cell(row, column).into()));
        }
    }
}

async fn table(columns: Vec<Column>, rows: usize) -> String {
    let line = |text_of: &dyn Fn(&Column) -> &str| {
        columns.iter().map(|column| cell(text_of(column))).collect::<Vec<_>>().join(",") + "\n"
    };

    let mut out = format!("\u{FEFF}{}", line(&|column| &column.heading));
    for index in 0..rows {
        out += &line(&|column| &column.cells[index]);
        pause().await;
    }
    out
}

/// Escapes a text, and quotes it if necessary.
fn cell(text: &str) -> String {
    // A spreadsheet executes a cell that starts like a formula, unless an apostrophe comes first. It may start a new
    // cell after any delimiter but the comma: in some countries, `;` separates cells, and quotes then protect nothing.
    let mut out = String::new();
    let mut may_start_cell = true;
    // The table can go to a terminal, which a student's text must not control.
    for c in text.chars().filter(|c| !c.is_control() || c.is_whitespace()) {
        if may_start_cell && "=+-@＝＋－＠".contains(c) {
            out.push('\'');
        }
        out.push(c);
        if c != ' ' && c != '"' {
            may_start_cell = matches!(c, ';' | '\t' | '\r' | '\n');
        }
    }

    let needs_quotes = out != text || text.contains([',', ';', '"', '\t', '\r', '\n']);
    if needs_quotes { format!("\"{}\"", out.replace('"', "\"\"")) } else { out }
}
