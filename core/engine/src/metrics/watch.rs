//! The observations from which a world computes its metrics.

use raft_core::{Index, RoleName, Rules, ServerId, Time};
use raft_sim_scenario::Protocol;

use super::{Column, Metrics, ServerColumn};
use crate::world::World;
use crate::world::node_host::{Condition, Host, Server};
use crate::world::progress::Progress;
use crate::world::standing::Standing;

impl World {
    /// Returns the metrics.
    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// Returns the highest index that is known to be committed.
    #[doc(hidden)]
    pub fn committed(&self) -> Index {
        self.outside.as_ref().map_or(self.checker.committed(), |outside| outside.committed)
    }

    /// Records the commit of an entry that no reported log shows.
    pub(crate) fn measure_commit_since(&mut self, appended: Time) {
        self.metrics.tally.commits.add(self.now.since(appended));
    }

    /// Restarts the metrics.
    pub(crate) fn measure_anew(&mut self) {
        self.metrics.restart(self.now, self.committed());
    }

    /// Stops the metrics, for callers that try many worlds.
    #[doc(hidden)]
    pub fn measure_no_more(&mut self) {
        self.metrics = Metrics { off: true, ..Metrics::new(core::iter::empty()) };
        self.progress = Progress::default();
    }

    /// Records that a disk write of a server begins or ends, if it blocks the server for long.
    pub(crate) fn measure_block(&mut self, id: ServerId) {
        self.metrics.blocks |= !self.metrics.off && self.is_blocked_for_long(id);
    }

    /// Completes the columns that end before a time.
    pub(crate) fn turn_columns(&mut self, until: Time) {
        if self.metrics.off {
            return;
        }
        // After a write, a server handles all that waited for its disk. Only the result counts.
        if until > self.now && core::mem::take(&mut self.metrics.blocks) {
            self.look_around();
        }
        while self.metrics.series.turns() <= until {
            self.turn_column();
        }
        let committed = self.committed();
        if let Some(writes) = &mut self.metrics.writes {
            writes.advance(until, committed, self.setup.protocol != Protocol::MultiPaxos);
        }
    }

    /// Returns the time that the busiest link needs for the messages that wait in front of it.
    #[doc(hidden)]
    pub fn longest_link_queue(&self) -> Time {
        self.network.longest_queue(self.now)
    }

    /// Returns the time that the busiest disk needs for its incomplete writes.
    #[doc(hidden)]
    pub fn longest_disk_queue(&self) -> Time {
        let last_writes = self.servers.iter().filter_map(|server| server.process()?.disk.unsynced.back());
        last_writes.map(|write| write.due.since(self.now)).max().unwrap_or_default()
    }

    fn turn_column(&mut self) {
        let gauges = self.gauges(self.metrics.series.turns());
        let committed = self.committed();
        let Metrics { series, servers, committed: before, .. } = &mut self.metrics;
        series.open.committed = (committed.0 - before.0) as u32;
        *before = committed;
        for (server, gauges) in servers.iter_mut().zip(&gauges.servers) {
            server.most_lag = server.most_lag.max(gauges.lag);
        }
        series.turn(&gauges);
    }

    /// Returns the state at a time before the next event.
    pub(crate) fn gauges(&self, at: Time) -> Column {
        let committed = self.committed();
        let of_server = |server: &Server| {
            let (writes, inbox) = match &server.host {
                Host::Up(process) => (process.disk.unsynced.len(), 0),
                Host::Paused(process, inbox) => (process.disk.unsynced.len(), inbox.len()),
                Host::Down(_) => (0, 0),
            };
            let lag = committed.0.saturating_sub(server.log().last_index().0) as u32;
            ServerColumn { lag, writes: writes as u32, inbox: inbox as u32, ..ServerColumn::default() }
        };
        let moving = self.queue.arrivals().count();
        let wishes = self.clients.iter().map(|client| client.wishes.len() + usize::from(client.current.is_some()));
        Column {
            in_flight: (moving + self.network.held.len()) as u32,
            queue: self.network.longest_queue(at),
            wishes: wishes.sum::<usize>() as u32,
            servers: self.servers.iter().map(of_server).collect(),
            ..Column::default()
        }
    }

