//! Disk writes: their duration, and servers that do nothing else during a write.
//!
//! With `disk-blocks on`, everything that reaches a server during a write waits until the write is complete: messages,
//! requests and timers. Then the server handles all of it at one moment, messages before timers, and its new writes
//! share one flush. etcd works this way, because one loop writes the log, sends the heartbeats and counts the ticks of
//! the election timer. Only a read lease ends on time (`timers.rs`).
//!
//! A [`Token`] identifies a write to its server. `habits` holds the deliberate bugs (`broken_rules.rs`).

use alloc::boxed::Box;

use raft_core::{Input, RoleName, ServerId, Time, Timer, Token, Write};

use super::event_log::{Recorder, Trace, What};
use super::event_queue::Event;
use super::node_host::{Alarm, Host, Server, Unsynced};
use super::rng::Purpose;
use crate::world::World;

impl World {
    /// Returns the duration of a disk write that a server issues at a time.
    fn write_time(&self, id: ServerId, issued: Time) -> Time {
        let settings = self.settings.of_server(id);
        let random_key = [u64::from(id.0), 0];
        let random = self.setup.random;

        if settings.fsync_slow > Time::ZERO
            && random.happens(settings.slow_share, Purpose::SlowWrite, random_key, issued, 0)
        {
            return settings.fsync_slow;
        }

        settings.fsync + random.time(&(Time::ZERO..settings.fsync_jitter), Purpose::WriteTime, random_key, issued, 0)
    }

    /// Starts a disk write. Returns its token if the server may treat it as complete at once: the write takes no time,
    /// or a bug acknowledges it early.
    pub(super) fn persist(
        &mut self,
        id: ServerId,
        token: Token,
        write: Write,
        recorder: &mut Recorder,
    ) -> Option<Token> {
        let duration = self.write_time(id, self.now);
        let now = self.now;
        let habits = self.setup.in_force.habits;
        let blocks = self.settings.of_server(id).disk_blocks;
        let write = match write {
            Write::State(state) => Write::State(habits.persists(state)),
            other => other,
        };

        let disk = &mut self.process_mut(id)?.disk;
        if duration == Time::ZERO && disk.unsynced.is_empty() {
            disk.durable.write(&write);
            return Some(token);
        }

        let due = match disk.unsynced.back() {
            // One flush for all that the server writes at one moment.
            Some(last) if blocks && last.since == now => last.due,
            last => {
                // The disk completes one write after another.
                let due = last.map_or(now, |last| last.due) + duration;
                // Only a write that lasts a whole heartbeat interval is worth reporting.
                if blocks && duration >= self.settings.heartbeat(id) {
                    self.record(recorder, || What::Blocks(id, duration));
                }
                due
            }
        };

        let key = self.schedule(due, Event::Synced(id, token));
        let process = self.process_mut(id)?;
        let is_acked_early = habits.acks_early(&write, process.node.role() == RoleName::Leader);
        process.disk.unsynced.push_back(Unsynced { token, write, since: now, due, key });
        self.measure_block(id);
        is_acked_early.then_some(token)
    }

    /// Applies a faster disk, or group commit, to the writes that wait behind the one in progress. No write ends later
    /// than it did before.
    pub(super) fn speed_up_disk(&mut self, id: ServerId) {
        let has_group_commit = self.settings.of_server(id).disk_blocks;
        let Some(process) = self.process_mut(id) else { return };
        let Some(current_write_end) = process.disk.unsynced.front().map(|first| first.due) else { return };
        // The writes leave the server for the loop, which needs the whole world.
        let mut writes = core::mem::take(&mut process.disk.unsynced);

        // The end of the latest write so far, in the old schedule and in the new one.
        let mut old_end = current_write_end;
        let mut new_end = current_write_end;
        for (index, write) in writes.iter_mut().skip(1).enumerate() {
            let old_duration = write.due.since(old_end);
            old_end = write.due;

            // With group commit, all waiting writes share the flush of the first one.
            let needs_own_flush = index == 0 || !has_group_commit;
            if needs_own_flush {
                new_end = new_end + self.write_time(id, write.since).min(old_duration);
            }

            if new_end < write.due
                && let Some(event) = self.queue.remove(&(write.due, write.key))
            {
                write.due = new_end;
                write.key = self.schedule(new_end, event);
            }
        }

        if let Some(process) = self.process_mut(id) {
            process.disk.unsynced = writes;
        }
    }

