//! One server: its state, its role (§5.1, Figure 4), and [`Node::step`], through which every input enters.
//!
//! A server starts as a follower. It becomes a candidate when it hears from no leader, the leader when a majority votes
//! for it, and a follower again when it sees a newer term. The other modules add the methods for each part of the
//! protocol to [`Node`].
//!
//! `rules` answers as the paper does, unless the host has replaced a rule to show a bug (a *broken rule*). `out.note`
//! only reports a decision.

use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::catch_up::JoiningServer;
use crate::compact;
use crate::durable::{Durable, HardState, Storage, Token};
use crate::ids::{Index, Position, ServerId, Term};
use crate::log::{Entry, Log};
use crate::membership::Membership;
use crate::message::{Envelope, Message};
use crate::note::{Note, StepDown};
use crate::progress::Progress;
use crate::quorum::Tally;
use crate::read::LeaderReads;
use crate::rules::RuleSet;
use crate::snapshot::{PartialSnapshot, Snapshot};
use crate::step::{Answer, Effect, Input, ReadId, Sink, Timer};
use crate::stream::FollowerStream;

pub use crate::config::{Backtrack, Config, ConfigError, Election, Flow, ReadMode, Replication};

/// The role of a server in its term, with the data of this role (§5.1).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Role {
    Follower {
        /// The leader of this term, if it is known.
        leader: Option<ServerId>,
        /// True if the server heard from it less than a minimum election timeout ago (thesis §4.2.3).
        in_touch: bool,
        /// The stream of entries from it.
        stream: FollowerStream,
    },
    PreCandidate {
        /// The servers that granted a pre-vote, including this one (thesis §9.6).
        votes: Vec<ServerId>,
    },
    Candidate {
        /// The servers that voted for it so far.
        votes: Vec<ServerId>,
        /// The disk write of its own vote. The vote counts when the write is complete.
        own_vote: Token,
    },
    Leader {
        /// The other servers, in ascending order.
        followers: Vec<Progress>,
        /// The target of a leadership transfer (thesis §3.10).
        transfer: Option<ServerId>,
        /// The server that it is adding (thesis §4.2.1).
        joining: Option<JoiningServer>,
        /// The reads that wait for confirmation (thesis §6.4).
        reads: LeaderReads,
    },
}

/// The kind of a request, as the rule for the election timer sees it (§5.2).
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Contact {
    /// A request from the current leader.
    Leader,
    /// A vote request that this server grants.
    GrantedVote,
    /// A vote request that it rejects, or a request from an old leader.
    Rejected,
}

/// One server of the cluster: a pure state machine.
#[derive(PartialEq, Eq, Hash, Debug)]
pub struct Node {
    pub(crate) id: ServerId,
    pub(crate) config: Config,
    /// The persistent state of Figure 2: `currentTerm`, `votedFor` and the log.
    pub(crate) storage: Storage,
    /// `commitIndex`: the highest index known to be committed.
    pub(crate) commit: Index,
    /// The commit index before the term changed. It matters only until the new term is on disk.
    pub(crate) earlier_commit: Index,
    /// `lastApplied`: the highest index that the host has applied to its state machine.
    pub(crate) applied: Index,
    pub(crate) role: Role,
    /// The snapshot that is being received (§7).
    pub(crate) partial_snapshot: Option<PartialSnapshot>,
    /// The reads for which it has asked the leader (thesis §6.4).
    pub(crate) forwarded_reads: VecDeque<ReadId>,
    /// True if it has answered a leader whose lease may rely on it for a minimum election timeout (thesis §6.4.1).
    /// `respect_lease` sets it, also at a restart. Only the expiry of `Timer::Lease` clears it.
    pub(crate) respects_lease: bool,
    /// The followers that left the cluster while this server leads. Their late replies do not count if they join again.
    /// For other servers: the followers that it knew while it was the leader. Only broken rules use these (§5.3).
    pub(crate) former_followers: Vec<Progress>,
    /// A committed position at which this server is no longer a voter, if another server has reported one that this log
    /// lacks (§6). Otherwise position 0.
    pub(crate) removed_at: Position,
    /// True if the election timer has expired under [`Election::Never`], and nothing has started it since.
    pub(crate) skipped_election: bool,
    /// True if this server has no vote, but must start an election because it blocks a candidate (`removal.rs`).
    pub(crate) must_stand_in: bool,
}

crate::clone_by_field!(Node {
    id,
    config,
    storage,
    commit,
    earlier_commit,
    applied,
    role,
    partial_snapshot,
    forwarded_reads,
    respects_lease,
    former_followers,
    removed_at,
    skipped_election,
    must_stand_in
});

impl Role {
    /// A follower without a known leader (§5.2).
    pub(crate) const FOLLOWER_WITHOUT_LEADER: Role =
        Role::Follower { leader: None, in_touch: false, stream: FollowerStream::CLOSED };
}

