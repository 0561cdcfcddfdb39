//! The lines of a scenario that are valid, but do not do what they seem to. `raftlab check` and the editor show them.
//!
//! None of them can become an error of the parser, because stored scenarios keep their meaning. Each warning is a
//! clause with the mistake, then a colon and the right form.

mod conditions;
mod missing_values;
mod rejections;
mod settings;

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::{Line, Moved, RunByMove};
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Lines, Parsed, Scenario};

use self::missing_values::OpenExpectations;
use self::rejections::OpenRequests;

/// A line that probably does not do what its author meant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineWarning {
    /// The line, from 1.
    pub line: u32,
    /// The mistake and the right form.
    pub text: Text,
}

/// Returns all warnings about a document, in the order of their lines. `source` is its text as it was written, and each
/// of its runs plays at most `max_events`.
pub fn of_document(document: &Document, source: &str, max_events: u64) -> Vec<LineWarning> {
    let mut warnings = settings::warnings(source);
    warnings.extend(goals_of_lesson(document, source));
    for run in document.runs() {
        let parsed = Parsed { scenario: run.scenario.clone(), lines: run.lines.clone() };
        // The runs of a lesson share most of their lines.
        for warning in conditions::warnings(&parsed).into_iter().chain(of_run(&parsed, max_events)) {
            if !warnings.contains(&warning) {
                warnings.push(warning);
            }
        }
    }
    compact::sort_by_key(&mut warnings, |warning| warning.line);
    warnings
}

/// Returns a warning for each line that would make a scenario an exercise, if the document is a lesson.
fn goals_of_lesson(document: &Document, source: &str) -> Vec<LineWarning> {
    let text = "a lesson does not grade its reader, so this line has no effect: write \"expect\" under a stop, or make an exercise without \"press\", \"switch\" and \"only\"";
    let is_goal =
        |line: &str| document.kind() == DocumentKind::Lesson && line.split_whitespace().next() == Some("goal");
    let lines = source.lines().zip(1..).filter(|(line, _)| is_goal(line));
    lines.map(|(_, line)| LineWarning { line, text: Text::verbatim(text) }).collect()
}

/// Returns those warnings about a document that make `raftlab check` fail: lines such as `expect safe within 10s`,
/// whose success would be taken for a check of that whole time, and hidden expectations.
pub fn failing(document: &Document) -> Vec<LineWarning> {
    let mut warnings = Vec::new();
    for run in document.runs() {
        warnings.extend(conditions::needless_limits(&run.scenario, &run.lines));
        warnings.extend(hidden_expectations(&run.scenario, &run.lines));
    }

    // The runs of a lesson share most of their lines.
    compact::sort_by_key(&mut warnings, |warning| warning.line);
    warnings.dedup();
    warnings
}

/// Returns a warning for each `expect` that the line `supplied` keeps from being checked.
pub fn hidden_expectations(scenario: &Scenario, lines: &Lines) -> Vec<LineWarning> {
    let text = "this \"expect\" is not checked, because it was supplied for another run: delete the line \"supplied\" to check it, or delete this line";
    let expectations = scenario.hidden_lines(lines).filter(|(_, action)| matches!(action, Action::Expect { .. }));
    expectations.map(|(line, _)| LineWarning { line, text: Text::verbatim(text) }).collect()
}

/// Returns the warnings that need no simulation, in the order of their lines. `source` is the text as it was written.
pub fn of_text(parsed: &Parsed, source: &str) -> Vec<LineWarning> {
    let mut warnings = settings::warnings(source);
    warnings.extend(conditions::warnings(parsed));
    warnings.extend(hidden_expectations(&parsed.scenario, &parsed.lines));
    compact::sort_by_key(&mut warnings, |warning| warning.line);
    warnings
}

/// Returns the warnings that only a run shows. It plays as far as they are possible, and at most `max_events`.
pub fn of_run(Parsed { scenario, lines }: &Parsed, max_events: u64) -> Vec<LineWarning> {
    let is_watched = |action: &Action| rejections::is_request(action) || missing_values::can_be_empty(action);
    let Some(last_step) = scenario.steps.iter().rposition(|step| step.actions.iter().any(is_watched)) else {
        return Vec::new();
    };

    let mut silent = Trace::silent();
    let mut recording = Trace::new();
    let mut run = RunByMove::new(Run::new(Arc::new(scenario.clone()), &mut silent));
    let mut requests = OpenRequests::default();
    let mut expectations = OpenExpectations::default();
    let mut found: Vec<(Line, Text)> = Vec::new();

    while run.run().world().events() < max_events {
        let has_steps_left = run.run().steps_done() <= last_step && !run.run().is_halted();
        if !has_steps_left && requests.is_empty() && expectations.is_empty() {
            break;
        }

        // Records are slow, and most events need none.
        let needs_records = run.is_inside_step() || run.run().is_script_next() || !requests.is_empty();
        let trace = if needs_records { &mut recording } else { &mut silent };
        let Some(moved) = run.advance(trace) else { break };
        let records: Vec<_> = trace.drain().collect();

        let world = run.run().world();
        if let Moved::Action(line) = moved
            && !run.run().is_halted()
        {
            let action = &scenario.steps[line.step].actions[line.action];
            requests.add(line, action, &records, world);
            expectations.add(line, action, world);
        }
        found.extend(requests.take_rejected(&records, scenario, world));
        found.extend(expectations.take_empty(world));
    }

    let on_its_line = |(at, text): (Line, Text)| LineWarning { line: lines.action(at.step, at.action), text };
    found.into_iter().map(on_its_line).collect()
}

#[cfg(test)]
mod tests;
