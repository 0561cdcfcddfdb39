//! The lines of test runners. Each test has its own cluster, whose servers have the same names as the previous ones.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::value::Value;

/// The state of the reader for the output of test runners.
#[derive(Default)]
pub(crate) struct RunnerState {
    /// The job of a continuous integration.
    pub job: Option<String>,
    /// The number of lines of test runners.
    pub tests: u64,
    pub test: Option<String>,
    pub parallel: Option<u64>,
    /// The lines on which another run can begin.
    pub headings: Vec<u64>,
}

/// Returns true if a test begins or ends on this line.
pub(crate) fn is_border(line: &str) -> bool {
    let line = line.trim();
    let begins = |all: &[&str]| all.iter().any(|start| line.starts_with(start));
    let verdict = matches!(line, "PASS" | "FAIL" | "OK" | "ok" | "ERROR");
    // The labs of MIT 6.5840 print `Test (3A): initial election ...` and `... Passed --  3.1 …`.
    let lab = line.starts_with("Test") && line.ends_with("...") || begins(&["Test (", "... Passed"]);
    let go = begins(&["=== RUN", "--- PASS", "--- FAIL", "--- SKIP", "ok  \t", "FAIL\t", "exit status "]);
    let rust = begins(&["running ", "test "]) && (line.ends_with(" tests") || line.ends_with(" test") || result(line));
    let c = begins(&["[ RUN      ]", "[       OK ]", "[  FAILED  ]", "[----------]", "[==========]"]);
    let java = begins(&["[INFO] Running ", "Running ", "Tests run:", "[INFO] Tests run:"]) && line.contains(['.', ':']);
    let session = [" test session starts ", " passed", " failed", " short test summary"];
    let python = line.starts_with("=====") && session.iter().any(|words| line.contains(words))
        || (line.starts_with("test") || line.contains("::test")) && result(line)
        || line.starts_with("Ran ") && line.contains(" test");
    verdict || lab || go || rust || c || java || python || is_round(line)
}

/// Returns true if another run can begin on this line: `=== election test ===`, `Starting the cluster`, `seed=2`.
///
/// Jest prints `console.log` before the lines of all tests, and no names of tests.
pub(crate) fn may_begin(line: &str) -> bool {
    const LONGEST: usize = 120;
    const RUNS: [&str; 12] = [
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
    let line = line.trim();
    let words = || {
        line.trim_end_matches('.')
            .split(|c: char| !c.is_ascii_alphanumeric() && !"_./".contains(c))
            .filter(|word| !word.is_empty())
    };
    let has = |all: &[&str]| words().any(|word| all.iter().any(|other| word.eq_ignore_ascii_case(other)));
    let starts = ["start", "creat", "boot", "launch", "spawn", "restart", "new", "init", "shut", "stop"];
    let begins = || {
        let word = words().next().unwrap_or_default().to_ascii_lowercase();
        starts.iter().any(|start| word.starts_with(start)) && has(&["cluster", "servers", "nodes", "peers"])
    };
    line.len() <= LONGEST && (line == "console.log" || line.starts_with(['✔', '✓', '✖', '✗']) || has(&RUNS) || begins())
}

/// Recognises `test election ... ok` and `tests/test_raft.py::test_election PASSED`.
fn result(line: &str) -> bool {
    [" ok", " FAILED", " PASSED", " ignored", " ERROR", " FAIL"].iter().any(|end| line.ends_with(end))
}

/// Recognises `Round #3 for TestReElection2A` and `---- iteration 12 ----` of scripts that repeat the tests.
fn is_round(line: &str) -> bool {
    let mut words = line.trim_start_matches(|c: char| !c.is_alphanumeric()).split_whitespace();
    let (Some(first), Some(second)) = (words.next(), words.next()) else { return false };
    let again =
        ["round", "iteration", "iter", "run", "trial", "attempt"].iter().any(|word| first.eq_ignore_ascii_case(word));
    let number = second.trim_matches(|c: char| !c.is_ascii_alphanumeric());
    again && super::tidy::is_number(number) && words.count() < 4
}

/// Returns true if several tests run at the same time, so that their lines are mixed.
pub(crate) fn is_parallel(line: &str) -> bool {
    let line = line.trim();
    let several = |count: &str| count.parse::<u64>().is_ok_and(|count| count > 1);
    let rust = line.strip_prefix("running ").and_then(|rest| rest.strip_suffix(" tests")).is_some_and(several);
    // The servers of all shard groups in the labs have the same names.
    let groups = line.contains("shard") && is_border(line);
    rust || groups || line.starts_with("=== CONT") || line.starts_with("=== PAUSE")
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
