//! The row that names the columns of a table: `Server name | Role | Term | Slot 10 | Slot 11`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::units;

use crate::possible_logs::entry::PrintedEntry;
use crate::possible_logs::line_kinds::{counts_up, is_caption, is_head, is_named_log, is_prose};
use crate::possible_logs::read_error::{ReadError, error};
use crate::possible_logs::row::words;
use crate::possible_logs::vocabulary::Keyword;

/// The content of a column.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Column {
    Name,
    /// The entries of one index.
    Entry(u64),
    /// Whole logs.
    Log,
    Role,
    Vote,
    /// The number after this word of a plain row.
    Number(&'static str),
}

impl Column {
    /// Reads a cell of the heading.
    fn of(cell: &str, is_first: bool) -> Option<Column> {
        let (title, number) = title_and_number(cell.trim_matches(['[', ']']));
        let parts = || title.split([' ', '/', '\\', '_', '=', '(', ')']).filter(|part| !part.is_empty());
        let keywords: Option<Vec<Keyword>> = match Keyword::of(&parts().collect::<String>()) {
            Some(keyword) => Some([keyword].into()),
            None => parts().map(Keyword::of).collect(),
        };
        let is_corner = |keyword: &Keyword| matches!(keyword, Keyword::Name | Keyword::Log | Keyword::Index);
        match (&keywords?[..], number) {
            ([.., Keyword::Index], Some(index)) if !title.contains(" #") => Some(Column::Entry(index)),
            ([] | [Keyword::Log], Some(index)) if !is_first => Some(Column::Entry(index)),
            (_, Some(_)) => None,
            (all, _) if is_first => all.iter().all(is_corner).then_some(Column::Name),
            ([Keyword::Log, ..] | [.., Keyword::Log], _) if !parts().any(|part| part.eq_ignore_ascii_case("index")) => {
                Some(Column::Log)
            }
            ([Keyword::Role], _) => Some(Column::Role),
            ([Keyword::Vote], _) => Some(Column::Vote),
            ([Keyword::Term], _) => Some(Column::Number("term")),
            ([Keyword::Commit], _) => Some(Column::Number("commit")),
            _ => None,
        }
    }
}

/// Splits `Slot 10`.
fn title_and_number(cell: &str) -> (&str, Option<u64>) {
    let title = cell.trim_end_matches(|c: char| c.is_ascii_digit());
    (title, units::number(&cell[title.len()..]))
}

/// Returns true if these cells name columns, even unknown ones.
pub(super) fn is_heading(cells: &[&str]) -> bool {
    let filled: Vec<&str> = cells.iter().copied().filter(|cell| !cell.is_empty()).collect();
    let [first, others @ ..] = &filled[..] else { return false };
    let is_title = |cell: &&str| !words(cell).iter().all(|word| units::number(word).is_some());
    let is_known = |cell: &&str| is_title(cell) && Column::of(cell, false).is_some();
    // `Eintrag 3` and `Eintrag 4` must not pass as a sentence, or the indexes would shift.
    let numbers: Vec<&str> = others.iter().map(|cell| &cell[title_and_number(cell).0.len()..]).collect();
    let has_same_title = |cell: &&str| {
        let title = title_and_number(cell).0;
        let is_entry = PrintedEntry::of(cell).has_prefix;
        !is_entry && title.starts_with(char::is_alphabetic) && title == title_and_number(others[0]).0
    };
    !others.is_empty() && is_title(first) && Column::of(first, true).is_some()
        || words(cells[0]).len() <= 2 && cells[1..].iter().any(is_known)
        || counts_up(&numbers) && words(first).len() <= 2 && others.iter().all(has_same_title)
}

/// Replaces the heading by a line such as `index 10 11`, and writes the titles of other columns into their cells.
pub(super) fn apply(mut lines: Vec<String>) -> Result<Vec<String>, ReadError> {
    for place in 0..lines.len().saturating_sub(1) {
        let Some(columns) = columns(&lines[place], &lines[place + 1])? else {
            if is_named_log(&lines[place]) || is_head(&lines[place]) {
                break;
            }
            continue;
        };
        // Below `index`, a number in the first column can be a term.
        let has_names = columns[0] == Column::Name && cells(&lines[place])[0] != "index";
        let has_bars = lines[place].contains('|');
        let only_indexes = columns[1..].iter().all(|column| matches!(column, Column::Entry(_)));
        // `Server logs` is a title, which says nothing about the rows.
        let is_title = !has_bars && !is_aligned(&lines[place]) && columns == [Column::Name, Column::Log];
        if has_names && has_bars || !only_indexes && !is_title {
            let is_row = |line: &&mut String| {
                if has_bars {
                    line.contains('|')
                } else {
                    is_aligned(line) && cells(line).len() >= columns.len() || !is_prose(line)
                }
            };
            for (number, line) in lines[place + 1..].iter_mut().filter(is_row).enumerate() {
                let wrong =
                    || error(number, line, format!("\"{}\" does not fit the heading: fill each column", shown(line)));
                *line = row(line, &columns).ok_or_else(wrong)?;
            }
        }
        let index = |column: &Column| if let Column::Entry(index) = column { Some(format!(" {index}")) } else { None };
        match columns.iter().filter_map(index).collect::<String>() {
            indexes if indexes.is_empty() => _ = lines.remove(place),
            indexes => lines[place] = format!("index{indexes}"),
        }
        break;
    }
    Ok(lines)
}

