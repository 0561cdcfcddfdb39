//! The results of the test suite: lines for a terminal, JSON, and JUnit XML for CI.

use std::fmt::Write as _;
use std::io;
use std::io::Write;

use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_suite::runner::{CHOOSING_A_LEADER, Verdict};
use serde::Serialize;

use super::lab::diagnosis::Diagnosis;
use super::program::shell_word;
use crate::output::Output;
use crate::page;

/// The results of all stages.
#[derive(Serialize)]
pub struct Report {
    /// The number of tests that passed.
    pub passed: usize,
    /// The number of tests that failed.
    pub failed: usize,
    /// The number of tests without a verdict, such as those that need an input which the program does not handle.
    pub skipped: usize,
    /// The stages, in their order.
    pub stages: Vec<StageResult>,
}

/// The results of one stage.
#[derive(Serialize)]
pub struct StageResult {
    pub name: &'static str,
    /// The part of Raft that it tests.
    pub about: &'static str,
    /// The real time in milliseconds. Its tests can run at the same time.
    pub ms: u128,
    /// Its tests, in their order.
    pub tests: Vec<TestResult>,
}

/// The result of one test.
#[derive(Serialize)]
pub struct TestResult {
    pub title: String,
    /// The real time in milliseconds, from the start of its first run to the end of the last one.
    pub ms: u128,
    #[serde(flatten)]
    pub result: Verdict<Failure>,
}

/// A failed run.
#[derive(Clone, Default, Serialize)]
pub struct Failure {
    pub problem: String,
    /// The behaviour of Raft in the same situation, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub raft: Option<String>,
    /// The difference between two runs of the same scenario, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub difference: Option<String>,
    /// The events of the shortest run that fails.
    pub story: Vec<String>,
    /// The text of its scenario.
    pub scenario: String,
    /// The command that repeats the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replay: Option<String>,
    /// The file with the run in the trace format.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recording: Option<String>,
    /// The lines of a lab's code that led to the problem, each with what it did.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub places: Vec<String>,
    /// The command that opens the run of a lab on the page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub play: Option<String>,
    /// The facts by which the failures of a lab are grouped.
    #[serde(skip)]
    pub diagnosis: Option<Diagnosis>,
}

/// The numbers of tests with each verdict.
#[derive(Default)]
pub struct Counts {
    pub passed: usize,
    pub failed: usize,
    pub skipped: usize,
    /// The part of the skipped tests that could not choose their leader.
    pub without_leader: usize,
}

impl Counts {
    pub fn of<'a>(tests: impl IntoIterator<Item = &'a TestResult>) -> Counts {
        let mut counts = Counts::default();
        for test in tests {
            counts.passed += usize::from(matches!(test.result, Verdict::Passed));
            counts.failed += usize::from(matches!(test.result, Verdict::Failed(_)));
            counts.skipped +=
                usize::from(matches!(test.result, Verdict::Skipped { .. } | Verdict::NoChosenLeader { .. }));
            counts.without_leader += usize::from(matches!(test.result, Verdict::NoChosenLeader { .. }));
        }
        counts
    }
}

impl Report {
    /// Counts the results.
    pub fn new(stages: Vec<StageResult>) -> Report {
        let Counts { passed, failed, skipped, .. } = Counts::of(stages.iter().flat_map(|stage| &stage.tests));
        Report { passed, failed, skipped, stages }
    }

    /// Returns the last line for a terminal.
    pub fn summary(&self) -> String {
        let Report { passed, failed, skipped, .. } = self;
        let counts = format!("{passed} passed, {failed} failed, {skipped} skipped");
        if *skipped > passed + failed {
            format!("{counts}: most tests were skipped, so this run says little about the program")
        } else {
            counts
        }
    }

    /// Returns the results as JUnit XML.
    pub fn junit(&self) -> String {
        let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"raftlab test\">\n");
        for stage in &self.stages {
            let counts = Counts::of(&stage.tests);
            let _ = writeln!(
                xml,
                "  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" skipped=\"{}\" time=\"{}\">",
                stage.name,
                stage.tests.len(),
                // CI must not show such a run as green.
                counts.failed + counts.without_leader,
                counts.skipped - counts.without_leader,
                seconds(stage.ms)
            );
            for test in &stage.tests {
                test.write_junit(stage.name, &mut xml);
            }
            xml.push_str("  </testsuite>\n");
        }
        xml.push_str("</testsuites>\n");
        xml
    }
}

