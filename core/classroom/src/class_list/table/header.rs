//! The header of a table: the row with the *headings*. A table may have none.
//!
//! A form uses its questions as headings, and a question can have the link to the exercise. Such a link is no
//! solution, but a student who is taken for the header is lost. So a header that is not certain gets a note.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link::only_link;

use super::{TableCell, TableRow, text_at, texts};
use crate::class_list::headings;
use crate::class_list::identity::is_email;
use crate::class_list::timestamp::has_clock;

#[derive(Default)]
pub struct Header<'a> {
    /// Empty if the table has no header.
    pub headings: Vec<&'a str>,
    /// The number of the first row below the header.
    pub body_start: usize,
    /// True if its row could also be that of a student.
    pub is_guessed: bool,
}

impl<'a> Header<'a> {
    /// `link_column` is the column with the most links, if there is any link.
    pub fn find(rows: &'a [TableRow], link_column: Option<usize>) -> Header<'a> {
        let header = |row: usize, is_guessed| Header { headings: texts(&rows[row]), body_start: row + 1, is_guessed };
        let has_link = |row: &TableRow| row.iter().any(TableCell::is_solution);
        let first_link = rows.iter().position(has_link).unwrap_or(rows.len());
        // A header has a text in the link column, unlike a student who has submitted nothing.
        let can_be_header = |row: &TableRow| link_column.is_none_or(|column| !text_at(row, column).is_empty());
        let known_headings = |row: &TableRow| row.iter().filter(|cell| headings::is_only_heading(&cell.text)).count();

        let is_known = |row: &TableRow| can_be_header(row) && headings::is_header(&texts(row));
        if let Some(row) = rows[..first_link].iter().position(is_known) {
            return header(row, false);
        }

        // A title above the header can have a link, too.
        let is_certain = |row: &TableRow| is_known(row) && !has_link(row) && known_headings(row) > 0;
        let next_link = (first_link + 1..rows.len()).find(|row| has_link(&rows[*row])).unwrap_or(first_link);
        if let Some(row) = (first_link..next_link).find(|row| is_certain(&rows[*row])) {
            return header(row, false);
        }

        let Some((first, below)) = rows[first_link..].split_first() else { return Header::default() };
        let has_question = first.iter().all(|cell| only_link(&cell.text).is_none()) && !below.is_empty();
        if has_question && (known_headings(first) > 0 || differs_in_form(first, below)) {
            return header(first_link, known_headings(first) < 2);
        }

        // A title is shorter than a header.
        let fills_most_columns = |row: &TableRow| 2 * filled_cells(row) > filled_cells(first);
        let guess = rows[..first_link].iter().position(fills_most_columns).filter(|row| can_be_header(&rows[*row]));
        guess.map(|row| header(row, true)).unwrap_or_default()
    }

    /// Returns the heading of a column, or else its number.
    pub fn title(&self, column: usize) -> String {
        match self.headings.get(column) {
            Some(heading) if !heading.is_empty() => String::from(*heading),
            _ => format!("{}", column + 1),
        }
    }
}

fn filled_cells(row: &TableRow) -> usize {
    row.iter().filter(|cell| !cell.text.is_empty()).count()
}

/// Returns true if a row has other words where all rows below it have an address or a time.
fn differs_in_form(row: &TableRow, below: &[TableRow]) -> bool {
    let differs = |column: usize, has_form: fn(&str) -> bool| {
        let own = text_at(row, column);
        own.contains(char::is_alphabetic) && !has_form(own) && below.iter().all(|row| has_form(text_at(row, column)))
    };
    (0..row.len()).any(|column| differs(column, is_email) || differs(column, has_clock))
}
