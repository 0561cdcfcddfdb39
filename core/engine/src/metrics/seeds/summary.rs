//! The distribution of each metric over many runs, and the number of runs with a violation or a [`Problem`].

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use raft_sim_scenario::Scenario;
#[cfg(feature = "serde")]
use serde::Serialize;

use super::measure::{MEASURES, Measure};
use super::{Problem, ProblemKind, Sample};
use crate::checks::safety::SafetyProperty;

/// The result of many runs.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct Summary {
    /// The number of runs.
    pub runs: usize,
    /// The metrics that at least one run has, in the order of [`MEASURES`], and then those of a load.
    pub metrics: Vec<Spread>,
    /// The violated safety properties.
    pub violations: Vec<SummedViolation>,
    /// The problems, by line.
    pub problems: Vec<SummedProblem>,
}

/// The distribution of one metric.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct Spread {
    /// The name of the metric.
    pub metric: &'static str,
    /// The number of runs with a value.
    pub runs: usize,
    /// The number of runs with a value above 0.
    pub above_zero: usize,
    /// The lowest value.
    pub min: Ranked,
    /// The median: the lowest value that half of the runs do not exceed.
    pub p50: Ranked,
    /// The lowest value that 90 of 100 runs do not exceed.
    pub p90: Ranked,
    /// The lowest value that 99 of 100 runs do not exceed.
    pub p99: Ranked,
    /// The highest value.
    pub max: Ranked,
}

/// A value, and the lowest seed that has it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize))]
pub struct Ranked {
    /// The value.
    pub value: u64,
    /// The seed.
    pub seed: u64,
}

/// A safety property that some runs violate.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct SummedViolation {
    /// The property.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub property: SafetyProperty,
    /// Its name in scenarios.
    #[cfg_attr(feature = "serde", serde(rename = "property"))]
    pub name: &'static str,
    /// True if the scenario is about this violation.
    #[cfg_attr(feature = "serde", serde(rename = "expected"))]
    pub is_expected: bool,
    /// The number of runs.
    pub runs: usize,
    /// The lowest seed.
    pub seed: u64,
}

/// A problem that some runs have.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize))]
pub struct SummedProblem {
    /// The number of runs.
    pub runs: usize,
    /// The lowest seed.
    pub seed: u64,
    /// The problem of that run.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub first: Problem,
}

impl Summary {
    /// Summarises runs of a scenario in ascending order of their seeds.
    pub fn of(scenario: &Scenario, samples: &[Sample]) -> Summary {
        Summary {
            runs: samples.len(),
            metrics: Spread::of_each(&MEASURES, samples),
            violations: sum_violations(scenario, samples),
            problems: sum_problems(samples),
        }
    }

    /// Returns true if no run has a failed step or expectation, or a violation that the scenario does not expect.
    pub fn is_well(&self) -> bool {
        self.problems.iter().all(|problem| problem.first.kind == ProblemKind::Late)
            && self.violations.iter().all(|violation| violation.is_expected)
    }
}

fn sum_violations(scenario: &Scenario, samples: &[Sample]) -> Vec<SummedViolation> {
    let mut sums: BTreeMap<SafetyProperty, SummedViolation> = BTreeMap::new();
    for run in samples {
        for &property in &run.violations {
            let is_expected = scenario.expects_violation(property);
            let first = SummedViolation { property, name: property.name(), is_expected, runs: 0, seed: run.seed };
            sums.entry(property).or_insert(first).runs += 1;
        }
    }
    sums.into_values().collect()
}

/// Counts the runs for each line and kind of problem.
fn sum_problems(samples: &[Sample]) -> Vec<SummedProblem> {
    let mut sums: BTreeMap<(Option<u32>, ProblemKind), SummedProblem> = BTreeMap::new();
    for run in samples {
        for (index, problem) in run.problems.iter().enumerate() {
            let key = (problem.line, problem.kind);
            let is_run_counted = run.problems[..index].iter().any(|earlier| (earlier.line, earlier.kind) == key);
            if !is_run_counted {
                let first = || SummedProblem { runs: 0, seed: run.seed, first: problem.clone() };
                sums.entry(key).or_insert_with(first).runs += 1;
            }
        }
    }
    sums.into_values().collect()
}

impl Spread {
    /// Returns the distribution of a metric; `None` if no run has a value.
    pub fn of(measure: &Measure, samples: &[Sample]) -> Option<Spread> {
        Spread::of_values(measure.name, measure.values(samples))
    }

    /// Returns the distributions of these metrics, and then those of a load.
    pub fn of_each(measures: &[Measure], samples: &[Sample]) -> Vec<Spread> {
        measures.iter().chain(Measure::of_load(samples)).filter_map(|measure| Spread::of(measure, samples)).collect()
    }

    /// Returns the distribution of the values of a metric; `None` if there are none.
    pub fn of_values(metric: &'static str, mut values: Vec<Ranked>) -> Option<Spread> {
        values.sort_unstable();
        let first_at_least = |value| values.partition_point(|ranked| ranked.value < value);

        // The nearest rank: the value of a run, and never a mean of two.
        let quantile = |percent: usize| {
            let rank = (values.len() * percent).div_ceil(100).saturating_sub(1);
            values.get(rank).map(|ranked| values[first_at_least(ranked.value)])
        };

        Some(Spread {
            metric,
            runs: values.len(),
            above_zero: values.len() - first_at_least(1),
            min: quantile(0)?,
            p50: quantile(50)?,
            p90: quantile(90)?,
            p99: quantile(99)?,
            max: quantile(100)?,
        })
    }

    /// Returns the run with the highest value. `None` if all runs have the same value, because then no run is worse
    /// than the others.
    pub fn worst(&self) -> Option<Ranked> {
        let is_worse = if self.runs == 1 { self.max.value > 0 } else { self.max.value > self.min.value };
        is_worse.then_some(self.max)
    }

    /// Returns the median, p90, p99 and the highest value.
    pub fn quantiles(&self) -> [Ranked; 4] {
        [self.p50, self.p90, self.p99, self.max]
    }
}
