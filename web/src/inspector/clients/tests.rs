//! Tests with small runs whose answers to clients are known.

use super::*;
use crate::drawing::spacetime::Frame;
use crate::inspector::text::line;
use crate::state::playback::Playback;
use raft_core::ServerId;
use raft_sim_engine::checks::linearizability::{Check, Verdict};
use raft_sim_engine::world::World;
use raft_sim_explain::inspect::stale_reads;
use raft_sim_scenario::parse;

fn at(text: &str, at: u64) -> Playback {
    let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
    while !playback.seek(Time::millis(at)) {}
    playback
}

fn proof(world: &World) -> Proof {
    let mut check = Check::new(world.history(), MAX_WORK);
    let verdict = loop {
        if let Some(verdict) = check.go(WORK_PER_PIECE) {
            break verdict;
        }
    };
    prove(&check, &verdict, world.now())
}

const SCENARIO: &str = "raft 1\nservers 3\nclients 2\nset latency 10ms\nset client-timeout 100ms\nat 0ms timeout S1\n\
    at 100ms write x=1\nat 200ms isolate S1\nat 250ms write x=2 to S1\n";

#[test]
fn a_history_has_operations_attempts_and_results() {
    let playback = at(SCENARIO, 800);
    let (requests, earlier) = history(&playback.world().clients()[0], &[]);
    let short: Vec<_> =
        requests.iter().map(|request| (request.operation.as_str(), request.end, request.response.clone())).collect();
    assert_eq!(short[0], ("x=1", End::Ok, Some(Outcome::Done)));
    assert_eq!((short[1].0, short[1].2.clone(), earlier), ("x=2", None, 0));
    assert_eq!((requests[0].from, requests[0].tries, requests[1].serial), (Time::millis(100), 1, 2));
}

#[test]
fn a_client_does_not_know_that_its_lock_expired() {
    let text = "raft 1\nservers 3\nclients 2\nset latency 10ms\nat 0ms timeout S1\nat 100ms lock job ttl 200ms by C1\n";
    let state = |ms: u64| {
        let playback = at(text, ms);
        let world = playback.world();
        let lost: Vec<bool> = locks(&world.clients()[0], world).iter().map(|lock| lock.lost).collect();
        (lost, lock_key(world).to_string())
    };
    assert_eq!(state(50), (vec![], "lock".into()));
    assert_eq!(state(250), (vec![false], "job".into()));
    assert_eq!(state(600), (vec![true], "job".into()));
}

#[test]
fn writes_are_pending_until_they_are_applied() {
    let stages = |ms: u64, id: u32| {
        let playback = at(SCENARIO, ms);
        let server = playback.world().server(ServerId(id)).expect("there").clone();
        let all = contents(&server).expect("it runs");
        (all.values, all.pending.into_iter().map(|one| (one.operation, one.stage)).collect::<Vec<_>>())
    };
    assert_eq!(stages(115, 1), (vec![], vec![("x=1".into(), Stage::Stored)]));
    assert_eq!(stages(190, 1), (vec!["x=1".into()], vec![]));
    // S1 is isolated now: the write stays pending there, and no other server has it.
    assert_eq!(stages(300, 1), (vec!["x=1".into()], vec![("x=2".into(), Stage::Stored)]));
    assert_eq!(stages(300, 2).1, []);
}

#[test]
fn each_operation_takes_effect_between_request_and_answer() {
    let playback = at(SCENARIO, 800);
    let proof = proof(playback.world());
    assert_eq!((proof.answer, proof.operation_count), (Answer::Yes, 2));
    // The request, AppendEntries and its reply take 10 ms each, and the answer 10 ms more.
    let (answered_at, _) = proof.steps[0].response.clone().expect("x=1 is saved");
    let committed_at = answered_at.since(Time::millis(10));
    assert!(committed_at >= Time::millis(130));
    assert_eq!(proof.steps[0].placement, Placement::At(committed_at));
    assert_eq!(proof.steps[1].placement, Placement::Never, "x=2 was never told of");
    assert_eq!(proof.effect_times, [(ClientId(1), committed_at)]);
}

