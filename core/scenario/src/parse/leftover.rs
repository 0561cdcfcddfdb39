//! The errors for words after a complete statement. Following their advice gives a valid line.

use alloc::format;
use alloc::string::String;

use super::{ACTIONS, HEADER, ParseAction, Statement, is_trigger};
use crate::characters::shown;
use crate::error::{ParseError, Problem};
use crate::lex::{Line, Word};
use crate::parse_time;

/// Corrects an error at a second statement, as in `crash S1 and heal`, if the next line may have that statement.
pub(super) fn of_second_statement(line: &Line<'_>, error: &ParseError, in_steps: bool) -> Option<ParseError> {
    if error.problem != Problem::Leftover || error.nearest.is_some() {
        return None;
    }

    // A column counts characters from 1, while slicing needs bytes.
    let (start, _) = line.whole().char_indices().nth(error.column as usize - 1)?;
    let mut rest = &line.whole()[start..];
    for filler in ["and ", "then "] {
        rest = rest.strip_prefix(filler).unwrap_or(rest).trim();
    }

    let first = rest.split_whitespace().next()?;
    let is_allowed =
        if in_steps { Statement::find(ACTIONS, first).is_some() } else { Statement::find(HEADER, first).is_some() };
    (is_allowed || is_trigger(first)).then(|| ParseError { problem: Problem::NextLine(shown(rest)), ..error.clone() })
}

/// Corrects an error at a second server, as in `crash S1 S2`. Returns any other error as it is.
pub(super) fn of_second_server(action: &Statement<ParseAction>, mut line: Line<'_>, error: ParseError) -> ParseError {
    let takes_one = matches!(action.parse, ParseAction::Who(_) | ParseAction::Each(_) | ParseAction::EachOrClient(..));
    if takes_one && line.who().is_ok() {
        let problem = Problem::NextLine([action.word, &error.found].join(" "));
        return ParseError { problem, ..error };
    }
    error
}

/// Corrects an error at the duration of a fault, as in `pause S1 for 500ms`: it names the step that ends the fault.
pub(super) fn of_duration(line: &Line<'_>, action: Word<'_>, error: &ParseError) -> Option<ParseError> {
    if action.text == "expect" {
        return of_lasting_expectation(line, error);
    }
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

    // A suggestion such as `restart leader` would be wrong, because another server can have that role by then.
    if end.contains("leader") || end.contains("follower") {
        return Some(
            line.error_here(Problem::Expected("a name such as S1, with which a later step can end this fault")),
        );
    }

    let problem = Problem::NextLine(format!("after {duration} {end}"));
    Some(ParseError { found: shown(&format!("for {duration}")), problem, nearest: None, ..*error })
}

/// Corrects an error in an `expect` about a span of time: `expect always safe` or `expect safe for 10s`. `line` starts
/// at the condition.
fn of_lasting_expectation(line: &Line<'_>, error: &ParseError) -> Option<ParseError> {
    if !matches!(&*error.found, "always" | "never" | "forever" | "for") {
        return None;
    }

    // Only a violation is remembered, so that one check at the end covers the whole time.
    let is_about_past = line.whole().split(' ').any(|word| matches!(word, "safe" | "linearizable" | "violated"));
    let problem = Problem::Expected(if is_about_past {
        "a check at the end of the time (\"after 10s expect safe\" covers all earlier moments)"
    } else {
        "a check of one moment (repeat it in a later step, such as \"after 1s expect leader\")"
    });
    Some(ParseError { found: error.found.clone(), problem, nearest: None, ..*error })
}
