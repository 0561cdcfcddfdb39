//! Each rule that Raft's safety depends on has a fixed scenario of `raftlab test` that fails without it, and designs
//! that the paper allows pass. The programs are `tests/students/python/raft.py` with a few texts replaced.

mod designs;
mod rules;

use std::fs;
use std::path::{Path, PathBuf};

use raft_sim::scenario::format;
use raft_sim_suite::stages::STAGES;
use serde_json::Value;

use crate::protocol::PYTHON;
use crate::raftlab_in;
use designs::{CHANGES_ONLY, JOINT, LAZY_TERM, NO_NOOP, NO_SNAPSHOTS, OMITS_NULL, ON_ALL, VOTES_FOR_LEADER};
use rules::RULES;

const RAFT: &str = include_str!("../students/python/raft.py");
const PROTOCOL: &str = include_str!("../../templates/python/protocol.py");

/// Texts of the program, each with its replacement.
type Edits = &'static [(&'static str, &'static str)];

/// The folder of an edited program.
struct Student(PathBuf);

impl Student {
    fn with(name: &str, edits: &[Edits]) -> Student {
        let mut code = RAFT.to_owned();
        for (old, new) in edits.iter().copied().flatten() {
            assert_eq!(code.matches(old).count(), 1, "the program has this text once: {old}");
            code = code.replace(old, new);
        }

        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("safety-rules").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder");
        fs::write(folder.join("raft.py"), code).expect("a program");
        fs::write(folder.join("protocol.py"), PROTOCOL).expect("a template");
        Student(folder)
    }

    /// Runs `raftlab test`, and returns the results of all its tests.
    fn test(&self, options: &[&str], input: &str) -> Vec<Value> {
        let arguments = [&["test", "--json"], options, &["--", PYTHON.trim(), "-S", "raft.py"]].concat();
        let answer = raftlab_in(self.0.to_str().expect("a path in UTF-8"), &arguments, input);
        let report: Value = serde_json::from_str(&answer.out).expect(&answer.err);

        let stages = report["stages"].as_array().expect("stages");
        stages.iter().flat_map(|stage| stage["tests"].as_array().expect("tests")).cloned().collect()
    }

    fn replay(&self, scenario: &str) -> Value {
        self.test(&["--replay", "-"], scenario).remove(0)
    }

    #[track_caller]
    fn check_passes(&self, scenario: &str) {
        let test = self.replay(scenario);
        assert_eq!(test["result"], "passed", "{}: {}{}", test["title"], test["problem"], test["reason"]);
    }

    #[track_caller]
    fn check_fails(&self, scenario: &str, says: &str) -> Value {
        let test = self.replay(scenario);
        assert!(test["problem"].as_str().is_some_and(|problem| problem.contains(says)), "{test}");
        test
    }
}

fn fixed(title: &str) -> String {
    let scenario = STAGES.iter().flat_map(|stage| stage.scenarios()).find(|scenario| scenario.title == title);
    format(&scenario.unwrap_or_else(|| panic!("no scenario has the title {title}")))
}

