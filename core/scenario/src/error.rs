//! The errors of a scenario's text: what is wrong, where, and what to write instead.
//!
//! The text in a [`Problem::Unknown`] or [`Problem::Expected`] also serves as a key: `document/parse.rs` matches
//! "statement" and "action", and `repair/amount.rs` looks for "bytes" and "time".

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use raft_core::{ServerId, Time};

use super::characters::{is_right_to_left, suggested};
use super::{MAX_BYTES, MAX_SERVERS, MAX_TIME};
use crate::operation::ClientId;
use crate::text::Text;

/// A mistake in the text of a scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ParseError {
    /// Its line, from 1.
    pub line: u32,
    /// Its character in that line, from 1.
    pub column: u32,
    /// The offending word, cut to 60 characters, without invisible ones; empty at the end of a line.
    pub found: String,
    /// The kind of mistake.
    pub problem: Problem,
    /// The nearest valid word.
    pub nearest: Option<String>,
}

/// A kind of mistake.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Problem {
    /// The first line is not `raft 1`.
    Opening,
    /// A later version of the language.
    Version,
    /// A second `raft 1`: two scenarios in one text.
    Second,
    /// A document of another program, such as "a PDF document".
    Document(&'static str),
    /// The words have several possible meanings, or are not part of the language and probably mean this.
    Unclear(Vec<String>),
    /// More than 64 KiB.
    TooBig,
    /// A control character, or one that reorders or hides text.
    Forbidden(char),
    /// The word is unknown here.
    Unknown(&'static str),
    /// Another kind of word is expected here.
    Expected(&'static str),
    /// One of these words is expected here.
    OneOf(Vec<&'static str>),
    /// The statement is complete, but the line continues.
    Leftover,
    /// The statement is complete. This action belongs on the next line.
    NextLine(String),
    /// These words mean the same as nothing, and are not part of the language.
    Superfluous(&'static str),
    /// A condition that is checked at one moment only is used where the run waits for a condition.
    LooksBack,
    /// An action before the first trigger.
    BeforeSteps,
    /// A line of the header after the first trigger.
    AfterHeader,
    /// The statement is repeated, and may occur only once.
    Twice(&'static str),
    /// The scenario has no such server.
    NoServer(ServerId),
    /// The scenario has no such client.
    NoClient(ClientId),
    /// A link from a server to itself, or between two clients.
    NoLink,
    /// The setting has no such scope.
    NoScope(&'static str),
    /// A number outside its limits.
    Bounds(&'static str, u64, u64),
    /// A time outside its limits.
    Times(Time, Time),
    /// A time with a precision below one microsecond.
    TooFine,
    /// A range whose end is before its start.
    Backwards,
    /// The time of `at` is earlier than the previous step.
    Over(Time),
    /// The times of the steps add up to this, which is beyond the longest run.
    PastEnd(Time),
    /// Too many of something.
    TooMany(&'static str, usize),
    /// A text with too many characters.
    TooLong(usize),
    /// A key that a predicate would read as a keyword.
    Reserved,
    /// A log whose terms decrease.
    TermOrder,
    /// A log with a higher term than its server's.
    TermAbove,
    /// A commit index beyond the log.
    CommitAbove(usize),
    /// The protocol of the scenario has no such statement, for this reason.
    OtherProtocol(&'static str),
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.line, self.column, self.text())
    }
}

impl core::error::Error for ParseError {}

impl ParseError {
    /// Returns the expected word or value at this place, if it has a name.
    pub fn wanted(&self) -> Option<&'static str> {
        match self.problem {
            Problem::Expected(what) => Some(what),
            _ => None,
        }
    }

    /// Returns the mistake and its correction, without the place.
    pub fn text(&self) -> Text {
        let mistake = self.problem.mistake(&self.found);
        if let Some(word) = &self.nearest {
            return text!("{mistake}; did you mean \"{word}\"?", mistake, word = Text::verbatim(suggested(word)));
        }

        match self.problem.correction(&self.found) {
            Some(correction) => text!("{mistake}: {correction}", mistake, correction),
            None => mistake,
        }
    }
}

/// Returns a word of unknown text. Words of right-to-left scripts are isolated, so that they cannot reorder the
/// sentence around them.
fn isolated(word: &str) -> Text {
    if word.chars().any(is_right_to_left) {
        Text::verbatim(format!("\u{2068}{word}\u{2069}"))
    } else {
        Text::verbatim(word)
    }
}

/// Returns a choice of words: `"on" or "off"`.
fn either(words: impl IntoIterator<Item = impl ToString>) -> Text {
    let words = words.into_iter().map(|word| text!("\"{word}\"", word = Text::verbatim(word))).collect();
    Text::enumeration(words, |list, s| text!("{list} or {s}", list, s))
}

fn expected(what: Text, found: &str) -> Text {
    match found {
        "" => text!("{what} is missing", what),
        found => text!("expected {what}, found \"{found}\"", what, found = isolated(found)),
    }
}

impl Problem {
    fn mistake(&self, word: &str) -> Text {
        let found = isolated(word);
        match self {
            Problem::Opening if word.is_empty() => "a scenario starts with the line \"raft 1\"".into(),
            Problem::Opening => text!("a scenario starts with the line \"raft 1\", not with \"{found}\"", found),
            Problem::Version => text!("\"{found}\" is not supported", found),
            Problem::Second => "a second scenario starts here".into(),
            Problem::Document(what) => text!("this is {what}, not plain text", what = *what),
            Problem::Unclear(_) => text!("\"{found}\" is unclear", found),
            Problem::TooBig => text!("a scenario has at most {limit} KiB", limit = MAX_BYTES / 1024),
            Problem::Forbidden(c) => {
                let character = Text::verbatim(format!("U+{:04X}", u32::from(*c)));
                text!("the character {character} can hide or reorder text", character)
            }
            Problem::Unknown(what) => text!("unknown {what} \"{found}\"", what = *what, found),
            Problem::Expected(what) => expected(Text::from(*what), word),
            Problem::OneOf(words) => expected(either(words), word),
            Problem::Leftover | Problem::NextLine(_) | Problem::Superfluous(_) => {
                text!("\"{found}\" is unexpected here", found)
            }
            Problem::LooksBack => "this condition can be checked at one moment only".into(),
            Problem::BeforeSteps => text!("the action \"{found}\" has no time", found),
            Problem::AfterHeader => text!("\"{found}\" belongs to the header", found),
            Problem::Twice(what) => text!("{what} \"{found}\" is given twice", what = *what, found),
            Problem::NoServer(_) => {
                text!("there is no server \"{found}\" in this scenario", found)
            }
            Problem::NoClient(_) => text!("there is no client \"{found}\" in this scenario", found),
            Problem::NoLink => text!("\"{found}\" is not a link", found),
            Problem::NoScope(_) => text!("this setting cannot be set on \"{found}\"", found),
            Problem::Bounds(what, least, most) => {
                text!("{what} must be from {least} to {most}, not \"{found}\"", what = *what, least, most, found)
            }
            Problem::Times(least, most) => {
                let [least, most] = [least, most].map(Text::verbatim);
                text!("this time must be from {least} to {most}, not \"{found}\"", least, most, found)
            }
            Problem::TooFine => text!("\"{found}\" is not a whole number of microseconds", found),
            Problem::Backwards => text!("the range \"{found}\" does not go from low to high", found),
            Problem::Over(_) => text!("\"{found}\" is before the previous step", found),
            Problem::PastEnd(sum) => {
                text!("with \"{found}\", the steps take {sum} together", found, sum = Text::verbatim(sum))
            }
            Problem::TooMany(what, _) => text!("too many {what}", what = *what),
            Problem::TooLong(_) => "this text is too long".into(),
            Problem::Reserved => text!("\"{found}\" is a word of the language", found),
            Problem::TermOrder => text!("term \"{found}\" is lower than the term of the entry before it", found),
            Problem::TermAbove => text!("the log has an entry of term {found}", found),
            Problem::OtherProtocol(reason) => text!("\"{found}\" is not possible ({reason})", found, reason = *reason),
            Problem::CommitAbove(_) => text!("commit index \"{found}\" is beyond the log", found),
        }
    }

    /// Returns the text to write instead, if the mistake does not contain it.
    fn correction(&self, found: &str) -> Option<Text> {
        Some(match self {
            Problem::Version => "write \"raft 1\"".into(),
            Problem::Second => "keep one of them, or make two files".into(),
            Problem::Document(_) => "save it as plain text".into(),
            Problem::Unclear(forms) => text!("write {forms}", forms = either(forms.iter().map(|form| suggested(form)))),
            Problem::Forbidden(_) | Problem::OtherProtocol(_) => "delete it".into(),
            Problem::Unknown(what) => text!("write one such as {forms}", forms = either([example(what)?])),
            Problem::Leftover => "end the line before it".into(),
            Problem::NextLine(action) => {
                text!("write \"{action}\" on the next line", action = Text::verbatim(suggested(action)))
            }
            Problem::Superfluous(words) => text!("delete \"{words}\"", words = Text::verbatim(*words)),
            Problem::LooksBack => "write it after \"expect\", without \"within\"".into(),
            Problem::BeforeSteps => "write a time before it, such as \"at 0ms\"".into(),
            Problem::AfterHeader => "write it above the first step".into(),
            Problem::NoServer(ServerId(number)) if *number as usize <= MAX_SERVERS => {
                text!("write \"servers {number}\" in the header", number)
            }
            Problem::NoServer(_) => "add its name to the line \"servers\"".into(),
            Problem::NoClient(ClientId(number)) => text!("write \"clients {number}\" in the header", number),
            Problem::NoLink => "write two different servers, or a server and a client".into(),
            Problem::NoScope(scopes) => text!("set it {scopes}", scopes = *scopes),
            Problem::Backwards => {
                let (high, low) = found.split_once("..")?;
                text!("write {forms}", forms = either([format!("{low}..{high}")]))
            }
            Problem::Over(earliest) => text!("write \"{time}\" or later", time = Text::verbatim(earliest)),
            Problem::PastEnd(_) => text!("a run lasts at most {time}", time = Text::verbatim(MAX_TIME)),
            Problem::TooMany(_, most) => text!("at most {most} are allowed", most),
            Problem::TooLong(most) => text!("at most {most} characters are allowed", most),
            Problem::Reserved => "choose another key".into(),
            Problem::TermOrder => "terms in a log never decrease".into(),
            Problem::TermAbove => "the term of the server must be at least as high".into(),
            Problem::CommitAbove(length) => text!("the log has {length} entries", length),
            _ => return None,
        })
    }
}

/// Returns a valid example for the text of a [`Problem::Unknown`]. A kind that is missing here gets no example.
fn example(what: &str) -> Option<&'static str> {
    Some(match what {
        "statement" => "servers 3",
        "action" => "crash S1",
        "setting" => "latency",
        "bug" => "commit-old-term",
        "rule" => "up-to-date",
        "preset" => "etcd-3.6",
        "protocol" => "multi-paxos",
        "check" => "idle-term",
        "kind of message" => "append",
        "limit" => "2 crashes",
        "part of a start" => "term 2",
        _ => return None,
    })
}
