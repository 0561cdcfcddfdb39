//! Splits CSV and similar texts into rows and cells.
//!
//! A tab, a semicolon or a comma *fits* a text if it gives each row with a link at least two cells.
//!
//! It also fits with *short rows*, which have a link in their only cell, if another row has a link in a later column.
//! The instructor is then asked for the column, whereas a text of lines would count a link in the feedback. A short row
//! is nothing but a link, unless the file's name says that it is a table.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use csv_core::{ReadFieldResult, Reader, ReaderBuilder};
use raft_sim_engine::share_link::only_link;
use raft_sim_scenario::text::Text;

use super::Solution;
use super::assignment::is_task_by_form;
use super::limits::{MAX_COLUMNS, MAX_TABLE_ROWS};
use super::steps::pause;

/// The rows of a text, which are split one at a time. Empty lines are left out.
pub struct Records<'a> {
    text: &'a str,
    position: usize,
    reader: Reader,
}

/// A row, and the text from which it was read.
pub struct Record<'a> {
    /// The cells. In a row that is too wide, one more cell has the text of all the rest.
    cells: Vec<String>,
    source: &'a str,
    /// The whole text before `source`.
    before: &'a str,
}

/// The rows with some kind of link, as far as they decide whether a delimiter fits.
#[derive(Default)]
struct LinkRows {
    /// The width of the first one that is not short.
    width: Option<usize>,
    has_short_row: bool,
    has_short_row_with_words: bool,
    /// True if a link is in another column than the first.
    has_later_link: bool,
}

/// The quality of a delimiter that fits. Field order matters: the derived ordering compares from the top.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    has_no_short_row: bool,
    /// Another delimiter than the file's own leaves its quotes in the middle of cells.
    has_regular_quotes: bool,
    /// The number of rows with this `width`.
    rows: usize,
    /// The width of the first row with a link that is not short.
    width: usize,
}

/// Returns the rows of a text; `None` if it is no table.
pub async fn records(text: &str, is_named_table: bool) -> Option<Records<'_>> {
    if let Some((delimiter, start)) = declared_delimiter(text) {
        return Some(Records::new(text, start, delimiter));
    }

    let mut best = None;
    for delimiter in *b",;\t" {
        if text.as_bytes().contains(&delimiter)
            && let Some(fit) = fit(Records::new(text, 0, delimiter), is_named_table).await
            // Of equal ones, the last wins: a comma is the most likely to be part of a name.
            && best.as_ref().is_none_or(|(best, _)| fit >= *best)
        {
            best = Some((fit, delimiter));
        }
    }
    best.map(|(_, delimiter)| Records::new(text, 0, delimiter))
}

/// Reads a first line such as `sep=;`, as Excel does. Returns the delimiter and the position after this line.
fn declared_delimiter(text: &str) -> Option<(u8, usize)> {
    let delimiter = text.strip_prefix("sep=")?.bytes().next().filter(u8::is_ascii)?;
    Some((delimiter, text.find('\n')? + 1))
}

/// Returns `None` if the delimiter of these rows does not fit.
async fn fit(records: Records<'_>, is_named_table: bool) -> Option<Fit> {
    let mut with_attempt = None;
    let mut with_task = None;
    let mut rows_by_width: BTreeMap<usize, usize> = BTreeMap::new();
    let mut has_regular_quotes = true;
    let mut filled_rows = 0;

    for record in records {
        let solutions: Vec<Vec<Solution>> = record.cells.iter().map(|cell| Solution::all_in(cell)).collect();
        if solutions.iter().any(|in_cell| !in_cell.is_empty()) {
            let has_attempt = solutions.iter().flatten().any(|solution| !is_task_by_form(solution.as_str()));
            let kind = if has_attempt { &mut with_attempt } else { &mut with_task };
            kind.get_or_insert_with(LinkRows::default).add(&record.cells, &solutions);
        }

        *rows_by_width.entry(record.cells.len()).or_default() += 1;
        has_regular_quotes &= record.cells.iter().all(|cell| !cell.contains('"') || record.quotes(cell));

        // With this delimiter, the text is too long in any case.
        filled_rows += usize::from(record.cells.iter().any(|cell| !cell.trim().is_empty()));
        if filled_rows > MAX_TABLE_ROWS {
            break;
        }
        pause().await;
    }

    // A title above the table can link to the task, and has no delimiter.
    let LinkRows { width, has_short_row, has_short_row_with_words, has_later_link } = with_attempt.or(with_task)?;
    let width = width?;
    let allows_short_rows = has_later_link && (is_named_table || !has_short_row_with_words);
    if has_short_row && !allows_short_rows {
        return None;
    }
    Some(Fit { has_no_short_row: !has_short_row, has_regular_quotes, rows: rows_by_width[&width], width })
}

