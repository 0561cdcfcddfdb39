//! Class lists in tables of spreadsheets, forms and learning platforms.

use alloc::borrow::ToOwned;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use csv_core::{ReadRecordResult, ReaderBuilder};
use raft_sim_engine::share_link::find_link;

use super::headings::ColumnKind;
use super::identity::IdentityColumns;
use super::students::is_nobody;
use super::{Identity, Roster, Solution, Student, Submission, headings, html, label, solutions};

/// The number of bytes that are read to recognise the format.
const SAMPLE: usize = 64 * 1024;

/// Returns the delimiter of the cells in a text; `None` if the text is no table.
pub fn delimiter(text: &str) -> Option<u8> {
    let end = text.char_indices().map(|(at, _)| at).find(|at| *at > SAMPLE).unwrap_or(text.len());
    let scores = [b'\t', b';', b',', b'|'].map(|delimiter| (score(&split(&text[..end], delimiter)), delimiter));
    // Of equal scores the first one counts.
    let best = scores.into_iter().rev().max_by_key(|(score, _)| *score)?;
    (best.0 > (0, 0)).then_some(best.1)
}

/// Returns the number of rows that have a cell with only a link, then the number of rows with the most common width.
fn score(rows: &[Vec<String>]) -> (usize, usize) {
    let rows: Vec<&Vec<String>> = rows.iter().filter(|row| row.iter().any(|cell| !cell.is_empty())).collect();
    let (mut linked, mut clean, mut widths) = (0, 0, BTreeMap::new());
    for row in &rows {
        let links = || row.iter().filter_map(|cell| Some((find_link(cell)?, cell)));
        linked += usize::from(links().next().is_some());
        clean += usize::from(row.len() > 1 && links().any(|(found, cell)| found.end - found.start >= cell.len()));
        *widths.entry(row.len()).or_default() += 1;
    }
    let (width, count) = widths.into_iter().max_by_key(|(_, count)| *count).unwrap_or((0, 0));
    // Lines above a table, such as its title, have other widths.
    let is_table = width > 1 && count > 1 && 2 * count >= rows.len() || matches!(rows[..], [row] if is_head(row));
    (if 2 * clean >= linked { clean } else { 0 }, if is_table { count } else { 0 })
}

/// Returns true if a row names a column of links and a column of students, so that it is a table without other rows.
fn is_head(row: &[String]) -> bool {
    let (links, others): (Vec<&str>, Vec<&str>) =
        row.iter().map(String::as_str).partition(|cell| headings::is_link(cell));
    !links.is_empty() && headings::is_header(&others) && row.iter().all(|cell| find_link(cell).is_none())
}

/// Splits a text into rows and cells. Empty lines are left out.
pub fn split(text: &str, delimiter: u8) -> Vec<Vec<String>> {
    // A quote without its other half would put all following text into one cell.
    let quoting = text.bytes().filter(|byte| *byte == b'"').count() % 2 == 0;
    let mut reader = ReaderBuilder::new().delimiter(delimiter).quoting(quoting).build();
    let (mut input, mut cells, mut ends) = (text.as_bytes(), vec![0; 1_024], vec![0; 16]);
    let (mut rows, mut written, mut count) = (Vec::new(), 0, 0);
    loop {
        let (result, read, more, ended) = reader.read_record(input, &mut cells[written..], &mut ends[count..]);
        (input, written, count) = (&input[read..], written + more, count + ended);
        match result {
            ReadRecordResult::InputEmpty => {}
            ReadRecordResult::OutputFull => cells.resize(2 * cells.len(), 0),
            ReadRecordResult::OutputEndsFull => ends.resize(2 * ends.len(), 0),
            ReadRecordResult::Record => {
                let starts = [0].into_iter().chain(ends[..count].iter().copied());
                let row = starts.zip(&ends[..count]).map(|(from, to)| String::from_utf8_lossy(&cells[from..*to]));
                rows.push(row.map(|cell| cell.trim().to_owned()).collect());
                (written, count) = (0, 0);
            }
            ReadRecordResult::End => return rows,
        }
    }
}

