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
/// Those of them that are always the same for a student.
const LOGINS: &str = "mail email user username login";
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

/// Returns true if a column has the same value in all rows of a student. The column `ID` of a form can have the number of
/// the answer.
pub fn is_identity(heading: &str) -> bool {
    let heading = Heading::new(heading);
    heading.has_word(LOGINS) || heading.has_word(ACCOUNTS) && heading.0.split_whitespace().count() > 1
}

/// Returns the columns that make up a student's name. `filled` returns the number of names in a column: a form without a
/// login has an empty column `Name`, and asks for the name in another one.
pub fn name_columns(header: &[&str], filled: impl Fn(usize) -> usize) -> Vec<usize> {
    let headings: Vec<Heading> = header.iter().map(|heading| Heading::new(heading)).collect();
    let find = |fits: &dyn Fn(&Heading) -> bool| {
        let columns = (0..headings.len()).rev().filter(|column| fits(&headings[*column]));
        columns.max_by_key(|column| filled(*column)).filter(|column| filled(*column) > 0)
    };
    let given = find(&|heading| heading.is(GIVEN) && !heading.is(FAMILY));
    let family = find(&|heading| heading.is(FAMILY) && !heading.is(GIVEN));
    let whole = find(&|heading| heading.is(NAMES) && !heading.is(GIVEN) && !heading.is(FAMILY));
    let whole = whole.or_else(|| find(&|heading| heading.is(GIVEN) && heading.is(FAMILY)));
    match (whole, given, family) {
        (Some(whole), ..) => vec![whole],
        (None, given, family) => given.into_iter().chain(family).collect(),
    }
}
