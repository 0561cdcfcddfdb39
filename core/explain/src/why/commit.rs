//! The reasons why an entry is not committed, or why a server does not know that it is (§5.3, §5.4.2).
//!
//! Each function lists its reasons in the order in which the answer shows them. The checker knows which entries are
//! committed, even when no running server does.
//!
//! `alone()` makes a reason from a fact without a known cause, and `since(..)` links it to the event that caused it. A
//! fact may be added twice, because `Answer::to` keeps only the first.

use alloc::vec::Vec;

use raft_core::{Entry, Index, Message, Note, Position, RuleSet, ServerId, Time};
use raft_paxos::Note::TakesOver;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::{Server, Waiting};
use raft_sim_scenario::{MessageKind, Protocol};

use super::fact::{Counted, Fact, Reason, Since};
use super::goal::entry_at_index;
use super::past::{Past, decision};
use crate::facts::copies::stored;
use crate::facts::links::hears;
use crate::figure_2::commit_after;

/// The messages that carry entries to a follower.
pub(super) const TO_FOLLOWER: [MessageKind; 3] = [MessageKind::Append, MessageKind::Stream, MessageKind::Snapshot];

/// The messages that acknowledge entries to a leader.
pub(super) const TO_LEADER: [MessageKind; 5] = [
    MessageKind::AppendReply,
    MessageKind::StreamAck,
    MessageKind::SnapshotReply,
    MessageKind::HeartbeatReply,
    MessageKind::StreamOpen,
];

