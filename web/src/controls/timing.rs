//! The effect of the election timeout on elections: a histogram of many runs, and a warning if messages are too slow
//! for the timeouts (§5.6, §9.3). Plain data.

use std::ops::Range;

use raft_core::Time;
use raft_core::compact;
use raft_sim_engine::timeline::election_sampling::Election;
use raft_sim_scenario::Settings;

/// The number of bars. The last bar counts all longer elections.
pub const BARS: usize = 12;

const LAST_BAR: usize = BARS - 1;

/// The number of bars for elections that succeed in their first term.
const FIRST_TERM_BARS: u64 = 8;

/// The shortest time range of a bar.
const MIN_STEP: Time = Time::millis(1);

/// The number of round trips that must fit into the shortest election timeout to avoid a warning.
const MIN_ROUND_TRIPS: u64 = 3;

/// The times of a scenario that matter for elections.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timing {
    /// The election timeout.
    pub timeout: Range<Time>,
    /// The latency of a message.
    pub latency: Range<Time>,
    /// The interval between two heartbeats.
    pub heartbeat: Time,
    /// The duration of a disk write.
    pub fsync: Time,
}

impl Timing {
    /// Reads the current settings that apply to all servers.
    pub fn of(settings: &Settings) -> Timing {
        Timing {
            timeout: settings.election_timeout.clone(),
            latency: settings.latency.clone(),
            heartbeat: settings.heartbeat,
            fsync: settings.fsync,
        }
    }

    /// Returns the longest time between a vote request and its reply: the latency in both directions, and a disk
    /// write on both servers.
    pub fn round_trip(&self) -> Time {
        Time(2 * (max_micros(&self.latency) + self.fsync.0))
    }

    /// Returns the problems that these times can cause.
    pub fn warnings(&self) -> Vec<Warning> {
        let round_trip = self.round_trip();
        let min_timeout = self.timeout.start;
        let mut warnings = Vec::new();

        if round_trip >= min_timeout {
            warnings.push(Warning::VotesTooSlow { round_trip, min_timeout });
        } else if Time(round_trip.0 * MIN_ROUND_TRIPS) > min_timeout {
            warnings.push(Warning::SmallMargin { round_trip, min_timeout });
        }

        let max_gap = Time(self.heartbeat.0 + max_micros(&self.latency));
        if max_gap >= min_timeout {
            warnings.push(Warning::LateHeartbeats { max_gap, min_timeout });
        }

        let spread = self.timeout.end.since(self.timeout.start);
        if spread <= round_trip {
            warnings.push(Warning::SplitVotes { spread, round_trip });
        }
        warnings
    }
}

/// Returns the longest possible time of a half-open range.
fn max_micros(span: &Range<Time>) -> u64 {
    span.end.0.saturating_sub(1).max(span.start.0)
}

/// A problem with the times, and the two times that cause it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Warning {
    /// Votes cannot arrive before the candidate's timeout.
    VotesTooSlow { round_trip: Time, min_timeout: Time },
    /// Votes may arrive after the candidate's timeout.
    SmallMargin { round_trip: Time, min_timeout: Time },
    /// The gap between two heartbeats can be so long that followers start elections although their leader works.
    LateHeartbeats { max_gap: Time, min_timeout: Time },
    /// The timeouts spread so little that several servers can start elections at nearly the same time.
    SplitVotes { spread: Time, round_trip: Time },
}

/// The time range of each bar: bar `n` starts at `from + n * step`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Scale {
    from: Time,
    step: Time,
}

impl Scale {
    /// Creates the scale. It starts at the shortest timeout, and elections that succeed at once fill two thirds of it.
    pub fn of(timing: &Timing) -> Scale {
        let first_term_end = max_micros(&timing.timeout) + timing.round_trip().0;
        let step = (first_term_end - timing.timeout.start.0).div_ceil(FIRST_TERM_BARS);
        Scale::rounded(timing.timeout.start, step.max(MIN_STEP.0))
    }

    /// Rounds a step up to a round number of microseconds, and the start down to a multiple of that.
    fn rounded(from: Time, min_step: u64) -> Scale {
        let step = round_up(min_step);
        Scale { from: Time(from.0 / step * step), step: Time(step) }
    }

    /// Returns the scale with wider bars if it does not reach the 99th percentile of the elections that ended.
    pub fn covering(mut self, elections: &[Election]) -> Scale {
        let ended: Vec<Election> = elections.iter().copied().filter(|election| election.took.is_some()).collect();
        let Some(p99) = summary(&ended).p99 else { return self };

        while self.bar(Some(p99)) == LAST_BAR {
            // Rounding turns the `+ 1` into the next round step, such as 50 ms after 20 ms.
            self = Scale::rounded(self.from, self.step.0 + 1);
        }
        self
    }

    /// Returns the time range of a bar. The last bar has no end.
    pub fn span(&self, bar: usize) -> (Time, Option<Time>) {
        let edge = |n: usize| self.from + Time(self.step.0 * n as u64);
        (edge(bar), (bar < LAST_BAR).then(|| edge(bar + 1)))
    }

    /// Returns the index of the bar for the duration of an election, which is `None` if it never ended.
    fn bar(&self, took: Option<Time>) -> usize {
        let Some(took) = took else { return LAST_BAR };
        let index = took.since(self.from).0 / self.step.0;
        (index as usize).min(LAST_BAR)
    }
}

/// Returns the next of the numbers 1, 2, 5, 10, 20, 50, ….
fn round_up(min: u64) -> u64 {
    let power = 10u64.pow(min.max(1).ilog10());
    [1, 2, 5, 10].map(|n| n * power).into_iter().find(|step| *step >= min).unwrap_or(min)
}