    /// Makes a write durable, and tells its server.
    pub(super) fn complete_write(&mut self, id: ServerId, token: Token, trace: &mut Trace) {
        self.measure_block(id);
        match self.server_mut(id).map(|server| &mut server.host) {
            Some(Host::Paused(process, inbox)) => {
                // The disk continues while the process is paused.
                process.disk.sync(token);
                inbox.push(Event::Synced(id, token));
            }
            Some(Host::Up(process)) => {
                process.disk.sync(token);
                self.record(&mut trace.recorder, || What::Synced(id));
                self.drive_server(id, Some(Input::Persisted(token)), trace);
            }
            _ => {}
        }
    }

    /// Returns the total duration of the write during which a server does nothing else; 0 if there is none.
    pub(crate) fn blocked_time(&self, id: ServerId) -> Time {
        if let Some(process) = self.server(id).and_then(Server::process)
            && let Some(first) = process.disk.unsynced.front()
            && let Some(last) = process.disk.unsynced.back()
            && self.settings.of_server(id).disk_blocks
        {
            return last.due.since(first.since);
        }
        Time::ZERO
    }

    /// Returns the end of the write during which a server does nothing else.
    pub(crate) fn blocked_until(&self, id: ServerId) -> Option<Time> {
        let disk = &self.server(id).and_then(Server::process)?.disk;
        let first = disk.unsynced.front()?;
        let last = disk.unsynced.back()?;
        // A write blocks only after the instant at which it began, so that all inputs of that instant share one flush.
        (first.since < self.now && self.settings.of_server(id).disk_blocks).then_some(last.due)
    }

    /// Gives an input to a running server and carries out its effects. During a write that blocks it, the input waits.
    pub(crate) fn feed(&mut self, id: ServerId, input: Input, trace: &mut Trace) {
        match self.blocked_until(id) {
            Some(until) => _ = self.schedule(until, Event::Input(id, Box::new(input))),
            None => self.drive_server(id, Some(input), trace),
        }
    }

    /// Gives a server an input that has waited for its disk.
    pub(super) fn handle_delayed_input(&mut self, id: ServerId, input: Input, trace: &mut Trace) {
        match self.server_mut(id).map(|server| &mut server.host) {
            Some(Host::Paused(_, inbox)) => inbox.push(Event::Input(id, Box::new(input))),
            Some(Host::Up(_)) => match input {
                // The operator must see whether the leader accepts the change.
                Input::Reconfigure(_, change) => self.change_members(id, change, trace),
                input => self.feed(id, input, trace),
            },
            _ => {}
        }
    }

    /// Delays a timer that expires during a write. It fires after everything else that waits for the disk, so that a
    /// heartbeat that is already there prevents an election. The election timer does not run during the write.
    pub(super) fn fire_after_write(&mut self, id: ServerId, timer: Alarm, until: Time) {
        let now = self.now;
        let Some(process) = self.process_mut(id) else { return };

        let began = process.disk.unsynced.front().map_or(now, |first| first.since);
        // When the write began, the timer had `now - began` left. The election timer resumes with that remainder.
        let due = if timer.timer() == Ok(Timer::Election) { until + now.since(began) } else { until };

        let key = self.schedule_last(due, Event::Timer(id, timer));
        if let Some(armed) = self.process_mut(id).and_then(|process| process.timers.of(timer).as_mut()) {
            armed.due = due;
            armed.key = key;
        }
    }
}
