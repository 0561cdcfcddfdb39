//! Logs of real servers. etcd's raft library writes `8e9e05c52164694d became leader at term 2` as text, or in the field
//! `msg` of a JSON object. Other structured logs have a message with additional fields.

use alloc::format;
use alloc::string::String;

use raft_core::Term;
use raft_sim_scenario::value::Value;

use super::tidy::leading_digits;
use super::{Basis, Event, LogReader};

/// The fields of a structured line that are not appended to its message.
const SKIPPED_FIELDS: [&str; 9] =
    ["msg", "message", "@message", "ts", "time", "level", "caller", "timestamp", "@timestamp"];
const MAX_FIELD_BYTES: usize = 39;

/// Returns the message of a structured log line with its plain fields: `became leader node=1 term=3`.
pub(crate) fn sentence(value: &Value<'_>) -> Option<String> {
    let Value::Map(fields) = value else { return None };
    let message = value.any(&["msg", "message"])?.text()?;

    let mut out = String::from(&*message);
    for (name, value) in fields {
        if !SKIPPED_FIELDS.iter().any(|other| name.eq_ignore_ascii_case(other))
            && let Some(value) = value.text().filter(|value| value.len() <= MAX_FIELD_BYTES)
        {
            out.push_str(&format!(" {name}={value}"));
        }
    }
    Some(out)
}

/// Returns true for a line of etcd that does not come from its raft library.
pub(crate) fn is_of_server(line: &str) -> bool {
    ["local-member-id", "etcdserver: ", "etcdserver/membership: ", "] received MsgTimeoutNow "]
        .iter()
        .any(|sign| line.contains(sign))
}

/// Reads a message of etcd or its raft library. Returns true if it contains a fact.
/// Example: `a1 became follower at term 58`.
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    // `"msg":"published local member …","local-member-id":"8e9e…","local-member-attributes":"{Name:s1 …"`
    if let (Some(id), Some(name)) =
        (field(line, "local-member-id\":\""), field(line, "local-member-attributes\":\"{Name:"))
    {
        reader.names.rename(id, name);
        return false;
    }

    // `etcdserver: published {Name:s1 ClientURLs:[…]} to cluster …`
    if let Some(name) = field(line, "etcdserver: published {Name:")
        && let Some(writer) = reader.writers.get_mut(reader.writer)
    {
        writer.published_name = Some(name.into());
        return false;
    }

    let restarted = if line.starts_with("restarting local member") { field(line, "local-member-id=") } else { None };
    if let Some(id) = restarted.or_else(|| field(line, "etcdserver: restarting member ")) {
        return reader.try_record_unsynced(id, Event::Restart);
    }

    // `a1 [term: 40] received a MsgAppResp message with higher term from b2 [term: 42]`
    if line.contains(" message with higher term from ")
        && let Some((before, after)) = line.split_once(" [term: ")
    {
        let server = before.rsplit([' ', '"']).next().map(String::from);
        reader.server_log.left_term = server.zip(leading_digits(after).parse().ok().map(Term));
    }

    let Some(message) = LibraryMessage::of(line) else { return false };
    message.read(reader)
}

/// A message of the raft library: `SERVER VERB … at term 2`. A logger can put any words before it.
///
/// Its `read` methods return true if they have recorded a fact.
struct LibraryMessage<'a> {
    /// The line up to the end of the term.
    text: &'a str,
    term: Option<Term>,
    /// The server in a line of TiKV, which names it in a field and not before the verb.
    replica: Option<&'a str>,
}

impl<'a> LibraryMessage<'a> {
    fn of(line: &'a str) -> Option<LibraryMessage<'a>> {
        let after_label = match line.rsplit_once(" at term ") {
            Some((_, rest)) => rest,
            None if line.contains("newRaft ") => "",
            None => return None,
        };
        let digits = leading_digits(after_label);
        let text = if digits.is_empty() { line } else { &line[..line.len() - after_label.len() + digits.len()] };
        Some(LibraryMessage { text, term: digits.parse().ok().map(Term), replica: field(line, "[raft_id=") })
    }

    fn words(&self) -> impl DoubleEndedIterator<Item = &'a str> {
        self.text.split_whitespace().map(|word| word.trim_start_matches(['[', '"']))
    }

