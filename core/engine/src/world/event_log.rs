//! The events of a run as data, for the event list, the scrub bar and the golden scripts.
//!
//! One event, such as the arrival of a message, can produce several [`Record`]s. The caller collects them in a
//! [`Trace`], which is not part of the world: recording never changes a run.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::mem::discriminant;

use raft_core::{Index, Input, Note, Outbox, ServerId, StepDown, Term, Time};
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Lines, MessageKind, Quiz, Select, Set};

use super::client::Verdict;
use super::kv_store::{ClientId, Operation};
pub use super::message_summary::MessageSummary;
use super::network::{Flight, Loss, Place};
use crate::checks::safety::Violation;

/// One line of the transcript.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    /// The simulated time of the event.
    pub at: Time,
    /// The number of the event in the run, from 1.
    pub event: u64,
    /// One thing that happened in the event.
    pub what: What,
}

/// An event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum What {
    /// A server decided something.
    Decided(ServerId, Note),
    /// A server of Multi-Paxos made a decision that Raft does not have.
    Paxos(ServerId, raft_paxos::Note),
    /// A program says something about its server.
    Notes(ServerId, Arc<str>),
    /// The program of a leader reports another role, and no message had a higher term.
    GivesUp(ServerId),
    /// A leader's heartbeat timer expired.
    Heartbeats(ServerId),
    /// A disk write is complete.
    Synced(ServerId),
    /// A server applied entries.
    Applied {
        /// The server.
        server: ServerId,
        /// The first entry.
        first: Index,
        /// The last entry.
        last: Index,
    },
    /// A message arrived.
    Arrived(Trip),
    /// A message was lost.
    Lost(Trip, Loss),
    /// A message is held.
    Held(Trip),
    /// A held message is released.
    Released(Trip),
    /// A message was duplicated.
    Duplicated(Trip),
    /// A message reached a paused server and waits there.
    Waits(Trip),
    /// A disk write begins that takes at least as long as the time between heartbeats. It blocks the server.
    Blocks(ServerId, Time),
    /// A message reached a server during a disk write that blocks it, and waits there.
    WaitsForDisk(Trip),
    /// A server crashed. The number counts the disk writes that were not complete and are lost.
    Crashed(ServerId, usize),
    /// A server restarted.
    Restarted(ServerId),
    /// A server was paused.
    Paused(ServerId),
    /// A paused server resumed.
    Resumed(ServerId),
    /// A server's disk was wiped.
    Wiped(ServerId),
    /// A server's disk lost the last entries of its log.
    LostEntries {
        /// The server.
        server: ServerId,
        /// The first lost entry.
        first: Index,
        /// The last lost entry.
        last: Index,
    },
    /// A server's disk lost its vote.
    ForgotVote {
        /// The server.
        server: ServerId,
        /// The candidate that had the vote.
        vote: ServerId,
        /// The term of the vote.
        term: Term,
    },
    /// The configuration on its disk has no other member any more.
    IsOnlyMember(ServerId),
    /// The speed of a server's clock changed.
    ClockRuns(ServerId, Pace),
    /// Links were cut.
    Cut(Vec<(ServerId, ServerId)>),
    /// The network was partitioned into these groups.
    Partitioned(Vec<Vec<ServerId>>),
    /// Links were healed; an empty list means all links.
    Healed(Vec<(ServerId, ServerId)>),
    /// A setting was changed.
    Changed(Box<Set>),
    /// The network holds new messages of this selection from now on.
    StartsHolding(Select),
    /// The network no longer holds new messages of this selection.
    StopsHolding(Select),
    /// An operator asked a server to change the cluster, with this [`Action::Reconfigure`].
    Wants(ServerId, Box<Action>),
    /// The operator repeated a request to add a server at a new leader: the previous leader did not finish it.
    Repeats(ServerId, ServerId),
    /// A leader accepts no more of the load because its log is too long.
    RefusesLoad(ServerId, u64),
    /// The network drops further messages, because too many are in flight.
    DropsSurplus,
    /// A client sent a request to a server.
    Asks {
        /// The client.
        client: ClientId,
        /// The server.
        server: ServerId,
        /// The operation.
        operation: Operation,
        /// The number of attempts, including this one.
        tries: u32,
    },
    /// A client's operation ended.
    Ended {
        /// The client.
        client: ClientId,
        /// The operation.
        operation: Operation,
        /// The result.
        verdict: Verdict,
    },
    /// A client was paused.
    ClientPaused(ClientId),
    /// A paused client resumed.
    ClientResumed(ClientId),
    /// A leader proposes to remove a key, because its time to live is over.
    Expires {
        /// The leader.
        server: ServerId,
        /// The key.
        key: Arc<str>,
        /// Its time to live.
        ttl: Time,
        /// True if the leader has started this time again after its election.
        is_restarted: bool,
    },
    /// A new leader starts the time to live of a key again.
    RestartsTtl {
        /// The leader.
        server: ServerId,
        /// The key.
        key: Arc<str>,
        /// Its time to live.
        ttl: Time,
    },
    /// The scenario shows a text. The run continues.
    Says(String),
    /// The scenario shows a text. The run pauses until the user continues.
    Stops(String),
    /// The scenario asks a question. The run pauses until the user answers.
    Poses(Box<Quiz>),
    /// The scenario marks this moment.
    Marks(String),
    /// An expectation of the scenario was met.
    Holds(String),
    /// The next step of the scenario was planned for this time, which has passed.
    Late(Time),
    /// The scenario failed: a step was impossible, or an expectation was not met.
    Fails(Box<Failure>),
    /// A safety property of Raft was violated.
    Violates(Box<Violation>),
}

