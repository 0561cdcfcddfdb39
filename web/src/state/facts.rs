//! The content of the card that stories and chapters show for a message or a server.

use raft_sim_picture::card::{Check, MessageFacts};
use raft_sim_scenario::text::Text;

/// The content of a card.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Facts {
    /// The name of the message or server.
    pub name: Text,
    /// The route of a message, or the role of a server.
    pub detail: Text,
    /// The names and values.
    pub fields: Vec<(Text, Text)>,
    /// The line above the checks; may be empty.
    pub condition: Text,
    /// The checks of a message's receiver.
    pub checks: Vec<Check>,
    /// Their result; may be empty.
    pub verdict: Text,
}

impl From<MessageFacts> for Facts {
    fn from(card: MessageFacts) -> Facts {
        Facts {
            name: card.name,
            detail: card.route,
            fields: card.fields.into_iter().map(|(name, value)| (Text::verbatim(name), value)).collect(),
            condition: Text::default(),
            checks: card.checks,
            verdict: card.verdict,
        }
    }
}