    /// Looks for the first known verb.
    fn read(&self, reader: &mut LogReader) -> bool {
        let mut words = self.words();
        // The previous word, if it is the id of a server.
        let mut subject = None;
        while let Some(word) = words.next() {
            if word == "became" {
                subject = subject.or(self.replica);
            }

            // The guards consume the word after `is` and `received`, even if they fail.
            return match (subject, word) {
                (Some(server), "became") => self.read_role(server, words.next(), reader),
                (_, "cast") => matches!(words.next(), Some("MsgVote" | "vote")) && self.read_vote(words, reader),
                (_, "voted") => self.read_vote(words, reader),
                (Some(server), "elected") => self.read_leader(server, reader),
                (Some(server), "lost") => {
                    words.next() == Some("leader") && self.read_former_leader(server, words.next(), reader)
                }
                // `raft.node: 8e9e… changed leader from 91bc… to fd42… at term 3`
                (Some(server), "changed") => {
                    self.read_former_leader(server, words.nth(2), reader);
                    self.read_leader(server, reader)
                }
                // `8e9e… is starting a new election at term 1` names the term before the election.
                (Some(server), "is") if words.next() == Some("starting") => {
                    self.term.is_some_and(|term| reader.try_record_unsynced(server, Event::Campaigns(term.next())))
                }
                (Some(server), "received") if matches!(words.next(), Some("MsgVoteResp" | "vote")) => {
                    // The voter follows the word `from`.
                    self.read_vote_reply(server, words.nth(1), reader)
                }
                // `newRaft 8e9e… [peers: [], term: 2, commit: 4, …]`
                (_, "newRaft") => {
                    words.next().is_some_and(|id| is_id(id) && reader.try_record_unsynced(id, Event::Restart))
                }
                _ => {
                    subject = is_id(word).then_some(word);
                    continue;
                }
            };
        }
        false
    }

    /// Reads `8e9e… became leader at term 2`.
    fn read_role(&self, server: &str, role: Option<&str>, reader: &mut LogReader) -> bool {
        let (Some(role), Some(term)) = (role, self.term) else { return false };
        match role {
            "leader" => reader.try_record_unsynced(server, Event::Leads(Some(term))),
            "follower" => {
                reader.try_record_unsynced(server, Event::Term(term))
                    && reader.try_record_unsynced(server, Event::Follows)
            }
            "candidate" => reader.try_record_vote(server, term, server, Basis::Unsynced),
            // The server is still in the previous term.
            "pre-candidate" => reader.try_record_unsynced(server, Event::Campaigns(term.next())),
            _ => false,
        }
    }

    /// Reads `8e9e… [logterm: 1, index: 3, vote: 0] cast MsgVote for 91bc… at term 2`. `rest` starts at `for`.
    fn read_vote(&self, mut rest: impl Iterator<Item = &'a str>, reader: &mut LogReader) -> bool {
        let candidate = rest.find(|word| *word != "for");
        let voter = self.words().take_while(|word| !word.starts_with("logterm")).last();
        let (Some(voter), Some(candidate), Some(term)) = (voter, candidate, self.term) else { return false };
        is_id(voter) && is_id(candidate) && reader.try_record_vote(voter, term, candidate, Basis::Unsynced)
    }

    /// Reads `raft.node: 8e9e… elected leader 91bc… at term 2`: the server has received a message from that leader.
    fn read_leader(&self, server: &str, reader: &mut LogReader) -> bool {
        // The last three words are `at term 2`.
        let leader = self.words().rev().nth(3).filter(|leader| is_id(leader));
        let (Some(leader), Some(term)) = (leader, self.term) else { return false };
        reader.join_peers(server, leader);
        reader.try_record(leader, Event::Leads(Some(term)), Basis::Sent)
    }

    /// Reads `raft.node: 8e9e… lost leader 91bc… at term 3`. This may be all that an excerpt says of that leader.
    fn read_former_leader(&self, server: &str, leader: Option<&str>, reader: &mut LogReader) -> bool {
        let Some(leader) = leader.filter(|leader| is_id(leader)) else { return false };
        let Some(until) = self.term else { return false };
        let term = reader.server_log.left_term.take().filter(|(name, _)| name == server).map(|(_, term)| term);
        let basis = if leader == server { Basis::Unsynced } else { Basis::Sent };
        reader.try_record(leader, Event::Led { term, until }, basis)
    }

    /// Reads `91bc… received MsgVoteResp from 8e9e… at term 2`.
    fn read_vote_reply(&self, candidate: &str, voter: Option<&str>, reader: &mut LogReader) -> bool {
        let Some(candidate_id) = reader.server(candidate) else { return false };
        let (Some(voter), Some(term)) = (voter, self.term) else { return false };
        is_id(voter) && voter != candidate && reader.try_record(voter, Event::Vote(term, candidate_id), Basis::Sent)
    }
}

/// Returns the word after a label.
fn field<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(label)?;
    rest.split([' ', ']', ',', '"']).next().filter(|word| !word.is_empty())
}

/// Returns true for `8e9e05c52164694d`, and for `1` in the examples of the library.
fn is_id(word: &str) -> bool {
    !word.is_empty() && word.len() <= 16 && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}
