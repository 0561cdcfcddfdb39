//! The values that tell students apart, and the columns of a table that contain them.

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;

use super::headings::{self, ColumnKind};
use super::students::{comparable, is_nobody};

/// The number of digits from which a value looks like a student number under any heading.
const MIN_DIGITS: usize = 5;

/// The keys of a student in a gradebook. An unknown value is empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Identity {
    /// The student number, as the list spells it.
    pub number: String,
    /// The email address.
    pub email: String,
    pub(super) login: String,
    /// True if no heading says that the number belongs to a student. It then never joins different names.
    pub(super) is_number_guessed: bool,
    /// The value that follows the name of a student with a namesake.
    pub(super) label: String,
    /// The values of other columns that could be student numbers.
    pub(super) possible_numbers: Vec<String>,
}

impl Identity {
    /// Returns the identity of an email address or a login.
    pub fn of_account(account: &str) -> Identity {
        let mut identity = Identity::default();
        identity.set(ColumnKind::Login, account.trim());
        identity
    }

    fn set(&mut self, kind: ColumnKind, value: &str) {
        let field = match kind {
            _ if is_nobody(value) => return,
            ColumnKind::Unknown | ColumnKind::Other => return self.possible_numbers.push(value.into()),
            _ if is_email(value) => &mut self.email,
            ColumnKind::Email | ColumnKind::Login => &mut self.login,
            ColumnKind::StudentNumber | ColumnKind::Id => {
                self.is_number_guessed = kind == ColumnKind::Id || is_rounded(value);
                &mut self.number
            }
        };
        if field.is_empty() || kind == ColumnKind::Email && is_email(value) {
            *field = value.into();
        }
        if self.label.is_empty() && kind != ColumnKind::Id && !is_rounded(value) {
            self.label = value.into();
        }
    }

    /// Returns the email address, the login and the number, in a form to compare.
    pub(super) fn keys(&self) -> [String; 3] {
        [&self.email, &self.login, &self.number].map(|value| value.to_lowercase())
    }
}

/// A column that may identify the students.
struct Candidate {
    column: usize,
    kind: ColumnKind,
    /// True if only its values suggest the kind. A column with a known heading is preferred.
    is_guessed: bool,
}

/// The columns that identify the students of a table.
pub(super) struct IdentityColumns(Vec<(usize, ColumnKind)>);

impl IdentityColumns {
    /// Chooses the columns by their headings and their values. Each row has its student's name and its cells.
    pub fn find(headings: &[&str], rows: &[(String, Vec<&str>)]) -> IdentityColumns {
        let width = rows.iter().map(|(_, cells)| cells.len()).max().unwrap_or(0);
        let classify = |column: usize| {
            let filled = rows.iter().filter_map(|(name, cells)| Some((&**name, *cells.get(column)?)));
            let (names, values): (Vec<&str>, Vec<&str>) = filled.filter(|(_, value)| !is_nobody(value)).unzip();
            let by_heading = headings::kind(headings.get(column).unwrap_or(&""));
            let kind = kind_of(by_heading, &names, &values)?;
            Some(Candidate { column, kind, is_guessed: by_heading == ColumnKind::Unknown })
        };
        let columns: Vec<_> = (0..width).filter_map(classify).collect();
        let best =
            |kind| columns.iter().filter(|it| it.kind == kind).min_by_key(|it| it.is_guessed).map(|it| it.column);
        let number = best(ColumnKind::StudentNumber).or(best(ColumnKind::Id));
        let email = best(ColumnKind::Email);
        let chosen = columns.iter().map(|&Candidate { column, kind, .. }| match kind {
            ColumnKind::Login => (column, kind),
            _ if [number, email].contains(&Some(column)) => (column, kind),
            _ => (column, ColumnKind::Unknown),
        });
        IdentityColumns(chosen.collect())
    }

