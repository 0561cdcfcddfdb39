//! The few words about a server that follow its log, and the wording that all mechanisms share.

use alloc::format;

use raft_core::{Entry, Index, Payload, ServerId, Time};
use raft_sim_scenario::text::Text;

use crate::wording::{Length, Wording};

/// The length of the longest write that a remark calls by its content.
const MAX_NAMED_WRITE: usize = 8;

/// The topic of a remark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    Harm,
    Refusal,
    Leadership,
    Retry,
    Request,
    /// The server has sent a client to the leader.
    Redirect,
    Write,
    Snapshot,
    Window,
    CommitIndex,
    MatchIndex,
}

/// Up to two lines about a server, each in long and in short words.
#[derive(Clone, Debug)]
pub struct Remark {
    pub server: ServerId,
    pub topic: Topic,
    pub head: Wording,
    pub detail: Wording,
    /// The finished share of the work that it is about.
    pub progress: Option<f64>,
}

impl Remark {
    pub fn new(server: ServerId, topic: Topic, head: Text, detail: Text) -> Remark {
        Remark { server, topic, head: Wording::same(head), detail: Wording::same(detail), progress: None }
    }

    /// Returns both lines as one.
    pub fn line(&self, length: Length) -> Text {
        let head = self.head.get(length).clone();
        let detail = self.detail.get(length).clone();
        let is_one_phrase = matches!(self.topic, Topic::Harm | Topic::Retry);
        if is_one_phrase { Text::sentences([head, detail]) } else { joined(head, detail) }
    }

    pub fn in_words(&self, length: Length) -> Text {
        about(self.server, self.line(length))
    }
}

pub fn about(subject: impl Into<Text>, fact: Text) -> Text {
    text!("{place}: {what}", place = subject.into(), what = fact)
}

/// Joins two texts with a comma, unless one is empty.
pub fn joined(seen: Text, more: Text) -> Text {
    match (seen.is_empty(), more.is_empty()) {
        (true, _) => more,
        (_, true) => seen,
        _ => text!("{seen}, {more}", seen, more),
    }
}

/// Returns a duration in whole milliseconds, rounded up, or a long one in seconds.
pub fn duration(time: Time) -> Text {
    Text::verbatim(match time.0.div_ceil(1_000) {
        millis @ ..1_000 => format!("{millis} ms"),
        millis @ ..10_000 => format!("{}.{} s", millis / 1_000, millis / 100 % 10),
        millis => format!("{} s", millis / 1_000),
    })
}

/// Returns a short write by its content, and any other entry by its index.
pub fn entry_name(index: Index, entry: Option<&Entry>) -> Text {
    let command = entry.filter(|entry| matches!(entry.payload, Payload::Command(_)));
    let caption = command.map(|entry| crate::basic_text::payload(&entry.payload));
    let short = caption.filter(|words| words.len() <= MAX_NAMED_WRITE && words.contains('='));
    short.unwrap_or_else(|| crate::basic_text::entry(index.0))
}
