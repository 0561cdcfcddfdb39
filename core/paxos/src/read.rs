//! Reads without a log entry, as with ReadIndex in Raft: a round of heartbeats confirms the leader.
//!
//! A new leader also waits until it has committed `taken`, the end of its log at its election (`rules.may_read`).
//! `read` only queues a read at the leader. `Node::step` calls `answer_reads` after every input.

use alloc::vec::Vec;

use raft_core::{Confirmed, Effect, Index, Message, Note as Common, ReadAnswer, ReadId, ServerId, Sink};

use crate::node::Node;
use crate::note::Note;
use crate::role::{Leader, PendingRead, Role};
use crate::rules::Rules;
use crate::step::Outbox;

impl Node {
    /// Handles the read of a client that asked the server `at`.
    pub(crate) fn read(&mut self, at: ServerId, id: ReadId, rules: &Rules, out: &mut Outbox) {
        match self.role {
            Role::Leader(ref mut leader) => {
                if !(rules.may_read)(self.commit, leader.taken) {
                    out.decide(Note::DelaysRead { until: leader.taken });
                }

                // Only a round that starts after the read can confirm it.
                leader.reads.push(PendingRead { at, id, round: leader.round + 1 });
                self.next_round();
                self.for_each_follower(|node, follower, round| node.send_heartbeat(follower, round, out));
            }
            Role::Follower { leader: Some(leader), .. } if at == self.id => {
                out.note(|| Common::ForwardsRead { leader });
                self.send(leader, Message::ReadIndex { id }, out);
            }
            _ => self.answer_read(at, id, None, out),
        }
    }

    /// Answers the reads whose round a majority has answered.
    pub(crate) fn answer_reads(&mut self, rules: &Rules, out: &mut Outbox) {
        let Role::Leader(Leader { followers, taken, reads, .. }) = &mut self.role else { return };
        if !(rules.may_read)(self.commit, *taken) {
            return;
        }

        // Half of the followers and the leader itself are a majority.
        let is_confirmed = |round: u64| {
            let replies = followers.iter().filter(|follower| follower.answered >= round).count();
            2 * replies >= followers.len()
        };
        let confirmed_count = reads.iter().take_while(|read| is_confirmed(read.round)).count();
        let confirmed: Vec<PendingRead> = reads.drain(..confirmed_count).collect();

        for PendingRead { at, id, round } in confirmed {
            out.note(|| Common::AnswersRead { index: self.commit, by: Confirmed::Round(round) });
            self.answer_read(at, id, Some(self.commit), out);
        }
    }

    /// Tells the server `at` the index to apply before a read; `None` if no leader has confirmed one.
    pub(crate) fn answer_read(&self, at: ServerId, id: ReadId, index: Option<Index>, out: &mut Outbox) {
        if at != self.id {
            return self.send(at, Message::ReadIndexReply { id, index }, out);
        }

        if index.is_none() {
            out.note(|| Common::FailsRead { leader: None });
        }
        out.push(Effect::Read(id, index.map_or(ReadAnswer::NotLeader(None), ReadAnswer::At)));
    }
}
