//! The row that names the columns of a table: `Server name | Role | Term | Slot 10 | Slot 11`.
//!
//! A plain table has no such heading, so [`apply`] moves its meaning into the rows:
//!
//! ```text
//! | Server | Term | Slot 10 | Slot 11 |          index 10 11
//! | S1     | 3    | 2       | 3       |    ->    | S1: | term 3 | 2 | 3 |
//! ```
//!
//! A cell of the heading has a *title* (`Slot`), a number (`10`), or both. Bars separate the cells. Without bars, an
//! *aligned* line separates them by tabs or several spaces, and any other line by single spaces.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::units;

use crate::possible_logs::entry::PrintedEntry;
use crate::possible_logs::line_kinds::{counts_up, is_caption, is_index_line, is_named_log, is_prose};
use crate::possible_logs::read_error::{ReadError, error};
use crate::possible_logs::vocabulary::Keyword;
use crate::possible_logs::words::words;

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
    /// A number that follows this word in a plain row: `term` or `commit`.
    Number(&'static str),
}

impl Column {
    /// Reads the first cell of a heading, which is above the names or the first entries.
    fn first(cell: &str) -> Option<Column> {
        let (title, number) = title_and_number(cell.trim_matches(['[', ']']));
        // The corner of a table can describe both axes: `Server / Log index`.
        let fits_corner = |keyword: &Keyword| matches!(keyword, Keyword::Name | Keyword::Log | Keyword::Index);
        match (&keywords(title)?[..], number) {
            (keywords, Some(index)) if is_index_title(title, keywords) => Some(Column::Entry(index)),
            (keywords, None) if keywords.iter().all(fits_corner) => Some(Column::Name),
            _ => None,
        }
    }

    /// Reads any other cell of a heading.
    fn later(cell: &str) -> Option<Column> {
        let (title, number) = title_and_number(cell.trim_matches(['[', ']']));
        let mentions_index = || title_words(title).any(|word| word.eq_ignore_ascii_case("index"));
        match (&keywords(title)?[..], number) {
            (keywords, Some(index)) if is_index_title(title, keywords) => Some(Column::Entry(index)),
            ([] | [Keyword::Log], Some(index)) => Some(Column::Entry(index)),
            ([Keyword::Log, ..] | [.., Keyword::Log], None) if !mentions_index() => Some(Column::Log),
            ([Keyword::Role], None) => Some(Column::Role),
            ([Keyword::Vote], None) => Some(Column::Vote),
            ([Keyword::Term], None) => Some(Column::Number("term")),
            ([Keyword::Commit], None) => Some(Column::Number("commit")),
            _ => None,
        }
    }
}

/// Returns true for the title in `Slot 10` or `#10`, but not in `Server #1`.
fn is_index_title(title: &str, keywords: &[Keyword]) -> bool {
    keywords.last() == Some(&Keyword::Index) && !title.contains(" #")
}

/// Returns the meaning of a whole title such as `Current term`, or else of each word; `None` if a word is unknown.
fn keywords(title: &str) -> Option<Vec<Keyword>> {
    match Keyword::of(&title_words(title).collect::<String>()) {
        Some(keyword) => Some([keyword].into()),
        None => title_words(title).map(Keyword::of).collect(),
    }
}

fn title_words(title: &str) -> impl Iterator<Item = &str> {
    title.split([' ', '/', '\\', '_', '=', '(', ')']).filter(|word| !word.is_empty())
}

fn title_and_number(cell: &str) -> (&str, Option<u64>) {
    let title = cell.trim_end_matches(|c: char| c.is_ascii_digit());
    (title, units::number(&cell[title.len()..]))
}

