//! The arithmetic that a factor must fit before it is replayed, and the disks and links that it is about.
//!
//! A replay alone is no proof, because a change has side effects: pipelining also resets election timers, and any change
//! draws other elections.

use std::ops::Range;

use raft_core::{ServerId, Time, Timer};
use raft_sim_engine::world::World;
use raft_sim_scenario::Replication;

use super::cluster::{entries_per_message, entry_bytes, times, trip_to_majority, windows, writes_in};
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
    Bytes,
    BothWindows,
    Reordering,
}

/// The reason why the election timers give no lasting leader.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TimerFlaw {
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
        let needed = self.needed();
        !self.lacks_leader()
            && match factor {
                Cause::Disk => needed.slowest_write() == Time::ZERO,
                Cause::Bandwidth => needed.bandwidth().is_none(),
                Cause::Loss => needed.loss_percent() == 0,
                _ => false,
            }
    }

    /// Returns true if most of the missing writes fail for lack of a leader.
    pub(super) fn lacks_leader(self) -> bool {
        let writes = self.actual.figures.writes;
        let failed = (writes.refused + writes.lost).saturating_sub(writes.over_limit);
        self.symptom == Symptom::MissingWrites && 2 * failed > writes.offered.saturating_sub(writes.committed)
    }

    /// Returns the leader whose commits were measured, if it has lasted.
    pub(super) fn leader(self) -> Option<ServerId> {
        if self.lacks_leader() { None } else { self.actual.leader.map(|(leader, _)| leader) }
    }

    /// Returns the disks and links that commits wait for.
    pub(super) fn needed(self) -> Parts<'a> {
        Parts::of_commits(self.world, self.leader())
    }

    /// Returns the disks and links in which a factor delays the commits, or deposes the leader.
    pub(super) fn parts(self, factor: Cause) -> Parts<'a> {
        let Some(quorum) = Quorum::of(self.world, self.leader()) else { return self.needed() };
        if !self.lacks_leader() {
            return quorum.harmed_by(factor).parts();
        }
        let needed = quorum.parts();
        if self.can_depose(factor, &needed) { needed } else { Parts::of_voters(self.world) }
    }

    fn can_depose(self, factor: Cause, parts: &Parts) -> bool {
        let all = self.world.settings().all();
        let timeout = self.timeouts().start;
        match factor {
            Cause::Disk => parts.has_overloaded_disk() || times(WRITES_PER_ELECTION, parts.slowest_write()) > timeout,
            Cause::Bandwidth => parts.bandwidth().is_some_and(|rate| {
                let is_pipelined = all.replication == Replication::Pipelined;
                let burst = if is_pipelined { windows(all)[0].min(windows(all)[1]) } else { entries_per_message(all) };
                Time::seconds(2 * burst * entry_bytes(all)).0 / u64::from(rate) > timeout.0
            }),
            Cause::Loss => parts.loss_percent() >= DEPOSING_LOSS_PERCENT,
            _ => parts.link_settings().any(|it| times(3, it.latency.end.max(it.latency_slow)) > timeout),
        }
    }

    /// Returns the limit of the leader's sending that fits the symptom.
    pub(super) fn limit(self) -> Option<Limit> {
        let all = self.world.settings().all();
        let figures = self.actual.figures;
        let parts = self.needed();
        let misses_writes = self.symptom == Symptom::MissingWrites;
        let under_way = writes_in(Timing::commit_over(self.world, &parts), all);
        // The estimate knows no jitter, and a backlog fills any window.
        let needed = if figures.latency == Latency::Falls {
            figures.writes.waiting.max(under_way)
        } else {
            under_way + under_way / 4
        };
        if all.replication == Replication::StopAndWait {
            return if misses_writes {
                (entries_per_message(all) < needed).then_some(Limit::Batch)
            } else {
                Some(Limit::Reply)
            };
        }
        let [by_messages, by_bytes] = windows(all);
        let is_reordered = parts.link_settings().any(|it| can_reorder_entries(it) && !it.ordered_links);
        // Waiting for a free place only adds latency, until the simulator refuses writes.
        let waiting_matters = !misses_writes || figures.writes.over_limit > 0;
        if by_messages.max(by_bytes) < under_way {
            Some(Limit::BothWindows)
        } else if by_messages.min(by_bytes) < needed {
            Some(if by_bytes < by_messages { Limit::Bytes } else { Limit::Entries })
        } else if self.lacks_leader() {
            None
        } else if is_reordered {
            Some(Limit::Reordering)
        } else if waiting_matters && u64::from(all.window) < needed {
            Some(Limit::Messages)
        } else {
            // One message always leaves, so a window of few bytes holds back the next one.
            (waiting_matters && u64::from(all.window_bytes) < needed * entry_bytes(all)).then_some(Limit::Bytes)
        }
    }

    pub(super) fn timer_flaw(self) -> Option<TimerFlaw> {
        let world = self.world;
        if world.leader().is_none() && lacks_candidate(world) {
            return Some(TimerFlaw::NoCandidate);
        }
        if world.leader().is_none() && has_stretched_timer(world) {
            return Some(TimerFlaw::Stretched);
        }
        let timing = Timing::of(world);
        let timeouts = self.timeouts();
        let voters = Parts::of_voters(world);
        let heartbeat = voters.disk_settings().map(|it| it.heartbeat).max()?;
        let election = self.needed().round_trip() + times(2, self.needed().disk_write());
        if election >= timeouts.start && election > heartbeat {
            Some(TimerFlaw::BelowDelays)
        } else if times(2, heartbeat) > timeouts.start {
            Some(TimerFlaw::BelowHeartbeat(heartbeat))
        } else if times(2, timeouts.end.since(timeouts.start)) < election {
            Some(TimerFlaw::TooAlike)
        } else {
            let silence = heartbeat + timing.longest_silence() + timing.stall;
            (silence > timeouts.start || voters.loss_percent() > 0).then_some(TimerFlaw::BelowDelays)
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
    let mut idle = candidates(world).into_iter().filter(|id| world.server(*id).is_some_and(|it| !it.is_writing()));
    idle.any(|id| world.stretched_timers(id).iter().any(|(timer, _)| *timer == Timer::Election))
}
