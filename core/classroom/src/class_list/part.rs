//! The content of one input: a file, a worksheet, a pasted text or a link.

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link::{find_link, only_link};
use raft_sim_scenario::text::Text;

use super::{Solution, delimited, files, html, is_scenario};

/// One input of the grader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Part {
    pub(super) origin: Origin,
    /// The name of the sheet; empty outside a workbook.
    pub(super) worksheet: String,
    pub(super) content: Content,
}

/// The file of a [`Part`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Origin {
    /// The path, with `/` between the names in a folder; empty for a link, a pasted text and standard input.
    pub path: String,
    /// True if the instructor has named a folder or ZIP file around it, and not the file itself.
    pub is_in_folder: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Content {
    /// The rows of a table with links, including its title and its header. No row is empty or ends with an empty cell.
    Table(Vec<Vec<Cell>>),
    /// The lines of another text with links.
    Lines(Vec<Cell>),
    /// The solutions of a single row.
    Single(Vec<Solution>),
    /// The reason why there is nothing to grade.
    Unreadable(Text),
}

/// A cell or a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Cell {
    pub text: String,
    pub solutions: Vec<Solution>,
}

impl Cell {
    fn new(text: &str) -> Cell {
        Cell { text: text.trim().into(), solutions: Solution::all_in(text) }
    }
}

impl Part {
    /// Takes a link that has no file.
    pub fn of_link(link: &str) -> Part {
        Part::new(Origin::default(), Content::Single([Solution::Link(link.into())].into()))
    }

    /// Reads a text. If some of its bytes were malformed, `damage` is the message about them. It refuses a list, whose
    /// names would be wrong. A single row is graded anyway, because links are ASCII.
    pub fn of_text(origin: Origin, text: &str, damage: Option<Text>) -> Part {
        let content = Content::of_text(&origin, text);
        let is_single_row = match &content {
            Content::Table(rows) => rows.len() == 1,
            Content::Lines(lines) => lines.len() == 1,
            Content::Single(_) => true,
            // A text without a link lacks it in any encoding, except for UTF-16.
            Content::Unreadable(_) => !text.contains('\0'),
        };

        match damage {
            Some(message) if !is_single_row => Part::unreadable(origin, message),
            _ => Part::new(origin, content),
        }
    }

    /// Reads the cells of a worksheet. Returns `None` if they have no link.
    pub fn of_worksheet(origin: Origin, name: &str, rows: &[Vec<String>]) -> Option<Part> {
        Some(Part { origin, worksheet: name.into(), content: Content::of_rows(rows)? })
    }

    /// Stands for a file that cannot be read.
    pub fn unreadable(origin: Origin, reason: Text) -> Part {
        Part::new(origin, Content::Unreadable(reason))
    }

    fn new(origin: Origin, content: Content) -> Part {
        Part { origin, worksheet: String::new(), content }
    }

    /// Returns all its solutions, in any column.
    pub fn solutions(&self) -> Vec<&Solution> {
        match &self.content {
            Content::Table(rows) => rows.iter().flatten().flat_map(|cell| &cell.solutions).collect(),
            Content::Lines(lines) => lines.iter().flat_map(|line| &line.solutions).collect(),
            Content::Single(solutions) => solutions.iter().collect(),
            Content::Unreadable(_) => Vec::new(),
        }
    }
}

impl Origin {
    /// Returns the name of the input in a message.
    pub(super) fn label(&self) -> &str {
        if self.path.is_empty() { "the input" } else { &self.path }
    }

    /// Returns the path without the file's name; empty for a file that the instructor has named.
    pub(super) fn folder(&self) -> &str {
        match self.path.rsplit_once('/') {
            Some((folder, _)) if self.is_in_folder => folder,
            _ => "",
        }
    }

    fn has_extension(&self, extension: &str) -> bool {
        self.path.rsplit_once('.').is_some_and(|(_, own)| own.eq_ignore_ascii_case(extension))
    }
}

impl Content {
    fn of_text(origin: &Origin, text: &str) -> Content {
        // Some programs end a line with only a carriage return.
        let text = if text.contains('\n') { Cow::Borrowed(text) } else { Cow::Owned(text.replace('\r', "\n")) };

        if files::looks_binary(&text) {
            return Content::Unreadable(text!("it is no text"));
        }
        if files::is_mail(&text) {
            return Content::Unreadable(text!(
                "it is a mail, which cannot show whose links it contains: copy the names and the links into a table"
            ));
        }
        if let Some(link) = only_link(&text) {
            return Content::Single([Solution::Link(link)].into());
        }
        if is_scenario(&text) || origin.has_extension("raft") {
            return Content::Single([Solution::Text(text.into())].into());
        }

        let is_named_table = origin.has_extension("csv") || origin.has_extension("tsv");
        if origin.is_in_folder && !is_named_table {
            let solutions = Solution::all_in(&text);
            return if solutions.is_empty() { Content::without_link() } else { Content::Single(solutions) };
        }
        Content::of_list(&text, is_named_table).unwrap_or_else(Content::without_link)
    }

    /// Reads a table, or else lines. Returns `None` if the text has no link.
    fn of_list(text: &str, is_named_table: bool) -> Option<Content> {
        if html::is_page(text) {
            let table = html::rows(text).and_then(|rows| Content::of_rows(&rows));
            return table.or_else(|| Content::of_lines(&html::text(text)));
        }

        match delimited::rows(text, is_named_table) {
            Some(Ok(rows)) => Content::of_rows(&rows),
            Some(Err(reason)) => Some(Content::Unreadable(reason)),
            None => Content::of_lines(text),
        }
    }

    fn of_rows(rows: &[Vec<String>]) -> Option<Content> {
        let without_empty_end = |row: &Vec<String>| {
            let last = row.iter().rposition(|cell| !cell.trim().is_empty())?;
            Some(row[..=last].iter().map(|cell| Cell::new(cell)).collect())
        };
        let rows: Vec<Vec<Cell>> = rows.iter().filter_map(without_empty_end).collect();

        let has_link = rows.iter().flatten().any(|cell| !cell.solutions.is_empty());
        has_link.then_some(Content::Table(rows))
    }

    fn of_lines(text: &str) -> Option<Content> {
        let lines: Vec<Cell> = lines(text).into_iter().filter(|line| !line.trim().is_empty()).map(Cell::new).collect();
        let has_link = lines.iter().any(|line| !line.solutions.is_empty());
        has_link.then_some(Content::Lines(lines))
    }

    fn without_link() -> Content {
        Content::Unreadable(text!("it has no link"))
    }
}

/// Splits a text at each line break, except inside a link that some program has wrapped.
fn lines(text: &str) -> Vec<&str> {
    let link_after = |from: usize| find_link(&text[from..]).map(|found| from + found.start..from + found.end);

    let mut lines = Vec::new();
    let mut start = 0;
    let mut next_link = link_after(0);
    for (line_break, _) in text.match_indices('\n') {
        while let Some(passed) = next_link.take_if(|link| link.end <= line_break) {
            next_link = link_after(passed.end);
        }
        if !next_link.as_ref().is_some_and(|link| link.contains(&line_break)) {
            lines.push(&text[start..line_break]);
            start = line_break + 1;
        }
    }
    lines.push(&text[start..]);
    lines
}
