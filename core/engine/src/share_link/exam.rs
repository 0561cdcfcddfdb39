//! The syntax of exam links: `#exam=KIND.LEVEL.NUMBER.SEED` for the instructor, and
//! `#sheet=KIND.LEVEL.NUMBER.STUDENT.ANSWERS.CODE` for a student. The code comes last, so a cut link is noticed.
//!
//! In edition 1, each answer is a letter. A link of edition 2 starts with `2.`, has two hexadecimal digits for each
//! answer, and has one more part after `NUMBER` for each question about an instructor's own logs.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raft_sim_scenario::characters::shown;

/// The start of the link to an exam.
pub const EXAM_LINK: &str = "#exam=";
/// The start of the link to a sheet.
pub const SHEET_LINK: &str = "#sheet=";

/// The maximum number of questions on a sheet.
pub const MOST_QUESTIONS: u32 = 100;
/// The maximum number of students with sheets of their own.
pub const MOST_STUDENTS: u32 = 2_000;
/// The maximum number of questions about an instructor's own logs.
pub const MOST_OWN_QUESTIONS: usize = 10;

/// The error for a student's link whose parts do not fit together.
pub const DAMAGED: &str = "the link is incomplete or damaged: copy the whole link again";

/// The words for the kinds of questions.
pub const KINDS: [&str; 5] = ["mixed", "possible", "winner", "safe", "reply"];
/// The same in edition 2.
pub const KINDS_OF_EDITION_2: [&str; 6] = ["mixed", "possible", "winner", "safe", "reply", "rule"];
/// The words for their levels.
pub const LEVELS: [&str; 3] = ["easy", "medium", "hard"];

/// The answers in edition 1, where `0` is no answer.
const LETTERS: &[u8] = b"ABCD";
/// No answer in edition 2.
const NO_ANSWER: &str = "xx";
/// The number of hexadecimal digits in a code.
const CODE_DIGITS: usize = 8;

/// The questions that a link asks for.
#[derive(Clone, PartialEq, Eq)]
pub struct Form {
    /// 1 or 2.
    pub edition: u8,
    /// An index into [`KINDS_OF_EDITION_2`].
    pub kind: usize,
    /// An index into [`LEVELS`].
    pub level: usize,
    /// The number of drawn questions.
    pub count: u32,
    /// The instructor's own questions, as [`to_hex`] writes them.
    pub own: Vec<String>,
}

/// The parts of a student's link.
pub struct SheetLink {
    /// The questions.
    pub form: Form,
    /// The number of the student.
    pub student: u32,
    /// The answers.
    pub answers: Vec<Option<usize>>,
    /// The number from which the questions are drawn.
    pub code: u32,
}

impl Form {
    /// Returns its text without the own questions.
    pub fn without_own(&self) -> String {
        let edition = if self.edition == 1 { "" } else { "2." };
        format!("{edition}{}.{}.{}", KINDS_OF_EDITION_2[self.kind], LEVELS[self.level], self.count)
    }
}

impl fmt::Display for Form {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.without_own())?;
        self.own.iter().try_for_each(|own| write!(f, ".{own}"))
    }
}

impl fmt::Display for SheetLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{SHEET_LINK}{}.{}.", self.form, self.student)?;
        self.answers.iter().try_for_each(|answer| match (self.form.edition, answer) {
            (1, None) => f.write_str("0"),
            (1, Some(index)) => write!(f, "{}", char::from(b'A' + *index as u8)),
            (_, None) => f.write_str(NO_ANSWER),
            (_, Some(answer)) => write!(f, "{answer:02x}"),
        })?;
        write!(f, ".{:08x}", self.code)
    }
}

/// Reads an instructor's link, or its part after the `=`. Returns the questions and their seed.
pub fn read_exam(link: &str) -> Result<(Form, u32), String> {
    let given = link.split_once(EXAM_LINK).map_or(link, |(_, rest)| rest);
    let wrong = || {
        let example = if given.starts_with("2.") { "2.mixed.easy.30.7" } else { "mixed.easy.30.7" };
        format!("\"{}\" is no exam: write kind, level, number and seed, such as #exam={example}", shown(given))
    };

    let [ref questions @ .., seed] = parts(given)[..] else { return Err(wrong()) };
    let form = FormParts::split(questions).ok_or_else(wrong)?;
    let seed = read_number(seed, "seed", 0, u32::MAX)?;
    Ok((form.read()?, seed))
}

