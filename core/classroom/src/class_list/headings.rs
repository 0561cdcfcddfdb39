//! The column names of class lists, in the languages of the common forms and learning platforms.

use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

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
/// Words for something else that has a number or an address: `Response ID`, `Tutor email`.
const NOT_STUDENTS: &str = "response submission answer attempt try row phone mobile tutor teacher instructor partner \
                            group team course section file exercise assignment task level sheet points score grade \
                            last date time timestamp ta assistant grader supervisor";
/// Words that give a column another meaning: `File name`, `Last modified`.
const OTHERS: &str =
    "no nr group team course file exercise assignment task modified changed updated access download date time";
/// Rows below the students, in exports of grades.
const SUMS: [&str; 9] =
    ["total", "sum", "average", "overall average", "points possible", "summe", "gesamt", "durchschnitt", "moyenne"];

/// A column name in lower case.
struct Heading(String);

impl Heading {
    fn new(text: &str) -> Heading {
        Heading(text.to_lowercase())
    }

    fn has_word(&self, words: &str) -> bool {
        let mut own = self.0.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        own.any(|own| words.split(' ').any(|word| word == own))
    }

    fn is(&self, words: &str) -> bool {
        self.has_word(words) && !self.has_word(ACCOUNTS) && !self.has_word(OTHERS)
    }
}

/// Returns true if a row has the name of a column with links or students.
pub fn is_header(row: &[&str]) -> bool {
    let is_known = |heading: Heading| [LINKS, NAMES, GIVEN, FAMILY].iter().any(|words| heading.is(words));
    row.iter().any(|cell| is_known(Heading::new(cell)))
}

/// Returns true if a column contains links, by its name.
pub fn is_link(heading: &str) -> bool {
    Heading::new(heading).is(LINKS)
}

/// Returns true if a column identifies a student without a name, by its name.
pub fn is_account(heading: &str) -> bool {
    Heading::new(heading).has_word(ACCOUNTS)
}

/// Returns true if a row is the sum of the others, by its first words.
pub fn is_sum(name: &str) -> bool {
    SUMS.contains(&name.trim().to_lowercase().as_str())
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
    match has(NUMBERS) {
        // `Student ID (last 4 digits)`
        true if has(NAMES) && has("digits") => ColumnKind::Id,
        _ if has(NOT_STUDENTS) => ColumnKind::Other,
        // Blackboard's `Question ID 1`. The word alone is not enough: `Question 1: your student ID`.
        true if heading.0.starts_with("question id") => ColumnKind::Other,
        _ if has(EMAILS) => ColumnKind::Email,
        // `github_id` belongs to an account, and no gradebook knows it.
        true if has("github gitlab") => ColumnKind::Login,
        _ if has(STUDENT_NUMBERS) => ColumnKind::StudentNumber,
        // `SIS User ID`, `ID number`
        true if has(NAMES) || has("user") || has("id") && has("number nummer") => ColumnKind::StudentNumber,
        _ if has(LOGINS) => ColumnKind::Login,
        true => ColumnKind::Id,
        false => ColumnKind::Unknown,
    }
}

/// Returns the columns that make up a student's name. `filled` returns the number of names in a column: a form without a
/// login has an empty column `Name`, and asks for the name in another one.
pub fn name_columns(header: &[&str], filled: impl Fn(usize) -> usize) -> Vec<usize> {
    let headings: Vec<Heading> = header.iter().map(|heading| Heading::new(heading)).collect();
    let find = |fits: &dyn Fn(&Heading) -> bool| {
        let columns = (0..headings.len()).rev().filter(|column| fits(&headings[*column]));
        columns.max_by_key(|column| filled(*column)).filter(|column| filled(*column) > 0)
    };
    // In GitHub Classroom, `identifier` is the teacher's name for a student, and `name` is from the student's profile.
    let is_from_github = headings.iter().any(|heading| heading.has_word("github"));
    let is_identifier =
        |heading: &Heading| heading.0.trim_start_matches("roster").trim_start_matches(['_', ' ']) == "identifier";
    if is_from_github && let Some(identifier) = find(&is_identifier) {
        return vec![identifier];
    }
    let given = find(&|heading| heading.is(GIVEN) && !heading.is(FAMILY));
    let family = find(&|heading| heading.is(FAMILY) && !heading.is(GIVEN));
    let whole = find(&|heading| heading.is(NAMES) && !heading.is(GIVEN) && !heading.is(FAMILY));
    let whole = whole.or_else(|| find(&|heading| heading.is(GIVEN) && heading.is(FAMILY)));
    match (whole, given, family) {
        (Some(whole), ..) => vec![whole],
        (None, given, family) => given.into_iter().chain(family).collect(),
    }
}
