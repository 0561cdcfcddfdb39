//! Splits CSV and similar texts into rows and cells.
//!
//! A tab, a semicolon or a comma *fits* a text if it gives each row with a link at least two cells.
//!
//! It also fits with *short rows*, which have a link in their only cell, if another row has a link in a later column.
//! The instructor is then asked for the column, whereas a text of lines would count a link in the feedback. A short row
//! is nothing but a link, unless the file's name says that it is a table.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use csv_core::{ReadRecordResult, ReaderBuilder};
use raft_sim_engine::share_link::only_link;
use raft_sim_scenario::text::Text;

use super::Solution;
use super::assignment::is_task_by_form;

/// A row, and the text from which it was read.
struct Record<'a> {
    cells: Vec<String>,
    source: &'a str,
    /// The position of `source` in the whole text.
    start: usize,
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

/// Returns the rows of a text, or the mistake in them; `None` if it is no table.
pub fn rows(text: &str, is_named_table: bool) -> Option<Result<Vec<Vec<String>>, Text>> {
    let records = match declared_delimiter(text) {
        Some((delimiter, start)) => split(text, start, delimiter),
        None => {
            let fitting = b",;\t".iter().copied().filter_map(|delimiter| {
                let records = split(text, 0, delimiter);
                Some((fit(&records, is_named_table)?, records))
            });
            // Of equal ones, the last wins: a comma is the most likely to be part of a name.
            fitting.max_by(|(one, _), (other, _)| one.cmp(other))?.1
        }
    };

    // A stray quote at the start of a cell would take in the rows of other students.
    let swallows_rows = |record: &&Record| record.cells.iter().any(|cell| cell.contains('\n') && !record.quotes(cell));
    if let Some(record) = records.iter().find(swallows_rows) {
        let start = record.start + record.source.len() - record.source.trim_start_matches(['\r', '\n']).len();
        let line = text[..start].matches('\n').count() + 1;
        return Some(Err(text!("line {line}: a quotation mark starts a cell, but none ends it: remove it", line)));
    }
    Some(Ok(records.into_iter().map(|record| record.cells).collect()))
}

/// Reads a first line such as `sep=;`, as Excel does. Returns the delimiter and the position after this line.
fn declared_delimiter(text: &str) -> Option<(u8, usize)> {
    let delimiter = text.strip_prefix("sep=")?.bytes().next().filter(u8::is_ascii)?;
    Some((delimiter, text.find('\n')? + 1))
}

/// Returns `None` if the delimiter of these rows does not fit.
fn fit(records: &[Record], is_named_table: bool) -> Option<Fit> {
    let mut with_attempt = Vec::new();
    let mut with_task = Vec::new();
    for record in records {
        let solutions: Vec<Solution> = record.cells.iter().flat_map(|cell| Solution::all_in(cell)).collect();
        if solutions.iter().any(|solution| !is_task_by_form(solution.as_str())) {
            with_attempt.push(&record.cells);
        } else if !solutions.is_empty() {
            with_task.push(&record.cells);
        }
    }

    // A title above the table can link to the task, and has no delimiter.
    let with_link = if with_attempt.is_empty() { with_task } else { with_attempt };
    let (short, wide): (Vec<&Vec<String>>, Vec<&Vec<String>>) = with_link.into_iter().partition(|row| row.len() == 1);
    let width = wide.first()?.len();

    if !short.is_empty() {
        let can_be_rows = is_named_table || short.iter().all(|row| only_link(&row[0]).is_some());
        let has_later_link = wide.iter().flat_map(|row| &row[1..]).any(|cell| !Solution::all_in(cell).is_empty());
        if !can_be_rows || !has_later_link {
            return None;
        }
    }

    let is_regular = |record: &Record| record.cells.iter().all(|cell| !cell.contains('"') || record.quotes(cell));
    let rows = records.iter().filter(|record| record.cells.len() == width).count();
    Some(Fit { has_no_short_row: short.is_empty(), has_regular_quotes: records.iter().all(is_regular), rows, width })
}

impl Record<'_> {
    /// Returns true if the source has one of its cells in quotes, as RFC 4180 writes it.
    fn quotes(&self, cell: &str) -> bool {
        self.source.contains(&format!("\"{}\"", cell.replace('"', "\"\"")))
    }
}

/// Splits a text into rows and cells, from the position `start` on. Empty lines are left out.
fn split(text: &str, mut start: usize, delimiter: u8) -> Vec<Record<'_>> {
    let mut reader = ReaderBuilder::new().delimiter(delimiter).build();

    // The reader writes the cells of a row into `bytes`, and the offset of each cell's end into `ends`. Both can grow.
    let mut bytes = vec![0; 1_024];
    let mut ends = vec![0; 16];
    let mut byte_count = 0;
    let mut cell_count = 0;

    let mut position = start;
    let mut records = Vec::new();
    loop {
        let (result, consumed, new_bytes, new_cells) =
            reader.read_record(&text.as_bytes()[position..], &mut bytes[byte_count..], &mut ends[cell_count..]);
        position += consumed;
        byte_count += new_bytes;
        cell_count += new_cells;

        match result {
            // The next call has an empty input, which ends the text.
            ReadRecordResult::InputEmpty => {}
            ReadRecordResult::OutputFull => bytes.resize(2 * bytes.len(), 0),
            ReadRecordResult::OutputEndsFull => ends.resize(2 * ends.len(), 0),
            ReadRecordResult::Record => {
                let cells = cells(&bytes, &ends[..cell_count]);
                records.push(Record { cells, source: &text[start..position], start });
                start = position;
                byte_count = 0;
                cell_count = 0;
            }
            ReadRecordResult::End => return records,
        }
    }
}

fn cells(bytes: &[u8], ends: &[usize]) -> Vec<String> {
    let starts = [0].into_iter().chain(ends.iter().copied());
    starts.zip(ends).map(|(start, end)| String::from_utf8_lossy(&bytes[start..*end]).into_owned()).collect()
}