/// Returns true if these cells name columns, even unknown ones.
pub(super) fn is_heading(cells: &[&str]) -> bool {
    let filled: Vec<&str> = cells.iter().copied().filter(|cell| !cell.is_empty()).collect();
    let [first, others @ ..] = &filled[..] else { return false };
    let has_title = |cell: &str| !words(cell).iter().all(|word| units::number(word).is_some());
    if !others.is_empty() && has_title(first) && Column::first(first).is_some() {
        return true;
    }

    // After an unknown first cell that is too short for a sentence, the other cells decide.
    let is_short = |cell: &str| words(cell).len() <= 2;
    let has_known_column = cells[1..].iter().any(|cell| has_title(cell) && Column::later(cell).is_some());
    (is_short(cells[0]) && has_known_column) || (is_short(first) && are_numbered_titles(others))
}

/// Returns true for cells such as `Eintrag 3` and `Eintrag 4`. If they passed as a sentence, the indexes would shift.
fn are_numbered_titles(cells: &[&str]) -> bool {
    let numbers: Vec<&str> = cells.iter().map(|cell| &cell[title_and_number(cell).0.len()..]).collect();
    let has_same_title = |cell: &&str| {
        let (title, _) = title_and_number(cell);
        let is_entry = PrintedEntry::of(cell).has_prefix;
        !is_entry && title.starts_with(char::is_alphabetic) && title == title_and_number(cells[0]).0
    };
    counts_up(&numbers) && cells.iter().all(has_same_title)
}

/// Replaces the heading by a line such as `index 10 11`, and writes the titles of other columns into their cells.
pub(super) fn apply(mut lines: Vec<String>) -> Result<Vec<String>, ReadError> {
    let Some((position, columns)) = find_heading(&lines)? else { return Ok(lines) };

    let (above, below) = lines.split_at_mut(position + 1);
    let heading = &above[position];
    if rows_depend_on(heading, &columns) {
        rewrite_rows(heading, &columns, below)?;
    }

    let mut indexes = String::new();
    for column in &columns {
        if let Column::Entry(index) = column {
            indexes += &format!(" {index}");
        }
    }
    if indexes.is_empty() {
        lines.remove(position);
    } else {
        lines[position] = format!("index{indexes}");
    }
    Ok(lines)
}

/// Returns the line number and the columns of the heading, which must come before the table's first named row.
fn find_heading(lines: &[String]) -> Result<Option<(usize, Vec<Column>)>, ReadError> {
    for (position, pair) in lines.windows(2).enumerate() {
        let (line, next) = (&pair[0], &pair[1]);
        if let Some(columns) = columns(line, next)? {
            return Ok(Some((position, columns)));
        }
        if is_named_log(line) || is_index_line(line) {
            break;
        }
    }
    Ok(None)
}

/// Returns true if a heading says more about the rows than an index line would.
fn rows_depend_on(heading: &str, columns: &[Column]) -> bool {
    let has_only_indexes = columns[1..].iter().all(|column| matches!(column, Column::Entry(_)));
    if heading.contains('|') {
        // Below `index`, a number in the first column can be a term.
        let has_names = columns[0] == Column::Name && cells(heading)[0] != "index";
        has_names || !has_only_indexes
    } else {
        // `Server logs` names the whole table.
        let names_table = !is_aligned(heading) && columns == [Column::Name, Column::Log];
        !has_only_indexes && !names_table
    }
}

