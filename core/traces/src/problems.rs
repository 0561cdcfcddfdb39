//! The known problems of real servers, and the exact phrases by which a line of a log names one. The check of a log and
//! the search of the library use this table.
//!
//! The rows are TOML files in the folder `problems` of this crate, whose README describes their fields. A row is a
//! problem or a *clue*, which only serves the conditions of other rows. A line shows a problem if it has one of its
//! phrases, or if it is an *anchor*: a line of another row whose surrounding lines meet the problem's conditions.
//!
//! The table lists causes before their effects, and results keep this order. But a problem comes last if the log shows
//! that it has ended, only follows another one, or concerns no server of the cluster.

mod advice;
mod clues;
mod evidence;
mod phrases;
mod recovery;
mod renames;
mod repeats;
mod stack_traces;

pub use advice::{Advice, RecoveryGuide};
pub(crate) use evidence::{FileLine, LogEvidence};
pub use phrases::{LogDiagnosis, Phrases};
pub(crate) use repeats::Explained;

// `build.rs` writes `PROBLEMS` and `CLUES` from the TOML files.
include!(concat!(env!("OUT_DIR"), "/problems.rs"));

const DEFAULTS: Problem = Problem {
    name: "",
    proves: "",
    about: Subject::Writer,
    causes: &[],
    checks: &[],
    scenario: None,
    recovery_guide: None,
    same_as: None,
    kind: Kind::Trouble,
    sign: Sign::None,
    overrides: None,
    phrases: "",
    anchor: "",
    context: &[],
    minor_if: &[],
};

/// A known problem.
#[derive(PartialEq, Eq, Debug)]
pub struct Problem {
    /// Its name in JSON.
    pub name: &'static str,
    /// The fact that each of its lines proves, as a clause.
    pub proves: &'static str,
    about: Subject,
    causes: &'static [&'static str],
    checks: &'static [&'static str],
    /// The name of the scenario in the library that shows its mechanism.
    pub scenario: Option<&'static str>,
    /// The system whose recovery guide applies, or `any`, if a repair can lose data.
    recovery_guide: Option<&'static str>,
    /// The general row of the same problem.
    same_as: Option<&'static str>,
    pub(crate) kind: Kind,
    pub(crate) sign: Sign,
    /// An earlier problem whose phrase means less in a line that also has one of these phrases.
    overrides: Option<&'static str>,
    /// Its phrases in small letters, with `|` between them. A phrase starts with a word, `*` stands for any text,
    /// and `$` for the end of the line.
    phrases: &'static str,
    /// The names of problems and clues, with `|` between them, whose lines show this problem if they have its context.
    anchor: &'static str,
    context: &'static [LineContext],
    /// If there are such conditions and each of its lines meets one, the problem comes after all others.
    minor_if: &'static [LineContext],
}

/// A condition on the lines around an anchor. It has names of problems and clues, with `|` between them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum LineContext {
    /// One of them is in the same line or near it.
    Near(&'static str),
    /// One of them is in the same line.
    SameLine(&'static str),
    /// One of them follows soon.
    Then(&'static str),
    /// One of them is shortly before.
    After(&'static str),
    /// None of them is in the same line.
    NotInLine(&'static str),
    /// None of them is in the same line or near it.
    Without(&'static str),
    /// One of them is in the log, at any distance.
    Anywhere(&'static str),
    /// No leader follows soon, and an earlier one is lost. A leader that follows later ends the problem.
    Leaderless,
}

impl LineContext {
    fn names(self) -> &'static str {
        use LineContext::{After, Anywhere, Leaderless, Near, NotInLine, SameLine, Then, Without};
        match self {
            Near(names) | SameLine(names) | Then(names) | After(names) | NotInLine(names) | Without(names)
            | Anywhere(names) => names,
            Leaderless => "has-leader",
        }
    }
}

/// Returns true if a name is among some names with `|` between them.
fn has_name(names: &str, name: &str) -> bool {
    names.split('|').any(|other| other == name)
}

/// The side that a line is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Subject {
    Writer,
    Peer,
    /// The writer or the other end of its connection.
    Either,
    /// The server in the line, which a supervisor or another member may have written.
    Named,
    Client,
    Cluster,
}

/// The weight of a line as an explanation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// It names a cause outside Raft.
    Outside,
    /// It names another cause, or an effect of one.
    Trouble,
    /// A healthy cluster writes it, too.
    Routine,
    /// It only looks like a problem.
    Harmless,
    /// It means something only together with other lines.
    Clue,
}

/// The evidence of a line about the end of a leadership.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Sign {
    /// Its writer stops.
    Stops,
    /// Its writer was removed from the cluster.
    Removed,
    /// The peer was removed from the cluster.
    PeerRemoved,
    /// The disk or the memory of its writer fails.
    Fails,
    /// The leader transfers its leadership.
    Transfer,
    /// Its writer sent no heartbeats for some time, until this line.
    Stall,
    /// Its writer was slow.
    Slow,
    /// Its writer has no majority.
    NoMajority,
    /// The connection to the peer closed at this time.
    Closed,
    /// Nothing listens at the address of the peer.
    Refused,
    /// The peer does not answer.
    Unreachable,
    /// An open connection to the peer has been silent for some time.
    Silent,
    /// The peer is connected again.
    Reconnected,
    /// Nothing.
    None,
}

/// Returns all known problems, those that explain most first.
pub fn all() -> impl Iterator<Item = &'static Problem> {
    PROBLEMS.iter()
}

/// Returns all problems, and then all clues.
fn all_with_clues() -> impl Iterator<Item = &'static Problem> {
    all().chain(CLUES)
}

impl Problem {
    /// Returns true if a healthy cluster does not write its lines.
    pub(crate) fn is_trouble(&self) -> bool {
        matches!(self.kind, Kind::Outside | Kind::Trouble)
    }
}

#[cfg(test)]
mod tests;
