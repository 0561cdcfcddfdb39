//! `raftlab check`: runs scenarios to their last step and prints the expectations that failed.
//!
//! In a lesson, a *stop* is a moment with a caption, its *claims* are the conditions that are checked there, and a
//! *detour* is a side branch in which the reader tries another rule.

mod comments;
mod header;
mod late_stop;
mod unmatchable;

use std::collections::BTreeSet;
use std::io::Write;
use std::process::ExitCode;

use clap::{Args, ValueHint};
use raft_core::Time;
use raft_library::variant::Variant;
use raft_sim_classroom::game::Game;
use raft_sim_classroom::lesson::LessonScript;
use raft_sim_classroom::mistake::LineMistake;
use raft_sim_classroom::possible_logs::start_lines;
use raft_sim_engine::checks::linearizability;
use raft_sim_engine::world::event_log::Failure;
use raft_sim_engine::world::run::{Late, Run};
use raft_sim_explain::narration::{stalls, title};
use raft_sim_explain::storyboard;
use raft_sim_explain::verdict::Unexpected;
use raft_sim_explain::warnings::{self as line_warnings, LineWarning};
use raft_sim_scenario::document::DocumentKind;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Lines, Parsed, text};
use serde::Serialize;

use crate::document::OpenDocument;
use crate::input::Loaded;
use crate::outcome::{INVALID_INPUT, Outcome, verdict};
use crate::output::{Output, count};

/// The most events of one scenario. A longer scenario fails.
pub const MAX_EVENTS: usize = 50_000_000;

/// Run scenarios and check their expectations
#[derive(Args)]
pub struct Check {
    /// The scenarios: files, links, or - for standard input
    #[arg(required = true, value_name = "FILE", value_hint = ValueHint::FilePath)]
    files: Vec<String>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// The results of all files.
#[derive(Serialize)]
struct CheckReport {
    passed: usize,
    failed: usize,
    files: Vec<CheckedFile>,
}

/// The result of one file.
#[derive(Serialize)]
struct CheckedFile {
    file: String,
    #[serde(flatten)]
    verdict: FileVerdict,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<Warning>,
    /// The names for its printed sentences. JSON keeps `S1`.
    #[serde(skip)]
    labels: Labels,
}

#[derive(Serialize)]
#[serde(tag = "result", rename_all = "lowercase", rename_all_fields = "camelCase")]
enum FileVerdict {
    Ok { steps: usize, events: u64, simulated_us: u64 },
    Failed { failures: Vec<CheckFailure> },
    Error { errors: Vec<String> },
}

impl FileVerdict {
    fn of(run: &Run, failures: Vec<CheckFailure>) -> FileVerdict {
        if !failures.is_empty() {
            return FileVerdict::Failed { failures };
        }
        FileVerdict::Ok { steps: run.steps_done(), events: run.world().events(), simulated_us: run.world().now().0 }
    }

    /// Returns the verdict after more failures, which come first.
    fn with_failures(self, mut more: Vec<CheckFailure>) -> FileVerdict {
        match self {
            FileVerdict::Ok { .. } if !more.is_empty() => FileVerdict::Failed { failures: more },
            FileVerdict::Failed { failures } => {
                more.extend(failures);
                FileVerdict::Failed { failures: more }
            }
            verdict => verdict,
        }
    }
}

/// An expectation that failed, or a safety property that is violated although no line expects it.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CheckFailure {
    /// The line in the file; `None` if the whole run fails.
    line: Option<u32>,
    text: Text,
    at_us: u64,
}

/// Something that the author of the scenario may not have meant. The check passes all the same.
#[derive(Serialize, PartialEq)]
pub struct Warning {
    /// The line in the file; `None` if the whole run causes the warning.
    pub line: Option<u32>,
    /// The warning.
    pub text: Text,
}

impl From<LineWarning> for Warning {
    fn from(warning: LineWarning) -> Warning {
        Warning { line: Some(warning.line), text: warning.text }
    }
}

impl Check {
    /// Checks every file and prints a line for each.
    pub fn run(self, out: &mut Output) -> Outcome {
        let mut files = Vec::new();
        for file in self.files {
            let open = OpenDocument::read(&file);
            let labels =
                open.as_ref().map(|open| open.document.first_run().scenario.labels.clone()).unwrap_or_default();
            let (verdict, warnings) = match open.and_then(|open| check(&open)) {
                Ok(result) => result,
                Err(errors) => (FileVerdict::Error { errors: errors.lines().map(str::to_owned).collect() }, Vec::new()),
            };
            let checked = CheckedFile { file, verdict, warnings, labels };
            if !self.json {
                checked.print(out)?;
            }
            files.push(checked);
        }

        let has_invalid_file = files.iter().any(|file| matches!(file.verdict, FileVerdict::Error { .. }));
        let passed = files.iter().filter(|file| matches!(file.verdict, FileVerdict::Ok { .. })).count();
        let failed = files.len() - passed;

        if self.json {
            writeln!(out, "{}", serde_json::to_string(&CheckReport { passed, failed, files })?)?;
        } else {
            writeln!(out, "{passed} passed, {failed} failed")?;
        }
        Ok(if has_invalid_file { ExitCode::from(INVALID_INPUT) } else { verdict(failed == 0) })
    }
}

