//! The results of a class as a table for a spreadsheet.
//!
//! Each row starts with its number, the name and the verdict, and ends with the identity. The [`Details`] between them
//! differ for an exercise, homework and an exam.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::{Results, Row};
use crate::class_list::LevelMark;
use crate::exercise::Verdict;

/// Some columns as CSV, without a comma before or after them.
struct Details {
    header: String,
    rows: Vec<String>,
}

impl Results {
    /// Returns the table for a spreadsheet: UTF-8 with a byte-order mark, which Excel needs.
    pub fn csv(&self) -> String {
        let Details { header, rows } = if self.is_exam {
            self.exam_details()
        } else if self.levels.is_empty() {
            self.exercise_details()
        } else {
            self.homework_details()
        };

        let identity = cells(self.identity_columns("student_number", "email"));
        let mut out = format!("\u{FEFF}number,name,verdict,{header}{identity}\n");
        for ((row, details), number) in self.rows.iter().zip(rows).zip(1..) {
            let identity = cells(self.identity_columns(&row.identity.number, &row.identity.email));
            out += &format!("{number},{},{},{details}{identity}\n", cell(&row.name), row.word());
        }
        out
    }

    /// Returns the time of the solution, and a column for each text that students wrote.
    fn exercise_details(&self) -> Details {
        let explanations = self.has_explanations().then_some("explanations");
        let header = format!("solved_at_us,reason,same_run_as{}{}", cells(&self.questions), cells(explanations));

        let line = |(position, row): (usize, &Row)| {
            let solved_at = match row.verdict {
                Some(Verdict::Solved(at)) => at.0.to_string(),
                _ => String::new(),
            };
            let mut texts = Vec::from([row.reason(), self.same_run(position).join("; ")]);
            // A row without a solution has no answers.
            texts.extend((0..self.questions.len()).map(|n| row.written.answers.get(n).cloned().unwrap_or_default()));
            if explanations.is_some() {
                texts.push(row.written.explanations.join("; "));
            }
            solved_at + &cells(&texts)
        };
        Details { header, rows: self.rows.iter().enumerate().map(line).collect() }
    }

    /// Returns the number of wins, and a column for each level with the number of moves.
    fn homework_details(&self) -> Details {
        let header = format!("reason,levels_won{}", cells(&self.levels));

        let line = |row: &Row| {
            let won = row.levels().iter().filter_map(LevelMark::moves).count();
            let moves = (0..self.levels.len()).map(|level| Some(row.levels().get(level)?.moves()?.to_string()));
            format!("{},{won}{}", cell(&row.reason()), cells(moves.map(Option::unwrap_or_default)))
        };
        Details { header, rows: self.rows.iter().map(line).collect() }
    }

    /// Returns the points, and a column for each misconception of the class.
    fn exam_details(&self) -> Details {
        let counts = self.misconceptions();
        let names = cells(counts.iter().map(|count| count.misconception.name()));
        let header = format!("reason,same_sheet_as,sheet,points{names}");

        let line = |(position, row): (usize, &Row)| {
            let marks = match row.marks.as_ref() {
                Some(marks) => {
                    let chosen = counts.iter().map(|count| marks.chosen[count.misconception as usize].to_string());
                    format!(",{},{}{}", marks.sheet.student, marks.points, cells(chosen))
                }
                // Empty cells for the sheet, the points and each misconception.
                None => ",".repeat(2 + counts.len()),
            };
            format!("{},{}{marks}", cell(&row.reason()), cell(&self.same_run(position).join("; ")))
        };
        Details { header, rows: self.rows.iter().enumerate().map(line).collect() }
    }
}

/// Returns cells that continue a row, each after its comma.
fn cells(texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    texts.into_iter().fold(String::new(), |row, text| row + "," + &cell(text.as_ref()))
}

/// Escapes a text, and quotes it if necessary.
fn cell(text: &str) -> String {
    // A spreadsheet executes a cell that starts like a formula, unless an apostrophe comes first. It may start a new
    // cell after any delimiter: in some countries, `;` separates cells.
    let mut out = String::new();
    let mut may_start_cell = true;
    for c in text.chars() {
        if may_start_cell && "=+-@＝＋－＠".contains(c) {
            out.push('\'');
        }
        out.push(c);
        if c != ' ' && c != '"' {
            may_start_cell = ";,\t\r\n".contains(c);
        }
    }

    let needs_quotes = out != text || text.contains([',', ';', '"', '\t', '\r', '\n']);
    if needs_quotes { format!("\"{}\"", out.replace('"', "\"\"")) } else { out }
}
