//! The errors for words after a complete statement. Following their advice gives a valid line.

use alloc::format;
use alloc::string::String;

use super::{ACTIONS, HEADER, Statement, is_trigger};
use crate::characters::shown;
use crate::error::{ParseError, Problem};
use crate::lex::{Line, Word};
use crate::parse_time;

/// Returns the problem of a line that continues with this word: a second statement, or words without a meaning.
pub(crate) fn problem(line: &Line<'_>, word: Word<'_>) -> Problem {
    let rest = &line.whole()[word.at..];
    let rest = ["and ", "then "].iter().fold(rest, |rest, filler| rest.strip_prefix(filler).unwrap_or(rest).trim());
    let first = rest.split(' ').next().unwrap_or_default();
    let is_statement =
        is_trigger(first) || Statement::find(ACTIONS, first).is_some() || Statement::find(HEADER, first).is_some();
    if is_statement { Problem::NextLine(shown(rest)) } else { Problem::Leftover }
}

/// Corrects an error at the duration of a fault, as in `pause S1 for 500ms`: it names the step that ends the fault.
pub(super) fn of_duration(line: &Line<'_>, action: Word<'_>, error: &ParseError) -> Option<ParseError> {
    if error.found != "for" {
        return None;
    }
    let (target, rest) = line.whole()[action.at + action.text.len()..].split_once(" for ")?;
    let duration = rest.split_whitespace().next().filter(|word| parse_time(word).is_some())?;
    let end = match action.text {
        "pause" => format!("resume{target}"),
        "crash" => format!("restart{target}"),
        "cut" => format!("heal{target}"),
        "hold" => format!("release{target}"),
        "isolate" | "partition" => String::from("heal"),
        _ => return None,
    };
    let problem = Problem::NextLine(format!("after {duration} {end}"));
    Some(ParseError { found: shown(&format!("for {duration}")), problem, nearest: None, ..*error })
}
