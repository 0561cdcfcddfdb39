//! The column names of class lists, in the languages of the common forms and learning platforms.
//!
//! Each list of words is one string with spaces. A heading matches it if any of its own words is in the list.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Reverse;

/// Words for a column with links.
const LINKS: &str = "link links url solution answer response submission address text lösung antwort abgabe lien réponse \
                     solución respuesta enlace soluzione risposta решение ссылка ответ 链接 答案 解答";
/// Words for a column with whole names.
const NAMES: &str = "name names namen heißt heisst heißen called llamas appelles chiami student students participant teilnehmer teilnehmerin studierende étudiant estudiante \
                     alumno studente студент фио 姓名 名前 氏名 学生";
/// Words for a column with given names.
const GIVEN: &str = "first given vorname prénom prenom nombre nome имя 名";
/// Words for a column with family names.
const FAMILY: &str = "last family surname nachname familienname nom apellido apellidos cognome фамилия 姓";
/// Words for a column that identifies a student without a name: `Student ID`, `Email address`.
const ACCOUNTS: &str = "mail email user username login id number nummer";
/// Words for a column with email addresses.
const EMAILS: &str = "mail email mailadresse emailadresse courriel correo почта 邮箱 电子邮箱 电子邮件 メールアドレス";
/// Words for a column with logins.
const LOGINS: &str = "user username login netid benutzername";
/// Words that mean a student number on their own.
const STUDENT_NUMBERS: &str = "studentid studentnumber idnumber sid matrikelnummer matrikelnr matrikel matr matriculation \
                               matricule matrícula matricola 学号 學號 学籍番号 学生番号 학번";
/// Words for a number of any kind.
const NUMBERS: &str = "id number nummer no nr numéro número номер";
/// Words for something else that has a number or an address: `Response ID`, `Group email`.
const NOT_STUDENTS: &str = "response submission answer attempt try row phone mobile group team course section file \
                            exercise assignment task level sheet points score grade last date time timestamp";
/// Words for other people: `Tutor's name`, `Partner email`.
const OTHER_PEOPLE: &str = "tutor teacher instructor partner ta assistant grader supervisor";
/// Words that give a column another meaning: `File name`, `Last modified`.
const OTHERS: &str =
    "no nr group team course file exercise assignment task modified changed updated access download date time";
/// Words for the time at which a solution was handed in.
const HANDED_IN: &str = "timestamp submitted submission completion completed finished modified received sent \
                         zeitstempel abgabe abgabezeit geändert horodateur temporal 提交时间 提交答卷时间 时间戳记 完成时间";
/// Words for any time.
const TIMES: &str = "time date when created updated datum zeit fecha 时间 日期";
/// Words for a time that says nothing about the order of solutions: `Due date`, `Last modified (grade)`.
const OTHER_TIMES: &str = "due deadline birth grade graded bewertung access download downloaded taken spent";
/// Rows below the students, in exports of grades.
const SUMS: [&str; 9] =
    ["total", "sum", "average", "overall average", "points possible", "summe", "gesamt", "durchschnitt", "moyenne"];

/// A column name in lower case.
struct Heading(String);

impl Heading {
    fn new(text: &str) -> Heading {
        Heading(text.to_lowercase())
    }

    fn words(&self) -> impl Iterator<Item = &str> {
        self.0.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
    }

    fn has_word(&self, words: &str) -> bool {
        self.words().any(|own| words.split(' ').any(|word| word == own))
    }

    /// Returns true for one of these words, unless another word changes its meaning: `Name`, but not `File name`.
    fn means(&self, words: &str) -> bool {
        self.has_word(words) && ![ACCOUNTS, OTHERS, OTHER_PEOPLE].iter().any(|others| self.has_word(others))
    }

