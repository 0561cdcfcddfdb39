//! Tables of logs as spreadsheets save them, rewritten as the Markdown rows of a plain table.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_scenario::units;

use super::heading::is_heading;
use crate::possible_logs::edges::{ONLY_A_NAME, no_server, strangers};
use crate::possible_logs::line_kinds::{counts_up, is_head, is_named_log, is_prose, read_alone};
use crate::possible_logs::read_error::{ReadError, error};
use crate::possible_logs::row::{BLANK_ROW, words};

/// Rewrites a table without its separators, quotes, blank rows and margin. Other text keeps its meaning.
pub(super) fn rows(written: &[String]) -> Result<Vec<String>, ReadError> {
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
        Some(place) if !rows.iter().any(|row| is_named_log(row)) => Err(error(place, "", BLANK_ROW.into())),
        _ => Ok(rows),
    }
}

/// Removes a remark such as `<- positions` after the indexes. After a log, a remark may state a fact, so it stays an error.
fn remove_remark(lines: &mut [&str]) {
    for place in 0..lines.len() - 1 {
        if let Some((before, _)) = lines[place].split_once("<-").or(lines[place].split_once('←'))
            && (is_head(before) || counts_up(&words(before)) && is_named_log(lines[place + 1]))
            && !lines[..place].iter().any(|line| is_named_log(line))
        {
            lines[place] = before;
        }
    }
}

/// Splits a line outside quotes and brackets. A CSV parser would split `(1,x=3)`, which people type without quotes.
fn split(line: &str, separator: char) -> Vec<&str> {
    let (mut depth, mut is_quoted) = (0_usize, false);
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
    // `S1 1,1,2` has an entry in its first cell, unlike `Server 1,1,2` above `Server 2,1`.
    let starts_with_log = |row: &Vec<&str>| {
        let same_word = |other: &&Vec<&str>| words(other[0]).first() == words(row[0]).first();
        let is_numbered = |word: &str| is_word(word) && rows.iter().filter(same_word).nth(1).is_some();
        has_entries(row[0]) && (row[0].contains([':', '[']) || !is_numbered(words(row[0])[0]))
    };
    let with_entries = || rows.iter().filter(|row| row[1..].iter().any(|cell| !cell.is_empty()));
    let is_aligned = separator == '\t' && rows.iter().any(|row| row.len() != rows[0].len());
    let has_bars = lines.iter().any(|line| line.contains('|'));
    let has_heading =
        || is_heading(&rows[0]) && !has_entries(rows[0][0]) || rows[0][0].is_empty() && counts_up(&rows[0][1..]);
    // `Follower 1,1,` is below `Leader,1,2`.
    let is_grid = || {
        rows.iter().all(|row| row.len() == rows[0].len() && words(row[0]).len() <= 2 && !row[0].contains([':', '[']))
            && with_entries().any(|row| is_word(row[0]) && words(row[0]).len() == 1)
    };
    let has_cells = || has_heading() || is_grid() || !with_entries().any(starts_with_log);
    rows.len() > 1 && with_entries().count() > 0 && has_cells() && !is_aligned && !has_bars
}

fn is_word(text: &str) -> bool {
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

fn rewrite(lines: &[&str], separator: char) -> Result<Vec<String>, ReadError> {
    let mut rewritten: Vec<String> = lines.iter().map(|line| line.trim_matches([separator, '"']).to_string()).collect();
    let cells = lines.iter().map(|line| split(line, separator)).enumerate();
    let (places, mut rows): (Vec<usize>, Vec<Vec<&str>>) = cells.filter(|(_, row)| !is_text(row)).unzip();
    if rows.iter().all(|row| row[0].is_empty()) && counts_up(&rows[0][1..]) {
        return Err(error(
            0,
            "",
            "the first row can be the indexes or a log: write names into the first column".into(),
        ));
    }
    // Blank columns before and after the names are a margin.
    for column in [0, 1] {
        let margins = rows.iter().filter_map(|row| row.iter().skip(column).position(|cell| !cell.is_empty()));
        let margin = margins.min().unwrap_or(0);
        rows.iter_mut().for_each(|row| _ = row.drain(column..row.len().min(column + margin)));
    }
    let indexes: Vec<&str> = rows[0][1..].iter().copied().take_while(|cell| !cell.is_empty()).collect();
    if rows[0][0].is_empty() && (counts_up(&indexes) || indexes == ["1"])
        || is_head(&rows[0].join(" ")) && !has_entries(rows[0][0])
    {
        // Below the indexes, the first column of a sheet has names, even if they are numbers.
        rows[0][0] = "server";
    }
    let has_head = is_heading(&rows[0]);
    if (has_head || rows[0][0].is_empty()) && rows[0][1 + indexes.len()..].iter().any(|cell| !cell.is_empty()) {
        return Err(error(0, "", "the first row has an empty cell: write an index above each entry".into()));
    }
    check_titles(&rows[usize::from(has_head)..])?;
    for (place, row) in places.into_iter().zip(rows) {
        // A row of dashes would be the rule below the head of a Markdown table.
        let cells: Vec<&str> = row[1..].iter().map(|cell| if *cell == "-" { "_" } else { cell }).collect();
        rewritten[place] = match cells[..] {
            [] if !has_head => row[0].into(),
            _ => format!("| {} | {} |", row[0], cells.join(" | ")),
        };
    }
    Ok(rewritten)
}

/// Refuses a title or a footnote, which a sheet saves like a server with an empty log.
fn check_titles(rows: &[Vec<&str>]) -> Result<(), ReadError> {
    let names: Vec<&str> = rows.iter().map(|row| row[0]).collect();
    let title = strangers(&names).into_iter().find(|place| rows[*place][1..].iter().all(|cell| cell.is_empty()));
    title.map_or(Ok(()), |place| Err(no_server(place, names[place], ONLY_A_NAME)))
}
