//! A server, and the rules for all roles. They are those of Raft: a newer term makes every server a follower, and a
//! request of an older term is rejected.

use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::durable::Storage;
use raft_core::{
    AppendRefusal, Config, Durable, Effect, Entry, Envelope, HardState, Index, Log, Membership, Message, Note,
    RoleName, ServerId, Sink, Snapshot, StepDown, Term, Timer, Token, View, VoteRefusal,
};

use crate::accept::AcceptRequest;
use crate::role::Role;
use crate::rules::Rules;
use crate::step::{Input, Outbox, Vote};

/// One server of the cluster: a pure state machine.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    pub(crate) id: ServerId,
    pub(crate) config: Config,
    pub(crate) members: Arc<Membership>,
    pub(crate) storage: Storage,
    pub(crate) commit: Index,
    pub(crate) applied: Index,
    pub(crate) role: Role,
    /// The votes that wait for a disk write.
    pub(crate) withheld: VecDeque<(Token, Arc<Vote>)>,
}

impl Node {
    /// Starts a server from its disk as a follower. Its number is at most [`OWNERS`](crate::term::OWNERS), and no
    /// server that has lost its disk had this number.
    pub fn start(id: ServerId, config: Config, disk: Durable, commit: Index, out: &mut Outbox) -> Node {
        let included = disk.snapshot.last.index;
        if included > Index(0) {
            out.push(Effect::Restore(disk.snapshot.clone()));
        }

        let mut node = Node {
            id,
            config,
            members: disk.snapshot.membership.clone(),
            storage: Storage::new(disk),
            commit: included,
            applied: included,
            role: Role::Follower { leader: None, matched: Index(0) },
            withheld: VecDeque::new(),
        };
        node.arm_election(out);
        node.commit_to(commit, Note::LearnsCommit { index: commit }, out);
        node
    }

    /// Processes one input and adds the resulting effects to `out`.
    pub fn step(&mut self, input: Input, rules: &Rules, out: &mut Outbox) {
        use raft_core::Input as Common;
        match input {
            Input::Vote(vote) => self.receive_vote(&vote, rules, out),
            Input::Common(Common::Message(envelope)) => self.receive(envelope, rules, out),
            Input::Common(Common::TimerFired(Timer::Election)) => self.campaign(rules, out),
            Input::Common(Common::TimerFired(Timer::Heartbeat)) => match self.role {
                Role::Leader(_) => self.heartbeat(out),
                _ => self.wait_for_parts(out),
            },
            Input::Common(Common::Persisted(token)) => self.storage.persisted(token, out),
            Input::Common(Common::Propose(id, command)) => self.propose(id, [command].into(), out),
            Input::Common(Common::ProposeBatch(id, commands)) => self.propose(id, commands, out),
            Input::Common(Common::Read(id)) => self.read(self.id, id, rules, out),
            Input::Common(Common::Compact(index, image)) => self.compact(index, image, out),
            Input::Common(Common::Applied(index)) => self.applied = self.applied.max(index),
            Input::Common(Common::TimerFired(_) | Common::Reconfigure(..) | Common::Transfer(_)) => {}
        }
        self.storage.flush(out);

        // Each of these waits for a disk write or for replies.
        self.ask_for_votes(rules, out);
        self.send_votes(out);
        self.advance_commit(out);
        self.replicate(out);
        self.answer_reads(rules, out);
    }

    fn receive(&mut self, Envelope { from, term, message, .. }: Envelope, rules: &Rules, out: &mut Outbox) {
        if term < self.term() {
            return self.receive_stale(from, term, &message, out);
        }
        if term > self.term() {
            self.adopt_term(term, from, out);
        }

        match message {
            Message::RequestVote { last, .. } => self.vote(from, last.index, rules, out),
            Message::AppendEntries { previous, entries, commit, round } => {
                let request = AcceptRequest { previous, entries, commit, round };
                if let Some(reply) = self.accept_entries(from, &request, rules, out) {
                    self.send_when_durable(from, reply, out);
                }
            }
            Message::AppendAccepted { matched, round } => self.receive_accepted(from, matched, round, out),
            Message::AppendRefused { previous, last, round, .. } => self.receive_gap(from, previous, last, round),
            Message::InstallSnapshot { last, membership, piece, .. } => {
                self.receive_snapshot(from, &Snapshot { last, membership, image: piece }, out);
            }
            // This comes from a candidate that waits for the rest of a long vote. A leader sends AppendEntries.
            Message::Heartbeat { .. } => self.arm_election(out),
            Message::ReadIndex { id } => self.read(from, id, rules, out),
            Message::ReadIndexReply { id, index } => self.answer_read(self.id, id, index, out),
            // A rejected vote request only tells of a newer term. The other messages belong to extensions of Raft.
            _ => {}
        }
    }