impl LinkRows {
    /// Adds a row, with the solutions in each of its cells.
    fn add(&mut self, cells: &[String], solutions: &[Vec<Solution>]) {
        if let [only_cell] = cells {
            self.has_short_row = true;
            self.has_short_row_with_words |= only_link(only_cell).is_none();
        } else {
            self.width.get_or_insert(cells.len());
            self.has_later_link |= solutions[1..].iter().any(|in_cell| !in_cell.is_empty());
        }
    }
}

impl Record<'_> {
    /// Returns its cells. Fails if a stray quote at the start of a cell has taken in the rows of other students.
    pub fn into_cells(self) -> Result<Vec<String>, Text> {
        if self.cells.iter().take(MAX_COLUMNS).any(|cell| cell.contains('\n') && !self.quotes(cell)) {
            let empty_lines = &self.source[..self.source.len() - self.source.trim_start_matches(['\r', '\n']).len()];
            let line = self.before.matches('\n').count() + empty_lines.matches('\n').count() + 1;
            return Err(text!("line {line}: a quotation mark starts a cell, but none ends it: remove it", line));
        }
        Ok(self.cells)
    }

    /// Returns true if the source has one of its cells in quotes, as RFC 4180 writes it.
    fn quotes(&self, cell: &str) -> bool {
        self.source.contains(&format!("\"{}\"", cell.replace('"', "\"\"")))
    }
}

impl<'a> Records<'a> {
    fn new(text: &'a str, start: usize, delimiter: u8) -> Records<'a> {
        Records { text, position: start, reader: ReaderBuilder::new().delimiter(delimiter).build() }
    }

    /// Returns the next cell, and whether it ends its row.
    fn next_cell(&mut self) -> Option<(String, bool)> {
        let mut cell = Vec::new();
        let mut piece = [0; 256];
        loop {
            let rest = &self.text.as_bytes()[self.position..];
            let (result, consumed, length) = self.reader.read_field(rest, &mut piece);
            self.position += consumed;
            cell.extend_from_slice(&piece[..length]);

            match result {
                // After `InputEmpty`, the next call has an empty input, which ends the text.
                ReadFieldResult::InputEmpty | ReadFieldResult::OutputFull => {}
                ReadFieldResult::Field { record_end } => {
                    return Some((String::from_utf8_lossy(&cell).into_owned(), record_end));
                }
                ReadFieldResult::End => return None,
            }
        }
    }
}

impl<'a> Iterator for Records<'a> {
    type Item = Record<'a>;

    fn next(&mut self) -> Option<Record<'a>> {
        let start = self.position;
        let mut cells: Vec<String> = Vec::new();
        loop {
            let (cell, ends_row) = self.next_cell()?;
            match cells.get_mut(MAX_COLUMNS) {
                Some(rest) => rest.extend([" ", &cell]),
                None => cells.push(cell),
            }
            if ends_row {
                return Some(Record { cells, source: &self.text[start..self.position], before: &self.text[..start] });
            }
        }
    }
}
