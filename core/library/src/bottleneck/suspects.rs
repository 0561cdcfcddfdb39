//! Checks by arithmetic whether a factor (a possible cause) can produce the symptom, and finds the disks and links in
//! which it does.
//!
//! A replay alone is no proof, because a change has side effects: pipelining also resets election timers, and any
//! change leads to other elections.

use std::ops::Range;

use raft_core::{ServerId, Time, Timer};
use raft_sim_engine::world::World;
use raft_sim_scenario::Replication;

use super::cluster::{WindowCapacity, entries_per_message, entry_bytes, times, trip_to_majority, writes_in};
use super::experiment::Outcome;
use super::factors::{Cause, Symptom};
use super::figures::Latency;
use super::quorum::{Parts, Quorum, running_voters};
use super::timing::Timing;
use crate::companions::can_reorder_entries;

/// The share of lost messages from which several heartbeats in a row are often missing.
const DEPOSING_LOSS_PERCENT: u32 = 20;

/// The disk writes that can lie between a candidate's timeout and its victory.
const WRITES_PER_ELECTION: u64 = 4;

/// The limit of a leader's sending that the load reaches.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Limit {
    /// One full message per round trip is too little.
    Batch,
    /// A new entry waits for the previous reply.
    Reply,
    /// A window of full messages is too little.
    Entries,
    /// The window fills with messages that are not full.
    Messages,
    /// The window allows too few bytes in flight.
    Bytes,
    /// The window's limits of messages and of bytes are both too low.
    BothWindows,
    /// Pipelined messages overtake each other.
    Reordering,
}

/// The reason why the election timers give no lasting leader.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TimerFlaw {
    /// No server that reaches a majority may start an election.
    NoCandidate,
    /// They were started under a longer setting.
    Stretched,
    /// They expire between heartbeats of this interval.
    BelowHeartbeat(Time),
    /// They expire while messages travel, or disks write.
    BelowDelays,
    /// They expire together, and split the votes.
    TooAlike,
}

/// The present world, and the measurement that needs an explanation.
#[derive(Clone, Copy)]
pub(super) struct Suspects<'a> {
    pub(super) world: &'a World,
    pub(super) actual: &'a Outcome,
    pub(super) symptom: Symptom,
}

impl<'a> Suspects<'a> {
    /// Returns true if the present values of a factor can produce the symptom.
    pub(super) fn fits(self, factor: Cause) -> bool {
        match factor {
            Cause::Limits => self.limit().is_some(),
            Cause::Timers => self.timer_flaw().is_some(),
            Cause::Disk | Cause::Bandwidth | Cause::Latency if self.lacks_leader() => {
                self.can_depose(factor, &self.parts(factor))
            }
            _ => true,
        }
    }

    /// Returns true if a factor is only in disks or links that no commit waits for.
    pub(super) fn is_spare(self, factor: Cause) -> bool {
        if self.lacks_leader() {
            return false;
        }

        let parts = self.commit_parts();
        match factor {
            Cause::Disk => parts.slowest_write() == Time::ZERO,
            Cause::Bandwidth => parts.bandwidth().is_none(),
            Cause::Loss => parts.loss_percent() == 0,
            _ => false,
        }
    }

    /// Returns true if most of the missing writes fail for lack of a leader.
    pub(super) fn lacks_leader(self) -> bool {
        let writes = self.actual.figures.writes;
        // `over_limit` counts the refusals that are due to the simulator's limit of uncommitted entries.
        let failed = (writes.refused + writes.lost).saturating_sub(writes.over_limit);
        let missing = writes.offered.saturating_sub(writes.committed);
        self.symptom == Symptom::MissingWrites && 2 * failed > missing
    }

    /// Returns the leader whose commits were measured, if it has lasted.
    pub(super) fn leader(self) -> Option<ServerId> {
        if self.lacks_leader() { None } else { self.actual.leader.map(|(leader, _)| leader) }
    }

