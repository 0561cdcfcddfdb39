//! The period that an answer explains, and its replay.
//!
//! It is the later half of the time since the load or a setting last changed. A young run first plays on. If a fault of
//! the last second costs writes, it is the second after that fault. If writes are still missing when the cluster has had
//! time to get over its last fault, it begins then.

use std::ops::Range;

use raft_core::{Index, Time};
use raft_sim_engine::world::World;
use raft_sim_scenario::{Action, Change};

use super::cluster::{established_leader, times};
use super::experiment::{Outcome, Plan};
use super::faults::{Fault, is_repair};
use super::lab::{Lab, Need};
use super::quorum::Quorum;
use super::timing::{TICK, Timing, complete_ticks, time_of_writes, whole_ticks};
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
    /// The actions at the origin.
    pub(super) first: Vec<Action>,
    /// The names of the settings that no longer change after it.
    pub(super) frozen: Vec<&'static str>,
    /// The faults that no longer begin.
    pub(super) prevented: Vec<Fault>,
    pub(super) restores_rules: bool,
}

impl Edit {
    /// Returns the edit that makes these settings hold from the origin on.
    pub(super) fn of_settings(first: Vec<Action>) -> Edit {
        let name = |action: &Action| if let Action::Set(set) = action { Some(set.change.name()) } else { None };
        Edit { frozen: first.iter().filter_map(name).collect(), first, ..Edit::default() }
    }
}

impl Window {
    pub(super) fn choose(lab: &Lab) -> Result<Window, Need> {
        let since = whole_ticks(last_change(lab));
        let usual = Window::over(lab, after_first_election(lab, later_half(lab, since))?)?;
        let recently = lab.present().world().now().since(SECOND).max(since);
        let shortfall = |window: &Window| match &window.actual {
            Some(actual) if actual.figures.misses_writes(lab.load()) => actual.figures.shortfall(lab.load()),
            _ => 0,
        };
        if let Some(fault) = lab.past.actions_since(recently).iter().rfind(|it| it.fault.is_some())
            && !is_just_repaired(lab)
            && has_committed(lab.present().world())
        {
            let start = whole_ticks(fault.time);
            let fresh = Window::over(lab, start..start + SECOND)?;
            // A fault costs writes if they fail or pile up. Fewer commits prove nothing, because a higher latency also
            // moves some out of this second.
            let costs_writes = fresh.actual.as_ref().is_some_and(|it| {
                let writes = &it.figures.writes;
                has_outage(writes) || it.figures.latency.median().is_none() || writes.committed < writes.waiting
            });
            // One fault of many says less than the longer window.
            if costs_writes && shortfall(&fresh) > 2 * shortfall(&usual) {
                return Ok(fresh);
            }
        }
        if shortfall(&usual) > 0
            && let Some(period) = usual.after_failover(lab)
        {
            let later = Window::over(lab, period)?;
            if 2 * shortfall(&later) > shortfall(&usual) {
                return Ok(Window { origin: later.origin.min(usual.origin), ..later });
            }
        }
        Ok(usual)
    }

    /// Returns a later period if this one has a failover that should be over by now.
    fn after_failover(&self, lab: &Lab) -> Option<Range<Time>> {
        let world = lab.present().world();
        let mut start = settled_at(lab);
        if start == Time::ZERO || start > world.now() || Quorum::of(world, None).is_none() {
            return None;
        }
        if established_leader(world).is_none() {
            // The replay with other timers needs time for its election, too.
            start = start + whole_ticks(Timing::of(world).generous_timeout(world.settings()).end);
        }
        (start > self.period.start).then(|| start..self.period.end.max(start + shortest(world).max(times(2, SECOND))))
    }

    fn over(lab: &Lab, period: Range<Time>) -> Result<Window, Need> {
        let world = lab.present().world();
        let actual = lab.outcome(Plan::Actual, &period)?.cloned();
        let mut origin = period.start.since(period.end.since(period.start));
        if let Some(actual) = &actual
            && actual.figures.is_unstable()
        {
            // The replay must prevent the outage, or have time to elect a leader.
            let for_elections = time_for_elections(world).min(time_of_writes(MAX_WRITES_FOR_ELECTIONS, world));
            origin = origin.since(for_elections).min(complete_ticks(actual.figures.writes.previous_commit));
        }
        // Rounding may have moved the origin behind the last change.
        Ok(Window { origin: origin.since(times(2, TICK)).max(lab.past.horizon), period, actual })
    }

