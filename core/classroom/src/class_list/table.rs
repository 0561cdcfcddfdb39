//! Class lists in tables of spreadsheets, forms and learning platforms.
//!
//! No layout is fixed, so a table is read in steps:
//!
//! 1. [`Header`] finds the headings.
//! 2. [`LinkColumns`] finds the solutions.
//! 3. The headings give the columns of the name. Without them, the name is guessed from the form of the cells.
//! 4. [`IdentityColumns`] finds email addresses, logins and student numbers in the remaining columns.
//! 5. A column with times gives the order of a student's rows.

mod header;
mod links;

use alloc::borrow::ToOwned;
use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::share_link::{find_link, only_link};

use super::doubts::Doubt;
use super::headings::ColumnKind;
use super::identity::{IdentityColumns, NamedRow};
use super::students::{MAX_NAME_WORDS, comparable, is_like_name, is_nobody};
use super::timestamp::{Timestamp, has_clock};
use super::{Roster, Solution, Student, Submission, clean_name, headings, html, solutions};
use header::Header;
use links::{LinkColumns, Worksheet, main_column};

type TableRow = Vec<TableCell>;

/// Reads the submissions in the rows of a table.
pub fn read(rows: Vec<Vec<String>>) -> Roster {
    let rows: Vec<TableRow> = rows.iter().map(|row| row.iter().map(|cell| TableCell::new(cell)).collect()).collect();
    let header = Header::find(&rows, main_column(&[], &rows));

    // A link above the header may still be a student's. Joined exports repeat their header.
    let (above, below) = rows.split_at(header.body_start);
    let above = above.iter().filter(|row| row.iter().flat_map(|cell| &cell.solutions).any(Solution::can_be_work));
    let mut body: Vec<TableRow> = above.chain(below).filter(|row| texts(row) != header.headings).cloned().collect();

    let worksheet = Worksheet::find(&header.headings, &body);
    if let Some(Worksheet { feedback, .. }) = worksheet {
        body.iter_mut().for_each(|row| row.truncate(feedback));
    }

    let columns = TableColumns::find(&header.headings, &body, worksheet.as_ref());
    body.iter_mut().for_each(|row| columns.join_split_name(row));
    Roster {
        students: columns.students(&header, &body),
        notes: Vec::new(),
        guessed_header: (header.is_guessed && worksheet.is_none()).then(|| header.headings.join(", ")),
    }
}

fn max_width(rows: &[TableRow]) -> usize {
    rows.iter().map(Vec::len).max().unwrap_or(0)
}

/// A cell without HTML.
#[derive(Clone)]
struct TableCell {
    text: String,
    solutions: Vec<Solution>,
}

impl TableCell {
    fn new(cell: &str) -> TableCell {
        let text = html::text(cell).trim().to_owned();
        TableCell { solutions: solutions(&text), text }
    }

    fn is_solution(&self) -> bool {
        !self.solutions.is_empty()
    }

    /// Returns false for a date, a number, an address and a solution.
    fn can_be_name(&self) -> bool {
        let count = |fits: fn(char) -> bool| self.text.chars().filter(|c| fits(*c)).count();
        let is_address = self.text.contains('@') || self.text.contains("://");
        count(char::is_alphabetic) > count(|c| c.is_ascii_digit())
            && !is_address
            && !has_clock(&self.text)
            && !self.is_solution()
    }
}

fn texts(row: &[TableCell]) -> Vec<&str> {
    row.iter().map(|cell| &*cell.text).collect()
}

fn text_at(row: &[TableCell], column: usize) -> &str {
    row.get(column).map_or("", |cell| &cell.text)
}

struct TableColumns {
    width: usize,
    links: Option<usize>,
    /// The columns with the parts of a name; empty if neither the headings nor the cells show them.
    names: Vec<usize>,
    /// The same for each further member of a team.
    members: Vec<Vec<usize>>,
    /// The columns that may say when a solution was handed in, the most likely one first.
    times: Vec<usize>,
}

impl TableColumns {
    fn find(headings: &[&str], body: &[TableRow], worksheet: Option<&Worksheet>) -> TableColumns {
        let main = main_column(headings, body);
        let count_names = |columns: &[usize]| {
            if main.is_some_and(|main| columns.contains(&main)) {
                return 0;
            }
            let is_name = |cell: &&TableCell| cell.can_be_name() && cell.text.split(' ').count() <= MAX_NAME_WORDS;
            let name = |row: &TableRow| {
                let parts = columns.iter().filter_map(|column| row.get(*column)).filter(is_name);
                comparable(&parts.map(|cell| &*cell.text).collect::<Vec<_>>().join(" "))
            };
            body.iter().map(name).filter(|name| !name.is_empty()).collect::<BTreeSet<_>>().len()
        };

        let (names, times) = match worksheet {
            Some(worksheet) => (vec![Worksheet::NAME], vec![worksheet.time]),
            None => (headings::name_columns(headings, &count_names), time_columns(headings, body)),
        };
        let by_heading = || headings.iter().position(|heading| headings::is_link(heading));
        let links = main.or_else(|| if worksheet.is_some() { None } else { by_heading() });
        let names = if names.is_empty() { name_like_columns(headings, body, links, &count_names) } else { names };
        let members = member_columns(headings, &names);
        TableColumns { width: headings.len(), links, names, members, times }
    }

