//! One scenario with many seeds: the metrics of each run ([`Sample`]), and their distribution ([`Summary`]).
//!
//! A run depends on its seed only. Threads can therefore share the seeds, and the result is the same for any number of
//! threads and any length of the slices.

mod adapt;
mod csv;
mod measure;
mod sentences;
mod summary;
#[cfg(test)]
mod tests;

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Lines, ParseError, Protocol, Scenario, format, parse};
#[cfg(feature = "serde")]
use serde::Serialize;

pub(crate) use adapt::adapt;
pub use csv::csv;
pub use measure::{MEASURES, Measure, OF_PROTOCOLS, Unit, WRITE_LATENCIES};
pub use summary::{Ranked, Spread, Summary, SummedProblem, SummedViolation};

use super::ElectionCost;
use crate::checks::linearizability::{Check, MOST_WORK, Verdict};
use crate::checks::safety::SafetyProperty;
use crate::timeline::LONGEST;
use crate::world::World;
use crate::world::built_in::BuiltIn;
use crate::world::client::Verdict as Answer;
use crate::world::event_log::Trace;
use crate::world::run::{Failure, Run};

/// The maximum number of events in one run. A longer run ends there, and has a [`Problem`].
pub const MOST_EVENTS: u64 = 50_000_000;

/// A scenario, and the part of each run that is measured.
#[derive(Clone, Debug)]
pub struct Plan {
    scenario: Scenario,
    lines: Lines,
    from: Time,
    until: Option<Time>,
    max_events: u64,
}

/// The metrics of one run. All times are in microseconds. Its JSON has the fields up to `problems`.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct Sample {
    /// The seed.
    pub seed: u64,
    /// The start of the measured part.
    pub from: u64,
    /// The end of the run.
    pub to: u64,
    /// The total time without a leader.
    pub leaderless: u64,
    /// The longest time without a leader.
    pub longest_leaderless: u64,
    /// The number of elected leaders, without the first one of the run.
    pub leader_changes: u64,
    /// The time to commit an entry: half of the entries took no longer. `None` if no entry was committed.
    pub commit_p50: Option<u64>,
    /// 99 of 100 entries took no longer.
    pub commit_p99: Option<u64>,
    /// The time from the start of a client's operation to its answer: 99 of 100 operations took no longer. `None` if no
    /// operation succeeded.
    pub answer_p99: Option<u64>,
    /// The writes that failed or whose outcome the client does not know, and the refused and lost writes of the load.
    pub failed_writes: u64,
    /// The writes of clients and of the load that have no result at the end.
    pub open_writes: u64,
    /// The cost of its elections.
    pub elections: ElectionCost,
    /// The violated safety properties.
    #[cfg_attr(feature = "serde", serde(serialize_with = "names"))]
    pub violations: Vec<SafetyProperty>,
    /// The differences between the scenario and this run.
    pub problems: Vec<Problem>,
    /// The longest time from the loss of a leader until the next commit.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub longest_until_commit: u64,
    /// True if the run has had a load.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub has_load: bool,
    /// The median time from the offer of a write of the load to its commit; `None` if none was committed.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub write_p50: Option<u64>,
    /// The 99th percentile of that time.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub write_p99: Option<u64>,
    /// True if the load has met the simulator's limit of uncommitted entries.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub met_backlog_limit: bool,
    /// True if the load has met the simulator's limit of memory.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub met_memory_limit: bool,
    /// True if the check of linearizability has given up.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub is_unchecked: bool,
}

/// A difference between the scenario and a run.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct Problem {
    /// The kind.
    pub kind: ProblemKind,
    /// The line of the scenario; `None` for the whole run.
    pub line: Option<u32>,
    /// The time, in microseconds.
    pub at: u64,
    /// The reason.
    pub text: Text,
}

#[cfg(feature = "serde")]
fn names<S: serde::Serializer>(properties: &[SafetyProperty], to: S) -> Result<S::Ok, S::Error> {
    to.collect_seq(properties.iter().map(|property| property.name()))
}

/// The kind of a [`Problem`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "lowercase"))]
pub enum ProblemKind {
    /// A step was not possible, or its condition did not hold in time. The later steps do not happen.
    Step,
    /// An expectation failed.
    Expectation,
    /// A step happened after its time, because the step before it took longer.
    Late,
    /// The run has too many events and ended early.
    Length,
}

impl ProblemKind {
    /// Returns its name in JSON and CSV.
    pub fn name(self) -> &'static str {
        match self {
            ProblemKind::Step => "step",
            ProblemKind::Expectation => "expectation",
            ProblemKind::Late => "late",
            ProblemKind::Length => "length",
        }
    }
}

