//! Tables of logs as spreadsheets save them, rewritten as the Markdown rows of a plain table.
//!
//! ```text
//! ,1,2             | server | 1 | 2 |
//! S1,1,3     ->    | S1 | 1 | 3 |
//! ```
//!
//! People also type commas, semicolons and tabs inside a log, as in `S1 1,1,2`, so the first step decides whether such
//! a character separates cells at all. A *row* is a line that is split into cells. It has at least one.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_scenario::units;

use super::heading::is_heading;
use crate::possible_logs::edges::{ONLY_A_NAME, no_server, outliers};
use crate::possible_logs::line_kinds::{counts_up, is_index_line, is_named_log, is_prose, read_alone};
use crate::possible_logs::read_error::{ReadError, error};
use crate::possible_logs::row::BLANK_ROW;
use crate::possible_logs::words::words;

/// Rewrites a table without its separators, quotes, blank rows and margin. Other text keeps its meaning.
pub(super) fn rows(written: &[String]) -> Result<Vec<String>, ReadError> {
    // Excel reads the separator from a line such as `sep=;`.
    let is_hint = |line: &str| line.trim_matches('"').strip_prefix("sep=").is_some_and(|rest| rest.len() == 1);
    let mut lines: Vec<&str> = written.iter().map(String::as_str).filter(|line| !is_hint(line)).collect();
    if lines.len() < 2 {
        return Ok(written.into());
    }
    remove_remark(&mut lines);

    // Separators alone are a blank row among named logs. Without names, they could be an empty log.
    let is_blank = |line: &&str| line.chars().all(|c| c.is_whitespace() || ",;|\"".contains(c));
    let filled: Vec<&str> = lines.iter().copied().filter(|line| !is_blank(line)).collect();
    let Some(separator) = ['\t', ';', ','].into_iter().find(|separator| separates(&filled, *separator)) else {
        let kept = if filled.iter().any(|line| is_named_log(line)) { filled } else { lines };
        return Ok(kept.into_iter().map(String::from).collect());
    };

    let rows = rewrite(&filled, separator)?;
    match lines.iter().position(is_blank) {
        Some(position) if !rows.iter().any(|row| is_named_log(row)) => Err(error(position, "", BLANK_ROW.into())),
        _ => Ok(rows),
    }
}

/// Removes a remark such as `<- positions` after the indexes. One after a log may state a fact, so it stays an error.
fn remove_remark(lines: &mut [&str]) {
    for position in 0..lines.len() - 1 {
        let line = lines[position];
        let Some((before, _)) = line.split_once("<-").or(line.split_once('←')) else { continue };
        let has_indexes = is_index_line(before) || counts_up(&words(before)) && is_named_log(lines[position + 1]);
        if has_indexes && !lines[..position].iter().any(|line| is_named_log(line)) {
            lines[position] = before;
        }
    }
}

/// Splits a line outside quotes and brackets. A CSV parser would split `(1,x=3)`, which people type without quotes.
fn split(line: &str, separator: char) -> Vec<&str> {
    let mut depth = 0_usize;
    let mut is_quoted = false;
    let ends_cell = |c: char| {
        match c {
            '"' => is_quoted = !is_quoted,
            '(' | '[' => depth += 1,
            ')' | ']' => depth = depth.saturating_sub(1),
            _ => {}
        }
        c == separator && depth == 0 && !is_quoted
    };
    line.split(ends_cell).map(|cell| whole_number(cell.trim().trim_matches('"').trim())).collect()
}

/// Removes the `.0` that a data frame adds to the numbers of a column with an empty cell.
fn whole_number(cell: &str) -> &str {
    cell.strip_suffix(".0").filter(|number| units::number(number).is_some()).unwrap_or(cell)
}

/// Returns true if a character separates the cells of these lines, and does not merely align or punctuate them.
fn separates(lines: &[&str], separator: char) -> bool {
    let rows = lines.iter().map(|line| split(line, separator));
    let rows: Vec<Vec<&str>> = rows.filter(|row| row.len() > 1 && !is_text(row)).collect();
    if rows.len() < 2 || !rows.iter().any(|row| has_values(row)) {
        return false;
    }

    // A spreadsheet writes the same number of tabs in each row.
    let only_aligns = separator == '\t' && rows.iter().any(|row| row.len() != rows[0].len());
    if only_aligns || lines.iter().any(|line| line.contains('|')) {
        return false;
    }

    is_top_row(&rows[0]) || is_grid(&rows) || !has_log_in_first_column(&rows)
}

/// Returns true for a heading, and for consecutive numbers after an empty corner.
fn is_top_row(row: &[&str]) -> bool {
    let corner = row[0];
    (is_heading(row) && !has_entries(corner)) || (corner.is_empty() && counts_up(&row[1..]))
}

/// Returns true for rows of equal width that start with short names, one of which is a single word. For example,
/// `Leader,1,2` shows that the first cell of `Follower 1,1,` is only a name.
fn is_grid(rows: &[Vec<&str>]) -> bool {
    let is_short_name = |cell: &str| words(cell).len() <= 2 && !cell.contains([':', '[']);
    let is_single_word = |cell: &str| starts_with_letter(cell) && words(cell).len() == 1;
    rows.iter().all(|row| row.len() == rows[0].len() && is_short_name(row[0]))
        && rows.iter().any(|row| has_values(row) && is_single_word(row[0]))
}

