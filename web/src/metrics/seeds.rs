//! Many runs of one scenario as the page shows them: their progress, and a histogram of one metric. Plain data.

use raft_core::Time;
use raft_library::variant::ignore_story_expectations;
use raft_sim_engine::metrics::seeds::{MEASURES, Measure, Plan, Ranked, Sample, Samples, Spread, Summary, Unit};
use raft_sim_scenario::Scenario;

/// The number of bars.
pub const BARS: usize = 12;

/// One metric of all runs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Metric {
    /// Its name.
    pub title: &'static str,
    /// Its unit.
    pub unit: Unit,
    /// The value of each run that has one, by seed.
    pub values: Vec<Ranked>,
}

impl Metric {
    /// Returns the median, the 90th and the 99th percentile, and the worst value.
    pub fn quantiles(&self) -> Option<[Ranked; 4]> {
        Spread::of_values(self.title, self.values.clone()).map(|spread| spread.quantiles())
    }
}

/// The runs so far.
#[derive(Clone, Debug)]
pub struct Comparison {
    /// The scenario and the end of each run.
    pub plan: Plan,
    /// The end of each run.
    pub until: Time,
    /// The number of runs that were asked for.
    pub wanted: u64,
    /// The finished runs, by seed.
    pub samples: Vec<Sample>,
    /// Their summary.
    pub summary: Summary,
    /// The rows of the table.
    pub metrics: Vec<Metric>,
    /// True while runs are added.
    pub is_running: bool,
}

impl Comparison {
    /// Creates a comparison without finished runs.
    pub fn new(plan: Plan, until: Time, wanted: u64) -> Comparison {
        let summary = plan.summary(&[]);
        Comparison { plan, until, wanted, samples: Vec::new(), summary, metrics: Vec::new(), is_running: true }
    }

    /// Adds the runs that are finished since the last call. Each call must pass the same `runs`, which only grow.
    pub fn add(&mut self, runs: &Samples) {
        let found = runs.found();
        if found.len() > self.samples.len() {
            self.samples.extend_from_slice(&found[self.samples.len()..]);
            ignore_story_expectations(self.plan.scenario(), &mut self.samples);
            self.summary = self.plan.summary(&self.samples);
            self.metrics = metrics(runs);
        }
    }

    /// Returns true if the runs belong to another scenario. The seed does not matter.
    pub fn is_outdated(&self, scenario: &Scenario) -> bool {
        !self.plan.of_seed(scenario.seed).eq_without_labels(scenario)
    }

    /// Returns the run with a seed.
    pub fn run(&self, seed: u64) -> Option<&Sample> {
        self.samples.iter().find(|run| run.seed == seed)
    }
}

/// Returns all metrics, those of a load first.
fn metrics(runs: &Samples) -> Vec<Metric> {
    let runs = runs.found();
    let metric = |measure: &Measure| Metric { title: measure.title, unit: measure.unit, values: measure.values(runs) };
    Measure::of_load(runs).iter().chain(&MEASURES).map(metric).collect()
}

/// The runs with values in one range.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bar {
    /// The lowest value of the range.
    pub from: u64,
    /// The highest value of the range.
    pub to: u64,
    /// Their seeds, in ascending order.
    pub seeds: Vec<u64>,
}

impl Bar {
    /// Returns the run that the bar opens: the run after the one that is open, so that a reader gets to all of them.
    pub fn next(&self, open_seed: u64) -> Option<u64> {
        let index = self.seeds.iter().position(|seed| *seed == open_seed).map_or(0, |index| index + 1);
        self.seeds.get(index).or(self.seeds.first()).copied()
    }
}

