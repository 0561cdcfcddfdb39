//! The hooks through which a world updates its metrics.
//!
//! `measure` follows each step of a server. `measure_cluster` checks the whole cluster for a leader and candidates, and
//! `complete_columns` advances the time series. A *gauge* is a value at one moment, such as the length of a queue.

use raft_core::{Index, RoleName, Rules, ServerId, Time};
use raft_sim_scenario::Protocol;

use super::{AppendedEntry, Column, LeaderContact, Metrics, ServerColumn};
use crate::world::World;
use crate::world::network::{Hold, Place};
use crate::world::node_host::{Condition, Host, Server};
use crate::world::outside::Reportable;
use crate::world::progress::Progress;
use crate::world::server_summary::ServerSummary;

impl World {
    /// Returns the metrics.
    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// Returns the highest index that is known to be committed.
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
    pub fn measure_no_more(&mut self) {
        self.metrics = Metrics { is_off: true, ..Metrics::new(core::iter::empty()) };
        self.progress = Progress::default();
    }

    /// Records that a disk write of a server begins or ends, if it blocks the server for long.
    pub(crate) fn measure_block(&mut self, id: ServerId) {
        self.metrics.has_blocking_changed |= !self.metrics.is_off && self.is_blocked_for_long(id);
    }

    /// Completes the columns that end before a time.
    pub(crate) fn complete_columns(&mut self, until: Time) {
        if self.metrics.is_off {
            return;
        }

        // After a write, a server handles all that waited for its disk, and may block again at once. The cluster is
        // therefore measured only when the clock moves on.
        if until > self.now && core::mem::take(&mut self.metrics.has_blocking_changed) {
            self.measure_cluster();
        }

        while self.metrics.series.open_until() <= until {
            self.complete_column();
        }

        if let Some(writes) = &mut self.metrics.writes {
            let terms_are_final = self.setup.protocol != Protocol::MultiPaxos;
            writes.advance(until, terms_are_final);
        }
    }

    /// Returns the time that the busiest link needs for the messages that wait in front of it.
    pub fn longest_link_queue(&self) -> Time {
        self.network.longest_queue(self.now)
    }

    /// Returns the time that the busiest disk needs for its incomplete writes.
    pub fn longest_disk_queue(&self) -> Time {
        let last_writes = self.servers.iter().filter_map(|server| server.process()?.disk.unsynced.back());
        last_writes.map(|write| write.due.since(self.now)).max().unwrap_or_default()
    }

    fn complete_column(&mut self) {
        let gauges = self.gauges(self.metrics.series.open_until());
        let committed = self.committed();

        let Metrics { series, servers, committed: committed_before, .. } = &mut self.metrics;
        series.open.committed += (committed.0 - committed_before.0) as u32;
        *committed_before = committed;

        for (server, gauges) in servers.iter_mut().zip(&gauges.servers) {
            server.max_lag = server.max_lag.max(gauges.lag);
        }
        series.complete_column(&gauges);
    }

    /// Returns the state at a time before the next event.
    pub(crate) fn gauges(&self, at: Time) -> Column {
        let committed = self.committed();
        let omits_logs = self.omits(Reportable::Log);
        let of_server = |server: &Server| {
            let (writes, inbox) = match &server.host {
                Host::Up(process) => (process.disk.unsynced.len(), 0),
                Host::Paused(process, inbox) => (process.disk.unsynced.len(), inbox.len()),
                Host::Down(_) => (0, 0),
            };
            // A log can be long enough and still lack entries, because it ends with those of an old leader.
            let stored = if omits_logs { committed } else { self.checker.last_committed_in(server.log(), committed) };
            let lag = (committed.0 - stored.0) as u32;
            ServerColumn { lag, writes: writes as u32, inbox: inbox as u32, ..ServerColumn::default() }
        };

        let moving = self.queue.arrivals().count();
        let open_operations =
            self.clients.iter().map(|client| client.wishes.len() + usize::from(client.current.is_some()));
        Column {
            in_flight: (moving + self.network.held.len()) as u32,
            queue: self.network.longest_queue(at),
            wishes: open_operations.sum::<usize>() as u32,
            servers: self.servers.iter().map(of_server).collect(),
            ..Column::default()
        }
    }