impl What {
    /// Returns the server or client under which explanations and pictures group the record. Some records name one and
    /// still have no subject: `Blocks`, `Expires`, `IsOnlyMember`, `ClientPaused` and `ClientResumed`.
    pub fn subject(&self) -> Option<Place> {
        Some(match self {
            What::Decided(id, _)
            | What::Paxos(id, _)
            | What::Heartbeats(id)
            | What::Notes(id, _)
            | What::GivesUp(id)
            | What::Synced(id)
            | What::Crashed(id, _)
            | What::Restarted(id)
            | What::Paused(id)
            | What::Resumed(id)
            | What::Wiped(id)
            | What::ClockRuns(id, _)
            | What::Wants(id, _)
            | What::Repeats(id, _)
            | What::RefusesLoad(id, _)
            | What::Applied { server: id, .. }
            | What::RestartsTtl { server: id, .. }
            | What::LostEntries { server: id, .. }
            | What::ForgotVote { server: id, .. } => Place::Server(*id),
            What::Arrived(trip) | What::Lost(trip, _) | What::Waits(trip) | What::WaitsForDisk(trip) => trip.to,
            What::Held(trip) | What::Released(trip) | What::Duplicated(trip) => trip.from,
            What::Asks { client, .. } | What::Ended { client, .. } => Place::Client(*client),
            _ => return None,
        })
    }

    /// Returns the message whose way ends with this event, and whether it is lost.
    pub fn ended_trip(&self) -> Option<(&Trip, bool)> {
        match self {
            What::Arrived(trip) => Some((trip, false)),
            What::Lost(trip, _) => Some((trip, true)),
            _ => None,
        }
    }

    /// Returns true for a text that the scenario's author wrote: a note or a question.
    pub fn is_text(&self) -> bool {
        matches!(self, What::Says(_) | What::Stops(_) | What::Poses(_))
    }
}

/// A failed expectation of a scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Failure {
    /// The number of the step, from 0.
    pub step: usize,
    /// The number of the action in its step; `None` for the trigger.
    pub action: Option<usize>,
    /// The time.
    pub at: Time,
    /// The expected and the actual state, in English.
    pub what: String,
    /// The same text, translatable.
    pub text: Text,
    /// The actual state, or the reason why an action was not possible, as a clause.
    pub found: Text,
}

impl Failure {
    /// Returns its line in the text of the scenario, from 1.
    pub fn line(&self, lines: &Lines) -> u32 {
        match self.action {
            Some(action) => lines.action(self.step, action),
            None => lines.trigger(self.step),
        }
    }
}