    /// Returns the outcome of an edited replay, or `None` if it was cut short.
    pub(super) fn replay<'a>(&self, lab: &'a Lab, edit: Edit) -> Result<Option<&'a Outcome>, Need> {
        let mut actions: Vec<(Time, Action)> = edit.first.into_iter().map(|action| (self.origin, action)).collect();
        for past in lab.past.actions_since(self.origin) {
            let is_frozen = matches!(&past.action, Action::Set(set) if edit.frozen.contains(&set.change.name()));
            let is_prevented = past.fault.is_some_and(|fault| edit.prevented.contains(&fault));
            if !is_frozen && !is_prevented {
                actions.push((past.time, past.action.clone()));
            }
        }
        lab.outcome(Plan::Replay { origin: self.origin, actions, restores_rules: edit.restores_rules }, &self.period)
    }

    pub(super) fn length(&self) -> Time {
        self.period.end.since(self.period.start)
    }
}

/// Returns the earliest time that a window or its replay can need.
pub(super) fn horizon(world: &World) -> Time {
    complete_ticks(world.now().since(times(2, longest(world)) + time_for_elections(world) + SECOND))
}

/// Returns the time by which an election after the last fault or repair should be over; zero without any.
pub(super) fn settled_at(lab: &Lab) -> Time {
    let world = lab.present().world();
    let last = lab.past.actions_since(lab.past.horizon).iter().rfind(|it| it.fault.is_some() || is_repair(&it.action));
    last.map_or(Time::ZERO, |it| whole_ticks(it.time) + Timing::failover(world))
}

/// Returns the shortest period that gives lasting figures.
pub(super) fn shortest(world: &World) -> Time {
    let timing = Timing::of(world);
    let for_samples = times(MIN_SAMPLES, timing.commit).max(time_of_writes(MIN_SAMPLES, world));
    let for_stalls = if timing.stall > Time::ZERO { time_of_writes(WRITES_WITH_STALLS, world) } else { Time::ZERO };
    whole_ticks(for_samples.min(MAX_TIME_FOR_SAMPLES).max(for_stalls).clamp(SECOND, Time(MAX_LENGTH.0 / 2)))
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
    let change = lab.past.actions_since(lab.past.horizon).iter().rfind(|it| match &it.action {
        Action::Set(set) => !matches!(set.change, Change::Speed(_)),
        Action::Transfer { .. } | Action::Reconfigure { .. } => true,
        _ => is_repaired,
    });
    change.map_or(Time::ZERO, |it| it.time).max(lab.present().world().load_since())
}

/// Returns true if the question follows a cure that is no setting, and so asks about its result. One repair of many is
/// a part of the trouble instead.
fn is_just_repaired(lab: &Lab) -> bool {
    let actions = lab.past.actions_since(lab.past.horizon);
    let Some(last) = actions.last() else { return false };
    let is_cure = is_repair(&last.action) || matches!(last.action, Action::Timeout(_));
    let is_repeated = actions.iter().any(|it| it.time > Time::ZERO && it.time < last.time && it.action == last.action);
    is_cure && !is_repeated && last.time + TICK > lab.present().world().now()
}

fn later_half(lab: &Lab, since: Time) -> Range<Time> {
    let world = lab.present().world();
    let until = |end: Time| end.since(complete_ticks(Time(end.since(since).0 / 2)).min(longest(world)))..end;
    let now = complete_ticks(world.now());
    // Playing on would push these faults out of the window.
    let has_faults = lab.past.actions_since(until(now).start).iter().any(|it| it.fault.is_some());
    if has_faults && now >= since + times(2, SECOND) {
        return until(now);
    }
    let grown_up = whole_ticks(world.load_since()) + time_of_writes(YOUNG_WRITES, world).min(MAX_YOUTH);
    until(now.max(grown_up).max(since + times(2, shortest(world))))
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
