//! The result of a search as a scenario: its steps, notes at the decisions, and the violation.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Note, Time};
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::narration;
use raft_sim_explain::verdict::Unexpected;
use raft_sim_scenario::{Action, Predicate, Scenario, Step, Trigger};

use super::play::{Goal, Op, first_violation};

/// The maximum number of events in a found schedule.
pub(crate) const MAX_EVENTS: usize = 10_000_000;

/// The maximum number of notes about the causes, in addition to the note about the violation.
const MAX_NOTES: usize = 8;

/// Returns the scenario of a schedule that starts in this world. It ends with the violation or the condition, which
/// comes `tail` after the last operation.
pub(crate) fn scenario(setup: &Scenario, start: &World, ops: &[Op], tail: Time, goal: &Goal) -> Scenario {
    // The goal can depend on the written values, so the numbered ones count only if the run still reaches it.
    let numbered = scenario_of(setup, start, &numbered(ops), tail, goal);
    if passes(&numbered) { numbered } else { scenario_of(setup, start, ops, tail, goal) }
}

/// Numbers the written values, so that a reader sees which write an answer belongs to.
fn numbered(ops: &[Op]) -> Vec<Op> {
    let mut ops = ops.to_vec();
    let values = ops.iter_mut().filter_map(|op| match &mut op.action {
        Action::Request { operation: Operation::Set { value, .. }, .. } => Some(value),
        _ => None,
    });
    for (value, number) in values.zip(1..) {
        *value = format!("{number}").into();
    }
    ops
}

fn scenario_of(setup: &Scenario, start: &World, ops: &[Op], tail: Time, goal: &Goal) -> Scenario {
    let story = ScheduleStory::of(start, ops, tail);

    let mut script = Script { steps: Vec::new(), last_time: start.now() };
    let mut now = start.now();
    for (op_index, op) in ops.iter().enumerate() {
        now = now + op.wait;
        script.begin_step(now);
        script.add(op.action.clone());

        for caption in story.notes.iter().filter(|caption| caption.op_index == op_index) {
            // A caption waits for the event that it describes.
            if caption.at > script.last_time {
                script.begin_step(caption.at);
            }
            script.add(Action::Note(caption.text.clone()));
        }
    }

    // The last step expects the goal.
    if tail > Time::ZERO || ops.is_empty() {
        script.begin_step(now + tail);
    }
    if let Some(text) = story.violation_note {
        script.add(Action::Note(text));
    }
    let predicate = match goal {
        Goal::Broken => story.violated.map_or(Predicate::Safe, Predicate::Violated),
        Goal::Holds(predicate) => predicate.clone(),
    };
    script.add(Action::Expect { predicate, within: None });

    let scenario = Scenario { steps: [&setup.steps[..], &script.steps].concat(), ..setup.clone() };
    expecting_all(merge_steps(scenario, setup.steps.len()))
}

/// The steps so far. The first one has an absolute time, and each later one counts from the step before it.
struct Script {
    steps: Vec<Step>,
    last_time: Time,
}

impl Script {
    fn begin_step(&mut self, at: Time) {
        let trigger = if self.steps.is_empty() { Trigger::At(at) } else { Trigger::After(at.since(self.last_time)) };
        self.steps.push(Step { trigger, actions: Vec::new() });
        self.last_time = at;
    }

    fn add(&mut self, action: Action) {
        self.steps.last_mut().expect("a step has begun").actions.push(action);
    }
}

/// Returns an expectation of each violation.
pub(crate) fn expected(violations: &[Unexpected]) -> impl Iterator<Item = Action> {
    violations
        .iter()
        .map(|unexpected| Action::Expect { predicate: Predicate::Violated(unexpected.property), within: None })
}

/// Adds an expectation of each other violation, because `raftlab check` accepts no unexpected one.
fn expecting_all(mut scenario: Scenario) -> Scenario {
    let (run, _) = Run::played(scenario.clone(), MAX_EVENTS);
    if let Some(last) = scenario.steps.last_mut() {
        last.actions.extend(expected(&run.unexpected_violations()));
    }
    scenario
}

/// Returns the title and the introduction of a result that the bugs and rules of `setup` have caused. Both speak
/// of the search, so they stay true when the user changes the rules of the run.
pub(crate) fn title_and_about(setup: &Scenario, violated: Option<SafetyProperty>) -> (String, Vec<String>) {
    let rules = setup.rules.iter().map(|edited| format!("the rule {}", edited.rule.name()));
    let names: Vec<String> = setup.bugs.iter().map(|bug| bug.name().into()).chain(rules).collect();
    let title = match violated.map(narration::title) {
        Some(property) if names.is_empty() => format!("A test of {property}, found by the explorer"),
        Some(property) => format!("A test of {property}, found with {}", names.join(" and ")),
        None => String::from("Found by the explorer"),
    };

    let about = setup.bugs.iter().map(|bug| format!("{} In the search: {}", bug.row().rule, bug.row().instead));
    let papers = setup
        .rules
        .iter()
        .map(|edited| format!("The paper's rule: {}. {}", edited.rule.paper(), edited.rule.row().why));
    (title, about.chain(papers).collect())
}

/// The events that lead to the result.
struct ScheduleStory {
    notes: Vec<Caption>,
    violated: Option<SafetyProperty>,
    violation_note: Option<String>,
}

/// The sentence about one of these events.
struct Caption {
    /// The position of the last operation before the event.
    op_index: usize,
    at: Time,
    text: String,
}

impl ScheduleStory {
    fn of(start: &World, ops: &[Op], tail: Time) -> ScheduleStory {
        let mut world = start.clone();
        let mut trace = Trace::new();
        let mut story = ScheduleStory { notes: Vec::new(), violated: None, violation_note: None };

        for (op_index, op) in ops.iter().enumerate() {
            pass_time(&mut world, op.wait, &mut trace);
            story.take_notes(op_index.saturating_sub(1), &mut trace);

            // All operations are possible: the minimiser removed the others.
            let _ = world.act(&op.action, &mut trace);
            story.take_notes(op_index, &mut trace);
        }
        pass_time(&mut world, tail, &mut trace);
        story.take_notes(ops.len().saturating_sub(1), &mut trace);

        story.violated = first_violation(&world);
        let surplus = story.notes.len().saturating_sub(MAX_NOTES);
        story.notes.drain(..surplus);
        story
    }

    /// Drains a trace, and notes new leaders, commits and crashes that lose data, up to the first violation.
    fn take_notes(&mut self, op_index: usize, trace: &mut Trace) {
        for record in trace.drain() {
            if self.violation_note.is_some() {
                continue;
            }

            let sentence = || String::from(narration::line(&record).text);
            match record.what {
                What::Violates(_) => self.violation_note = Some(sentence()),
                What::Decided(_, Note::Leads { .. } | Note::Commits { .. }) | What::Crashed(_, 1..) => {
                    self.notes.push(Caption { op_index, at: record.at, text: sentence() });
                }
                _ => {}
            }
        }
    }
}

fn pass_time(world: &mut World, time: Time, trace: &mut Trace) {
    let until = world.now() + time;
    world.step_until(until, usize::MAX, trace);
    world.reach(until);
}

/// Merges new steps of the same time, as long as the scenario still meets its expectations.
fn merge_steps(scenario: Scenario, first_new_step: usize) -> Scenario {
    let mut best = scenario;
    let mut at = first_new_step + 1;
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
    let (run, has_ended) = Run::played(scenario.clone(), MAX_EVENTS);
    has_ended && run.failures().is_empty()
}