/// Returns the histogram of a metric. The ranges have the same width, and a round number as their start.
pub fn bars(runs: &[Ranked]) -> Vec<Bar> {
    let values = || runs.iter().map(|run| run.value);
    let (Some(min), Some(max)) = (values().min(), values().max()) else {
        return Vec::new();
    };

    // The bars are as narrow as possible. Counted from 0, a value is in the range number `value / width`.
    let covers_all = |width: &u64| (max / width) - (min / width) < BARS as u64;
    let width = round_numbers().find(covers_all).unwrap_or(u64::MAX);
    let first_range = min / width;

    let empty_bar = |index: u64| {
        let from = (first_range + index).saturating_mul(width);
        Bar { from, to: from.saturating_add(width - 1), seeds: Vec::new() }
    };
    let mut bars: Vec<Bar> = (0..BARS as u64).map(empty_bar).collect();

    for &Ranked { value, seed } in runs {
        bars[(value / width - first_range) as usize].seeds.push(seed);
    }
    bars
}

/// Returns 1, 2, 5, 10, 20, 50, …
fn round_numbers() -> impl Iterator<Item = u64> {
    (0..20).flat_map(|power| [1, 2, 5].into_iter().filter_map(move |n| 10u64.checked_pow(power)?.checked_mul(n)))
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::world::built_in::BuiltIn;
    use raft_sim_scenario::parse;

    use super::*;

    /// Checks the lowest value of the first two bars, and the number of runs in each bar up to the last one with runs.
    #[track_caller]
    fn check_bars(values: &[u64], starts: [u64; 2], runs: &[usize]) {
        let bars = bars(&values.iter().zip(0..).map(|(&value, seed)| Ranked { value, seed }).collect::<Vec<_>>());
        assert_eq!([bars[0].from, bars[1].from], starts);
        let found: Vec<usize> = bars.iter().map(|bar| bar.seeds.len()).collect();
        assert_eq!((found.len(), &found[..runs.len()]), (BARS, runs));
        assert_eq!(found.iter().sum::<usize>(), values.len());
    }

    #[test]
    fn every_run_is_in_one_bar() {
        check_bars(&[0, 0, 0], [0, 1], &[3]);
        check_bars(&[3, 1, 1, 2], [1, 2], &[2, 1, 1]);
        check_bars(&[0, 11], [0, 1], &[1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1]);
        check_bars(&[0, 12], [0, 2], &[1, 0, 0, 0, 0, 0, 1]);
        check_bars(&[212_000, 455_000, 219_999], [200_000, 250_000], &[2, 0, 0, 0, 0, 1]);
        check_bars(&[u64::MAX, 0], [0, 2_000_000_000_000_000_000], &[1, 0, 0, 0, 0, 0, 0, 0, 0, 1]);
    }

    #[test]
    fn runs_with_load_have_their_write_latency_first() {
        let first_metric = |text| {
            let plan = Plan::new(
                BuiltIn::of(parse(text).expect("a scenario").scenario).expect("no program"),
                Time::ZERO,
                Some(Time::seconds(1)),
            );
            let mut runs = Samples::new(plan, 0..3);
            while !runs.go(usize::MAX) {}
            let Metric { title, values, .. } = metrics(&runs).remove(0);
            (title, values.len())
        };
        assert_eq!(first_metric("raft 1\nset load 50/s"), ("Write latency (p50)", 3));
        assert_eq!(first_metric("raft 1"), ("Time without a leader", 3));
    }

    #[test]
    fn a_bar_opens_its_runs_one_after_another() {
        let bar = Bar { from: 0, to: 9, seeds: vec![3, 8, 11] };
        assert_eq!([5, 3, 8, 11].map(|open| bar.next(open)), [Some(3), Some(8), Some(11), Some(3)]);
        assert_eq!(Bar { seeds: vec![], ..bar }.next(3), None);
    }

    #[test]
    fn a_comparison_is_outdated_after_a_change_and_not_with_another_seed() {
        let parsed = |text| parse(text).expect("a scenario");
        let until = Time::millis(1);
        let plan =
            Plan::new(BuiltIn::of(parsed("raft 1\nservers 3").scenario).expect("no program"), Time::ZERO, Some(until));
        let comparison = Comparison::new(plan, until, 1);
        assert!(!comparison.is_outdated(&parsed("raft 1\nservers 3\nseed 9").scenario));
        assert!(comparison.is_outdated(&parsed("raft 1\nservers 3\nat 0ms crash S1").scenario));
    }
}
