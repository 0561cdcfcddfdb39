//! The words in the picture.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Entry, Index, Membership, Payload, ServerId, Tally, Term};
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::{Operation, Outcome, Request};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

pub use crate::basic_text::caption_under;
pub(crate) use crate::basic_text::{NO_OP, entry, only_announces_change, term, vote};
pub use crate::basic_text::{caption, grouped, payload, role};
use crate::moment::{ClientState, Counted, RaftPart, ShownParts, Standing, Wait, request_of};
use crate::wording::Wording;

pub(crate) const COMMITTED: &str = "committed";
pub(crate) const NOT_KNOWN_TO_ALL: &str = "committed, not yet known to all";
pub(crate) const EMPTY_LOG: &str = "log: empty";
pub(crate) const OPEN_LINKS: &str = "only these links work";
pub(crate) const NO_LOG: &str = "log: not reported";
pub(crate) const SNAPSHOT: &str = "snapshot";
pub(crate) const REPLACED: &str = "replaced";
pub(crate) const HEARTBEAT: &str = "heartbeat";

// The sets of voters in joint consensus.
pub(crate) const OLD: &str = "old";
pub(crate) const NEW: &str = "new";

// A server or a link that is slower than the others.
pub(crate) const SLOW_DISK: &str = "slow disk";
pub(crate) const SLOW_LINK: &str = "slow link";

// A disk.
pub(crate) const DISK: &str = "its disk";
pub(crate) const WRITING: &str = "still writing";
pub(crate) const EMPTY_DISK: &str = "no value";
pub(crate) const DESTROYED: &str = "destroyed";

// The key.
pub(crate) const STORED: &str = "stored";
pub(crate) const UNSAVED: &str = "not on disk yet";
pub(crate) const NUMBER_IS_TERM: &str = "the number in an entry is its term";
pub(crate) const REPLY: &str = "reply";
pub(crate) const TIMER: &str = "election timer";
pub(crate) const STREAM: &str = "open stream";

/// Returns the meaning of a filled entry.
pub(crate) fn known(parts: ShownParts) -> Wording {
    match parts.has(RaftPart::Commits) {
        true => Wording { long: "this server knows it is committed".into(), short: "known as committed".into() },
        false => Wording { long: "this server counts it as saved".into(), short: "counted as saved".into() },
    }
}

/// Returns the words for a server's place in a configuration, unless it is an ordinary voter (§6).
pub fn seat(id: ServerId, members: &Membership) -> Option<&'static str> {
    match (members.voters.contains(&id), members.outgoing.contains(&id)) {
        (true, true) => Some("old + new"),
        (true, false) if members.is_joint() => Some(NEW),
        (true, false) => None,
        (false, true) => Some(OLD),
        // `parts/server_words.rs` recognises a server without a vote by these two words.
        (false, false) if members.listens(id) => Some("learner"),
        (false, false) => Some("outside"),
    }
}

/// Returns a term beside other content, where a bare number would look like a part of that.
pub(crate) fn short_term(term: Term) -> Text {
    text!("t{term}", term)
}

/// Returns the speed of a clock such as `x0.4`.
pub(crate) fn clock_speed(pace: &str) -> Wording {
    let percent = raft_sim_scenario::clock::Pace::parse(pace).map(|pace| format!("{}%", pace.as_percent()));
    let percent = Text::verbatim(percent.as_deref().unwrap_or(pace));
    Wording { long: text!("{percent} speed", percent = &percent), short: percent }
}

/// Returns the value of a key, as a server or client shows it.
pub fn value(key: &str, value: Option<&str>) -> Text {
    match value {
        Some(value) => Text::verbatim([key, "=", value].concat()),
        None => text!("no {key}", key = Text::verbatim(key)),
    }
}