impl Node {
    /// Starts a server from its disk as a follower, also after a crash (§5.2). `commit` is 0, or a value of
    /// [`Node::commit_to_store`]: with any other index, the server may apply an entry that was never committed. The host
    /// must store it for a server that [no longer votes](Node::needs_commit_at_start), so that the server stays silent
    /// after a restart.
    pub fn start(id: ServerId, config: Config, disk: Durable, commit: Index, out: &mut impl Sink) -> Node {
        // A snapshot contains only committed and applied entries, so both indexes start at its end (§7).
        let included = disk.snapshot.last.index;
        let mut node = Node {
            id,
            config,
            storage: Storage::new(disk),
            commit: included,
            earlier_commit: included,
            applied: included,
            role: Role::FOLLOWER_WITHOUT_LEADER,
            partial_snapshot: None,
            forwarded_reads: VecDeque::new(),
            respects_lease: false,
            former_followers: Vec::new(),
            removed_at: Position::default(),
            skipped_election: false,
            must_stand_in: false,
        };

        if included > Index(0) {
            out.push(Effect::Restore(node.storage.snapshot().clone()));
        }
        node.arm_election(out);
        node.respect_lease_at_start(out);
        node.commit_to(commit, |_, index| Note::LearnsCommit { index }, out);
        node
    }

    /// Processes one input and adds the resulting effects to `out`.
    #[inline(always)]
    pub fn step(&mut self, input: Input, rules: &impl RuleSet, out: &mut impl Sink) {
        match input {
            Input::Message(envelope) => self.receive(envelope, rules, out),
            Input::TimerFired(timer) => self.timer_fired(timer, rules, out),
            Input::Persisted(token) => self.persisted(token, rules, out),
            Input::Propose(id, command) => self.propose(id, command, out),
            Input::ProposeBatch(id, commands) => self.propose_batch(id, commands, out),
            Input::Read(id) => self.read(id, rules, out),
            Input::Reconfigure(id, change) => self.reconfigure(id, change, rules, out),
            Input::Transfer(to) => self.transfer(to, rules, out),
            Input::Compact(index, image) => self.compact(index, image, out),
            Input::Applied(index) => self.applied = self.applied.max(index),
        }

        // Term and vote can change twice in one step, and need only one disk write.
        self.storage.flush(out);
    }

    fn timer_fired(&mut self, timer: Timer, rules: &impl RuleSet, out: &mut impl Sink) {
        match timer {
            Timer::Election => self.election_timeout(rules, out),
            Timer::Heartbeat => self.heartbeat(rules, out),
            Timer::Lease => self.leader_contact_timeout(),
            Timer::Quorum => self.check_quorum(rules, out),
            Timer::Transfer => self.give_up_transfer(rules, out),
            Timer::ReadLease | Timer::OtherReadLease => self.read_lease_timeout(timer, rules),
            Timer::CatchUp => self.catch_up_timeout(out),
            Timer::Stream => self.stream_timeout(out),
        }
    }

    /// Changes the settings of a running server. A timer uses them when it is started again.
    pub fn configure(&mut self, config: Config, out: &mut impl Sink) {
        let had_check_quorum = self.config.check_quorum;
        // The leader has dropped an earlier stream without telling this follower.
        if config.streams() && !self.config.streams() {
            self.close_stream(out);
        }

        self.config = config;
        self.end_read_leases();

        // Without a leader, no message would start the timer again.
        if self.skipped_election && self.config.election != Election::Never && !self.is_leader() {
            self.arm_election(out);
        }
        if self.is_leader() && !had_check_quorum {
            self.begin_quorum_checks(out);
        }
    }

    /// Returns the settings.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Returns the number of messages that wait for a disk write. They leave in their order, as the first messages of
    /// a step with [`Input::Persisted`].
    #[inline]
    pub fn withheld_messages(&self) -> usize {
        self.storage.withheld_messages()
    }

    /// Returns the log in memory.
    pub fn log(&self) -> &Log {
        self.storage.log()
    }

    /// See [`Log::share`].
    pub fn share_log(&mut self, first: Index, run: &Arc<[Entry]>) {
        self.storage.share_log(first, run);
    }

    /// Returns the snapshot that replaces the start of the log (§7).
    pub fn snapshot(&self) -> &Snapshot {
        self.storage.snapshot()
    }

    /// Returns the current configuration: the latest one in the log, committed or not (thesis §4.1).
    pub fn members(&self) -> &Membership {
        self.storage.memberships().latest()
    }

    /// Moves to a later term.
    pub(crate) fn enter_term(&mut self, term: Term, voted_for: Option<ServerId>) {
        self.earlier_commit = self.commit_in_durable_term();
        self.storage.set_state(HardState { term, voted_for });
    }

