//! Reports to the safety checker and the metrics: the data that servers store, and the changes of their state.
//!
//! A *step* is a server's handling of one input.

use alloc::boxed::Box;

use raft_core::{Durable, Effect, Entry, Index, Position, ServerId, Term, Write};
use raft_sim_scenario::Protocol;
use raft_sim_scenario::hasher::Digest;

use super::event_log::{Trace, What};
use super::node_host::Server;
use super::server_summary::ServerSummary;
use crate::world::{World, server_index};

impl World {
    /// Tells the checker about the log that a scenario puts on a disk.
    pub(super) fn check_initial_log(&mut self, id: ServerId, disk: &Durable) {
        let mut previous_term = Term(0);
        for (entry, index) in disk.log.iter().zip(1..) {
            let at = Position { term: entry.term, index: Index(index) };
            self.checker.stored(self.now, id, at, previous_term, &entry.payload);
            previous_term = entry.term;
        }
        self.checker.wrote_log(id, Index(1), disk.log.last());
    }

    /// Tells the checker about the data that a server stores.
    pub(super) fn check_write(&mut self, id: ServerId, write: &Write) {
        match write {
            Write::Log { first, entries } => self.check_log_write(id, *first, entries),
            Write::Snapshot { snapshot, .. } => {
                // A snapshot's image is its serialised state machine. The checker needs only a hash of it.
                self.checker.record_snapshot(self.now, id, snapshot.last, Digest::of(&snapshot.image));
                self.forget_compacted_entries();
            }
            Write::State(_) => {}
        }
    }

    fn check_log_write(&mut self, id: ServerId, first: Index, entries: &[Entry]) {
        if self.metrics.counts() {
            self.metrics.stored(id, entries.len(), entries.iter().map(|entry| entry.payload.len()).sum());
            // Multi-Paxos also rewrites entries that the log has already.
            if self.protocol() == Protocol::Raft {
                self.metrics.catches_up(id, first.previous(), self.committed());
            }
        }

        let Some(process) = self.server(id).and_then(Server::process) else { return };
        let mut previous_term = process.node.log().term(first.previous()).unwrap_or_default();
        for (entry, index) in entries.iter().zip(first.0..) {
            let at = Position { term: entry.term, index: Index(index) };
            self.checker.stored(self.now, id, at, previous_term, &entry.payload);
            previous_term = entry.term;
        }

        let last = Position { term: previous_term, index: Index(first.previous().0 + entries.len() as u64) };
        self.checker.wrote_log(id, first, last);
    }

    /// Tells the checker and the metrics about a step of a server. A new leader also starts timing the keys that
    /// expire. `heartbeat_from` is the sender of the input, if it shows a follower that its leader is alive.
    /// Call it before the step's effects are executed, because `check_step` reads them in the outbox.
    #[inline(always)]
    pub(super) fn after_server_step(
        &mut self,
        id: ServerId,
        before: ServerSummary,
        after: ServerSummary,
        heartbeat_from: Option<ServerId>,
        trace: &Trace,
    ) {
        self.check_step(id, before, after, trace);
        let became_leader = after.leads().is_some() && after.leads() != before.leads();
        if became_leader {
            self.measure_every_ttl(id);
        }
        self.measure(id, before, after, heartbeat_from);
    }

    /// Tells the checker about a new leader, a leader that changes its own log, and a server whose commit index
    /// decreases.
    fn check_step(&mut self, id: ServerId, before: ServerSummary, after: ServerSummary, trace: &Trace) {
        let now = self.now;
        if after.commit < before.commit {
            self.checker.record_commit_decrease(now, id, before.commit, after.commit);
        }

        let Some(term) = after.leads() else { return };
        // `self.server` would also borrow the checker.
        let found = server_index(&self.servers, id);
        let Some(process) = found.and_then(|index| self.servers[index].process()) else { return };
        if before.leads() != Some(term) {
            self.checker.elected(now, term, id, process.node.log());
            return;
        }

        // The server already led this term, so it may only append to its log (Leader Append-Only, Figure 3).
        for effect in trace.outbox.effects() {
            if let Effect::Persist(_, Write::Log { first, .. }) = effect
                && *first <= before.last
            {
                self.checker.rewritten(now, id, *first);
            }
        }
    }

    /// Records the violations after the first `known_violations`.
    #[inline(always)]
    pub(super) fn report_violations(&self, known_violations: usize, trace: &mut Trace) {
        for violation in &self.checker.violations()[known_violations..] {
            self.record(&mut trace.recorder, || What::Violates(Box::new(violation.clone())));
        }
    }
}
