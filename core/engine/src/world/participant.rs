//! The consensus implementation of a server: the built-in Raft, the built-in Multi-Paxos, or a user's own *program*.
//!
//! Conditions, metrics and pictures read all in the same way. A program shows only what it reports, so its state can
//! lack parts.

use alloc::boxed::Box;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::RangeInclusive;

use raft_core::{
    Brief, Config, Entry, Index, Log, Membership, Node, Outbox, Payload, Position, ProposalId, ReadId, RoleName,
    ServerId, Term, Token, View,
};
use raft_sim_scenario::programs::answers::History;
use raft_sim_scenario::programs::contract::{Effect, Feature, Input, Report, Terms};
use raft_sim_scenario::programs::extensions::InputContext;

use super::outside::clock::ProgramClock;
use crate::programs::checks::{ApplyProgress, Promise};

/// The consensus implementation of a server.
#[derive(PartialEq, Eq, Hash, Debug)]
#[allow(clippy::large_enum_variant, reason = "it is in a box already")]
pub enum Participant {
    /// The Raft of this project.
    Raft(Node),
    /// The Multi-Paxos of this project.
    Paxos(Box<raft_paxos::Node>),
    /// A program in any language.
    Program(Box<Program>),
}

// A derived `clone_from` would not reuse the allocations of the target.
impl Clone for Participant {
    fn clone(&self) -> Participant {
        match self {
            Participant::Raft(node) => Participant::Raft(node.clone()),
            Participant::Paxos(node) => clone_paxos(node),
            Participant::Program(program) => Participant::Program(program.clone()),
        }
    }

    fn clone_from(&mut self, other: &Participant) {
        match (self, other) {
            (Participant::Raft(node), Participant::Raft(other)) => node.clone_from(other),
            (here, other) => *here = other.clone(),
        }
    }
}

impl Participant {
    /// Returns the Raft of this project.
    pub fn raft(&self) -> Option<&Node> {
        match self {
            Participant::Raft(node) => Some(node),
            _ => None,
        }
    }

    pub(crate) fn program(&self) -> Option<&Program> {
        match self {
            Participant::Program(program) => Some(program),
            _ => None,
        }
    }

    pub(crate) fn program_mut(&mut self) -> Option<&mut Program> {
        match self {
            Participant::Program(program) => Some(program),
            _ => None,
        }
    }

    #[inline]
    pub fn role(&self) -> RoleName {
        match self {
            Participant::Raft(node) => node.role(),
            Participant::Paxos(node) => brief_of(node).role,
            Participant::Program(program) => program.role(),
        }
    }

    #[inline]
    pub fn brief(&self) -> Brief {
        match self {
            Participant::Raft(node) => node.brief(),
            Participant::Paxos(node) => brief_of(node),
            Participant::Program(program) => program.brief(),
        }
    }

    pub(crate) fn view(&self) -> View<'_> {
        self.view_in_place()
    }

    #[inline(always)]
    pub fn view_in_place(&self) -> View<'_> {
        match self {
            Participant::Raft(node) => node.view_in_place(),
            Participant::Paxos(node) => node.view(),
            Participant::Program(program) => program.view(),
        }
    }

    #[inline]
    pub fn log(&self) -> &Log {
        match self {
            Participant::Raft(node) => node.log(),
            Participant::Paxos(node) => node.log(),
            Participant::Program(program) => &program.log,
        }
    }

    /// Returns the commit index that survives a crash. It is volatile (Figure 2), unless the server no longer votes.
    pub(crate) fn kept_commit(&self) -> Index {
        self.raft().filter(|node| node.needs_commit_at_start()).map_or(Index(0), Node::commit_to_store)
    }

    /// Changes the settings. A program decides these things itself.
    pub(crate) fn configure(&mut self, config: Config, out: &mut Outbox) {
        match self {
            Participant::Raft(node) => node.configure(config, out),
            Participant::Paxos(node) => node.configure(config),
            Participant::Program(_) => {}
        }
    }

    pub(crate) fn share_log(&mut self, first: Index, run: &Arc<[Entry]>) {
        match self {
            Participant::Raft(node) => node.share_log(first, run),
            Participant::Paxos(node) => node.share_log(first, run),
            Participant::Program(program) => program.log.share(first, run),
        }
    }
}

