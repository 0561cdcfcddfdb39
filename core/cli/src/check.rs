//! `raftlab check`: runs scenarios to their last step and prints the expectations that failed.

mod header;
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
use raft_sim_engine::world::event_log::Failure;
use raft_sim_engine::world::run::{Late, Run};
use raft_sim_explain::narration::{stalls, title};
use raft_sim_explain::storyboard;
use raft_sim_explain::verdict::Unexpected;
use raft_sim_scenario::document::DocumentKind;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::{Action, Lines, Parsed};
use serde::Serialize;

use crate::document::OpenDocument;
use crate::input::Loaded;
use crate::outcome::Outcome;
use crate::output::{Output, count};

/// The most events of one scenario. A longer scenario fails.
pub const MOST_EVENTS: usize = 50_000_000;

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
}

#[derive(Serialize)]
#[serde(tag = "result", rename_all = "lowercase", rename_all_fields = "camelCase")]
enum FileVerdict {
    Ok { steps: usize, events: u64, simulated_us: u64 },
    Failed { failures: Vec<CheckFailure> },
    Error { errors: Vec<String> },
}

/// An expectation that failed, or a safety property that is violated although no line expects it.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CheckFailure {
    /// The line in the file; `None` if the whole run fails.
    line: Option<u32>,
    text: String,
    at_us: u64,
}

/// Something that the author of the scenario may not have meant. The check passes all the same.
#[derive(Serialize)]
pub struct Warning {
    /// The line in the file; `None` if the whole run causes the warning.
    pub line: Option<u32>,
    /// The warning.
    pub text: String,
}

impl Check {
    /// Checks every file and prints a line for each.
    pub fn run(self, out: &mut Output) -> Outcome {
        let mut files = Vec::new();
        for file in self.files {
            let (verdict, warnings) = check(&file);
            let checked = CheckedFile { file, verdict, warnings };
            if !self.json {
                checked.print(out)?;
            }
            files.push(checked);
        }
        let count = |fits: fn(&FileVerdict) -> bool| files.iter().filter(|checked| fits(&checked.verdict)).count();
        let passed = count(|verdict| matches!(verdict, FileVerdict::Ok { .. }));
        let invalid = count(|verdict| matches!(verdict, FileVerdict::Error { .. }));
        let failed = files.len() - passed;
        if self.json {
            writeln!(out, "{}", serde_json::to_string(&CheckReport { passed, failed, files })?)?;
        } else {
            writeln!(out, "{passed} passed, {failed} failed")?;
        }
        Ok(ExitCode::from(match (invalid, failed) {
            (0, 0) => 0,
            (0, _) => 1,
            _ => 2,
        }))
    }
}

impl CheckedFile {
    fn print(&self, out: &mut Output) -> std::io::Result<()> {
        let file = &self.file;
        let place = |line: &Option<u32>| line.map(|line| format!(":{line}")).unwrap_or_default();
        match &self.verdict {
            FileVerdict::Ok { steps, events, simulated_us } => {
                let steps = count(*steps as u64, "step");
                let events = count(*events, "event");
                writeln!(out, "ok      {file}: {steps}, {events}, {} simulated", Time(*simulated_us))?;
            }
            FileVerdict::Failed { failures } => {
                failures.iter().try_for_each(|CheckFailure { line, text, at_us }| {
                    writeln!(out, "FAILED  {file}{}: {text} (at {})", place(line), Time(*at_us))
                })?
            }
            FileVerdict::Error { errors } => errors.iter().try_for_each(|error| writeln!(out, "ERROR   {error}"))?,
        }
        let mut warnings = self.warnings.iter();
        warnings.try_for_each(|Warning { line, text }| writeln!(out, "warning {file}{}: {text}", place(line)))
    }
}

fn check(file: &str) -> (FileVerdict, Vec<Warning>) {
    let checked = OpenDocument::read(file).and_then(|open| match open.document.kind() {
        DocumentKind::Level => Ok((check_level(&open.game()?), Vec::new())),
        DocumentKind::Lesson => Ok(check_lesson(&open.unchecked_lesson()?)),
        _ if let Some(variant) = &open.variant => Ok(check_variant(variant)),
        _ => Loaded::of_scenario(&open).map(|loaded| check_scenario(&open, loaded)),
    });
    checked.unwrap_or_else(|errors| {
        (FileVerdict::Error { errors: errors.lines().map(str::to_owned).collect() }, Vec::new())
    })
}

/// Returns the warnings that need no simulation. `raftlab run` prints them, too.
pub fn warnings_of_text(open: &OpenDocument, loaded: &Loaded) -> Vec<Warning> {
    let mut warnings = header::warnings(&open.document, &loaded.labelled);
    let parsed = loaded.parsed();
    warnings.extend(texts_that_name_servers(&parsed));
    warnings.extend(unmatchable::warnings(&parsed));
    warnings
}

fn check_scenario(open: &OpenDocument, loaded: Loaded) -> (FileVerdict, Vec<Warning>) {
    let mut warnings = warnings_of_text(open, &loaded);
    let (run, is_over) = Run::played(loaded.scenario(), MOST_EVENTS);
    let lines = loaded.lines;
    let (world, mut failures) = (run.world(), failures(&run, &lines));
    failures.extend(unmet_choices(&loaded.labelled, &lines));
    if !is_over {
        let text = format!("not at its last step after {MOST_EVENTS} events");
        failures.push(CheckFailure { line: None, text, at_us: world.now().0 });
    }
    let verdict = if failures.is_empty() {
        FileVerdict::Ok { steps: run.steps_done(), events: world.events(), simulated_us: world.now().0 }
    } else {
        FileVerdict::Failed { failures }
    };
    warnings.extend(warnings_of(&run, &lines));
    (verdict, warnings)
}

