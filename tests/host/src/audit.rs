//! The checks after each step of a server: its state and its effects against its disk and the [`History`].
//!
//! [`History`]: crate::history::History

use raft_core::{
    Brief, Durable, Effect, Envelope, Index, Input, Membership, Message, Node, Payload, Position, RoleName, ServerId,
    Snapshot, Write,
};

use crate::coverage::Moment;
use crate::failure::{Checked, ensure};
use crate::server::{server_id, slot};
use crate::world::World;

/// The size above which the guide promises that a message is repeated only after a reply.
const MAX_SHORT_BYTES: usize = 1_024;

/// The checks' memory of one process.
pub struct Audit {
    /// The node before this step. Its commit index starts at 0, so that the checks cover what `start` commits.
    before: Brief,
    /// The configuration before this step.
    members: Membership,
    /// The disk as it will be when all writes are complete.
    written: Durable,
    last_token: u64,
    /// The end of the latest `Apply` or `Restore`.
    handed_out: Index,
    /// The highest `Applied` that the host has reported.
    reported: Index,
    /// The snapshot's index after this step, if its input is `Compact`.
    expected_snapshot: Option<Index>,
    /// The snapshot and the sender of the latest chunk.
    last_chunk: Option<(Position, ServerId)>,
    has_heard: bool,
    /// The followers that have been silent since this leader sent them a long chunk.
    awaited: Vec<ServerId>,
}

impl Audit {
    pub fn new(node: &Node, disk: Durable) -> Audit {
        Audit {
            before: Brief { commit: Index(0), ..node.brief() },
            members: node.members().clone(),
            written: disk,
            last_token: 0,
            handed_out: Index(0),
            reported: Index(0),
            expected_snapshot: None,
            last_chunk: None,
            has_heard: false,
            awaited: Vec::new(),
        }
    }
}