impl CheckedFile {
    fn print(&self, out: &mut Output) -> std::io::Result<()> {
        let file = &self.file;
        let line_suffix = |line: &Option<u32>| line.map(|line| format!(":{line}")).unwrap_or_default();
        match &self.verdict {
            FileVerdict::Ok { steps, events, simulated_us } => {
                let steps = count(*steps as u64, "step");
                let events = count(*events, "event");
                writeln!(out, "ok      {file}: {steps}, {events}, {} simulated", Time(*simulated_us))?;
            }
            FileVerdict::Failed { failures } => {
                for CheckFailure { line, text, at_us } in failures {
                    let text = self.labels.named(text.clone());
                    writeln!(out, "FAILED  {file}{}: {text} (at {})", line_suffix(line), Time(*at_us))?;
                }
            }
            FileVerdict::Error { errors } => {
                for error in errors {
                    writeln!(out, "ERROR   {error}")?;
                }
            }
        }

        for Warning { line, text } in &self.warnings {
            let text = self.labels.named(text.clone());
            writeln!(out, "warning {file}{}: {text}", line_suffix(line))?;
        }
        Ok(())
    }
}

fn check(open: &OpenDocument) -> Result<(FileVerdict, Vec<Warning>), String> {
    let (verdict, mut warnings) = match open.document.kind() {
        DocumentKind::Level => (check_level(&open.game()?), Vec::new()),
        DocumentKind::Lesson => {
            let script = open.unchecked_lesson()?;
            let mut warnings = stops_without_claims(&script);
            let of_lines = line_warnings::of_document(&open.document, &open.source, MAX_EVENTS as u64);
            warnings.extend(of_lines.into_iter().map(Warning::from));
            warnings.extend(comments::warnings(&open.source));
            (check_lesson(&script), warnings)
        }
        _ if let Some(variant) = &open.variant => check_variant(variant),
        _ => check_scenario(open, &Loaded::of_scenario(open)?),
    };

    let failing = line_warnings::failing(&open.document).into_iter().map(Warning::from).collect::<Vec<_>>();
    warnings.retain(|warning| !failing.contains(warning));
    let failures = failing.into_iter().map(|Warning { line, text }| CheckFailure { line, text, at_us: 0 });
    Ok((verdict.with_failures(failures.collect()), warnings))
}

/// Returns the warnings that need no simulation. `raftlab run` prints them, too.
pub fn warnings_of_text(open: &OpenDocument, loaded: &Loaded) -> Vec<Warning> {
    let mut warnings = header::warnings(&open.document, &loaded.story);
    let parsed = loaded.parsed();
    warnings.extend(texts_that_name_servers(&parsed));
    warnings.extend(line_warnings::of_text(&parsed, &open.source).into_iter().map(Warning::from));
    warnings.extend(unmatchable::warnings(&parsed));
    warnings.extend(comments::warnings(&open.source));
    warnings
}

fn check_scenario(open: &OpenDocument, loaded: &Loaded) -> (FileVerdict, Vec<Warning>) {
    let mut warnings = warnings_of_text(open, loaded);
    warnings.extend(line_warnings::of_run(&loaded.parsed(), MAX_EVENTS as u64).into_iter().map(Warning::from));
    let (run, is_over) = Run::played(loaded.scenario(), MAX_EVENTS);
    warnings.extend(warnings_of_run(&run, &loaded.lines));
    warnings.extend(late_stop::warning(loaded, &run));

    let violations = unexpected_violations(&run, &mut warnings);
    let mut failures = failures_of_run(&run, violations, &loaded.lines);
    // These are the lines `point messages` that find no message.
    for failure in storyboard::unmet_choices(&loaded.story) {
        failures.push(on_its_line(&failure, &loaded.lines));
    }
    if !is_over {
        let text = format!("not at its last step after {MAX_EVENTS} events");
        failures.push(CheckFailure { line: None, text: text.into(), at_us: run.world().now().0 });
    }
    (FileVerdict::of(&run, failures), warnings)
}

/// Checks the safety of a library story with another seed or size. The violation that it is about is no failure.
fn check_variant(variant: &Variant) -> (FileVerdict, Vec<Warning>) {
    let (run, _) = Run::played(variant.scenario.clone(), MAX_EVENTS);
    let text =
        format!("only safety is checked: the expectations of '#demo={}' need its own seed and size", variant.name);
    let mut warnings = vec![Warning { line: None, text: text.into() }];

    let mut failures = Vec::new();
    for Unexpected { property, at, facts } in unexpected_violations(&run, &mut warnings) {
        let title = title(property);
        if variant.original.expects_violation(property) {
            warnings
                .push(Warning { line: None, text: format!("{title} is violated, as in the original story").into() });
        } else {
            failures.push(CheckFailure {
                line: None,
                text: text!("{title} is violated: {facts}", title, facts),
                at_us: at.0,
            });
        }
    }
    (FileVerdict::of(&run, failures), warnings)
}

