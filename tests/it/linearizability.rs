//! The checks of the clients' answers, on whole runs.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::Time;
use raft_sim::checks::linearizability::{Asked, Verdict};
use raft_sim::checks::safety::SafetyProperty;
use raft_sim::explore::Chance;
use raft_sim::scenario::parse;
use raft_sim::world::client::{self, Call};
use raft_sim::world::event_log::Trace;
use raft_sim::world::kv_store::{Operation, Outcome};
use raft_sim::world::run::Run;

fn played(lines: &str) -> Run {
    let scenario = parse(&format!("raft 1\nservers 3\nclients 8\n{lines}\n")).expect(lines).scenario;
    let mut run = Run::new(Arc::new(scenario), &mut Trace::silent());
    assert!(run.finish(1_000_000, &mut Trace::silent()) && run.failures().is_empty(), "{lines}: {:?}", run.failures());
    run
}

fn violated(lines: &str) -> Vec<SafetyProperty> {
    played(lines).unexpected_violations().iter().map(|violation| violation.property).collect()
}

#[test]
fn a_retried_read_must_be_as_fresh_as_a_new_one() {
    let lines = "set reads index\nat 0ms timeout S1\nat 200ms write x=1\nat 400ms read x from S1\nat 500ms isolate S1\n\
                 at 1500ms write x=2 to leader by C2\nat 1700ms retry C1\nat 2s mark end";
    assert_eq!(violated(lines), []);
    let both = [SafetyProperty::ReadFreshness, SafetyProperty::Linearizability];
    assert_eq!(violated(&format!("bug read-without-quorum\n{lines}")), both);
}

#[test]
fn a_refused_write_makes_no_read_stale() {
    let lines = "set reads local\nat 0ms timeout S1\nat 200ms write x=1\nat 400ms isolate S3\ncas x 5 6\n\
                 at 500ms read x from S3\nat 600ms expect C1 got 1";
    assert_eq!(violated(lines), []);
    assert!(violated(&lines.replace("cas x 5", "cas x 1")).contains(&SafetyProperty::ReadFreshness));
}

#[test]
fn a_read_of_the_load_stays_right_after_snapshots() {
    let reads = "after 100ms read load\n".repeat(8);
    let run = played(&format!("set load 500/s\nset snapshot-every 20\nat 0ms timeout S1\n{reads}after 1s mark end"));
    assert!(matches!(run.world().linearize(), Verdict::Linearizable(_)), "{}", run.world().linearize());
}

#[test]
fn a_committed_command_of_a_start_line_counts_as_answered() {
    let lines = |commit| {
        format!(
            "set reads local\nstart S1 log 1:x=1 1:x=2 commit {commit}\nstart S2 log 1:x=1 1:x=2 commit 1\n\
             start S3 log 1:x=1 commit 1\nat 0ms isolate S3\nread x from S3\nat 100ms expect C1 got 1"
        )
    };
    assert_eq!(violated(&lines(2)), [SafetyProperty::Linearizability]);
    assert_eq!(violated(&lines(1)), []);
}

/// Returns a short run with a few requests for one key. Local reads and a cut-off server break some of them.
fn small_run(seed: u64) -> String {
    let mut chance = Chance::new(seed);
    let mut lines = vec![format!("seed {seed}\nset reads {}", chance.pick(&["log", "index", "local", "local"]))];
    if chance.once_in(2) {
        lines.extend((1..=3).map(|server| format!("start S{server} term 1 log 1:x=1 commit 1")));
    }
    if chance.once_in(2) {
        lines.push("set snapshot-every 1\nset snapshot-margin 0".into());
    }
    lines.push("at 0ms timeout S1\nat 100ms mark ready".into());

    let (cut_at, cut_server) = (chance.below(9), 1 + chance.below(3));
    for client in 1..=7 {
        lines.push(format!("after {}ms", 1 + chance.below(250)));
        if client == cut_at {
            lines.push(format!("isolate S{cut_server}"));
        }

        let value = 1 + chance.below(3);
        lines.push(match chance.below(7) {
            0 => format!("write x={value} by C{client}"),
            1 => format!("write x={value} to S1 by C{client}"),
            2 => format!("cas x {value} 2 by C{client}"),
            3 => format!("append x {value} by C{client}"),
            _ => format!("read x from S{value} by C{client}"),
        });
        if chance.once_in(4) {
            lines.push(format!("retry C{}", 1 + chance.below(client)));
        }
    }
    lines.push("after 100ms mark end".into());
    lines.join("\n")
}

/// An operation that takes effect between two times, or at any later time or never if it has no answer.
struct Request {
    operation: Operation,
    from: Time,
    answer: Option<(Time, Outcome)>,
}

fn answer_to(call: &Call) -> Option<(Time, Outcome)> {
    match call.result.clone()? {
        (at, client::Verdict::Ok(outcome)) => Some((at, outcome)),
        _ => None,
    }
}