impl World<'_> {
    pub fn audit_input(&mut self, at: usize, input: &Input) {
        let process = self.servers[at].running();
        let audit = &mut process.audit;
        if let Input::Message(envelope) = input {
            audit.awaited.retain(|follower| *follower != envelope.from);
        }

        match input {
            Input::Applied(index) => audit.reported = audit.reported.max(*index),
            Input::Compact(index, _) => {
                let latest = process.node.snapshot().last.index;
                let counts = latest < *index && *index <= audit.reported.min(audit.before.commit);
                audit.expected_snapshot = Some(if counts { *index } else { latest });
                self.reach(if counts { Moment::Compacted } else { Moment::CompactIgnored }, at);
            }
            Input::Message(Envelope { from, message: Message::InstallSnapshot { last, .. }, .. }) => {
                let earlier = audit.last_chunk.replace((*last, *from));
                if earlier.is_some_and(|(position, sender)| position == *last && sender != *from) {
                    self.reach(Moment::ChunkOfOtherImage, at);
                }
            }
            Input::Message(_) if !audit.has_heard => {
                audit.has_heard = true;
                self.reach(Moment::FirstMessage, at);
            }
            _ => {}
        }
    }

    pub fn audit_step(&mut self, at: usize, effects: &[Effect]) -> Checked {
        let process = self.servers[at].running();
        let (before, after) = (process.audit.before, process.node.brief());
        let goes_back = after.term < before.term || after.commit < before.commit;
        ensure!(!goes_back, "term or commit index goes back", "S{}: {before:?} to {after:?}", at + 1);

        if after.role == RoleName::Leader && (before.role != RoleName::Leader || before.term != after.term) {
            self.history.add_leader(server_id(at), after.term, process.node.log())?;
            if process.node.members().is_joint() {
                self.reach(Moment::JointElection, at);
            }
            self.reach(Moment::Elected, at);
        }
        if after.commit > before.commit {
            self.audit_commit(at, before, after)?;
        }
        // A new term, or a follower that joins again, starts a new transfer.
        if after.term != before.term || after.members_index != before.members_index {
            self.servers[at].running().audit.awaited.clear();
        }
        for effect in effects {
            self.audit_effect(at, effect)?;
        }
        self.audit_storage(at)?;

        let has_written = effects.iter().any(|effect| matches!(effect, Effect::Persist(..)));
        if has_written || after.commit > before.commit || after.members_index != before.members_index {
            self.audit_members(at, before, after)?;
        }
        self.servers[at].running().audit.before = after;
        Ok(())
    }

    fn audit_commit(&mut self, at: usize, before: Brief, after: Brief) -> Checked {
        let id = server_id(at);
        let is_news = after.commit > self.history.committed();
        let process = self.servers[at].process.as_ref().expect("the server runs");
        let log = process.node.log();
        for index in Index::all(before.commit.max(log.base().index).next()..=after.commit) {
            let entry = log.entry(index);
            ensure!(entry.is_some(), "commit beyond the log", "{id:?} commits {index:?}");
            self.history.add_commit(id, index, entry.expect("just checked"), after.term)?;
        }
        ensure!(after.commit <= self.history.committed(), "gap in the commits", "{id:?} commits {:?}", after.commit);
        if !is_news {
            return Ok(());
        }

        // The step may have changed the configuration before or after it counted the copies.
        let position = log.position(after.commit).expect("a new commit is in the log");
        let is_stored = [&process.audit.members, process.node.members()].map(|it| self.is_on_majority(it, position));
        ensure!(is_stored.contains(&true), "commit without a majority on disk", "{id:?} commits {position:?}");

        let has_old_term = self.history.term(before.commit.next()) < Some(after.term);
        self.reach(if has_old_term { Moment::CommittedOldTerm } else { Moment::Committed }, at);
        Ok(())
    }

    fn is_on_majority(&self, members: &Membership, position: Position) -> bool {
        let stores = |id: &&ServerId| {
            let log = &self.servers[slot(**id)].disk.durable.log;
            log.holds(position) || position.index < log.base().index
        };
        let agree = |voters: &[ServerId]| 2 * voters.iter().filter(stores).count() > voters.len();
        agree(&members.voters) && (!members.is_joint() || agree(&members.outgoing))
    }

    fn audit_effect(&mut self, at: usize, effect: &Effect) -> Checked {
        let id = server_id(at);
        let process = self.servers[at].running();
        let audit = &mut process.audit;
        match effect {
            Effect::Send(envelope) => {
                if matches!(&envelope.message, Message::InstallSnapshot { piece, .. } if piece.len() > MAX_SHORT_BYTES)
                {
                    ensure!(!audit.awaited.contains(&envelope.to), "chunks flood a link", "{envelope:?}");
                    audit.awaited.push(envelope.to);
                }
                self.audit_message(at, envelope)?;
            }
            Effect::Arm(timer, range) => {
                ensure!(range.start <= range.end, "reversed range of a timer", "{id:?}: {timer:?} {range:?}");
            }
            Effect::Persist(token, write) => {
                ensure!(token.0 > audit.last_token, "tokens out of order", "{id:?} uses {token:?}");
                audit.last_token = token.0;
                self.audit_write(at, write)?;
            }
            Effect::Apply(indexes) => {
                let log = process.node.log();
                let commit = process.node.brief().commit;
                let follows = *indexes.start() == audit.handed_out.next();
                let is_there = *indexes.start() > log.base().index && *indexes.end() <= commit;
                ensure!(follows && is_there, "wrong Apply", "{id:?}: {indexes:?} after {:?}", audit.handed_out);
                audit.handed_out = *indexes.end();
            }
            Effect::Restore(snapshot @ Snapshot { last, .. }) => {
                ensure!(last.index >= audit.handed_out, "Restore goes back", "{id:?} restores {last:?}");
                audit.handed_out = last.index;
                self.history.check_snapshot(id, snapshot)?;
            }
            Effect::Disarm(_) | Effect::Answer(..) | Effect::Read(..) | Effect::Note(_) => {}
        }
        Ok(())
    }

    fn audit_write(&mut self, at: usize, write: &Write) -> Checked {
        let id = server_id(at);
        let audit = &mut self.servers[at].running().audit;
        let mut moment = None;
        match write {
            Write::State(new) => {
                let old = &audit.written.state;
                let keeps_vote = old.voted_for.is_none() || old.voted_for == new.voted_for;
                let is_allowed = new.term > old.term || (new.term == old.term && keeps_vote);
                ensure!(is_allowed, "vote changes within a term", "{id:?}: {old:?} to {new:?}");
            }
            Write::Log { first, entries } => {
                ensure!(*first > audit.handed_out, "write over applied entries", "{id:?} writes at {first:?}");
                let mut previous = audit.written.log.term(first.previous());
                ensure!(previous.is_some(), "write leaves a gap", "{id:?} writes at {first:?}");
                for (index, entry) in (first.0..).zip(entries.iter()) {
                    self.history.add_entry(id, Index(index), entry, previous)?;
                    previous = Some(entry.term);
                }
                moment = (*first <= audit.written.log.last_index()).then_some(Moment::Truncated);
            }
            Write::Snapshot { snapshot, base } => {
                self.history.check_snapshot(id, snapshot)?;
                let is_valid = base.index <= snapshot.last.index && self.history.term(base.index) == Some(base.term);
                ensure!(is_valid, "wrong base of the log", "{id:?}: {base:?} for {:?}", snapshot.last);
                moment = audit.expected_snapshot.is_none().then_some(Moment::SnapshotInstalled);
            }
        }
        audit.written.write(write);
        if let Some(moment) = moment {
            self.reach(moment, at);
        }
        Ok(())
    }

    /// Checks that a server reports as stored only what is on its disk.
    fn audit_message(&self, at: usize, envelope: &Envelope) -> Checked {
        let is_known = (1..=self.servers.len()).contains(&(envelope.to.0 as usize));
        ensure!(envelope.from == server_id(at) && is_known, "wrong envelope", "{envelope:?}");

        let disk = &self.servers[at].disk.durable;
        let is_backed = match envelope.message {
            Message::RequestVoteReply { refused: None } => {
                disk.state.term == envelope.term && disk.state.voted_for == Some(envelope.to)
            }
            Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. } => {
                matched <= disk.log.last_index()
            }
            _ => true,
        };
        // A later term on disk may have replaced what the message reports.
        ensure!(is_backed || disk.state.term > envelope.term, "reply before the write", "{envelope:?}");
        Ok(())
    }

    /// Checks that the writes add up to the node's memory, and that a restart may use `commit_to_store`.
    fn audit_storage(&mut self, at: usize) -> Checked {
        let id = server_id(at);
        let server = &mut self.servers[at];
        let process = server.process.as_mut().expect("the server runs");
        let view = process.node.view_in_place();
        let written = &process.audit.written;
        let in_memory = (view.term, view.voted_for, view.last, view.snapshot);
        let on_disk = (written.state.term, written.state.voted_for, written.log.last(), written.snapshot.last);
        ensure!(in_memory == on_disk, "writes differ from memory", "{id:?} has {in_memory:?}, wrote {on_disk:?}");

        if let Some(expected) = process.audit.expected_snapshot.take() {
            let actual = view.snapshot.index;
            ensure!(actual == expected, "wrong effect of Compact", "{id:?} has {actual:?}, not {expected:?}");
        }

        let stored = process.node.commit_to_store();
        let is_replaced = server.disk.durable.log.term(stored).is_some_and(|it| Some(it) != self.history.term(stored));
        // A leader of an earlier term may lack the entry.
        let lacks_term = self.history.committed_in(stored) > Some(server.disk.durable.state.term);
        ensure!(
            stored <= view.commit && !is_replaced && !lacks_term,
            "unsafe commit_to_store",
            "{id:?} offers {stored:?}"
        );
        Ok(())
    }

    /// Checks that a server uses the latest configuration of its log, and what it says about the committed one.
    fn audit_members(&mut self, at: usize, before: Brief, after: Brief) -> Checked {
        let id = server_id(at);
        let process = self.servers[at].running();
        let node = &process.node;
        let members = node.members();
        let uncommitted = Index::all(after.commit.next()..=after.last.index).rev().find_map(|index| {
            let Payload::Membership(members) = &node.log().entry(index)?.payload else { return None };
            Some(members)
        });
        let is_latest =
            uncommitted.map_or_else(|| self.history.has_members(after.commit, members), |it| **it == *members);
        ensure!(is_latest, "wrong configuration", "{id:?} uses {members:?}");

        let committed = self.history.members(after.commit);
        let is_removed = node.is_removed();
        ensure!(!is_removed || !committed.contains(id), "member counts as removed", "{id:?} in {committed:?}");

        if process.audit.members != *members {
            process.audit.members = members.clone();
            let is_reverted = after.members_index < before.members_index;
            self.reach(if is_reverted { Moment::MembersReverted } else { Moment::MembersChanged }, at);
        }
        if is_removed {
            self.reach(Moment::Removed, at);
        }
        Ok(())
    }
}
