//! The timers of servers. A running timer is an event in the world's queue, and its server keeps the key of that event
//! to cancel it.
//!
//! An [`Alarm`] is the ID of a timer, and a [`Pace`] is the speed of a server's clock.

use raft_core::{Input, ServerId, Time, Timer};
use raft_sim_scenario::clock::Pace;

use super::event_log::{Trace, What};
use super::event_queue::Event;
use super::node_host::{Alarm, Armed, Host, Server};
use super::rng::Purpose;
use crate::world::World;

impl World {
    /// Starts or restarts a timer with a random duration from `range`, measured by the server's own clock.
    pub(crate) fn arm(&mut self, id: ServerId, alarm: Alarm, range: &core::ops::Range<Time>) {
        self.disarm(id, alarm);

        // The draw depends only on the seed, the server and the time. Adding `alarm` to the key would change existing
        // runs.
        let random_key = [u64::from(id.0), 0];
        let duration = self.setup.random.time(range, Purpose::ElectionTimeout, random_key, self.now, 0);
        let pace = self.server(id).map_or(Pace::TRUE, Server::pace);
        // A timer that restarts itself with no delay would keep the time from advancing.
        let due = self.now + pace.lasts(duration).max(Time(1));

        let key = self.schedule(due, Event::Timer(id, alarm));
        let since = self.now;
        if let Some(process) = self.process_mut(id) {
            *process.timers.of(alarm) = Some(Armed { since, due, key });
        }
    }

    /// Cancels a timer if it is running.
    pub(crate) fn disarm(&mut self, id: ServerId, alarm: Alarm) {
        if let Some(armed) = self.process_mut(id).and_then(|process| process.timers.of(alarm).take()) {
            self.queue.remove(&(armed.due, armed.key));
        }
    }

    /// Fires a server's timer. A paused server receives it when it resumes, and a blocked one after its disk write.
    /// Only a read lease ends during the write, because a read that waits for the disk must not find it valid.
    pub(super) fn fire_timer(&mut self, id: ServerId, alarm: Alarm, trace: &mut Trace) {
        let blocked = if alarm.is_read_lease() { None } else { self.blocked_until(id) };
        match self.server_mut(id).map(|server| &mut server.host) {
            Some(Host::Paused(_, inbox)) => inbox.push(Event::Timer(id, alarm)),
            Some(Host::Up(process)) => {
                if let Some(until) = blocked {
                    return self.fire_after_write(id, alarm, until);
                }

                *process.timers.of(alarm) = None;
                // A timer that Raft does not define belongs to a user's program.
                let Ok(timer) = alarm.timer() else { return self.fire_program_timer(id, alarm, trace) };
                if timer == Timer::Heartbeat {
                    self.record(&mut trace.recorder, || What::Heartbeats(id));
                }
                self.drive_server(id, Some(Input::TimerFired(timer)), trace);
            }
            _ => {}
        }
    }

    /// Ends the read leases that have expired during a pause. Their timers are queued when the server resumes, but a
    /// delivery by hand, or a message that was due at that very moment, can come first.
    #[inline]
    pub(super) fn end_overdue_leases(&mut self, id: ServerId, trace: &mut Trace) {
        if !self.process_mut(id).is_some_and(|process| core::mem::take(&mut process.timers.has_overdue_lease)) {
            return;
        }

        for timer in [Timer::ReadLease, Timer::OtherReadLease] {
            let armed = self.process_mut(id).and_then(|process| *process.timers.of(timer));
            if armed.is_some_and(|armed| armed.due <= self.now) {
                self.disarm(id, timer.into());
                self.drive_server(id, Some(Input::TimerFired(timer)), trace);
            }
        }
    }
}
