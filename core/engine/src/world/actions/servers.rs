//! Actions on servers: forced timeouts, requests of an operator, crashes and pauses.

use alloc::vec::Vec;

use raft_core::{Change, Input, ServerId, Timer, Way};
use raft_sim_scenario::{self as scenario, Action, Reconfiguration, Who};

use super::ActError;
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::event_queue::Event;
use crate::world::node_host::{Alarm, Host, Server};

impl World {
    /// Fires a server's election or heartbeat timer now.
    pub(super) fn time_out(&mut self, who: Who, timer: Timer, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.running(who)?;
        self.check_timer_can_fire(id, timer)?;

        self.disarm(id, timer.into());
        if timer == Timer::Heartbeat {
            self.record(&mut trace.recorder, || What::Heartbeats(id));
        }
        self.feed(id, Input::TimerFired(timer), trace);
        Ok(())
    }

    fn check_timer_can_fire(&mut self, id: ServerId, timer: Timer) -> Result<(), ActError> {
        // A user's program manages its own timers, so only a running one can fire. With the `timeout` extension, it
        // accepts an election timeout as a built-in server does.
        let accepts_forced_timeout = timer == Timer::Election && self.extensions().timeout;
        if self.has_programs() && !accepts_forced_timeout {
            let is_armed = self.process_mut(id).is_some_and(|process| process.timers.of(timer).is_some());
            return if is_armed { Ok(()) } else { Err(ActError::NotSet(id, timer)) };
        }

        let leads = self.server(id).is_some_and(Server::leads);
        match timer {
            Timer::Election if leads => Err(ActError::Leads(id)),
            Timer::Heartbeat if !leads => Err(ActError::NotLeading(id)),
            _ => Ok(()),
        }
    }

    /// Asks the leader `via` to transfer its leadership (thesis §3.10).
    pub(super) fn transfer(&mut self, to: Who, via: Who, trace: &mut Trace) -> Result<(), ActError> {
        let to = self.resolve(to)?;
        let via = self.running(via)?;
        if !self.server(via).is_some_and(Server::leads) {
            return Err(ActError::NotLeading(via));
        }

        self.feed(via, Input::Transfer(to), trace);
        Ok(())
    }

    /// Asks the server `via` to change the cluster. A follower redirects the request to the leader. A *newcomer* is a
    /// server that the change adds, and that does not exist yet.
    pub(super) fn reconfigure(
        &mut self,
        change: &Reconfiguration,
        via: Option<Who>,
        action: &Action,
        trace: &mut Trace,
    ) -> Result<(), ActError> {
        let newcomers = self.newcomers(action)?;
        if self.has_programs() {
            return self.want_voters(change, via, trace);
        }

        // A plain `add` of a new server needs no leader now: the request waits until one is ready.
        if matches!(change, Reconfiguration::Add(_))
            && via.is_none()
            && let [newcomer] = &newcomers[..]
        {
            self.start_newcomer(*newcomer, self.leader().unwrap_or(self.servers[0].id), trace);
            self.join_when_ready(*newcomer, trace);
            return Ok(());
        }

        // The newcomers start only when the action is certain to be possible.
        let via = self.running(via.unwrap_or(Who::Leader))?;
        let change = self.resolve_change(change, &newcomers)?;
        for id in newcomers {
            self.start_newcomer(id, via, trace);
        }
        self.record(&mut trace.recorder, || What::Wants(via, action.clone().into()));

        // This Multi-Paxos has no membership changes, so the operator edits the configuration of one server.
        if self.protocol() == scenario::Protocol::MultiPaxos
            && let Change::Remove(removed) = &change
        {
            return self.edit_members(via, *removed, trace);
        }

        self.cancel_joins(&change);
        self.change_members(via, change, trace);
        Ok(())
    }

    /// Replaces the names in a change, such as `leader`, by the IDs of servers.
    fn resolve_change(&self, change: &Reconfiguration, newcomers: &[ServerId]) -> Result<Change, ActError> {
        let member = |who: &Who| match who {
            Who::Server(id) if newcomers.contains(id) => Ok(*id),
            known => self.resolve(*known),
        };
        let members = |names: &[Who]| names.iter().map(member).collect::<Result<_, _>>();

        Ok(match change {
            Reconfiguration::Become { voters, learners } => {
                Change::Become { voters: members(voters)?, learners: members(learners)?, way: Way::Shortest }
            }
            Reconfiguration::Add(who) => Change::Add(member(who)?),
            Reconfiguration::Remove(who) => Change::Remove(self.resolve(*who)?),
            Reconfiguration::Promote(who) => Change::Promote(self.resolve(*who)?),
        })
    }