/// Returns the short forms of an entry's [`caption`], the best one first.
pub(crate) fn short_entry(entry: &Entry) -> Vec<Text> {
    match &entry.payload {
        Payload::Noop if entry.term == Term(0) => Vec::new(),
        // Its translation can be wider.
        Payload::Noop => [Text::verbatim(NO_OP)].into(),
        Payload::Membership(_) => Vec::new(),
        Payload::Command(command) => {
            Request::decode(command).and_then(|request| short_operation(&request.operation)).into_iter().collect()
        }
    }
}

/// Returns the name of a configuration in a log or on a message. Only that of a promotion depends on the width.
pub(crate) fn configuration(old: Option<&Membership>, new: &Membership) -> Wording {
    if new.is_joint() {
        return Wording::same(text!("joint"));
    }

    old.filter(|old| !old.is_joint())
        .and_then(|old| single_change(old, new))
        .unwrap_or_else(|| Wording::same(text!("config")))
}

/// Returns the name of a configuration that adds, promotes or removes a single server.
fn single_change(old: &Membership, new: &Membership) -> Option<Wording> {
    let mut changed = [old.all(), new.all()].concat();
    changed.retain(|id| seat(*id, old) != seat(*id, new));
    changed.dedup();

    match changed[..] {
        [server] if !new.contains(server) => Some(Wording::same(text!("−{server}", server))),
        [server] if !old.contains(server) => Some(Wording::same(text!("+{server}", server))),
        // The entry that added the learner says "+S4" already.
        [server] if new.votes(server) => {
            Some(Wording { long: text!("{server} votes", server), short: text!("↑{server}", server) })
        }
        _ => None,
    }
}

pub(crate) fn short_operation(operation: &Operation) -> Option<Text> {
    let key: &str = operation.key();
    let verb = match operation {
        Operation::Get { .. } => "get",
        Operation::Cas { .. } => "cas",
        Operation::Delete { .. } => "del",
        Operation::Expire { .. } => "exp",
        Operation::Append { value, .. } => return Some(Text::verbatim(format!("{key}+{value}"))),
        Operation::Set { .. } | Operation::SetWith { .. } | Operation::Lock { .. } => return None,
    };
    Some(Text::verbatim([verb, " ", key].concat()))
}

/// Guesses short forms for a value from the log file of another implementation, which exists only as text.
pub(crate) fn short_logged_value(logged: &str) -> Vec<Text> {
    // For example, "append x 7" has all three parts, and "read x" has no value.
    let (verb, rest) = logged.split_once(' ').unwrap_or((logged, ""));
    let (key, value) = rest.split_once(' ').unwrap_or((rest, ""));

    let short = match (verb, key) {
        (NO_OP, _) => Text::verbatim(NO_OP),
        ("old", "+") => text!("joint"),
        ("append", _) => Text::verbatim([key, "+", value].concat()),
        ("read", _) => Text::verbatim(["get ", key].concat()),
        ("cas" | "delete" | "expire", _) => Text::verbatim([&verb[..3], " ", key].concat()),
        (_, "voter" | "voters") if verb.parse::<usize>().is_ok() => text!("config"),
        _ => return Vec::new(),
    };
    [short].into()
}

/// Returns an index where `entry 3` has no room. A bare 3 would read as a value, and `#3` is a client's request.
pub(crate) fn short_index(index: u64) -> Text {
    Text::verbatim(format!("[{index}]"))
}

/// Returns the number of messages that share a token. A bare `×2` would read as a value such as `x=2`.
pub(crate) fn times(count: usize) -> String {
    format!("({count}×)")
}

/// Returns a range of indexes.
pub(crate) fn range(first: u64, last: u64) -> String {
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}

pub(crate) fn entries(first: u64, last: u64) -> Text {
    if first == last {
        return entry(first);
    }
    text!("entries {range}", range = Text::verbatim(range(first, last)))
}

pub(crate) fn snapshot(last: Index) -> Text {
    text!("snapshot 1–{last}", last)
}

/// Returns a size of at least 1,000 bytes in the units of the scenario language.
pub(crate) fn size(bytes: usize) -> String {
    if bytes < 10_000_000 { format!("{} KB", bytes / 1_000) } else { format!("{} MB", bytes / 1_000_000) }
}

