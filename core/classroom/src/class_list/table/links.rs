//! The columns whose links count. Other columns can have the question, a model answer or feedback.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::shown;

use super::header::Header;
use super::{TableCell, TableRow, max_width, text_at};
use crate::class_list::doubts::Doubt;
use crate::class_list::timestamp::has_clock;
use crate::class_list::{Solution, headings};

/// The columns of Moodle's grading worksheet. They have the same order in every language, and end with
/// `Last modified (submission)`, the online text, `Last modified (grade)` and the feedback.
pub struct Worksheet {
    /// The time of the submission.
    pub time: usize,
    /// The first of the instructor's columns.
    pub feedback: usize,
}

impl Worksheet {
    /// The column with the full name.
    pub const NAME: usize = 1;
    /// The identifier, the name, the status, the grade and the maximum grade come before the time.
    const MIN_TIME_COLUMN: usize = 5;

    pub fn find(headings: &[&str], body: &[TableRow]) -> Option<Worksheet> {
        // Each row starts with an identifier such as `Participant 101`.
        let is_identifier = |text: &str| text.starts_with(char::is_alphabetic) && text.ends_with(char::is_numeric);
        if !body.iter().map(|row| text_at(row, 0)).all(|text| is_identifier(text) && !has_clock(text)) {
            return None;
        }

        let stem = |column: usize| Some(headings.get(column)?.split_once(['(', '（'])?.0);
        let has_times =
            |column: usize| body.iter().map(|row| text_at(row, column)).all(|text| text == "-" || has_clock(text));

        let pairs = (Worksheet::MIN_TIME_COLUMN..headings.len()).flat_map(|time| [(time, time + 1), (time, time + 2)]);
        let mut pairs = pairs.filter(|(time, feedback)| stem(*time).is_some() && stem(*time) == stem(*feedback));
        let (time, feedback) = pairs.find(|(time, feedback)| has_times(*time) && has_times(*feedback))?;
        Some(Worksheet { time, feedback })
    }
}

/// Returns the column with the most different links, which students cannot have copied from the instructor. In a tie,
/// a heading such as `Link` decides. Returns `None` if no cell has a link.
pub fn main_column(headings: &[&str], rows: &[TableRow]) -> Option<usize> {
    let rank = |column: &usize| {
        let links = count_links(rows, *column);
        let is_named = headings.get(*column).is_some_and(|heading| headings::is_link(heading));
        let has_links = rows.iter().any(|row| row.get(*column).is_some_and(TableCell::is_solution));
        (has_links, links.len(), is_named)
    };
    (0..max_width(rows)).rev().max_by_key(rank).filter(|column| rank(column).0)
}

/// Returns the number of rows with each link that can be a student's work.
fn count_links(rows: &[TableRow], column: usize) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    let solutions = rows.iter().filter_map(|row| row.get(column)).flat_map(|cell| &cell.solutions);
    for Solution::Link(text) | Solution::Text(text) in solutions.filter(|solution| solution.can_be_work()) {
        *counts.entry(&**text).or_default() += 1;
    }
    counts
}

pub struct LinkColumns<'a> {
    header: &'a Header<'a>,
    /// The main column, and those whose headings differ from its own only by a number: `Level 1`, `Level 2`.
    counted: Vec<usize>,
    /// The result of [`count_links`] for each column.
    counts: Vec<BTreeMap<&'a str, usize>>,
}

impl<'a> LinkColumns<'a> {
    pub fn new(header: &'a Header<'a>, body: &'a [TableRow], main: Option<usize>) -> LinkColumns<'a> {
        let letters = |column: usize| header.headings.get(column).unwrap_or(&"").chars().filter(|c| c.is_alphabetic());
        let columns = 0..max_width(body);
        LinkColumns {
            header,
            counted: columns
                .clone()
                .filter(|column| main.is_some_and(|main| letters(*column).eq(letters(main))))
                .collect(),
            counts: columns.map(|column| count_links(body, column)).collect(),
        }
    }

    /// Returns the solutions of a row, and a doubt unless they are all its links and stand in one of the usual columns.
    pub fn read(&self, row: &TableRow) -> (Vec<Solution>, Option<Doubt>) {
        let with_links = Vec::from_iter((0..row.len()).filter(|column| row[*column].is_solution()));
        let (mut used, others): (Vec<usize>, Vec<usize>) =
            with_links.iter().partition(|column| self.counted.contains(column));
        let has_work = |column: &&usize| row[**column].solutions.iter().any(Solution::can_be_work);
        let is_doubtful = others.iter().any(|column| has_work(&column)) || used.iter().filter(has_work).count() > 1;

        // A student can paste the link into the wrong field. A link that other rows have there is the instructor's.
        if used.is_empty() {
            let is_unique = |column: &usize| {
                let count =
                    |(Solution::Link(text) | Solution::Text(text)): &Solution| self.counts[*column].get(&**text);
                row[*column].solutions.iter().any(|solution| count(solution) == Some(&1))
            };
            used = others.into_iter().filter(is_unique).collect();
        }

        let solutions = used.iter().flat_map(|column| row[*column].solutions.iter().cloned()).collect();
        let named = if used.is_empty() { &self.counted } else { &used };
        let titles: Vec<String> =
            named.iter().map(|column| format!("“{}”", shown(&self.header.title(*column)))).collect();
        (solutions, is_doubtful.then(|| Doubt::SeveralColumns(titles.join(", "))))
    }
}