    fn name_part(&self) -> Option<NamePart> {
        match (self.means(GIVEN), self.means(FAMILY)) {
            (true, true) => Some(NamePart::Whole),
            (true, false) => Some(NamePart::Given),
            (false, true) => Some(NamePart::Family),
            (false, false) => self.means(NAMES).then_some(NamePart::Whole),
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum NamePart {
    /// `Name` or `First and last name`
    Whole,
    Given,
    Family,
}

/// Returns true if a row has the name of a column with links or students.
pub fn is_header(row: &[&str]) -> bool {
    let is_known = |heading: Heading| [LINKS, NAMES, GIVEN, FAMILY].iter().any(|words| heading.means(words));
    row.iter().any(|cell| is_known(Heading::new(cell)))
}

/// Returns true if a column contains links, by its name.
pub fn is_link(heading: &str) -> bool {
    Heading::new(heading).means(LINKS)
}

/// Returns true if a cell has nothing but words for a name or an account: `First name`, but not `Student A`.
pub fn is_only_heading(cell: &str) -> bool {
    let is_known = |word: &str| [NAMES, GIVEN, FAMILY, ACCOUNTS].iter().any(|words| Heading::new(word).has_word(words));
    cell.contains(char::is_alphabetic) && Heading::new(cell).words().all(is_known)
}

/// Returns true if the name in a row, such as `Total`, says that it summarises the other rows.
pub fn is_sum(name: &str) -> bool {
    SUMS.contains(&name.trim().to_lowercase().as_str())
}

/// Returns true for a column such as `Due date`.
pub fn is_other_time(heading: &str) -> bool {
    Heading::new(heading).has_word(OTHER_TIMES)
}

/// Returns the columns that may say when a solution was handed in, the most likely one first.
pub fn time_columns(header: &[&str]) -> Vec<usize> {
    let with_word = |words: &'static str| {
        let fits = move |heading: &str| Heading::new(heading).has_word(words) && !is_other_time(heading);
        (0..header.len()).filter(move |column| fits(header[*column]))
    };
    with_word(HANDED_IN).chain(with_word(TIMES)).collect()
}

/// The meaning of a column for the identity of a student.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ColumnKind {
    Email,
    Login,
    StudentNumber,
    /// A number that may belong to the student or to the row.
    Id,
    /// A value that belongs to something else, such as a group.
    Other,
    Unknown,
}

/// Returns the meaning of a column, by its name.
pub fn kind(heading: &str) -> ColumnKind {
    let heading = Heading::new(heading);
    let has = |words| heading.has_word(words);
    let is_number = has(NUMBERS);
    // `Student ID (last 4 digits)`
    let is_partial_number = is_number && has(NAMES) && has("digits");
    // Blackboard's `Question ID 1`. The word alone is not enough: `Question 1: your student ID`.
    let is_question_id = is_number && heading.0.starts_with("question id");
    // `github_id` belongs to an account, and no gradebook knows it.
    let is_account_id = is_number && has("github gitlab");
    // `Student ID`, `SIS User ID`, `ID number`
    let is_personal_number = is_number && (has(NAMES) || has("user") || has("id") && has("number nummer"));

    let by_priority = [
        (is_partial_number, ColumnKind::Id),
        (has(NOT_STUDENTS) || has(OTHER_PEOPLE) || is_question_id, ColumnKind::Other),
        (has(EMAILS), ColumnKind::Email),
        (is_account_id, ColumnKind::Login),
        (has(STUDENT_NUMBERS) || is_personal_number, ColumnKind::StudentNumber),
        (has(LOGINS), ColumnKind::Login),
        (is_number, ColumnKind::Id),
    ];
    by_priority.into_iter().find(|(applies, _)| *applies).map_or(ColumnKind::Unknown, |(_, kind)| kind)
}

/// Returns the columns that make up a student's name. `count_names` says how many different names some columns give.
pub fn name_columns(header: &[&str], count_names: &dyn Fn(&[usize]) -> usize) -> Vec<usize> {
    let headings: Vec<Heading> = header.iter().map(|heading| Heading::new(heading)).collect();
    // Of the columns that fit, the one with the most names wins, and then the first with the shortest heading. A form
    // without a login has an empty column `Name`, and asks for the name in another one.
    let best = |fits: &dyn Fn(&Heading) -> bool| {
        let columns = (0..headings.len()).rev().filter(|column| fits(&headings[*column]));
        let best = columns.max_by_key(|column| (count_names(&[*column]), Reverse(headings[*column].0.len())));
        best.filter(|column| count_names(&[*column]) > 0)
    };

    // In GitHub Classroom, `identifier` is the teacher's name for a student, and `name` is from the student's profile.
    let is_from_github = headings.iter().any(|heading| heading.has_word("github"));
    let is_identifier =
        |heading: &Heading| heading.0.trim_start_matches("roster").trim_start_matches(['_', ' ']) == "identifier";
    if is_from_github && let Some(identifier) = headings.iter().position(is_identifier) {
        return vec![identifier];
    }

    let column_of = |part: NamePart| best(&|heading| heading.name_part() == Some(part));
    match [NamePart::Whole, NamePart::Given, NamePart::Family].map(column_of) {
        [Some(whole), Some(given), Some(family)] if count_names(&[whole]) > count_names(&[given, family]) => {
            vec![whole]
        }
        [_, Some(given), Some(family)] => vec![given, family],
        // Beside one part, `Name` is the other one: `Name, Surname` and `Vorname, Name`. `Your first try?` is no part.
        [Some(whole), Some(part), None] | [Some(whole), None, Some(part)] if !is_only_heading(header[part]) => {
            vec![whole]
        }
        [whole, given, family] => [given, whole, family].into_iter().flatten().collect(),
    }
}
