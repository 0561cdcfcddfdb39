//! The commits that the metrics count, also after a violation.
//!
//! In a safe run, an entry is committed when the first server applies it. After a violation, a leader can commit
//! another entry at an index that was committed before. That is a commit too, and the leader's log then decides which
//! of the earlier writes of the load survive.

use raft_core::{Entry, Index, Position, ServerId};
use raft_sim_scenario::Protocol;

use super::writes::LeaderWrites;
use crate::world::kv_store::Request;
use crate::world::node_host::Server;
use crate::world::{World, load};

impl World {
    /// Counts an entry that a server is about to apply, if that shows a new commit. `request` is its command.
    #[inline]
    pub(crate) fn measure_applied(&mut self, id: ServerId, index: Index, entry: &Entry, request: Option<&Request>) {
        let is_first_to_apply = index > self.checker.committed();
        if self.metrics.is_off || !(is_first_to_apply || self.commits_another_entry(id, index, entry)) {
            return;
        }

        let serial = request.and_then(load::serial_of);
        let may_lack_commits = !is_first_to_apply || !self.checker.violations().is_empty();
        // An outdated leader gets no load, so its other commits say nothing about the writes.
        let takes_over = self.metrics.committer != Some(id) && (serial.is_some() || self.leader() == Some(id));
        if may_lack_commits && takes_over {
            self.metrics.committer = Some(id);
            self.compare_writes_with_log(id);
        }

        let is_new_write = self.count_commit(Position { term: entry.term, index }, serial);

        // The series follows the highest committed index, which this commit does not move. An inherited entry can have
        // been counted under an earlier leader.
        if !is_first_to_apply
            && (is_new_write || self.metrics.server_mut(id).is_some_and(|leader| index > leader.inherited))
        {
            self.metrics.series.open.committed += 1;
        }
    }

    /// Counts the commit of an entry. Returns true for a write of the load that no leader has committed before.
    pub(crate) fn count_commit(&mut self, entry: Position, serial: Option<u64>) -> bool {
        let latency = self.metrics.writes.as_mut().and_then(|writes| writes.commit(self.now, entry, serial));
        if let Some(latency) = latency {
            self.metrics.tally.write_latencies.add(latency);
        }
        latency.is_some()
    }

    /// Returns true if a server leads, and its entry is not the one that was first committed at this index.
    fn commits_another_entry(&self, id: ServerId, index: Index, entry: &Entry) -> bool {
        // In Multi-Paxos, each new leader gives an entry its own term.
        let is_same = |first: &Entry| {
            first.payload == entry.payload && (first.term == entry.term || self.protocol() == Protocol::MultiPaxos)
        };
        self.server(id).is_some_and(Server::leads) && !self.checker.committed_entry(index).is_some_and(is_same)
    }

    /// Counts the writes that a leader lacks as lost, and the committed ones that it has as committed.
    fn compare_writes_with_log(&mut self, id: ServerId) {
        let terms_are_final = self.protocol() != Protocol::MultiPaxos;
        // `self.server` would also borrow the metrics.
        let Some(leader) = self.servers.iter().find(|server| server.id == id) else { return };
        let Some(writes) = &mut self.metrics.writes else { return };
        let log = leader.log();

        let in_log = log.iter().filter_map(|entry| load::serial_of(&Request::of_entry(entry)?)).collect();
        // Each write of the load sets one key to its serial number.
        let applied = || leader.store()?.value(load::KEY)?.parse().ok();
        let has_snapshot = log.base().index > Index(0);
        writes.follow_leader(&LeaderWrites { in_log, applied: if has_snapshot { applied() } else { None } });

        if terms_are_final {
            writes.lose_entries(&|entry| !log.holds(entry));
        }
    }
}
