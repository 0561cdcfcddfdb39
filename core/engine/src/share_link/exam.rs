//! The syntax of exam links: `#exam=KIND.LEVEL.NUMBER.SEED` for the instructor, and
//! `#sheet=KIND.LEVEL.NUMBER.STUDENT.ANSWERS.CODE` for a student. The code comes last, so a link that was cut is noticed.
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

/// The letters of edition 1, after the sign for no answer.
const LETTERS: &[u8] = b"0ABCD";
/// No answer in edition 2.
const OPEN: &str = "xx";

/// The questions that a link asks for.
#[derive(Clone, PartialEq, Eq)]
pub struct Form {
    /// 1 or 2.
    pub edition: u8,
    /// A place in [`KINDS_OF_EDITION_2`].
    pub kind: usize,
    /// A place in [`LEVELS`].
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
            (1, Some(place)) => write!(f, "{}", char::from(b'A' + *place as u8)),
            (_, None) => f.write_str(OPEN),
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
    let form = form(questions).ok_or_else(wrong)?;
    let seed = number(seed, "seed", 0, u32::MAX)?;
    Ok((form?, seed))
}

/// Reads a student's link, also one that a mail filter has percent-encoded.
pub fn read_sheet(link: &str) -> Result<SheetLink, String> {
    let Some((_, given)) = link.split_once("sheet=").or_else(|| link.split_once("sheet%3D")) else {
        return Err(format!("\"{}\" is no link to exam questions: such a link contains {SHEET_LINK}", shown(link)));
    };
    let damaged = || String::from(DAMAGED);
    let [ref questions @ .., student, signs, code] = parts(given)[..] else { return Err(damaged()) };
    let form = form(questions).filter(|_| code.len() == 8).ok_or_else(damaged)??;
    let (student, width) = (number(student, "student", 0, MOST_STUDENTS)?, usize::from(form.edition));
    if signs.len() != width * (form.own.len() + form.count as usize) {
        return Err(damaged());
    }
    let answer = |place: usize| match &signs[place..place + width] {
        OPEN => Some(None),
        sign if width == 1 => LETTERS.iter().position(|known| [*known] == sign.as_bytes()).map(|n| n.checked_sub(1)),
        digits => u32::from_str_radix(digits, 16).ok().map(|answer| Some(answer as usize)),
    };
    let answers = (0..signs.len() / width).map(|n| answer(n * width)).collect::<Option<_>>().ok_or_else(damaged)?;
    Ok(SheetLink { form, student, answers, code: u32::from_str_radix(code, 16).map_err(|_| damaged())? })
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

/// Reads the parts that name the questions. Returns `None` if they are too few or too many.
fn form(parts: &[&str]) -> Option<Result<Form, String>> {
    let (edition, kinds, kind, level, count, own): (_, &[&str], _, _, _, &[&str]) = match *parts {
        ["2", kind, level, count, ref own @ ..] => (2, &KINDS_OF_EDITION_2, kind, level, count, own),
        [kind, level, count] if kind != "2" => (1, &KINDS, kind, level, count, &[]),
        _ => return None,
    };
    let read = || {
        Ok(Form {
            edition,
            kind: word(kind, "kind", kinds)?,
            level: word(level, "level", &LEVELS)?,
            count: number(count, "number of questions", own.is_empty().into(), MOST_QUESTIONS)?,
            own: own.iter().map(|part| String::from(*part)).collect(),
        })
    };
    (own.len() <= MOST_OWN_QUESTIONS).then(read)
}

fn word(given: &str, what: &str, words: &[&str]) -> Result<usize, String> {
    let place = words.iter().position(|word| *word == given);
    place.ok_or_else(|| format!("\"{}\" is no {what}: write one of {}", shown(given), words.join(", ")))
}

fn number(given: &str, what: &str, least: u32, most: u32) -> Result<u32, String> {
    let number = given.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("\"{}\" is no {what}: write a number from {least} to {most}", shown(given)))
}
