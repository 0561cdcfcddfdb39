//! The correction for a statement that calls a server by its name, as in `crash Bob`.

use alloc::string::{String, ToString};

use raft_core::ServerId;

use crate::labels::Labels;
use crate::lex::{Line, Roster};
use crate::parse::check_statement;
use crate::{ParseError, Problem};

/// Returns the error for the first name in a line, if the line is valid with `S1`, `S2` and so on instead of the names.
pub(super) fn correction(line: Line<'_>, roster: &Roster, labels: &Labels) -> Option<ParseError> {
    let written = line.whole();
    let mut corrected = String::new();
    let mut first_name = None;
    let mut rest = written;
    while let Some(next) = rest.chars().next() {
        let starts_word = !corrected.ends_with(char::is_alphanumeric);
        let at = written.len() - rest.len();
        if starts_word && let Some((server, name)) = leading_name(rest, roster, labels) {
            first_name.get_or_insert((server, line.between(at, at + name.len())));
            corrected += &server.to_string();
            rest = &rest[name.len()..];
        } else {
            corrected.push(next);
            rest = &rest[next.len_utf8()..];
        }
    }

    let (server, word) = first_name?;
    if !is_valid(&corrected, roster) || is_valid(written, roster) {
        return None;
    }
    Some(ParseError { nearest: Some(server.to_string()), ..line.error(word, Problem::Expected("a server such as S1")) })
}

/// Returns true if a line is valid in a step or in the header.
fn is_valid(text: &str, roster: &Roster) -> bool {
    [true, false].into_iter().any(|in_steps| check_statement(Line::new(text, 1, roster), in_steps).is_ok())
}

/// Returns the longest name with which a text starts, and which does not end inside a word.
fn leading_name<'a>(text: &str, roster: &Roster, labels: &'a Labels) -> Option<(ServerId, &'a str)> {
    let servers = roster.servers.iter().chain(&roster.learners).chain(&roster.spares);
    let named = servers.filter_map(|server| Some((*server, labels.own_name(*server)?)));
    named
        .filter(|(_, name)| text.strip_prefix(name).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric)))
        .max_by_key(|(_, name)| name.len())
}
