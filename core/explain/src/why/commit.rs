//! The reasons why an entry is not committed, or why a server does not know that it is (§5.3, §5.4.2).

use alloc::vec::Vec;

use raft_core::{Entry, Index, Log, Message, Note, Position, RuleSet, ServerId, Time};
use raft_paxos::Note::TakesOver;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::{Server, Waiting};
use raft_sim_scenario::{MessageKind, Protocol};

use super::fact::{Counted, Fact, Reason, Since};
use super::goal::{meant, stored};
use super::past::Past;
use crate::figure_2::commit_after;

/// The messages that carry entries to a follower.
const THERE: [MessageKind; 3] = [MessageKind::Append, MessageKind::Stream, MessageKind::Snapshot];

/// The messages that acknowledge entries to a leader.
const BACK: [MessageKind; 5] = [
    MessageKind::AppendReply,
    MessageKind::StreamAck,
    MessageKind::SnapshotReply,
    MessageKind::HeartbeatReply,
    MessageKind::StreamOpen,
];

impl Past<'_> {
    pub(super) fn not_committed(&self, index: Index) -> Vec<Reason> {
        let servers = self.world.servers();
        let knows = servers.iter().max_by_key(|server| server.commit()).filter(|server| server.commit() >= index);
        if knows.is_some() || self.world.checker().committed() >= index {
            let mut reasons = knows.map_or_else(|| self.forgotten(index), |knows| [self.knows(knows, index)].into());
            reasons.extend(servers.iter().filter_map(|server| self.replaced(server, index)));
            return reasons;
        }
        let longest = servers.iter().map(|server| server.log().last()).max_by_key(|last| last.index);
        let longest = longest.unwrap_or_default();
        if longest.index < index {
            return [Fact::NoEntry { index, last: longest }.alone()].into();
        }
        let Some(leader) = self.world.leading() else {
            let mut reasons: Vec<Reason> = [Fact::NobodyLeads.alone()].into();
            reasons.extend(self.stored(meant(self.world, index)));
            reasons.extend(self.no_leader());
            return reasons;
        };
        let mut reasons: Vec<Reason> = self.out(leader).into_iter().collect();
        let Some(at) = leader.log().position(index) else {
            reasons.push(self.ends(leader, index));
            reasons.extend(self.leads(leader));
            return reasons;
        };
        reasons.extend(self.not_counted(leader, at));
        reasons
    }

    /// Returns the reasons why a server has not committed the entry that it appended for a client. Other servers can
    /// have another entry at its index (§5.3).
    pub(super) fn write_not_committed(&self, server: &Server, index: Index, waiting: &Waiting) -> Vec<Reason> {
        let (at, checker) = (Position { term: waiting.term, index }, &self.world.checker);
        let (committed, leader) = (checker.committed_entry(index), self.world.leading());
        // Two leaders of one term can have different entries at one position.
        let own = server.log().entry(index).filter(|own| own.term == waiting.term);
        let is_its =
            |entry: &Entry| self.world.is_awaited(entry, waiting) && own.is_none_or(|own| own.payload == entry.payload);
        let is_kept = server.log().entry(index).is_some_and(is_its);
        let mut reasons = Vec::new();
        match committed {
            Some(entry) if is_its(entry) => return self.not_committed(index),
            Some(entry) => {
                let theirs = Position { term: entry.term, index };
                reasons.push(Fact::OtherEntry { server: server.id, has: at, theirs }.alone());
            }
            None if leader.and_then(|leader| leader.log().entry(index)).is_some_and(is_its) => {
                return self.not_committed(index);
            }
            None => reasons.extend(self.replaced(server, checker.committed())),
        }
        if !is_kept {
            let removes = |note: &Note| matches!(note, Note::Truncates { from, last, .. } if (from.index..=*last).contains(&index));
            let removed = self.decided(server.id, removes);
            reasons.extend(removed.map(|(note, since)| Fact::Decided { server: server.id, note }.since(Some(since))));
        }
        match leader {
            Some(leader) if leader.id != server.id => {
                reasons.extend(self.leads(leader));
                reasons.extend((leader.log().last_index() < index).then(|| self.ends(leader, index)));
                reasons.extend(self.cut(leader.id, server.id));
            }
            Some(_) => {}
            None => {
                reasons.push(Fact::NobodyLeads.alone());
                if is_kept && committed.is_none() {
                    reasons.extend(self.stored(server.log().position(index).unwrap_or(at)));
                }
                reasons.extend(self.no_leader());
            }
        }
        if is_kept && server.leads() {
            reasons.extend(self.not_counted(server, at));
        }
        reasons
    }

    /// Returns a reason if a server's entry is not the committed entry at its index.
    fn replaced(&self, server: &Server, index: Index) -> Option<Reason> {
        let own = server.log().entry(index).filter(|own| **own != raft_paxos::HOLE && server.commit() < index)?;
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
        let renews = |note: &raft_paxos::Note| matches!(note, TakesOver { last, term, .. } if *term == at.term && at.index <= *last);
        reasons.extend(self.told_of_paxos(leader.id, renews));
        let has = |id: ServerId| stored(&view, id) >= at.index;
        reasons.extend(self.counts(view.members, Counted::Copies(at.index), has));
        if !has(leader.id) {
            reasons.extend(self.disk(leader));
        }
        let since = self.appended(leader.id, at);
        for voter in view.members.all_voters() {
            if voter != leader.id && !has(voter) {
                let matches = Fact::Matches { leader: leader.id, follower: voter, matched: stored(&view, voter) };
                let news = |note: &Note| matches!(note, Note::Matches { follower, .. } if *follower == voter);
                reasons.push(matches.since(self.when_decided(leader.id, news)));
                reasons.extend(self.no_copy(leader.id, voter, since));
            }
        }
        reasons
    }

    /// Returns a reason if a leader does not count the copies of an entry that it has not committed (§5.4.2).
    fn old_term(&self, leader: &Server, index: Index) -> Option<Reason> {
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

    fn appended(&self, leader: ServerId, entry: Position) -> Time {
        let of = |note: &Note| match note {
            Note::AppendsCommand { at } | Note::AppendsNoop { at } | Note::ChangesMembers { at, .. } => *at == entry,
            _ => false,
        };
        self.decided(leader, of).map_or(Time::ZERO, |(_, since)| since.at)
    }

    /// Returns the reasons why a follower's copy is missing, or the message about it.
    fn no_copy(&self, leader: ServerId, voter: ServerId, since: Time) -> Vec<Reason> {
        let Some(server) = self.world.server(voter) else { return Vec::new() };
        let (here, there) = (Place::Server(leader), Place::Server(voter));
        let mut reasons: Vec<Reason> = self.out(server).into_iter().collect();
        reasons.extend(self.cut(leader, voter));
        reasons.extend(self.cut(voter, leader));
        reasons.extend(self.flights(there, here, &BACK));
        reasons.extend(self.flights(here, there, &THERE));
        reasons.extend(self.disk(server));
        if reasons.is_empty() {
            let lost = self.lost(there, here, &BACK[..2], since);
            reasons.extend(lost.or_else(|| self.lost(here, there, &THERE[..2], since)));
        }
        reasons
    }

    /// Returns the servers that store an entry while there is no leader. With term 0, any entry at the index counts.
    fn stored(&self, at: Position) -> Vec<Reason> {
        let index = at.index;
        let has = |log: &Log| match at.term.0 {
            0 => log.last_index() >= index && log.entry(index) != Some(&raft_paxos::HOLE),
            _ => log.holds(at),
        };
        let holds = |id| self.world.server(id).is_some_and(|server| has(&server.disk().log));
        self.counts(self.latest_members(), Counted::Copies(index), holds)
    }

    fn ends(&self, server: &Server, index: Index) -> Reason {
        Fact::LogEnds { server: server.id, last: server.log().last(), index }.alone()
    }

    /// Explains a committed entry that no running server knows to be committed: names the last server that knew it, and
    /// the reason why it no longer does.
    fn forgotten(&self, index: Index) -> Vec<Reason> {
        let knew = self.last(|what| match what {
            What::Decided(
                server,
                note @ (Note::Commits { index: known, .. } | Note::LearnsCommit { index: known }),
            ) if *known >= index => Some((*server, note.clone())),
            _ => None,
        });
        let mut reasons = Vec::new();
        if let Some(((id, note), since)) = knew {
            reasons.push(Fact::Decided { server: id, note }.since(Some(since)));
            reasons.extend(self.world.server(id).and_then(|server| self.out(server)));
        }
        reasons.push(Fact::CommitForgotten { index }.alone());
        reasons
    }

    /// Returns the commit index of a server that has passed an index. With a broken rule, it has another entry there.
    fn knows(&self, server: &Server, index: Index) -> Reason {
        let (id, commit) = (server.id, server.commit());
        let both = server.log().entry(index).zip(self.world.checker().committed_entry(index));
        let fact = match both.is_none_or(|(own, committed)| own.payload == committed.payload) {
            true => Fact::KnowsCommitted { server: id, commit },
            false => Fact::Commit { server: id, commit },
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

    pub(super) fn not_known(&self, id: ServerId, index: Index) -> Vec<Reason> {
        let Some(server) = self.world.server(id) else { return Vec::new() };
        if server.commit() >= index {
            return [self.knows(server, index)].into();
        }
        let mut reasons: Vec<Reason> = self.out(server).into_iter().collect();
        if server.is_up() {
            reasons.push(Fact::Commit { server: id, commit: server.commit() }.alone());
        }
        reasons.extend(self.world.leading().and_then(|leader| self.old_term(leader, index)));
        let others = self.world.servers().iter();
        let knows = others.max_by_key(|other| (other.commit(), other.term())).filter(|other| other.commit() >= index);
        let Some(knows) = knows else {
            reasons.extend(self.not_committed(index));
            return reasons;
        };
        reasons.push(self.knows(knows, index));
        reasons.extend(self.replaced(server, index));
        let Some(leader) = self.world.leader().filter(|leader| *leader != id) else {
            reasons.extend(self.no_leader());
            return reasons;
        };
        let Some(leading) = self.world.server(leader) else { return reasons };
        reasons.extend(self.out(leading));
        if server.log().last_index() < index {
            reasons.push(self.ends(server, index));
        }
        let sends_to = |view: &raft_core::View<'_>| view.followers.iter().any(|follower| follower.server == id);
        if leading.view().is_some_and(|view| !sends_to(&view)) {
            reasons.push(Fact::SendsNothing { leader, server: id }.alone());
            return reasons;
        }
        reasons.extend(self.cut(leader, id));
        if leading.commit() < index {
            reasons.push(Fact::Commit { server: leader, commit: leading.commit() }.alone());
            return reasons;
        }
        let mut telling = self.world.flights();
        telling.retain(|flight| flight.to == Place::Server(id) && tells_commit(self.world, flight, index));
        reasons.extend(telling.iter().map(|flight| self.flight(flight)));
        // A follower takes over the commit index only as far as its log is known to match.
        let is_matched = leading.view().is_some_and(|view| stored(&view, id) >= index);
        let is_reached = leading.runs() && server.runs() && !self.world.is_cut(leader, id);
        let would_learn =
            is_matched && is_reached && server.term() <= leading.term() && server.log().last_index() >= index;
        if telling.is_empty()
            && would_learn
            && let Some((_, due)) = leading.heartbeat_timer()
        {
            reasons.push(Fact::NextWord { leader, server: id, left: due.since(self.now()) }.alone());
        }
        reasons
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