    pub fn read(&self, cells: &[&str]) -> Identity {
        let mut identity = Identity::default();
        self.0.iter().for_each(|(column, kind)| identity.set(*kind, cells.get(*column).unwrap_or(&"")));
        identity
    }
}

/// Checks the meaning of a heading against the values below it. Returns `None` for a column that identifies nobody.
fn kind_of(by_heading: ColumnKind, names: &[&str], values: &[&str]) -> Option<ColumnKind> {
    let most_are = |fits: fn(&str) -> bool| 2 * values.iter().filter(|value| fits(value)).count() > values.len();
    let distinct = |texts: &[&str]| texts.iter().map(|text| comparable(text)).collect::<BTreeSet<_>>().len();
    // Many students share the code of a course or the address of a tutor.
    let is_personal = || 2 * distinct(values) > distinct(names);
    match by_heading {
        _ if values.is_empty() => None,
        ColumnKind::Email | ColumnKind::Login if !most_are(is_email) && !is_personal() => None,
        ColumnKind::Email | ColumnKind::Login | ColumnKind::StudentNumber => Some(by_heading),
        _ if counts_rows(values, values.len()) => None,
        // Deleted answers leave gaps in the row numbers of a form.
        ColumnKind::Id if counts_rows(values, 2 * values.len()) => Some(ColumnKind::Unknown),
        ColumnKind::Id => is_personal().then_some(ColumnKind::Id),
        ColumnKind::Other => most_are(|value| is_long_code(value) || value.len() == 4 && value.parse::<u16>().is_ok())
            .then_some(ColumnKind::Unknown),
        ColumnKind::Unknown if most_are(is_email) && is_personal() => Some(ColumnKind::Email),
        ColumnKind::Unknown if most_are(is_long_code) && is_personal() => Some(ColumnKind::Id),
        ColumnKind::Unknown => values.iter().any(|value| is_code(value)).then_some(ColumnKind::Unknown),
    }
}

/// Returns true if the values are different numbers up to a limit, in any order.
fn counts_rows(values: &[&str], limit: usize) -> bool {
    let numbers = values.iter().filter_map(|value| value.trim_end_matches('.').parse::<usize>().ok());
    numbers.filter(|number| *number <= limit).collect::<BTreeSet<_>>().len() == values.len()
}

fn is_email(value: &str) -> bool {
    !value.contains([' ', '/'])
        && value.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
}

/// Returns true for a value such as `s17` or `19-123-456`, but not for a date or a time.
fn is_code(value: &str) -> bool {
    let lengths: Vec<usize> = value.split(['-', '/', '.', ' ']).map(str::len).collect();
    let has_year = value.split(['-', '/', '.', ' ']).all(|part| part.len() != 4 || ("1900".."2100").contains(&part));
    let is_date = has_year && matches!(lengths[..], [4, 1 | 2, 1 | 2] | [1 | 2, 1 | 2, 2 | 4]);
    let is_sentence = lengths.len() > 1 && value.chars().filter(|c| c.is_alphabetic()).count() > 6;
    value.contains(char::is_numeric) && !value.contains([':', '#', '@']) && !is_date && !is_sentence
}

fn is_long_code(value: &str) -> bool {
    let count = |fits: fn(char) -> bool| value.chars().filter(|c| fits(*c)).count();
    // A workbook stores a time as a fraction of days.
    let is_fraction = count(|c| c == '.' || c == ',') == 1;
    let is_written_date = value.contains([' ', '年']) && count(char::is_alphabetic) > 2;
    is_code(value) && count(char::is_numeric) >= MIN_DIGITS && !is_fraction && !is_written_date || is_rounded(value)
}

/// Returns true for a long number whose last digits a spreadsheet has dropped: `2.0261E+11`.
pub(super) fn is_rounded(value: &str) -> bool {
    value.starts_with(|c: char| c.is_ascii_digit()) && (value.contains("E+") || value.contains("e+"))
}