fn seconds(ms: u128) -> String {
    format!("{}.{:03}", ms / 1_000, ms % 1_000)
}

/// Returns a text for XML, without characters that XML forbids.
fn escaped(text: &str) -> String {
    let is_forbidden = |c: char| c.is_control() && !matches!(c, '\n' | '\t') || matches!(c, '\u{fffe}' | '\u{ffff}');
    html_escape::encode_double_quoted_attribute(text).replace(is_forbidden, "\u{fffd}")
}

impl TestResult {
    pub fn skipped(title: String, reason: &str) -> TestResult {
        TestResult { title, ms: 0, result: Verdict::Skipped { reason: reason.to_owned() } }
    }

    fn write_junit(&self, stage: &str, xml: &mut String) {
        let title = escaped(&self.title);
        let _ = write!(xml, "    <testcase classname=\"{stage}\" name=\"{title}\" time=\"{}\"", seconds(self.ms));

        let _ = match &self.result {
            Verdict::Skipped { reason } => {
                writeln!(xml, ">\n      <skipped message=\"{}\"/>\n    </testcase>", escaped(reason))
            }
            Verdict::NoChosenLeader { reason } => writeln!(
                xml,
                ">\n      <failure message=\"{}\">{}</failure>\n    </testcase>",
                escaped(reason),
                escaped(CHOOSING_A_LEADER)
            ),
            Verdict::Failed(failure) => writeln!(
                xml,
                ">\n      <failure message=\"{}\">{}</failure>\n    </testcase>",
                escaped(failure.problem.lines().next().unwrap_or_default()),
                escaped(&failure.text())
            ),
            Verdict::Passed => writeln!(xml, "/>"),
        };
    }

    /// Prints the line of the test.
    pub fn print(&self, out: &mut Output) -> io::Result<()> {
        match &self.result {
            Verdict::Skipped { reason } | Verdict::NoChosenLeader { reason } => {
                writeln!(out, "  skipped  {}: {reason}", self.title)
            }
            Verdict::Failed(failure) => {
                writeln!(out, "  FAILED   {}\n", self.title)?;
                for line in failure.text().lines() {
                    writeln!(out, "    {line}")?;
                }
                writeln!(out)
            }
            Verdict::Passed => writeln!(out, "  ok       {} ({} ms)", self.title, self.ms),
        }
    }
}

impl Failure {
    /// Returns the problem, and what is known about its cause.
    pub fn explanation(&self) -> String {
        let mut text = format!("{}\n", self.problem);
        if let Some(raft) = &self.raft {
            let _ = writeln!(text, "Raft does this instead: {raft}");
        }
        for place in &self.places {
            let _ = writeln!(text, "Look at {place}.");
        }
        if let Some(difference) = &self.difference {
            let _ = write!(text, "\n{difference}\n");
        }
        text
    }

    /// Returns the description: the problem, the story and the scenario.
    pub fn text(&self) -> String {
        let mut text = self.explanation();
        let _ = write!(text, "\nThe run:\n{}\n\nThe scenario:\n", self.story.join("\n"));
        for line in self.scenario.lines() {
            let _ = writeln!(text, "    {line}");
        }

        if let Some(replay) = &self.replay {
            let _ = write!(text, "\nTo repeat it:         {replay}\n");
        }
        if let Some(play) = &self.play {
            let _ = writeln!(text, "To see it in the page: {play}");
        } else if let Some(recording) = &self.recording {
            if page::has_page() {
                let _ = writeln!(text, "To see it in the page: raftlab open {}", shell_word(recording));
            } else {
                let _ = writeln!(text, "To see it in the page: drop {recording} on the Raft Playground");
            }
        }
        without_escape_codes(&text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn junit_has_a_case_for_each_test_and_escapes_its_text() {
        let failure = Failure { problem: "S1: \"a\" < \"b\" & \u{7}".into(), ..Failure::default() };
        let test = |title: &str, result| TestResult { title: title.into(), ms: 1_500, result };
        let tests = vec![test("one", Verdict::Passed), test("two", Verdict::Failed(failure))];
        let xml = Report::new(vec![StageResult { name: "election", about: "", ms: 2_000, tests }]).junit();
        assert!(xml.contains("tests=\"2\" failures=\"1\" skipped=\"0\" time=\"2.000\""), "{xml}");
        assert!(xml.contains("name=\"one\" time=\"1.500\"/>"), "{xml}");
        assert!(xml.contains("message=\"S1: &quot;a&quot; &lt; &quot;b&quot; &amp; \u{fffd}\""), "{xml}");
    }
}
