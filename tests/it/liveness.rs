//! The warning that a cluster does not get on: it comes where Raft would go on and does not, and never where
//! something is in the way.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use raft_core::Time;
use raft_sim::explain::narration::stalls;
use raft_sim::scenario::{self, Action, Scenario, parse};
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::event_log::Trace;
use raft_sim::world::node_host::Server;
use raft_sim::world::run::Run;

/// Returns the stalls of a run, each once, in order.
fn warnings(scenario: Scenario, until: Option<Time>) -> Vec<&'static str> {
    let (mut trace, mut all) = (Trace::silent(), Vec::new());
    let mut run = Run::new(Arc::new(scenario), &mut trace);
    while until.map_or(!run.is_over(), |until| run.world().now() < until) && run.step(&mut trace) {
        if let Some(warning) = run.world().stall()
            && !all.contains(&warning.what.name())
        {
            all.push(warning.what.name());
        }
    }
    all
}

fn shipped(file: &Path) -> Scenario {
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    parse(&text).unwrap_or_else(|error| panic!("{}: {error}", file.display())).scenario
}

fn folder(name: &str) -> Vec<(String, Scenario)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/library/scenarios").join(name);
    let mut files: Vec<_> =
        fs::read_dir(folder).expect("the folder").map(|file| file.expect("a file").path()).collect();
    files.retain(|file| file.extension().is_some_and(|end| end == "raft"));
    files.sort();
    let name = |file: &Path| file.file_stem().expect("a name").to_string_lossy().into_owned();
    files.iter().map(|file| (name(file), shipped(file))).collect()
}

/// The bugs that stall a cluster for a long time, each with its warning. The other bugs without a violation are
/// different: one needs a disconnected server, some only cost a term, and some need manual message delivery.
const WARNED: [(&str, &str); 5] = [
    ("no-noop", "no-commit"),
    ("prevote-reject-term-ignored", "no-leader"),
    ("snapshot-keeps-conflict", "left-behind"),
    ("stale-leader-ignored", "left-behind"),
    ("timer-reset-without-vote", "no-leader"),
];

#[test]
fn a_bug_that_stops_a_cluster_is_warned_of_and_nothing_without_it() {
    let of = |name: &str| WARNED.iter().filter(|(bug, _)| *bug == name).map(|(_, what)| *what).collect::<Vec<_>>();
    for (name, scenario) in folder("bugs") {
        let breaks = Bug::find(&name).expect("a bug").row().breaks;
        assert!(of(&name).is_empty() || breaks.is_none(), "{name} breaks no promise");
        assert_eq!(warnings(Scenario { bugs: Vec::new(), ..scenario.clone() }, None), [""; 0], "{name}, switched off");
        assert_eq!(warnings(scenario, None), of(&name), "{name}");
    }
}

#[test]
fn no_scenario_of_correct_raft_is_warned_of() {
    for (name, scenario) in folder("").into_iter().filter(|(_, scenario)| scenario.bugs.is_empty()) {
        assert_eq!(warnings(scenario, None), [""; 0], "{name}");
    }
}

#[track_caller]
fn check(text: &str, expected: &str) {
    let scenario = parse(&format!("raft 1\n{text}")).expect("a scenario").scenario;
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(scenario), &mut trace);
    run.advance(Time::seconds(20), 1_000_000, &mut trace);
    let found = run.world().stall().map(|warning| stalls::warning(&warning, run.world().now()));
    assert_eq!(found.unwrap_or_default(), expected, "{text}");
}

#[test]
fn it_takes_a_majority_that_can_talk_in_a_long_calm() {
    // What is asked and answered takes longer than anybody waits (§5.6).
    let slow = "servers 3\nset latency 400ms\n";
    let nobody = |time: &str, who: &str| format!("No leader for {time}, although {who} are up and connected.");
    check(slow, &nobody("20 s", "S1, S2 and S3"));
    check(&format!("{slow}at 10s crash S3"), &nobody("10 s", "S1 and S2"));
    check(&format!("{slow}at 10s partition S1 S2 | S3"), &nobody("10 s", "S1 and S2"));
    check(&format!("{slow}at 10s write x=1"), &nobody("20 s", "S1, S2 and S3"));
    // Something is in the way, or was a moment ago.
    check(&format!("{slow}at 10s crash S3\ncrash S2"), "");
    check(&format!("{slow}at 10s pause S3\ncrash S2"), "");
    check(&format!("{slow}at 10s partition S1 | S2 | S3"), "");
    check(&format!("{slow}at 10s cut S1->S2\ncut S2->S3\ncut S3->S1"), "");
    check(&format!("{slow}set loss 1%"), "");
    check(&format!("{slow}at 10s hold S1->S2"), "");
    check(&format!("{slow}at 18s crash S3"), "");
    check("servers 3", "");
}

