//! The actions of a user or a scenario on a world: faults, manual control of messages, and client operations.
//!
//! Some actions, such as `settle`, deliver many messages. An action therefore has two phases, its direct effect and
//! then its deliveries, so that a caller can pause after each delivery.

mod error;
mod links;
mod messages;
mod selection;
mod servers;

pub use self::error::ActError;

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Timer};
use raft_sim_scenario::{self as scenario, Action, Change, Set, Which, Who};

use super::client::Wish;
use super::event_log::{Trace, What};
use super::event_queue::Event;
use super::kv_store::ClientId;
use super::node_host::{Condition, Server};
use crate::world::World;

/// The maximum number of deliveries of `settle`. A cluster that never rests stops there.
const MAX_DELIVERIES: usize = 10_000;

/// The deliveries that an action has yet to make. `remaining` is the number that are still allowed.
#[derive(Clone, Debug)]
pub(super) enum Deliveries {
    /// The messages of `deliver all`.
    Chosen(alloc::vec::IntoIter<u64>),
    /// The messages among the servers of `settle`.
    Settle { group: Vec<ServerId>, remaining: usize },
    /// After any action on a manual network, the messages that are due now. Clients' messages arrive at once, so the
    /// next action sees their effect.
    Due { remaining: usize },
}

/// The next one of some [`Deliveries`], with the ID of its message. A due message is the first event of the queue.
#[derive(Clone, Copy, Debug)]
pub(super) enum Delivery {
    Chosen(u64),
    Settle(u64),
    Due,
}

impl World {
    /// Executes one action. An impossible action changes nothing.
    pub fn act(&mut self, action: &Action, trace: &mut Trace) -> Result<(), ActError> {
        let mut deliveries = self.begin_action(action, trace)?;
        while let Some(delivery) = self.next_delivery(action, &mut deliveries) {
            self.make_delivery(delivery, trace);
        }
        Ok(())
    }

    /// Executes an action without its deliveries, and returns these.
    pub(super) fn begin_action(&mut self, action: &Action, trace: &mut Trace) -> Result<Deliveries, ActError> {
        if let Some(reason) = self.protocol().refuses(action, self.bugs()) {
            return Err(ActError::OtherProtocol(reason));
        }

        match action {
            Action::Timeout(who) => self.time_out(*who, Timer::Election, trace)?,
            Action::Heartbeat(who) => self.time_out(*who, Timer::Heartbeat, trace)?,
            Action::Snapshot(who) => self.snapshot(*who, trace)?,
            Action::Transfer { to, via } => self.transfer(*to, via.unwrap_or(Who::Leader), trace)?,
            Action::Reconfigure { change, via } => self.reconfigure(change, *via, action, trace)?,
            Action::Crash(who) => self.crash(*who, trace)?,
            Action::Restart(who) => self.restart(*who, trace)?,
            Action::Pause(who) => self.pause(*who, trace)?,
            Action::Resume(who) => self.resume(*who, trace)?,
            Action::PauseClient(client) => self.pause_client(*client, trace)?,
            Action::ResumeClient(client) => self.resume_client(*client, trace)?,
            Action::Clock(who, pace) => self.clock(*who, *pace, trace)?,
            Action::Wipe(who) => self.wipe(*who, trace)?,
            Action::Lose { who, last } => self.lose(*who, *last, trace)?,
            Action::ForgetVote(who) => self.forget_vote(*who, trace)?,
            Action::ForceNewCluster(who) => self.force_new_cluster(*who, trace)?,
            Action::Cut { from, to, both } => self.cut(self.links(*from, *to, *both)?, trace),
            Action::Heal(heal) => self.heal(heal, trace)?,
            Action::Partition(groups) => self.partition(groups, trace)?,
            Action::Isolate(who) => self.isolate(*who, trace)?,
            Action::Set(set) => self.set(set, trace),
            Action::Hold(select) => self.hold(select, trace)?,
            Action::Release(select) => self.release(select, trace)?,
            Action::Deliver(select) if select.which == Which::All => {
                return Ok(Deliveries::Chosen(self.selected(select)?.into_iter()));
            }
            Action::Deliver(select) => self.deliver_by_hand(self.one_selected(select)?, trace),
            Action::Drop(select) => self.drop_flights(select, trace)?,
            Action::Duplicate(select) => self.duplicate(select, trace)?,
            Action::Settle(group) => {
                return Ok(Deliveries::Settle { group: self.resolve_all(group)?, remaining: MAX_DELIVERIES });
            }
            Action::Request { operation, to, by } => {
                let client = by.unwrap_or(ClientId(1));
                self.client(client).ok_or(ActError::NoClient(client))?;
                let server = to.map(|who| self.resolve(who)).transpose()?;
                self.enqueue_operation(client, Wish { operation: operation.clone(), server }, trace);
            }
            Action::Retry(client) => self.retry(*client, trace)?,
            Action::Note(text) => self.record(&mut trace.recorder, || What::Says(text.as_str().into())),
            Action::Stop { caption, .. } => self.record(&mut trace.recorder, || What::Stops(caption.as_str().into())),
            Action::Ask(quiz) => self.record(&mut trace.recorder, || What::Poses(quiz.clone())),
            Action::Mark(name) => self.record(&mut trace.recorder, || What::Marks(name.as_str().into())),
            // These only shape the stops of a story.
            Action::Because(_) | Action::PointMessages(_) | Action::NewStop => {}
            // The run checks it, because the run knows the scenario's expectations.
            Action::Expect { .. } => {}
            Action::Hidden(_) => {}
        }

        Ok(self.end_action(action))
    }

