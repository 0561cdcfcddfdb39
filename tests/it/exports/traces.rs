//! An exported trace has each server's changes in their order, and gets the verdict of its run.

use std::sync::Arc;

use raft_core::{Index, Position, ServerId, Term};
use raft_library::{scenarios, stories};
use raft_sim::checks::safety::Violation;
use raft_sim::formats::foreign_traces;
use raft_sim::scenario::parse;
use raft_sim::world::run::Run;

use super::stories::{MAX_EVENTS, State, Story};
use super::{Faults, between};

pub fn check(story: &Story, faults: &mut Faults) {
    let trace = foreign_traces::write(story.scenario.clone(), None, MAX_EVENTS).text;
    let mut fault = |kind: &str, example: String| faults.add(kind, story.example(&example));

    for (id, states) in &story.states {
        let mut replayed = replay(&trace, *id).into_iter();
        if let Some(state) = states.iter().find(|state| !replayed.any(|other| other == **state)) {
            let has_joined = !story.scenario.servers.contains(id);
            let kind = if has_joined { "a trace lacks a state of an added server" } else { "a trace lacks a state" };
            fault(kind, format!("{id}: {state:?}"));
        }
    }

    let found = violations(&trace);
    if (story.has_two_leaders || story.has_two_commits) && found.is_empty() {
        fault("the trace of an unsafe run is ok", String::new());
    }
    if story.is_correct && !found.is_empty() {
        fault("the trace of a correct run has a violation", format!("{found:?}"));
    }

    // Other programs seldom write `one-cluster`.
    let unmarked: String = trace.split_inclusive('\n').filter(|line| !line.contains("one-cluster")).collect();
    if story.is_correct && !violations(&unmarked).is_empty() {
        fault("the trace of a correct run has a violation without `one-cluster`", String::new());
    }
}

/// Returns the findings for which `raftlab trace` fails. It checks nothing if no server ever votes.
fn violations(trace: &str) -> Vec<String> {
    match foreign_traces::check(trace, None) {
        Ok(report) => report.findings.into_iter().map(|finding| finding.text).collect(),
        Err(error) if error.what.starts_with("nothing was checked") => Vec::new(),
        Err(error) => panic!("{error}\n{trace}"),
    }
}

/// Returns the state of a server at first, and after each of its lines, as docs/formats.md describes them.
fn replay(trace: &str, id: ServerId) -> Vec<State> {
    let mut state = State { is_up: true, ..State::default() };
    let mut log = vec![Position::default()];
    let mut states = vec![state];

    for line in trace.lines().filter(|line| line.contains(&format!("\"server\":\"{id}\""))) {
        let number = |name: &str| {
            let value = line.split_once(&format!("\"{name}\":")).unwrap().1;
            value.split([',', '}']).next().unwrap().parse::<u64>().unwrap()
        };
        let position = || Position { term: Term(number("term")), index: Index(number("index")) };

        match between(line, "\"event\":\"", "\"").unwrap() {
            event @ ("crash" | "restart") => {
                state = State { is_up: event == "restart", ..State::default() };
            }
            event @ ("term" | "follower" | "leader") => {
                let term = Term(number("term"));
                let vote = if term == state.term { state.vote } else { None };
                state = State { term, vote, leads: event == "leader", ..state };
            }
            "vote" | "unsaved-vote" => {
                state.vote = Some(ServerId(between(line, "\"for\":\"S", "\"").unwrap().parse().unwrap()))
            }
            "commit" => state.commit = Index(number("index")),
            "truncate" => log.retain(|entry| entry.index.0 < number("index")),
            "snapshot" if log.contains(&position()) => {}
            "snapshot" | "older-snapshot" => log = vec![position()],
            "append" => {
                log.retain(|entry| entry.index.0 < number("index"));
                log.push(position());
            }
            "one-cluster" => {}
            event => panic!("unknown event {event}"),
        }

        state.last = log.last().copied().unwrap_or_default();
        states.push(if state.is_up { state } else { State::default() });
    }
    states
}

#[test]
fn two_leaders_after_a_restart_are_a_violation_without_one_cluster() {
    for name in ["term-not-persisted", "vote-not-persisted", "lost-vote"] {
        let scenario = parse(scenarios::find(name).expect(name).text).unwrap().scenario;
        let trace = foreign_traces::write(Arc::new(scenario), None, 1_000_000).text;
        let unmarked: String = trace.split_inclusive('\n').filter(|line| !line.contains("one-cluster")).collect();

        let found = violations(&unmarked);
        assert!(found.iter().any(|text| text.contains("both lead")), "{name}: {found:?}");
        assert_eq!(found, violations(&trace), "{name}");
    }
}

#[test]
fn the_trace_of_a_library_story_has_a_violation_if_and_only_if_its_run_breaks_figure_3() {
    // A trace has no clients.
    let is_about_clients =
        |violation: &Violation| ["exactly-once", "read-freshness"].contains(&violation.property().name());

    let mut wrong = Vec::new();
    for story in stories::all() {
        let scenario = parse(scenarios::find(story.name).unwrap().text).unwrap().scenario;
        let (run, _) = Run::played(scenario.clone(), 1_000_000);
        // A trace has no state machines either, so it also reports two snapshots that end at one index in different
        // terms. The checker looks at what the servers apply, which can still be the same.
        let ends = || run.world().servers().iter().map(|server| server.log().base());
        let has_two_snapshots = ends().any(|one| ends().any(|other| one.index == other.index && one != other));
        let is_unsafe = has_two_snapshots || !run.world().checker().violations().iter().all(is_about_clients);

        let found = violations(&foreign_traces::write(Arc::new(scenario), None, 1_000_000).text);
        if found.is_empty() == is_unsafe {
            wrong.push(format!("{}: {found:?}", story.name));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