    /// Records a step of a server. `sign` is the server whose message showed that there is a leader.
    pub(crate) fn measure(&mut self, id: ServerId, before: Standing, after: Standing, sign: Option<ServerId>) {
        if self.metrics.off {
            return;
        }
        let now = self.now;
        if after.leads().is_some()
            && before != after
            && let Some(leader) = self.metrics.server_mut(id)
        {
            let empty = u64::from(self.settings.no_op());
            if before.leads() != after.leads() {
                // Only a leader of Multi-Paxos gets entries with its election.
                (leader.inherited, leader.steady_after) =
                    (before.last.max(Index(after.last.0.saturating_sub(empty))), None);
            }
            if after.commit.0 >= leader.inherited.0 + empty {
                leader.steady_after.get_or_insert(after.last);
            }
            let from = before.last.max(leader.inherited);
            self.metrics.appended(now, id, after.term, from, after.last);
        }
        if after.commit > before.commit
            && let Some(server) = self.servers.iter().find(|server| server.id == id)
        {
            self.metrics.committed(now, id, after.commit, |index| server.log().term(index));
        }
        let follows = if after.role == RoleName::Follower { after.leader } else { None };
        if let Some(leader) = follows.filter(|leader| sign == Some(*leader)) {
            let heartbeat = self.settings.heartbeat(leader);
            self.metrics.hears(now, id, Some((leader, heartbeat)));
        } else if follows != before.leader {
            self.metrics.hears(now, id, None);
        }
        self.record_progress(id, before, after);
        let changed = (before.role, before.term) != (after.role, after.term);
        if changed {
            self.metrics.changed(now, before, after);
        }
        if changed || before.members != after.members {
            self.look_around();
        } else if after.commit > before.commit {
            self.measure_next_commit();
        }
    }

    /// Ends the wait for a commit if a leader reaches a majority, and has committed the entries of its election.
    fn measure_next_commit(&mut self) {
        if self.metrics.awaits_commit.is_none() || self.metrics.leaderless.is_some() {
            return;
        }
        let leader = self.leader().and_then(|leader| self.metrics.server_mut(leader));
        if leader.is_some_and(|leader| leader.steady_after.is_some()) {
            self.metrics.tally.longest_until_commit = self.metrics.longest_until_commit(self.now);
            self.metrics.awaits_commit = None;
        }
    }

    /// Records which servers lead, are candidates, or run.
    pub(crate) fn look_around(&mut self) {
        if self.metrics.off {
            return;
        }
        let runs = |id| self.server(id).is_some_and(Server::runs);
        let has_leader = self.has_leader_among(runs);
        let is_available = has_leader && self.has_leader_among(|id| runs(id) && !self.is_blocked_for_long(id));
        self.metrics.led(self.now, is_available);
        self.measure_next_commit();
        // A leader can commit between its long disk writes. If it does not, the stall is a missing commit.
        self.progress.led(self.now, has_leader);
        let stands = |server: &Server| {
            let role = server.view().map(|view| view.role);
            server.is_up() && matches!(role, Some(RoleName::PreCandidate | RoleName::Candidate))
        };
        if !self.servers.iter().any(stands) {
            self.metrics.campaign = None;
        }
        for server in &self.servers {
            if !server.runs() {
                self.metrics.hears(self.now, server.id, None);
            }
            if server.condition() == Condition::Down
                && let Some(watched) = self.metrics.server_mut(server.id)
            {
                watched.appended.clear();
            }
        }
    }

    /// Returns true if the servers that work include a leader, and the connected majority that it needs.
    fn has_leader_among(&self, works: impl Fn(ServerId) -> bool) -> bool {
        let leaders = self.servers.iter().filter(|server| server.leads() && works(server.id));
        leaders.filter_map(Server::view).any(|leader| {
            let is_connected = |id| id == leader.id || !(self.is_cut(leader.id, id) || self.is_cut(id, leader.id));
            leader.members.tally(&Rules::PAPER, |id| works(id) && is_connected(id)).agreed
        })
    }

    /// Returns true if a disk write blocks a server for longer than the shortest election timeout of the others. For the
    /// clients and the other servers, it is then the same as a paused server. A shorter write only makes it slow.
    fn is_blocked_for_long(&self, id: ServerId) -> bool {
        let blocked = self.blocked_time(id);
        if blocked == Time::ZERO {
            return false;
        }
        let timeout = |server: &Server| server.pace().lasts(self.settings.election_timeout(server.id).start);
        let others = self.servers.iter().filter(|server| server.id != id).map(timeout).min();
        blocked > others.or_else(|| self.server(id).map(timeout)).unwrap_or_default()
    }
}
