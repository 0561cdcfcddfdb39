//! The time of the cluster's last progress, for the detection of stalls.
//!
//! Each field of [`Progress`] is the start of a stopwatch. Progress restarts the stopwatch, and so does the moment at
//! which new work appears, so that idle time never counts as a stall.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_scenario::Action;

use super::node_host::Server;
use super::server_summary::ServerSummary;
use crate::world::World;

/// The time of the last progress. No digest contains it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Progress {
    /// The time of the last action on the cluster.
    pub(crate) disturbed: Time,
    /// The time since which there is no leader with a connected majority.
    pub(crate) leaderless: Option<Time>,
    /// The last time at which a leader committed, started to lead or received its first uncommitted entry, or at which
    /// another server stored an entry.
    pub(crate) stalled: Time,
    /// For each server in order: the last time at which it made progress or had all committed entries.
    pub(crate) learned: Vec<Time>,
}

impl Progress {
    pub(crate) fn new(servers: usize) -> Progress {
        Progress { leaderless: Some(Time::ZERO), learned: vec![Time::ZERO; servers], ..Progress::default() }
    }

    /// Records whether there is a leader now.
    pub(crate) fn led(&mut self, now: Time, has_leader: bool) {
        self.leaderless = if has_leader { None } else { self.leaderless.or(Some(now)) };
    }

    /// Records an action on the cluster.
    pub(crate) fn acted(&mut self, now: Time, action: &Action) {
        match action {
            // These actions are not faults of the cluster, so they do not postpone the warning about a stall.
            Action::Request { .. } | Action::Retry(_) | Action::Snapshot(_) => {}
            Action::PauseClient(_) | Action::ResumeClient(_) => {}
            _ if action.is_remark() => {}
            _ => self.disturbed = now,
        }
    }
}

impl World {
    /// Restarts the stopwatches after a server has handled an input, given its state before and after.
    pub(crate) fn record_progress(&mut self, id: ServerId, before: ServerSummary, after: ServerSummary) {
        let leadership_changed = before.leads() != after.leads();
        let commits = after.commit > before.commit;
        let log_end_changed = before.last != after.last;
        if !leadership_changed && !commits && !log_end_changed {
            return;
        }

        let now = self.now;
        let leads = after.leads().is_some();

        // A leader that only adds to its uncommitted entries makes no progress. A follower that stores missing entries
        // does, even with one entry per heartbeat.
        let awaited = || self.server(id).and_then(Server::first_awaited);
        let had_uncommitted = before.last > before.commit
            && (!self.has_programs() || awaited().is_some_and(|first| first <= before.last));
        let only_grows_backlog = leads && had_uncommitted && !leadership_changed && !commits;
        if !only_grows_backlog {
            self.progress.stalled = now;
        }

        let has_new_leader = leads && leadership_changed;
        for (server, learned) in self.servers.iter().zip(&mut self.progress.learned) {
            // A server that had all committed entries is behind only since now.
            let falls_behind_now = leads && commits && server.commit() >= before.commit;
            if server.id == id || has_new_leader || falls_behind_now {
                *learned = now;
            }
        }
    }
}
