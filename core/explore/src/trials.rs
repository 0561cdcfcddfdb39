//! Runs of given scenarios with edited rules, one after another, until one of them fails: it violates a safety
//! property, its cluster does not reach the goal of the run although a connected majority is up, or it shows the same
//! effect as a known mistake.

use alloc::collections::VecDeque;
use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Action, Got, Predicate, Scenario, Step, Trigger, format_predicate, parse};

use super::liveness::LIVENESS_SCENARIOS;
use super::play::first_violation;
use super::report::expected;

/// The simulated time of a run.
const MAX_TIME: Time = Time::seconds(40);
/// The time at which the last write is long done with the paper's rules.
const WRITE_DEADLINE: Time = Time::seconds(15);
/// The maximum number of events of a run.
const MAX_EVENTS: usize = 200_000;

/// The failure that a search looks for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Wanted {
    Violation,
    Stall,
    /// The run meets all its expectations with the edited rules, but not with the paper's.
    Effect,
}

/// The progress of [`Trials`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Trial {
    /// Runs are left.
    Open,
    /// This run fails. It ends with its failure.
    Fails(Arc<Scenario>),
    /// No run fails.
    Passed,
}

/// Runs of given scenarios, in slices of events.
pub struct Trials {
    queue: VecDeque<(Wanted, Scenario)>,
    current: Option<(Wanted, Run)>,
    /// The events of all runs.
    events: u64,
    events_of_current: usize,
    trace: Trace,
}

impl Trials {
    /// Searches these scenarios for a run that violates a safety property. The first one is tried first.
    pub fn for_violation(scenarios: impl IntoIterator<Item = Scenario>) -> Trials {
        Trials::new(Wanted::Violation, scenarios)
    }

    /// Searches a few simple runs for one whose goal the cluster does not reach with these rules.
    pub fn for_stall(rules: &[EditedRule]) -> Trials {
        let with_rules = |(title, text): &(&str, &str)| {
            let scenario = parse(&format!("raft 1\ntitle {title}\n{text}")).expect("the runs are valid").scenario;
            Scenario { rules: rules.to_vec(), ..scenario }
        };
        Trials::new(Wanted::Stall, LIVENESS_SCENARIOS.iter().map(with_rules))
    }

    /// First tries these scenarios. Each one expects the effect of a mistake, which the paper's rules do not have.
    pub fn after_effects(mut self, scenarios: impl IntoIterator<Item = Scenario>) -> Trials {
        let effects = scenarios.into_iter().map(|scenario| (Wanted::Effect, scenario));
        self.queue = effects.chain(self.queue).collect();
        self
    }

    fn new(wanted: Wanted, scenarios: impl IntoIterator<Item = Scenario>) -> Trials {
        let queue = scenarios.into_iter().map(|scenario| (wanted, scenario)).collect();
        Trials { queue, current: None, events: 0, events_of_current: 0, trace: Trace::silent() }
    }

    /// Returns the number of events so far.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Continues for about this number of events.
    pub fn run(&mut self, events: u64) -> Trial {
        let until = self.events + events;
        while self.events < until {
            let Some((wanted, run)) = &mut self.current else {
                let Some((wanted, next)) = self.queue.pop_front() else { return Trial::Passed };
                self.events_of_current = 0;
                self.current = Some((wanted, Run::new(Arc::new(next), &mut self.trace)));
                continue;
            };

            self.events += 1;
            self.events_of_current += 1;
            let has_stepped = run.next_due().is_some_and(|due| due <= MAX_TIME) && run.step(&mut self.trace);

            let failure = match wanted {
                Wanted::Violation => violation(run),
                Wanted::Stall => stall(run),
                Wanted::Effect => effect(run),
            };
            if let Some(last_step) = failure {
                return Trial::Fails(Arc::new(scenario_ending_with(run, last_step)));
            }

            // A stall can show long after the end of the script.
            let is_finished = run.is_halted() || (*wanted != Wanted::Stall && run.is_over());
            if !has_stepped || is_finished || self.events_of_current > MAX_EVENTS {
                self.current = None;
            }
        }
        Trial::Open
    }

