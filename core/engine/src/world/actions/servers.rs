//! Actions on servers: forced timeouts, requests of an operator, crashes and pauses.

use alloc::vec::Vec;

use raft_core::{Index, Input, ServerId, Timer, View, Way};
use raft_sim_scenario::{self as scenario, Action, Reconfiguration, Who, format_action};

use super::ActError;
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::event_queue::Event;
use crate::world::node_host::{Alarm, Host, Server};

impl World {
    pub(super) fn time_out(&mut self, who: Who, timer: Timer, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.running(who)?;
        let leads = self.server(id).is_some_and(Server::leads);
        match timer {
            _ if self.outside.is_some() && !(timer == Timer::Election && self.extensions().timeout) => {
                let set = self.process_mut(id).and_then(|process| *process.timers.of(timer));
                set.ok_or(ActError::NotSet(id, timer))?;
            }
            Timer::Election if leads => return Err(ActError::Leads(id)),
            Timer::Heartbeat if !leads => return Err(ActError::NotLeading(id)),
            _ => {}
        }
        self.disarm(id, timer.into());
        if timer == Timer::Heartbeat {
            self.record(&mut trace.recorder, || What::Heartbeats(id));
        }
        self.feed(id, Input::TimerFired(timer), trace);
        Ok(())
    }

    pub(super) fn transfer(&mut self, to: Who, via: Who, trace: &mut Trace) -> Result<(), ActError> {
        let (to, via) = (self.resolve(to)?, self.running(via)?);
        if !self.server(via).is_some_and(Server::leads) {
            return Err(ActError::NotLeading(via));
        }
        self.feed(via, Input::Transfer(to), trace);
        Ok(())
    }

    /// Asks a server to change the cluster. A follower redirects the request to the leader.
    pub(super) fn reconfigure(
        &mut self,
        change: &Reconfiguration,
        via: Option<Who>,
        action: &Action,
        trace: &mut Trace,
    ) -> Result<(), ActError> {
        let newcomers = self.newcomers(action)?;
        if self.outside.is_some() {
            return self.want_voters(change, via, trace);
        }
        if let (Reconfiguration::Add(_), [newcomer], None) = (change, &newcomers[..], via) {
            self.start_newcomer(*newcomer, self.leader().unwrap_or(self.servers[0].id), trace);
            self.join_when_ready(*newcomer, trace);
            return Ok(());
        }
        let via = self.running(via.unwrap_or(Who::Leader))?;
        // The newcomers start only when the action is certain to be possible.
        let member = |who: &Who| match who {
            Who::Server(id) if newcomers.contains(id) => Ok(*id),
            known => self.resolve(*known),
        };
        let all = |all: &[Who]| all.iter().map(member).collect::<Result<_, _>>();
        let change = match change {
            Reconfiguration::Become { voters, learners } => {
                raft_core::Change::Become { voters: all(voters)?, learners: all(learners)?, way: Way::Shortest }
            }
            Reconfiguration::Add(who) => raft_core::Change::Add(member(who)?),
            Reconfiguration::Remove(who) => raft_core::Change::Remove(self.resolve(*who)?),
            Reconfiguration::Promote(who) => raft_core::Change::Promote(self.resolve(*who)?),
        };
        newcomers.into_iter().for_each(|id| self.start_newcomer(id, via, trace));
        self.record(&mut trace.recorder, || What::Wants(via, format_action(action)));
        if let (scenario::Protocol::MultiPaxos, raft_core::Change::Remove(removed)) = (self.protocol(), &change) {
            return self.edit_members(via, *removed, trace);
        }
        self.cancel_joins(&change);
        self.change_members(via, change, trace);
        Ok(())
    }

    pub(crate) fn crash(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        let after_crash = self.setup.in_force.habits.after_crash;
        let Some(server) = self.server_mut(id) else { return Err(ActError::NoServer(id)) };
        let Some(process) = server.process_mut() else { return Err(ActError::IsDown(id)) };
        // A crash loses the writes that are not complete. The data on the disk stays.
        let mut disk = core::mem::take(&mut process.disk);
        after_crash(&mut disk.durable, process.node.brief().commit);
        let timers = core::mem::take(&mut process.timers);
        let View { commit, durable, .. } = process.node.view();
        server.kept_commit = if process.node.needs_commit_at_start() { commit.min(durable) } else { Index(0) };
        server.host = Host::Down(disk.durable);
        for (_, armed) in timers.all() {
            self.queue.remove(&(armed.due, armed.key));
        }
        for write in &disk.unsynced {
            self.queue.remove(&(write.due, write.key));
        }
        if self.settings.of_server(id).disk_blocks {
            self.queue.forget_waiting(id);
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
        // The events that arrived during the pause happen now, in their order of arrival.
        let now = self.now;
        // A lease that expired during the pause must end before the server answers a read.
        let (leases, rest): (Vec<_>, Vec<_>) = inbox.into_iter().partition(|event| match event {
            Event::Timer(_, alarm) => matches!(alarm.timer(), Ok(Timer::ReadLease | Timer::OtherReadLease)),
            _ => false,
        });
        for event in leases.into_iter().chain(rest) {
            match event {
                // An earlier event may start this timer again. The timer must not fire twice.
                Event::Timer(id, alarm) => self.rearm_now(id, alarm),
                event => {
                    self.schedule(now, event);
                }
            }
        }
        Ok(())
    }

    fn rearm_now(&mut self, id: ServerId, alarm: Alarm) {
        let now = self.now;
        let key = self.schedule(now, Event::Timer(id, alarm));
        if let Some(armed) = self.process_mut(id).and_then(|process| process.timers.of(alarm).as_mut()) {
            armed.due = now;
            armed.key = key;
        }
    }
}
