//! The lines of test runners. Each test has its own cluster, whose servers have the same names as the previous ones.
//!
//! A *border* is a line on which a known runner begins or ends a test. A *heading* only looks like the start of a run.
//! A border starts another cluster, but a heading only makes a finding across it unclear.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::value::Value;

use super::LogReader;

const MAX_HEADING_BYTES: usize = 120;
const MAX_WORDS_AFTER_ROUND: usize = 3;

/// The state of the reader for the output of test runners.
#[derive(Default)]
pub(crate) struct RunnerState {
    /// The current job of a continuous integration.
    pub job: Option<String>,
    /// The current test of `go test -json`.
    pub test: Option<String>,
    pub border_lines: u64,
    /// The first line that shows that several tests run at the same time.
    pub parallel_from: Option<u64>,
    pub headings: Vec<u64>,
}

/// Reads a line. Returns true if it is a border, which contains no facts.
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    if line.starts_with('{') {
        return false;
    }

    let line = line.trim();
    if is_parallel(line) {
        reader.runner.parallel_from.get_or_insert(reader.line_number);
    }
    if !is_border(line) {
        return false;
    }

    reader.begin_cluster();
    reader.skipped_lines += 1;
    reader.runner.border_lines += 1;
    true
}

/// Returns true if a test runner wrote the line.
pub(crate) fn is_of_runner(line: &str) -> bool {
    if line.starts_with('{') { line.contains("\"Action\":") } else { is_border(line) || is_parallel(line) }
}

/// Example: `=== RUN   TestReElection`.
fn is_border(line: &str) -> bool {
    const GO: &[&str] = &["=== RUN", "--- PASS", "--- FAIL", "--- SKIP", "ok  \t", "FAIL\t", "exit status "];
    const GOOGLE_TEST: &[&str] = &["[ RUN      ]", "[       OK ]", "[  FAILED  ]", "[----------]", "[==========]"];
    const MAVEN: &[&str] = &["[INFO] Running ", "Running ", "Tests run:", "[INFO] Tests run:"];

    matches!(line, "PASS" | "FAIL" | "OK" | "ok" | "ERROR")
        || starts_with_any(line, GO)
        || starts_with_any(line, GOOGLE_TEST)
        || (starts_with_any(line, MAVEN) && line.contains(['.', ':']))
        || is_lab_border(line)
        || is_rust_border(line)
        || is_python_border(line)
        || is_round(line)
}

/// Recognises `Test (3A): initial election ...` and `... Passed --  3.1 …` of the labs of MIT 6.5840.
fn is_lab_border(line: &str) -> bool {
    (line.starts_with("Test") && line.ends_with("...")) || starts_with_any(line, &["Test (", "... Passed"])
}

/// Example: `running 1 test`.
fn is_rust_border(line: &str) -> bool {
    let has_count = line.ends_with(" tests") || line.ends_with(" test");
    starts_with_any(line, &["running ", "test "]) && (has_count || ends_with_verdict(line))
}

/// Example: `===== test session starts =====`.
fn is_python_border(line: &str) -> bool {
    let banners = [" test session starts ", " passed", " failed", " short test summary"];
    let is_banner = line.starts_with("=====") && banners.iter().any(|words| line.contains(words));
    let is_result = (line.starts_with("test") || line.contains("::test")) && ends_with_verdict(line);
    let is_summary = line.starts_with("Ran ") && line.contains(" test");
    is_banner || is_result || is_summary
}

fn starts_with_any(text: &str, starts: &[&str]) -> bool {
    starts.iter().any(|start| text.starts_with(start))
}

/// Returns true for a heading, on which another run can begin: `=== election test ===`, `Starting cluster`, `seed=2`.
pub(crate) fn may_begin(line: &str) -> bool {
    const RUN_WORDS: [&str; 12] = [
        "test",
        "tests",
        "testing",
        "scenario",
        "case",
        "seed",
        "simulation",
        "experiment",
        "passed",
        "failed",
        "reset",
        "subtest",
    ];
    const LIFECYCLE_STEMS: [&str; 10] =
        ["start", "creat", "boot", "launch", "spawn", "restart", "new", "init", "shut", "stop"];

    let line = line.trim();
    if line.len() > MAX_HEADING_BYTES {
        return false;
    }
    // Jest prints `console.log` before the lines of all tests, and no names of tests.
    if line == "console.log" || line.starts_with(['✔', '✓', '✖', '✗']) || has_word(line, &RUN_WORDS) {
        return true;
    }

    let verb = words(line).next().unwrap_or_default().to_ascii_lowercase();
    starts_with_any(&verb, &LIFECYCLE_STEMS) && has_word(line, &["cluster", "servers", "nodes", "peers"])
}

/// Splits a line into words. A path such as `raft/test_test.go` is one word.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"_./".contains(c);
    line.trim_end_matches('.').split(is_separator).filter(|word| !word.is_empty())
}

fn has_word(line: &str, choices: &[&str]) -> bool {
    words(line).any(|word| choices.iter().any(|choice| word.eq_ignore_ascii_case(choice)))
}

/// Recognises `test election ... ok` and `tests/test_raft.py::test_election PASSED`.
fn ends_with_verdict(line: &str) -> bool {
    [" ok", " FAILED", " PASSED", " ignored", " ERROR", " FAIL"].iter().any(|end| line.ends_with(end))
}

/// Recognises `Round #3 for TestReElection2A` and `---- iteration 12 ----` of scripts that repeat the tests.
fn is_round(line: &str) -> bool {
    let mut words = line.trim_start_matches(|c: char| !c.is_alphanumeric()).split_whitespace();
    let (Some(first), Some(second)) = (words.next(), words.next()) else { return false };

    let is_label =
        ["round", "iteration", "iter", "run", "trial", "attempt"].iter().any(|word| first.eq_ignore_ascii_case(word));
    let number = second.trim_matches(|c: char| !c.is_ascii_alphanumeric());
    is_label && super::tidy::is_number(number) && words.count() <= MAX_WORDS_AFTER_ROUND
}

/// Returns true if several tests run at the same time, so that their lines are mixed.
/// Example: `running 2 tests`.
fn is_parallel(line: &str) -> bool {
    let is_several = |count: &str| count.parse::<u64>().is_ok_and(|count| count > 1);
    let has_rust_threads =
        line.strip_prefix("running ").and_then(|rest| rest.strip_suffix(" tests")).is_some_and(is_several);
    // The servers of all shard groups in the labs have the same names.
    let has_shard_groups = line.contains("shard") && is_border(line);
    has_rust_threads || has_shard_groups || line.starts_with("=== CONT") || line.starts_with("=== PAUSE")
}

/// Returns the name of the test in a record of `go test -json`.
pub(crate) fn test_of<'a>(record: &'a Value<'_>) -> Option<&'a str> {
    record.field("Action")?;
    match record.field("Test").or_else(|| record.field("Package"))? {
        Value::Text(name) => Some(name),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::may_begin;

    #[test]
    fn the_line_before_another_run_is_found() {
        for line in ["=== election test ===", "Starting cluster...", "seed=2", "--- Scenario 3 ---", "✔ elects (12 ms)"]
        {
            assert!(may_begin(line), "{line}");
        }
        for line in [
            "S2 starts an election",
            "test_test.go: disconnected",
            "=== the leader crashes ===",
            "connected to the cluster",
        ] {
            assert!(!may_begin(line), "{line}");
        }
    }
}