/// Reads the submissions in the rows of a table.
pub fn read(rows: Vec<Vec<String>>) -> Roster {
    let rows: Vec<Vec<TableCell>> =
        rows.iter().map(|row| row.iter().map(|cell| TableCell::new(cell)).collect()).collect();
    let first = rows.iter().position(|row| row.iter().any(TableCell::is_solution)).unwrap_or(rows.len());
    let count = |column: &usize| rows.iter().filter(|row| row.get(*column).is_some_and(TableCell::is_solution)).count();
    let width = rows.iter().map(Vec::len).max().unwrap_or(0);
    let links = (0..width).rev().max_by_key(count).filter(|column| count(column) > 0);
    // A header names the column with the links. The cell of a student without a link is empty.
    let names_links =
        |row: &[TableCell]| links.is_none_or(|links| row.get(links).is_some_and(|cell| !cell.text.is_empty()));
    let known = rows[..first].iter().position(|row| names_links(row) && headings::is_header(&texts(row)));
    let guessed = || (first > 0 && links.is_some() && names_links(&rows[0])).then_some(0);
    let header = known.or_else(guessed);
    let headings = header.map(|header| texts(&rows[header])).unwrap_or_default();
    let students = &rows[header.map_or(0, |header| header + 1)..];
    let cells = |column: usize| students.iter().filter_map(move |row| row.get(column));
    let filled = |column| cells(column).filter(|cell| !is_nobody(&cell.text) && !cell.is_solution()).count();
    let accounts = || (0..headings.len()).filter(|column| headings::is_account(headings[*column]));
    let is_personal = |column: &usize| {
        !matches!(headings::kind(headings[*column]), ColumnKind::Id | ColumnKind::Other) && filled(*column) > 0
    };
    let table = TableColumns {
        width: if headings.is_empty() { width } else { headings.len() },
        links: links.or_else(|| headings.iter().position(|heading| headings::is_link(heading))),
        names: headings::name_columns(&headings, filled),
        account: accounts().find(is_personal).or_else(|| accounts().next()),
    };
    // Joined exports repeat their header.
    let students = students.iter().filter(|row| texts(row) != headings);
    let named: Vec<_> = students.clone().map(|row| (table.name(row), table.values(row))).collect();
    let identities = IdentityColumns::find(&headings, &named);
    let mut before = None;
    let students = students.zip(named).filter_map(|(row, (name, values))| {
        before = table.student(row, name, identities.read(&values), before.take());
        before.clone()
    });
    Roster {
        students: students.collect(),
        notes: Vec::new(),
        guessed_header: if known.is_none() && header.is_some() { Some(headings.join(", ")) } else { None },
    }
}

/// A cell without HTML.
struct TableCell {
    text: String,
    solutions: Vec<Solution>,
}

impl TableCell {
    fn new(cell: &str) -> TableCell {
        let text = html::text(cell).trim().to_owned();
        TableCell { solutions: solutions(&text), text }
    }

    fn is_solution(&self) -> bool {
        !self.solutions.is_empty()
    }

    /// Returns true if this can be a name, and not a date, a number or an address.
    fn is_words(&self) -> bool {
        let count = |fits: fn(char) -> bool| self.text.chars().filter(|c| fits(*c)).count();
        let is_address = self.text.contains('@') || self.text.contains("://");
        count(char::is_alphabetic) > count(|c| c.is_ascii_digit()) && !is_address && !self.is_solution()
    }
}

fn texts(row: &[TableCell]) -> Vec<&str> {
    row.iter().map(|cell| &*cell.text).collect()
}

/// The columns of a table.
struct TableColumns {
    width: usize,
    links: Option<usize>,
    /// The columns with the parts of a name; empty if no header names them.
    names: Vec<usize>,
    /// The column with the address or the number of a student. It is used for students without a name.
    account: Option<usize>,
}

