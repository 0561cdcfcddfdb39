//! The values that tell students apart, and the columns of a table that contain them.
//!
//! A heading suggests the [`ColumnKind`] of its column, and the values below it confirm or change this kind. A column
//! that gives no [`Key`] can still give a [`Detail`].

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;

use super::headings::{self, ColumnKind};
use super::students::{MAX_NAME_WORDS, comparable, is_nobody};
use super::timestamp::{Timestamp, has_clock};

/// The number of digits from which a value looks like a student number under any heading.
const MIN_DIGITS: usize = 5;
/// The number of digits from which a value is more than a count of attempts, points or rows.
const MIN_DETAIL_DIGITS: usize = 4;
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
    /// The path of the innermost folder of a file.
    pub(super) folder: String,
    /// The keys of which no heading says that they belong to the student.
    pub(super) guessed: Vec<Key>,
    /// The first key that is neither guessed nor rounded. It stands for a missing name, and tells namesakes apart.
    pub(super) label: String,
    pub(super) details: Vec<Detail>,
}

/// A kind of value that can show that two entries belong to one student.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Key {
    Login,
    Folder,
    Email,
    Number,
}

impl Key {
    /// The most reliable one comes first.
    pub const ALL: [Key; 4] = [Key::Login, Key::Folder, Key::Email, Key::Number];
}

/// A value that could be a part of a name, or a number of the student. It can only keep entries apart.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Detail {
    pub column: String,
    pub text: String,
    /// The text in the form in which it is compared.
    value: String,
}

impl Detail {
    pub fn new(column: String, value: &str) -> Detail {
        Detail { column, text: value.into(), value: comparable(value) }
    }

    pub fn contradicts(&self, other: &Detail) -> bool {
        self.column == other.column && self.value != other.value
    }
}

impl Identity {
    /// Returns the identity of an email address or a login.
    pub fn of_account(account: &str) -> Identity {
        let mut identity = Identity::default();
        identity.set(ColumnKind::Login, account.trim(), false);
        identity
    }

    /// Adds the value of a cell. An email address is recognised in any column with a key.
    fn set(&mut self, kind: ColumnKind, value: &str, is_guessed: bool) {
        if is_nobody(value) {
            return;
        }

        let (key, field) = match kind {
            _ if is_email(value) => (Key::Email, &mut self.email),
            ColumnKind::Email | ColumnKind::Login => (Key::Login, &mut self.login),
            _ => (Key::Number, &mut self.number),
        };
        // The first value stays, except that the column for email addresses overrides an address from another one.
        if field.is_empty() || kind == ColumnKind::Email && is_email(value) && !is_guessed {
            *field = value.into();
            // Words such as `none` in place of an address or a number can be those of several students.
            let has_wrong_form = kind == ColumnKind::Email && key != Key::Email
                || key == Key::Number && !value.contains(char::is_numeric);
            if is_guessed || has_wrong_form {
                self.guessed.push(key);
            }
        }
        if self.label.is_empty() && !is_guessed && !is_rounded(value) {
            self.label = value.into();
        }
    }

    /// Returns a key in the form in which it is compared.
    pub(super) fn key(&self, kind: Key) -> Option<String> {
        let value = match kind {
            Key::Login => self.login.to_lowercase(),
            Key::Folder => self.folder.clone(),
            Key::Email => self.email.to_lowercase(),
            Key::Number if is_rounded(&self.number) => return None,
            Key::Number => self.number.to_lowercase(),
        };
        (!value.is_empty()).then_some(value)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = (Key, String)> {
        Key::ALL.into_iter().filter_map(|kind| Some((kind, self.key(kind)?)))
    }

    /// Returns the best key for a reader; empty without one.
    pub(super) fn shown_key(&self) -> &str {
        [&self.label, &self.email, &self.number].into_iter().find(|key| !key.is_empty()).map_or("", String::as_str)
    }
}

/// The name in a row of a table, and the row's other values by column.
pub(super) struct NamedRow<'a> {
    pub name: String,
    pub values: Vec<&'a str>,
}

/// A column that may identify the students.
struct KeyColumn {
    column: usize,
    kind: ColumnKind,
    /// True if its heading does not say that the values belong to the students.
    is_guessed: bool,
    distinct_values: usize,
}

