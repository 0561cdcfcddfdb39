//! The contract between the simulator and a program: inputs, effects and reports.
//!
//! `docs/test-protocol.md` describes the same contract as lines of JSON.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Index, Position, RoleName, ServerId, Term, Time};

use super::extensions::{Extensions, InputContext, WAKE};
use crate::message_kind::MessageKind;
use crate::value::Value;

/// The events of a recording that only its run needs: the first line, and an input with its answer.
pub const OF_RUN: [&str; 2] = ["run", "step"];

/// The maximum number of characters shown of a message without a type.
const MAX_SHOWN: usize = 60;

/// An input for a server's program.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Input {
    /// The first input of each program. After a crash a new program gets it again, with the contents of the disk.
    Start(Start),
    /// A message of another server arrives.
    Message {
        /// The sender.
        from: ServerId,
        /// The message, as the sender wrote it.
        body: Arc<str>,
    },
    /// A timer fires.
    Timer(Arc<str>),
    /// A write with this number, and every write before it, is on disk.
    Written(u64),
    /// A client wants a command in the log.
    Command {
        /// The number of the request.
        id: u64,
        /// The command.
        command: Arc<str>,
    },
    /// A client wants to read the state machine without an entry in the log.
    Read {
        /// The number of the request.
        id: u64,
    },
    /// The operator wants other voters.
    Change {
        /// The number of the request.
        id: u64,
        /// The new voters, in ascending order.
        voters: Vec<ServerId>,
    },
    /// The state machine was saved: the log up to this index is not needed any more.
    Snapshot {
        /// The last applied index.
        index: Index,
        /// The state machine at this index.
        data: Arc<str>,
    },
}

impl Input {
    /// Returns the input in a few words.
    pub fn in_words(&self) -> String {
        match self {
            Input::Message { from, body } => format!("the message {} from {from}", quoted_kind(body)),
            Input::Timer(timer) if &**timer == WAKE => String::from("a wake-up"),
            Input::Timer(timer) => format!("the timer \"{timer}\""),
            Input::Written(_) => String::from("a finished write"),
            Input::Start(_) => String::from("the start"),
            Input::Snapshot { .. } => String::from("a snapshot"),
            Input::Command { .. } | Input::Read { .. } | Input::Change { .. } => String::from("a request"),
        }
    }
}

/// Returns the type of a message, or its beginning if it has none.
pub fn kind(body: &str) -> String {
    type_of(body).unwrap_or_else(|| body.chars().take(MAX_SHOWN).collect())
}

/// Returns the field `type` of a message.
pub fn type_of(body: &str) -> Option<String> {
    Some(Value::read(body).ok()?.field("type")?.text()?.into_owned())
}

/// Returns the type of a message in quotation marks.
pub fn quoted_kind(body: &str) -> String {
    format!("\"{}\"", kind(body))
}

/// The start of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Start {
    /// The server.
    pub server: ServerId,
    /// The voters of the cluster when it was new; empty for a server that joins later.
    pub voters: Vec<ServerId>,
    /// The contents of the disk: the latest value of each written key, as JSON.
    pub disk: Vec<(Arc<str>, Arc<str>)>,
    /// The suggested range of the election timeout.
    pub election_timeout: Range<Time>,
    /// The suggested interval between heartbeats.
    pub heartbeat: Time,
}

/// An action that a program wants done.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Effect {
    /// Send a message to another server.
    Send {
        /// The receiver.
        to: ServerId,
        /// The kind of the message, if its field `type` has a word of the scenario language.
        kind: Option<MessageKind>,
        /// The message.
        body: Arc<str>,
    },
    /// Start a timer, or start it again: it fires after a time in this range.
    SetTimer {
        /// The name of the timer.
        timer: Arc<str>,
        /// The range.
        after: Range<Time>,
    },
    /// Stop a timer.
    StopTimer(Arc<str>),
    /// Write keys to disk, all at once.
    Write {
        /// The number that comes back as [`Input::Written`]. Without a number, the server waits for the disk.
        id: Option<u64>,
        /// The new value of each key; `None` removes the key.
        data: Vec<(Arc<str>, Option<Arc<str>>)>,
    },
    /// Apply a committed command to the state machine.
    Apply {
        /// The place of the command in the log.
        index: Index,
        /// The command.
        command: Arc<str>,
    },
    /// Replace the state machine by a snapshot.
    Restore {
        /// The last index of the snapshot.
        index: Index,
        /// The data of [`Input::Snapshot`].
        data: Arc<str>,
    },
    /// Answer a read now, or say that a change of the voters is committed.
    Answer(u64),
    /// Decline a request.
    Reject {
        /// The number of the request.
        id: u64,
        /// The leader, if the program knows it.
        leader: Option<ServerId>,
    },
}