    /// Continues to the end, and returns the run that fails.
    pub fn finish(&mut self) -> Option<Scenario> {
        loop {
            match self.run(u64::MAX / 2) {
                Trial::Open => {}
                Trial::Fails(scenario) => return Some(Arc::unwrap_or_clone(scenario)),
                Trial::Passed => return None,
            }
        }
    }
}

/// Returns a run whose goal the cluster does not reach with these rules, if one of a few simple runs is such a run.
pub fn stalled_run(rules: &[EditedRule]) -> Option<Scenario> {
    Trials::for_stall(rules).finish()
}

/// After a violation, returns a last step with a note about it and an expectation of each violated property.
fn violation(run: &Run) -> Option<Step> {
    let first = first_violation(run.world())?;
    let all = run.unexpected_violations();
    let facts =
        all.iter().find(|unexpected| unexpected.property == first).map(|unexpected| unexpected.facts.as_str().into());
    let actions = facts.map(Action::Note).into_iter().chain(expected(&all)).collect();
    Some(Step { trigger: Trigger::At(run.world().now()), actions })
}

/// After an unmet expectation or a stall, returns a last step that describes it.
fn stall(run: &Run) -> Option<Step> {
    if let Some(failure) = run.failures().first() {
        return Some(stop_at(failure.at, format!("The run does not reach its goal: {}", failure.what)));
    }

    // A stall is reported at a full second after the last step, so only the last event of each second is checked.
    const SECOND: u64 = Time::seconds(1).0;
    let next_second = Time::seconds(run.world().now().0 / SECOND + 1);
    let is_last_of_second = run.next_due().is_none_or(|due| due >= next_second);
    if !is_last_of_second || run.steps_done() < run.scenario().steps.len() {
        return None;
    }

    // All runs end with a write. A leader that is replaced again and again does not commit it.
    let is_written = || run.world().holds(&Predicate::Got(ClientId(1), Got::Ok));
    let is_stalled = run.world().stall().is_some() || (next_second >= WRITE_DEADLINE && !is_written());
    let text = "The cluster makes no progress, although a majority is up and connected.";
    is_stalled.then(|| stop_at(next_second, text.into()))
}

/// After a run has met all its expectations, returns a last step that names the first one that the paper's rules do not
/// meet.
fn effect(run: &Run) -> Option<Step> {
    if !run.is_over() || run.is_halted() || !run.failures().is_empty() {
        return None;
    }

    let paper = Scenario { rules: Vec::new(), ..Scenario::clone(run.scenario()) };
    let (paper, _) = Run::played(paper, MAX_EVENTS);
    let failure = paper.failures().first()?;
    let action = run.scenario().steps.get(failure.step)?.actions.get(failure.action?)?;
    let Action::Expect { predicate, .. } = action else { return None };

    let text = match predicate {
        Predicate::Not(opposite) => {
            let opposite = format_predicate(opposite);
            format!("The condition \"{opposite}\" does not hold here. With the paper's rules, it does.")
        }
        predicate => {
            let predicate = format_predicate(predicate);
            format!("The condition \"{predicate}\" holds here. With the paper's rules, it does not.")
        }
    };
    Some(stop_at(run.world().now(), text))
}

fn stop_at(time: Time, text: String) -> Step {
    Step { trigger: Trigger::At(time), actions: [Action::stop(text)].into() }
}

/// Returns the scenario up to the current moment, without its own expectations, and with one more step.
fn scenario_ending_with(run: &Run, last_step: Step) -> Scenario {
    let mut scenario = run.scenario_until_now();
    for step in &mut scenario.steps {
        step.actions.retain(|action| !matches!(action, Action::Expect { .. }));
    }

    // The last step has its own time, so steps before it that only let time pass have no use.
    let only_waits = |step: &Step| step.actions.is_empty() && !matches!(step.trigger, Trigger::When { .. });
    while scenario.steps.last().is_some_and(only_waits) {
        scenario.steps.pop();
    }

    scenario.steps.push(last_step);
    scenario
}