    /// Repairs a row in which `Example, Ada` without quotes has become two cells, and has moved the link.
    fn join_split_name(&self, row: &mut TableRow) {
        let extra = row.len().saturating_sub(self.width);
        if let [name] = self.names[..]
            && row.iter().position(TableCell::is_solution) == self.links.map(|links| links + extra)
            && self.links.is_some_and(|links| name < links)
        {
            let parts: TableRow = row.drain(name..=name + extra).collect();
            row.insert(name, TableCell { text: texts(&parts).join(", "), solutions: Vec::new() });
        }
    }

    fn students(&self, header: &Header, body: &[TableRow]) -> Vec<Student> {
        let named: Vec<_> =
            body.iter().map(|row| NamedRow { name: self.name(row), values: self.values(row) }).collect();
        let identities = IdentityColumns::find(&header.headings, &named);
        let links = LinkColumns::new(header, body, self.links);
        let mut times = self.times(body).into_iter();

        // Sentences with commas can look like a table, but no link then has a cell of its own.
        let has_link_cell = body.iter().flatten().any(|cell| only_link(&cell.text).is_some());
        let may_be_prose = self.names.is_empty() && self.links.is_some() && !has_link_cell;

        let mut students: Vec<Student> = Vec::new();
        for (row, NamedRow { mut name, values }) in body.iter().zip(named) {
            let time = times.next().unwrap_or_default();
            let identity = identities.read(&values, &|column| header.title(column));
            let is_listed = !self.names.is_empty() && !header.is_guessed || !identity.label.is_empty();
            // A known key is better than a guessed name.
            let has_better_key = self.names.is_empty() && !identity.label.is_empty();
            let lacks_name = !self.names.is_empty() && is_nobody(&name);
            if has_better_key || is_nobody(&name) && !identity.shown_key().is_empty() {
                name = identity.shown_key().into();
            }

            let (solutions, doubt) = links.read(row);
            let Some(submission) = self.submission(row, name, solutions) else { continue };
            let mut student = Student { identity, submission, is_listed, lacks_name, ..Student::default() };
            student.set_time(time);
            student.doubts.extend(doubt);
            student.doubts.extend(may_be_prose.then_some(Doubt::GuessedName));

            // A table can name a student only once for several rows, but a student can also leave the name empty.
            let has_name = |student: &Student| student.submission.name.contains(char::is_alphanumeric);
            if !has_name(&student)
                && let Some(above) = students.last_mut()
                && (has_name(above) || above.doubts.contains(&Doubt::NoName))
            {
                above.doubts.push(Doubt::NoName);
                student.doubts.push(Doubt::NoName);
            }

            let members = self.members(row, &student);
            students.push(student);
            students.extend(members);
        }
        students
    }

    /// Returns an entry with the work of a row for each further member of its team. The row's keys are not theirs.
    fn members(&self, row: &[TableCell], first: &Student) -> Vec<Student> {
        let entry = |name: String| Student {
            submission: Submission { name, ..first.submission.clone() },
            times: first.times.clone(),
            is_listed: true,
            ..Student::default()
        };
        self.members.iter().map(|columns| name_in(row, columns)).filter(|name| !is_nobody(name)).map(entry).collect()
    }

    /// Returns the time of each row; none if no column has times.
    fn times(&self, body: &[TableRow]) -> Vec<Timestamp> {
        let read = |column: &usize| Timestamp::read_column(body.iter().map(|row| text_at(row, *column)));
        self.times.iter().map(read).find(|times| times.iter().any(|time| time.is_known())).unwrap_or_default()
    }

    /// Returns `None` for an empty row and for a sum.
    fn submission(&self, row: &[TableCell], name: String, mut solutions: Vec<Solution>) -> Option<Submission> {
        if solutions.is_empty() {
            if headings::is_sum(&name) {
                return None;
            }
            // An answer without a link is graded, too, so that the reason can quote it.
            let answer = self.links.map_or("", |column| text_at(row, column));
            if answer.contains(char::is_alphanumeric) && answer != name {
                solutions.push(Solution::Link(answer.into()));
            }
        }

        let is_student = name.contains(char::is_alphanumeric) || !solutions.is_empty();
        is_student.then(|| Submission { name, solutions, file: String::new() })
    }