/// Returns the words for the end of a log that no column shows.
pub fn ends_at(last: u64) -> Text {
    text!("ends at {last}", last)
}

/// Returns the words under the first of some removed entries. They name their unit, because the entry can be "+S4".
pub(crate) fn replaced(count: u64) -> Text {
    match count {
        ..=1 => REPLACED.into(),
        2 => text!("+1 entry"),
        _ => text!("+{n} entries", n = count - 1),
    }
}

pub(crate) fn tally(tally: Tally) -> Text {
    text!("{have} of {all}", have = tally.have, all = tally.of)
}

/// The word for those whom an island counts.
#[derive(Clone, Copy)]
pub(crate) enum CountNoun {
    /// Each server in the picture has a vote.
    Servers,
    /// Some server has none, and is not counted.
    Voters,
}

/// Returns the size of a group of a partition, and whether it can decide.
pub(crate) fn majority(count: Counted, noun: Option<CountNoun>) -> Wording {
    let new = tally(count.voters);
    let have = match count.old {
        Some(old) => text!("{old} old, {new} new", old = tally(old), new),
        None => new,
    };

    let long = match (noun, count.agreed) {
        (None, true) => text!("{have} · a majority", have),
        (None, false) => text!("{have} · no majority", have),
        (Some(CountNoun::Servers), true) => text!("group: {have} · a majority", have),
        (Some(CountNoun::Servers), false) => text!("group: {have} · no majority", have),
        (Some(CountNoun::Voters), true) => text!("{have} voters · a majority", have),
        (Some(CountNoun::Voters), false) => text!("{have} voters · no majority", have),
    };
    let short = if count.agreed { "a majority" } else { "no majority" };
    Wording { long, short: short.into() }
}

pub(crate) fn standing(standing: Standing, copies: Counted, parts: ShownParts) -> Text {
    let missing = copies.voters.need.saturating_sub(copies.voters.have);
    match standing {
        Standing::Committed if !parts.has(RaftPart::Commits) => "saved".into(),
        Standing::Replaceable if !parts.has(RaftPart::Commits) => "on a majority".into(),
        Standing::Few if copies.old.is_some() => "needs both majorities".into(),
        Standing::Few if missing == 1 => "lacks 1 copy".into(),
        Standing::Few => text!("lacks {n} copies", n = missing),
        Standing::FewOfOldTerm => "of an old term".into(),
        Standing::InConflict => "in conflict".into(),
        Standing::Enough => "enough copies".into(),
        Standing::Replaceable => "not committed".into(),
        Standing::OnMajority => "on a majority".into(),
        Standing::Committed => COMMITTED.into(),
    }
}

pub(crate) fn lost(entry: Text, parts: ShownParts) -> Text {
    match parts.has(RaftPart::Commits) {
        true => text!("{entry} was committed, and is lost", entry),
        false => text!("{entry} was saved, and is lost", entry),
    }
}

pub(crate) fn lost_writes(count: usize, are_more: bool, parts: ShownParts) -> Text {
    let n = if are_more { Text::verbatim(alloc::format!("{count}+")) } else { count.into() };
    match parts.has(RaftPart::Commits) {
        true => text!("{n} committed writes are lost", n),
        false => text!("{n} saved writes are lost", n),
    }
}

pub(crate) fn progress(leader: ServerId, is_pipelined: bool) -> Text {
    if is_pipelined {
        text!("{leader}'s matchIndex, pipelined nextIndex", leader)
    } else {
        text!("{leader}'s matchIndex, nextIndex", leader)
    }
}

pub(crate) fn cut(from: ServerId, to: ServerId, both: bool) -> Text {
    if both { text!("{a}–{b} cut", a = from, b = to) } else { text!("cut from {from} to {to}", from, to) }
}

