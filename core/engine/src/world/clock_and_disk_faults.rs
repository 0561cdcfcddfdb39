//! Faults of disks and clocks. Raft does not tolerate lost disk data. A clock with a wrong speed is allowed.
//!
//! A server reads its disk only when it starts. A running server that loses data therefore crashes first and stays down
//! until it is restarted.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Durable, Entry, HardState, Index, Membership, Payload, Position, ServerId, Time};
use raft_sim_scenario::Who;

use super::actions::ActError;
use super::event_log::{Trace, What};
use super::event_queue::Event;
use super::node_host::{Alarm, Armed, Host, Server};
use crate::world::World;
pub use raft_sim_scenario::clock::Pace;

/// Faults of disks.
impl World {
    /// `wipe S1`: the disk becomes the disk of a new server.
    pub(crate) fn wipe(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        self.crash_if_up(id, trace)?;

        let members = self.initial_members_of(id);
        self.on_disk(id, |disk| *disk = Durable::new(members));
        if let Some(server) = self.server_mut(id) {
            // A user's own Raft program keeps its data here.
            server.stored = None;
        }

        self.record(&mut trace.recorder, || What::Wiped(id));
        Ok(())
    }

    /// `lose S1 last 2`: the disk loses the last entries of its log.
    pub(crate) fn lose(&mut self, who: Who, count: u32, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        let log = &self.server(id).ok_or(ActError::NothingToLose(id))?.disk().log;
        let last = log.last_index();

        // The entries up to the log's base are in the snapshot, and cannot be lost.
        let last_kept = Index(last.0.saturating_sub(count.into())).max(log.base().index);
        let first = last_kept.next();
        if first > last {
            return Err(ActError::NothingToLose(id));
        }

        self.crash_if_up(id, trace)?;
        self.on_disk(id, |disk| disk.log.truncate(first));
        self.record(&mut trace.recorder, || What::LostEntries { server: id, first, last });
        Ok(())
    }

    /// `forget-vote S1`: the disk keeps the term and loses the vote of that term.
    pub(crate) fn forget_vote(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        let state = self.server(id).map(|server| server.disk().state).unwrap_or_default();
        let Some(vote) = state.voted_for else { return Err(ActError::NoVote(id)) };

        self.crash_if_up(id, trace)?;
        self.on_disk(id, |disk| disk.state.voted_for = None);
        self.record(&mut trace.recorder, || What::ForgotVote { server: id, vote, term: state.term });
        Ok(())
    }

    /// `force-new-cluster S1`: an entry that no leader appended makes the server the only member of the cluster.
    pub(crate) fn force_new_cluster(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        self.crash_if_up(id, trace)?;

        // After `lose`, the log can end before the snapshot, where a configuration would have no effect.
        self.on_disk(id, |disk| {
            if disk.log.last_index() < disk.snapshot.last.index {
                disk.log.compact(disk.snapshot.last);
            }
        });

        let disk = self.server(id).map(Server::disk).ok_or(ActError::NoServer(id))?;
        let term = disk.state.term.next();
        let previous = disk.log.last();
        let payload = Payload::Membership(Arc::new(Membership::with_learners([id], [])));
        let at = Position { term, index: previous.index.next() };

        let known_violations = self.checker.violations().len();
        self.checker.stored(self.now, id, at, previous.term, &payload);
        self.on_disk(id, |disk| {
            disk.state = HardState { term, voted_for: Some(id) };
            disk.log.append(Entry { term, payload });
        });

        // The operator has given up the old cluster, and does not repeat its requests in the new one.
        self.joins.clear();
        self.record(&mut trace.recorder, || What::IsOnlyMember(id));
        self.report_violations(known_violations, trace);
        self.restart(Who::Server(id), trace)
    }

    /// Crashes a server if it runs.
    fn crash_if_up(&mut self, id: ServerId, trace: &mut Trace) -> Result<(), ActError> {
        if self.server(id).is_some_and(Server::is_up) { self.crash(Who::Server(id), trace) } else { Ok(()) }
    }

    /// Changes the disk of a server that is down.
    pub(super) fn on_disk(&mut self, id: ServerId, change: impl FnOnce(&mut Durable)) {
        if let Some(Server { host: Host::Down(disk), .. }) = self.server_mut(id) {
            change(disk);
        }
    }
}

/// Faults of clocks.
impl World {
    /// `clock S1 x1.5`: changes the speed of a clock. The remaining time of running timers changes with it.
    pub(crate) fn clock(&mut self, who: Who, pace: Pace, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        let now = self.now;
        let Some(server) = self.server_mut(id) else { return Err(ActError::NoServer(id)) };

        let old_pace = core::mem::replace(&mut server.pace, pace);
        if let Some(program) = server.process_mut().and_then(|process| process.node.program_mut()) {
            program.clock.end_pace(now, old_pace);
        }
        self.rescale_timers(id, old_pace, pace);

        self.record(&mut trace.recorder, || What::ClockRuns(id, pace));
        Ok(())
    }

    /// Reschedules the events that a server measures with its clock. At twice the speed, they take half as long.
    fn rescale_timers(&mut self, id: ServerId, old_pace: Pace, new_pace: Pace) {
        let now = self.now;
        let rescale = |duration: Time| old_pace.instead_of(new_pace, duration);

        let process = self.server(id).and_then(Server::process);
        let timers: Vec<(Alarm, Armed)> = process.into_iter().flat_map(|process| process.timers.all()).collect();
        for (alarm, armed) in timers {
            // A timer that is not in the queue fired while its server was paused, and waits there.
            let Some(_) = self.queue.remove(&(armed.due, armed.key)) else { continue };

            // The elapsed and the remaining time are both rescaled, so the timer keeps its fraction of progress.
            let elapsed = rescale(now.since(armed.since));
            let since = Time(now.0.saturating_sub(elapsed.0));
            let due = now + rescale(armed.due.since(now));
            let key = self.schedule(due, Event::Timer(id, alarm));
            if let Some(process) = self.process_mut(id) {
                *process.timers.of(alarm) = Some(Armed { since, due, key });
            }
        }

        // A leader measures the time to live of keys with the same clock.
        for (due, sequence) in self.queue.expiries(id) {
            if let Some(event) = self.queue.remove(&(due, sequence)) {
                self.schedule(now + rescale(due.since(now)), event);
            }
        }
    }
}
