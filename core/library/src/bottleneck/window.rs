//! The *window*, which is the period that an answer explains, and its replay from an earlier *origin*.
//!
//! The usual window is the later half of the time since the load or a setting last changed. A *young* run, which has
//! had too few writes, first plays ahead. There are three exceptions:
//!
//! - If a fault of the last second costs writes, the window is the second after that fault.
//! - If writes are still missing when the cluster has had time to get over its last fault, the window begins then.
//! - If commits have stopped after a fault, the window begins after the last one.
//!
//! Times are rounded to a [`TICK`]. `a.since(b)` also serves as `a - b` that stops at zero.

use std::ops::Range;

use raft_core::{Index, Time};
use raft_sim_engine::world::World;
use raft_sim_scenario::{Action, Change};

use super::cluster::{established_leader, times};
use super::experiment::{Outcome, Plan};
use super::faults::{Fault, is_repair};
use super::lab::{Lab, Need};
use super::quorum::Quorum;
use super::timing::{TICK, Timing, ceil_to_tick, floor_to_tick, time_of_writes};
use crate::throughput::has_outage;

const SECOND: Time = Time::seconds(1);

/// The size of a window in a long run.
const MAX_WRITES: u64 = 5_000;
const MAX_LENGTH: Time = Time::seconds(120);

/// The writes that a young run waits for, and the longest wait under a light load.
const YOUNG_WRITES: u64 = 1_000;
const MAX_YOUTH: Time = Time::seconds(20);

/// The number of batches or writes that a rate needs, and the longest time spent on them.
const MIN_SAMPLES: u64 = 10;
const MAX_TIME_FOR_SAMPLES: Time = Time::seconds(5);

/// The number of writes among which enough meet a rare stall.
const WRITES_WITH_STALLS: u64 = 2_000;

/// The most writes that a replay spends on electing a leader before the window.
const MAX_WRITES_FOR_ELECTIONS: u64 = 10_000;

/// The period that an answer explains.
#[derive(Clone)]
pub(super) struct Window {
    pub(super) period: Range<Time>,
    /// The time at which its replays branch off.
    pub(super) origin: Time,
    /// The run itself in that period; `None` if it is too busy to be measured.
    pub(super) actual: Option<Outcome>,
}

/// The differences between a replay and the run.
#[derive(Default)]
pub(super) struct Edit {
    /// The additional actions with which the replay begins.
    pub(super) at_origin: Vec<Action>,
    /// The names of the settings that no longer change after those.
    pub(super) frozen: Vec<&'static str>,
    /// The faults that no longer begin.
    pub(super) prevented: Vec<Fault>,
    /// True if the replay runs without bugs and edited rules.
    pub(super) restores_rules: bool,
}

impl Edit {
    /// Returns the edit that makes these settings hold from the origin on.
    pub(super) fn of_settings(at_origin: Vec<Action>) -> Edit {
        let name = |action: &Action| if let Action::Set(set) = action { Some(set.change.name()) } else { None };
        Edit { frozen: at_origin.iter().filter_map(name).collect(), at_origin, ..Edit::default() }
    }

    /// Returns true if the replay leaves an action out because it changes a frozen setting.
    pub(super) fn freezes(&self, action: &Action) -> bool {
        matches!(action, Action::Set(set) if self.frozen.contains(&set.change.name()))
    }
}

impl Window {
    /// Chooses the usual window, or one of the exceptions in the module doc.
    pub(super) fn choose(lab: &Lab) -> Result<Window, Need> {
        let changed_at = ceil_to_tick(last_change(lab));
        let usual = Window::over(lab, after_first_election(lab, later_half(lab, changed_at))?)?;

        if let Some(period) = second_after_fresh_fault(lab, changed_at) {
            let fresh = Window::over(lab, period)?;
            // One fault of many says less than the longer window, so it must be more than twice as bad.
            if fresh.writes_fail_or_pile_up() && fresh.shortfall(lab) > 2 * usual.shortfall(lab) {
                return Ok(fresh);
            }
        }

        if usual.shortfall(lab) > 0
            && let Some(period) = usual.after_failover(lab)
        {
            let later = Window::over(lab, period)?;
            let mostly_persists = 2 * later.shortfall(lab) > usual.shortfall(lab);
            if mostly_persists {
                // Keep the earlier origin, because a replay can leave out only the faults that begin after it.
                return Ok(Window { origin: later.origin.min(usual.origin), ..later });
            }
        }

        // An average that includes the time before an outage is a rate that the cluster no longer has.
        if let Some(period) = usual.after_last_commit(lab) {
            let outage = Window::over(lab, period)?;
            if outage.actual.as_ref().is_some_and(|actual| actual.figures.writes.committed == 0) {
                return Ok(Window { origin: outage.origin.min(usual.origin), ..outage });
            }
        }

        Ok(usual)
    }

