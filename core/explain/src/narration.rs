//! The story of a run: one line for each fact, with the reason and the section of the paper.
//!
//! The page, `raftlab` and the golden scripts use the same sentences. [`line`](fn@line) tells a record alone, and
//! [`line_at`] in its run, where some records share a line. `events.rs` has one `match` over all events, and
//! `decisions.rs` one over all decisions of a server. A new event or decision does not compile without its sentence.
//! `brief.rs` has the shorter sentences of lessons, the game and the whiteboard, and `headlines.rs` chooses among them.
//! `tests/it/judge.rs` compares each sentence with random runs. The Chinese sentences are in `www/lang/zh-Hans.po`.

pub mod answer;
mod brief;
mod decisions;
mod events;
mod headlines;
mod joined;
mod own_rules;
mod paxos;
mod phrases;
pub mod stalls;
pub mod violations;
pub mod why;

use raft_core::ServerId;
use raft_sim_engine::world::event_log::Record;
use raft_sim_scenario::text::Text;

pub use self::brief::brief;
pub(crate) use self::decisions::change_refusal;
pub use self::decisions::vote_refusal;
pub(crate) use self::events::{outcome, quoted};
pub use self::headlines::{headline, headline_between, headlines};
pub use self::joined::{has_line, line_at};
pub use self::own_rules::{OwnRule, own_rule};
pub use self::paxos::vote_content;
pub(crate) use self::phrases::entries;
pub use self::phrases::{duration, kind, members, message, names};
pub use self::violations::title;

/// The importance of a line for the story.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// An event of normal operation, such as a heartbeat.
    Routine,
    /// A detail for close study.
    Detail,
    /// A part of the story.
    Story,
}

/// One line of the story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// The event.
    pub text: Text,
    /// The reason or the consequence.
    pub why: Option<Text>,
    /// The section of the paper (`§5.2`) or of the thesis.
    pub section: Option<&'static str>,
    /// The server that the line is about, if it is about one.
    pub server: Option<ServerId>,
    /// The importance of the line.
    pub weight: Weight,
}

/// Returns the line of a record alone.
pub fn line(record: &Record) -> Line {
    events::event(&record.what)
}

fn routine(text: Text) -> Line {
    Line { text, why: None, section: None, server: None, weight: Weight::Routine }
}

fn detail(text: Text) -> Line {
    Line { weight: Weight::Detail, ..routine(text) }
}

fn story(text: Text) -> Line {
    Line { weight: Weight::Story, ..routine(text) }
}

impl Line {
    fn because(self, why: impl Into<Text>) -> Line {
        Line { why: Some(why.into()), ..self }
    }

    fn see(self, section: &'static str) -> Line {
        Line { section: Some(section), ..self }
    }

    fn of(self, server: ServerId) -> Line {
        Line { server: Some(server), ..self }
    }
}
