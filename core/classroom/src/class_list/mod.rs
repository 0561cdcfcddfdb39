//! Class lists of spreadsheets, forms, learning platforms and mails. They contain the solutions of students.
//!
//! A table has a row for each student, in any order of columns, with or without a header. A plain text has a link for
//! each student, with the name before it or on the line above. [`Roster::read`] recognises both kinds. [`Results`]
//! grades the submissions.

mod headings;
mod homework;
mod html;
mod identity;
mod plain;
mod results;
mod roster;
mod students;
mod table;
#[cfg(test)]
mod tests;

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link;
use raft_sim_scenario::characters::is_forbidden;

pub use homework::{Homework, LevelMark};
pub use identity::Identity;
pub use results::{Count, Results, Row, unread};
pub use roster::{Roster, Student};
pub use students::{account_of, of_each_student, of_student, student_of};

/// A class list.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClassList {
    /// The submissions in the order of the list.
    pub submissions: Vec<Submission>,
    /// The first row, if it counts as the header without a known column name.
    pub guessed_header: Option<String>,
}

/// The submission of one student.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Submission {
    /// The student's name in the list; empty if it has none.
    pub name: String,
    /// The solutions, of which the best one counts; empty if the student submitted nothing.
    pub solutions: Vec<Solution>,
    /// The name of the student's own file; empty in a list.
    pub file: String,
}

/// A solution of an exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Solution {
    /// A share link.
    Link(String),
    /// The text of a scenario.
    Text(String),
}

impl ClassList {
    /// Reads a text.
    pub fn read(text: &str) -> ClassList {
        Roster::read(text).into()
    }

    /// Reads the text of a file: a list, a link or a scenario.
    pub fn of_file(file: &str, text: &str) -> ClassList {
        Roster::of_file(file, text).into()
    }

    /// Reads the cells of a spreadsheet.
    pub fn of_rows(rows: Vec<Vec<String>>) -> ClassList {
        Roster::of_rows(rows).into()
    }
}

impl Roster {
    /// Reads a text.
    pub fn read(text: &str) -> Roster {
        // Some programs end a line with only a carriage return.
        let lines = if text.contains('\n') { Cow::Borrowed(text) } else { Cow::Owned(text.replace('\r', "\n")) };
        // A quote stays encoded: it would end a cell.
        let text = lines.split("&quot;").map(html::decode).collect::<Vec<_>>().join("&quot;");
        let page = html::text(&text);
        let text = if page.contains('\t') && !text.contains('\t') { &*page } else { &*text };
        // Excel reads the delimiter from such a first line.
        let hint =
            text.strip_prefix("sep=").and_then(|rest| Some((*rest.as_bytes().first()?, rest.split_once('\n')?.1)));
        match hint.or_else(|| Some((table::delimiter(text)?, text))) {
            Some((delimiter, text)) if delimiter.is_ascii() => table::read(table::split(text, delimiter)),
            _ => plain::read(&html::text(text)).into_iter().map(|one| Student::new("", one)).collect(),
        }
    }

    /// Reads the text of a file: a list, a link or a scenario.
    pub fn of_file(file: &str, text: &str) -> Roster {
        if is_scenario(text) || file.ends_with(".raft") && share_link::only_link(text).is_none() {
            let solutions = [Solution::Text(text.into())].into();
            return Roster::from_iter([Student::new("", Submission { solutions, ..Submission::default() })]);
        }
        Roster::read(text)
    }

    /// Reads the cells of a spreadsheet.
    pub fn of_rows(rows: Vec<Vec<String>>) -> Roster {
        table::read(rows)
    }
}

/// Returns true if a file is a mailbox, or a mail with all its headers.
pub fn is_mail(bytes: &[u8]) -> bool {
    let head = String::from_utf8_lossy(&bytes[..bytes.len().min(64 * 1024)]).to_lowercase();
    let mut headers = head.lines().take_while(|line| !line.is_empty());
    bytes.starts_with(b"From ")
        || headers.any(|line| line.starts_with("mime-version:") || line.starts_with("message-id:"))
}

/// Returns true if a file is a spreadsheet or another document of an office program.
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xD0\xCF\x11\xE0")
}

/// Returns the solutions in a cell.
fn solutions(cell: &str) -> Vec<Solution> {
    if is_scenario(cell) {
        return [Solution::Text(cell.into())].into();
    }
    share_link::all_links(cell).into_iter().map(Solution::Link).collect()
}

/// Returns true if a text starts like a scenario.
pub fn is_scenario(text: &str) -> bool {
    text.trim_start().strip_prefix("raft ").is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// Returns a name without the marks around it: of lists, quotations, Markdown and cells.
fn label(text: &str) -> String {
    const PAIRS: [(&str, &str); 8] =
        [("\"", "\""), ("'", "'"), ("**", "**"), ("*", "*"), ("_", "_"), ("`", "`"), ("[", "]"), ("<", ">")];
    let visible: String = text.chars().map(|c| if is_forbidden(c) || c.is_whitespace() { ' ' } else { c }).collect();
    // A line end can cut an address after its first letters.
    let name = visible.find("http").filter(|at| visible[*at..].contains("://")).map_or(&*visible, |at| &visible[..at]);
    let mut name = name.trim_matches(|c: char| c == ' ' || c == '>');
    if let Some(rest) = ["- ", "* ", "• "].iter().find_map(|mark| name.strip_prefix(mark)) {
        name = rest;
    }
    // The number of an item: `1.` or `1)`.
    let unnumbered = name.trim_start_matches(|c: char| c.is_ascii_digit());
    if let Some(rest) = [". ", ") "].iter().find_map(|mark| unnumbered.strip_prefix(mark)) {
        name = rest;
    }
    loop {
        let open = name.trim().trim_end_matches([':', ';', ',', '=', '|', '→', '–', '—', '(', '[', '<', ' ']);
        let open = open.strip_suffix(" -").unwrap_or(open).trim_start_matches(['|', ',', ';', ' ']);
        let inner = PAIRS.iter().find_map(|(from, to)| open.strip_prefix(from)?.strip_suffix(to));
        match inner {
            Some(inner) => name = inner,
            None if open == name => return name.into(),
            None => name = open,
        }
    }
}