    /// Records a step of a server. `heartbeat_from` is the server whose message showed that there is a leader.
    pub(crate) fn measure(
        &mut self,
        id: ServerId,
        before: ServerSummary,
        after: ServerSummary,
        heartbeat_from: Option<ServerId>,
    ) {
        if self.metrics.is_off {
            return;
        }

        let has_committed = after.commit > before.commit;
        let has_new_role_or_term = (before.role, before.term) != (after.role, after.term);

        // This comes first, because `measure_commits` and `measure_next_commit` read what it stores.
        if after.leads().is_some() && before != after {
            self.measure_leader_log(id, before, after);
        }
        self.measure_commits(id, before, after);
        if after.last > before.last {
            self.metrics.catches_up(id, before.last, self.committed());
        }
        self.measure_contact(id, before, after, heartbeat_from);
        self.record_progress(id, before, after);
        if has_new_role_or_term {
            self.metrics.record_transition(self.now, before, after);
        }

        // This follows `record_transition`, which needs the election's start before `measure_cluster` clears it.
        if has_new_role_or_term || before.members_index != after.members_index {
            self.measure_cluster();
        } else if has_committed {
            self.measure_next_commit();
        }
    }

    /// Records the entries that a leader has inherited and appended. It is *steady* once it has committed the inherited
    /// ones and its no-op.
    fn measure_leader_log(&mut self, id: ServerId, before: ServerSummary, after: ServerSummary) {
        let Some(leader) = self.metrics.server_mut(id) else { return };
        let no_op_entries = u64::from(self.settings.no_op());

        let is_newly_elected = before.leads() != after.leads();
        if is_newly_elected {
            // A new leader of Multi-Paxos has also inherited the entries that the votes brought in this step.
            let last_without_no_op = Index(after.last.0.saturating_sub(no_op_entries));
            leader.inherited = before.last.max(last_without_no_op);
            leader.steady_after = None;
        }

        if after.commit.0 >= leader.inherited.0 + no_op_entries {
            leader.steady_after.get_or_insert(after.last);
        }

        let first_new = before.last.max(leader.inherited).next();
        let new_indexes = Index::all(first_new..=after.last);
        leader.appended.extend(new_indexes.map(|index| AppendedEntry { index, term: after.term, at: self.now }));
    }

    /// Counts the entries that a leader has committed in this step. What a deposed leader learns later does not count.
    fn measure_commits(&mut self, id: ServerId, before: ServerSummary, after: ServerSummary) {
        // A leader that commits its own removal steps down in the same step.
        let has_led = after.leads().or(before.leads()) == Some(after.term);
        if has_led
            && after.commit > before.commit
            && let Some(server) = self.servers.iter().find(|server| server.id == id)
        {
            // A program shows the commit of the one entry that it applies, and never that of an empty entry before it.
            let is_shown = |index| self.outside.is_none() || index == after.commit;
            let term_at = |index| if is_shown(index) { server.log().term(index) } else { None };
            self.metrics.record_commit(self.now, id, after.commit, term_at);
        }

        if before.leads().is_some()
            && after.leads().is_none()
            && let Some(server) = self.metrics.server_mut(id)
        {
            server.appended.clear();
        }
    }

    /// Records that a server has heard from its leader, or no longer follows it.
    fn measure_contact(
        &mut self,
        id: ServerId,
        before: ServerSummary,
        after: ServerSummary,
        heartbeat_from: Option<ServerId>,
    ) {
        let followed = if after.role == RoleName::Follower { after.leader } else { None };
        if let Some(leader) = followed
            && heartbeat_from == followed
        {
            let heartbeat = self.settings.heartbeat(leader);
            let contact = LeaderContact { leader, at: self.now, heartbeat, missed_earlier: 0 };
            self.metrics.record_contact(self.now, id, Some(contact));
        } else if followed != before.leader {
            self.metrics.record_contact(self.now, id, None);
        }
    }

    /// Ends the wait for a commit if a leader reaches a majority, and has committed the entries of its election.
    fn measure_next_commit(&mut self) {
        if self.metrics.awaits_commit_since.is_none() || self.metrics.leaderless_since.is_some() {
            return;
        }

        let leader = self.leader().and_then(|leader| self.metrics.server_mut(leader));
        if leader.is_some_and(|leader| leader.steady_after.is_some()) {
            self.metrics.tally.longest_until_commit = self.metrics.longest_until_commit(self.now);
            self.metrics.awaits_commit_since = None;
        }
    }

