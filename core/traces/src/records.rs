//! Logs of real servers. etcd's raft library writes `8e9e05c52164694d became leader at term 2` as text, or in the field
//! `msg` of a JSON object. Other structured logs have a message with additional fields.

use alloc::format;
use alloc::string::String;

use raft_core::Term;
use raft_sim_scenario::value::Value;

use super::tidy::leading_digits;
use super::{Basis, Event, LogReader};

/// Returns the message of a structured log line with its plain fields: `became leader node=1 term=3`.
pub(crate) fn sentence(value: &Value<'_>) -> Option<String> {
    let Value::Map(fields) = value else { return None };
    let message = value.any(&["msg", "message"])?.text()?;
    let mut out = String::from(&*message);
    for (name, value) in fields {
        let passed = ["msg", "message", "@message", "ts", "time", "level", "caller", "timestamp", "@timestamp"];
        if !passed.iter().any(|other| name.eq_ignore_ascii_case(other))
            && let Some(value) = value.text().filter(|value| value.len() < 40)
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
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    // `"msg":"published local member …","local-member-id":"8e9e…","local-member-attributes":"{Name:s1 …"`
    if let (Some(id), Some(name)) =
        (field(line, "local-member-id\":\""), field(line, "local-member-attributes\":\"{Name:"))
    {
        reader.names.rename(id, name);
        return false;
    }
    let restarted = field(line, "local-member-id=").filter(|_| line.starts_with("restarting local member"));
    if let Some(id) = restarted.or_else(|| field(line, "etcdserver: restarting member ")) {
        return reader.try_record_early(id, Event::Restart);
    }
    // `raft: 8e9e… became leader at term 2` has words before it.
    let Some(term) = line.rfind(" at term ").or_else(|| line.find("newRaft ")) else { return false };
    let number = line[term..].strip_prefix(" at term ").map_or("", leading_digits);
    let end = term + if number.is_empty() { line.len() - term } else { " at term ".len() + number.len() };
    let words = || line[..end].split_whitespace().map(|word| word.trim_start_matches(['[', '"']));
    let term = || number.parse().ok().map(Term);
    let mut before = "";
    let mut all = words();
    while let Some(word) = all.next() {
        match word {
            "became" if is_id(before) || peer(line).is_some() => {
                let before = if is_id(before) { before } else { peer(line).unwrap_or_default() };
                let (Some(role), Some(term)) = (all.next(), term()) else { return false };
                let event = match role {
                    "leader" => Event::Leads(Some(term)),
                    "follower" => Event::Term(term),
                    "candidate" => return reader.try_record_vote(before, term, before, Basis::Early),
                    // The server is still in the previous term.
                    "pre-candidate" => Event::Campaigns(term.next()),
                    _ => return false,
                };
                return reader.try_record_early(before, event)
                    && (role != "follower" || reader.try_record_early(before, Event::Follows));
            }
            // `8e9e… [logterm: 1, index: 3, vote: 0] cast MsgVote for 91bc… [logterm: 1, index: 3] at term 2`
            "cast" | "voted" => {
                let plain = word == "voted" || all.next().is_some_and(|kind| kind == "MsgVote" || kind == "vote");
                let to = all.find(|word| *word != "for").filter(|to| plain && is_id(to));
                let voter = words().take_while(|word| !word.starts_with("logterm")).last().filter(|voter| is_id(voter));
                let (Some(to), Some(voter), Some(term)) = (to, voter, term()) else { return false };
                return reader.try_record_vote(voter, term, to, Basis::Early);
            }
            // `raft.node: 8e9e… elected leader 91bc… at term 2`: the server received a message from that leader.
            "elected" | "changed" if is_id(before) => {
                let leader = words().rev().nth(3).filter(|leader| is_id(leader));
                let (Some(leader), Some(term)) = (leader, term()) else { return false };
                reader.join_peers(before, leader);
                return reader.try_record(leader, Event::Leads(Some(term)), Basis::Sent);
            }
            "is" if is_id(before) && all.next() == Some("starting") => {
                return term().is_some_and(|term| reader.try_record_early(before, Event::Campaigns(term.next())));
            }
            // `91bc… received MsgVoteResp from 8e9e… at term 2`
            "received" if is_id(before) && matches!(all.next(), Some("MsgVoteResp" | "vote")) => {
                let voter = all.nth(1).filter(|voter| is_id(voter) && *voter != before);
                let (Some(voter), Some(term), Some(to)) = (voter, term(), reader.server(before)) else { return false };
                return reader.try_record(voter, Event::Vote(term, to), Basis::Sent);
            }
            // `newRaft 8e9e… [peers: [], term: 2, commit: 4, …]`
            "newRaft" => return all.next().is_some_and(|id| is_id(id) && reader.try_record_early(id, Event::Restart)),
            _ => before = word,
        }
    }
    false
}

/// Returns the server of a line that names its replica in a region of TiKV.
fn peer(line: &str) -> Option<&str> {
    field(line, "[raft_id=")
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
