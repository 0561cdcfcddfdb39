//! Debug output of student implementations: `008256 VOTE S3 Granting Vote to S1 at T1`, `[node 2|term 4] becomes
//! leader`.
//!
//! Each program uses its own words. A line counts only if it clearly names the server, the event and the term.
//! Rejections, requests, received replies and plans do not count. Such a line can be late, so the order of the lines
//! proves nothing.
//!
//! [`words`] splits a line. The other modules find its *act* (a vote, a new role or a restart), its *subject* (the
//! server that acts) and its term, or else a printed message.

mod words;
mod acts;
mod servers;
mod terms;
mod messages;

use alloc::collections::BTreeMap;
use alloc::string::String;

use raft_core::Term;

use super::{Basis, Event, LogReader};
use acts::{Act, ActKind};
use servers::{Subject, usual_name};
use words::LineWords;

/// The number of bytes of a line that are read.
const MAX_LINE_BYTES: usize = 4_000;
/// The number of facts in which to look for the term of a leader whose line has none.
const RECENT_FACTS: usize = 1_000;

/// The state of the reader for debug output.
#[derive(Default)]
pub(crate) struct TextState {
    pub without_server: IncompleteLines,
    pub without_term: IncompleteLines,
    /// The words in brackets before the server, on the lines about a leader.
    pub labels: BTreeMap<u64, String>,
}

/// Lines with an act that cannot be checked. The report tells the author of the program what to print, so the lines of
/// real servers are not counted.
#[derive(Default)]
pub(crate) struct IncompleteLines {
    pub count: u64,
    pub first: u64,
}

impl IncompleteLines {
    fn add(&mut self, line: u64) {
        if self.count == 0 {
            self.first = line;
        }
        self.count += 1;
    }
}

/// Returns true if a line can contain a fact in text. Most lines of a log are about other things.
///
/// This filter also runs before the readers of etcd, hashicorp/raft and NATS, so it must know their words.
pub(crate) fn may_have_fact(line: &str) -> bool {
    let bytes = line.as_bytes();
    let starts = |at: usize, word: &&str| {
        bytes.get(at..at + word.len()).is_some_and(|part| part.eq_ignore_ascii_case(word.as_bytes()))
    };

    bytes.iter().enumerate().any(|(at, byte)| {
        let words: &[&str] = match byte.to_ascii_lowercase() {
            b'v' => &["vot"],
            b'l' => &["lead", "local-member-id"],
            b'e' => &["elect"],
            b'c' => &["candid", "crash"],
            b'f' => &["follow"],
            b's' => &["step", "suffrage", "server is ready"],
            b'r' => &["restart"],
            b'n' => &["newraft", "name:", "node:"],
            b'h' => &["higher term"],
            // The first byte of both words in UTF-8.
            0xe6 => &["成为", "投票"],
            _ => &[],
        };
        words.iter().any(|word| starts(at, word))
    })
}

/// Reads a line. Returns true if it contains a fact.
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    let end = (0..=MAX_LINE_BYTES.min(line.len())).rev().find(|end| line.is_char_boundary(*end)).unwrap_or(0);
    let mut words = LineWords::of(&line[..end]);
    // Real servers also write `peer=alpha` about other servers.
    words.allows_free_names = !reader.server_log.is_server;

    if let Some(vote) = words.granted_vote_reply() {
        return reader.try_record_vote(&vote.voter, vote.term, &vote.candidate, Basis::Sent);
    }
    if let Some((term, leader)) = words.append_entries_request() {
        return reader.try_record(&leader, Event::Leads(Some(term)), Basis::Sent);
    }

    // The Raft events of a real server have their own readers, so its other lines count only if they name a server.
    let own_server = if reader.server_log.is_server { None } else { reader.own_server().map(String::from) };
    let own_server = own_server.as_deref();
    // If all servers are in term 0 again, `clusters` can find a new cluster here.
    if words.is_follower_in_term_zero() {
        record_mention(&words, Term(0), own_server, reader);
    }

    let Some(act) = words.act() else {
        if let Some(term) = words.term() {
            record_mention(&words, term, own_server, reader);
        }
        return false;
    };
    let Some(subject) = words.subject(act.start..act.end, own_server) else {
        if !reader.server_log.is_server {
            reader.text.without_server.add(reader.line_number);
        }
        return false;
    };
    record_act(&words, act, &subject, reader)
}

/// Records a term that the line only mentions. A later act of the server in a lower term is then doubtful.
fn record_mention(words: &LineWords, term: Term, own_server: Option<&str>, reader: &mut LogReader) {
    // Without an act, the subject can be anywhere before the end of the line.
    let end = words.all.len();
    if let Some(subject) = words.subject(end..end, own_server) {
        reader.try_record(&subject.name, Event::Mentions(term), Basis::Printed);
    }
}

/// Returns true if it has recorded a fact.
fn record_act(words: &LineWords, act: Act, subject: &Subject, reader: &mut LogReader) -> bool {
    let name = &subject.name;
    // The basis says how reliable the fact is. `Implied` and `Guessed` make a vote or a leader doubtful.
    let mut basis = if subject.end.is_some() { Basis::Printed } else { Basis::Unnamed };
    if basis == Basis::Unnamed && usual_name(name) != *name {
        // Other lines name the server of `node-1.log` as S1.
        reader.names.rename(&usual_name(name), name);
    }
    if act.kind == ActKind::Restart {
        return reader.try_record(name, Event::Restart, basis);
    }

    let labelled_term = words.term();
    let Some(term) = labelled_term.or_else(|| words.guess_term(subject, &act)) else {
        return record_without_term(&act, name, reader);
    };
    if act.is_implied {
        basis = Basis::Implied;
    } else if labelled_term.is_none() {
        basis = Basis::Guessed;
    }

    match act.kind {
        ActKind::Votes(candidate) => reader.try_record_vote(name, term, candidate.as_ref().unwrap_or(name), basis),
        ActKind::Leads => reader.try_record(name, Event::Leads(Some(term)), basis),
        ActKind::OtherRole => reader.try_record(name, Event::Term(term), basis),
        ActKind::Restart => false,
    }
}

/// Records a new leader, whose term is that of its earlier lines. Returns false for other acts, which need a term.
fn record_without_term(act: &Act, name: &str, reader: &mut LogReader) -> bool {
    if !reader.server_log.is_server {
        reader.text.without_term.add(reader.line_number);
    }
    if act.kind != ActKind::Leads {
        return false;
    }

    let server = reader.server(name);
    let mut recent = reader.facts.iter().rev().take(RECENT_FACTS);
    let has_term = recent.any(|fact| Some(fact.server) == server && fact.term() > Term(0));
    has_term && reader.try_record(name, Event::Leads(None), Basis::Implied)
}

/// Returns true if a line has the format of the labs of MIT 6.5840: the time, a topic of four letters, the server.
/// Example: `000009 VOTE S3 Granting Vote to S1 at T1`.
pub(crate) fn is_dslog(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let (Some(time), Some(topic)) = (words.next(), words.next()) else { return false };
    let is_topic = topic.len() == 4 && topic.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
    is_topic && time.bytes().all(|byte| byte.is_ascii_digit())
}