/// Returns true if a log starts in the cell of its name, as in `S1 1,1,2`.
fn has_log_in_first_column(rows: &[Vec<&str>]) -> bool {
    // In `Server 1,1,2` above `Server 2,1`, the repeated word shows that the number belongs to the name.
    let is_numbered_name = |cell: &str| {
        let noun = words(cell)[0];
        let is_repeated = || rows.iter().filter(|row| words(row[0]).first() == Some(&noun)).nth(1).is_some();
        !cell.contains([':', '[']) && starts_with_letter(noun) && is_repeated()
    };
    rows.iter().any(|row| has_values(row) && has_entries(row[0]) && !is_numbered_name(row[0]))
}

/// Returns true if any cell after the first is filled.
fn has_values(row: &[&str]) -> bool {
    row[1..].iter().any(|cell| !cell.is_empty())
}

fn starts_with_letter(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
}

/// Returns true if a cell has a term after its first word.
fn has_entries(cell: &str) -> bool {
    words(cell).iter().skip(1).any(|word| word.contains(|c: char| c.is_ascii_digit()))
}

/// Returns true for a title or a sentence. A row with a term in a cell of its own is never one.
fn is_text(row: &[&str]) -> bool {
    let is_log = |cell: &&str| {
        units::number(cell).is_some() || read_alone(cell).is_some_and(|row| row.name.is_empty() && !row.log.is_empty())
    };
    !row.iter().any(is_log) && !is_heading(row) && is_prose(&row.join(" "))
}

/// Rewrites the rows among these lines with bars. [`separates`] has ensured that there are some.
fn rewrite(lines: &[&str], separator: char) -> Result<Vec<String>, ReadError> {
    let split_lines = lines.iter().map(|line| split(line, separator)).enumerate();
    let (positions, mut rows): (Vec<usize>, Vec<Vec<&str>>) = split_lines.filter(|(_, row)| !is_text(row)).unzip();
    if rows.iter().all(|row| row[0].is_empty()) && counts_up(&rows[0][1..]) {
        let text = "the first row can be the indexes or a log: write names into the first column";
        return Err(error(0, "", text.into()));
    }

    // A margin can lie before the names, and between the names and the logs.
    remove_blank_columns(&mut rows, 0);
    remove_blank_columns(&mut rows, 1);
    let has_heading = complete_heading(&mut rows[0])?;
    check_titles(&rows[usize::from(has_heading)..])?;

    // Titles and sentences lose only the separators and quotes around them.
    let mut rewritten: Vec<String> = lines.iter().map(|line| line.trim_matches([separator, '"']).to_string()).collect();
    for (position, row) in positions.into_iter().zip(rows) {
        // A row of dashes would be the rule below the heading of a Markdown table.
        let cells: Vec<&str> = row[1..].iter().map(|cell| if *cell == "-" { "_" } else { cell }).collect();
        rewritten[position] = match cells[..] {
            [] if !has_heading => row[0].into(),
            _ => format!("| {} | {} |", row[0], cells.join(" | ")),
        };
    }
    Ok(rewritten)
}

/// Removes the columns from `start` up to the next one that some row fills.
fn remove_blank_columns(rows: &mut [Vec<&str>], start: usize) {
    let blanks = rows.iter().filter_map(|row| row.iter().skip(start).position(|cell| !cell.is_empty()));
    let count = blanks.min().unwrap_or(0);
    for row in rows {
        row.drain(start..row.len().min(start + count));
    }
}

/// Gives the first row a title for the names if it has the indexes. Returns true if the row is then a heading.
fn complete_heading(row: &mut [&str]) -> Result<bool, ReadError> {
    let indexes: Vec<&str> = row[1..].iter().copied().take_while(|cell| !cell.is_empty()).collect();
    let has_bare_indexes = row[0].is_empty() && (counts_up(&indexes) || indexes == ["1"]);
    if has_bare_indexes || is_index_line(&row.join(" ")) && !has_entries(row[0]) {
        // Below the indexes, the first column of a sheet has names, even if they are numbers.
        row[0] = "server";
    }

    let is_heading = is_heading(row);
    let has_hole = row[1 + indexes.len()..].iter().any(|cell| !cell.is_empty());
    if has_hole && (is_heading || row[0].is_empty()) {
        return Err(error(0, "", "the first row has an empty cell: write an index above each entry".into()));
    }
    Ok(is_heading)
}

/// Refuses a title or a footnote, which a sheet saves like a server with an empty log.
fn check_titles(rows: &[Vec<&str>]) -> Result<(), ReadError> {
    let names: Vec<&str> = rows.iter().map(|row| row[0]).collect();
    let title = outliers(&names).into_iter().find(|position| !has_values(&rows[*position]));
    title.map_or(Ok(()), |position| Err(no_server(position, names[position], ONLY_A_NAME)))
}
