//! Class lists of spreadsheets, forms, learning platforms and mails. They contain the solutions of students.
//!
//! A table has a row for each student, in any order of columns, with or without a header. A plain text has a link for
//! each student, with the name before it or on the line above. A mail or a message of a chat is the work of
//! its author. [`Roster::read`] recognises each kind. [`Results`] grades the submissions.
//!
//! No list of words or layouts is complete, so a doubt may cost a row or a note, but never a mark: work is joined only
//! on evidence (`grouping.rs`), and each other decision about it is reported (`doubts.rs`).

mod delimited;
mod doubts;
mod files;
mod grouping;
mod headings;
mod homework;
mod html;
mod identity;
mod mail;
mod plain;
mod results;
mod roster;
mod students;
mod table;
mod thread;
mod timestamp;
#[cfg(test)]
mod tests;

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link;
use raft_sim_engine::share_link::exam::read_sheet;
use raft_sim_scenario::characters::is_forbidden;

pub use files::{binary_format, is_system_file, looks_binary};
pub use homework::{Homework, LevelMark};
pub use identity::Identity;
pub use mail::Mail;
pub use results::{Count, Results, Row};
pub use roster::{Roster, Student};
pub use students::{account_of, student_of};

/// The number of bytes in which the headers of a mail are searched.
const MAX_MAIL_HEADERS: usize = 64 * 1024;

/// The start of a placeholder from [`unread`].
const UNREAD: &str = "cannot read ";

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
    /// The solutions, the latest one last; empty if the student submitted nothing.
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

impl Solution {
    /// Returns the reason in a placeholder from [`unread`].
    fn unread_reason(&self) -> Option<&str> {
        match self {
            Solution::Link(text) if text.starts_with(UNREAD) => Some(text),
            _ => None,
        }
    }

    /// Returns false for a placeholder, and for what an instructor sends: a link to the library, or a blank sheet.
    fn can_be_work(&self) -> bool {
        let Solution::Link(link) = self else { return true };
        let is_blank = read_sheet(link).is_ok_and(|sheet| sheet.answers.iter().all(Option::is_none));
        self.unread_reason().is_none() && !link.contains("#demo=") && !is_blank
    }
}

/// Returns the solution that stands for a file which cannot be read. Its reason names the file, and what it is.
pub fn unread(file: &str, what: &str) -> Solution {
    Solution::Link(alloc::format!("{UNREAD}{file}: {what}"))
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
        // Decode all entities except `&quot;`, because a plain quote would end a quoted CSV cell.
        let text = lines.split("&quot;").map(html::decode).collect::<Vec<_>>().join("&quot;");

        let page = html::text(&text);
        if let Some(mails) = mail::read_pasted(&page) {
            return mails;
        }

        // The text of an HTML table has tabs between its cells. Other HTML stays for now: it can be inside a CSV cell.
        let is_html_table = page.contains('\t') && !text.contains('\t') && !starts_with_header(&text);
        let text = if is_html_table { &*page } else { &*text };

        // The commas of a web page or a chat separate no cells.
        let is_page = !is_html_table && text.trim_start().starts_with('<') && *page != *text;
        let is_chat = text.lines().filter(|line| thread::starts_message(line)).count() > 1;
        let rows = if is_page || is_chat { None } else { delimited::rows(text) };

        // The commas of a reply can make it look like a table, but it has no header.
        let has_header = rows.iter().flatten().any(|row| delimited::is_complete_header(row));
        if !has_header && let Some(reply) = mail::read_reply(&page) {
            return reply;
        }

        match rows {
            Some(rows) => table::read(rows),
            None => thread::read(&page).unwrap_or_else(|| plain::read(&page)),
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

/// Returns true if the first line of a text is the header of a table, and has no HTML.
fn starts_with_header(text: &str) -> bool {
    let line = text.lines().next().filter(|line| !line.contains('<')).unwrap_or_default();
    delimited::rows(line).iter().flatten().any(|row| delimited::is_complete_header(row))
}

/// Returns true if a file is a mailbox, or a mail with all its headers.
pub fn is_mail(bytes: &[u8]) -> bool {
    let head = String::from_utf8_lossy(&bytes[..bytes.len().min(MAX_MAIL_HEADERS)]).to_lowercase();
    let mut headers = head.lines().take_while(|line| !line.is_empty());
    bytes.starts_with(b"From ")
        || headers.any(|line| line.starts_with("mime-version:") || line.starts_with("message-id:"))
}

/// Returns true if a file is a spreadsheet or another document of an office program.
pub fn is_workbook(bytes: &[u8]) -> bool {
    // The signatures of ZIP (`.xlsx`, `.ods`) and of the older compound files (`.xls`).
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
fn clean_name(text: &str) -> String {
    let visible: String = text.chars().map(|c| if is_forbidden(c) || c.is_whitespace() { ' ' } else { c }).collect();
    // If a line break has split the URL of a link, its start follows the name.
    let url_start = visible.find("http").filter(|at| visible[*at..].contains("://"));
    let mut name = without_list_marks(&visible[..url_start.unwrap_or(visible.len())]);

    // Marks can be nested, as in `**[Ada]**:`.
    loop {
        let inner = without_outer_marks(name);
        if inner == name {
            return name.into();
        }
        name = inner;
    }
}

/// Removes the `>` of a quotation, a bullet, and a number such as `1.` or `1)`.
fn without_list_marks(text: &str) -> &str {
    let text = text.trim_matches([' ', '>']);
    let text = ["- ", "* ", "• "].iter().find_map(|bullet| text.strip_prefix(bullet)).unwrap_or(text);
    let after_number = text.trim_start_matches(|c: char| c.is_ascii_digit());
    [". ", ") "].iter().find_map(|mark| after_number.strip_prefix(mark)).unwrap_or(text)
}

/// Removes the separators at both ends, and then one pair of quotes, brackets or marks of emphasis.
fn without_outer_marks(text: &str) -> &str {
    const PAIRS: [(&str, &str); 8] =
        [("\"", "\""), ("'", "'"), ("**", "**"), ("*", "*"), ("_", "_"), ("`", "`"), ("[", "]"), ("<", ">")];

    let text = text.trim().trim_end_matches([':', ';', ',', '=', '|', '→', '–', '—', '(', '[', '<', ' ']);
    let text = text.strip_suffix(" -").unwrap_or(text).trim_start_matches(['|', ',', ';', ' ']);
    PAIRS.iter().find_map(|(open, close)| text.strip_prefix(open)?.strip_suffix(close)).unwrap_or(text)
}
