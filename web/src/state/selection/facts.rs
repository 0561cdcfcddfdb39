//! The content of the card of a message.

use raft_core::Term;
use raft_sim_picture::card::{Check, DecidingEntry, MessageFacts};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The content of a card.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Facts {
    /// The name of the message.
    pub name: Text,
    /// Its route.
    pub detail: Text,
    /// The term that gives the card its colour.
    pub term: Term,
    /// The names and values.
    pub fields: Vec<(Text, Text)>,
    /// The line above the checks; may be empty.
    pub condition: Text,
    /// The checks of a message's receiver.
    pub checks: Vec<Check>,
    /// Their result; may be empty.
    pub verdict: Text,
    /// The success that the receiver's reply reports, if it sends one.
    pub is_accepted: Option<bool>,
    /// The entry that has decided the checks, which the picture marks.
    pub deciding: Option<DecidingEntry>,
    /// The footnotes.
    pub notes: Vec<Text>,
}

impl From<MessageFacts> for Facts {
    fn from(card: MessageFacts) -> Facts {
        let field = |(name, value): (&'static str, Text)| {
            // A star marks a field that Figure 2 lacks, and one of the notes explains it.
            let value = if card.marked.contains(&name) { text!("{value} *", value) } else { value };
            (Text::verbatim(name), value)
        };

        Facts {
            name: card.name,
            detail: card.route,
            term: card.term,
            fields: card.fields.into_iter().map(field).collect(),
            condition: Text::default(),
            checks: card.checks,
            verdict: card.verdict,
            is_accepted: card.is_accepted,
            deciding: card.deciding,
            notes: card.notes,
        }
    }
}

/// Returns the index of the check that a card stresses: the one about the marked entry, or else the last one reached.
pub fn deciding_check(checks: &[Check]) -> Option<usize> {
    let marked = checks.iter().position(|check| check.decides);
    marked.or_else(|| checks.iter().rposition(|check| check.passes.is_some()))
}