impl TableColumns {
    /// Parses a row. Empty rows and sums are not students.
    fn student(
        &self,
        row: &[TableCell],
        mut name: String,
        mut identity: Identity,
        before: Option<Student>,
    ) -> Option<Student> {
        let text = |column: usize| row.get(column).map_or("", |cell| &cell.text);
        // A name can stand beside several rows, in merged cells or only once.
        let is_named = self.names.iter().chain(&self.account).any(|column| !text(*column).is_empty())
            || identity.keys().iter().any(|key| !key.is_empty());
        if let Some(before) = before.filter(|_| !is_named && !self.names.is_empty())
            && row.iter().any(TableCell::is_solution)
        {
            name = before.submission.name;
            identity = Identity { possible_numbers: identity.possible_numbers, ..before.identity };
        }
        let mut solutions: Vec<Solution> = row.iter().flat_map(|cell| cell.solutions.iter().cloned()).collect();
        solutions.dedup();
        if solutions.is_empty() {
            if headings::is_sum(&name) {
                return None;
            }
            // An answer without a link is graded, too. The reason quotes it.
            let answer = self.links.and_then(|links| row.get(links)).map(|cell| &cell.text);
            let answer = answer.filter(|answer| answer.contains(char::is_alphanumeric) && **answer != name);
            solutions.extend(answer.cloned().map(Solution::Link));
        }
        let is_student = name.contains(char::is_alphanumeric) || !solutions.is_empty();
        is_student.then(|| Student { identity, submission: Submission { name, solutions, file: String::new() } })
    }

    /// Returns the number of cells that a name adds: `Example, Ada` without quotes uses two and moves the link.
    fn extra_cells(&self, row: &[TableCell]) -> usize {
        let more = if self.names.len() == 1 { row.len().saturating_sub(self.width) } else { 0 };
        let link = row.iter().position(TableCell::is_solution);
        if link == self.links.map(|links| links + more) { more } else { 0 }
    }

    /// Returns the text in each column, without the names and the solutions.
    fn values<'a>(&self, row: &'a [TableCell]) -> Vec<&'a str> {
        let more = self.extra_cells(row);
        let value = |column: usize| {
            let cell = &row[if self.names.iter().any(|name| *name < column) { column + more } else { column }];
            if self.names.contains(&column) || self.links == Some(column) || cell.is_solution() {
                ""
            } else {
                &*cell.text
            }
        };
        (0..row.len() - more).map(value).collect()
    }

    fn name(&self, row: &[TableCell]) -> String {
        let link = row.iter().position(TableCell::is_solution);
        let more = self.extra_cells(row);
        let part = |column: &usize| row.get(*column..=column + more).map(|cells| texts(cells).join(", "));
        let named: Vec<String> = self.names.iter().filter_map(part).filter(|part| !part.is_empty()).collect();
        if !named.is_empty() {
            return label(&named.join(" "));
        }
        if let Some(account) = self.account.and_then(|column| row.get(column)).filter(|cell| !is_nobody(&cell.text)) {
            return account.text.clone();
        }
        let (before, after) = row.split_at(link.or(self.links).unwrap_or(row.len()).min(row.len()));
        let words: Vec<&str> = before.iter().filter(|cell| cell.is_words()).map(|cell| &*cell.text).collect();
        // The cell with the link can start with the name.
        let beside = after.first().and_then(|cell| Some(label(&cell.text[..find_link(&cell.text)?.start])));
        let before_link = [words.join(", "), beside.unwrap_or_default()];
        let before_link = before_link.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ");
        let after_link = || after.iter().find(|cell| cell.is_words());
        let any = || row.iter().find(|cell| !cell.is_solution() && !cell.text.is_empty());
        label(if before_link.is_empty() {
            after_link().or_else(any).map_or("", |cell| &cell.text)
        } else {
            &before_link
        })
    }
}