fn clone_paxos(node: &raft_paxos::Node) -> Participant {
    Participant::Paxos(Box::new(node.clone()))
}

fn brief_of(node: &raft_paxos::Node) -> Brief {
    let View { role, term, leader, last, commit, members_index, .. } = node.view();
    Brief { role, term, leader, last, commit, members_index }
}

/// A running program: what it reported, and what it still has to do.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Program {
    id: ServerId,
    /// Identifies all inputs since its start. Recorded answers are looked up by this value.
    pub(crate) inputs_so_far: History,
    /// The inputs that wait.
    pub(crate) inputs: VecDeque<Input>,
    /// The input that it got last.
    pub(crate) last: Option<Input>,
    /// The context of this input.
    pub(crate) context: InputContext,
    pub(crate) clock: ProgramClock,
    /// The effects that are still to be done.
    pub(crate) effects: VecDeque<Effect>,
    /// The unfinished writes, the oldest first.
    pub(crate) writes: VecDeque<Writing>,
    /// The number of its writes.
    pub(crate) written: u64,
    /// The requests without an answer.
    pub(crate) requests: BTreeMap<u64, OpenRequest>,
    pub(crate) supports: Vec<Feature>,
    /// The names of its timers beside those of Raft.
    pub(crate) timers: Vec<Arc<str>>,
    pub(crate) report: Report,
    /// The term and vote that it reported last.
    pub(crate) promise: Promise,
    /// The term and vote at its last write.
    pub(crate) promise_at_write: Promise,
    /// The term and vote behind its last message. It may forget later ones, because nobody has seen them (Figure 2).
    pub(crate) announced: Promise,
    pub(crate) progress: ApplyProgress,
    /// The index of the latest snapshot in its state machine.
    pub(crate) saved: Index,
    /// The entries of its log, as far as they are known.
    pub(crate) log: Log,
    /// The leader of its term, if it hears from one.
    pub(crate) leader: Option<ServerId>,
    /// The votes that reached it as a candidate.
    pub(crate) votes: Vec<ServerId>,
    pub(crate) members: Arc<Membership>,
}

/// A write of a program on its way to the disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Writing {
    pub(crate) token: Token,
    /// The number for [`Input::Written`]. Without it the server waits.
    pub(crate) id: Option<u64>,
    pub(crate) data: Vec<(Arc<str>, Option<Arc<str>>)>,
}

/// A request that a program has not answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum OpenRequest {
    /// A command for the log.
    Command(ProposalId, Arc<str>),
    /// A read without an entry in the log.
    Read(ReadId),
    /// Other voters.
    Change,
}

/// The disk of a program. A crash leaves it as it is.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ProgramDisk {
    /// JSON by key.
    pub(crate) data: BTreeMap<Arc<str>, Arc<str>>,
    /// The term and vote that a crash must not change.
    pub(crate) promise: Promise,
    /// The index of the latest snapshot.
    pub(crate) saved: Index,
}

/// The difference between two successive logs that a program reported.
pub(crate) struct LogChange {
    /// The indexes of the new entries; empty if there are none.
    pub(crate) appended: RangeInclusive<Index>,
    /// The position of the first removed entry, and the index of the last one.
    pub(crate) removed: Option<(Position, Index)>,
}

impl Program {
    /// Returns a program before its first input.
    pub(crate) fn new(id: ServerId, inputs_so_far: History, promise: Promise, members: Arc<Membership>) -> Program {
        Program {
            id,
            inputs_so_far,
            inputs: VecDeque::new(),
            last: None,
            context: InputContext::default(),
            clock: ProgramClock::default(),
            effects: VecDeque::new(),
            writes: VecDeque::new(),
            written: 0,
            requests: BTreeMap::new(),
            supports: Vec::new(),
            timers: Vec::new(),
            report: Report::default(),
            promise,
            promise_at_write: promise,
            announced: promise,
            progress: ApplyProgress::default(),
            saved: Index(0),
            log: Log::default(),
            leader: None,
            votes: Vec::new(),
            members,
        }
    }