/// A line of settings in `text` takes effect at the start.
fn run_for(text: &str, seconds: u64) -> Run {
    let scenario = parse(&format!("raft 1\n{text}")).expect("a scenario").scenario;
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(scenario), &mut trace);
    run.advance(Time::seconds(seconds), 10_000_000, &mut trace);
    run
}

#[test]
fn a_leader_that_commits_between_its_long_disk_writes_is_not_missing() {
    let trial = include_str!("../../core/library/trials/group-commit.raft");
    let run = run_for(&format!("{}at 1s set fsync 200ms\n", trial.trim_start_matches("raft 1\n")), 7);
    assert!(run.world().committed().0 > 6_000, "{}", run.world().committed());
    assert!(run.world().metrics().longest_leaderless(run.world().now()) > Time::seconds(5), "its disk blocks it");
    assert_eq!(run.world().stall(), None);
    // If a write never ends, the warning is about the commit.
    check(
        "servers 3\nset disk-blocks on\nat 0ms timeout S1\nat 1s set fsync 60s\nwrite x=1 to S1",
        "S1 has not committed entry 2 for 18.9 s, although S1, S2 and S3 are up and connected.",
    );
}

#[test]
fn settings_without_a_stable_leader_are_named_with_their_cause_and_a_better_value() {
    for (settings, cause) in [
        ("set election-timeout 1s", "same election timeout (1s)"),
        ("servers 5\nset election-timeout 200ms\nset latency 1ms..5ms", "same election timeout (200ms)"),
        ("set heartbeat 1s", "a heartbeat only every 1s"),
        ("set heartbeat 300ms", "a heartbeat only every 300ms"),
        ("set latency 400ms", "A message takes 400ms or longer"),
        ("set latency 200ms..300ms", "A message takes 200ms or longer"),
    ] {
        let mut text = format!("{settings}\n");
        let found = run_for(&text, 10).world().unstable().map(|cause| stalls::unstable(&cause)).expect(settings);
        assert!(found.contains(cause), "{settings}: {found}");
        // What it proposes helps, if need be with what is proposed next.
        for _ in 0..3 {
            let run = run_for(&text, 10);
            let Some(cause) = run.world().unstable() else { break };
            let says = stalls::unstable(&cause).to_string();
            let better = says.rsplit(": ").next().and_then(|line| line.strip_suffix('.')).expect("a proposal");
            text.push_str(&format!("{better}\n"));
        }
        let term = |seconds| {
            let run = run_for(&text, seconds);
            run.world().leader().and_then(|id| run.world().server(id)).map(Server::term)
        };
        assert!(term(60).is_some() && term(60) == term(120), "{text}");
    }
}

#[test]
fn settings_are_not_blamed_for_what_they_do_not_cause() {
    for text in [
        "",
        "set election-timeout 1s..2s\nset heartbeat 500ms",
        // A server is chosen, and nothing happens to it.
        "set election-timeout 1s\nat 0ms timeout S1",
        // A majority can elect one another.
        "servers 5\nset latency 400ms on S1-S5",
        "set latency 400ms\nset network manual",
        "servers 1\nset election-timeout 1s",
        "set heartbeat 200ms\nset load 100/s",
        "at 1s crash S1\ncrash S2",
    ] {
        assert_eq!(run_for(text, 10).world().unstable(), None, "{text}");
    }
    // A scenario that sets long timeouts to decide by itself who leads is over before they matter.
    assert_eq!(run_for("set election-timeout 10s\nset heartbeat 10s", 9).world().unstable(), None);
}

/// The lesson says when the old servers can be switched off. Whoever does so, and then loses the leader with its
/// messages, still has a cluster.
#[test]
fn removed_servers_can_go_at_the_moment_that_the_lesson_names() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/library/scenarios/joint-consensus.raft");
    let mut scenario = shipped(&file);
    let says = |action: &Action| matches!(action, Action::Note(text) if text.contains("switch off S2 and S3"));
    let step = scenario.steps.iter().position(|step| step.actions.iter().any(says)).expect("the lesson says when");
    scenario.steps.truncate(step + 1);
    scenario.steps[step].actions.retain(|action| !matches!(action, Action::Crash(_)));
    let text =
        format!("{}isolate S1\ncrash S1\ncrash S2\ncrash S3\nwhen leader within 10s\n", scenario::format(&scenario));
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(parse(&text).expect("a scenario").scenario), &mut trace);
    assert!(run.finish(100_000, &mut trace));
    assert_eq!(run.failures(), &[]);
}
