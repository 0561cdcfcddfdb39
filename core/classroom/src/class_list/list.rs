//! The rows of all inputs under common headings, and the instructor's choices about them.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::share_link::find_link;
use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;

use super::folders::{Folders, Nesting};
use super::limits::{MAX_COLUMNS, MAX_ROWS, too_many_columns, too_many_rows};
use super::part::{Cell, Content};
use super::steps::pause;
use super::table::Table;
use super::{Assignment, Given, Header, Origin, Part, Solution, html};

/// The heading whose cells are the names in the results, in any case.
pub(super) const NAME: &str = "name";

// The headings of the columns that the grader adds.
const TEXT: &str = "text";
const FILE: &str = "file";
const FOLDER: &str = "folder";
const TOP_FOLDER: &str = "top_folder";
const WORKSHEET: &str = "worksheet";

/// The rows of all inputs. A *column* is an index into [`ClassList::headings`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClassList {
    headings: Vec<String>,
    link_columns: Vec<usize>,
    header_rows: Vec<String>,
    folders: Folders,
    pub(super) rows: Vec<ListRow>,
}

/// The decisions that only the instructor can make.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Choices {
    /// The column whose equal values join rows.
    pub by: Option<usize>,
    /// The columns whose links count in a table.
    pub links: Vec<usize>,
    /// The order of the attempts. Without it, see [`Results::unclear`](super::Results::unclear).
    pub latest: Option<Latest>,
}

/// The place of a student's latest attempt in the input.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Latest {
    /// The newest attempt comes first.
    First,
    /// The newest attempt comes last.
    Last,
}

/// A row of the input.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ListRow {
    /// The cells that are not empty, by their column.
    cells: BTreeMap<usize, String>,
    work: Work,
    /// The path of its file, if that has no other row.
    own_file: String,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Work {
    /// The solutions in the row of a table, by their column.
    InColumns(BTreeMap<usize, Vec<Solution>>),
    InLine(Cell),
    InFile(Vec<Solution>),
    Unreadable(String),
}