impl Plan {
    /// Creates a plan. Its runs end at `until`, or else with their last step. The metrics count from `from` on, and a
    /// problem names its line in the formatted scenario.
    pub fn new(scenario: BuiltIn<Scenario>, from: Time, until: Option<Time>) -> Plan {
        let lines = parse(&format(&scenario)).map(|parsed| parsed.lines).unwrap_or_default();
        let until = until.map(|until| until.min(LONGEST));
        Plan { scenario: scenario.into_inner(), lines, from: from.min(LONGEST), until, max_events: MOST_EVENTS }
    }

    /// Lets a problem name its line in the scenario's file.
    #[must_use]
    pub fn with_lines(self, lines: Lines) -> Plan {
        Plan { lines, ..self }
    }

    /// Returns the plan for a comparison of the protocols, or the first statement that this protocol does not have.
    pub fn with_protocol(&self, protocol: Protocol) -> Result<Plan, ParseError> {
        let mut scenario = self.scenario.with_protocol(protocol).checked()?;
        scenario.forget_texts();
        Ok(Plan { scenario, lines: self.lines.of_steps(), ..*self })
    }

    /// Returns the scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns the summary of runs in ascending order of their seeds.
    pub fn summary(&self, samples: &[Sample]) -> Summary {
        Summary::of(&self.scenario, samples)
    }

    /// Returns the scenario with another seed.
    pub fn of_seed(&self, seed: u64) -> Scenario {
        Scenario { seed, ..self.scenario.clone() }
    }

    /// Returns the metrics of one run.
    pub fn sample(&self, seed: u64) -> Sample {
        let mut run = SeedRun::new(self, seed);
        loop {
            if let Some(sample) = run.advance(self, usize::MAX) {
                return sample;
            }
        }
    }
}

/// Several runs, one after another, in slices.
#[derive(Debug)]
pub struct Samples {
    plan: Plan,
    seeds: Range<u64>,
    current: Option<SeedRun>,
    found: Vec<Sample>,
}

impl Samples {
    /// Creates the runs. None of them has started.
    pub fn new(plan: Plan, seeds: Range<u64>) -> Samples {
        Samples { plan, seeds, current: None, found: Vec::new() }
    }

    /// Returns the plan.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// Returns the finished runs, by seed.
    pub fn found(&self) -> &[Sample] {
        &self.found
    }

    /// Continues for about this many events, at most to the end of the present run. Returns true after the last run.
    pub fn go(&mut self, events: usize) -> bool {
        let Some(seed) = self.seeds.clone().next() else { return true };
        let run = self.current.get_or_insert_with(|| SeedRun::new(&self.plan, seed));

        if let Some(sample) = run.advance(&self.plan, events) {
            self.found.push(sample);
            self.current = None;
            self.seeds.next();
        }
        self.seeds.is_empty()
    }
}

/// One run in progress.
struct SeedRun {
    run: Run,
    trace: Trace,
    stage: SeedRunStage,
    /// True if there was a leader before the measured part.
    had_leader: bool,
}

enum SeedRunStage {
    /// The part before the metrics count.
    WarmingUp,
    Measuring,
    /// The run is over, and its clients' operations are checked.
    Checking(Box<Check>),
}

impl core::fmt::Debug for SeedRun {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_tuple("SeedRun").field(&self.run.scenario().seed).finish()
    }
}

impl SeedRun {
    fn new(plan: &Plan, seed: u64) -> SeedRun {
        let mut trace = Trace::silent();
        let run = Run::new(Arc::new(plan.of_seed(seed)), &mut trace);
        let stage = if plan.from > Time::ZERO { SeedRunStage::WarmingUp } else { SeedRunStage::Measuring };
        SeedRun { run, trace, stage, had_leader: false }
    }

    /// Continues for about this many events. Returns the metrics at the end.
    fn advance(&mut self, plan: &Plan, events: usize) -> Option<Sample> {
        let events_left = plan.max_events.saturating_sub(self.run.world().events());
        let budget = events.min(usize::try_from(events_left).unwrap_or(usize::MAX));
        let is_out_of_events = budget == 0;

        match &mut self.stage {
            SeedRunStage::WarmingUp => {
                if self.run.advance(plan.from, budget, &mut self.trace) || is_out_of_events {
                    self.had_leader = self.run.world().metrics().elections().count() > 0;
                    self.run.measure_anew();
                    self.stage = SeedRunStage::Measuring;
                }
                None
            }
            SeedRunStage::Measuring => {
                let is_over = match plan.until {
                    Some(until) => self.run.advance(until, budget, &mut self.trace),
                    None => self.run.finish(budget, &mut self.trace),
                };
                if is_over || is_out_of_events {
                    self.stage = SeedRunStage::Checking(Box::new(Check::new(self.run.world().history(), MOST_WORK)));
                }
                None
            }
            SeedRunStage::Checking(check) => {
                let verdict = check.go(events)?;
                Some(self.sample(plan, &verdict))
            }
        }
    }