/// The data of a message that its line in the event list needs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Trip {
    /// The message.
    pub id: u64,
    /// The sender.
    pub from: Place,
    /// The receiver.
    pub to: Place,
    /// Its kind.
    pub kind: MessageKind,
    /// The time at which it was sent.
    pub sent: Time,
    /// The state of its sender when it was sent.
    pub gist: MessageSummary,
    /// See [`Flight::request`].
    pub request: Option<u64>,
    /// See [`Flight::is_routine`].
    pub is_routine: bool,
}

/// The recorder of a world's events, and the outbox that its servers share.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    pub(crate) outbox: Outbox,
    pub(crate) recorder: Recorder,
    /// The inputs that follow at once from a server's effects. Empty between events.
    pub(crate) inputs: VecDeque<Input>,
    /// The decisions of servers, for the explorer only.
    pub marks: Marks,
    /// The number of messages that were delivered manually.
    pub delivered: u64,
    /// The messages whose flights have ended, with their content. `None` turns their collection off.
    pub ended_flights: Option<Vec<Arc<Flight>>>,
}

/// The decisions of servers in their order, for the explorer. They are unrelated to a scenario's [`What::Marks`].
#[derive(Clone, Debug, Default)]
pub struct Marks {
    listening: bool,
    /// Each decision as its server and a hash of its kind.
    pub made: Vec<(ServerId, u64)>,
}

impl Marks {
    pub(crate) fn add(&mut self, server: ServerId, note: &Note) {
        if self.listening {
            // The explorer counts a late vote like any other outdated reply.
            let decision = match note {
                Note::LateVote { from, .. } => discriminant(&Note::IgnoresLate { from: *from }),
                // This only follows the refusal that the candidate has just heard.
                Note::StepsDown { reason: StepDown::Removed, led: false } => return,
                note => discriminant(note),
            };
            self.made.push((server, Digest::of(&decision)));
        }
    }

    pub(crate) fn add_paxos(&mut self, server: ServerId, note: &raft_paxos::Note) {
        if self.listening {
            // The bits are inverted to tell this note from Raft's note with the same discriminant.
            self.made.push((server, !Digest::of(&discriminant(note))));
        }
    }
}

/// The recorded events.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recorder {
    silent: bool,
    records: Vec<Record>,
    /// The number of records that a load has hidden.
    skipped: usize,
}

impl Trace {
    /// Creates a recorder that records everything.
    pub fn new() -> Trace {
        Trace::default()
    }

    /// Creates a recorder that records nothing and costs nothing.
    pub fn silent() -> Trace {
        Trace {
            outbox: Outbox::without_notes(),
            recorder: Recorder { silent: true, ..Recorder::default() },
            ..Trace::default()
        }
    }

    /// Creates a recorder that records only the decisions of servers.
    pub fn marking() -> Trace {
        let marks = Marks { listening: true, made: Vec::new() };
        Trace { outbox: Outbox::default(), marks, ..Trace::silent() }
    }

    pub(crate) fn end_flight(&mut self, flight: &Arc<Flight>) {
        if let Some(flights) = &mut self.ended_flights {
            flights.push(flight.clone());
        }
    }

    /// Returns the number of records so far that are missing, because they concern single entries under a load.
    pub fn skipped(&self) -> usize {
        self.recorder.skipped
    }

    /// Removes and returns the events since the last call.
    pub fn drain(&mut self) -> impl Iterator<Item = Record> + '_ {
        self.recorder.records.drain(..)
    }
}

impl Recorder {
    pub(crate) fn last_mut(&mut self) -> Option<&mut What> {
        self.records.last_mut().map(|record| &mut record.what)
    }

    pub(crate) fn record(&mut self, at: Time, event: u64, what: impl FnOnce() -> Option<What>) {
        if self.silent {
            return;
        }
        match what() {
            Some(what) => self.records.push(Record { at, event, what }),
            None => self.skipped = self.skipped.saturating_add(1),
        }
    }
}
