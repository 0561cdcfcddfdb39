//! The reason for a server's state. Each role has a file of its own; this one has what does not depend on the role:
//! a crash, a pause, a removal, and the values that a restart has cost.

use raft_core::{Index, Membership, Note, RoleName, ServerId, View};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Action;
use raft_sim_scenario::text::Text;

use super::reason::sentence;
use super::{Claim, Inspector, Reason};
use crate::narration::quoted;

/// The number of entries among which an example of a write is looked for.
const MAX_ENTRIES: usize = 64;

impl Inspector<'_> {
    pub(super) fn server(&self, host: &Server) -> Reason {
        let Some(view) = host.view() else { return self.brief(self.down(host)) };
        if !host.runs() {
            return self.paused(&view);
        }

        let reason = match (view.role, self.outside_cluster(&view)) {
            (RoleName::Leader, _) => self.leader(&view),
            (_, Some(reason)) => return reason,
            (RoleName::Candidate | RoleName::PreCandidate, None) => self.candidate(&view),
            (RoleName::Follower, None) => self.follower(host, &view),
        };

        match self.forgotten_values(host, &view) {
            Some(values) => self.brief(reason.leaving_room().and(values)),
            None => self.brief(reason),
        }
    }

    fn down(&self, host: &Server) -> Reason {
        let server = host.id;
        let is_disk_empty = host.term().0 == 0 && host.log().last_index().0 == 0;
        let first = match self.disk_damage(server, self.records.len()) {
            Some(damage) => text!("{server} is down, and {damage}.", server, damage),
            None if is_disk_empty => text!("{server} is down, and its disk is empty.", server),
            None => text!("{server} is down: it has crashed, and only its disk is left.", server),
        };

        let mut reason = Reason::plain(first);
        if self.is_outside(server) && !is_disk_empty {
            return reason.and(text!("Besides, it has been removed from the cluster."));
        }
        if self.first_committed_write(host, host.log().base().index).is_some() {
            reason =
                reason.and(text!("Its values were in memory, and after a restart it rebuilds them from its disk."));
        }
        reason
    }

    fn paused(&self, view: &View<'_>) -> Reason {
        let server = view.id;
        let first = text!("{server} is paused: it keeps its role, but handles no message or timer.", server);
        let newer = self.world.leading().filter(|leader| leader.term() > view.term);
        Reason::plain(first).and(newer.map(|leader| sentence(has_not_heard_of(leader))).unwrap_or_default())
    }

    /// Says how a server's disk was damaged in its last downtime before the record `end`, as a clause.
    pub(super) fn disk_damage(&self, server: ServerId, end: usize) -> Option<Text> {
        let earlier = self.records[..end].iter().rev().map(|record| &record.what);
        let mut downtime = earlier.take_while(|what| !matches!(what, What::Crashed(id, _) if *id == server));
        downtime.find_map(|what| match *what {
            What::Wiped(id) if id == server => Some(text!("its disk was wiped")),
            What::LostEntries { server: id, .. } if id == server => Some(text!("its disk lost the end of its log")),
            What::ForgotVote { server: id, .. } if id == server => Some(text!("its disk lost its vote")),
            _ => None,
        })
    }

    /// Returns a sentence if a restarted server has a committed write in its log, and not in its state machine.
    fn forgotten_values(&self, host: &Server, view: &View<'_>) -> Option<Text> {
        let server = host.id;
        if view.commit > view.snapshot.index {
            return None;
        }

        // An entry that has arrived since the restart was never applied here.
        let last_change = self.last_record(&|what| match what {
            What::Restarted(id) | What::Decided(id, Note::Stores { .. } | Note::LearnsCommit { .. }) => *id == server,
            _ => false,
        })?;
        let What::Restarted(_) = self.records[last_change].what else { return None };

        let write = quoted(&self.first_committed_write(host, view.commit)?.operation);
        Some(text!(
            "The crash erased its values and its commit index, so it applies {write} from its log only when it learns of the commit.",
            write
        ))
    }

    /// Returns the first committed write in a server's log after an index.
    fn first_committed_write(&self, host: &Server, after: Index) -> Option<Request> {
        let indexes = Index::all(after.next()..=host.log().last_index()).take(MAX_ENTRIES);
        let entries = indexes.filter_map(|index| self.committed_at(index)).filter(|entry| host.log().holds(*entry));
        entries.filter_map(|entry| self.request_in(entry)).find(|request| !request.operation.is_read())
    }

    /// Returns a reason if a server is not in the cluster, whether or not it knows that.
    fn outside_cluster(&self, view: &View<'_>) -> Option<Reason> {
        let server = view.id;
        if !self.is_outside(server) {
            return None;
        }
        if self.world.waiting_newcomers().any(|id| id == server) {
            return Some(self.waiting_newcomer(server));
        }
        // A forced cluster removes the others only from its own configuration, and the old cluster can go on.
        let is_forced = self.finished_actions().any(|action| matches!(action, Action::ForceNewCluster(_)));
        if is_forced && view.members.contains(server) {
            return None;
        }

        let state = text!("{server} is not in the cluster", server);
        let was_member = self.world.members_at_start().contains(server) || view.members_index.0 > 0;
        let cause = match was_member {
            true => text!("a committed membership change has removed it"),
            false => text!("no current configuration includes it"),
        };
        let effect = match view.members.contains(server) {
            true => text!("Its own log lacks that change, and a leader sends entries only to members."),
            false => text!("A leader sends entries and heartbeats only to members."),
        };
        Some(Reason::new(Claim::State, state, cause).and(effect).see("§6"))
    }

    /// Returns true if the committed configuration lacks a server, and neither a later one nor the leader includes it.
    pub(super) fn is_outside(&self, server: ServerId) -> bool {
        let (index, members) = self.committed_members();
        let includes_it = |view: View<'_>| {
            let is_newer = view.members_index > index || self.world.leader() == Some(view.id);
            is_newer && view.members_index >= index && view.members.contains(server)
        };
        !members.contains(server) && !self.world.servers().iter().filter_map(Server::view).any(includes_it)
    }

    /// Returns the newest committed configuration that a server or a record has, with its index.
    pub(super) fn committed_members(&self) -> (Index, &Membership) {
        let mut newest = (Index(0), self.world.members_at_start());
        for view in self.world.servers().iter().filter_map(Server::view) {
            if view.members_index > newest.0 && view.members_index <= view.commit {
                newest = (view.members_index, view.members);
            }
        }

        // The servers that knew of a commit may have crashed.
        for record in self.records {
            if let What::Decided(_, Note::ChangesMembers { at, membership }) = &record.what
                && at.index > newest.0
                && self.committed_at(at.index) == Some(*at)
            {
                newest = (at.index, membership);
            }
        }
        newest
    }
}

/// Says that a server does not know of a leader, as a clause.
pub(super) fn has_not_heard_of(leader: &Server) -> Text {
    text!("it has not heard that {leader} leads term {term}", leader = leader.id, term = leader.term())
}