    /// Returns the text in each column, with an empty one in place of the names and the solutions.
    fn values<'a>(&self, row: &'a [TableCell]) -> Vec<&'a str> {
        let value = |(column, cell): (usize, &'a TableCell)| {
            let is_name_or_solution = self.names.contains(&column) || self.links == Some(column) || cell.is_solution();
            if is_name_or_solution { "" } else { &*cell.text }
        };
        row.iter().enumerate().map(value).collect()
    }

    /// Returns the text of the name columns, or a guess if there are none.
    fn name(&self, row: &[TableCell]) -> String {
        if self.names.is_empty() { self.guess_name(row) } else { name_in(row, &self.names) }
    }

    /// Returns all words before the link, or else the first cell with words after it, or else any other cell.
    fn guess_name(&self, row: &[TableCell]) -> String {
        let link_column = row.iter().position(TableCell::is_solution).or(self.links).unwrap_or(row.len());
        let (before, after) = row.split_at(link_column.min(row.len()));
        let mut parts: Vec<&str> = before.iter().filter(|cell| cell.can_be_name()).map(|cell| &*cell.text).collect();

        // The cell with the link can start with the name.
        let link_cell = text_at(row, link_column);
        let in_link_cell = find_link(link_cell).map(|link| clean_name(&link_cell[..link.start])).unwrap_or_default();
        if !in_link_cell.is_empty() {
            parts.push(&in_link_cell);
        }
        if !parts.is_empty() {
            return clean_name(&parts.join(", "));
        }

        let after_link = after.iter().find(|cell| cell.can_be_name());
        let is_usable = |cell: &&TableCell| !cell.is_solution() && !cell.text.is_empty() && !has_clock(&cell.text);
        clean_name(after_link.or_else(|| row.iter().find(is_usable)).map_or("", |cell| &cell.text))
    }
}

/// Returns the name whose parts are in these columns.
fn name_in(row: &[TableCell], columns: &[usize]) -> String {
    // A link in the field for the name is no name. `Name` beside `Surname` can also be the whole name.
    let cells = columns.iter().filter_map(|column| row.get(*column)).filter(|cell| !cell.is_solution());
    let parts: Vec<&str> = cells.map(|cell| &*cell.text).filter(|part| !part.is_empty()).collect();
    let is_within = |part: &str, whole: &str| whole != part && whole.split([' ', ',']).any(|word| word == part);
    let is_new = |part: &&str| !parts.iter().any(|other| is_within(part, other));
    clean_name(&parts.iter().copied().filter(is_new).collect::<Vec<_>>().join(" "))
}

/// Finds the further members of a team. Their headings differ from those of the name by a number, and perhaps by a
/// remark in brackets: `Member 1 (full name)`, `Member 2 (optional)`.
fn member_columns(headings: &[&str], names: &[usize]) -> Vec<Vec<usize>> {
    let without_number = |column: usize| {
        let words = headings.get(column)?.split(['(', '（']).next()?;
        let letters: String = words.chars().filter(|c| c.is_alphabetic()).collect();
        words.contains(char::is_numeric).then_some(letters)
    };

    let mut members: Vec<Vec<usize>> = Vec::new();
    for name in names {
        let Some(letters) = without_number(*name) else { continue };
        let is_alike = |column: &usize| !names.contains(column) && without_number(*column).as_ref() == Some(&letters);
        for (member, column) in (0..headings.len()).filter(is_alike).enumerate() {
            members.resize(members.len().max(member + 1), Vec::new());
            members[member].push(column);
        }
    }
    members
}

/// Finds the names below unknown headings: the columns with the greatest variety of capitalised words.
fn name_like_columns(
    headings: &[&str],
    body: &[TableRow],
    links: Option<usize>,
    count_names: &dyn Fn(&[usize]) -> usize,
) -> Vec<usize> {
    let has_names =
        |column: &usize| 2 * body.iter().filter(|row| is_like_name(text_at(row, *column))).count() > body.len();
    let is_unknown =
        |column: &usize| headings::kind(headings[*column]) == ColumnKind::Unknown && links != Some(*column);
    let mut columns: Vec<usize> = (0..headings.len()).filter(is_unknown).filter(has_names).collect();

    let most = columns.iter().map(|column| count_names(&[*column])).max().unwrap_or(0);
    columns.retain(|column| 2 * count_names(&[*column]) >= most);
    // Many students share a section or a status.
    if 2 * count_names(&columns) > body.len() { columns } else { Vec::new() }
}

/// Returns the columns with a heading for a time, and then the others with times of day. A date alone could be a date
/// of birth.
fn time_columns(headings: &[&str], body: &[TableRow]) -> Vec<usize> {
    // A workbook stores the time of day as the fraction of a number.
    let is_fraction = |text: &str| text.matches('.').count() == 1;
    let is_time = |text: &str| (has_clock(text) || is_fraction(text)) && Timestamp::read(text).is_known();
    let has_times = |column: &usize| {
        !headings::is_other_time(headings.get(*column).unwrap_or(&""))
            && body.iter().any(|row| is_time(text_at(row, *column)))
    };
    headings::time_columns(headings).into_iter().chain((0..max_width(body)).filter(has_times)).collect()
}