/// Reads a student's link.
pub fn read_sheet(link: &str) -> Result<SheetLink, String> {
    let Some((_, given)) = link.split_once("sheet=") else {
        return Err(format!("\"{}\" is no link to exam questions: such a link contains {SHEET_LINK}", shown(link)));
    };

    let damaged = || String::from(DAMAGED);
    let [ref questions @ .., student, answers, code] = parts(given)[..] else { return Err(damaged()) };
    if code.len() != CODE_DIGITS {
        return Err(damaged());
    }

    let form = FormParts::split(questions).ok_or_else(damaged)?.read()?;
    let student = read_number(student, "student", 0, MOST_STUDENTS)?;
    let answers = read_answers(answers, &form).ok_or_else(damaged)?;
    let code = u32::from_str_radix(code, 16).map_err(|_| damaged())?;
    Ok(SheetLink { form, student, answers, code })
}

/// Reads one answer for each question. Returns `None` if the text is damaged.
fn read_answers(text: &str, form: &Form) -> Option<Vec<Option<usize>>> {
    let width = if form.edition == 1 { 1 } else { 2 };
    let questions = form.own.len() + form.count as usize;
    if text.len() != width * questions {
        return None;
    }

    let mut answers = Vec::new();
    for question in 0..questions {
        let start = question * width;
        answers.push(match (form.edition, &text[start..start + width]) {
            (1, "0") | (_, NO_ANSWER) => None,
            (1, letter) => Some(LETTERS.iter().position(|known| [*known] == letter.as_bytes())?),
            (_, digits) => Some(u32::from_str_radix(digits, 16).ok()? as usize),
        });
    }
    Some(answers)
}

/// Returns a text as a part of a link that no mail program changes.
pub fn to_hex(text: &str) -> String {
    text.bytes().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns the text of such a part.
pub fn from_hex(part: &str) -> Result<String, String> {
    let byte = |at: usize| u8::from_str_radix(part.get(at..at + 2)?, 16).ok();
    let bytes: Option<Vec<u8>> = (0..part.len()).step_by(2).map(byte).collect();
    bytes.and_then(|bytes| String::from_utf8(bytes).ok()).ok_or_else(|| DAMAGED.into())
}

/// Returns the parts between the dots, without what other programs add to a link.
fn parts(text: &str) -> Vec<&str> {
    let length = text.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'.').count();
    text[..length].trim_end_matches('.').split('.').collect()
}

/// The unchecked parts of a [`Form`].
struct FormParts<'a> {
    edition: u8,
    kind: &'a str,
    level: &'a str,
    count: &'a str,
    own: &'a [&'a str],
}

impl<'a> FormParts<'a> {
    /// Returns `None` if the parts are too few or too many.
    fn split(parts: &'a [&'a str]) -> Option<FormParts<'a>> {
        match parts {
            ["2", kind, level, count, own @ ..] if own.len() <= MOST_OWN_QUESTIONS => {
                Some(FormParts { edition: 2, kind, level, count, own })
            }
            [kind, level, count] if *kind != "2" => Some(FormParts { edition: 1, kind, level, count, own: &[] }),
            _ => None,
        }
    }

    fn read(&self) -> Result<Form, String> {
        let kinds: &[&str] = if self.edition == 1 { &KINDS } else { &KINDS_OF_EDITION_2 };
        // An exam with own questions needs no drawn ones.
        let min_count = u32::from(self.own.is_empty());

        Ok(Form {
            edition: self.edition,
            kind: read_word(self.kind, "kind", kinds)?,
            level: read_word(self.level, "level", &LEVELS)?,
            count: read_number(self.count, "number of questions", min_count, MOST_QUESTIONS)?,
            own: self.own.iter().map(|part| String::from(*part)).collect(),
        })
    }
}

fn read_word(given: &str, what: &str, words: &[&str]) -> Result<usize, String> {
    let index = words.iter().position(|word| *word == given);
    index.ok_or_else(|| format!("\"{}\" is no {what}: write one of {}", shown(given), words.join(", ")))
}

fn read_number(given: &str, what: &str, least: u32, most: u32) -> Result<u32, String> {
    let number = given.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("\"{}\" is no {what}: write a number from {least} to {most}", shown(given)))
}
