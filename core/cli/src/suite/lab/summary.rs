//! The output for a lab: a line for each stage, one short run for each problem, and what to do next.
//!
//! One mistake fails many tests, so a *problem* is a group of failures. Their *cause* is the line or mistake that a run
//! shows. A *family*, such as `votes`, is the coarser guess for failures without a cause.

use std::cmp::Reverse;
use std::io::{self, Write};

use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_suite::runner::Verdict;

use super::diagnosis::{Category, Diagnosis};
use crate::output::Output;
use crate::suite::report::{Counts, Failure, Report, StageResult};
use crate::suite::story::excerpt;

/// The number of event lines that all problems share. Each problem gets at least [`MIN_STORY_LINES`].
const STORY_LINES: usize = 20;
const MIN_STORY_LINES: usize = 8;

/// The failed tests that seem to have one cause.
struct Group<'a> {
    tests: Vec<FailedTest<'a>>,
    /// The number of other tests that stall without a known cause, and that this problem may explain.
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
    let Counts { passed, failed, skipped, .. } = Counts::of(&stage.tests);
    let counts = [(passed, "passed"), (failed, "FAILED"), (skipped, "skipped")];
    let counts: Vec<String> = counts.iter().filter(|(n, _)| *n > 0).map(|(n, word)| format!("{n} {word}")).collect();

    let reason = stage.tests.iter().find_map(|test| match &test.result {
        Verdict::Skipped { reason } | Verdict::NoChosenLeader { reason } => Some(format!(": {reason}")),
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
        if let Some(replay) = &failure.replay {
            lines.push(format!("Every step and print: {replay} --all"));
        }

        writeln!(out, "\nProblem {number}: {}, {tests}", heading(diagnosis.category))?;
        for line in &lines {
            writeln!(out, "  {}", without_escape_codes(line))?;
        }
    }
    writeln!(out)
}

/// Prints one line for each problem with the command that shows it. Without a problem, prints what was not checked.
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
        let location = diagnosis.suspects.first().map(|suspect| format!("{}: ", suspect.location)).unwrap_or_default();
        let first_line = diagnosis.text.lines().next().unwrap_or_default();
        let sentence = first_line.split_inclusive(". ").next().unwrap_or_default().trim_end();

        writeln!(out, "{number}. {location}{}", without_escape_codes(sentence))?;
        if let Some(play) = &failure.play {
            writeln!(out, "   {play}")?;
        }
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

/// Groups the failures by their causes. The groups are sorted by category, and then the largest comes first.
fn groups(report: &Report) -> Vec<Group<'_>> {
    let failed = report.stages.iter().flat_map(|stage| &stage.tests).filter_map(|test| {
        let Verdict::Failed(failure) = &test.result else { return None };
        Some(FailedTest { title: &test.title, failure, diagnosis: failure.diagnosis.as_ref()? })
    });

    // The failures with a known cause form the groups first, so that the others can join them.
    let (explained, others): (Vec<_>, Vec<_>) = failed.partition(|test| test.diagnosis.cause.is_some());
    let mut groups: Vec<Group> = Vec::new();
    for test in explained.into_iter().chain(others) {
        match groups.iter_mut().find(|group| group.accepts(test.diagnosis)) {
            Some(group) => group.tests.push(test),
            None => groups.push(Group { tests: vec![test], stalls: 0 }),
        }
    }

    groups.sort_by_key(|group| (group.category(), Reverse(group.tests.len())));
    absorb_stalls(&mut groups);
    groups
}

/// Replaces the unexplained stalls by a count in the first group, if that is a crash or a safety problem.
fn absorb_stalls(groups: &mut Vec<Group>) {
    if !matches!(groups.first().map(Group::category), Some(Category::Crash | Category::Safety)) {
        return;
    }

    let is_unexplained_stall =
        |group: &mut Group| group.category() == Category::Progress && group.example().diagnosis.cause.is_none();
    let stalls = groups.extract_if(.., is_unexplained_stall).map(|group| group.tests.len()).sum();
    groups[0].stalls = stalls;
}

impl<'a> Group<'a> {
    /// Returns true if a member has the same cause as a failure, or the same family if that cause is unknown.
    fn accepts(&self, new: &Diagnosis) -> bool {
        self.tests.iter().any(|member| match new.cause {
            Some(_) => member.diagnosis.cause == new.cause,
            // Stalls have too many causes for one of them to explain the others.
            None if new.category == Category::Progress && member.diagnosis.cause.is_some() => false,
            None => member.diagnosis.family == new.family,
        })
    }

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
