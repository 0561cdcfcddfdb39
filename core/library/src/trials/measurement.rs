//! The figures of a run before and after the user's latest change. They follow from the run alone, so a link shows the
//! same ones.

use std::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_engine::metrics::WriteFigures;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Action, Trigger};

/// The longest measured period. The engine keeps its series at full resolution for a little longer.
const MAX_PERIOD: Time = Time::seconds(2);

/// The shortest measured period. Changes that are closer together count as one.
const MIN_PERIOD: Time = Time::seconds(1);

/// The number of replayed events at which a measurement gives up, so that it cannot freeze the page.
const MAX_EVENTS: usize = 300_000;

/// The two periods that a trial compares. A period is `None` while it is too short.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Periods {
    /// The period up to the latest change, or up to now if there is none.
    pub before: Option<Range<Time>>,
    /// The period up to now. It moves on, so the effects of the transition fade.
    pub after: Option<Range<Time>>,
    /// True if the user has changed the run.
    pub has_change: bool,
}

impl Periods {
    /// Returns the periods at the present moment of a run.
    pub fn of(run: &Run) -> Periods {
        // The steps at the start belong to the trial itself.
        let mut changes = vec![Time::ZERO];
        for step in run.scenario().steps.iter().take(run.steps_done()) {
            if let Trigger::At(time) = step.trigger
                && !step.actions.iter().all(Action::is_remark)
            {
                changes.push(time);
            }
        }

        let last_change = changes[changes.len() - 1];
        let latest = period(last_change, run.world().now());
        if last_change == Time::ZERO {
            return Periods { before: latest, after: None, has_change: false };
        }

        // Go back to the latest gap between two changes that is long enough to be measured.
        let before = changes.windows(2).rev().find_map(|pair| period(pair[0], pair[1]));
        Periods { before, after: latest, has_change: true }
    }
}

/// Returns the measured part of a time without changes.
fn period(start: Time, end: Time) -> Option<Range<Time>> {
    (end.since(start) >= MIN_PERIOD).then(|| start.max(end.since(MAX_PERIOD))..end)
}

/// The figures of one period.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Measurement {
    /// The writes of the load; `None` in a run without one.
    pub writes: Option<WriteFigures>,
    /// The elections started per second, in tenths, so that a single one does not round to zero.
    pub election_tenths: u64,
    /// The elections from the start of the run to the end of the period.
    pub elections_so_far: u64,
    /// The leader at the end of the period.
    pub leader: Option<ServerId>,
}

impl Measurement {
    /// Measures a period of the past. Returns `None` if its replay would take too long.
    pub fn of(timeline: &Timeline, period: &Range<Time>) -> Option<Measurement> {
        // Replay to the end of the period. The engine merges old columns of its series, so by now it may have mixed
        // this period with the time after the change.
        let at_end = timeline.glance(period.end, MAX_EVENTS)?;
        let world = at_end.world();
        if let Some(measurement) = Measurement::of_load(world, period) {
            return Some(measurement);
        }

        // A run without a load has no series, so compare its counts of elections at both ends.
        let at_start = timeline.glance(period.start, MAX_EVENTS)?;
        let elections_so_far = world.metrics().campaigns();
        let elections = elections_so_far - at_start.world().metrics().campaigns();
        let election_tenths = (elections * Time::seconds(10).0).checked_div(period.end.since(period.start).0)?;
        Some(Measurement { writes: None, election_tenths, elections_so_far, leader: world.leader() })
    }

    /// Measures a period that has just ended. Returns `None` in a run without load.
    fn of_load(world: &World, period: &Range<Time>) -> Option<Measurement> {
        let writes = world.metrics().writes()?.between(period.start, period.end);
        Some(Measurement {
            writes: Some(writes),
            election_tenths: writes.per_second(writes.elections * 10),
            elections_so_far: world.metrics().campaigns(),
            leader: world.leader(),
        })
    }
}