fn check_level(game: &Game) -> FileVerdict {
    if game.level().lacks_write() {
        let text =
            "the goal \"a saved write is lost\" needs a write: add \"card write x=1\", or write in a step".into();
        return FileVerdict::Failed { failures: vec![CheckFailure { line: None, text, at_us: 0 }] };
    }

    let (run, _) = Run::played(game.scenario(), MAX_EVENTS);
    FileVerdict::Ok { steps: run.steps_done(), events: run.world().events(), simulated_us: 0 }
}

/// Checks the claims of each run of a lesson. Its violations are its subject, so they are no failures.
fn check_lesson(script: &LessonScript) -> FileVerdict {
    let failure = |(at, claim): &(Time, LineMistake)| CheckFailure {
        line: Some(claim.line),
        text: claim.text.clone(),
        at_us: at.0,
    };
    let failures: Vec<_> = script.false_claims().iter().map(failure).collect();

    match script.stops().last() {
        Some(last) if failures.is_empty() => {
            let (run, _) = Run::played(last.run.scenario().clone(), MAX_EVENTS);
            FileVerdict::of(&run, failures)
        }
        _ => FileVerdict::Failed { failures },
    }
}

fn stops_without_claims(script: &LessonScript) -> Vec<Warning> {
    let detour_stops = script.detours().flat_map(|(_, detour)| detour.stops());
    let stops = script.stops().iter().chain(detour_stops);
    let lines: BTreeSet<u32> = stops.filter(|stop| stop.claims == 0).map(|stop| stop.line).collect();

    let text = "this stop has no claim: add an \"expect\" to its step";
    lines.into_iter().map(|line| Warning { line: Some(line), text: text.into() }).collect()
}

/// Warns of lines such as `stop S1`. They show a text to the reader, and many people expect that they stop a server.
fn texts_that_name_servers(parsed: &Parsed) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for (step_index, step) in parsed.scenario.steps.iter().enumerate() {
        for (action_index, action) in step.actions.iter().enumerate() {
            if let Action::Stop { caption: text, .. } = action
                && text.split(' ').all(names_server)
            {
                let text = format!(
                    "\"stop {text}\" only shows the text \"{text}\": write \"crash {text}\" to stop the server"
                );
                warnings.push(Warning { line: Some(parsed.lines.action(step_index, action_index)), text: text.into() });
            }
        }
    }
    warnings
}

fn names_server(word: &str) -> bool {
    let number = word.strip_prefix(['S', 's']);
    matches!(word, "leader" | "follower") || number.is_some_and(|number| number.parse::<u32>().is_ok())
}

/// Returns the violations of a run, and adds a warning if the check of linearizability gives up.
fn unexpected_violations(run: &Run, warnings: &mut Vec<Warning>) -> Vec<Unexpected> {
    let order = run.world().linearize();
    if order == linearizability::Verdict::GaveUp {
        warnings.push(Warning { line: None, text: order.text() });
    }
    run.unexpected_violations_given(&order)
}

fn failures_of_run(run: &Run, violations: Vec<Unexpected>, lines: &Lines) -> Vec<CheckFailure> {
    let failed_steps = run.failures().iter().map(|failure| on_its_line(failure, lines));
    let violations = violations.into_iter().map(|Unexpected { property, at, facts }| {
        let title = title(property);
        let name = property.name();
        let text = text!(
            "{title} is violated: {facts} If the scenario is about this, add: expect violated {name}",
            title,
            facts,
            name
        );
        CheckFailure { line: None, text, at_us: at.0 }
    });
    failed_steps.chain(violations).collect()
}

fn on_its_line(failure: &Failure, lines: &Lines) -> CheckFailure {
    let line = failure.line(lines);
    CheckFailure { line: Some(line), text: failure.text.clone(), at_us: failure.at.0 }
}

fn warnings_of_run(run: &Run, lines: &Lines) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for Late { step, due, at } in run.late() {
        let text = format!("the step at {due} happens at {at}: the step before it took longer");
        warnings.push(Warning { line: Some(lines.trigger(*step)), text: text.into() });
    }

    let world = run.world();
    if !world.checker().violations().is_empty()
        && let Some(cause) = start_lines::missing_votes(run.scenario())
    {
        warnings.push(Warning { line: None, text: cause });
    }
    if let Some(cause) = world.unstable() {
        warnings.push(Warning { line: None, text: stalls::unstable(&cause) });
    }
    if let Some((server, entries)) = world.refused_load() {
        warnings.push(Warning { line: None, text: stalls::refuses_load(server, entries) });
    }
    if world.full_since().is_some() {
        warnings.push(Warning { line: None, text: stalls::drops_surplus() });
    }
    warnings
}
