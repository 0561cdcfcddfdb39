//! The result of a search as a scenario: its steps, notes at the decisions, and the violation.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Note, Time};
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::narration;
use raft_sim_explain::verdict::Unexpected;
use raft_sim_scenario::{Action, Predicate, Scenario, Step, Trigger};

use super::play::{Goal, Op, first_violation};

/// The maximum number of events in a found schedule.
const MOST_EVENTS: usize = 10_000_000;

/// The maximum number of notes about the causes, in addition to the note about the violation.
const MOST_NOTES: usize = 8;

/// Returns the scenario of a schedule that starts in this world. It ends with the violation or the condition.
pub(crate) fn scenario(setup: &Scenario, start: &World, ops: &[Op], tail: Time, goal: &Goal) -> Scenario {
    let numbered = scenario_of(setup, start, &numbered(ops), tail, goal);
    if passes(&numbered) { numbered } else { scenario_of(setup, start, ops, tail, goal) }
}

/// Numbers the written values, so that a reader sees which write an answer belongs to.
fn numbered(ops: &[Op]) -> Vec<Op> {
    let mut ops = ops.to_vec();
    let operations = ops.iter_mut().filter_map(|op| match &mut op.action {
        Action::Request { operation: Operation::Set { value, .. }, .. } => Some(value),
        _ => None,
    });
    operations.zip(1..).for_each(|(value, number)| *value = format!("{number}").into());
    ops
}

fn scenario_of(setup: &Scenario, start: &World, ops: &[Op], tail: Time, goal: &Goal) -> Scenario {
    let told = story_of(start, ops, tail);
    let begin = start.now();
    let mut steps: Vec<Step> = Vec::new();
    let mut op_time = begin;
    let mut step_time = begin;
    for (place, op) in ops.iter().enumerate() {
        op_time = op_time + op.wait;
        let trigger = if place == 0 { Trigger::At(op_time) } else { Trigger::After(op_time.since(step_time)) };
        steps.push(Step { trigger, actions: Vec::from([op.action.clone()]) });
        step_time = op_time;
        for caption in told.notes.iter().filter(|caption| caption.place == place) {
            let note = Action::Note(caption.text.clone());
            match steps.last_mut() {
                Some(step) if caption.at <= step_time => step.actions.push(note),
                // A caption waits for the event that it describes.
                _ => {
                    let trigger = Trigger::After(caption.at.since(step_time));
                    steps.push(Step { trigger, actions: Vec::from([note]) });
                    step_time = caption.at;
                }
            }
        }
    }
    let wanted = match goal {
        Goal::Broken => told.broken.map_or(Predicate::Safe, Predicate::Violated),
        Goal::Holds(predicate) => predicate.clone(),
    };
    let last = told.end.map(Action::Note).into_iter().chain([Action::Expect { predicate: wanted, within: None }]);
    match steps.last_mut() {
        Some(step) if tail == Time::ZERO => step.actions.extend(last),
        Some(_) => {
            steps.push(Step { trigger: Trigger::After((op_time + tail).since(step_time)), actions: last.collect() })
        }
        None => steps.push(Step { trigger: Trigger::At(begin + tail), actions: last.collect() }),
    }
    let mut all = Scenario { steps: [&setup.steps[..], &steps].concat(), ..setup.clone() };
    if setup.steps.is_empty() {
        (all.title, all.about) = opening(setup, told.broken);
    }
    expecting_all(merge_steps(all, setup.steps.len()))
}

/// Returns an expectation of each violation.
pub(crate) fn expected(violations: &[Unexpected]) -> impl Iterator<Item = Action> {
    violations
        .iter()
        .map(|unexpected| Action::Expect { predicate: Predicate::Violated(unexpected.property), within: None })
}