/// Returns each operation of a proof, with the time at which it takes effect.
fn effects(text: &str, millis: u64) -> Vec<(String, Option<Time>)> {
    let playback = at(&format!("raft 1\nservers 3\nclients 2\nset latency 10ms\n{text}\n"), millis);
    proof(playback.world()).steps.iter().map(|step| (step.operation.clone(), step.at())).collect()
}

#[test]
fn writes_that_nobody_reads_have_the_order_of_the_log() {
    // The first request reaches the leader last.
    let text = "at 0ms timeout S1\nat 100ms hold C1->S1 all\nwrite x=1 to S1 by C1\nat 110ms write x=2 to S1 by C2\n\
                at 200ms release C1->S1 all";
    let [(first, _), (second, second_at)] = &effects(text, 400)[..] else { panic!("two writes") };
    assert_eq!([first, second], ["x=2", "x=1"]);
    assert!(*second_at > Some(Time::millis(200)));
}

#[test]
fn a_committed_write_takes_effect_although_its_client_never_hears_of_it() {
    let text = "at 0ms timeout S1\nat 100ms hold S1->C1 all\nwrite x=1 to S1 by C1";
    assert!(effects(text, 200)[0].1 >= Some(Time::millis(130)));
    assert_eq!(effects(text, 115)[0].1, None);
}

#[test]
fn an_entry_of_the_initial_logs_takes_effect_when_it_is_committed() {
    let text = "start S1 term 2 log 2:x=2\nstart S2 term 1 log 1:x=1\nat 50ms timeout S1";
    let [(write, at)] = &effects(text, 200)[..] else { panic!("x=1 is overwritten") };
    assert!(write == "x=2" && *at > Some(Time::millis(50)));
}

#[test]
fn the_moments_of_every_shipped_run_are_in_order() {
    for shipped in crate::state::scenarios::SHIPPED {
        let playback = at(shipped.text, 4_000);
        let history = playback.world().history();
        let proof = proof(playback.world());
        let whole = matches!(playback.world().linearize(), Verdict::Linearizable(_));
        assert_eq!(proof.answer == Answer::Yes, whole, "{}", shipped.name);
        let moments: Vec<Time> = proof.steps.iter().filter_map(Step::at).collect();
        assert!(moments.is_sorted(), "{}", shipped.name);
        for step in &proof.steps {
            if let (Placement::At(at), Some((response, _))) = (step.placement, &step.response) {
                assert!(step.from <= at && at <= *response, "{}: {step:?}", shipped.name);
            }
        }
        assert!(proof.steps.len() <= history.len());
    }
}

#[test]
fn the_writes_of_a_proof_are_the_applied_entries_with_the_times_of_their_commits() {
    for seed in 1..=12 {
        let text = format!(
            "raft 1\nclients 3\nseed {seed}\nwhen leader within 2s\nat 600ms partition S1 S2 | S3 S4 S5\n\
             write x=1 by C1\nat 620ms write y=2 by C2\nread x by C3\nat 700ms write z=3 by C2\n\
             at 2s heal\nread x by C3\nread y by C1\nat 4s mark end\n"
        );
        let mut playback = at(&text, 600);

        // The expected list comes from watching the servers' stores.
        let mut applied: Vec<(String, Option<Time>)> = Vec::new();
        while playback.world().now() < Time::seconds(4) && playback.step(1) > 0 {
            let world = playback.world();
            for (key, value) in world.servers().iter().filter_map(|server| server.store()).flat_map(|it| it.iter()) {
                let write = format!("{key}={value}");
                if applied.iter().all(|(known, _)| *known != write) {
                    applied.push((write, Some(world.now())));
                }
            }
        }

        let steps = proof(playback.world()).steps;
        let shown = steps.iter().filter(|step| step.at().is_some() && !step.operation.starts_with("read"));
        let mut shown: Vec<_> = shown.map(|step| (step.operation.clone(), step.at())).collect();
        shown.sort();
        applied.sort();
        assert_eq!(shown, applied, "seed {seed}");
        assert_eq!(applied.len(), 3, "seed {seed}");
    }
}