/// Rewrites the rows among the lines below a heading, and leaves sentences as they are.
fn rewrite_rows(heading: &str, columns: &[Column], lines: &mut [String]) -> Result<(), ReadError> {
    let has_bars = heading.contains('|');
    let fills_columns = |line: &str| is_aligned(line) && cells(line).len() >= columns.len();
    let is_row = |line: &str| if has_bars { line.contains('|') } else { fills_columns(line) || !is_prose(line) };

    for (number, line) in lines.iter_mut().filter(|line| is_row(line)).enumerate() {
        let Some(row) = plain_row(line, columns) else {
            return Err(error(number, line, format!("\"{}\" does not fit the heading: fill each column", shown(line))));
        };
        *line = row;
    }
    Ok(())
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

/// Returns the columns that a line names; `None` if it is no heading. `next` is the line below it.
fn columns(line: &str, next: &str) -> Result<Option<Vec<Column>>, ReadError> {
    let cells = cells(line);
    if !line.contains('|') {
        // Without bars, the line may be a sentence or a log. It goes on to the strict reading below, which refuses
        // unknown columns, only if skipping it would misread the rows.
        let read =
            |(position, cell): (usize, &&str)| if position == 0 { Column::first(cell) } else { Column::later(cell) };
        let known: Vec<Column> = cells.iter().enumerate().filter_map(read).collect();
        let unknown_count = cells.len() - known.len();
        let has_other_columns = known.iter().any(|column| !matches!(column, Column::Name | Column::Entry(_)));
        if unknown_count == 0 && has_other_columns {
            return Ok(Some(known));
        }
        if let Some(columns) = index_columns(line, next) {
            return Ok(Some(columns));
        }
        if !is_mistaken_for_sentence(line, &known, unknown_count) {
            return Ok(None);
        }
    }
    if !is_heading(&cells) {
        return Ok(None);
    }

    // Only the first column may have an unknown title.
    let mut columns = Vec::from([Column::first(cells[0]).unwrap_or(Column::Name)]);
    for cell in &cells[1..] {
        columns.push(Column::later(cell).ok_or_else(|| unknown_column(cell))?);
    }
    Ok(Some(columns))
}

/// Returns true for a line such as `Host Term Port Log`. It would be skipped as a sentence, and the numbers in its
/// columns would then be read as entries.
fn is_mistaken_for_sentence(line: &str, known: &[Column], unknown_count: usize) -> bool {
    let has_numbers = known.iter().any(|column| matches!(column, Column::Number(_)));
    let has_columns = is_aligned(line) || has_numbers && unknown_count == 1;
    has_columns && is_prose(line) && !is_caption(line)
}

fn unknown_column(cell: &str) -> ReadError {
    let text = format!(
        "the heading has the unknown column \"{}\": write an index above each entry, or \"role\", \"term\" or \"log\"",
        shown(cell)
    );
    error(0, cell, text)
}

/// Reads a heading such as `Server name 1 2` or `Slot 10 Slot 11`, however it is aligned.
fn index_columns(line: &str, next: &str) -> Option<Vec<Column>> {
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
        if number.is_some() {
            numbers.push(&word[title.len()..]);
        }
    }
    if keywords.is_empty() || numbers.is_empty() {
        return None;
    }

    // `#1 2 3` is the log of a server, and so is `Node 1 2 3` above `Node 2 2 3`.
    let first_word = words(line)[0];
    let is_numbered_server = keywords.len() == 1 && title_and_number(first_word).1.is_some();
    let starts_like_next = keywords.len() == 1 && words(next).first() == Some(&first_word);
    let has_indexes = keywords.contains(&Keyword::Index) || !starts_like_next && counts_up(&numbers);
    if is_numbered_server || !has_indexes {
        return None;
    }
    Some(numbers.into_iter().filter_map(units::number).map(Column::Entry).collect())
}

/// Rewrites a row so that it needs no heading. Returns `None` if its cells may have slipped into other columns.
fn plain_row(line: &str, columns: &[Column]) -> Option<String> {
    let cells = cells(line);
    let has_bars = line.contains('|');
    let last_fact = columns.iter().rposition(|column| matches!(column, Column::Vote | Column::Number(_)));
    let has_too_few = !has_bars && last_fact.is_some_and(|last| cells.len() <= last);
    let has_too_many = last_fact == Some(columns.len() - 1) && cells.len() > columns.len();
    if has_too_few || has_too_many {
        return None;
    }

    let mut plain = Vec::new();
    for (position, cell) in cells.iter().enumerate() {
        let is_blank = cell.is_empty() || Keyword::of(cell) == Some(Keyword::Gap);
        match columns.get(position) {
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