    /// Updates the stall detection and the metrics after an action, and returns the deliveries that follow it.
    fn end_action(&mut self, action: &Action) -> Deliveries {
        self.progress.acted(self.now, action);
        self.measure_cluster();

        let is_manual = self.settings.network() == scenario::Network::Manual;
        Deliveries::Due { remaining: if is_manual { MAX_DELIVERIES } else { 0 } }
    }

    /// Takes the next delivery of an action; `None` when the action is over.
    pub(super) fn next_delivery(&mut self, action: &Action, deliveries: &mut Deliveries) -> Option<Delivery> {
        match deliveries {
            Deliveries::Chosen(ids) => {
                if let Some(id) = ids.next() {
                    return Some(Delivery::Chosen(id));
                }
            }
            Deliveries::Settle { group, remaining } => {
                if *remaining > 0
                    && let Some(id) = self.next_to_settle(group)
                {
                    *remaining -= 1;
                    return Some(Delivery::Settle(id));
                }
            }
            Deliveries::Due { remaining } => {
                *remaining = remaining.checked_sub(1)?;
                let is_due = matches!(self.queue.first(), Some((due, Event::Arrival(_))) if due <= self.now);
                return is_due.then_some(Delivery::Due);
            }
        }

        // The action's own deliveries are over. Those that follow every action come next.
        *deliveries = self.end_action(action);
        self.next_delivery(action, deliveries)
    }

    pub(super) fn make_delivery(&mut self, delivery: Delivery, trace: &mut Trace) {
        match delivery {
            Delivery::Chosen(id) => self.deliver_by_hand(id, trace),
            Delivery::Settle(id) => self.deliver_now(id, trace),
            Delivery::Due => {
                if let Some(event) = self.queue.pop_first() {
                    self.handle_event(event, trace);
                }
            }
        }
    }

    /// Changes a setting, and passes the new configuration to every server that is up.
    fn set(&mut self, set: &Set, trace: &mut Trace) {
        let before = self.settings.clone();
        Arc::make_mut(&mut self.settings).apply(set);
        self.set_load();
        self.speed_up_links();

        for id in self.ids().collect::<Vec<_>>() {
            // With `disk_blocks`, the writes of one moment share a flush, so there is no queue of writes to speed up.
            if !before.of_server(id).disk_blocks {
                self.speed_up_disk(id);
            }

            let config = self.config_of(id);
            if let Some(process) = self.process_mut(id) {
                process.node.configure(config, &mut trace.outbox);
            }
            if before.of_server(id).never_leads && !self.settings.of_server(id).never_leads {
                self.resume_paxos_elections(id);
            }

            // Executes the effects that the new configuration has put in the outbox.
            self.drive_server(id, None, trace);
        }
        self.record(&mut trace.recorder, || What::Changed(set.clone().into()));

        // A manual network holds the messages between servers, and nobody would deliver them any more.
        if set.change == Change::Network(scenario::Network::Auto) {
            self.release_held(|_| true, trace);
        }
    }

    /// Returns the server that a scenario names.
    pub fn resolve(&self, who: Who) -> Result<ServerId, ActError> {
        match who {
            Who::Server(id) => self.server(id).map(|server| server.id).ok_or(ActError::NoServer(id)),
            Who::Leader => self.leader().ok_or(ActError::NoLeader),
            Who::Follower => {
                let leader = self.leader();
                let cluster = self.cluster();
                let is_follower =
                    |server: &&Server| server.is_up() && Some(server.id) != leader && cluster.contains(server.id);
                let follower = self.servers.iter().find(is_follower);
                follower.map(|server| server.id).ok_or(ActError::NoFollower)
            }
        }
    }

    pub(crate) fn resolve_all(&self, all: &[Who]) -> Result<Vec<ServerId>, ActError> {
        all.iter().map(|who| self.resolve(*who)).collect()
    }

    /// Returns the server that a scenario names, or an error if it is paused or down.
    pub(crate) fn running(&self, who: Who) -> Result<ServerId, ActError> {
        let id = self.resolve(who)?;
        match self.server(id).map(|server| server.condition()) {
            Some(Condition::Up) => Ok(id),
            Some(Condition::Paused) => Err(ActError::IsPaused(id)),
            _ => Err(ActError::IsDown(id)),
        }
    }
}