fn is_aligned(line: &str) -> bool {
    line.trim().contains("  ") || line.trim().contains('\t')
}

/// Splits a line at its bars, or else at the space that aligns its columns.
fn cells(line: &str) -> Vec<&str> {
    let line = line.trim();
    if line.contains('|') {
        return line.strip_prefix('|').unwrap_or(line).trim_end_matches(['|', ' ']).split('|').map(str::trim).collect();
    }
    let gap = if is_aligned(line) { "  " } else { " " };
    line.split('\t').flat_map(|part| part.split(gap)).map(str::trim).filter(|cell| !cell.is_empty()).collect()
}

/// Returns the columns that a line names; `None` if it is no heading.
fn columns(line: &str, next: &str) -> Result<Option<Vec<Column>>, ReadError> {
    let cells = cells(line);
    let read = || cells.iter().enumerate().map(|(place, cell)| Column::of(cell, place == 0).ok_or(*cell));
    if !line.contains('|') {
        let titles = read().collect::<Result<Vec<_>, _>>().ok();
        let titles = titles.filter(|all| all.iter().any(|column| !matches!(column, Column::Name | Column::Entry(_))));
        let known = titles.or_else(|| indexes(line, next));
        // An unknown word makes the line a sentence, unless its columns would then be read as entries.
        let has_numbers = read().any(|column| matches!(column, Ok(Column::Number(_))));
        let has_columns = is_aligned(line) || has_numbers && read().filter(Result::is_err).count() == 1;
        if known.is_some() || !has_columns || !is_prose(line) || is_caption(line) {
            return Ok(known);
        }
    }
    if !is_heading(&cells) {
        return Ok(None);
    }
    let unknown = |cell: &str| {
        let text = format!(
            "the heading has the unknown column \"{}\": write an index above each entry, or \"role\", \"term\" or \"log\"",
            shown(cell)
        );
        error(0, cell, text)
    };
    let first = Column::of(cells[0], true).unwrap_or(Column::Name);
    [Ok(first)].into_iter().chain(read().skip(1)).collect::<Result<_, _>>().map(Some).map_err(unknown)
}

/// Reads a heading such as `Server name 1 2` or `Slot 10 Slot 11`, however it is aligned.
fn indexes(line: &str, next: &str) -> Option<Vec<Column>> {
    let mut numbers = Vec::new();
    let mut keywords = Vec::new();
    for word in words(line) {
        let (title, number) = title_and_number(word);
        match Keyword::of(title) {
            Some(keyword @ Keyword::Index) => keywords.push(keyword),
            Some(keyword @ (Keyword::Name | Keyword::Log)) if number.is_none() => keywords.push(keyword),
            _ if title.is_empty() => {}
            _ => return None,
        }
        numbers.extend(number.map(|_| &word[title.len()..]));
    }
    // `#1 2 3` is the log of a server.
    let is_one_name = keywords.len() == 1 && title_and_number(words(line)[0]).1.is_some();
    // So is `Node 1 2 3` above `Node 2 2 3`.
    let is_like_next = keywords.len() == 1 && words(line).first() == words(next).first();
    let is_heading = keywords.contains(&Keyword::Index) || !keywords.is_empty() && !is_like_next && counts_up(&numbers);
    let columns = numbers.iter().filter_map(|number| units::number(number)).map(Column::Entry);
    (is_heading && !is_one_name && !numbers.is_empty()).then(|| columns.collect())
}

/// Rewrites a row so that it needs no heading. Returns `None` if its cells may have slipped into other columns.
fn row(line: &str, columns: &[Column]) -> Option<String> {
    let cells = cells(line);
    let has_bars = line.contains('|');
    let last_fact = columns.iter().rposition(|column| matches!(column, Column::Vote | Column::Number(_)));
    let is_short = !has_bars && last_fact.is_some_and(|last| cells.len() <= last);
    if is_short || last_fact == Some(columns.len() - 1) && cells.len() > columns.len() {
        return None;
    }
    let mut plain = Vec::new();
    for (place, cell) in cells.iter().enumerate() {
        let is_blank = cell.is_empty() || Keyword::of(cell) == Some(Keyword::Gap);
        match columns.get(place) {
            Some(Column::Name) if !is_blank && !cell.ends_with(':') && !cell.contains(": ") => {
                plain.push(format!("{cell}:"));
            }
            Some(Column::Role | Column::Vote | Column::Number(_)) if is_blank => {}
            Some(Column::Role) if units::number(cell).is_some() => return None,
            Some(Column::Vote) => plain.push(format!("vote {}", cell.replace(' ', ""))),
            Some(Column::Number(fact)) => plain.push(format!("{fact} {}", units::number(cell)?)),
            _ => plain.push(String::from(*cell)),
        }
    }
    Some(if has_bars { format!("| {} |", plain.join(" | ")) } else { plain.join(" ") })
}
