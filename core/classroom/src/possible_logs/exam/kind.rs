//! The kinds and the levels of questions.
//!
//! The numbers of their variants go into the seed of each sheet, so they must not change. [`QuestionKind`] has the order
//! of `KINDS_OF_EDITION_2`.

use raft_sim_engine::share_link::exam::{KINDS_OF_EDITION_2, LEVELS};

/// The kind of a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuestionKind {
    /// The other kinds of the edition in turn.
    Mixed,
    /// Can these logs exist?
    Possible,
    /// The servers that can win the next election.
    Winner,
    /// The entries that are safe.
    Safe,
    /// The reactions of servers to a request.
    Reply,
    /// This rule is changed: what can break? Edition 1 does not have it.
    Rule,
}

impl QuestionKind {
    /// All kinds.
    pub const ALL: &[QuestionKind] = &[Self::Mixed, Self::Possible, Self::Winner, Self::Safe, Self::Reply, Self::Rule];

    /// Returns its word in links and options.
    pub fn name(self) -> &'static str {
        KINDS_OF_EDITION_2[self as usize]
    }

    /// Returns its question in a few words.
    pub fn title(self) -> &'static str {
        match self {
            QuestionKind::Mixed => "All kinds",
            QuestionKind::Possible => "Could these logs exist?",
            QuestionKind::Winner => "Who can win?",
            QuestionKind::Safe => "Which entries are safe?",
            QuestionKind::Reply => "What does a request cause?",
            QuestionKind::Rule => "A rule is changed: what can break?",
        }
    }
}

/// The level of a question: the size of its logs, and the misconceptions that it tests.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Level {
    /// Three servers, and the basic rules.
    Easy,
    /// Up to five servers, and conflicting entries.
    Medium,
    /// Up to seven servers, crashes, and the case of Figure 8.
    Hard,
}

impl Level {
    /// All levels.
    pub const ALL: [Level; 3] = [Level::Easy, Level::Medium, Level::Hard];
    /// Their words in links and options.
    pub const NAMES: [&str; 3] = LEVELS;
}
