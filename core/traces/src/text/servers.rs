//! Finds the servers in a line of debug output, and among them the *subject*: the server that acts.
//!
//! A name is *numbered* (`S1`, `node 1`), *labelled* (`node=alpha`) or *hyphenated* (`kv-0`). Most numbered names
//! become `S1`, so that different spellings mean one server. The other two kinds are *free* names.
//!
//! Letters, digits and each *sign* are separate words: `S1` has two. A word is *attached* if no space precedes it.

use alloc::format;
use alloc::string::String;
use core::ops::Range;

use super::words::{LineWords, Word};

/// Words before the number of a server.
const NUMBER_LABELS: [&str; 15] = [
    "server", "node", "peer", "raft", "replica", "id", "me", "rf", "host", "instance", "member", "process", "srv",
    "svr", "machine",
];
/// Words before the name of a server, if an equals sign or a colon joins them.
const NAME_LABELS: [&str; 8] = ["server", "node", "peer", "replica", "member", "me", "srv", "svr"];
/// Words before the number of something else.
const OTHER_LABELS: [&str; 12] =
    ["term", "epoch", "index", "log", "entry", "vote", "votes", "round", "test", "step", "line", "thread"];
/// Words before a server that is not the subject.
const OBJECT_MARKERS: [&str; 14] = ["from", "to", "by", "of", "for", "with", "and", "vs", ",", "&", ">", "<", "-", "("];
pub(super) const ROLES: [&str; 3] = ["leader", "candidate", "follower"];

/// The maximum number of words between a label and its number, as in `node id=1`.
const MAX_SEPARATORS: usize = 2;

/// A server, with the range of the words that name it.
pub(super) struct NamedServer {
    pub name: String,
    start: usize,
    pub end: usize,
}

pub(super) struct Subject {
    pub name: String,
    /// The index after its name. `None` if the line does not name it.
    pub end: Option<usize>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Expected {
    AnyServer,
    /// The receiver of a vote, which can also be written as `C1` or `candidate 1`.
    Candidate,
}

/// Returns S1 for `node-1`, `server_1` and `S1`. A name that is not numbered stays as it is.
pub(super) fn usual_name(name: &str) -> String {
    let words = LineWords::of(name);
    match words.numbered_server(0, Expected::AnyServer) {
        Some(server) if server.end == words.all.len() => server.name,
        _ => name.into(),
    }
}

impl LineWords<'_> {
    /// Returns the subject of the act in this range of words. If the line names none, it is the writer's own server.
    pub(super) fn subject(&self, act: Range<usize>, own_server: Option<&str>) -> Option<Subject> {
        let named = |server: NamedServer| Some(Subject { name: server.name, end: Some(server.end) });

        if let Some(server) = self.first_server(0..act.start) {
            return if self.has_second_subject(&server, act.start) { None } else { named(server) };
        }
        if let Some(server) = (0..act.start).find_map(|index| self.number_in_brackets(index)) {
            return named(server);
        }
        if let Some(server) = self.hyphenated_server_before(act.start) {
            return if self.allows_free_names { named(server) } else { None };
        }
        if let Some(server) = self.number_before(act.start) {
            return named(server);
        }

        // `msg="became leader" node=1`. A server that ends with the act is the candidate of a vote.
        let mut later = (act.start..self.all.len()).filter_map(|index| self.server(index, Expected::AnyServer));
        match later.find(|server| server.end != act.end) {
            Some(server) => named(server),
            None => Some(Subject { name: own_server?.into(), end: None }),
        }
    }

    /// Returns true for `S1: S2 became leader`, and false for `S1 got a vote from S2 and became leader`.
    fn has_second_subject(&self, first: &NamedServer, act_start: usize) -> bool {
        let mut from = first.end;
        while let Some(other) = self.first_server(from..act_start) {
            if other.name != first.name && !self.is_at(other.start - 1, &OBJECT_MARKERS) {
                return true;
            }
            from = other.end;
        }
        false
    }

    /// Reads `[1]`.
    fn number_in_brackets(&self, start: usize) -> Option<NamedServer> {
        let number = self.get(start + 1)?.small_number()?;
        let has_brackets = self.is_at(start, &["[", "(", "<", "{"]) && self.is_at(start + 2, &["]", ")", ">", "}"]);
        has_brackets.then(|| NamedServer { name: format!("S{number}"), start, end: start + 3 })
    }

    /// Reads `kv-0 becomes leader` and `[kv-0]: becomes leader`.
    fn hyphenated_server_before(&self, act_start: usize) -> Option<NamedServer> {
        let last = self.all[..act_start].iter().rposition(|word| !word.is(&["]", ":", ")", "|"]))?;
        // This is the first word of the name, or the bracket before it.
        let first = self.all[..=last].iter().rposition(|word| !word.is_attached || word.is(&["[", "("]))?;
        (first..=first + 1).filter_map(|start| self.hyphenated_server(start)).find(|server| server.end == last + 1)
    }

    /// Reads `1 becomes leader`.
    fn number_before(&self, act_start: usize) -> Option<NamedServer> {
        let start = act_start.checked_sub(1)?;
        let number = self.get(start).filter(|word| !word.is_attached)?.small_number()?;
        Some(NamedServer { name: format!("S{number}"), start, end: act_start })
    }