/// The rows of a part, before they come under the common headings.
enum Source<'a> {
    /// A table, with the column of each of its headings.
    Table(Table<'a>, Vec<usize>),
    Lines(&'a [Cell]),
    Single(&'a [Solution]),
    Unreadable(Text),
}

/// A solution, or the reason why a cell or a file has none.
pub(super) type Submitted<'a> = Result<&'a Solution, String>;

impl ClassList {
    /// Puts the rows of all parts under common headings. The only input must be readable, but among several, an
    /// unreadable one is a row.
    pub async fn new(parts: &[Part], assignment: &Assignment, header: Header) -> Result<ClassList, Text> {
        let folders = Folders::of(parts);
        let added = added_headings(parts, &folders);
        let mut list = ClassList { folders, ..ClassList::default() };

        let mut sources = Vec::new();
        for part in parts {
            sources.push(match &part.content {
                Content::Table(rows) => match Table::new(rows, assignment, header).await {
                    Ok(table) => {
                        let columns = list.add_headings(&table.headings, &added)?;
                        Source::Table(table, columns)
                    }
                    Err(reason) => Source::Unreadable(reason),
                },
                Content::Lines(lines) => Source::Lines(lines),
                Content::Single(solutions) => Source::Single(solutions),
                Content::Unreadable(reason) => Source::Unreadable(reason.clone()),
            });
        }
        refuse_unreadable(parts, &sources)?;

        list.headings.extend(added.iter().map(|heading| String::from(*heading)));
        list.describe_tables(&sources);
        for (part, source) in parts.iter().zip(&sources) {
            list.add_rows(source, part, &added).await?;
        }
        Ok(list)
    }

    /// Notes the link columns and the header rows of all tables, each only once.
    fn describe_tables(&mut self, sources: &[Source]) {
        let has_attempts = sources.iter().any(|source| matches!(source, Source::Table(table, _) if table.has_attempts));
        let mut known_rows = BTreeSet::new();

        for source in sources {
            let Source::Table(table, columns) = source else { continue };
            for column in table.link_columns.iter().map(|own| columns[*own]) {
                if table.has_attempts == has_attempts && !self.link_columns.contains(&column) {
                    self.link_columns.push(column);
                }
            }
            for row in &table.header_rows {
                if known_rows.insert(row) {
                    self.header_rows.push(row.clone());
                }
            }
        }
    }

    /// Returns the column of each heading of a table. Equal headings of several tables share a column.
    fn add_headings(&mut self, headings: &[String], added: &[&str]) -> Result<Vec<usize>, Text> {
        let mut columns = Vec::new();
        for own in headings {
            let mut heading = own.clone();
            while added.contains(&&*heading) || heading != *own && headings.contains(&heading) {
                heading = format!("input_{heading}");
            }

            let known = self.column(&heading);
            columns.push(known.unwrap_or(self.headings.len()));
            self.headings.extend(known.is_none().then_some(heading));
        }
        if self.headings.len() > MAX_COLUMNS { Err(too_many_columns()) } else { Ok(columns) }
    }

    /// Adds the rows of a part, and fills their added columns.
    async fn add_rows(&mut self, source: &Source<'_>, part: &Part, added: &[&str]) -> Result<(), Text> {
        let path = &part.origin.path;
        let folder = self.folders.folder(&part.origin);
        let top_folder = self.folders.top_folder(&part.origin);
        let first_added = self.headings.len() - added.len();
        let count = source.row_count();
        if self.rows.len() + count > MAX_ROWS {
            return Err(too_many_rows());
        }

        for index in 0..count {
            let mut row = source.row(index, part);
            for (column, heading) in (first_added..).zip(added) {
                let text = match (*heading, &row.work) {
                    (TEXT, Work::InLine(line)) => &*line.text,
                    (FILE, _) => path,
                    (FOLDER, _) => folder,
                    (TOP_FOLDER, _) => top_folder,
                    (WORKSHEET, _) => &part.worksheet,
                    _ => "",
                };
                if !text.is_empty() {
                    row.cells.insert(column, text.into());
                }
            }
            if count == 1 {
                row.own_file.clone_from(path);
            }
            self.rows.push(row);
            pause().await;
        }
        Ok(())
    }

    /// Returns the headings of the tables, and then those that the grader adds, such as `file`. No two are equal.
    pub fn headings(&self) -> &[String] {
        &self.headings
    }

    /// Returns the column with exactly this heading.
    pub fn column(&self, heading: &str) -> Option<usize> {
        self.headings.iter().position(|known| known == heading)
    }

    /// Returns the columns with attempts, or with any link if there is no attempt. If there are several, the instructor
    /// must choose among them.
    pub fn link_columns(&self) -> &[usize] {
        &self.link_columns
    }

    /// Returns the text of each row that looks like a title or a header. See [`Header`].
    pub fn header_rows(&self) -> &[String] {
        &self.header_rows
    }

    /// Fails if a column cannot tell the students apart, or if it could give one student several rows.
    pub(super) fn check_join(&self, by: usize) -> Result<(), Text> {
        let heading = &self.headings[by];
        if heading == FOLDER
            && let Some(Nesting { example: [one, other], least_deep_file, .. }) = &self.folders.nesting
        {
            return Err(text!(
                "if the folders \"{one}\" and \"{other}\" belong to one student, join by the column top_folder. If not, put the folders of all students side by side, and remove \"{file}\" if it is no student's",
                one = Text::verbatim(shown(one)),
                other = Text::verbatim(shown(other)),
                file = Text::verbatim(least_deep_file)
            ));
        }

        let values = Vec::from_iter(self.rows.iter().filter_map(|row| row.cells.get(&by)));
        if values.len() > 1 && values.iter().all(|value| joining_key(value) == joining_key(values[0])) {
            return Err(text!(
                "the column \"{column}\" has no other value than \"{value}\", so {count} rows would get one mark: choose a column that tells the students apart",
                column = Text::verbatim(shown(heading)),
                value = Text::verbatim(shown(values[0])),
                count = values.len()
            ));
        }
        Ok(())
    }

    /// Returns the rows that each row of the result consists of. Empty values join nothing.
    pub(super) fn groups(&self, by: Option<usize>) -> Vec<Vec<usize>> {
        let mut groups: Vec<Vec<usize>> = Vec::new();
        let mut by_value: BTreeMap<String, usize> = BTreeMap::new();
        for (index, row) in self.rows.iter().enumerate() {
            let group = match by.and_then(|by| row.cells.get(&by)) {
                Some(value) => *by_value.entry(joining_key(value)).or_insert(groups.len()),
                None => groups.len(),
            };
            match groups.get_mut(group) {
                Some(rows) => rows.push(index),
                None => groups.push(vec![index]),
            }
        }
        groups
    }

    /// Returns the caption of a row. It decides nothing, and is empty if the input has no text for it.
    pub(super) fn caption(&self, row: &ListRow, choices: &Choices) -> String {
        let name_columns = row.cells.keys().copied().filter(|column| self.headings[*column].eq_ignore_ascii_case(NAME));
        let mut columns = choices.by.into_iter().chain(self.column(NAME)).chain(name_columns);
        if let Some(name) = columns.find_map(|column| row.cells.get(&column)) {
            return name.clone();
        }

        let words = match &row.work {
            Work::InColumns(solutions) => {
                let first_link = choices.links.iter().min().copied().unwrap_or_default();
                let is_own = |column: usize| ![FILE, FOLDER, TOP_FOLDER, WORKSHEET].contains(&&*self.headings[column]);
                let joined = |is_taken: &dyn Fn(usize) -> bool| {
                    let cells = row.cells.iter().filter(|(column, _)| is_own(**column) && is_taken(**column));
                    cells.map(|(_, text)| &**text).collect::<Vec<_>>().join(", ")
                };

                let before = joined(&|column| column < first_link && !solutions.contains_key(&column));
                let other = joined(&|column| !choices.links.contains(&column) && !solutions.contains_key(&column));
                if before.is_empty() { other } else { before }
            }
            Work::InLine(line) => words_beside_link(&line.text).into(),
            Work::InFile(_) | Work::Unreadable(_) => String::new(),
        };
        if words.is_empty() { row.own_file.clone() } else { words }
    }
}

impl Source<'_> {
    fn row_count(&self) -> usize {
        match self {
            Source::Table(table, _) => table.body.len(),
            Source::Lines(lines) => lines.len(),
            Source::Single(_) | Source::Unreadable(_) => 1,
        }
    }

    fn row(&self, index: usize, part: &Part) -> ListRow {
        match self {
            Source::Table(table, columns) => ListRow::of_cells(&table.body[index], columns),
            Source::Lines(lines) => ListRow::new(Work::InLine(lines[index].clone())),
            Source::Single(solutions) => ListRow::new(Work::InFile(solutions.to_vec())),
            Source::Unreadable(reason) => {
                ListRow::new(Work::Unreadable(format!("cannot read {}: {reason}", part.label())))
            }
        }
    }
}

impl ListRow {
    fn new(work: Work) -> ListRow {
        ListRow { cells: BTreeMap::new(), work, own_file: String::new() }
    }

    fn of_cells(cells: &[Cell], columns: &[usize]) -> ListRow {
        let mut texts = BTreeMap::new();
        let mut solutions = BTreeMap::new();
        for (cell, column) in cells.iter().zip(columns) {
            if !cell.text.is_empty() {
                texts.insert(*column, cell.text.clone());
            }
            if !cell.solutions.is_empty() {
                solutions.insert(*column, cell.solutions.clone());
            }
        }
        ListRow { cells: texts, ..ListRow::new(Work::InColumns(solutions)) }
    }

    pub(super) fn cell(&self, column: usize) -> &str {
        self.cells.get(&column).map_or("", String::as_str)
    }

    /// Returns true for a line of a text without a link. It need not be a student's, so it gets no verdict.
    pub(super) fn is_remark(&self) -> bool {
        matches!(&self.work, Work::InLine(line) if line.solutions.is_empty())
    }

    /// Returns the work in this row, in the order of the input. `links` are the columns that count.
    pub(super) fn submitted(&self, links: &[usize]) -> Vec<Submitted<'_>> {
        match &self.work {
            Work::InLine(Cell { solutions, .. }) | Work::InFile(solutions) => solutions.iter().map(Ok).collect(),
            Work::Unreadable(reason) => vec![Err(reason.clone())],
            Work::InColumns(solutions) => {
                let mut all = Vec::new();
                for (column, text) in self.cells.iter().filter(|(column, _)| links.contains(column)) {
                    let words = html::text(text);
                    match solutions.get(column) {
                        Some(solutions) => all.extend(solutions.iter().map(Ok)),
                        None if words.contains(char::is_alphanumeric) => {
                            all.push(Err(format!("there is no link in \"{}\"", shown(words.trim()))));
                        }
                        None => {}
                    }
                }
                all
            }
        }
    }
}