/// The answer of a program to one input.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Answer {
    /// The actions, in their order.
    pub effects: Vec<Effect>,
    /// The state that the program reports.
    pub report: Report,
    /// A comment for the story of a failure.
    pub note: Option<Arc<str>>,
    /// The optional inputs that the program handles. Only the answer to [`Input::Start`] has them.
    pub supports: Vec<Feature>,
    /// The extensions that the program supports. Only the answer to [`Input::Start`] has them.
    pub extensions: Extensions,
    /// The time of the next wake-up on the server's clock. It replaces the time of the answer before.
    pub wake: Option<Time>,
    /// The program's own log lines of this step. They may differ between two runs.
    pub printed: Vec<Arc<str>>,
    /// The program's own variables that this step has changed, each with its name and new value. No check reads them.
    pub fields: Vec<(Arc<str>, Arc<str>)>,
    /// The places in the program's code that changed a field or caused an effect, in their order. Each one follows the
    /// name of the field, or the type of the effect in parentheses.
    pub sources: Vec<(Arc<str>, Arc<str>)>,
}

/// The answer to one input, or the reason why there is none.
pub type Reply = Result<Answer, Fault>;

/// The state of a server as its program reports it. All parts are optional.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Report {
    /// Its role.
    pub role: Option<RoleName>,
    /// Its current term.
    pub term: Option<Term>,
    /// Its vote in this term; `Some(None)` is no vote.
    pub vote: Option<Option<ServerId>>,
    /// The terms of its log.
    pub log: Option<Terms>,
}

/// The terms of the entries in a log.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Terms {
    /// The index of the first entry that is still in the log.
    pub first: Index,
    /// The term of each entry from there.
    pub terms: Vec<Term>,
}

/// An optional input.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Feature {
    /// [`Input::Read`]
    Read,
    /// [`Input::Change`]
    Change,
    /// [`Input::Snapshot`]
    Snapshot,
    /// A second [`Input::Start`] in the same process.
    Restart,
}

impl Feature {
    /// Every feature, with its word in the protocol.
    pub const ALL: [(Feature, &str); 4] = [
        (Feature::Read, "read"),
        (Feature::Change, "change"),
        (Feature::Snapshot, "snapshot"),
        (Feature::Restart, "restart"),
    ];

    /// Returns its word in the protocol.
    pub fn name(self) -> &'static str {
        Feature::ALL.iter().find(|(feature, _)| *feature == self).map_or("", |(_, name)| name)
    }
}

/// The reason why a program cannot go on.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Fault {
    /// The kind, in a few words that are the same in each repetition.
    pub kind: &'static str,
    /// The description.
    pub text: String,
}

/// The kinds of the faults of a program that exceeds a limit. `web/program/interpreter.js` throws the same words.
impl Fault {
    pub const LATE: &str = "no answer";
    pub const TOO_MUCH_MEMORY: &str = "too much memory";
    pub const TOO_MUCH_OUTPUT: &str = "too much output";
    pub const SECOND_ANSWER: &str = "second answer";
}

/// The programs of a cluster, one for each running server.
pub trait Programs {
    /// Gives an input to a server's program and returns the answer. [`Input::Start`] starts a new program.
    fn step(&mut self, server: ServerId, input: &Input, context: InputContext) -> Reply;

    /// Ends the program of a server at once, as a crash does.
    fn stop(&mut self, server: ServerId);
}

impl Terms {
    /// Returns the last index.
    pub fn last(&self) -> Index {
        Index((self.first.0 + self.terms.len() as u64).saturating_sub(1))
    }

    /// Returns the end of the log; `None` if a snapshot replaced all entries, because their terms are unknown.
    pub fn end(&self) -> Option<Position> {
        let index = self.last();
        match self.terms.last() {
            Some(term) => Some(Position { term: *term, index }),
            None => (index == Index(0)).then(Position::default),
        }
    }

    /// Returns the term of an entry that is still in the log.
    pub fn term(&self, index: Index) -> Option<Term> {
        self.terms.get(index.0.checked_sub(self.first.0)? as usize).copied()
    }
}

impl Report {
    /// Adds a later report. A part that it leaves out stays as it is.
    pub fn update(&mut self, later: &Report) {
        self.role = later.role.or(self.role);
        self.term = later.term.or(self.term);
        self.vote = later.vote.or(self.vote);
        if later.log.is_some() {
            self.log.clone_from(&later.log);
        }
    }
}
