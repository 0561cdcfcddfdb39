//! The output for a lab: a line for each stage, one short run for each problem, and what to do next.

use std::io::{self, Write};

use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_suite::runner::Verdict;

use super::diagnosis::{Category, Diagnosis};
use crate::output::Output;
use crate::suite::report::{Failure, Report, StageResult};
use crate::suite::story::excerpt;

/// The lines of steps that all runs share, and the fewest for one run.
const STORY_LINES: usize = 20;
const MIN_STORY_LINES: usize = 8;

/// The failed tests that seem to have one cause.
struct Group<'a> {
    tests: Vec<FailedTest<'a>>,
    /// The number of tests without progress, which any safety problem or crash can cause.
    stalls: usize,
}

#[derive(Clone, Copy)]
struct FailedTest<'a> {
    title: &'a str,
    failure: &'a Failure,
    diagnosis: &'a Diagnosis,
}

/// Prints the line of a stage.
pub fn print_stage(stage: &StageResult, out: &mut Output) -> io::Result<()> {
    let count = |fits: fn(&Verdict<Failure>) -> bool| stage.tests.iter().filter(|test| fits(&test.result)).count();
    let counts = [
        (count(|result| matches!(result, Verdict::Passed)), "passed"),
        (count(|result| matches!(result, Verdict::Failed(_))), "FAILED"),
        (count(|result| matches!(result, Verdict::Skipped { .. })), "skipped"),
    ];
    let counts: Vec<String> = counts.iter().filter(|(n, _)| *n > 0).map(|(n, word)| format!("{n} {word}")).collect();
    let reason = stage.tests.iter().find_map(|test| match &test.result {
        Verdict::Skipped { reason } => Some(format!(": {reason}")),
        _ => None,
    });
    writeln!(out, "{:12} {}{}", stage.name, counts.join(", "), reason.unwrap_or_default())
}

/// Prints the shortest run of each problem.
pub fn print_problems(report: &Report, out: &mut Output) -> io::Result<()> {
    let groups = groups(report);
    let story_lines = (STORY_LINES / groups.len().max(1)).max(MIN_STORY_LINES);
    for (group, number) in groups.iter().zip(1..) {
        let FailedTest { title, failure, diagnosis } = group.example();
        let tests = match group.tests.len() {
            1 => format!("in the test \"{title}\""),
            n => format!("in {n} tests, such as \"{title}\""),
        };
        let mut lines: Vec<String> = failure.explanation().lines().map(String::from).collect();
        lines.extend(excerpt(&diagnosis.events, story_lines));
        if group.stalls > 0 {
            lines.push(format!("Fix this first: it can also explain the tests without progress ({}).", group.stalls));
        }
        lines.extend(failure.replay.iter().map(|replay| format!("Every step and print: {replay} --all")));
        writeln!(out, "\nProblem {number}: {}, {tests}", heading(diagnosis.category))?;
        lines.iter().try_for_each(|line| writeln!(out, "  {}", without_escape_codes(line)))?;
    }
    writeln!(out)
}

/// Prints one line for each problem with the command that shows it, or else the limits of a pass.
pub fn print_end(report: &Report, out: &mut Output) -> io::Result<()> {
    if report.failed == 0 {
        return writeln!(
            out,
            "Not checked: data races, speed in real time, the bytes of RPCs, Kill, and the later labs.\n\
             Now run the lab's own tests with `go test -race`."
        );
    }
    for (group, number) in groups(report).iter().zip(1..) {
        let FailedTest { failure, diagnosis, .. } = group.example();
        let place = diagnosis.suspects.first().map(|suspect| format!("{}: ", suspect.place)).unwrap_or_default();
        let first_line = diagnosis.text.lines().next().unwrap_or_default();
        let sentence = first_line.split_inclusive(". ").next().unwrap_or_default().trim_end();
        writeln!(out, "{number}. {place}{}", without_escape_codes(sentence))?;
        failure.play.iter().try_for_each(|play| writeln!(out, "   {play}"))?;
    }
    Ok(())
}

fn heading(category: Category) -> &'static str {
    match category {
        Category::Crash => "your code stops",
        Category::Safety => "a rule of Raft is broken",
        Category::Progress => "the cluster does not do what is expected",
        Category::Contract => "a rule of the lab, not of Raft, is broken",
    }
}

/// Groups the failures by their causes. One without a known cause joins the first group of its family.
fn groups(report: &Report) -> Vec<Group<'_>> {
    let failed = report.stages.iter().flat_map(|stage| &stage.tests).filter_map(|test| {
        let Verdict::Failed(failure) = &test.result else { return None };
        Some(FailedTest { title: &test.title, failure, diagnosis: failure.diagnosis.as_ref()? })
    });
    let (explained, others): (Vec<_>, Vec<_>) = failed.partition(|test| test.diagnosis.cause.is_some());
    let mut groups: Vec<Group> = Vec::new();
    for test in explained.into_iter().chain(others) {
        let Diagnosis { cause, family, category, .. } = test.diagnosis;
        // Stalls have too many causes for one of them to explain the others.
        let is_related = |other: &FailedTest| match cause {
            Some(_) => other.diagnosis.cause == *cause,
            None if *category == Category::Progress && other.diagnosis.cause.is_some() => false,
            None => other.diagnosis.family == *family,
        };
        match groups.iter_mut().find(|group| group.tests.iter().any(is_related)) {
            Some(group) => group.tests.push(test),
            None => groups.push(Group { tests: vec![test], stalls: 0 }),
        }
    }
    groups.sort_by_key(|group| (group.category(), usize::MAX - group.tests.len()));
    if groups.first().is_some_and(|first| first.category() < Category::Progress) {
        let stalls = groups.extract_if(.., |group| {
            group.category() == Category::Progress && group.example().diagnosis.cause.is_none()
        });
        groups[0].stalls = stalls.map(|group| group.tests.len()).sum();
    }
    groups
}

impl<'a> Group<'a> {
    /// Returns the test with the shortest run among those that show the problem best.
    fn example(&self) -> FailedTest<'a> {
        let rank = |test: &&FailedTest| {
            let diagnosis = test.diagnosis;
            let steps = diagnosis.events.iter().filter(|line| !line.is_quiet).count();
            (diagnosis.category, diagnosis.is_harmless, diagnosis.suspects.is_empty(), steps)
        };
        *self.tests.iter().min_by_key(rank).expect("a group begins with a test")
    }

    fn category(&self) -> Category {
        self.example().diagnosis.category
    }
}
