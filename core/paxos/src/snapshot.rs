//! Snapshots. A leader or a voter sends its snapshot in one message, and the receiver keeps all later entries.
//!
//! The *base* of a log is the last position that was removed from it.

use raft_core::{Effect, Image, Index, Message, Note, Progress, ServerId, Sink, Snapshot, State};

use crate::node::Node;
use crate::step::Outbox;

impl Node {
    /// Replaces the log up to an applied index by a snapshot of the host's state machine.
    pub(crate) fn compact(&mut self, index: Index, image: Image, out: &mut Outbox) {
        if index <= self.storage.snapshot().last.index || index > self.applied {
            return;
        }
        let Some(last) = self.log().position(index) else { return };

        let last_to_remove = Index(index.0.saturating_sub(self.config.keep_entries));
        let base = self.log().position(last_to_remove).unwrap_or(self.log().base());
        out.note(|| Note::TakesSnapshot { last, base: base.index });
        self.storage.compact(Snapshot { last, membership: self.members.clone(), image }, base, out);
    }

    pub(crate) fn send_snapshot(&self, follower: &mut Progress, round: u64, out: &mut Outbox) {
        let snapshot = self.storage.snapshot().clone();
        let Snapshot { last, membership, image } = snapshot.clone();
        out.note(|| Note::SendsSnapshot { to: follower.server, last });
        follower.state = State::Snapshot { snapshot, offset: 0, sent_in: round };

        let message = Message::InstallSnapshot { last, membership, offset: 0, of: image.len(), piece: image };
        self.send(follower.server, message, out);
    }

    pub(crate) fn receive_snapshot(&mut self, leader: ServerId, snapshot: &Snapshot, out: &mut Outbox) {
        if self.follow(leader, out).is_some() {
            self.install_snapshot(snapshot, out);
            // Rounds of heartbeats count from 1, so this reply confirms none.
            self.send_when_durable(leader, Message::AppendAccepted { matched: self.commit, round: 0 }, out);
        }
    }

    pub(crate) fn install_snapshot(&mut self, snapshot: &Snapshot, out: &mut Outbox) {
        let last = snapshot.last;
        if last.index <= self.commit {
            return out.note(|| Note::IgnoresSnapshot { last, commit: self.commit });
        }

        // `compact` removes the whole log unless it holds the new base. In Paxos, another term at that index does not
        // invalidate the later entries, so the base keeps this log's own term.
        let own = self.log().position(last.index);
        let base = own.unwrap_or(last);
        out.note(|| Note::InstallsSnapshot { last, kept: own.is_some() });
        self.storage.compact(snapshot.clone(), base, out);

        self.commit = last.index;
        self.applied = last.index;
        out.push(Effect::Restore(snapshot.clone()));
    }
}
