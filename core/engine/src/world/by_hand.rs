//! The switch from manual delivery (*By hand*) back to a run whose messages and timers advance by themselves.
//!
//! An author who wants no timer to interfere stretches the timeouts to seconds. A shorter setting alone would leave the
//! running timers as they are, so `resume` restarts them.

use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{ServerId, Time, Timer};
use raft_sim_scenario::presets::Preset;
use raft_sim_scenario::{Action, Change, Network, Scenario, Scope, Scoped, Select, Set, Which, Who};

use super::event_log::Trace;
use crate::world::World;

/// An election timeout of at least this length counts as stretched, unless it comes from a preset.
const STRETCHED_TIMEOUT: Time = Time::seconds(5);

/// A heartbeat interval of at least this length counts as stretched if the election timeout does.
const STRETCHED_HEARTBEAT: Time = Time::seconds(1);

/// The timer of a stream counts as stretched only beyond this many election timeouts. Its own backoff reaches 32.
const STRETCHED_STREAM_FACTOR: u64 = 64;

impl World {
    /// Returns the actions after which messages flow and no timer is stretched; none if that is already so.
    pub fn way_to_auto(&self, scenario: &Scenario) -> Vec<Action> {
        let set_for_all = |change| Action::Set(Set { change, on: Scope::All });
        let mut actions: Vec<Action> = self.ordinary_timing(scenario).into_iter().map(set_for_all).collect();
        actions.extend(self.timer_restarts(&actions));

        if self.settings.network() == Network::Manual {
            actions.push(set_for_all(Change::Network(Network::Auto)));
        }

        // The switch to an automatic network releases the held messages, but keeps the rules that hold new ones.
        let has_hold_rules = !self.network.holds.is_empty();
        let is_already_auto = self.settings.network() == Network::Auto;
        if has_hold_rules || (is_already_auto && self.network.is_held_up()) {
            actions.push(Action::Release(Select { link: None, kind: None, which: Which::All }));
        }
        actions
    }

    /// Returns the actions that restart the timers which are too long after these changes of the timing.
    pub fn timer_restarts(&self, changes: &[Action]) -> Vec<Action> {
        let is_timing = |action: &&Action| {
            matches!(action, Action::Set(Set { change: Change::ElectionTimeout(_) | Change::Heartbeat(_), .. }))
        };
        let mut timing_changes = changes.iter().filter(is_timing).peekable();
        if timing_changes.peek().is_none() {
            return Vec::new();
        }

        // The changes are tried on a copy of the world.
        let mut changed = self.clone();
        for action in timing_changes {
            _ = changed.act(action, &mut Trace::silent());
        }

        let stretched = self.ids().filter(|id| !changed.stretched_timers(*id).is_empty());
        stretched.map(|id| Action::Resume(Who::Server(id))).collect()
    }

    /// Returns the settings that replace stretched ones: the defaults, or longer ones that a slow network needs.
    fn ordinary_timing(&self, scenario: &Scenario) -> Vec<Change> {
        let of_preset = scenario.preset.and_then(Preset::find).map(Preset::sets).unwrap_or_default();
        let preset_settings = Scoped::new(&of_preset);
        let usual = preset_settings.all();
        let current = self.settings.all();
        if current.election_timeout.start < STRETCHED_TIMEOUT || current.election_timeout == usual.election_timeout {
            return Vec::new();
        }

        let heartbeat = if current.heartbeat >= STRETCHED_HEARTBEAT { usual.heartbeat } else { current.heartbeat };
        // The timeout covers three heartbeats, and two round trips with a disk write each, in whole milliseconds.
        let round_trip = 2 * current.latency.end.0 + current.fsync.0;
        let needed = Time((3 * heartbeat.0).max(2 * round_trip).next_multiple_of(1_000));
        let timeout = if needed > usual.election_timeout.start {
            needed..needed + needed
        } else {
            usual.election_timeout.clone()
        };

        let mut changes = Vec::from([Change::ElectionTimeout(timeout)]);
        if heartbeat != current.heartbeat {
            changes.push(Change::Heartbeat(heartbeat));
        }
        changes
    }

    /// Returns the timers of a running server that last longer than its settings allow, each with its right length.
    pub fn stretched_timers(&self, id: ServerId) -> Vec<(Timer, Range<Time>)> {
        let Some(server) = self.server(id) else { return Vec::new() };
        if !server.runs() || self.has_programs() {
            return Vec::new();
        }

        let timeout = self.settings.election_timeout(id);
        let heartbeat = self.settings.heartbeat(id);
        let exactly = |length: Time| length..length;

        let mut stretched = Vec::new();
        for (alarm, armed) in server.process().into_iter().flat_map(|process| process.timers.all()) {
            let Ok(timer) = alarm.timer() else { continue };
            let (max_length, new_length) = match timer {
                Timer::Election => (timeout.end, timeout.clone()),
                Timer::Heartbeat => (heartbeat, exactly(heartbeat)),
                // A read lease ends at once: with shorter timeouts, the followers could elect another leader during it.
                Timer::ReadLease | Timer::OtherReadLease => (timeout.start, exactly(Time::ZERO)),
                Timer::Stream => {
                    (STRETCHED_TIMEOUT.max(Time(STRETCHED_STREAM_FACTOR * timeout.end.0)), exactly(timeout.start))
                }
                // `Lease`, `Quorum`, `Transfer` and `CatchUp`.
                _ => (timeout.start, exactly(timeout.start)),
            };

            let remaining = armed.due.since(self.now);
            if remaining > server.pace().lasts(max_length) {
                stretched.push((timer, new_length));
            }
        }
        stretched
    }

    /// Restarts the stretched timers of a server. Returns false if it has none.
    pub(super) fn restart_stretched_timers(&mut self, id: ServerId) -> bool {
        let stretched = self.stretched_timers(id);
        for (timer, length) in &stretched {
            self.arm(id, (*timer).into(), length);
        }
        !stretched.is_empty()
    }
}