/// Checks the safety of a library story with another seed or size. The violation that it is about is no failure.
fn check_variant(variant: &Variant) -> (FileVerdict, Vec<Warning>) {
    let (run, _) = Run::played(variant.scenario.clone(), MOST_EVENTS);
    let text =
        format!("only safety is checked: the expectations of '#demo={}' need its own seed and size", variant.name);
    let mut warnings = vec![Warning { line: None, text }];
    let mut failures = Vec::new();
    for Unexpected { property, at, facts } in run.unexpected_violations() {
        let title = title(property);
        if variant.original.expects_violation(property) {
            warnings.push(Warning { line: None, text: format!("{title} is violated, as in the original story") });
        } else {
            failures.push(CheckFailure { line: None, text: format!("{title} is violated: {facts}"), at_us: at.0 });
        }
    }
    if !failures.is_empty() {
        return (FileVerdict::Failed { failures }, warnings);
    }
    let world = run.world();
    (FileVerdict::Ok { steps: run.steps_done(), events: world.events(), simulated_us: world.now().0 }, warnings)
}

fn check_level(game: &Game) -> FileVerdict {
    if game.level().lacks_write() {
        let text =
            "the goal \"a saved write is lost\" needs a write: add \"card write x=1\", or write in a step".into();
        return FileVerdict::Failed { failures: vec![CheckFailure { line: None, text, at_us: 0 }] };
    }
    let (run, _) = Run::played(game.scenario(), MOST_EVENTS);
    FileVerdict::Ok { steps: run.steps_done(), events: run.world().events(), simulated_us: 0 }
}

/// Checks the claims of each run of a lesson. Its violations are its subject, so they are no failures.
fn check_lesson(script: &LessonScript) -> (FileVerdict, Vec<Warning>) {
    let failure = |(at, claim): &(Time, LineMistake)| CheckFailure {
        line: Some(claim.line),
        text: claim.text.to_string(),
        at_us: at.0,
    };
    let failures: Vec<_> = script.false_claims().iter().map(failure).collect();
    let of_detours = script.detours().flat_map(|(_, detour)| detour.stops());
    let unchecked = script.stops().iter().chain(of_detours).filter(|stop| stop.claims == 0);
    let warning =
        |line| Warning { line: Some(line), text: "this stop has no claim: add an \"expect\" to its step".into() };
    let warnings = unchecked.map(|stop| stop.line).collect::<BTreeSet<_>>().into_iter().map(warning).collect();
    let Some(last) = script.stops().last().filter(|_| failures.is_empty()) else {
        return (FileVerdict::Failed { failures }, warnings);
    };
    let (run, _) = Run::played(last.run.scenario().clone(), MOST_EVENTS);
    (
        FileVerdict::Ok { steps: run.steps_done(), events: run.world().events(), simulated_us: run.world().now().0 },
        warnings,
    )
}

/// Warns of lines such as `stop S1`. They show a text to the reader, and many people expect that they stop a server.
fn texts_that_name_servers(parsed: &Parsed) -> impl Iterator<Item = Warning> {
    let is_server = |word: &str| {
        let number = word.strip_prefix(['S', 's']);
        matches!(word, "leader" | "follower") || number.is_some_and(|number| number.parse::<u32>().is_ok())
    };
    let all = parsed.scenario.steps.iter().enumerate();
    let all =
        all.flat_map(|(step, of)| of.actions.iter().enumerate().map(move |(place, action)| (step, place, action)));
    all.filter_map(move |(step, place, action)| {
        let Action::Stop(text) = action else { return None };
        let names_servers = !text.is_empty() && text.split(' ').all(is_server);
        names_servers.then(|| Warning {
            line: Some(parsed.lines.action(step, place)),
            text: format!("\"stop {text}\" only shows the text \"{text}\": write \"crash {text}\" to stop the server"),
        })
    })
}

fn failures(run: &Run, lines: &Lines) -> Vec<CheckFailure> {
    let expected = run.failures().iter().map(|failure| on_its_line(failure, lines));
    let violations = run.unexpected_violations().into_iter().map(|Unexpected { property, at, facts }| {
        let (title, name) = (title(property), property.name());
        let text = format!("{title} is violated: {facts} If the scenario is about this, add: expect violated {name}");
        CheckFailure { line: None, text, at_us: at.0 }
    });
    expected.chain(violations).collect()
}

/// Returns the lines `point messages` that find no message.
fn unmet_choices(story: &Labelled, lines: &Lines) -> Vec<CheckFailure> {
    storyboard::unmet_choices(story).iter().map(|failure| on_its_line(failure, lines)).collect()
}

fn on_its_line(failure: &Failure, lines: &Lines) -> CheckFailure {
    let line = failure.line(lines);
    CheckFailure { line: Some(line), text: failure.what.clone(), at_us: failure.at.0 }
}

fn warnings_of(run: &Run, lines: &Lines) -> Vec<Warning> {
    let late = run.late().iter().map(|Late { step, due, at }| Warning {
        line: Some(lines.trigger(*step)),
        text: format!("the step at {due} happens at {at}: the step before it took longer"),
    });
    let unstable = run.world().unstable();
    let unstable = unstable.map(|cause| Warning { line: None, text: stalls::unstable(&cause).into() });
    let load = run.world().refused_load();
    let load = load.map(|(id, entries)| Warning { line: None, text: stalls::refuses_load(id, entries).into() });
    let full = run.world().full_since();
    let full = full.map(|_| Warning { line: None, text: stalls::drops_surplus().into() });
    late.chain(unstable).chain(load).chain(full).collect()
}
