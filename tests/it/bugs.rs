//! Tests that the scenario of each bug violates exactly the safety property in the table, and none without the bug.

mod pairs;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use raft_sim::checks::safety::SafetyProperty;
use raft_sim::formats::share_link::{Source, View, decode, encode};
use raft_sim::scenario::rule::EditedRule;
use raft_sim::scenario::{Scenario, parse};
use raft_sim::world::broken_rules::{Bug, reference};
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

use crate::tidy::files_in;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn shipped(bug: Bug) -> Scenario {
    let file = root().join(format!("core/library/scenarios/bugs/{}.raft", bug.name()));
    let text = fs::read_to_string(&file).unwrap_or_else(|error| panic!("{}: {error}", bug.name()));
    parse(&text).unwrap_or_else(|error| panic!("{}: {error}", bug.name())).scenario
}

fn run(scenario: Scenario) -> Run {
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(scenario), &mut trace);
    assert!(run.finish(1_000_000, &mut trace), "a script that ends");
    run
}

fn broken(run: &Run) -> BTreeSet<SafetyProperty> {
    run.world().checker().violations().iter().map(|violation| violation.property()).collect()
}

#[test]
fn every_bug_breaks_exactly_the_promise_that_the_table_names() {
    let mut wrong = Vec::new();
    for bug in Bug::all() {
        let scenario = shipped(bug);
        assert_eq!(scenario.bugs, [bug], "{} switches on itself alone", bug.name());
        let run = run(scenario);
        let what: Vec<_> = run.failures().iter().map(|failure| (failure.at, &failure.what)).collect();
        if broken(&run) != BTreeSet::from_iter(bug.row().breaks) || !what.is_empty() {
            wrong.push(format!("{}: {:?}, {what:?}", bug.name(), broken(&run)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A bug that replaces a rule is one line of text. This line alone leads to the same violation at the same time.
#[test]
fn the_line_of_a_bug_has_the_same_effect() {
    let mut lines = 0;
    for bug in Bug::all() {
        let Some(line) = bug.row().as_rule() else { continue };
        lines += 1;
        let edited = EditedRule::parse(line).unwrap_or_else(|error| panic!("{line}: {error}"));
        assert_eq!(edited.to_string(), line, "the canonical text");
        let with_bug = run(shipped(bug));
        let with_rule = run(Scenario { bugs: Vec::new(), rules: vec![edited], ..shipped(bug) });
        let [bug_checker, rule_checker] = [&with_bug, &with_rule].map(|run| run.world().checker());
        assert_eq!(bug_checker.violations(), rule_checker.violations(), "{line}");
        assert_eq!(with_bug.world().events(), with_rule.world().events(), "{line}");
        assert!(with_rule.failures().is_empty(), "{line}: {:?}", with_rule.failures());
    }
    assert_eq!(lines, 36, "the other bugs are mistakes of the host");
}

/// A bug that breaks a lemma is detected there, before a safety property is violated.
#[test]
fn what_the_promises_rest_on_gives_way_first() {
    #[track_caller]
    fn check(name: &str, lapses: &[&str]) {
        let run = run(shipped(Bug::find(name).expect("a bug of that name")));
        let checker = run.world().checker();
        let names: BTreeSet<_> = checker.broken_lemmas().iter().map(|slip| slip.what.name()).collect();
        assert_eq!(names, BTreeSet::from_iter(lapses.iter().copied()), "{name}: {:?}", checker.broken_lemmas());
        let first = checker.broken_lemmas().iter().map(|slip| slip.at).min();
        assert!(first <= checker.violations().first().map(|violation| violation.at), "{name}");
    }
    check("double-vote", &["voted-twice"]);
    check("vote-reset-same-term", &["voted-twice"]);
    check("vote-not-persisted", &["voted-twice"]);
    check("send-before-fsync", &["voted-twice"]);
    check("term-not-persisted", &["voted-twice"]);
    check("direct-config-jump", &["majorities-apart"]);
}

#[test]
fn without_its_bug_the_same_scenario_breaks_nothing() {
    for bug in Bug::all() {
        let run = run(Scenario { bugs: Vec::new(), ..shipped(bug) });
        assert_eq!(broken(&run), BTreeSet::new(), "{}", bug.name());
        assert_eq!(run.world().checker().broken_lemmas(), [], "{}", bug.name());
        let (done, all) = (run.steps_done(), run.scenario().steps.len());
        assert!(!run.is_halted(), "{} stops at step {done} of {all}: {:?}", bug.name(), run.failures());
        assert!(!run.failures().is_empty(), "{}: it expects what the bug does", bug.name());
    }
}

#[test]
#[ignore = "long: a link for each bug"]
fn a_link_carries_the_bug_and_its_digest_knows_it() {
    for bug in Bug::all() {
        let scenario = shipped(bug);
        let link = decode(&encode(&scenario, &View::default())).expect("a link that opens");
        let Source::Scenario(again, _) = link.source else { panic!("{} has no scenario", bug.name()) };
        assert_eq!(again.bugs, [bug]);
        let start = |scenario: Scenario| Run::new(Arc::new(scenario), &mut Trace::silent()).world().digest();
        assert_ne!(start(*again), start(Scenario { bugs: Vec::new(), ..scenario }), "{}", bug.name());
    }
}

#[test]
fn no_scenario_is_without_its_bug() {
    for file in files_in("core/library/scenarios/bugs") {
        let name = file.file_name().expect("a name").to_string_lossy();
        let bug = name.strip_suffix(".raft").and_then(Bug::find);
        assert!(bug.is_some(), "{name} is no bug of the table");
    }
}

/// `UPDATE=1` rewrites the table.
#[test]
fn the_table_in_the_docs_is_the_one_in_the_code() {
    let file = root().join("docs/injectable-bugs.md");
    let page = fs::read_to_string(&file).expect("docs/injectable-bugs.md");
    let (start, end) = ("<!-- table: bugs -->\n", "<!-- end -->");
    let (before, rest) = page.split_once(start).expect("where the table starts");
    let (_, after) = rest.split_once(end).expect("where it ends");
    let right = format!("{before}{start}{}{end}{after}", reference());
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&file, right).expect("docs/injectable-bugs.md");
    } else {
        assert!(page == right, "docs/injectable-bugs.md is behind; UPDATE=1 rewrites its table");
    }
}

/// The game presents this column as "real systems", so it has only sources that a reader can open.
#[test]
fn each_system_that_had_a_bug_is_cited_with_an_issue_or_a_commit() {
    for source in Bug::all().flat_map(|bug| bug.row().seen.split_terminator(", ")) {
        let (repository, id) = source.split_once(['#', '@']).expect(source);
        assert!(!repository.contains(' ') && u64::from_str_radix(id, 16).is_ok(), "{source}");
    }
}
