//! Titles, headings, totals and footnotes that have the form of a log, and so would enlarge the cluster.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::read_error::{ReadError, error};
use super::row::{PrintedRow, is_keyword, is_plain_name, words};

/// Labels of a row that a spreadsheet has calculated.
const TOTALS: [&str; 7] = ["total", "totals", "sum", "count", "average", "合计", "总计"];

/// The advice for a row that has only a name.
pub(super) const ONLY_A_NAME: &str = "remove its row, or write \"none\" for an empty log";

/// Returns what similar names share: `S1` is like `S2`, `Node a` like `Node b`, and `a` like `b`.
fn stem(name: &str) -> String {
    let letters: String = name.chars().take_while(|c| c.is_alphabetic()).collect();
    if letters.chars().count() < 2 { String::new() } else { letters.to_lowercase() }
}

/// Returns the places of the first and the last row, if their names are like no other.
pub(super) fn strangers(names: &[&str]) -> Vec<usize> {
    let is_stranger = |place: &usize| {
        let own = stem(names[*place]);
        let is_unique = names.iter().filter(|name| stem(name) == own).count() == 1;
        !own.is_empty() && is_unique && !words(names[*place]).into_iter().any(is_keyword)
    };
    (0..names.len()).filter(|place| *place == 0 || place + 1 == names.len()).filter(is_stranger).collect()
}

pub(super) fn no_server(place: usize, name: &str, advice: &str) -> ReadError {
    error(place, name, format!("\"{name}\" does not look like a server: {advice}"))
}

/// Refuses a first or last row that may be no server.
pub(super) fn check(lines: &[String], rows: &[PrintedRow], has_indexes: bool) -> Result<(), ReadError> {
    let names: Vec<&str> = rows.iter().map(|row| row.name.as_str()).collect();
    for place in strangers(&names).into_iter().filter(|_| rows.len() > 1) {
        let PrintedRow { name, log, pairs, has_log, .. } = &rows[place];
        let others: Vec<usize> = (0..rows.len()).filter(|other| *other != place).collect();
        let stands_out = others.len() > 1 && others.iter().all(|other| stem(names[*other]) == stem(names[others[0]]));
        let has_colon = |place: &usize| lines[*place].contains([':', '=']);
        let lacks_colon = !has_colon(&place) && others.iter().all(has_colon);
        let counts_up = pairs.is_empty() && log.len() > 1 && log.windows(2).all(|pair| pair[0].next() == pair[1]);
        let spans_table = log.len() > 2 && rows.iter().all(|row| row.log.len() <= log.len());
        let can_be_heading = place == 0 && !has_indexes && !has_colon(&place) && !lines[place].contains(['[', '(']);
        let advice = if TOTALS.contains(&&*stem(name)) {
            "remove its row"
        } else if can_be_heading && counts_up && (stands_out || spans_table || lacks_colon) {
            "write \"index\" for a heading, or a colon after the name of a server"
        } else if !has_log && (stands_out || lacks_colon) {
            ONLY_A_NAME
        } else if log.len() == 1 && stands_out && (lacks_colon || !is_plain_name(name)) {
            "remove its row, or write it like the others"
        } else {
            continue;
        };
        return Err(no_server(place, name, advice));
    }
    Ok(())
}