    fn sample(&self, plan: &Plan, verdict: &Verdict) -> Sample {
        let world = self.run.world();
        // The first election of a run is no change of leader.
        let initial_elections = u64::from(!self.had_leader);
        Sample {
            seed: self.run.scenario().seed,
            leader_changes: world.metrics().elections().count().saturating_sub(initial_elections),
            violations: violations(world, matches!(verdict, Verdict::Broken(_))),
            problems: self.problems(plan),
            is_unchecked: *verdict == Verdict::GaveUp,
            ..Sample::of(world)
        }
    }

    fn problems(&self, plan: &Plan) -> Vec<Problem> {
        let failures = self.run.failures().iter().map(|failure| Problem {
            kind: if self.is_expectation(failure) { ProblemKind::Expectation } else { ProblemKind::Step },
            line: Some(failure.line(&plan.lines)),
            at: failure.at.0,
            text: failure.text.clone(),
        });

        let late = self.run.late().iter().map(|late| Problem {
            kind: ProblemKind::Late,
            line: Some(plan.lines.trigger(late.step)),
            at: late.at.0,
            text: text!(
                "the step at {due} happens at {at}",
                due = Text::verbatim(late.due),
                at = Text::verbatim(late.at)
            ),
        });

        let world = self.run.world();
        let is_cut = world.events() >= plan.max_events;
        let length = is_cut.then(|| Problem {
            kind: ProblemKind::Length,
            line: None,
            at: world.now().0,
            text: text!("the run ends early, after {n} events", n = plan.max_events),
        });

        failures.chain(late).chain(length).collect()
    }

    fn is_expectation(&self, failure: &Failure) -> bool {
        let step = self.run.scenario().steps.get(failure.step);
        let action = step.zip(failure.action).and_then(|(step, action)| step.actions.get(action));
        matches!(action, Some(Action::Expect { .. }))
    }
}

impl Sample {
    /// Returns the metrics of a world, without its seed, its violations and its problems.
    pub fn of(world: &World) -> Sample {
        let metrics = world.metrics();
        let now = world.now();
        let elected = metrics.elections().count();
        let (failed, open) = failed_and_open_writes(world, metrics.since());
        let (lost_load, waiting_load) = metrics.writes().map_or((0, 0), |writes| (writes.lost, writes.waiting()));
        let write_latency = |thousandths| metrics.write_latencies()?.quantile_if_any(thousandths);

        Sample {
            seed: 0,
            from: metrics.since().0,
            to: now.0,
            leaderless: metrics.leaderless(now).0,
            longest_leaderless: metrics.longest_leaderless(now).0,
            leader_changes: elected.saturating_sub(1),
            commit_p50: metrics.commits().quantile_if_any(500),
            commit_p99: metrics.commits().quantile_if_any(990),
            answer_p99: metrics.answers().quantile_if_any(990),
            failed_writes: failed + metrics.refused_load() + lost_load,
            open_writes: open + waiting_load,
            elections: metrics.election_cost(),
            violations: Vec::new(),
            problems: Vec::new(),
            longest_until_commit: metrics.longest_until_commit(now).0,
            has_load: metrics.writes().is_some(),
            write_p50: write_latency(500),
            write_p99: write_latency(990),
            met_backlog_limit: metrics.writes().is_some_and(|writes| writes.total().over_limit > 0),
            met_memory_limit: world.refused_load().is_some(),
            is_unchecked: false,
        }
    }
}

/// Returns the number of writes that ended without success since a time, and of those without an answer.
fn failed_and_open_writes(world: &World, since: Time) -> (u64, u64) {
    let (mut failed, mut open) = (0, 0);
    for client in world.clients() {
        let mut calls = client.history().filter(|call| !call.operation.is_read()).peekable();
        while let Some(call) = calls.next() {
            // Only the last attempt of a write counts.
            let is_retried = calls.peek().is_some_and(|next| next.serial == call.serial);
            if is_retried {
                continue;
            }
            match &call.result {
                None => open += 1,
                Some((_, Answer::Ok(_))) => {}
                Some((at, _)) => failed += u64::from(*at >= since),
            }
        }

        // These writes are not sent yet.
        open += client.wishes.iter().filter(|wish| !wish.operation.is_read()).count() as u64;
    }
    (failed, open)
}

/// Returns the violated safety properties, each once.
fn violations(world: &World, is_not_linearizable: bool) -> Vec<SafetyProperty> {
    let violated = |property| match property {
        SafetyProperty::Linearizability => is_not_linearizable,
        property => world.checker().violations().iter().any(|violation| violation.property() == property),
    };
    SafetyProperty::ALL.into_iter().map(|(property, _)| property).filter(|property| violated(*property)).collect()
}
