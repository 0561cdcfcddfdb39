//! A leader sends entries and commits them (*phase 2*), as in Raft.
//!
//! All its entries after the commit index have its own term, so it needs no rule for entries of older terms.
//!
//! A *round* is one numbered heartbeat to every follower. Rounds also serve as the clock of [`Progress`], so the round
//! is passed where Raft passes its count of heartbeats.
//!
//! The handlers of commands and replies send nothing to followers, because `Node::step` calls `advance_commit` and
//! `replicate` after every input. `leader.taken` is the end of the leader's log at its election.

use alloc::vec::Vec;

use raft_core::{
    Answer, Batch, Command, Effect, Entries, Index, Message, Note, Position, Progress, ProposalId, Replication,
    ServerId, Sink, State,
};

use crate::node::Node;
use crate::role::Role;
use crate::step::Outbox;

/// The limit of [`Node::old_batch`].
const MAX_OLD_BATCH_BYTES: usize = 16 * 1024;

impl Node {
    /// Appends the commands of a client, or names the leader.
    pub(crate) fn propose(&mut self, id: ProposalId, commands: Vec<Command>, out: &mut Outbox) {
        let leader = self.view().leader;
        if leader != Some(self.id) {
            out.note(|| Note::Redirects { leader });
            out.push(Effect::Answer(id, Answer::NotLeader(leader)));
        } else if !commands.is_empty() {
            let at = self.storage.append_all(commands, out);
            for index in Index::all(at.index..=self.log().last_index()) {
                out.note(|| Note::AppendsCommand { at: Position { index, ..at } });
            }
            out.push(Effect::Answer(id, Answer::Appended(at)));
        }
    }

    /// Sends each follower as many entries as the limits allow.
    pub(crate) fn replicate(&mut self, out: &mut Outbox) {
        self.for_each_follower(|node, follower, round| {
            while follower.may_send(node.log().last_index(), &node.config) {
                node.send_entries(follower, round, out);
            }
        });
    }

    /// Sends heartbeats, or repeats a message that may be lost.
    pub(crate) fn heartbeat(&mut self, out: &mut Outbox) {
        self.arm_heartbeat(out);
        self.next_round();

        self.for_each_follower(|node, follower, round| match follower.state {
            // A long message may still be in flight, so only a short one is repeated.
            State::Probe { in_flight } if !in_flight.is_some_and(|sent| sent.is_long()) => {
                node.send_entries(follower, round, out);
            }
            // The follower has answered a later round, but not the snapshot.
            State::Snapshot { sent_in, .. } if sent_in < follower.answered => node.send_snapshot(follower, round, out),
            _ => node.send_heartbeat(follower, round, out),
        });
    }

    pub(crate) fn next_round(&mut self) {
        if let Role::Leader(leader) = &mut self.role {
            leader.round += 1;
        }
    }

    /// Lets a leader do something for each follower in the current round.
    pub(crate) fn for_each_follower(&mut self, mut act: impl FnMut(&Node, &mut Progress, u64)) {
        let Role::Leader(leader) = &mut self.role else { return };
        let round = leader.round;

        // The list leaves the node for a moment, so that `act` can borrow both.
        let mut followers = core::mem::take(&mut leader.followers);
        for follower in &mut followers {
            act(self, follower, round);
        }
        if let Role::Leader(leader) = &mut self.role {
            leader.followers = followers;
        }
    }

    pub(crate) fn send_heartbeat(&self, follower: &Progress, round: u64, out: &mut Outbox) {
        let term = self.log().term(follower.matched).unwrap_or_default();
        let previous = Position { term, index: follower.matched };
        let entries = Entries::default();
        self.send(follower.server, Message::AppendEntries { previous, entries, commit: self.commit, round }, out);
    }

    fn send_entries(&self, follower: &mut Progress, round: u64, out: &mut Outbox) {
        let Some(previous) = self.log().position(follower.next.previous()) else {
            return self.send_snapshot(follower, round, out);
        };

        let is_old = matches!(&self.role, Role::Leader(leader) if follower.next <= leader.taken);
        let batch = if is_old { self.old_batch() } else { self.config.batch };
        let entries = follower.next_entries(self.log(), batch);
        follower.sent(&entries, round);
        self.send(follower.server, Message::AppendEntries { previous, entries, commit: self.commit, round }, out);
    }

    /// Returns the limits of a message with entries of earlier leaders. One restart can send the whole log twice, and a
    /// message that blocks a slow link for an election timeout would start the next election.
    pub(crate) fn old_batch(&self) -> Batch {
        Batch { bytes: self.config.batch.bytes.min(MAX_OLD_BATCH_BYTES), ..self.config.batch }
    }

    pub(crate) fn receive_accepted(&mut self, from: ServerId, matched: Index, round: u64, out: &mut Outbox) {
        let matched = matched.min(self.log().last_index());
        let is_pipelined = matches!(self.config.replication, Replication::Pipelined(_));
        let Some(follower) = self.follower_mut(from) else { return };

        if follower.acknowledge(matched) {
            out.note(|| Note::Matches { follower: from, matched });
        }
        let has_lost_messages = follower.answered(round, round);
        if has_lost_messages {
            out.note(|| Note::ProbesAgain { follower: from, next: follower.next });
        }
        if is_pipelined {
            follower.begin_pipelining();
        }
    }

    /// Goes back for a follower whose log is known to match only up to `matched`, and not up to `previous`. After a
    /// restart, this can be less than it has acknowledged.
    pub(crate) fn receive_gap(&mut self, from: ServerId, previous: Index, matched: Index, round: u64) {
        let Some(follower) = self.follower_mut(from) else { return };
        // Like any reply, it can show that earlier messages are lost.
        follower.answered(round, round);

        let is_current = match follower.state {
            State::Probe { .. } => previous == follower.next.previous(),
            // Only a rejection at `matched` counts: a message that is still in flight can close a later gap.
            State::Replicate { .. } => previous == follower.matched,
            State::Snapshot { .. } | State::Stream { .. } => false,
        };
        if is_current && matched < previous {
            follower.state = State::Probe { in_flight: None };
            follower.matched = follower.matched.min(matched);
            follower.next = matched.next();
        }
    }

    fn follower_mut(&mut self, id: ServerId) -> Option<&mut Progress> {
        let Role::Leader(leader) = &mut self.role else { return None };
        leader.followers.iter_mut().find(|follower| follower.server == id)
    }

    /// Commits the entries that a majority has accepted.
    pub(crate) fn advance_commit(&mut self, out: &mut Outbox) {
        let Role::Leader(leader) = &self.role else { return };
        let servers = leader.followers.len() + 1;

        // The last index that each server has on disk, including this one.
        let stored = || leader.followers.iter().map(|follower| follower.matched).chain([self.storage.durable()]);
        let copies = |index: Index| stored().filter(|last| *last >= index).count();

        let new_commit = stored().filter(|index| *index > self.commit && copies(*index) > servers / 2).max();
        if let Some(index) = new_commit {
            self.commit_to(index, Note::Commits { index, copies: copies(index), of: servers }, out);
        }
    }
}
