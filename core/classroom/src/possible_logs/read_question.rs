//! The table of logs inside the text of a question.
//!
//! Only sentences and captions end the table. Each other line beside it counts as a row, so a broken row is an error.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;

use super::decoration::normalise;
use super::line_kinds::{is_caption, is_index_line, is_prose, starts_as_row};
use super::read::Commands;
use super::read_error::{NO_LOG, error};
use super::words::label_and_cells;
use super::{LogTable, ReadError};

/// The table of a question, and the lines around it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PastedQuestion {
    /// The logs.
    pub table: LogTable,
    /// The lines before and after the table. The answer knows nothing that they say.
    pub unread: Vec<String>,
    /// The commands of the entries, as printed but without spaces.
    pub(crate) commands: Commands,
}

impl PastedQuestion {
    /// Reads as [`LogTable::read`] does, but a single text can have sentences around its table.
    pub fn read(texts: &[&str]) -> Result<PastedQuestion, ReadError> {
        let normalised = normalise(texts)?;
        let lines = normalised.iter().flat_map(|text| text.lines());
        let lines: Vec<&str> = lines.filter(|line| !line.trim().is_empty()).collect();

        // If the whole text is a valid table, only a caption such as `Question 3` is a reason to cut lines off.
        let whole = LogTable::of_plain(&normalised);
        let is_outside_table = if whole.is_ok() { is_caption } else { is_prose };
        if texts.len() > 1 || lines.len() < 2 || !lines.iter().any(|line| is_outside_table(line)) {
            let (table, commands) = whole?;
            return Ok(PastedQuestion { table, unread: Vec::new(), commands });
        }

        let Range { start, end } = find_table(&lines).ok_or_else(|| error(0, "", NO_LOG.into()))?;
        check_rows(&lines[start..end])?;
        let (table, commands) = LogTable::of_plain(&[lines[start..end].join("\n")])?;
        let unread = lines[..start].iter().chain(&lines[end..]).map(|line| line.trim().into()).collect();
        Ok(PastedQuestion { table, unread, commands })
    }

    /// Returns the sentence before the unread lines, if there are some.
    pub fn warning(&self) -> Option<Text> {
        (!self.unread.is_empty())
            .then(|| text!("Only the table was read. The answer knows no leader, crash or term from these lines:"))
    }
}

/// Returns the lines from the first row to the last, extended on both sides up to the nearest prose.
fn find_table(lines: &[&str]) -> Option<Range<usize>> {
    let is_row = |line: &&str| !is_prose(line) && starts_as_row(line);
    let first = lines.iter().position(is_row)?;
    let last = lines.iter().rposition(is_row)?;

    // Nothing above the indexes belongs to the table.
    let start = if is_index_line(lines[first]) {
        first
    } else {
        lines[..first].iter().rposition(|line| is_prose(line)).map_or(0, |prose| prose + 1)
    };
    let end = lines[last..].iter().position(|line| is_prose(line)).map_or(lines.len(), |offset| last + offset);
    Some(start..end)
}

/// Refuses a sentence inside the table, and a line without a name after a named log, such as a page number.
fn check_rows(lines: &[&str]) -> Result<(), ReadError> {
    let rows = lines.iter().filter(|line| line.contains(char::is_alphanumeric) && !is_index_line(line));
    let mut previous_has_name = false;
    for (position, line) in rows.enumerate() {
        let refuse = |why: &str| Err(error(position, line.trim(), format!("\"{}\" {why}", shown(line.trim()))));
        let has_name = !label_and_cells(line).0.is_empty();
        if is_prose(line) {
            return refuse("is between two logs: remove it, or write \"S1: 1 1 2\"");
        }
        if previous_has_name && !has_name {
            return refuse("has no name, unlike the log before it: remove it, or write \"S1: 1 1 2\"");
        }
        previous_has_name = has_name;
    }
    Ok(())
}
