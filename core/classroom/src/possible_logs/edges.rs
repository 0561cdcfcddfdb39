//! Titles, headings, totals and footnotes that have the form of a log, and so would enlarge the cluster.
//!
//! Such a line is at an edge of the table. A first or last row is an *outlier* if its name is like no other, as in
//! `Week 3` above `S1: 1` and `S2: 1`. Servers can have unrelated names, so an error needs further evidence.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::read_error::{ReadError, error};
use super::row::PrintedRow;
use super::words::{is_keyword, is_plain_name, words};

/// Labels of a row that a spreadsheet has calculated.
const TOTALS: [&str; 7] = ["total", "totals", "sum", "count", "average", "合计", "总计"];

/// The advice for a row that has only a name.
pub(super) const ONLY_A_NAME: &str = "remove its row, or write \"none\" for an empty log";

/// Returns what similar names share: `node` for `Node a` and `Node b`. It is empty for short names such as `S1` or `a`.
fn stem(name: &str) -> String {
    let letters: String = name.chars().take_while(|c| c.is_alphabetic()).collect();
    if letters.chars().count() < 2 { String::new() } else { letters.to_lowercase() }
}

/// Returns the positions of the outliers. A name with a keyword, such as `Leader`, is none.
pub(super) fn outliers(names: &[&str]) -> Vec<usize> {
    let is_outlier = |position: &usize| {
        let own = stem(names[*position]);
        let is_unique = names.iter().filter(|name| stem(name) == own).count() == 1;
        !own.is_empty() && is_unique && !words(names[*position]).into_iter().any(is_keyword)
    };
    (0..names.len()).filter(|position| *position == 0 || position + 1 == names.len()).filter(is_outlier).collect()
}

pub(super) fn no_server(position: usize, name: &str, advice: &str) -> ReadError {
    error(position, name, format!("\"{name}\" does not look like a server: {advice}"))
}

/// Refuses a first or last row that may be no server. `rows` are the parsed `lines`.
pub(super) fn check(lines: &[String], rows: &[PrintedRow], has_index_line: bool) -> Result<(), ReadError> {
    if rows.len() < 2 {
        return Ok(());
    }

    let names: Vec<&str> = rows.iter().map(|row| row.name.as_str()).collect();
    for position in outliers(&names) {
        let can_be_heading = position == 0 && !has_index_line && looks_like_indexes(&lines[0], &rows[0]);
        let evidence = Evidence::against(position, lines, rows);
        if let Some(advice) = advice(&rows[position], &evidence, can_be_heading) {
            return Err(no_server(position, names[position], advice));
        }
    }
    Ok(())
}

/// Returns true for a word before bare consecutive numbers, such as `Rechner 1 2 3`.
fn looks_like_indexes(line: &str, row: &PrintedRow) -> bool {
    let counts_up = row.log.len() > 1 && row.log.windows(2).all(|pair| pair[0].next() == pair[1]);
    counts_up && row.pairs.is_empty() && !line.contains([':', '=', '[', '('])
}

/// The ways in which an outlier differs from the other rows.
struct Evidence {
    /// There are several other rows, and their names are all alike.
    breaks_pattern: bool,
    /// It is the only row without `:` or `=`.
    lacks_colon: bool,
    /// It has three or more numbers, and no row has more.
    spans_table: bool,
}

impl Evidence {
    fn against(position: usize, lines: &[String], rows: &[PrintedRow]) -> Evidence {
        let others: Vec<usize> = (0..rows.len()).filter(|other| *other != position).collect();
        let stem_of = |row: usize| stem(&rows[row].name);
        let has_colon = |row: &usize| lines[*row].contains([':', '=']);
        let length = rows[position].log.len();
        Evidence {
            breaks_pattern: others.len() > 1 && others.iter().all(|other| stem_of(*other) == stem_of(others[0])),
            lacks_colon: !has_colon(&position) && others.iter().all(has_colon),
            spans_table: length > 2 && rows.iter().all(|row| row.log.len() <= length),
        }
    }
}

/// Returns the advice for an outlier; `None` if it passes as a server.
fn advice(row: &PrintedRow, evidence: &Evidence, can_be_heading: bool) -> Option<&'static str> {
    let Evidence { breaks_pattern, lacks_colon, spans_table } = *evidence;
    if TOTALS.contains(&&*stem(&row.name)) {
        Some("remove its row")
    } else if can_be_heading && (breaks_pattern || spans_table || lacks_colon) {
        Some("write \"index\" for a heading, or a colon after the name of a server")
    } else if !row.has_log && (breaks_pattern || lacks_colon) {
        // A title such as `Raft`.
        Some(ONLY_A_NAME)
    } else if row.log.len() == 1 && breaks_pattern && (lacks_colon || !is_plain_name(&row.name)) {
        // `Week 3` or `Number of servers: 3`
        Some("remove its row, or write it like the others")
    } else {
        None
    }
}
