//! The syntax of exam links: `#exam=KIND.LEVEL.NUMBER.SEED` for the instructor, and
//! `#sheet=KIND.LEVEL.NUMBER.STUDENT.ANSWERS.CODE` for a student. The code comes last, so a link that was cut is noticed.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::shown;

/// The start of the link to an exam.
pub const EXAM_LINK: &str = "#exam=";
/// The start of the link to a sheet.
pub const SHEET_LINK: &str = "#sheet=";

/// The maximum number of questions on a sheet.
pub const MOST_QUESTIONS: u32 = 100;
/// The maximum number of students with sheets of their own.
pub const MOST_STUDENTS: u32 = 2_000;

/// The words for the kinds of questions.
pub const KINDS: [&str; 5] = ["mixed", "possible", "winner", "safe", "reply"];
/// The words for their levels.
pub const LEVELS: [&str; 3] = ["easy", "medium", "hard"];

/// The questions that a link asks for.
#[derive(Clone, Copy)]
pub struct Form {
    /// A place in [`KINDS`].
    pub kind: usize,
    /// A place in [`LEVELS`].
    pub level: usize,
    /// The number of questions.
    pub count: u32,
}

/// The parts of a student's link.
pub struct SheetLink {
    /// The questions.
    pub form: Form,
    /// The number of the student.
    pub student: u32,
    /// The place of each chosen answer.
    pub answers: Vec<Option<usize>>,
    /// The number from which the questions are drawn.
    pub code: u32,
}

/// Reads an instructor's link, or its part after the `=`. Returns the questions and their seed.
pub fn read_exam(link: &str) -> Result<(Form, u32), String> {
    let given = link.split_once(EXAM_LINK).map_or(link, |(_, rest)| rest);
    let [kind, level, count, seed] = parts(given)[..] else {
        let given = shown(given);
        return Err(format!(
            "\"{given}\" is no exam: write kind, level, number and seed, such as #exam=mixed.easy.30.7"
        ));
    };
    let seed = number(seed, "seed", 0, u32::MAX)?;
    Ok((form(kind, level, count)?, seed))
}

/// Reads a student's link, also one that a mail filter has percent-encoded.
pub fn read_sheet(link: &str) -> Result<SheetLink, String> {
    let Some((_, given)) = link.split_once("sheet=").or_else(|| link.split_once("sheet%3D")) else {
        return Err(format!("\"{}\" is no link to exam questions: such a link contains {SHEET_LINK}", shown(link)));
    };
    let damaged = || String::from("the link is incomplete or damaged: copy the whole link again");
    let [kind, level, count, student, letters, code] = parts(given)[..] else { return Err(damaged()) };
    let (form, student) = (form(kind, level, count)?, number(student, "student", 0, MOST_STUDENTS)?);
    if code.len() != 8 || letters.len() != form.count as usize {
        return Err(damaged());
    }
    let answer = |letter| b"0ABCD".iter().position(|known| *known == letter).map(|place| place.checked_sub(1));
    let answers = letters.bytes().map(answer).collect::<Option<_>>().ok_or_else(damaged)?;
    Ok(SheetLink { form, student, answers, code: u32::from_str_radix(code, 16).map_err(|_| damaged())? })
}

/// Returns the parts between the dots, without what other programs add to a link.
fn parts(text: &str) -> Vec<&str> {
    let length = text.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || *byte == b'.').count();
    text[..length].trim_end_matches('.').split('.').collect()
}

fn form(kind: &str, level: &str, count: &str) -> Result<Form, String> {
    Ok(Form {
        kind: word(kind, "kind", &KINDS)?,
        level: word(level, "level", &LEVELS)?,
        count: number(count, "number of questions", 1, MOST_QUESTIONS)?,
    })
}

fn word(given: &str, what: &str, words: &[&str]) -> Result<usize, String> {
    let place = words.iter().position(|word| *word == given);
    place.ok_or_else(|| format!("\"{}\" is no {what}: write one of {}", shown(given), words.join(", ")))
}

fn number(given: &str, what: &str, least: u32, most: u32) -> Result<u32, String> {
    let number = given.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("\"{}\" is no {what}: write a number from {least} to {most}", shown(given)))
}
