//! The content of one input: a file, a worksheet, a pasted text or a link.

use alloc::borrow::Cow;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::iter;

use raft_sim_engine::share_link::{find_link, only_link};
use raft_sim_scenario::text::Text;

use super::limits::{MAX_HEADER_ROWS, MAX_ROWS, check_table, too_many_rows};
use super::steps::pause;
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
    /// The way in which the instructor has chosen it.
    pub given: Given,
}

/// The way in which an input is chosen. Among other files, a text is the work of one student, and no list of many.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Given {
    /// As the only file, or as no file at all.
    #[default]
    Alone,
    /// As one of several files.
    AmongFiles,
    /// Through a folder or ZIP file around it.
    InFolder,
}

/// The parts that are read so far.
#[derive(Default)]
pub struct Parts {
    all: Vec<Part>,
    /// The fewest rows that they can give.
    rows: usize,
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

    /// Returns true if it has a link, and no words beside it.
    pub fn is_only_link(&self) -> bool {
        // HTML shows a pasted link as its own text, so it can be there twice.
        let plain = html::text(&self.text);
        !self.solutions.is_empty()
            && plain.split_whitespace().all(|word| find_link(word).is_some_and(|it| it.start == 0))
    }
}

impl Parts {
    /// Adds a part. Fails once the input is too long, so that the rest need not be read.
    pub fn add(&mut self, part: Part) -> Result<(), Text> {
        self.rows += match &part.content {
            Content::Table(rows) => rows.len().saturating_sub(MAX_HEADER_ROWS).max(1),
            Content::Lines(lines) => lines.len(),
            Content::Single(_) | Content::Unreadable(_) => 1,
        };
        self.all.push(part);
        if self.rows > MAX_ROWS { Err(too_many_rows()) } else { Ok(()) }
    }

    /// Returns them in the order of the input.
    pub fn into_vec(self) -> Vec<Part> {
        self.all
    }
}

impl Part {
    /// Takes a link that has no file.
    pub fn of_link(link: &str) -> Part {
        let link = link.replace("&amp;", "&");
        // It is one link even with signs that would end it in a text. Only a wrapper hides its `#`.
        let found = if link.contains('#') { only_link(&link) } else { find_link(&link).map(|found| found.link) };
        Part::new(Origin::default(), Content::Single([Solution::Link(found.unwrap_or(link))].into()))
    }

