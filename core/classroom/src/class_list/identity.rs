//! The values that tell students apart, and the columns of a table that contain them.
//!
//! The *keys* of a student are the email address, the login and the student number. A heading suggests the
//! [`ColumnKind`] of its column, and the values below it confirm or change this kind. A column that ends as `Unknown`
//! gives no key, but *possible numbers*: if these differ between the rows of one student, the instructor gets a note.

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;

use super::headings::{self, ColumnKind};
use super::students::{comparable, is_nobody};

/// The number of digits from which a value looks like a student number under any heading.
const MIN_DIGITS: usize = 5;
/// The number of letters above which a value of several words is a sentence, and no student number.
const MAX_CODE_LETTERS: usize = 6;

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
    /// The key that is shown after the name if another student has the same name. `set` takes the first one that is
    /// no guessed or rounded number.
    pub(super) label: String,
    /// The values of other columns that could be student numbers.
    pub(super) possible_numbers: Vec<String>,
}

impl Identity {
    pub(super) const KEYS: usize = 3;

    /// Returns the identity of an email address or a login.
    pub fn of_account(account: &str) -> Identity {
        let mut identity = Identity::default();
        identity.set(ColumnKind::Login, account.trim());
        identity
    }

    /// Adds the value of a cell. An email address is recognised in any column with a key.
    fn set(&mut self, kind: ColumnKind, value: &str) {
        if is_nobody(value) {
            return;
        }

        let field = match kind {
            ColumnKind::Unknown | ColumnKind::Other => return self.possible_numbers.push(value.into()),
            _ if is_email(value) => &mut self.email,
            ColumnKind::Email | ColumnKind::Login => &mut self.login,
            ColumnKind::StudentNumber | ColumnKind::Id => {
                self.is_number_guessed = kind == ColumnKind::Id || is_rounded(value);
                &mut self.number
            }
        };

        // The first value stays, except that the column for email addresses overrides an address from another one.
        if field.is_empty() || kind == ColumnKind::Email && is_email(value) {
            *field = value.into();
        }
        if self.label.is_empty() && kind != ColumnKind::Id && !is_rounded(value) {
            self.label = value.into();
        }
    }

    pub(super) fn known_keys(&self) -> usize {
        let keys: [&String; Identity::KEYS] = [&self.email, &self.login, &self.number];
        keys.iter().filter(|key| !key.is_empty()).count()
    }
}

/// The name in a row of a table, and the row's other values by column.
pub(super) struct NamedRow<'a> {
    pub name: String,
    pub values: Vec<&'a str>,
}

/// A column that may identify the students.
struct Candidate {
    column: usize,
    kind: ColumnKind,
    /// True if only its values suggest the kind. A column with a known heading is preferred.
    is_guessed: bool,
}

impl Candidate {
    fn of(column: usize, headings: &[&str], rows: &[NamedRow]) -> Option<Candidate> {
        let cells = rows.iter().filter_map(|row| Some((&*row.name, *row.values.get(column)?)));
        let (names, values): (Vec<&str>, Vec<&str>) = cells.filter(|(_, value)| !is_nobody(value)).unzip();
        if values.is_empty() {
            return None;
        }

        let by_heading = headings::kind(headings.get(column).unwrap_or(&""));
        let kind = confirm_kind(by_heading, &names, &values)?;
        Some(Candidate { column, kind, is_guessed: by_heading == ColumnKind::Unknown })
    }
}

/// The columns that identify the students of a table.
pub(super) struct IdentityColumns(Vec<Candidate>);

impl IdentityColumns {
    /// Chooses all columns with logins, one with numbers and one with email addresses.
    pub fn find(headings: &[&str], rows: &[NamedRow]) -> IdentityColumns {
        let width = rows.iter().map(|row| row.values.len()).max().unwrap_or(0);
        let mut candidates: Vec<_> = (0..width).filter_map(|column| Candidate::of(column, headings, rows)).collect();

        let best = |kind| {
            let of_kind = candidates.iter().filter(|candidate| candidate.kind == kind);
            Some(of_kind.min_by_key(|candidate| candidate.is_guessed)?.column)
        };
        let number = best(ColumnKind::StudentNumber).or(best(ColumnKind::Id));
        let email = best(ColumnKind::Email);

        for candidate in &mut candidates {
            let is_chosen = candidate.kind == ColumnKind::Login || [number, email].contains(&Some(candidate.column));
            if !is_chosen {
                candidate.kind = ColumnKind::Unknown;
            }
        }
        IdentityColumns(candidates)
    }