impl Past<'_> {
    /// Returns the reasons why the entry at an index is not committed, or the evidence that it is.
    pub(super) fn not_committed(&self, index: Index) -> Vec<Reason> {
        if self.world.has_programs() {
            return self.not_committed_by_programs(index);
        }

        let servers = self.world.servers();
        let witness = servers.iter().max_by_key(|server| server.commit()).filter(|server| server.commit() >= index);
        if witness.is_some() || self.world.checker().committed() >= index {
            let mut reasons = match witness {
                Some(witness) => [self.knows(witness, index)].into(),
                None => self.forgotten(index),
            };
            reasons.extend(servers.iter().filter_map(|server| self.conflict(server, index)));
            return reasons;
        }

        let longest = servers.iter().map(|server| server.log().last()).max_by_key(|last| last.index);
        let longest = longest.unwrap_or_default();
        if longest.index < index {
            return [Fact::NoEntry { index, last: longest }.alone()].into();
        }

        let Some(leader) = self.world.leading() else {
            let mut reasons: Vec<Reason> = [Fact::NobodyLeads.alone()].into();
            reasons.extend(self.count_copies(entry_at_index(self.world, index)));
            reasons.extend(self.no_leader());
            return reasons;
        };

        let mut reasons: Vec<Reason> = self.outage(leader).into_iter().collect();
        let Some(at) = leader.log().position(index) else {
            reasons.push(self.log_ends(leader, index));
            reasons.extend(self.leads(leader));
            return reasons;
        };
        reasons.extend(self.not_counted(leader, at));
        reasons
    }

    /// Returns the reasons why a server has not committed the entry that it appended for a client. Other servers can
    /// have another entry at its index (§5.3).
    pub(super) fn write_not_committed(&self, server: &Server, index: Index, waiting: &Waiting) -> Vec<Reason> {
        let appended_at = Position { term: waiting.term, index };
        let leader = self.world.leading();
        let committed = self.world.checker.committed_entry(index);

        let is_the_write = |entry: &Entry| self.is_write(entry, server, index, waiting);

        // The committed entry prevails, or else the leader's. If that is the write, the general answer applies.
        let prevailing = committed.or_else(|| leader?.log().entry(index));
        if prevailing.is_some_and(is_the_write) {
            return self.not_committed(index);
        }

        // Otherwise, show a conflict with the committed entries, and the removal of the write.
        let mut reasons = Vec::from_iter(self.write_conflict(server, appended_at, committed));
        let still_has_write = server.log().entry(index).is_some_and(is_the_write);
        if !still_has_write {
            reasons.extend(self.truncation(server.id, index));
        }

        match leader {
            Some(leader) if leader.id != server.id => reasons.extend(self.other_leader(leader, server.id, index)),
            Some(_) => {}
            None => {
                reasons.push(Fact::NobodyLeads.alone());
                let is_undecided = still_has_write && committed.is_none();
                if is_undecided {
                    // In Multi-Paxos, a later leader can have given the entry another term than it was appended with.
                    let now_at = server.log().position(index).unwrap_or(appended_at);
                    reasons.extend(self.count_copies(now_at));
                }
                reasons.extend(self.no_leader());
            }
        }

        // `leader` is the one with the highest term. The server can still act as the leader of an older term.
        let still_tries_to_commit = still_has_write && server.leads();
        if still_tries_to_commit {
            reasons.extend(self.not_counted(server, appended_at));
        }
        reasons
    }

    /// Returns true if an entry of any log is the write that `server` appended at `index` for a waiting client.
    fn is_write(&self, entry: &Entry, server: &Server, index: Index, waiting: &Waiting) -> bool {
        // This accepts any entry of the write's term, and in Multi-Paxos also the same request under another term.
        if !self.world.is_awaited(entry, waiting) {
            return false;
        }

        // With a broken rule, two leaders of one term can have different entries at one position. So the payload must
        // match too, unless the original is gone or has a new term.
        let original = server.log().entry(index).filter(|own| own.term == waiting.term);
        original.is_none_or(|original| original.payload == entry.payload)
    }

    /// Returns the conflict of a write with the other entry that is `committed` at its index. If there is none yet,
    /// looks for a conflict of the server's log with the last committed entry.
    fn write_conflict(&self, server: &Server, write: Position, committed: Option<&Entry>) -> Option<Reason> {
        let Some(entry) = committed else { return self.conflict(server, self.world.checker.committed()) };
        let theirs = Position { term: entry.term, index: write.index };
        Some(Fact::OtherEntry { server: server.id, has: write, theirs }.alone())
    }

    /// Names the leader that has replaced a server, and what keeps it from sending that server an entry for an index.
    fn other_leader(&self, leader: &Server, server: ServerId, index: Index) -> Vec<Reason> {
        let mut reasons = Vec::from_iter(self.leads(leader));
        if leader.log().last_index() < index {
            reasons.push(self.log_ends(leader, index));
        }
        reasons.extend(self.cut(leader.id, server));
        reasons
    }

    /// Returns the last decision with which a server removed its entry at an index.
    fn truncation(&self, id: ServerId, index: Index) -> Option<Reason> {
        let (note, since) = self.last_decision(id, |note| match note {
            Note::Truncates { from, last, .. } => (from.index..=*last).contains(&index),
            _ => false,
        })?;
        Some(decision(id, note, since))
    }

    /// Returns a reason if a server's entry is not the committed entry at its index.
    fn conflict(&self, server: &Server, index: Index) -> Option<Reason> {
        let own = server.log().entry(index)?;
        // A hole is the placeholder for a missing entry in a log of Multi-Paxos.
        if *own == raft_paxos::HOLE || server.commit() >= index {
            return None;
        }
        let committed = self.world.checker().committed_entry(index)?;

        // In Multi-Paxos, a later leader can have given the entry another term.
        let is_same = match self.world.protocol() {
            Protocol::Raft => own.term == committed.term,
            Protocol::MultiPaxos => own.payload == committed.payload,
        };

        let [has, theirs] = [own, committed].map(|entry| Position { term: entry.term, index });
        (!is_same).then(|| Fact::OtherEntry { server: server.id, has, theirs }.alone())
    }

    /// Returns the reasons why the leader has an entry and does not commit it.
    fn not_counted(&self, leader: &Server, at: Position) -> Vec<Reason> {
        let Some(view) = leader.view() else { return Vec::new() };
        let mut reasons = Vec::from_iter(self.old_term(leader, at.index));
        let takes_over_entry = |note: &raft_paxos::Note| match note {
            TakesOver { last, term, .. } => *term == at.term && at.index <= *last,
            _ => false,
        };
        reasons.extend(self.paxos_decision(leader.id, takes_over_entry));

        let has_copy = |id: ServerId| stored(&view, id) >= at.index;
        reasons.extend(self.counts(view.members, Counted::Copies(at.index), has_copy));
        if !has_copy(leader.id) {
            reasons.extend(self.pending_disk_write(leader));
        }

        let since = self.append_time(leader.id, at);
        for voter in view.members.all_voters() {
            if voter != leader.id && !has_copy(voter) {
                let matches = Fact::Matches { leader: leader.id, follower: voter, matched: stored(&view, voter) };
                let is_match_update =
                    |note: &Note| matches!(note, Note::Matches { follower, .. } if *follower == voter);
                reasons.push(matches.since(self.when_decided(leader.id, is_match_update)));
                reasons.extend(self.no_copy(leader.id, voter, since));
            }
        }
        reasons
    }

    /// Returns a reason if a leader does not count the copies of an entry that it has not committed (§5.4.2).
    pub(super) fn old_term(&self, leader: &Server, index: Index) -> Option<Reason> {
        let at = leader.log().position(index)?;
        let current = leader.term();
        let counts = at.term >= current || self.world.in_force().rules.counts_for_commit(at.term, current);
        if counts || leader.commit() >= index || self.world.protocol() != Protocol::Raft {
            return None;
        }

        let noted = |note: &Note| matches!(note, Note::NotCommitted { at: other, .. } if *other == at);
        let leads = |note: &Note| matches!(note, Note::Leads { .. });
        let since = self.when_decided(leader.id, noted).or_else(|| self.when_decided(leader.id, leads));
        Some(Fact::OldTerm { at, leader: leader.id, current }.since(since))
    }

    /// Returns the time at which a leader appended an entry, or zero if the records do not show it.
    fn append_time(&self, leader: ServerId, entry: Position) -> Time {
        let appends_entry = |note: &Note| match note {
            Note::AppendsCommand { at } | Note::AppendsNoop { at } | Note::ChangesMembers { at, .. } => *at == entry,
            _ => false,
        };
        self.last_decision(leader, appends_entry).map_or(Time::ZERO, |(_, since)| since.at)
    }

    /// Returns the reasons why a follower's copy is missing, or the message about it.
    fn no_copy(&self, leader: ServerId, voter: ServerId, since: Time) -> Vec<Reason> {
        let Some(server) = self.world.server(voter) else { return Vec::new() };
        let leader_end = Place::Server(leader);
        let voter_end = Place::Server(voter);

        let mut reasons: Vec<Reason> = self.outage(server).into_iter().collect();
        reasons.extend(self.cut(leader, voter));
        reasons.extend(self.cut(voter, leader));
        reasons.extend(self.flights(voter_end, leader_end, &TO_LEADER));
        reasons.extend(self.flights(leader_end, voter_end, &TO_FOLLOWER));
        reasons.extend(self.pending_disk_write(server));

        // Nothing is in the way now, so an earlier message may have been lost.
        if reasons.is_empty() {
            let acks = [MessageKind::AppendReply, MessageKind::StreamAck];
            let appends = [MessageKind::Append, MessageKind::Stream];
            let lost_ack = self.lost(voter_end, leader_end, &acks, since);
            reasons.extend(lost_ack.or_else(|| self.lost(leader_end, voter_end, &appends, since)));
        }
        reasons
    }

    /// Returns the servers that store an entry while there is no leader. Term 0 stands for the entry at the index that
    /// has the most copies, because only copies of one term make a majority.
    fn count_copies(&self, at: Position) -> Vec<Reason> {
        let index = at.index;
        let on_disk = |server: &Server| server.disk().log.position(index);
        let copies = |entry: Position| self.world.servers().iter().filter(|it| on_disk(it) == Some(entry)).count();
        let counted = if at.term.0 == 0 {
            let entries = self.world.servers().iter().filter_map(on_disk);
            entries.filter(|entry| entry.term != raft_paxos::HOLE.term).max_by_key(|entry| (copies(*entry), *entry))
        } else {
            Some(at)
        };

        let has_copy = |server: &Server| counted.is_some_and(|entry| server.disk().log.holds(entry));
        let holds = |id| self.world.server(id).is_some_and(has_copy);
        self.counts(self.world.latest_members(), Counted::Copies(index), holds)
    }

    pub(super) fn log_ends(&self, server: &Server, index: Index) -> Reason {
        Fact::LogEnds { server: server.id, last: server.log().last(), index }.alone()
    }

    /// Explains a committed entry that no running server knows to be committed: names the last server that knew it, and
    /// the reason why it no longer does.
    fn forgotten(&self, index: Index) -> Vec<Reason> {
        let last_commit = self.find_last(|what| match what {
            What::Decided(
                server,
                note @ (Note::Commits { index: known, .. } | Note::LearnsCommit { index: known }),
            ) if *known >= index => Some((*server, note.clone())),
            _ => None,
        });

        let mut reasons = Vec::new();
        if let Some(((id, note), since)) = last_commit {
            reasons.push(decision(id, note, since));
            reasons.extend(self.world.server(id).and_then(|server| self.outage(server)));
        }
        reasons.push(Fact::CommitForgotten { index }.alone());
        reasons
    }

    /// Reports a server whose commit index has reached `index`. If a broken rule has left another entry there than the
    /// committed one, the reason states only the commit index.
    fn knows(&self, server: &Server, index: Index) -> Reason {
        let id = server.id;
        let commit = server.commit();
        let fact = match (server.log().entry(index), self.world.checker().committed_entry(index)) {
            (Some(own), Some(committed)) if own.payload != committed.payload => Fact::Commit { server: id, commit },
            _ => Fact::KnowsCommitted { server: id, commit },
        };
        fact.since(self.first_known(id, index))
    }

    /// Returns the event at which a server first knew an index to be committed, since it last started.
    fn first_known(&self, id: ServerId, index: Index) -> Option<Since> {
        let mut first = None;
        for Record { at, event, what } in self.records.iter().rev() {
            match what {
                What::Restarted(server) if *server == id => break,
                What::Decided(server, Note::Commits { index: known, .. } | Note::LearnsCommit { index: known })
                    if *server == id =>
                {
                    if *known < index {
                        break;
                    }
                    first = Some(Since { event: *event, at: *at });
                }
                _ => {}
            }
        }
        first
    }

    /// Returns the reasons why a server does not know that an entry is committed, or the evidence that it does.
    pub(super) fn not_known(&self, id: ServerId, index: Index) -> Vec<Reason> {
        let Some(server) = self.world.server(id) else { return Vec::new() };
        if self.world.has_programs() {
            return self.not_applied(server, index);
        }
        if server.commit() >= index {
            return [self.knows(server, index)].into();
        }

        let mut reasons: Vec<Reason> = self.outage(server).into_iter().collect();
        if server.is_up() {
            reasons.push(Fact::Commit { server: id, commit: server.commit() }.alone());
        }
        reasons.extend(self.world.leading().and_then(|leader| self.old_term(leader, index)));

        // A witness is a server that does know.
        let most_advanced = self.world.servers().iter().max_by_key(|other| (other.commit(), other.term()));
        let Some(witness) = most_advanced.filter(|other| other.commit() >= index) else {
            reasons.extend(self.not_committed(index));
            return reasons;
        };
        reasons.push(self.knows(witness, index));
        reasons.extend(self.conflict(server, index));

        match self.world.leading() {
            Some(leader) if leader.id != id => reasons.extend(self.not_informed(leader, server, index)),
            _ => reasons.extend(self.no_leader()),
        }
        reasons
    }

    /// Returns the reasons why the leader has not told a server that an entry is committed.
    fn not_informed(&self, leader: &Server, server: &Server, index: Index) -> Vec<Reason> {
        let id = server.id;
        let mut reasons: Vec<Reason> = self.outage(leader).into_iter().collect();
        if server.log().last_index() < index {
            reasons.push(self.log_ends(server, index));
        }

        let is_outsider = leader.view().is_some_and(|view| view.followers.iter().all(|follower| follower.server != id));
        if is_outsider {
            reasons.push(Fact::SendsNothing { leader: leader.id, server: id }.alone());
            return reasons;
        }

        reasons.extend(self.cut(leader.id, id));
        if leader.commit() < index {
            reasons.push(Fact::Commit { server: leader.id, commit: leader.commit() }.alone());
            return reasons;
        }

        let mut with_commit = self.world.flights();
        with_commit.retain(|flight| flight.to == Place::Server(id) && tells_commit(self.world, flight, index));
        reasons.extend(with_commit.iter().map(|flight| self.flight(flight)));
        if with_commit.is_empty() {
            reasons.extend(self.next_heartbeat(leader, server, index));
        }
        reasons
    }

    /// Returns a reason if the leader's next heartbeat will tell a server that an entry is committed.
    fn next_heartbeat(&self, leader: &Server, server: &Server, index: Index) -> Option<Reason> {
        // A follower takes over the commit index only as far as its log is known to match.
        let is_matched = stored(&leader.view()?, server.id) >= index;
        let is_reachable = hears(self.world, server.id, leader.id);
        let would_accept = server.term() <= leader.term() && server.log().last_index() >= index;
        if !(is_matched && is_reachable && would_accept) {
            return None;
        }

        let (_, due) = leader.heartbeat_timer()?;
        Some(Fact::NextWord { leader: leader.id, server: server.id, left: due.since(self.now()) }.alone())
    }
}

/// Returns true if a message would tell its receiver now that the entry at an index is committed.
pub(crate) fn tells_commit(world: &World, flight: &Flight, index: Index) -> bool {
    let Parcel::Raft(envelope) = &flight.parcel else { return false };
    let carried = match envelope.message {
        Message::AppendEntries { commit, .. }
        | Message::StreamEntries { commit, .. }
        | Message::Heartbeat { commit, .. } => commit,
        Message::InstallSnapshot { last, .. } => last.index,
        _ => return false,
    };
    carried >= index && commit_after(world, flight).is_none_or(|commit| commit >= index)
}
