//! The table of logs inside the text of a question.
//!
//! Only sentences and captions end the table. Each other line beside it counts as a row, so a broken row is an error.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;

use super::decoration::normalise;
use super::line_kinds::{is_caption, is_head, is_prose, starts_as_row};
use super::read_error::{NO_LOG, error};
use super::row::label_and_cells;
use super::{LogTable, ReadError};

/// The table of a question, and the lines around it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct PastedQuestion {
    /// The logs.
    pub table: LogTable,
    /// The lines before and after the table. The answer knows nothing that they say.
    pub unread: Vec<String>,
}

impl PastedQuestion {
    /// Reads as [`LogTable::read`] does, but a single text can have sentences around its table.
    pub fn read(texts: &[&str]) -> Result<PastedQuestion, ReadError> {
        let normalised = normalise(texts)?;
        let lines = normalised.iter().flat_map(|text| text.lines());
        let lines: Vec<&str> = lines.filter(|line| !line.trim().is_empty()).collect();
        let whole = LogTable::of_plain(&normalised);
        let is_around = if whole.is_ok() { is_caption } else { is_prose };
        if texts.len() > 1 || lines.len() < 2 || !lines.iter().any(|line| is_around(line)) {
            return Ok(PastedQuestion { table: whole?, unread: Vec::new() });
        }
        let is_row = |line: &&str| !is_prose(line) && starts_as_row(line);
        let (first, last) = (lines.iter().position(is_row), lines.iter().rposition(is_row));
        let (first, last) = first.zip(last).ok_or_else(|| error(0, "", NO_LOG.into()))?;
        let before = lines[..first].iter().rposition(|line| is_prose(line));
        let start = if is_head(lines[first]) { first } else { before.map_or(0, |place| place + 1) };
        let end = lines[last..].iter().position(|line| is_prose(line)).map_or(lines.len(), |place| last + place);
        check_rows(&lines[start..end])?;
        Ok(PastedQuestion {
            table: LogTable::of_plain(&[lines[start..end].join("\n")])?,
            unread: lines[..start].iter().chain(&lines[end..]).map(|line| line.trim().into()).collect(),
        })
    }

    /// Returns the sentence before the unread lines, if there are some.
    pub fn warning(&self) -> Option<Text> {
        (!self.unread.is_empty())
            .then(|| text!("Only the table was read. The answer knows no leader, crash or term from these lines:"))
    }
}

/// Refuses a sentence inside the table, and numbers without a name after logs with names, such as that of the page.
fn check_rows(lines: &[&str]) -> Result<(), ReadError> {
    let mut has_names = false;
    for (place, line) in lines.iter().filter(|line| line.contains(char::is_alphanumeric) && !is_head(line)).enumerate()
    {
        let wrong = |why: &str| Err(error(place, line.trim(), format!("\"{}\" {why}", shown(line.trim()))));
        let has_name = !label_and_cells(line).0.is_empty();
        if is_prose(line) {
            return wrong("is between two logs: remove it, or write \"S1: 1 1 2\"");
        }
        if has_names && !has_name {
            return wrong("has no name, unlike the log before it: remove it, or write \"S1: 1 1 2\"");
        }
        has_names = has_name;
    }
    Ok(())
}