#[test]
fn the_conflicting_operation_is_named_with_its_possible_answers() {
    let stale =
        crate::state::scenarios::BROKEN.iter().find(|one| one.name.contains("read-without-quorum")).expect("shipped");
    let playback = at(stale.text, 10_000);
    let proof = proof(playback.world());
    assert_eq!(proof.answer, Answer::No);
    let conflict: Vec<&Step> = proof.steps.iter().filter(|step| step.placement == Placement::Impossible).collect();
    assert_eq!(conflict.len(), 1);
    assert!(conflict[0].operation.starts_with("read x"), "{conflict:?}");
    assert_eq!(proof.valid_answers.len(), 1, "{:?}", proof.valid_answers);
    assert!(proof.effect_times.is_empty());
}

#[test]
fn the_correct_response_is_the_value_that_an_earlier_read_has_seen() {
    for start in ["", "start S1 log 1:x=1 commit 1\nstart S2 log 1:x=1 commit 1\n"] {
        let text = format!(
            "raft 1\nservers 3\nclients 2\nset reads local\n{start}at 0ms isolate S3\ntimeout S1\n\
             at 100ms hold S1->C2 all\nwrite x=2 to S1 by C2\nat 200ms read x from S1\nat 300ms read x from S3\n"
        );
        let proof = proof(at(&text, 400).world());
        let blamed = proof.steps.iter().find(|step| step.placement == Placement::Impossible).expect("a stale read");
        assert_eq!(blamed.from, Time::millis(300));
        assert_eq!(proof.valid_answers, [Outcome::Value(Some("2".into()))]);
    }
}

#[test]
fn bars_begin_and_end_with_signs_and_retries_stand_above_them() {
    let text = "raft 1\nservers 3\nclients 1\nset latency 10ms\nset client-timeout 100ms\nat 0ms timeout S1\n\
        at 100ms write x=1 to S2\nat 300ms isolate S1\nat 350ms write x=2 to S1\n";
    let playback = at(text, 700);
    let world = playback.world();
    let servers: Vec<_> = world.servers().iter().map(|server| server.id).collect();
    let frame = Frame::new(Time::ZERO..Time::seconds(1), &servers, &[ClientId(1)], 1_000.0, 100.0);
    let signs = signs(&frame, world.clients(), playback.records(), world.now());
    let count = |path: &str| path.matches('M').count();
    let calls = world.clients()[0].history().count();
    let ended = world.clients()[0].history().filter(|call| call.result.is_some()).count();
    assert_eq!(count(&signs.ends), calls + ended);
    assert_eq!(count(&signs.ok) + count(&signs.failed) + count(&signs.unknown), ended);
    let tries: u32 = world.clients()[0].history().map(|call| call.tries - 1).sum();
    assert_eq!(count(&signs.retries), tries as usize);
    assert_eq!(count(&diamonds(&frame, &[(ClientId(1), Time::millis(120))])), 1);
}

#[test]
fn a_stale_read_is_not_listed_as_ok() {
    let text = "raft 1\nservers 3\nset reads local\nat 0ms timeout S1\nat 100ms write x=1\nat 300ms isolate S3\n\
                write x=2\nat 400ms read x from S3\nat 500ms read x from S1\n";
    let playback = at(text, 600);
    let client = &playback.world().clients()[0];
    let (requests, _) = history(client, &stale_reads(client, playback.world(), playback.timeline()));
    let lines: Vec<_> = requests.iter().map(|request| line(client.id, request)).collect();
    assert!(lines[2].starts_with("C1 read x ! STALE") && lines[3].starts_with("C1 read x ✓ OK"), "{lines:?}");
}
