//! Logs from text: `S1: 1 1 2`, and the current term and commit index in the words of a `start` line.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use raft_core::compact;
use raft_core::{Index, Position, ServerId, Term};
use raft_sim_scenario::{MAX_SERVER_NUMBER, units};

use super::{Logs, MOST_ENTRIES, MOST_SERVERS, MOST_TERMS, ServerLog};

/// A mistake in the text of a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReadError {
    /// The number of the log, from 0.
    pub place: usize,
    /// The wrong word. Empty if there is none.
    pub word: String,
    /// The problem and the right form.
    pub text: String,
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "log {}: {}", self.place + 1, self.text)
    }
}

impl core::error::Error for ReadError {}

impl Logs {
    /// Reads one text for each server. A text without a name belongs to the server with its number.
    pub fn read<'a>(texts: impl IntoIterator<Item = &'a str>) -> Result<Logs, ReadError> {
        let mut servers: Vec<ServerLog> = Vec::new();
        for (place, text) in texts.into_iter().enumerate() {
            let error = |(word, text): (&str, String)| ReadError { place, word: word.to_string(), text };
            let log = server_log(text, place).map_err(error)?;
            if servers.iter().any(|other| other.server == log.server) {
                let name = log.server;
                return Err(error((&name.to_string(), format!("{name} has two logs: give each server one log"))));
            }
            if servers.len() == MOST_SERVERS {
                return Err(error(("", format!("at most {MOST_SERVERS} servers are possible"))));
            }
            servers.push(log);
        }
        let has_voted = |log: &ServerLog| log.vote.is_some_and(|vote| servers.iter().all(|other| other.server != vote));
        if let Some(place) = servers.iter().position(has_voted) {
            let (server, vote) = (servers[place].server, servers[place].vote.unwrap_or(ServerId(0)));
            let text = format!("{server} cannot vote for {vote}: {vote} has no log here");
            return Err(ReadError { place, word: vote.to_string(), text });
        }
        compact::sort_by_key(&mut servers, |log| log.server);
        Ok(Logs { servers, ..Logs::default() })
    }

    /// Reads an entry that a client knows to be committed, in the form `INDEX@TERM`.
    pub fn read_entry(&self, text: &str) -> Result<Position, String> {
        let number = |part: &str| part.parse::<u64>().ok();
        let entry = text.split_once('@').and_then(|(index, term)| Some((number(index)?, number(term)?)));
        let Some((index, term)) = entry else {
            return Err(format!("\"{text}\" is not an entry: write its index and its term, such as 2@1"));
        };
        let entry = Position { term: Term(term), index: Index(index) };
        match index > 0 && self.servers.iter().any(|server| super::has(&server.log, entry)) {
            true => Ok(entry),
            false => Err(format!("no log has entry {index} of term {term}")),
        }
    }
}

/// The start of a link that opens logs.
const LINK: &str = "#logs=";
/// The end of a link to a cluster whose new leaders append an empty entry.
const NO_OP: &str = "&no-op";

impl Logs {
    /// Returns the link that opens the terms of these logs in the playground, such as `#logs=1.1.2_1.1.3_0`.
    pub fn link(&self) -> String {
        let row = |row: &ServerLog| match row.log.is_empty() {
            true => "0".into(),
            false => row.log.iter().map(Term::to_string).collect::<Vec<_>>().join("."),
        };
        let rows: Vec<String> = self.servers.iter().map(row).collect();
        [LINK, &rows.join("_"), if self.no_op { NO_OP } else { "" }].concat()
    }

    /// Returns the logs of a link. Returns `None` for any other text.
    pub fn from_link(link: &str) -> Option<Logs> {
        let (_, given) = link.trim().split_once(LINK)?;
        let (rows, no_op) = given.strip_suffix(NO_OP).map_or((given, false), |rows| (rows, true));
        let rows: Vec<String> =
            rows.split('_').map(|row| if row == "0" { "".into() } else { row.replace('.', " ") }).collect();
        Some(Logs::read(rows.iter().map(String::as_str)).ok()?.with_no_op(no_op))
    }
}

type Mistake<'a> = (&'a str, String);

fn server_log(text: &str, place: usize) -> Result<ServerLog, Mistake<'_>> {
    let (name, rest) = text.split_once([':', '=']).unwrap_or(("", text));
    let server = match name.trim() {
        "" => ServerId(place as u32 + 1),
        name => server_id(name)
            .ok_or_else(|| (name, format!("\"{name}\" is not the name of a server: write \"S1: 1 1 2\"")))?,
    };
    let mut known = ServerLog { server, log: Vec::new(), term: None, vote: None, commit: Index(0) };
    let mut words = rest.split([' ', ',', '\t']).filter(|word| !word.is_empty());
    while let Some(word) = words.next() {
        match word {
            "none" | "-" => {}
            "term" => known.term = Some(Term(value(word, words.next())?)),
            "vote" => {
                let vote = words.next().unwrap_or_default();
                let wrong = || (vote, format!("\"{vote}\" is not a server: write \"term 3 vote S2\""));
                known.vote = Some(server_id(vote).ok_or_else(wrong)?);
            }
            "commit" => known.commit = Index(value(word, words.next())?),
            _ if known.log.len() == MOST_ENTRIES => {
                return Err((word, format!("{server} has more than {MOST_ENTRIES} entries")));
            }
            _ => known.log.push(Term(number(word).filter(|term| *term > 0).ok_or_else(|| {
                (word, format!("\"{word}\" is not a term from 1 to {MOST_TERMS}: write \"{server}: 1 1 2\""))
            })?)),
        }
    }
    if known.vote.is_some() && known.term.is_none() {
        return Err(("vote", "a vote needs its term: write \"term 3 vote S2\"".into()));
    }
    if known.commit.0 > known.log.len() as u64 {
        let (commit, count) = (known.commit, known.log.len());
        return Err(("commit", format!("the commit index of {server} is {commit}, and its log has {count} entries")));
    }
    Ok(known)
}

fn server_id(name: &str) -> Option<ServerId> {
    units::named(name, 'S').or(units::named(name, 's')).filter(|number| *number <= MAX_SERVER_NUMBER).map(ServerId)
}

fn number(word: &str) -> Option<u64> {
    units::number(word).filter(|number| *number <= MOST_TERMS)
}

fn value<'a>(name: &'a str, word: Option<&'a str>) -> Result<u64, Mistake<'a>> {
    word.and_then(number)
        .ok_or_else(|| (word.unwrap_or(name), format!("\"{name}\" needs a number: write \"{name} 2\"")))
}