impl KeyColumn {
    /// Checks the meaning of a heading against the filled cells below it, and the names in their rows.
    fn of(column: usize, heading: &str, rows: &[NamedRow]) -> Option<KeyColumn> {
        let cells = rows.iter().filter_map(|row| Some((&*row.name, *row.values.get(column)?)));
        let (names, values): (Vec<&str>, Vec<&str>) = cells.filter(|(_, value)| !is_nobody(value)).unzip();

        let most_are = |fits: fn(&str) -> bool| 2 * values.iter().filter(|value| fits(value)).count() > values.len();
        let distinct = |texts: &[&str]| texts.iter().map(|text| comparable(text)).collect::<BTreeSet<_>>().len();
        let distinct_values = distinct(&values);
        // On average, fewer than two students share a personal value, unlike the code of a course or a tutor's address.
        let is_personal = 2 * distinct_values > distinct(&names);

        let by_heading = headings::kind(heading);
        let kind = match by_heading {
            _ if values.is_empty() => return None,
            ColumnKind::StudentNumber => by_heading,
            ColumnKind::Email | ColumnKind::Login if most_are(is_email) || is_personal => by_heading,
            // Deleted answers leave gaps in the row numbers of a form.
            ColumnKind::Id if is_personal && !are_row_numbers(&values, 2 * values.len()) => by_heading,
            ColumnKind::Unknown if is_personal && most_are(is_email) => ColumnKind::Email,
            ColumnKind::Unknown if is_personal && most_are(is_long_code) => ColumnKind::Id,
            _ => return None,
        };
        Some(KeyColumn { column, kind, is_guessed: kind == ColumnKind::Id || kind != by_heading, distinct_values })
    }
}

/// The columns that identify the students of a table.
pub(super) struct IdentityColumns(Vec<KeyColumn>);

impl IdentityColumns {
    /// Chooses all columns with logins, one with numbers and one with email addresses.
    pub fn find(headings: &[&str], rows: &[NamedRow]) -> IdentityColumns {
        let width = rows.iter().map(|row| row.values.len()).max().unwrap_or(0);
        let of_column = |column| KeyColumn::of(column, headings.get(column).unwrap_or(&""), rows);
        let mut columns: Vec<KeyColumn> = (0..width).filter_map(of_column).collect();

        // Students have more different addresses than their tutors. The numbers of responses are all different.
        let best = |kind| {
            let variety = |key: &KeyColumn| if kind == ColumnKind::Email { key.distinct_values } else { 0 };
            let of_kind = columns.iter().rev().filter(|key| key.kind == kind);
            Some(of_kind.max_by_key(|key| (!key.is_guessed, variety(key)))?.column)
        };
        let chosen = [best(ColumnKind::StudentNumber).or(best(ColumnKind::Id)), best(ColumnKind::Email)];

        columns.retain(|key| key.kind == ColumnKind::Login || chosen.contains(&Some(key.column)));
        IdentityColumns(columns)
    }

    /// Reads the values of a row. `title` gives the name of a column.
    pub fn read(&self, values: &[&str], title: &dyn Fn(usize) -> String) -> Identity {
        let mut identity = Identity::default();
        for (column, value) in values.iter().enumerate() {
            if let Some(key) = self.0.iter().find(|key| key.column == column) {
                identity.set(key.kind, value, key.is_guessed);
            } else if can_be_detail(value) {
                identity.details.push(Detail::new(title(column), value));
            }
        }
        identity
    }
}

/// Returns false for a time, a small number and a sentence, which differ between the attempts of one student.
fn can_be_detail(value: &str) -> bool {
    let longest_number = value.split(|c: char| !c.is_numeric()).map(str::len).max().unwrap_or(0);
    let is_time = has_clock(value) || Timestamp::read(value).is_known() && longest_number < value.len();
    (value.contains(char::is_alphabetic) || longest_number >= MIN_DETAIL_DIGITS)
        && value.split_whitespace().count() <= MAX_NAME_WORDS
        && !is_time
        && !is_nobody(value)
}

/// Returns true if the values are different numbers up to a limit, in any order.
fn are_row_numbers(values: &[&str], limit: usize) -> bool {
    let numbers = values.iter().filter_map(|value| value.trim_end_matches('.').parse::<usize>().ok());
    numbers.filter(|number| *number <= limit).collect::<BTreeSet<_>>().len() == values.len()
}

pub(super) fn is_email(value: &str) -> bool {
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