/// Collects the requests from the scenario and the clients, without `World::history`. Each client has one operation.
fn requests(run: &Run) -> Vec<Request> {
    let given = run.scenario().starts.first().and_then(|start| start.log[0].1.clone());
    let answer = Some((Time::ZERO, Outcome::Done));
    let mut all = Vec::from_iter(given.map(|operation| Request { operation, from: Time::ZERO, answer }));

    let reads_use_log = run.world().settings().all().reads == raft_sim::scenario::Reads::Log;
    for client in run.world().clients() {
        let calls = Vec::from_iter(client.history());
        // A session makes one request of all calls that go through the log.
        for calls in calls.chunk_by(|call, _| reads_use_log || !call.operation.is_read()) {
            let answer = calls.iter().find_map(|call| answer_to(call));
            if !calls.iter().all(|call| matches!(call.result, Some((_, client::Verdict::Failed)))) {
                all.push(Request { operation: calls[0].operation.clone(), from: calls[0].invoked, answer });
            }
        }
    }
    all
}

/// Tries every order of the requests.
fn has_order(left: &[&Request], value: Option<Arc<str>>) -> bool {
    let can_come_first = |(index, first): (usize, &&Request)| {
        let (value, outcome) = first.operation.on(value.as_ref());
        let is_right = first.answer.as_ref().is_none_or(|(_, answer)| *answer == outcome);
        let must_wait = left.iter().any(|other| other.answer.as_ref().is_some_and(|(at, _)| *at < first.from));
        is_right && !must_wait && has_order(&[&left[..index], &left[index + 1..]].concat(), value)
    };
    left.iter().all(|request| request.answer.is_none()) || left.iter().enumerate().any(can_come_first)
}

/// Checks that the last answer of a counterexample is the first one of the whole history that no order explains.
fn check_blame(history: &[Asked], conflict: &[Asked], lines: &str) {
    let blamed = conflict.iter().filter_map(|asked| Some(asked.told.as_ref()?.0)).max().expect("an answer");
    let has_order_before = |history: &[Asked], end: Time| {
        let request = |asked: &Asked| {
            let answer = asked.told.clone().filter(|(at, _)| *at < end);
            Request { operation: asked.operation.clone(), from: asked.invoked, answer }
        };
        has_order(&Vec::from_iter(&Vec::from_iter(history.iter().map(request))), None)
    };
    for requests in [history, conflict] {
        assert!(has_order_before(requests, blamed) && !has_order_before(requests, blamed + Time(1)), "{lines}");
    }
}

#[test]
fn a_counterexample_keeps_a_write_without_an_answer_that_a_right_read_has_seen() {
    let lines = "set reads local\nat 0ms timeout S1\nat 100ms isolate S2\nhold S1->C3 all\nwrite x=7 to S1 by C3\n\
                 at 200ms read x from S3\nat 300ms read x from S2\nat 400ms mark end";
    let run = played(lines);
    let Verdict::Broken(conflict) = run.world().linearize() else { panic!("the second read is stale") };
    check_blame(&run.world().history(), &conflict, lines);
    assert_eq!(conflict.len(), 3);
}

#[test]
fn the_check_of_a_run_agrees_with_trying_every_order() {
    let mut seen = BTreeSet::new();
    let mut has_compacted_first_value = false;
    for seed in 0..effort::runs(3_000).max(300) {
        let lines = small_run(seed);
        let run = played(&lines);
        let world = run.world();
        let is_linearizable = has_order(&Vec::from_iter(&requests(&run)), None);
        match world.linearize() {
            Verdict::Linearizable(_) if is_linearizable => {}
            Verdict::Broken(conflict) if !is_linearizable => check_blame(&world.history(), &conflict, &lines),
            verdict => panic!("{verdict}\n{lines}"),
        }

        let calls = || world.clients().iter().flat_map(|client| client.history());
        let is_compacted = world.servers().iter().all(|server| server.log().base().index.0 > 1);
        has_compacted_first_value |= is_compacted && lines.contains("start");
        let features = [
            ("first value", lines.contains("start")),
            ("snapshots", world.servers().iter().any(|server| server.log().base().index.0 > 1)),
            ("retry", world.clients().iter().any(|client| client.history().count() > 1)),
            ("refused cas", calls().any(|call| matches!(answer_to(call), Some((_, Outcome::Mismatch(_)))))),
            ("unanswered write", calls().any(|call| !call.operation.is_read() && answer_to(call).is_none())),
        ];
        seen.extend(features.into_iter().filter(|(_, occurs)| *occurs).map(|(name, _)| (name, is_linearizable)));
    }
    assert!(has_compacted_first_value);
    assert_eq!(seen.len(), 10, "each feature occurs in a correct and in a broken history: {seen:?}");
}