    pub(super) fn first_server(&self, mut starts: Range<usize>) -> Option<NamedServer> {
        starts.find_map(|start| self.server(start, Expected::AnyServer))
    }

    /// Reads a labelled or a numbered name.
    pub(super) fn server(&self, start: usize, expected: Expected) -> Option<NamedServer> {
        let labelled = if self.allows_free_names { self.labelled_server(start, expected) } else { None };
        labelled.or_else(|| self.numbered_server(start, expected))
    }

    /// Reads `S1`, `n_1`, `node id=1` and `Leader[1]`.
    fn numbered_server(&self, start: usize, expected: Expected) -> Option<NamedServer> {
        let label = self.get(start)?;
        let is_candidate = expected == Expected::Candidate;
        let is_letter = label.is(&["s", "n", "r", "p"]) || (is_candidate && label.is(&["c"]));
        let is_role = label.is(&ROLES) && (is_candidate || self.is_at(start + 1, &["[", "(", "{", "#", ")"]));

        let index = if is_letter {
            self.skip_separators_after_letter(start)?
        } else if is_role || label.is(&NUMBER_LABELS) {
            self.skip_separators_after_word(start)
        } else {
            return None;
        };
        // `S3.5` is no server, because the digits of a decimal, a time or an address do not count as numbers.
        let number = self.get(index)?.small_number()?;

        let prefix = if label.is(&["s", "n"]) { label.text } else { "S" };
        Some(NamedServer { name: format!("{prefix}{number}"), start, end: index + 1 })
    }

    /// Returns the index at which the number must be. A single letter is a label only without spaces after it.
    fn skip_separators_after_letter(&self, label: usize) -> Option<usize> {
        let is_separator = |word: &&Word| word.is_attached && word.is(&["#", "[", "_", "-"]);
        let index = label + 1 + self.all[label + 1..].iter().take(MAX_SEPARATORS).take_while(is_separator).count();
        self.get(index)?.is_attached.then_some(index)
    }

    /// Returns the index at which the number must be. Some signs end a name, as in `raft.go:123`.
    fn skip_separators_after_word(&self, label: usize) -> usize {
        let is_separator =
            |word: &&Word| (word.is_sign() || word.is(&["id"])) && !word.is(&[".", "/", ",", ";", ">", "<"]);
        label + 1 + self.all[label + 1..].iter().take(MAX_SEPARATORS).take_while(is_separator).count()
    }

    /// Reads `node=alpha`, `node_id:10.0.0.1` and `candidate="kv-0"`.
    fn labelled_server(&self, start: usize, expected: Expected) -> Option<NamedServer> {
        let label = self.get(start)?;
        let is_label = label.is(&NAME_LABELS) || (expected == Expected::Candidate && label.is(&["candidate"]));
        if !is_label {
            return None;
        }

        let extends_label = |word: &&Word| word.is_attached && word.is(&["_", "-", "id", "name"]);
        let label_end = start + 1 + self.all[start + 1..].iter().take_while(extends_label).count();
        let [sign, value, ..] = &self.all[label_end..] else { return None };
        if !sign.is_attached || !sign.is(&["=", ":"]) || !value.is_attached {
            return None;
        }

        // The name can span several words, so it is cut from the line. Its range has one more byte, for a quote.
        let name = leading_name(&self.line[value.offset..])?;
        let end_offset = value.offset + name.len() + 1;
        let end = self.all.partition_point(|word| word.offset < end_offset);
        Some(NamedServer { name: usual_name(name), start, end })
    }

    /// Reads `kv-0` and `node_a`, and not `term-5`.
    pub(super) fn hyphenated_server(&self, start: usize) -> Option<NamedServer> {
        let extends_name = |word: &&Word| word.is_attached && (!word.is_sign() || word.is(&["-", "_"]));
        let end = start + 1 + self.all.get(start + 1..)?.iter().take_while(extends_name).count();
        let [first, .., hyphen, last] = &self.all[start..end] else { return None };

        let has_stem = first.text.len() > 1 && !first.is_sign() && first.number().is_none() && !first.is(&OTHER_LABELS);
        let has_suffix = last.number().is_some() || (first.is(&NUMBER_LABELS) && last.text.len() == 1);
        let name = &self.line[first.offset..last.offset + last.text.len()];
        (has_stem && hyphen.is(&["-", "_"]) && has_suffix).then(|| NamedServer { name: name.into(), start, end })
    }
}

/// Returns the value at the start of `text` without its quotes, if it is a name or an IPv4 address.
fn leading_name(text: &str) -> Option<&str> {
    let ends_value = |c: char| c.is_whitespace() || ",;\"'])}|".contains(c);
    let name = text.trim_start_matches(['"', '\'']).split(ends_value).next()?;

    let mut keywords = ROLES.iter().chain(&["true", "false", "none", "null", "nil"]);
    let is_keyword = keywords.any(|keyword| name.eq_ignore_ascii_case(keyword));
    let is_address = name.matches('.').count() == 3;
    ((name.contains(char::is_alphabetic) || is_address) && !is_keyword).then_some(name)
}
