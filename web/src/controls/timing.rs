//! The effect of the election timeout on elections: a histogram of many runs, and a warning if messages are too slow
//! for the timeouts (§5.6, §9.3). Plain data.

use std::ops::Range;

use raft_core::Time;
use raft_core::compact;
use raft_sim_engine::timeline::election_sampling::Election;
use raft_sim_scenario::Settings;

/// The number of bars. The last bar counts all longer elections.
pub const BARS: usize = 12;

/// The number of bars for elections that succeed in their first term.
const AT_ONCE: u64 = 8;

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
        Time(2 * (last(&self.latency) + self.fsync.0))
    }

    /// Returns the problems that these times can cause.
    pub fn warnings(&self) -> Vec<Warning> {
        let (round, least) = (self.round_trip(), self.timeout.start);
        let spread = self.timeout.end.since(self.timeout.start);
        let late = Time(self.heartbeat.0 + last(&self.latency));
        let mut all = Vec::new();
        if round >= least {
            all.push(Warning::TooSlow(round, least));
        } else if Time(round.0 * 3) > least {
            all.push(Warning::Near(round, least));
        }
        if late >= least {
            all.push(Warning::Heartbeats(late, least));
        }
        if spread <= round {
            all.push(Warning::Splits(spread, round));
        }
        all
    }
}

/// Returns the longest possible time of a half-open range.
fn last(span: &Range<Time>) -> u64 {
    span.end.0.saturating_sub(1).max(span.start.0)
}

/// A problem with the times, and the two times that cause it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Warning {
    /// Votes cannot arrive before the candidate's timeout. The values are the round trip and the shortest timeout.
    TooSlow(Time, Time),
    /// Votes may arrive after the candidate's timeout. The values are the round trip and the shortest timeout.
    Near(Time, Time),
    /// Followers can start elections although their leader works. The values are the heartbeat interval and the
    /// shortest timeout.
    Heartbeats(Time, Time),
    /// Several servers can start elections at nearly the same time. The values are the range of the timeouts and the
    /// round trip.
    Splits(Time, Time),
}

/// The time range of each bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Scale {
    from: Time,
    step: Time,
}

impl Scale {
    /// Creates the scale. It starts at the shortest timeout, and elections that succeed at once fill two thirds of it.
    pub fn of(timing: &Timing) -> Scale {
        let end = last(&timing.timeout) + timing.round_trip().0;
        let step = round_up((end - timing.timeout.start.0).div_ceil(AT_ONCE).max(1_000));
        Scale { from: Time(timing.timeout.start.0 / step * step), step: Time(step) }
    }

    /// Returns the scale with wider bars if it does not reach the 99th percentile of the elections that ended.
    pub fn covering(mut self, found: &[Election]) -> Scale {
        let ended: Vec<Election> = found.iter().copied().filter(|election| election.took.is_some()).collect();
        let Some(p99) = summary(&ended).most else { return self };
        while self.bar(Some(p99)) == BARS - 1 {
            let step = round_up(self.step.0 + 1);
            self = Scale { from: Time(self.from.0 / step * step), step: Time(step) };
        }
        self
    }

    /// Returns the time range of a bar. The last bar has no end.
    pub fn span(&self, bar: usize) -> (Time, Option<Time>) {
        let edge = |n: usize| self.from + Time(self.step.0 * n as u64);
        (edge(bar), (bar + 1 < BARS).then(|| edge(bar + 1)))
    }

    fn bar(&self, took: Option<Time>) -> usize {
        took.map_or(BARS - 1, |took| ((took.since(self.from).0 / self.step.0) as usize).min(BARS - 1))
    }
}

/// Returns the next of the numbers 1, 2, 5, 10, 20, 50, ….
fn round_up(least: u64) -> u64 {
    let power = 10u64.pow(least.max(1).ilog10());
    [1, 2, 5, 10].map(|n| n * power).into_iter().find(|step| *step >= least).unwrap_or(least)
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
pub fn bars(scale: Scale, found: &[Election]) -> [Bar; BARS] {
    let mut bars = [Bar::default(); BARS];
    for election in found {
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
    pub half: Option<Time>,
    /// The 99th percentile of the times.
    pub most: Option<Time>,
    /// The number of runs that needed more than one term.
    pub again: usize,
    /// The number of runs without a leader in time.
    pub never: usize,
}

/// Summarises the runs.
pub fn summary(found: &[Election]) -> Summary {
    let mut times: Vec<Option<Time>> = found.iter().map(|election| election.took).collect();
    // Runs without a leader come last.
    compact::sort_by_key(&mut times, |took| took.unwrap_or(Time(u64::MAX)));
    let at = |percent: usize| times.get((times.len() * percent).div_ceil(100).saturating_sub(1)).copied().flatten();
    Summary {
        runs: found.len(),
        half: at(50),
        most: at(99),
        again: found.iter().filter(|election| election.took.is_some() && election.terms > 1).count(),
        never: found.iter().filter(|election| election.took.is_none()).count(),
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
            Warning::TooSlow(..) => "slow",
            Warning::Near(..) => "near",
            Warning::Heartbeats(..) => "heartbeats",
            Warning::Splits(..) => "splits",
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
        assert_eq!((all.half, all.most, all.never), (Some(Time::millis(50)), Some(Time::millis(99)), 1));
        assert_eq!(summary(&found[..1]).most, Some(Time::millis(1)));
        assert_eq!(summary(&[]).half, None);
        assert_eq!(summary(&[election(1, Some(9), 2)]).again, 1);
    }
}