    /// Returns the missing writes per second in tenths, or 0 if they are too few to need an explanation.
    fn shortfall(&self, lab: &Lab) -> u64 {
        match &self.actual {
            Some(actual) if actual.figures.misses_writes(lab.load()) => actual.figures.shortfall(lab.load()),
            _ => 0,
        }
    }

    /// Confirms a shortfall, which alone proves nothing: a higher latency also moves commits out of a short window.
    fn writes_fail_or_pile_up(&self) -> bool {
        let Some(Outcome { figures, .. }) = &self.actual else { return false };
        let writes = &figures.writes;
        has_outage(writes) || figures.latency.median().is_none() || writes.committed < writes.waiting
    }

    /// Returns a later period if this one has a failover that should be over by now.
    fn after_failover(&self, lab: &Lab) -> Option<Range<Time>> {
        let world = lab.present().world();
        let mut start = settled_at(lab);
        let had_fault = start > Time::ZERO;
        if !had_fault || start > world.now() || Quorum::of(world, None).is_none() {
            return None;
        }

        if established_leader(world).is_none() {
            // The replay with other timers needs time for its election, too.
            start = start + ceil_to_tick(Timing::of(world).generous_timeout(world.settings()).end);
        }
        if start <= self.period.start {
            return None;
        }

        let min_length = shortest(world).max(times(2, SECOND));
        Some(start..self.period.end.max(start + min_length))
    }

    /// Returns the period after the last commit of this one, if a fault may have stopped the commits. It is long enough
    /// to tell an outage from the gap between two commits.
    fn after_last_commit(&self, lab: &Lab) -> Option<Range<Time>> {
        let world = lab.present().world();
        let start = floor_to_tick(self.actual.as_ref()?.figures.writes.last_commit) + TICK;
        let had_fault = lab.past.actions_since(self.origin).iter().any(|past| past.fault.is_some());
        if !had_fault || start <= self.period.start || start >= floor_to_tick(world.now()) {
            return None;
        }

        Some(start..self.period.end.max(start + shortest(world)))
    }

    /// Measures a period, and chooses the origin of its replays.
    fn over(lab: &Lab, period: Range<Time>) -> Result<Window, Need> {
        let world = lab.present().world();
        let actual = lab.outcome(Plan::Actual, &period)?.cloned();

        let length = period.end.since(period.start);
        let mut origin = period.start.since(length);
        if let Some(actual) = &actual
            && actual.figures.is_unstable()
        {
            // The replay must prevent the outage, or have time to elect a leader.
            let for_elections = time_for_elections(world).min(time_of_writes(MAX_WRITES_FOR_ELECTIONS, world));
            origin = origin.since(for_elections).min(floor_to_tick(actual.figures.writes.previous_commit));
        }

        // Go back two more ticks, because rounding may have moved the origin past the last change.
        Ok(Window { origin: origin.since(times(2, TICK)).max(lab.past.horizon), period, actual })
    }

    /// Returns the outcome of an edited replay, or `None` if it was cut short.
    pub(super) fn replay<'a>(&self, lab: &'a Lab, mut edit: Edit) -> Result<Option<&'a Outcome>, Need> {
        let at_origin = std::mem::take(&mut edit.at_origin);
        let mut actions: Vec<(Time, Action)> = at_origin.into_iter().map(|action| (self.origin, action)).collect();
        for past in lab.past.actions_since(self.origin) {
            let is_prevented = past.fault.is_some_and(|fault| edit.prevented.contains(&fault));
            if !edit.freezes(&past.action) && !is_prevented {
                actions.push((past.time, past.action.clone()));
            }
        }
        lab.outcome(Plan::Replay { origin: self.origin, actions, restores_rules: edit.restores_rules }, &self.period)
    }

    pub(super) fn length(&self) -> Time {
        self.period.end.since(self.period.start)
    }
}

/// Returns the earliest time that a window or its replay can need. Earlier actions are not collected, so
/// [`Window::over`] puts no origin before it.
pub(super) fn horizon(world: &World) -> Time {
    floor_to_tick(world.now().since(times(2, longest(world)) + time_for_elections(world) + SECOND))
}