/// Adds an expectation of each other violation, because `raftlab check` accepts no unexpected one.
fn expecting_all(mut scenario: Scenario) -> Scenario {
    let (run, _) = Run::played(scenario.clone(), MOST_EVENTS);
    if let Some(last) = scenario.steps.last_mut() {
        last.actions.extend(expected(&run.unexpected_violations()));
    }
    scenario
}

fn opening(setup: &Scenario, broken: Option<SafetyProperty>) -> (String, Vec<String>) {
    let rules = setup.rules.iter().map(|edited| format!("the rule {}", edited.rule.name()));
    let names: Vec<String> = setup.bugs.iter().map(|bug| bug.name().into()).chain(rules).collect();
    let title = match broken {
        Some(promise) if names.is_empty() => format!("Found: {} is violated", narration::title(promise)),
        Some(promise) => format!("Found: {} violates {}", names.join(" and "), narration::title(promise)),
        None => String::from("Found by the explorer"),
    };
    let about = setup.bugs.iter().map(|bug| format!("{} Here: {}", bug.row().rule, bug.row().instead));
    let papers = setup
        .rules
        .iter()
        .map(|edited| format!("The paper's rule: {}. {}", edited.rule.paper(), edited.rule.row().why));
    (title, about.chain(papers).collect())
}

/// The events that lead to the result.
struct ScheduleStory {
    notes: Vec<Caption>,
    broken: Option<SafetyProperty>,
    end: Option<String>,
}

/// The sentence about one of these events.
struct Caption {
    /// The position of the last operation before the event.
    place: usize,
    at: Time,
    text: String,
}

fn story_of(start: &World, ops: &[Op], tail: Time) -> ScheduleStory {
    let (mut world, mut trace) = (start.clone(), Trace::new());
    let mut told = ScheduleStory { notes: Vec::new(), broken: None, end: None };
    let pass = |world: &mut World, trace: &mut Trace, time: Time| {
        let until = world.now() + time;
        world.step_until(until, usize::MAX, trace);
        world.reach(until);
    };
    for (place, op) in ops.iter().enumerate() {
        pass(&mut world, &mut trace, op.wait);
        trace.drain().for_each(|record| told.hear(place.saturating_sub(1), &record));
        // All operations are possible: the minimiser removed the others.
        let _ = world.act(&op.action, &mut trace);
        trace.drain().for_each(|record| told.hear(place, &record));
    }
    pass(&mut world, &mut trace, tail);
    let last = ops.len().saturating_sub(1);
    trace.drain().for_each(|record| told.hear(last, &record));
    told.broken = first_violation(&world);
    let surplus = told.notes.len().saturating_sub(MOST_NOTES);
    told.notes.drain(..surplus);
    told
}

impl ScheduleStory {
    fn hear(&mut self, place: usize, record: &Record) {
        let matters = match &record.what {
            What::Decided(_, note) => matches!(note, Note::Leads { .. } | Note::Commits { .. }),
            What::Crashed(_, lost) => *lost > 0,
            What::Violates(_) if self.end.is_none() => {
                self.end = Some(narration::line(record).text.into());
                false
            }
            _ => false,
        };
        if matters && self.end.is_none() {
            self.notes.push(Caption { place, at: record.at, text: narration::line(record).text.into() });
        }
    }
}

/// Merges steps of the same time where this changes nothing.
fn merge_steps(scenario: Scenario, from: usize) -> Scenario {
    let mut best = scenario;
    let mut at = from + 1;
    while at < best.steps.len() {
        let mut next = best.clone();
        if next.steps[at].trigger == Trigger::After(Time::ZERO) {
            let step = next.steps.remove(at);
            next.steps[at - 1].actions.extend(step.actions);
            if passes(&next) {
                best = next;
                continue;
            }
        }
        at += 1;
    }
    best
}

/// Returns true if all expectations of a scenario are met.
pub(crate) fn passes(scenario: &Scenario) -> bool {
    let (run, has_ended) = Run::played(scenario.clone(), MOST_EVENTS);
    has_ended && run.failures().is_empty()
}