    /// Returns true if it waits for its disk and handles no inputs.
    pub(crate) fn is_writing(&self) -> bool {
        self.writes.iter().any(|write| write.id.is_none())
    }

    fn role(&self) -> RoleName {
        self.report.role.unwrap_or(RoleName::Follower)
    }

    pub(crate) fn leads(&self) -> bool {
        self.role() == RoleName::Leader
    }

    fn term(&self) -> Term {
        self.report.term.unwrap_or_default()
    }

    /// Returns the leader of its term, if it knows one.
    fn leader(&self) -> Option<ServerId> {
        match self.role() {
            RoleName::Leader => Some(self.id),
            RoleName::Follower => self.leader,
            _ => None,
        }
    }

    fn brief(&self) -> Brief {
        Brief {
            role: self.role(),
            term: self.term(),
            leader: self.leader(),
            last: self.log.last(),
            commit: self.progress.index,
            members_index: Index(0),
        }
    }

    /// Returns its state in the form of a server of this project. It does not report its commit index: the last applied
    /// entry is certainly committed.
    fn view(&self) -> View<'_> {
        let is_candidate = matches!(self.role(), RoleName::Candidate | RoleName::PreCandidate);
        View {
            id: self.id,
            role: self.role(),
            term: self.term(),
            voted_for: self.report.vote.flatten(),
            leader: self.leader(),
            last: self.log.last(),
            durable: self.log.last_index(),
            commit: self.progress.index,
            applied: self.progress.index,
            in_touch: false,
            transfer: None,
            votes: if is_candidate { &self.votes } else { &[] },
            followers: &[],
            members: &self.members,
            members_index: Index(0),
            snapshot: Position { term: self.log.term(self.saved).unwrap_or_default(), index: self.saved },
            incoming_snapshot: None,
            joining: None,
            reads: 0,
            read_lease: None,
            stream: None,
        }
    }

    /// Makes the copy of the log match the reported terms. `payload_at` returns the content of a new entry.
    pub(crate) fn follow(&mut self, terms: &Terms, payload_at: impl Fn(Position) -> Payload) -> LogChange {
        // The entries before the reported ones are in a snapshot.
        let base = terms.first.previous();
        if base != self.log.base().index {
            let term = self.log.term(base).unwrap_or_default();
            self.log.compact(Position { term, index: base });
        }

        // Both logs agree up to some index. The rest of the copy is replaced by the rest of the report.
        let reported =
            terms.terms.iter().zip(terms.first.0..).map(|(&term, index)| Position { term, index: Index(index) });
        let mismatch = reported.clone().find(|at| self.log.term(at.index) != Some(at.term));
        let first_new = mismatch.map_or(terms.last().next(), |at| at.index);

        let old_last = self.log.last_index();
        let mut removed = None;
        if first_new <= old_last
            && let Some(first_removed) = self.log.position(first_new)
        {
            removed = Some((first_removed, old_last));
            self.log.truncate(first_new);
        }

        let unchanged = (first_new.0 - terms.first.0) as usize;
        for at in reported.skip(unchanged) {
            self.log.append(Entry { term: at.term, payload: payload_at(at) });
        }
        LogChange { appended: first_new..=self.log.last_index(), removed }
    }

    /// Fills in the content of an entry. A report has only terms, so an unknown entry is a no-op until it is applied.
    pub(crate) fn learn(&mut self, index: Index, payload: &Payload) {
        if self.log.entry(index).is_none_or(|entry| entry.payload == *payload) {
            return;
        }

        // A log cannot change an entry in place, so its tail is removed and appended again.
        let tail: Vec<Entry> =
            Index::all(index..=self.log.last_index()).filter_map(|at| self.log.entry(at).cloned()).collect();
        self.log.truncate(index);
        for (entry, offset) in tail.into_iter().zip(0..) {
            let payload = if offset == 0 { payload.clone() } else { entry.payload };
            self.log.append(Entry { payload, ..entry });
        }
    }
}
