//! The header of a table, and the columns in which its links are.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;

use super::part::Cell;
use super::steps::pause;
use super::{Assignment, Solution};

/// The instructor's word on the row that looks like the header. A student who wrote words instead of a link does, too.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Header {
    /// It names the columns.
    #[default]
    NamesColumns,
    /// It is a student, and so is a title above it.
    IsStudent,
}

/// A table with a name for each column.
pub struct Table<'a> {
    /// No two are equal. A column without a heading has its number, from 1.
    pub headings: Vec<String>,
    /// The text of each row that looks like the title or the header, even if it counts as a student.
    pub header_rows: Vec<String>,
    /// The rows below the header.
    pub body: &'a [Vec<Cell>],
    /// The columns with attempts, or with any link if the table has no attempt.
    pub link_columns: Vec<usize>,
    pub has_attempts: bool,
}

impl<'a> Table<'a> {
    /// The header is the first row that fills a link column and another cell. If an attempt is in or above that row, or
    /// if one of its cells is only a link, there is no header, so no work is dropped. Fails if more than a title is
    /// above the header.
    pub async fn new(rows: &'a [Vec<Cell>], assignment: &Assignment, choice: Header) -> Result<Table<'a>, Text> {
        let attempts = first_rows(rows, &|solution| assignment.is_attempt(solution)).await;
        let has_attempts = !attempts.is_empty();
        let links = if has_attempts { attempts } else { first_rows(rows, &|_| true).await };

        let can_be_header = |row: &Vec<Cell>| {
            links.keys().any(|column| row.get(*column).is_some_and(|cell| !cell.text.is_empty()))
                && filled_cells(row).count() > 1
        };
        let first_link = links.values().min().copied().unwrap_or_default();
        let position = rows[..first_link].iter().position(can_be_header);
        let position = position.filter(|position| !rows[*position].iter().any(Cell::is_only_link));

        let (head, rest) = rows.split_at(position.map_or(0, |position| position + 1));
        let (header, body) = match (head.split_last(), choice) {
            (Some((header, above)), Header::NamesColumns) => {
                refuse_rows_above(header, above)?;
                (&**header, rest)
            }
            _ => (&[][..], rows),
        };

        let width = body.iter().map(Vec::len).fold(header.len(), usize::max);
        Ok(Table {
            headings: headings(header, width),
            header_rows: head.iter().map(|row| shown_row(row)).collect(),
            body,
            link_columns: links.into_keys().collect(),
            has_attempts,
        })
    }
}

fn filled_cells(row: &[Cell]) -> impl Iterator<Item = &str> {
    row.iter().map(|cell| &*cell.text).filter(|text| !text.is_empty())
}

fn shown_row(row: &[Cell]) -> String {
    shown(&Vec::from_iter(filled_cells(row)).join(", "))
}

/// Accepts one cell above a header, as its title. More could be students without a link, in a table that has no header.
fn refuse_rows_above(header: &[Cell], above: &[Vec<Cell>]) -> Result<(), Text> {
    if above.iter().flat_map(|row| filled_cells(row)).count() <= 1 {
        return Ok(());
    }

    Err(text!(
        "if \"{row}\" is the header, delete the rows above it. If it is a student, add a header as the first row",
        row = Text::verbatim(shown_row(header))
    ))
}

/// Returns each column that has a solution which counts, with the first row of such a solution.
async fn first_rows(rows: &[Vec<Cell>], counts: &dyn Fn(&Solution) -> bool) -> BTreeMap<usize, usize> {
    // Unpacking a link is slow, and each row can repeat the link to the task.
    let mut known: BTreeMap<&Solution, bool> = BTreeMap::new();
    let mut first = BTreeMap::new();
    for (number, row) in rows.iter().enumerate() {
        for (column, cell) in row.iter().enumerate() {
            for solution in &cell.solutions {
                if !first.contains_key(&column) && *known.entry(solution).or_insert_with(|| counts(solution)) {
                    first.insert(column, number);
                }
            }
        }
        pause().await;
    }
    first
}

fn headings(header: &[Cell], width: usize) -> Vec<String> {
    let mut headings = Vec::new();
    for number in 1..=width {
        let given = header.get(number - 1).filter(|cell| !cell.text.is_empty());
        let mut heading = given.map_or_else(|| number.to_string(), |cell| cell.text.clone());
        while headings.contains(&heading) {
            heading = format!("{heading} ({number})");
        }
        headings.push(heading);
    }
    headings
}
