//! A reason, and the steps that build one.
//!
//! Most reasons open with a *state* and its *cause*: "Entry 3 is not committed: S2 and S3 are down." Both are
//! *clauses*, which are texts without a full stop. The cause is kept apart, so that it can also explain another state.

use alloc::vec::Vec;

use raft_core::Position;
use raft_sim_scenario::text::{Form, Text};

use super::obstacle::both;

/// The length of a reason for a server or client. The rest is history.
pub(super) const MAX_SENTENCES: usize = 3;

/// The reason why a subject is in its state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reason {
    /// The sentence that gives the reason.
    pub first: Text,
    /// Further sentences; may be empty.
    pub rest: Text,
    /// The section of the paper or the thesis.
    pub section: Option<&'static str>,
    /// The entries that the sentences call only by their indexes.
    pub entries: Vec<Position>,
    /// The kind of statement.
    pub claim: Claim,
    /// The clause before the colon of the first sentence.
    pub(super) state: Text,
    /// The clause after the colon of the first sentence.
    pub(super) cause: Text,
}

/// The kind of statement that a reason makes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Claim {
    /// It describes the present or the past, and promises nothing.
    State,
    /// The subject waits for a message, a disk or a timer.
    Waiting,
    /// The wait lasts until the named fault ends.
    Blocked,
    /// The leader cannot commit new writes, because a newer term has begun.
    Outdated,
    /// The candidate cannot win this election.
    Defeated,
    /// The wait lasts until the leader commits an entry of its own term (§5.4.2).
    OldTerm,
    /// The entry is committed, and stays so.
    Committed,
    /// The entry will never be committed.
    Lost,
    /// A message in flight ends the wait if it arrives.
    Announced,
}

impl Reason {
    /// Returns all sentences.
    pub fn text(&self) -> Text {
        Text::sentences([self.first.clone(), self.rest.clone()])
    }

    /// Creates a reason from its first sentence.
    pub(super) fn plain(first: Text) -> Reason {
        Reason {
            first,
            rest: Text::default(),
            section: None,
            entries: Vec::new(),
            claim: Claim::State,
            state: Text::default(),
            cause: Text::default(),
        }
    }

    /// Creates a reason from two clauses.
    pub(super) fn new(claim: Claim, state: Text, cause: Text) -> Reason {
        Reason { claim, cause, ..Reason::plain(Text::default()) }.explaining(state)
    }

    /// Uses the same cause for another state.
    pub(super) fn explaining(self, state: Text) -> Reason {
        Reason { first: text!("{state}: {cause}.", state = &state, cause = &self.cause), state, ..self }
    }

    /// Puts an earlier cause before that of the first sentence.
    pub(super) fn after(self, earlier: Text) -> Reason {
        let state = self.state.clone();
        Reason { cause: both(earlier, self.cause), ..self }.explaining(state)
    }

    /// Adds a sentence, which may be empty.
    pub(super) fn and(self, sentence: Text) -> Reason {
        Reason { rest: joined(&self.rest, &sentence), ..self }
    }

    /// Keeps the first `count` sentences.
    pub(super) fn shortened(self, count: usize) -> Reason {
        Reason { rest: Text::sentences(sentences_of(&self.rest).iter().take(count - 1).cloned()), ..self }
    }

    /// Drops the last sentences if one more would not fit.
    pub(super) fn leaving_room(self) -> Reason {
        self.shortened(MAX_SENTENCES - 1)
    }

    pub(super) fn is_full(&self) -> bool {
        1 + sentences_of(&self.rest).len() >= MAX_SENTENCES
    }

    pub(super) fn see(self, section: &'static str) -> Reason {
        Reason { section: Some(section), ..self }
    }

    pub(super) fn claiming(self, claim: Claim) -> Reason {
        Reason { claim, ..self }
    }

    pub(super) fn naming(mut self, entry: Position) -> Reason {
        self.entries.push(entry);
        self
    }
}

/// Joins two texts of any number of sentences, so that each still counts as one.
pub(super) fn joined(first: &Text, second: &Text) -> Text {
    Text::sentences([sentences_of(first), sentences_of(second)].concat())
}

fn sentences_of(text: &Text) -> &[Text] {
    match text.form() {
        Form::Sentences(all) => all,
        _ => core::slice::from_ref(text),
    }
}

/// Turns a clause into a sentence.
pub(super) fn sentence(clause: Text) -> Text {
    text!("{fact}.", fact = clause.capital())
}