    pub(crate) fn crash(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        let habits = self.setup.in_force.habits;
        let Some(server) = self.server_mut(id) else { return Err(ActError::NoServer(id)) };
        let Some(process) = server.process_mut() else { return Err(ActError::IsDown(id)) };

        // A crash loses the writes that are not complete. The data on the disk stays.
        let mut disk = core::mem::take(&mut process.disk);
        // This changes the disk only if the scenario has a bug that loses data.
        habits.after_crash(&mut disk.durable, process.node.brief().commit);
        let timers = core::mem::take(&mut process.timers);

        server.kept_commit = process.node.kept_commit();
        server.host = Host::Down(disk.durable);

        // The future events of the process end with it.
        for (_, armed) in timers.all() {
            self.queue.remove(&(armed.due, armed.key));
        }
        for write in &disk.unsynced {
            self.queue.remove(&(write.due, write.key));
        }
        if self.settings.of_server(id).disk_blocks {
            self.queue.forget_waiting(id);
        }

        if let Some(writes) = &mut self.metrics.writes {
            writes.crash(id);
        }
        self.record(&mut trace.recorder, || What::Crashed(id, disk.unsynced.len()));
        Ok(())
    }

    pub(crate) fn restart(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        let (disk, commit) = match self.server_mut(id) {
            Some(Server { host: Host::Down(disk), kept_commit, .. }) => (core::mem::take(disk), *kept_commit),
            _ => return Err(ActError::IsUp(id)),
        };

        // The old process may have resumed just before its crash. Its tokens would confirm the writes of the new one.
        self.queue.forget_tokens(id);
        self.record(&mut trace.recorder, || What::Restarted(id));
        self.boot(id, disk, commit, trace);
        Ok(())
    }

    pub(super) fn pause(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.running(who)?;
        if let Some(server) = self.server_mut(id)
            && let Host::Up(process) = &server.host
        {
            server.host = Host::Paused(process.clone(), Vec::new());
        }
        self.record(&mut trace.recorder, || What::Paused(id));
        Ok(())
    }

    pub(super) fn resume(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;

        // On a running server, `resume` restarts the timers that are longer than the current settings allow.
        if self.restart_stretched_timers(id) {
            return Ok(());
        }

        let Some(server) = self.server_mut(id) else { return Err(ActError::NoServer(id)) };
        let inbox = match &mut server.host {
            Host::Paused(process, inbox) => {
                let inbox = core::mem::take(inbox);
                server.host = Host::Up(process.clone());
                inbox
            }
            Host::Up(_) => return Err(ActError::NotPaused(id)),
            Host::Down(_) => return Err(ActError::IsDown(id)),
        };
        self.record(&mut trace.recorder, || What::Resumed(id));

        self.requeue_inbox(id, inbox);
        Ok(())
    }

    /// Makes the events that arrived during a pause due now, in their order of arrival.
    fn requeue_inbox(&mut self, id: ServerId, inbox: Vec<Event>) {
        // A lease that expired during the pause must end before the server answers a read.
        let (leases, rest): (Vec<_>, Vec<_>) =
            inbox.into_iter().partition(|event| matches!(event, Event::Timer(_, alarm) if alarm.is_read_lease()));

        let now = self.now;
        if let Some(process) = self.process_mut(id) {
            process.timers.has_overdue_lease |= !leases.is_empty();
            process.messages_wait_until = process.messages_wait_until.max(now);
        }

        for event in leases.into_iter().chain(rest) {
            match event {
                // An earlier event may start this timer again. The timer must not fire twice.
                Event::Timer(id, alarm) => self.rearm_now(id, alarm),
                event => _ = self.schedule(self.now, event),
            }
        }
    }

    /// Queues a timer that expired during a pause, and updates its key so that the server can still cancel it.
    fn rearm_now(&mut self, id: ServerId, alarm: Alarm) {
        let now = self.now;
        let key = self.schedule(now, Event::Timer(id, alarm));
        if let Some(armed) = self.process_mut(id).and_then(|process| process.timers.of(alarm).as_mut()) {
            armed.due = now;
            armed.key = key;
        }
    }
}