/// Returns a value without what makes no difference in a join: its case and its outer spaces.
fn joining_key(value: &str) -> String {
    value.trim().to_lowercase()
}

/// Returns the words before the first link of a line, or else those after it, without the signs around them.
fn words_beside_link(line: &str) -> &str {
    let Some(link) = find_link(line) else { return line };
    let is_sign = |c: char| c.is_whitespace() || ":：;,=|→–—-([<>])".contains(c);
    let before = line[..link.start].trim_end_matches(|c| is_sign(c) && c != ')');
    let after = &line[link.end..];
    if before.is_empty() && find_link(after).is_none() { after.trim_start_matches(is_sign) } else { before }
}

/// Returns the headings of the columns that say where each row is from.
fn added_headings(parts: &[Part], folders: &Folders) -> Vec<&'static str> {
    let has_folder = parts.iter().any(|part| part.origin.given == Given::InFolder);
    let headings = [
        (TEXT, parts.iter().any(|part| matches!(part.content, Content::Lines(_)))),
        (FILE, has_folder || parts.iter().any(|part| part.origin != parts[0].origin)),
        (FOLDER, has_folder),
        (TOP_FOLDER, folders.nesting.is_some()),
        (WORKSHEET, parts.iter().filter(|part| !part.worksheet.is_empty()).count() > 1),
    ];
    headings.into_iter().filter_map(|(heading, is_needed)| is_needed.then_some(heading)).collect()
}

/// Fails without any input, and if the only file cannot be read.
fn refuse_unreadable(parts: &[Part], sources: &[Source]) -> Result<(), Text> {
    match (parts, sources) {
        ([], _) => Err(text!("there is no file to grade")),
        ([Part { origin, .. }], [Source::Unreadable(reason)]) if origin.given != Given::InFolder => {
            Err(refusal(origin, reason.clone()))
        }
        _ => Ok(()),
    }
}

fn refusal(origin: &Origin, reason: Text) -> Text {
    match &*origin.path {
        "" => text!("the input cannot be graded: {reason}", reason),
        path => text!("\"{file}\" cannot be graded: {reason}", file = Text::verbatim(path), reason),
    }
}
