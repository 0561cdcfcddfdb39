//! Each exercise accepts different right solutions: other servers, other faults, and any time. It refuses the runs
//! that skip a part of its task.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use raft_sim::scenario::exercise::{Exercise, Verdict};
use raft_sim::scenario::parse;
use raft_sim::world::free_client::free_client;
use raft_sim::world::run::Run;

use crate::tidy::files_in;

/// The number of different solutions of each exercise.
const SOLUTIONS: usize = 10;

/// Right solutions: the exercise, the servers that can take the places A, B, C and D, and the steps after those of the
/// exercise. `TIME` is a short and a very long wait.
const RIGHT: &[(&str, &str, &[&str])] = &[
    (
        "counted-too-early",
        "S3 S4",
        &[
            "after 1ms\npartition S1 S2 A | B S5\ntimeout S1\nwhen S1 commit = 2\ncrash S1\nheal\ntimeout S5\nafter 100ms timeout S5",
            "after 1ms\npartition S1 S2 A | B S5\ntimeout S1\nwhen S1 commit = 2\nafter 3s\ncrash S1\nheal\ntimeout S5\nafter 1s timeout S5",
            "after 1ms\nisolate S5\ntimeout S1\nwhen S1 commit = 2\ncrash S1\nheal\ntimeout S5\nafter 100ms timeout S5",
            "after 1ms\nisolate S5\ntimeout S1\nwhen commit = 2 on S1 A B\ncrash S1\nheal\ntimeout S5\nafter 100ms timeout S5",
            "after 1ms\npartition S1 A B | S2 S5\ntimeout S1\nwhen S1 commit = 2\ncrash S1\nheal\ntimeout S5\nafter 100ms timeout S5",
            "after 1ms\npartition S1 S2 A B | S5\ntimeout S1\nwhen S1 commit = 2\ncrash S1\nheal\nafter 10ms timeout S5\nafter 100ms timeout S5",
        ],
    ),
    (
        "done-unknown",
        "S1 S2 S3",
        &[
            "after 2ms timeout A\nwhen A is leader\nhold A->C1 answer\nwrite x=1 to A",
            "after 2ms timeout A\nwhen A is leader\nhold A->C1\nhold B->C1\nhold C->C1\nwrite x=1",
            "after 2ms timeout A\nwhen commit = 1 on all\nhold A->C1 answer\nwrite x=1 to A",
        ],
    ),
    ("even-votes", "S1 S2 S3 S4", &["after 2ms\ntimeout A\ntimeout B\ndeliver A->C vote\ndeliver B->D vote"]),
    (
        "figure-7-a",
        "S4 S5",
        &[
            "after TIME\nisolate S2\nwrite c=1\nwhen S1 log = 1 1 1 4 4 5 5 6 6 6 timeout S1",
            "after TIME\ncrash S2\nwrite c=1\nwhen S1 log = 1 1 1 4 4 5 5 6 6 6\ncrash S3\ntimeout S1",
            "after TIME\npartition S1 S3 A B | S2\nwrite c=1\nwhen commit = 10 on S1 S3\nafter 1ms timeout S1",
            "after TIME\npartition S1 S3 A | S2 B\nwrite c=1\nafter 200ms isolate S2\nafter 1ms timeout S1\nafter 300ms heal S1-B",
        ],
    ),
    (
        "figure-7-b",
        "S4 S5",
        &[
            "after TIME\ncrash S2\nwrite b=1 to S3\nwhen A log = 1 1 1 4 4 and B log = 1 1 1 4 4\ntimeout A\nwhen A is leader\nwrite c=1 to A\nwrite d=1 to A\nwhen S1 log = 1 1 1 4 4 5 5 timeout S1\nwhen S1 is leader\nwrite e=1 to S1\nwrite f=1 to S1\nwrite g=1 to S1",
            "after TIME\nisolate S2\nwrite b=1 to S3\nwhen commit = 5 on S1 S3 S4 S5 timeout A\nwhen A is leader write c=1 to A\nwhen C1 got ok write d=1 to A\nwhen S1 log = 1 1 1 4 4 5 5 timeout S1\nwhen S1 is leader write e=1 to S1\nwhen C1 got ok write f=1 to S1\nwhen C1 got ok write g=1 to S1",
            "after TIME\npartition S2 | S1 S3 A B\nwrite b=1 to S3\nwhen commit = 5 on S3 A B\ncrash S3\ntimeout A\nwhen A is leader\nwrite c=1 to A\nwrite d=1 to A\nwhen S1 log = 1 1 1 4 4 5 5 timeout S1\nwhen S1 is leader\nwrite e=1 to S1\nwrite f=1 to S1\nwrite g=1 to S1",
            "after TIME\nisolate S2\nwrite b=1 to S3\nwhen S1 log = 1 1 1 4 4 timeout S1\nwhen S1 is leader\nwrite c=1 to S1\nwrite d=1 to S1\nwhen commit = 7 on S1 A B timeout A\nwhen A is leader\nwrite e=1 to A\nwrite f=1 to A\nwrite g=1 to A\nwhen S1 last = 10@6 timeout S1",
        ],
    ),
    (
        "figure-7-c",
        "S3 S4 S5",
        &[
            "after TIME\nisolate S2\nwrite d=1 to S2\nwhen S2 log = 1 1 1 4 4 5 5 6 6 6 6 timeout S1",
            "after TIME\npartition S2 | S1 A B C\nwrite d=1 to S2\nafter 1s timeout S1",
            "after TIME\nisolate S2\nwrite d=1 to S2\nwhen S2 last = 11@6 crash S2\ntimeout S1",
            "after TIME\nisolate S2\nwrite d=1 to S2\nafter 50ms timeout A\nafter 1s timeout S1",
        ],
    ),
    (
        "figure-7-d",
        "S3 S4 S5",
        &[
            "after TIME timeout S2\nwhen S2 is leader\nisolate S2\nwrite d=1 to S2\nwrite e=1 to S2\nwhen S2 last = 12@7 timeout S1",
            "after TIME timeout S2\nwhen S2 is leader\npartition S2 | S1 A B C\nwrite d=1 to S2\nwhen S2 last = 11@7 write e=1 to S2\nwhen S2 last = 12@7\ncrash S2\ntimeout S1",
            "after TIME\ncrash A\ntimeout S2\nwhen S2 is leader\nisolate S2\nwrite d=1 to S2\nwrite e=1 to S2\nafter 1s timeout S1",
        ],
    ),
    (
        "figure-7-e",
        "S3 S4 S5",
        &[
            "after TIME\nisolate S2\nwrite c=1 to S2\nwrite d=1 to S2\nwhen S2 log = 1 1 1 4 4 4 4 timeout A\nwhen A is leader\nwrite e=1 to A\nwrite f=1 to A\nwhen S1 log = 1 1 1 4 4 5 5 timeout S1\nwhen S1 is leader\nwrite g=1 to S1\nwrite h=1 to S1\nwrite i=1 to S1",
            "after TIME\nisolate S2\nwrite c=1 to S2\nwrite d=1 to S2\nwhen S2 log = 1 1 1 4 4 4 4\ncrash S2\ntimeout A\nwhen A is leader\nwrite e=1 to A\nwrite f=1 to A\nwhen commit = 7 on S1 A\ncrash A\ntimeout S1\nwhen S1 is leader\nwrite g=1 to S1\nwrite h=1 to S1\nwrite i=1 to S1",
            "after TIME\nisolate S2\nwrite c=1 to S2\nwrite d=1 to S2\nwhen S2 log = 1 1 1 4 4 4 4 timeout A\nwhen A is leader\nwrite e=1 to A\nwrite f=1 to A\nwhen commit = 7 on S1 A B timeout B\nwhen B is leader\nwrite g=1 to B\nwrite h=1 to B\nwrite i=1 to B\nwhen S1 last = 10@6 timeout S1",
        ],
    ),
    (
        "figure-7-f",
        "S3 S4 S5",
        &[
            "after TIME\nisolate S2\nwrite a=1 to S2\nwrite b=1 to S2\nwrite c=1 to S2\nwhen S2 log = 1 1 1 2 2 2\ncrash S2\nrestart S2\nheal\nafter 10ms timeout S2\nwhen S2 is leader\nisolate S2\nwrite d=1 to S2\nwrite e=1 to S2\nwrite f=1 to S2\nwrite g=1 to S2\nwrite h=1 to S2\nwhen S2 last = 11@3 timeout S1\nwhen S1 is leader\nwrite i=1 to S1\nwrite j=1 to S1",
            "after TIME\npartition S2 | S1 A B C\nwrite a=1 to S2\nwrite b=1 to S2\nwrite c=1 to S2\nwhen S2 last = 6@2\ncrash S2\nrestart S2\ncrash A\nheal\nafter 10ms timeout S2\nwhen S2 is leader\nisolate S2\nwrite d=1 to S2\nwrite e=1 to S2\nwrite f=1 to S2\nwrite g=1 to S2\nwrite h=1 to S2\nwhen S2 last = 11@3 timeout S1\nwhen S1 is leader\nwrite i=1 to S1\nwrite j=1 to S1\nafter 100ms heal",
            "after TIME\nisolate S2\nwrite a=1 to S2\nwrite b=1 to S2\nwrite c=1 to S2\nwhen S2 last = 6@2\ncrash S2\nrestart S2\nheal\nafter 10ms timeout S2\nwhen S2 is leader\nisolate S2\nwrite d=1 to S2\nwrite e=1 to S2\nwrite f=1 to S2\nwrite g=1 to S2\nwrite h=1 to S2\nwhen S2 last = 11@3 timeout A\nwhen A is leader\nwrite i=1 to A\nwrite j=1 to A\nwhen commit = 5 on S1 A B timeout S1",
        ],
    ),
    (
        "lost-write",
        "S1 S2 S3",
        &[
            "after 2ms timeout A\nwhen A is leader\nisolate C\nwrite x=1\nwhen C1 got ok\nheal\ntimeout C",
            "after 2ms timeout A\nwhen A is leader\npartition A B | C\nwrite x=1 to A\nwhen C1 got ok\nafter 1s heal\ntimeout C\nafter 100ms timeout C",
        ],
    ),
    (
        "observed-crash",
        "S1 S2 S3 S4 S5",
        &[
            "after TIME write x=1\nwhen C1 got ok crash leader\nafter 5s isolate A",
            "after TIME write x=1\nafter 1s write y=2\nafter 2s crash leader\nafter 5s isolate A",
        ],
    ),
    (
        "one-term-two-leaders",
        "S1 S2 S3",
        &[
            "after 2ms\ntimeout A\ntimeout B",
            "after 5ms timeout A\nafter 3ms timeout B",
            "after 2ms\ntimeout A\ntimeout B\ntimeout C",
        ],
    ),
    (
        "overwritten-entry",
        "S2 S3 S4 S5",
        &[
            "after TIME\nisolate S1\nwrite x=1 to S1\nafter 1ms timeout A\nwhen A is leader\nafter 10ms heal",
            "after TIME\npartition S1 A | B C D\nwrite x=1 to S1\nafter 100ms timeout B\nwhen B is leader\nwrite y=1 to B\nafter 1s heal",
            "after TIME\nisolate S1\nwrite x=1 to S1\nafter 1ms timeout A\nafter 1s timeout B\nafter 1s timeout C\nafter 1s timeout D\nafter 1s timeout A\nafter 1s heal",
        ],
    ),
    (
        "two-leaders",
        "S1 S2 S4 S5",
        &[
            "after TIME isolate leader",
            "after TIME partition S3 A | B C D",
            "after TIME isolate S3\nafter 10ms timeout A",
        ],
    ),
];