    /// Records which servers lead, are candidates, or run.
    pub(crate) fn measure_cluster(&mut self) {
        if self.metrics.is_off {
            return;
        }

        // This comes first, because it asks whether there was a leader until now.
        self.measure_election();

        let leaders = || self.servers.iter().filter(|server| server.leads());
        let has_leader = leaders().any(|leader| self.has_majority(leader, &|id| self.is_uncut(leader.id, id)));
        let is_available = has_leader && leaders().any(|leader| self.has_usable_majority(leader));
        self.metrics.record_availability(self.now, is_available);
        self.measure_next_commit();
        // Stall detection counts a blocked leader as a leader, because it can commit between its long disk writes.
        self.progress.led(self.now, has_leader);

        self.measure_stopped_servers();
    }

    /// Drops the candidacies that have led to nothing from the election in progress.
    fn measure_election(&mut self) {
        let Some(since) = self.metrics.election_since else { return };
        let is_candidate = |server: &&Server| {
            matches!(server.view().map(|view| view.role), Some(RoleName::PreCandidate | RoleName::Candidate))
        };
        let mut candidates = self.servers.iter().filter(is_candidate);

        // Without a leader, all attempts belong to one election, until its last candidate is gone.
        if self.metrics.leaderless_since.is_some() {
            self.metrics.election_since = candidates.next().and(Some(since));
            return;
        }

        // While a leader works, only the present attempt of a candidate that reaches a majority can replace it.
        let attempt = |server: &Server| server.election_timer().map_or(since, |(started, _)| started.max(since));
        self.metrics.election_since = candidates.filter(|server| self.has_usable_majority(server)).map(attempt).min();
    }

    /// Stops counting missed heartbeats for servers that do not run, and commit latencies for those that are down.
    fn measure_stopped_servers(&mut self) {
        for server in &self.servers {
            if !server.runs() {
                self.metrics.record_contact(self.now, server.id, None);
            }
            if server.condition() == Condition::Down
                && let Some(observations) = self.metrics.server_mut(server.id)
            {
                observations.appended.clear();
            }
        }
    }

    /// Returns true if a server and a majority of its voters run, and pass a test.
    fn has_majority(&self, server: &Server, passes: &dyn Fn(ServerId) -> bool) -> bool {
        let works = |id| self.server(id).is_some_and(Server::runs) && passes(id);
        works(server.id) && server.view().is_some_and(|view| view.members.tally(&Rules::PAPER, works).agreed)
    }

    /// Returns true if a server can exchange messages with a majority, in which no disk blocks a server for long.
    fn has_usable_majority(&self, server: &Server) -> bool {
        let carries = |from, to| from == to || !self.stops_all_messages(from, to);
        self.has_majority(server, &|id| {
            carries(server.id, id) && carries(id, server.id) && !self.is_blocked_for_long(id)
        })
    }

    fn is_uncut(&self, one: ServerId, other: ServerId) -> bool {
        one == other || !(self.is_cut(one, other) || self.is_cut(other, one))
    }

    /// Returns true if a link is cut, loses every message, or holds every message.
    fn stops_all_messages(&self, from: ServerId, to: ServerId) -> bool {
        let link = (Place::Server(from), Place::Server(to));
        let holds_all = |hold: &Hold| hold.kind.is_none() && hold.link.is_none_or(|held| held == link);
        self.is_cut(from, to) || self.settings.loss_percent(from, to) >= 100 || self.network.holds.iter().any(holds_all)
    }

    /// Returns true if a disk write blocks a server for longer than the shortest election timeout of the others. For
    /// the clients and the other servers, it is then the same as a paused server. A shorter write only makes it slow.
    fn is_blocked_for_long(&self, id: ServerId) -> bool {
        let blocked = self.blocked_time(id);
        if blocked == Time::ZERO {
            return false;
        }

        let timeout = |server: &Server| server.pace().lasts(self.settings.election_timeout(server.id).start);
        let shortest_timeout = self.servers.iter().filter(|server| server.id != id).map(timeout).min();
        // A single server is measured by its own timeout.
        blocked > shortest_timeout.or_else(|| self.server(id).map(timeout)).unwrap_or_default()
    }
}
