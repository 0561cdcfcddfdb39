//! Tables of logs as spreadsheets save them, rewritten as the Markdown rows that [`super::row`] reads.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_scenario::units;

use super::ReadError;
use super::read::{error, is_head, names_indexes};
use super::read_question::is_prose;
use super::row::{BLANK_ROW, is_keyword, label_and_cells, words};

/// Headings of the column with the names. Outside a spreadsheet, a server can have such a name.
const NAME_HEADINGS: [&str; 12] =
    ["name", "node", "nodes", "servers", "replica", "peer", "log", "id", "host", "hostname", "member", "machine"];
/// Labels of a row that a spreadsheet has calculated.
const TOTALS: [&str; 5] = ["total", "totals", "sum", "count", "average"];

/// Rewrites a table without its separators, quotes, blank rows and margin. Other text keeps its meaning.
pub(super) fn normalise(text: &str) -> Result<String, ReadError> {
    let lines = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}').split(['\n', '\r']);
    let is_hint = |line: &str| line.trim_matches('"').strip_prefix("sep=").is_some_and(|rest| rest.len() == 1);
    let mut lines: Vec<&str> = lines.filter(|line| !line.trim_matches(' ').is_empty() && !is_hint(line)).collect();
    if lines.len() < 2 {
        return Ok(text.into());
    }
    remove_remark(&mut lines);
    // Separators alone are a blank row among named logs. Without names, they could be an empty log.
    let is_blank = |line: &&str| line.chars().all(|c| c.is_whitespace() || ",;|\"".contains(c));
    let filled: Vec<&str> = lines.iter().copied().filter(|line| !is_blank(line)).collect();
    let Some(separator) = ['\t', ';', ','].into_iter().find(|separator| separates(&filled, *separator)) else {
        return Ok(if filled.iter().any(|line| is_named_log(line)) { filled } else { lines }.join("\n"));
    };
    let rows = rewrite(&filled, separator)?;
    match lines.iter().position(is_blank) {
        Some(place) if !rows.iter().any(|row| is_named_log(row)) => Err(error(place, "", BLANK_ROW.into())),
        _ => Ok(rows.join("\n")),
    }
}

fn is_named_log(line: &str) -> bool {
    !label_and_cells(line).0.is_empty() && !is_head(line) && !is_prose(line)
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

fn counts_up(cells: &[&str]) -> bool {
    let numbers: Option<Vec<u64>> = cells.iter().map(|cell| units::number(cell)).collect();
    numbers.is_some_and(|all| all.len() > 1 && all.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1])))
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
    line.split(ends_cell).map(|cell| cell.trim().trim_matches('"').trim()).collect()
}

/// Returns true if a character separates the cells of these lines, and does not merely align or punctuate them.
fn separates(lines: &[&str], separator: char) -> bool {
    let rows = lines.iter().map(|line| split(line, separator));
    let rows: Vec<Vec<&str>> = rows.filter(|row| row.len() > 1 && !is_text(row)).collect();
    // `S1 1,1,2` has an entry in its first cell, unlike `Server 1,1,2` above `Server 2,1`.
    let starts_with_log = |row: &Vec<&str>| {
        let same_word = |other: &&Vec<&str>| words(other[0]).first() == words(row[0]).first();
        has_entries(row[0]) && (!is_word(words(row[0])[0]) || rows.iter().filter(same_word).count() < 2)
    };
    let with_entries = || rows.iter().filter(|row| row[1..].iter().any(|cell| !cell.is_empty()));
    let is_aligned = separator == '\t' && rows.iter().any(|row| row.len() != rows[0].len());
    let has_bars = lines.iter().any(|line| line.contains('|'));
    rows.len() > 1 && with_entries().count() > 0 && !with_entries().any(starts_with_log) && !is_aligned && !has_bars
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
    !row.iter().any(|cell| units::number(cell).is_some()) && is_prose(&row.join(" "))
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
    let is_heading = |cell: &str| cell.is_empty() || NAME_HEADINGS.contains(&&*cell.to_lowercase());
    if is_heading(rows[0][0]) && (counts_up(&indexes) || indexes == ["1"]) {
        rows[0][0] = "index";
    }
    let has_head = names_indexes(rows[0][0].trim_end_matches(':'));
    if (has_head || is_heading(rows[0][0])) && rows[0][1 + indexes.len()..].iter().any(|cell| !cell.is_empty()) {
        return Err(error(0, "", "the first row has an empty cell: write an index above each entry".into()));
    }
    check_edges(&rows[usize::from(has_head)..], !has_head && counts_up(&indexes))?;
    for (place, row) in places.into_iter().zip(rows) {
        // Below a heading, the first column has names, even if they are numbers.
        let colon = if has_head && units::number(row[0]).is_some() { ":" } else { "" };
        // A row of dashes would be the rule below the head of a Markdown table.
        let cells: Vec<&str> = row[1..].iter().map(|cell| if *cell == "-" { "_" } else { cell }).collect();
        rewritten[place] = match cells[..] {
            [] => [row[0], colon].concat(),
            _ => format!("| {}{colon} | {} |", row[0], cells.join(" | ")),
        };
    }
    Ok(rewritten)
}

/// Refuses a title, a heading, a total or a footnote that has the form of a log, and so would enlarge the cluster.
fn check_edges(rows: &[Vec<&str>], first_counts_up: bool) -> Result<(), ReadError> {
    // `S1` is like `S2`, `Node a` like `Node b`, and `a` like `b`.
    let stem = |row: &Vec<&str>| {
        let letters: String = row[0].chars().take_while(|c| c.is_alphabetic()).collect();
        if letters.len() < 2 { String::new() } else { letters.to_lowercase() }
    };
    let stems: Vec<String> = rows.iter().map(stem).collect();
    let is_unique = |own: &String| stems.iter().filter(|other| *other == own).count() == 1;
    for place in [0, rows.len() - 1] {
        let (name, own) = (rows[place][0], &stems[place]);
        let advice = match &rows[place][1..] {
            _ if own.is_empty() || !is_unique(own) || words(name).into_iter().any(is_keyword) => continue,
            cells if cells.iter().all(|cell| cell.is_empty()) => "remove its row, or write \"none\" for an empty log",
            _ if TOTALS.contains(&&**own) => "remove its row",
            _ if place == 0 && first_counts_up && !stems.iter().all(is_unique) && !name.ends_with(':') => {
                "write \"index\" for a heading, or a colon after the name of a server"
            }
            _ => continue,
        };
        return Err(error(place, name, format!("\"{name}\" does not look like a server: {advice}")));
    }
    Ok(())
}