    /// Becomes (or stays) a follower of the current term.
    pub(crate) fn follow(&mut self, leader: Option<ServerId>, rules: &impl RuleSet, out: &mut impl Sink) {
        let same_leader = matches!(self.role, Role::Follower { leader: known, .. } if known == leader);
        if !same_leader {
            self.fail_reads(leader, out);
        }

        if let Role::Leader { followers, joining, .. } = &mut self.role {
            if let Some(joining) = joining {
                joining.answer(Answer::NotLeader(leader), out);
            }

            // With the paper's rules this keeps nothing: another leader can replace the entries that matched.
            followers.retain(|progress| rules.match_outlives(progress.matched) > Index(0));
            self.former_followers = core::mem::take(followers);
            for timer in Timer::LEADER_ONLY {
                out.push(Effect::Disarm(timer));
            }
            // A leader has no election timer. For other roles it keeps running: a newer term alone does not reset it.
            self.arm_election(out);
        }

        let in_touch = leader.is_some() && self.config.tracks_leader_contact();
        if in_touch {
            let min_timeout = self.config.election_timeout.start;
            out.push_with(|| Effect::Arm(Timer::Lease, min_timeout..min_timeout));
            self.respect_lease();
        }

        match &mut self.role {
            // The stream stays open as long as the leader is the same.
            Role::Follower { in_touch: current, .. } if same_leader => *current = in_touch,
            role => *role = Role::Follower { leader, in_touch, stream: FollowerStream::CLOSED },
        }
    }

    pub(crate) fn note_step_down(&self, reason: StepDown, out: &mut impl Sink) {
        let led = self.is_leader();
        out.note(|| Note::StepsDown { reason, led });
    }

    /// Handles a finished disk write.
    fn persisted(&mut self, token: Token, rules: &impl RuleSet, out: &mut impl Sink) {
        self.storage.persisted(token, out);
        // The server's own vote or its own copy of an entry can complete a majority (thesis §10.2.1).
        self.count_own_vote(rules, out);
        if self.advance_commit(rules, out) {
            self.after_commit(rules, out);
        }
    }

    /// Restarts the election timer after a request of the current leader or a granted vote (Figure 2, Followers). If
    /// rejected requests restarted it too, a candidate that cannot win could keep all others from starting an election.
    pub(crate) fn reset_timer(&mut self, contact: Contact, rules: &impl RuleSet, out: &mut impl Sink) {
        if !self.is_leader() && rules.resets_timer(contact == Contact::Leader, contact == Contact::GrantedVote) {
            self.arm_election(out);
        }
    }

    /// Starts the election timer. The host draws a random timeout from the range, which makes split votes rare (§5.2).
    pub(crate) fn arm_election(&mut self, out: &mut impl Sink) {
        self.skipped_election = false;
        out.push_with(|| Effect::Arm(Timer::Election, self.config.election_timeout.clone()));
    }

    #[inline]
    pub(crate) fn send(&self, to: ServerId, message: Message, out: &mut impl Sink) {
        out.push_with(|| Effect::Send(self.envelope(to, message)));
    }

    #[inline]
    pub(crate) fn envelope(&self, to: ServerId, message: Message) -> Envelope {
        Envelope { from: self.id, to, term: self.term(), message }
    }

    /// Returns the servers to which a leader sends, in ascending order: the cluster, and the removed servers until
    /// their removal is committed, because they must learn of it.
    pub(crate) fn recipients(&self) -> Vec<ServerId> {
        let memberships = self.storage.memberships();
        let mut all = memberships.latest().all();
        all.extend(memberships.at(self.commit).all());
        compact::sort(&mut all);
        all.dedup();
        all.retain(|server| *server != self.id);
        all
    }

    /// Returns the configuration whose votes a candidate requests and counts (§5.2).
    #[doc(hidden)]
    pub fn electorate(&self, rules: &impl RuleSet) -> &Membership {
        let memberships = self.storage.memberships();
        memberships.at(rules.electorate(memberships.latest_index(), self.commit))
    }

    /// Returns the other voters in ascending order.
    pub(crate) fn other_voters(&self, rules: &impl RuleSet) -> Vec<ServerId> {
        let mut voters = self.electorate(rules).all_voters();
        voters.retain(|server| *server != self.id);
        voters
    }

    /// Returns true if the server may start an election: it is a voter of the latest configuration, or of one that may
    /// still be active. The server with the newest log can be one that its last entry removes (§6).
    pub(crate) fn may_campaign(&self, out: &mut impl Sink) -> bool {
        if !self.may_be_voter() && !self.must_stand_in {
            out.note(|| Note::DoesNotStand);
            return false;
        }
        if self.config.election == Election::Never {
            out.note(|| Note::NeverStands);
            return false;
        }
        true
    }

    /// Counts the voters that agree on something.
    pub(crate) fn tally(&self, rules: &impl RuleSet, agrees: impl Fn(ServerId) -> bool) -> Tally {
        self.members().tally(rules, agrees)
    }

    pub(crate) fn term(&self) -> Term {
        self.storage.term()
    }

    pub(crate) fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }
}