    pub fn read(&self, values: &[&str]) -> Identity {
        let mut identity = Identity::default();
        for Candidate { column, kind, .. } in &self.0 {
            identity.set(*kind, values.get(*column).unwrap_or(&""));
        }
        identity
    }
}

/// Checks the meaning of a heading against the filled cells below it, and the names in their rows. Returns `None` for a
/// column that identifies nobody.
fn confirm_kind(by_heading: ColumnKind, names: &[&str], values: &[&str]) -> Option<ColumnKind> {
    let most_are = |fits: fn(&str) -> bool| 2 * values.iter().filter(|value| fits(value)).count() > values.len();
    let distinct = |texts: &[&str]| texts.iter().map(|text| comparable(text)).collect::<BTreeSet<_>>().len();
    // On average, fewer than two students share a personal value, unlike the code of a course or a tutor's address.
    let is_personal = || 2 * distinct(values) > distinct(names);

    match by_heading {
        ColumnKind::StudentNumber => Some(by_heading),
        ColumnKind::Email | ColumnKind::Login => (most_are(is_email) || is_personal()).then_some(by_heading),
        _ if are_row_numbers(values, values.len()) => None,

        // Deleted answers leave gaps in the row numbers of a form.
        ColumnKind::Id if are_row_numbers(values, 2 * values.len()) => Some(ColumnKind::Unknown),
        ColumnKind::Id => is_personal().then_some(ColumnKind::Id),

        // The heading may mislead: `Last 4 digits` can be the end of a student number.
        ColumnKind::Other => most_are(|value| is_long_code(value) || value.len() == 4 && value.parse::<u16>().is_ok())
            .then_some(ColumnKind::Unknown),

        ColumnKind::Unknown if most_are(is_email) && is_personal() => Some(ColumnKind::Email),
        ColumnKind::Unknown if most_are(is_long_code) && is_personal() => Some(ColumnKind::Id),
        ColumnKind::Unknown => values.iter().any(|value| is_code(value)).then_some(ColumnKind::Unknown),
    }
}

/// Returns true if the values are different numbers up to a limit, in any order.
fn are_row_numbers(values: &[&str], limit: usize) -> bool {
    let numbers = values.iter().filter_map(|value| value.trim_end_matches('.').parse::<usize>().ok());
    numbers.filter(|number| *number <= limit).collect::<BTreeSet<_>>().len() == values.len()
}

fn is_email(value: &str) -> bool {
    !value.contains([' ', '/'])
        && value.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
}

/// Returns true for a value such as `s17` or `19-123-456`, but not for a date or a time.
fn is_code(value: &str) -> bool {
    let parts = value.split(['-', '/', '.', ' ']);
    let lengths: Vec<usize> = parts.clone().map(str::len).collect();

    // `2026-12-01`, `1.12.2026` or `12/1/26`
    let has_date_shape = matches!(lengths[..], [4, 1 | 2, 1 | 2] | [1 | 2, 1 | 2, 2 | 4]);
    let is_date = has_date_shape && parts.filter(|part| part.len() == 4).all(|year| ("1900".."2100").contains(&year));
    let is_sentence = lengths.len() > 1 && value.chars().filter(|c| c.is_alphabetic()).count() > MAX_CODE_LETTERS;
    value.contains(char::is_numeric) && !value.contains([':', '#', '@']) && !is_date && !is_sentence
}

/// Returns true for a value that looks like a student number without the help of a heading.
fn is_long_code(value: &str) -> bool {
    let count = |fits: fn(char) -> bool| value.chars().filter(|c| fits(*c)).count();
    // A workbook stores a time as a fraction of days.
    let is_fraction = count(|c| c == '.' || c == ',') == 1;
    // `1 Dec 2026` or `2026年12月1日`
    let is_written_date = value.contains([' ', '年']) && count(char::is_alphabetic) > 2;
    is_code(value) && count(char::is_numeric) >= MIN_DIGITS && !is_fraction && !is_written_date || is_rounded(value)
}

/// Returns true for a long number whose last digits a spreadsheet has dropped: `2.0261E+11`.
pub(super) fn is_rounded(value: &str) -> bool {
    value.starts_with(|c: char| c.is_ascii_digit()) && (value.contains("E+") || value.contains("e+"))
}