#[test]
#[ignore = "long: two runs for each rule"]
fn each_rule_has_a_scenario_that_fails_without_it() {
    let mut missed = Vec::new();
    for rule in RULES {
        let scenario = fixed(rule.scenario);
        Student::with("rule", &[rule.design]).check_passes(&scenario);

        let test = Student::with("rule", &[rule.design, rule.mistake]).replay(&scenario);
        if !test["problem"].as_str().is_some_and(|problem| problem.contains(rule.says)) {
            missed.push(format!("{}: {:?}: {}", rule.scenario, rule.mistake, test["problem"]));
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn an_omitted_field_keeps_its_value_in_every_check() {
    let elections = fixed("one server of three does not become leader alone");
    Student::with("changes", &[CHANGES_ONLY]).check_passes(&elections);

    let keeps_vote: Edits = &[("self.term, self.vote, self.leader = term, None, None", "self.term = term")];
    let student = Student::with("changes", &[CHANGES_ONLY, keeps_vote]);
    student.check_fails(&fixed("a new leader replaces a crashed leader"), "still has its vote of term 1");
}

#[test]
fn a_program_that_never_reports_null_has_no_vote_in_a_new_term() {
    let student = Student::with("null", &[OMITS_NULL]);
    student.check_passes(&fixed("a log that lacks one entry gets no vote"));
    student.check_passes(&fixed("a new leader replaces an isolated leader, which steps down later"));
}

#[test]
fn a_leader_may_commit_an_older_entry_that_every_server_stores() {
    let figure_8 = fixed("a leader does not count the copies of an entry from its earlier term");
    let on_all = format!("{}\nexpect S1 x = 1", figure_8.replace("isolate S3", "heal"));

    let student = Student::with("on all", &[NO_NOOP, ON_ALL]);
    student.check_passes(&figure_8);
    student.check_passes(&on_all);
}

#[test]
fn a_server_may_forget_a_term_in_which_it_has_sent_nothing() {
    let scenario = "raft 1\nservers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\nafter 100ms cut S3->S1\n\
                    cut S3->S2\ntimeout S3\nafter 5ms heal\nwhen not S1 is leader within 1s crash S1\nrestart S1\n\
                    expect S1 term = 1";
    Student::with("lazy term", &[LAZY_TERM]).check_passes(scenario);
}

#[test]
fn a_follower_may_record_a_leader_with_an_older_log_as_its_vote() {
    let scenario = fixed("a follower confirms only the entries that it has compared");
    Student::with("votes for leader", &[NO_NOOP, VOTES_FOR_LEADER]).check_passes(&scenario);
}

#[test]
fn a_follower_that_starts_an_election_despite_heartbeats_is_named() {
    let restless: Edits = &[("self.wait_for_leader()\n        (previous", "(previous")];
    let student = Student::with("restless", &[restless]);
    let title = "a leader without faults stays leader";
    let renamed = fixed(title).replace(title, "Mine");
    let saved_by_0_2_0 = fixed(title).replace("watch idle-term\n", "");
    for scenario in [renamed, saved_by_0_2_0] {
        student.check_fails(&scenario, "although nothing has failed. It got");
    }
}

#[test]
fn different_commands_get_no_advice_because_they_have_many_causes() {
    let appends_twice: Edits = &[(
        "        for place, entry in enumerate(entries):",
        "        self.log += entries\n        for place, entry in []:",
    )];
    let scenario = fixed("the commands of three clients have one order");
    let test = Student::with("no advice", &[appends_twice]).check_fails(&scenario, "the same command");
    assert!(test["raft"].is_null(), "{test}");
}

#[test]
#[ignore = "long: a stage for each program"]
fn a_program_skips_only_the_membership_tests_that_need_what_it_lacks() {
    let skipped = |edits: &[Edits]| {
        let tests = Student::with("prerequisites", edits).test(&["--stage", "membership", "--seeds", "1..2"], "");
        assert!(tests.iter().all(|test| test["result"] != "failed"), "{tests:?}");
        tests.iter().filter_map(|test| test["reason"].as_str().map(String::from)).collect::<Vec<_>>()
    };
    assert_eq!(skipped(&[JOINT]), [""; 0]);

    let reasons = skipped(&[NO_SNAPSHOTS]);
    let count = |text: &str| reasons.iter().filter(|reason| reason.contains(text)).count();
    let counts = [count("does not support \"snapshot\""), count("has no joint consensus")];
    assert!(counts.iter().all(|count| *count > 0) && counts.iter().sum::<usize>() == reasons.len(), "{reasons:?}");
}

#[test]
fn a_program_that_keeps_its_log_across_starts_gets_new_processes() {
    let shares_log: Edits = &[
        ("class Server:", "LOG = []\n\n\nclass Server:"),
        (r#"self.log = disk.get("log", [])"#, r#"self.log = disk.get("log", LOG)"#),
    ];
    let options = ["--stage", "agreement", "--seeds", "1..2", "--jobs", "1"];
    let tests = Student::with("shared log", &[shares_log]).test(&options, "");
    assert!(tests.iter().all(|test| test["result"] == "passed"), "{tests:?}");
}

#[test]
fn a_skipped_test_of_joint_consensus_names_the_crash_of_the_program() {
    let crashes: Edits =
        &[("    def change(self, id, voters):", "    def change(self, id, voters):\n        assert len(voters) < 5")];
    let tests = Student::with("refuses", &[crashes]).test(&["--stage", "membership", "--seeds", "1..2"], "");

    let mut reasons = tests.iter().filter_map(|test| test["reason"].as_str());
    assert!(reasons.any(|reason| reason.contains("several voters") && reason.contains("AssertionError")), "{tests:?}");
}