/// Returns the solutions that a row describes.
fn solutions(places: &str, texts: &[&str]) -> Vec<String> {
    let servers: Vec<&str> = places.split(' ').collect();
    let mut all = Vec::new();
    for (text, time) in texts.iter().flat_map(|text| ["50ms", "90s"].map(|time| (text, time))) {
        for first in 0..servers.len() {
            // One order of the servers is enough for the long wait.
            let is_needed = |second: &usize| *second != first && (time == "50ms" || (first, *second) == (0, 1));
            for second in (0..servers.len()).filter(is_needed) {
                let rest = (0..servers.len()).filter(|place| ![first, second].contains(place));
                let order: Vec<&str> = [first, second].into_iter().chain(rest).map(|place| servers[place]).collect();
                let placed = |word: &str| match ["A", "B", "C", "D"].iter().position(|letter| *letter == word) {
                    Some(place) => order[place].to_owned(),
                    None => word.replace("TIME", time),
                };
                let is_border = |c: char| !c.is_alphanumeric();
                let words = text.split_inclusive(is_border).map(|word| {
                    let end = word.trim_end_matches(is_border).len();
                    placed(&word[..end]) + &word[end..]
                });
                all.push(words.collect());
            }
        }
    }
    all
}

#[test]
#[ignore = "long: hundreds of links"]
fn each_exercise_accepts_ten_different_right_solutions() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/library/scenarios/exercises");
    let files = files_in(&folder).len();
    assert_eq!(RIGHT.len(), files, "each exercise has solutions");
    let mut wrong = Vec::new();
    for (name, places, texts) in RIGHT {
        let text = fs::read_to_string(folder.join(format!("{name}.raft"))).expect("an exercise");
        let exercise = Exercise::new(parse(&text).expect("a scenario").scenario).expect("a goal");
        let mut accepted = BTreeSet::new();
        for steps in solutions(places, texts) {
            match exercise.grade_text(&format!("{text}{steps}\n")) {
                graded if graded.verdict.is_solved() => _ = accepted.insert(graded.run),
                graded => wrong.push(format!("{name}: {}\n{steps}\n", graded.verdict)),
            }
        }
        if accepted.len() < SOLUTIONS {
            wrong.push(format!("{name} has {} right solutions", accepted.len()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Runs that skip a part of their task: the exercise, the steps after its own, and words of the verdict.
const SHORTCUTS: &[(&str, &str, &str)] = &[
    ("observed-crash", "after 1ms write x=1\nwhen C1 got ok timeout follower", "no leader has crashed"),
    ("observed-crash", "after 1ms write x=1\nwhen C1 got ok crash S1\ntimeout S2", "no leader has crashed"),
    (
        "observed-crash",
        "after 1ms write x=1\nwhen C1 got ok timeout S2\nwhen no leader crash S4",
        "no leader has crashed",
    ),
    ("observed-crash", "after 1ms read x\nwhen C1 got ok crash leader", "no leader has crashed"),
    (
        "observed-crash",
        "after 1ms crash leader\nwhen leader write x=1\nwhen C1 got ok timeout S1",
        "no leader has crashed",
    ),
    (
        "observed-crash",
        "after 1ms write x=1\nwrite y=1\nwhen commit = 3 on all crash leader\nhold all append",
        "no leader has committed an entry of its own term",
    ),
    (
        "lost-write",
        "after 1ms timeout S1\nwhen S1 is leader isolate S3\nread x\nwhen C1 got ok heal\ntimeout S3",
        "no later leader lacks a write",
    ),
    (
        "lost-write",
        "after 1ms timeout S1\nwhen S1 is leader isolate S3\nwhen S1 commit = 1 heal\ntimeout S3\nafter 1s write x=1",
        "no later leader lacks a write",
    ),
    (
        "lost-write",
        "after 1ms timeout S1\nwhen S1 is leader write x=1\nwhen commit = 2 on all isolate S3\ntimeout S2\n\
         when S2 commit = 3 heal\ntimeout S3\nafter 5ms timeout S3",
        "no later leader lacks a write",
    ),
    ("overwritten-entry", "after 1ms isolate S1\nremove S5 via S1\nafter 1s heal", "no client's request"),
    ("overwritten-entry", "after 1ms write x=1 to S1\nafter 200ms snapshot S1\nafter 10ms timeout S2", "goal 2 of 2"),
    ("counted-too-early", "after 1ms partition S2 | S1 S3 S4 S5\ntimeout S5\nwhen S1 commit = 2 heal", "goal 1 of 2"),
];

#[test]
fn a_run_that_skips_a_part_of_its_task_is_no_solution() {
    let mut wrong = Vec::new();
    for (name, steps, words) in SHORTCUTS {
        let text = crate::tidy::text(&format!("core/library/scenarios/exercises/{name}.raft"));
        let exercise = Exercise::new(parse(&text).expect("a scenario").scenario).expect("a goal");
        let verdict = exercise.grade_text(&format!("{text}{steps}\n")).verdict;
        if !matches!(&verdict, Verdict::NotReached { failed: None, .. }) || !verdict.to_string().contains(words) {
            wrong.push(format!("{name}: {verdict}\n{steps}\n"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_copy_keeps_the_demands_of_its_exercise() {
    for (name, steps, words) in SHORTCUTS {
        let text = crate::tidy::text(&format!("core/library/scenarios/exercises/{name}.raft"));
        let renamed = text.replace("title Exercise", "title Homework");
        // Copies of 0.1.13 have no `with`, and keep either the title, or the seed and the steps.
        let without_demands = |text: &str| {
            let mut copy = parse(text).expect("a scenario").scenario;
            copy.goals.iter_mut().for_each(|goal| goal.demand = None);
            raft_sim::scenario::format(&copy)
        };

        for copy in [without_demands(&text), without_demands(&renamed), renamed] {
            let exercise = Exercise::new(parse(&copy).expect("a scenario").scenario).expect("a goal");
            let verdict = exercise.grade_text(&format!("{copy}{steps}\n")).verdict;
            assert!(verdict.to_string().contains(words), "{copy}{steps}\n{verdict}");
        }
    }
}

#[test]
fn a_copy_with_another_title_and_seed_still_needs_the_crash() {
    let text = crate::tidy::text("core/library/scenarios/exercises/observed-crash.raft");
    let copy = text.replace("title Exercise", "title Homework").replace("seed 8", "seed 21");
    let exercise = Exercise::new(parse(&copy).expect("a scenario").scenario).expect("a goal");
    let word =
        |action| exercise.grade_text(&format!("{copy}after 1ms write x=1\nwhen C1 got ok {action}")).verdict.word();
    assert_eq!([word("crash leader"), word("timeout follower")], ["solved", "not-reached"]);
}

/// A solution with one more client would be another run.
#[test]
fn a_write_beside_a_waiting_one_adds_a_client_only_outside_an_exercise() {
    for (goal, adds_client) in [("", true), ("goal leader", false), ("goal rule majority", false)] {
        let scenario = parse(&format!("raft 1\n{goal}\nat 0ms write x=1\n")).expect("a scenario").scenario;
        let (run, _) = Run::played(scenario.clone(), 100);
        assert_eq!(free_client(&scenario, run.world()).is_some(), adds_client, "{goal}");
    }
}

/// A rule can be written in many ways.
#[test]
fn each_rule_to_write_is_accepted_in_ten_forms() {
    let truths = [
        "PAPER",
        "(PAPER)",
        "not not (PAPER)",
        "(PAPER) and true",
        "(PAPER) or false",
        "if PAPER then true else false",
        "(PAPER) = true",
        "not ((PAPER) = false)",
        "(PAPER) and (PAPER)",
        "false or (PAPER)",
    ];
    let numbers = [
        "PAPER",
        "(PAPER)",
        "(PAPER) + 0",
        "0 + (PAPER)",
        "(PAPER) * 1",
        "(PAPER) / 1",
        "max(PAPER, 0)",
        "min(PAPER, PAPER)",
        "(PAPER) + 1 - 1",
        "if true then PAPER else 0",
    ];
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/library/scenarios/write");
    for file in files_in(&folder) {
        let text = fs::read_to_string(file).expect("an exercise");
        let scenario = parse(&text).expect("a scenario").scenario;
        let (rule, wrong) = (scenario.rules_to_write[0], scenario.rules[0].to_string());
        let exercise = Exercise::new(scenario).expect("a rule to write");
        let is_truth = matches!(rule.row().answer, raft_sim::scenario::rule::Type::Truth);
        for form in if is_truth { truths } else { numbers } {
            let right = format!("{} = {}", rule.name(), form.replace("PAPER", rule.row().paper));
            let verdict = exercise.grade_text(&text.replace(&wrong, &right)).verdict;
            assert_eq!(verdict, Verdict::RulesRight, "{right}: {verdict}");
        }
    }
}