    /// Tells an old candidate or leader of the newer term.
    fn receive_stale(&self, from: ServerId, theirs: Term, message: &Message, out: &mut Outbox) {
        let ours = self.term();
        match *message {
            Message::RequestVote { .. } => {
                let reason = VoteRefusal::StaleTerm { theirs, ours };
                out.note(|| Note::RefusesVote { to: from, reason });
                self.send(from, Message::RequestVoteReply { refused: Some(reason) }, out);
            }
            Message::AppendEntries { previous: hint, .. } | Message::InstallSnapshot { last: hint, .. } => {
                out.note(|| Note::RefusesAppend { from, reason: AppendRefusal::StaleTerm { theirs, ours } });
                // The old leader may lead the newer term when this arrives, so the reply confirms no round.
                self.send(from, Message::AppendRefused { previous: hint.index, last: hint.index, hint, round: 0 }, out);
            }
            Message::Heartbeat { .. } | Message::ReadIndex { .. } => out.note(|| Note::IgnoresLate { from }),
            _ => out.note(|| Note::IgnoresStale { from, term: theirs }),
        }
    }

    /// Adopts a newer term as a follower.
    fn adopt_term(&mut self, term: Term, from: ServerId, out: &mut Outbox) {
        self.storage.set_state(HardState { term, voted_for: None });
        let previous_role = core::mem::replace(&mut self.role, Role::Follower { leader: None, matched: Index(0) });
        if let Role::Follower { .. } = previous_role {
            return out.note(|| Note::AdoptsTerm { term, from });
        }

        let led = matches!(previous_role, Role::Leader(_));
        out.note(|| Note::StepsDown { reason: StepDown::HigherTerm { term, from }, led });
        out.push(Effect::Disarm(Timer::Heartbeat));
        if let Role::Leader(leader) = previous_role {
            for read in &leader.reads {
                self.answer_read(read.at, read.id, None, out);
            }
            self.arm_election(out);
        }
    }

    /// Advances the commit index, and gives the newly committed entries to the host.
    pub(crate) fn commit_to(&mut self, index: Index, why: Note, out: &mut Outbox) {
        if self.commit < index && index <= self.log().last_index() {
            out.note(|| why);
            out.push(Effect::Apply(self.commit.next()..=index));
            self.commit = index;
        }
    }

    pub(crate) fn arm_election(&self, out: &mut Outbox) {
        out.push(Effect::Arm(Timer::Election, self.config.election_timeout.clone()));
    }

    pub(crate) fn arm_heartbeat(&self, out: &mut Outbox) {
        out.push(Effect::Arm(Timer::Heartbeat, self.config.heartbeat..self.config.heartbeat));
    }

    pub(crate) fn send(&self, to: ServerId, message: Message, out: &mut Outbox) {
        out.push(Effect::Send(Envelope { from: self.id, to, term: self.term(), message }));
    }

    pub(crate) fn send_when_durable(&mut self, to: ServerId, message: Message, out: &mut Outbox) {
        self.storage.send_when_durable(Envelope { from: self.id, to, term: self.term(), message }, out);
    }

    pub(crate) fn other_voters(&self) -> Vec<ServerId> {
        self.members.voters.iter().copied().filter(|id| *id != self.id).collect()
    }

    pub(crate) fn term(&self) -> Term {
        self.storage.term()
    }
}

/// The state that the host reads and sets between two steps.
impl Node {
    /// Changes the settings of a running server. If they allow elections again after its election timer has expired,
    /// the host must start that timer.
    pub fn configure(&mut self, config: Config) {
        self.config = config;
    }

    /// See [`raft_core::Node::withheld_messages`]. Votes wait apart from these.
    pub fn withheld_messages(&self) -> usize {
        self.storage.withheld_messages()
    }

    /// Returns the log in memory. It can contain [holes](crate::HOLE), and its terms have no order.
    pub fn log(&self) -> &Log {
        self.storage.log()
    }

    /// See [`Log::share`].
    pub fn share_log(&mut self, first: Index, run: &Arc<[Entry]>) {
        self.storage.share_log(first, run);
    }

    /// Returns the current state of this server.
    pub fn view(&self) -> View<'_> {
        let (role, leader) = match &self.role {
            Role::Follower { leader, .. } => (RoleName::Follower, *leader),
            Role::Candidate(_) => (RoleName::Candidate, None),
            Role::Leader(_) => (RoleName::Leader, Some(self.id)),
        };

        View {
            id: self.id,
            role,
            term: self.term(),
            voted_for: self.storage.voted_for(),
            leader,
            last: self.log().last(),
            durable: self.storage.durable(),
            commit: self.commit,
            applied: self.applied,
            in_touch: false,
            transfer: None,
            votes: if let Role::Candidate(candidate) = &self.role { &candidate.votes } else { &[] },
            followers: if let Role::Leader(leader) = &self.role { &leader.followers } else { &[] },
            members: &self.members,
            members_index: Index(0),
            snapshot: self.storage.snapshot().last,
            incoming_snapshot: None,
            joining: None,
            reads: if let Role::Leader(leader) = &self.role { leader.reads.len() } else { 0 },
            read_lease: None,
            stream: None,
        }
    }
}