    /// Returns the disks and links that commits wait for.
    pub(super) fn commit_parts(self) -> Parts<'a> {
        Parts::of_commits(self.world, self.leader())
    }

    /// Returns the disks and links in which a factor delays the commits, or deposes the leader.
    pub(super) fn parts(self, factor: Cause) -> Parts<'a> {
        let Some(quorum) = Quorum::of(self.world, self.leader()) else { return self.commit_parts() };
        if !self.lacks_leader() {
            return quorum.harmed_by(factor).parts();
        }

        let commit_parts = quorum.parts();
        if self.can_depose(factor, &commit_parts) { commit_parts } else { Parts::of_voters(self.world) }
    }

    /// Returns true if a factor in these parts is bad enough to let an election timer expire. Factors without a rule of
    /// their own are judged by the network latency.
    fn can_depose(self, factor: Cause, parts: &Parts) -> bool {
        let all = self.world.settings().all();
        let timeout = self.timeouts().start;
        match factor {
            Cause::Disk => parts.has_overloaded_disk() || times(WRITES_PER_ELECTION, parts.slowest_write()) > timeout,
            Cause::Bandwidth => parts.bandwidth().is_some_and(|rate| {
                let is_pipelined = all.replication == Replication::Pipelined;
                // A heartbeat can wait behind this many entries. That is a risk from half the timeout on.
                let burst = if is_pipelined {
                    WindowCapacity::of(self.world).entries()
                } else {
                    entries_per_message(self.world)
                };
                Time::seconds(2 * burst * entry_bytes(all)).0 / u64::from(rate) > timeout.0
            }),
            Cause::Loss => parts.loss_percent() >= DEPOSING_LOSS_PERCENT,
            _ => parts.link_settings().any(|link| times(3, link.latency.end.max(link.latency_slow)) > timeout),
        }
    }

    /// Returns the limit of the leader's sending that fits the symptom.
    pub(super) fn limit(self) -> Option<Limit> {
        let all = self.world.settings().all();
        let figures = self.actual.figures;
        let parts = self.commit_parts();

        // Estimate the entries that must be in flight. A backlog fills any window, and jitter needs a quarter more.
        let under_way = writes_in(Timing::commit_over(self.world, &parts), all);
        let has_backlog = figures.latency == Latency::Falls;
        let needed = if has_backlog { figures.writes.waiting.max(under_way) } else { under_way + under_way / 4 };

        if all.replication == Replication::StopAndWait {
            return match self.symptom {
                Symptom::MissingWrites => (entries_per_message(self.world) < needed).then_some(Limit::Batch),
                Symptom::Latency | Symptom::Tail => Some(Limit::Reply),
            };
        }

        let WindowCapacity { by_messages, by_bytes } = WindowCapacity::of(self.world);
        if by_messages.max(by_bytes) < under_way {
            Some(Limit::BothWindows)
        } else if by_messages.min(by_bytes) < needed {
            Some(if by_bytes < by_messages { Limit::Bytes } else { Limit::Entries })
        } else {
            self.limit_despite_capacity(&parts, needed)
        }
    }

    /// Returns the limit that fits although a window of full messages would hold the `needed` entries.
    fn limit_despite_capacity(self, parts: &Parts, needed: u64) -> Option<Limit> {
        if self.lacks_leader() {
            return None;
        }
        if parts.link_settings().any(|link| can_reorder_entries(link) && !link.ordered_links) {
            return Some(Limit::Reordering);
        }

        // Waiting for room in the window only adds latency, until the simulator refuses writes.
        if self.symptom == Symptom::MissingWrites && self.actual.figures.writes.over_limit == 0 {
            return None;
        }

        let all = self.world.settings().all();
        if u64::from(all.window) < needed {
            return Some(Limit::Messages);
        }
        // One message always leaves, so a window of few bytes holds back the next one.
        (u64::from(all.window_bytes) < needed * entry_bytes(all)).then_some(Limit::Bytes)
    }

    /// Returns the first flaw that fits. `Cause::ideal_settings` repeats the first two tests to choose its replay.
    pub(super) fn timer_flaw(self) -> Option<TimerFlaw> {
        let world = self.world;
        if world.leader().is_none() && lacks_candidate(world) {
            return Some(TimerFlaw::NoCandidate);
        }
        if world.leader().is_none() && has_stretched_timer(world) {
            return Some(TimerFlaw::Stretched);
        }

        let timeouts = self.timeouts();
        let shortest = timeouts.start;
        let spread = timeouts.end.since(shortest);
        let voters = Parts::of_voters(world);
        let heartbeat = voters.disk_settings().map(|server| server.heartbeat).max()?;
        // The candidate and then its voters write their votes to disk.
        let majority = self.commit_parts();
        let election = majority.round_trip() + times(2, majority.disk_write());

        if election >= shortest && election > heartbeat {
            Some(TimerFlaw::BelowDelays)
        } else if times(2, heartbeat) > shortest {
            Some(TimerFlaw::BelowHeartbeat(heartbeat))
        } else if times(2, spread) < election {
            Some(TimerFlaw::TooAlike)
        } else {
            let timing = Timing::of(world);
            let silence = heartbeat + timing.longest_silence() + timing.stall;
            (silence > shortest || voters.loss_percent() > 0).then_some(TimerFlaw::BelowDelays)
        }
    }

    /// Returns the range of the election timeouts of the servers that can start an election.
    pub(super) fn timeouts(self) -> Range<Time> {
        let settings = self.world.settings();
        let ranges = candidates(self.world).into_iter().map(|id| settings.election_timeout(id));
        let all = ranges.reduce(|one, other| one.start.min(other.start)..one.end.max(other.end));
        all.unwrap_or_else(|| settings.all().election_timeout.clone())
    }
}

/// Returns the servers that can start an election.
pub(super) fn candidates(world: &World) -> Vec<ServerId> {
    let mut voters = running_voters(world);
    voters.retain(|id| !world.settings().of_server(*id).never_leads);
    voters
}

/// Returns true if there is a connected majority, but none of its servers may start an election.
pub(super) fn lacks_candidate(world: &World) -> bool {
    Quorum::of(world, None).is_some() && candidates(world).iter().all(|id| trip_to_majority(world, *id).is_none())
}

/// Returns true if an election timer runs for longer than its setting allows.
pub(super) fn has_stretched_timer(world: &World) -> bool {
    // A disk write that blocks a server postpones its timer, too.
    let is_idle = |id: &ServerId| world.server(*id).is_some_and(|server| !server.is_writing());
    let is_stretched = |id| world.stretched_timers(id).iter().any(|(timer, _)| *timer == Timer::Election);
    candidates(world).into_iter().filter(is_idle).any(is_stretched)
}