/// Returns the name of a kind of request, or of the request that a kind of reply answers.
pub(crate) fn request(kind: MessageKind) -> &'static str {
    match request_of(kind) {
        MessageKind::PreVote => "PreVote",
        MessageKind::Vote => "RequestVote",
        MessageKind::Append | MessageKind::Stream => "AppendEntries",
        MessageKind::Heartbeat => HEARTBEAT,
        MessageKind::Snapshot => "InstallSnapshot",
        MessageKind::ReadIndex => "ReadIndex",
        MessageKind::TimeoutNow => "TimeoutNow",
        MessageKind::StreamOpen => "open stream",
        _ => "",
    }
}

/// Returns the words for a client's operation.
pub fn operation(operation: &Operation) -> Text {
    match operation {
        Operation::Set { .. } | Operation::SetWith { .. } => text!("writes {value}", value = Text::verbatim(operation)),
        Operation::Get { key } => text!("reads {key}", key = Text::verbatim(key)),
        other => Text::verbatim(other),
    }
}

/// Returns the words for what a client has heard.
pub fn heard(client: &ClientState<'_>, parts: ShownParts) -> Text {
    let Some(operation) = client.operation else { return "no request".into() };
    let show = |found: &Option<Arc<str>>| value(operation.key(), found.as_deref());
    let names_stale_read = client.is_wronged && !client.follows_doubled_write && parts.has(RaftPart::Names);

    match client.verdict {
        None => "waiting".into(),
        Some(Verdict::Ok(Outcome::Value(read))) if names_stale_read => text!("stale: {value}", value = show(read)),
        Some(Verdict::Ok(Outcome::Value(read))) => text!("hears {value}", value = show(read)),
        Some(Verdict::Ok(Outcome::Mismatch(other))) => text!("refused: {value}", value = show(other)),
        Some(Verdict::Ok(Outcome::OldToken)) => "refused".into(),
        Some(Verdict::Ok(Outcome::Expired) | Verdict::Expired) => "expired".into(),
        Some(Verdict::Ok(_)) if client.is_wronged => "saved, but lost".into(),
        Some(Verdict::Ok(_)) if client.is_paused => "paused".into(),
        Some(Verdict::Ok(_)) => "saved".into(),
        Some(Verdict::Failed) => "failed".into(),
        Some(Verdict::Unknown) => "no answer".into(),
    }
}

/// Returns the words for a wait, the longest first. In the last ones, the hourglass stands for "waiting".
pub(crate) fn wait(wait: Wait) -> [Text; 3] {
    match wait {
        Wait::Commit => [text!("waiting for commit"), text!("awaits commit"), text!("for commit")],
        Wait::Timeout => [text!("waiting for timeout"), text!("awaits timeout"), text!("for timeout")],
        Wait::Retry => [text!("waiting to retry"), text!("awaits retry"), text!("to retry")],
        Wait::Answer => [text!("waiting for answer"), text!("awaits answer"), text!("for answer")],
    }
}

/// The meanings of the basic signs.
pub(crate) mod legend {
    pub const FOLLOWER: &str =
        "follower, with the value that it has applied: its rim is its election timer, and its colour its term";
    pub const CANDIDATE: &str = "candidate: it asks for votes";
    pub const LEADER: &str = "leader of its term";
    pub const OUTDATED_LEADER: &str = "leader of its term, while another server leads a higher term";
    pub const LEARNER: &str = "learner, or a server outside the cluster: it has no vote";
    pub const CRASHED: &str = "crashed server: its disk keeps its log";
    pub const TALLY: &str = "votes or copies, one for each voter: the stroke follows the majority";
    pub const UNSAVED: &str = "entry that is not on disk yet";
    pub const STORED: &str = "entry that is stored";
    pub const COMMITTED: &str = "entry that this server knows to be committed";
    pub const STRESSED: &str = "the full colour only draws attention: the entry is new, or the caption names it";
    pub const HEARTBEAT: &str = "heartbeat, and a reply without news";
    pub const EXCHANGE: &str = "request and reply; the heading names their exchange";
    pub const DELAYED: &str = "delayed message, which waits near its receiver";
    pub const FAULT: &str = "cut link, or the place where a message is lost";
    pub const PARTITION: &str = "partition: no message crosses this wall";
}