/// Returns the time by which an election after the last fault or repair should be over; zero without any.
pub(super) fn settled_at(lab: &Lab) -> Time {
    let world = lab.present().world();
    let actions = lab.past.actions_since(lab.past.horizon);
    let last = actions.iter().rfind(|past| past.fault.is_some() || is_repair(&past.action));
    last.map_or(Time::ZERO, |past| ceil_to_tick(past.time) + Timing::failover(world))
}

/// Returns the shortest period that gives lasting figures.
pub(super) fn shortest(world: &World) -> Time {
    let timing = Timing::of(world);
    let for_samples = times(MIN_SAMPLES, timing.commit).max(time_of_writes(MIN_SAMPLES, world));
    let for_stalls = if timing.stall > Time::ZERO { time_of_writes(WRITES_WITH_STALLS, world) } else { Time::ZERO };
    ceil_to_tick(for_samples.min(MAX_TIME_FOR_SAMPLES).max(for_stalls).clamp(SECOND, Time(MAX_LENGTH.0 / 2)))
}

fn longest(world: &World) -> Time {
    time_of_writes(MAX_WRITES, world).clamp(shortest(world), MAX_LENGTH)
}

fn time_for_elections(world: &World) -> Time {
    times(2, Timing::of(world).election(world.settings()))
}

/// Returns the time since which the cluster has had its present load, settings and members.
fn last_change(lab: &Lab) -> Time {
    let is_repaired = is_just_repaired(lab);
    let change = lab.past.actions_since(lab.past.horizon).iter().rfind(|past| match &past.action {
        Action::Set(set) => !matches!(set.change, Change::Speed(_)),
        Action::Transfer { .. } | Action::Reconfigure { .. } => true,
        // A fresh repair is the latest action, and counts as a change.
        _ => is_repaired,
    });
    change.map_or(Time::ZERO, |past| past.time).max(lab.present().world().load_since())
}

/// Returns true if the latest action is a repair or a forced election within the last tick, so that the user asks about
/// its result. An action that the run has repeated is a part of the trouble instead.
fn is_just_repaired(lab: &Lab) -> bool {
    let actions = lab.past.actions_since(lab.past.horizon);
    let Some(last) = actions.last() else { return false };
    let is_cure = is_repair(&last.action) || matches!(last.action, Action::Timeout(_));
    let is_repeated =
        actions.iter().any(|past| past.time > Time::ZERO && past.time < last.time && past.action == last.action);
    is_cure && !is_repeated && last.time + TICK > lab.present().world().now()
}

/// Returns the second after the latest fault, if that began within the last second and not before the last change.
fn second_after_fresh_fault(lab: &Lab, changed_at: Time) -> Option<Range<Time>> {
    let world = lab.present().world();
    let recently = world.now().since(SECOND).max(changed_at);
    let fault = lab.past.actions_since(recently).iter().rfind(|past| past.fault.is_some())?;
    if is_just_repaired(lab) || !has_committed(world) {
        return None;
    }

    let start = ceil_to_tick(fault.time);
    Some(start..start + SECOND)
}

/// Returns the later half of the time since the last change. It ends in the future if that time is still too short.
fn later_half(lab: &Lab, changed_at: Time) -> Range<Time> {
    let world = lab.present().world();
    let ending_at = |end: Time| {
        let half = floor_to_tick(Time(end.since(changed_at).0 / 2));
        end.since(half.min(longest(world)))..end
    };
    let now = floor_to_tick(world.now());

    // With recent faults, end the window now: playing ahead would push them out of it.
    let has_faults = lab.past.actions_since(ending_at(now).start).iter().any(|past| past.fault.is_some());
    if has_faults && now >= changed_at + times(2, SECOND) {
        return ending_at(now);
    }

    let enough_writes_at = ceil_to_tick(world.load_since()) + time_of_writes(YOUNG_WRITES, world).min(MAX_YOUTH);
    let long_enough_at = changed_at + times(2, shortest(world));
    ending_at(now.max(enough_writes_at).max(long_enough_at))
}

/// Moves a period behind the first election, which every cluster needs.
fn after_first_election(lab: &Lab, period: Range<Time>) -> Result<Range<Time>, Need> {
    let world = lab.present().world();
    let elected = Timing::of(world).election(world.settings());
    if period.start >= elected || has_committed(lab.state(period.start)?.world()) {
        return Ok(period);
    }

    Ok(elected..elected + period.end.since(period.start))
}

fn has_committed(world: &World) -> bool {
    world.checker().committed() > Index(0)
}