/// A bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Bar {
    /// The number of runs in this range.
    pub runs: usize,
    /// The first run in this range. A click on the bar opens it.
    pub first: Option<Election>,
}

/// Returns all bars.
pub fn bars(scale: Scale, elections: &[Election]) -> [Bar; BARS] {
    let mut bars = [Bar::default(); BARS];
    for election in elections {
        let bar = &mut bars[scale.bar(election.took)];
        bar.runs += 1;
        bar.first = bar.first.or(Some(*election));
    }
    bars
}

/// The summary of all runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Summary {
    /// The number of runs.
    pub runs: usize,
    /// The median time.
    pub median: Option<Time>,
    /// The 99th percentile of the times.
    pub p99: Option<Time>,
    /// The number of runs that needed more than one term.
    pub multi_term_runs: usize,
    /// The number of runs without a leader in time.
    pub leaderless_runs: usize,
}

/// Summarises the runs.
pub fn summary(elections: &[Election]) -> Summary {
    let mut times: Vec<Option<Time>> = elections.iter().map(|election| election.took).collect();
    // Runs without a leader come last.
    compact::sort_by_key(&mut times, |took| took.unwrap_or(Time(u64::MAX)));
    let percentile = |percent: usize| {
        let rank = (times.len() * percent).div_ceil(100);
        times.get(rank.saturating_sub(1)).copied().flatten()
    };

    Summary {
        runs: elections.len(),
        median: percentile(50),
        p99: percentile(99),
        multi_term_runs: elections.iter().filter(|election| election.took.is_some() && election.terms > 1).count(),
        leaderless_runs: elections.iter().filter(|election| election.took.is_none()).count(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn timing(timeout: Range<u64>, latency: Range<u64>) -> Timing {
        let span = |ms: Range<u64>| Time::millis(ms.start)..Time::millis(ms.end);
        Timing { timeout: span(timeout), latency: span(latency), ..Timing::of(&Settings::default()) }
    }

    fn election(seed: u64, took: Option<u64>, terms: u64) -> Election {
        Election { seed, took: took.map(Time::millis), terms }
    }

    #[test]
    fn bars_begin_with_the_shortest_timeout_and_the_last_has_no_end() {
        let scale = Scale::of(&timing(150..300, 10..20));
        assert_eq!(scale.span(0), (Time::millis(150), Some(Time::millis(200))));
        assert_eq!(scale.span(BARS - 1), (Time::millis(700), None));
        let found =
            [election(1, Some(170), 1), election(2, Some(199), 1), election(3, Some(400), 2), election(4, None, 9)];
        let bars = bars(scale, &found);
        assert_eq!((bars[0].runs, bars[0].first.map(|first| first.seed)), (2, Some(1)));
        assert_eq!((bars[5].runs, bars[BARS - 1].first.map(|first| first.seed)), (1, Some(4)));
    }

    #[test]
    fn the_scale_covers_elections_that_need_many_terms() {
        let narrow = Scale::of(&timing(150..155, 10..20));
        let found: Vec<_> =
            (1..=100).map(|n| election(n, Some(150 + 40 * n), n)).chain([election(0, None, 60)]).collect();
        let scale = narrow.covering(&found);
        assert_eq!(scale.span(0), (Time::ZERO, Some(Time::millis(500))));
        assert_eq!(bars(scale, &found).map(|bar| bar.runs), [8, 13, 12, 13, 12, 13, 12, 13, 4, 0, 0, 1]);
        assert_eq!(narrow.covering(&found[..1]), narrow);
    }

    #[test]
    fn any_times_have_a_scale() {
        for (timeout, latency) in
            [(1..1, 0..0), (1..2, 0..10_000), (0..1_000_000, 0..1), (86_000_000..86_000_001, 5..6)]
        {
            let scale = Scale::of(&timing(timeout, latency));
            assert!(scale.step >= Time::millis(1));
            assert_eq!(scale.bar(Some(Time::ZERO)), 0);
        }
    }

    #[track_caller]
    fn check_warnings(timeout: Range<u64>, latency: Range<u64>, expected: &[&str]) {
        let name = |warning: Warning| match warning {
            Warning::VotesTooSlow { .. } => "slow",
            Warning::SmallMargin { .. } => "near",
            Warning::LateHeartbeats { .. } => "heartbeats",
            Warning::SplitVotes { .. } => "splits",
        };
        let found: Vec<_> = timing(timeout, latency).warnings().into_iter().map(name).collect();
        assert_eq!(found, expected);
    }

    #[test]
    fn timeouts_that_are_too_short_give_a_warning() {
        check_warnings(150..300, 10..20, &[]);
        check_warnings(150..300, 10..40, &["near"]);
        check_warnings(150..300, 10..110, &["slow", "heartbeats", "splits"]);
        check_warnings(150..160, 10..20, &["splits"]);
        check_warnings(58..300, 1..9, &["heartbeats"]);
    }

    #[test]
    fn runs_without_a_leader_count_as_the_longest() {
        let found: Vec<_> = (1..=99).map(|n| election(n, Some(n), 1)).chain([election(100, None, 4)]).collect();
        let all = summary(&found);
        assert_eq!((all.median, all.p99, all.leaderless_runs), (Some(Time::millis(50)), Some(Time::millis(99)), 1));
        assert_eq!(summary(&found[..1]).p99, Some(Time::millis(1)));
        assert_eq!(summary(&[]).median, None);
        assert_eq!(summary(&[election(1, Some(9), 2)]).multi_term_runs, 1);
    }
}