    /// Reads a text. If some of its bytes were malformed, `damage` is the message about them. It refuses a list, whose
    /// names would be wrong. A single row is graded anyway, because links are ASCII.
    pub async fn of_text(origin: Origin, text: &str, damage: Option<Text>) -> Part {
        let content = Content::of_text(&origin, text).await;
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

    /// Reads the rows of a worksheet, or takes the reason why it has none.
    pub async fn of_worksheet(
        origin: Origin,
        name: &str,
        rows: Result<impl Iterator<Item = Vec<String>>, Text>,
    ) -> Part {
        let content = match rows {
            Ok(rows) => Content::of_rows(&mut rows.map(Ok)).await,
            Err(reason) => Err(reason),
        };
        Part { origin, worksheet: name.into(), content: Content::or_unreadable(content) }
    }

    /// Stands for a file that cannot be read.
    pub fn unreadable(origin: Origin, reason: Text) -> Part {
        Part::new(origin, Content::Unreadable(reason))
    }

    fn new(origin: Origin, content: Content) -> Part {
        Part { origin, worksheet: String::new(), content }
    }

    /// Returns its name in a message.
    pub(super) fn label(&self) -> String {
        let file = if self.origin.path.is_empty() { "the input" } else { &self.origin.path };
        if self.worksheet.is_empty() { file.into() } else { format!("the sheet \"{}\" of {file}", self.worksheet) }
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
    /// Returns the path without the file's name; empty for a file that the instructor has named.
    pub(super) fn folder(&self) -> &str {
        match self.path.rsplit_once('/') {
            Some((folder, _)) if self.given == Given::InFolder => folder,
            _ => "",
        }
    }

    fn has_extension(&self, extension: &str) -> bool {
        self.path.rsplit_once('.').is_some_and(|(_, own)| own.eq_ignore_ascii_case(extension))
    }
}

impl Content {
    async fn of_text(origin: &Origin, text: &str) -> Content {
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
        if origin.given != Given::Alone && !is_named_table {
            // A spreadsheet saves a whole class as such a text, and one row would hide all but its best student.
            let is_row = |line: &&str| line.trim().contains('\t') && !Solution::all_in(line).is_empty();
            if text.lines().filter(is_row).nth(1).is_some() {
                return Content::Unreadable(text!(
                    "it is a table with several links: if it lists students, end its name with .tsv"
                ));
            }

            let solutions = Solution::all_in(&text);
            return if solutions.is_empty() { Content::without_link() } else { Content::Single(solutions) };
        }
        Content::or_unreadable(Content::of_list(&text, is_named_table).await)
    }

    /// Reads a table, or else lines. Returns `None` if the text has no link.
    async fn of_list(text: &str, is_named_table: bool) -> Result<Option<Content>, Text> {
        if html::is_page(text) {
            let rows = html::rows(text).await?.unwrap_or_default();
            return match Content::of_rows(&mut rows.into_iter().map(Ok)).await? {
                Some(table) => Ok(Some(table)),
                None => Content::of_lines(&html::text(text)).await,
            };
        }

        match delimited::records(text, is_named_table).await {
            Some(records) => Content::of_rows(&mut records.map(delimited::Record::into_cells)).await,
            None => Content::of_lines(text).await,
        }
    }

    async fn of_rows(input: &mut dyn Iterator<Item = Result<Vec<String>, Text>>) -> Result<Option<Content>, Text> {
        let mut rows: Vec<Vec<Cell>> = Vec::new();
        for row in input {
            let row = row?;
            if let Some(last) = row.iter().rposition(|cell| !cell.trim().is_empty()) {
                check_table(rows.len() + 1, last + 1)?;
                rows.push(row[..=last].iter().map(|cell| Cell::new(cell)).collect());
            }
            pause().await;
        }

        let has_link = rows.iter().flatten().any(|cell| !cell.solutions.is_empty());
        Ok(has_link.then_some(Content::Table(rows)))
    }

    async fn of_lines(text: &str) -> Result<Option<Content>, Text> {
        let mut cells = Vec::new();
        for line in lines(text).filter(|line| !line.trim().is_empty()) {
            if cells.len() == MAX_ROWS {
                return Err(too_many_rows());
            }
            cells.push(Cell::new(line));
            pause().await;
        }

        let has_link = cells.iter().any(|line| !line.solutions.is_empty());
        Ok(has_link.then_some(Content::Lines(cells)))
    }

    fn or_unreadable(list: Result<Option<Content>, Text>) -> Content {
        list.map_or_else(Content::Unreadable, |list| list.unwrap_or_else(Content::without_link))
    }

    fn without_link() -> Content {
        Content::Unreadable(text!("it has no link"))
    }
}

/// Splits a text at each line break, except inside a link that some program has wrapped.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    let link_after = move |from: usize| find_link(&text[from..]).map(|found| from + found.start..from + found.end);

    let mut next_link = link_after(0);
    let mut line_ends = text.match_indices('\n').map(|(at, _)| at).chain([text.len()]);
    let mut start = 0;
    iter::from_fn(move || {
        loop {
            let end = line_ends.next()?;
            while let Some(passed) = next_link.take_if(|link| link.end <= end) {
                next_link = link_after(passed.end);
            }
            if !next_link.as_ref().is_some_and(|link| link.contains(&end)) {
                let line = &text[start..end];
                start = end + 1;
                return Some(line);
            }
        }
    })
}
