//! One scenario, two kinds of servers: the core of this project as it is, and behind the protocol for programs. Both
//! give the same verdict and the same answers to the clients.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::{self, Trace};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Scenario, parse};
use raft_sim_suite::run::play_on;
use raft_sim_suite::schedule::Schedule;
use raft_sim_suite::stages::STAGES;
use raft_sim_suite::{Played, What, play, refused};

use super::bugs::Local;

/// The steps of the scenarios. Each of them has an end that does not depend on chance.
const SCENARIOS: [&str; 20] = [
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  write x=1\nexpect C1 got ok within 2s",
    "servers 5\nat 0ms timeout S2\nwhen S2 is leader within 1s\n  crash S2\nwhen leader within 5s\n  write x=1\nexpect C1 got ok within 5s",
    "servers 3\nwhen leader within 5s\n  write x=1\n  read x\nwhen C1 got 1 within 5s",
    "servers 3\nclients 2\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  write x=1 to S2\nafter 1s expect C1 got failed",
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  crash S2\n  crash S3\n  write x=1 to S1\nafter 3s expect C1 got unknown",
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  isolate S1\nwhen S2 is leader or S3 is leader within 5s\n  heal\nafter 1s expect one leader",
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  pause C1\n  write x=1\nafter 1s resume C1\nexpect C1 got ok within 2s",
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  append x a\nwhen C1 got ok within 2s retry C1\nafter 1s expect S1 x = a",
    "servers 3\nset fsync 20ms\nset disk-blocks on\nat 0ms timeout S1\nwhen S1 is leader within 2s\n  write x=1\nexpect C1 got ok within 5s",
    "servers 3\nset load 50/s\nat 0ms timeout S1\nwhen S1 is leader within 1s\nafter 1s expect S2 load != 0",
    "servers 3\nset network manual\nat 0ms timeout S1\nsettle\nwrite x=1\nsettle\nexpect C1 got ok",
    "servers 3\nset network manual\nat 0ms timeout S1\ndeliver S1->S2 vote\ndeliver S2->S1 vote-reply\nexpect S1 is leader\nexpect not S3 is leader",
    "servers 3\nat 0ms\n  clock S2 x2\n  timeout S1\nwhen S1 is leader within 1s\n  write x=1\nexpect C1 got ok within 5s",
    "servers 3\nset snapshot-every 2\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  isolate S3\n  write x=1\n  write x=2\n  write x=3\nwhen C1 got ok within 5s heal\nexpect S3 x = 3 within 5s",
    "servers 3\nspares S4\nat 0ms timeout S1\nwhen S1 is leader within 1s\nafter 200ms add S4\nexpect S1 config = S1 S2 S3 S4 within 10s",
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  write x=1\nwhen C1 got ok within 2s\n  crash S1\n  crash S2\n  crash S3\n  restart S1\n  restart S2\n  restart S3\n  read x\nexpect C1 got 1 within 20s",
    "servers 3\nclients 2\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  lock job ttl 1s by C1\nwhen C1 got ok within 1s lock job ttl 1s by C2\nafter 200ms expect C2 got failed\nafter 2s lock job ttl 1s by C2\nexpect C2 got ok within 1s",
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  cas x 1 2\nexpect C1 got failed within 2s",
    "servers 3\nset reads index\nat 0ms timeout S1\nwhen S1 is leader within 1s\n  write x=1\n  read x\nexpect C1 got 1 within 2s",
    "servers 3\nat 0ms timeout S1\nwhen S1 is leader within 1s\nafter 100ms expect S2 is leader",
];

/// The results of the clients' requests, in their order.
type Results = Vec<Vec<Option<Verdict>>>;

fn results(run: &Run) -> Results {
    let of = |client: &raft_sim_engine::world::client::Client| {
        client.history().map(|call| Some(call.result.clone()?.1)).collect()
    };
    run.world().clients().iter().map(of).collect()
}

fn played(scenario: &Scenario) -> (bool, Results) {
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(scenario.clone()), &mut trace);
    assert!(run.finish(1_000_000, &mut trace), "the scenario ends");
    (run.failures().is_empty(), results(&run))
}

/// Returns the difference between the two ways to run a scenario.
fn difference(steps: &str) -> Option<String> {
    let scenario = match parse(&format!("raft 1\n{steps}\n")) {
        Ok(parsed) => parsed.scenario,
        Err(error) => return Some(error.to_string()),
    };
    if let Some(refusal) = refused(&scenario) {
        return Some(refusal.reason);
    }
    let own = played(&scenario);
    let program = play(&scenario, &mut Local { bugs: Vec::new(), servers: BTreeMap::new() });
    if program.problem.is_none() != own.0 {
        return Some(format!("with programs: {:?}", program.problem));
    }
    // With the answers, the run needs no program any more.
    let again = played(&program.scenario);
    (own != again).then(|| format!("{own:?}\n{again:?}"))
}

#[test]
fn the_core_gives_the_same_results_as_a_program_and_as_itself() {
    let differences: Vec<String> =
        SCENARIOS.iter().filter_map(|steps| Some(format!("{steps}\n=> {}\n", difference(steps)?))).collect();
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
}

/// Replays a run without programs, and compares the arrivals of messages between servers, as pairs of time and id.
///
/// In the live run, an event waits for a program's answer. `live.scenario` has recorded these answers for the replay.
#[track_caller]
fn check_repetition(live: &Played) {
    assert_eq!(live.problem, None, "{}", live.scenario.title);
    let mut trace = Trace::new();
    let mut run = Run::new(Arc::new(live.scenario.clone()), &mut trace);
    assert!(run.advance(live.end, 1_000_000, &mut trace));

    // The engine's records include the messages of clients. The suite's records have a `What` of their own.
    let again = trace.drain().filter_map(|record| match record.what {
        event_log::What::Arrived(trip) => trip.from.server().and(trip.to.server()).map(|_| (record.at, trip.id)),
        _ => None,
    });
    let first = live.records.iter().filter_map(|record| match record.what {
        What::Arrives(message_id) => Some((record.at, message_id)),
        _ => None,
    });
    // More messages can arrive in the last moment, after the last step.
    let early = |(at, _): &(raft_core::Time, u64)| *at < live.end;
    assert!(first.filter(early).eq(again.filter(early)), "{}", live.scenario.title);
    assert_eq!((run.world().now(), run.failures()), (live.end, &[][..]), "{}", live.scenario.title);
}

#[test]
fn an_event_that_waits_for_a_program_ends_like_one_that_knows_the_answer() {
    let core = || Local { bugs: Vec::new(), servers: BTreeMap::new() };
    for stage in STAGES {
        let (scenario, mut schedule) = Schedule::new(stage.name, 1, stage.faults);
        check_repetition(&play_on(&scenario, &mut schedule, &mut core()));
    }
    // The end of the first change starts the second one, within the work of the leader.
    let text = "raft 1\nservers 3\nspares S4 S5\nwhen leader within 5s\nafter 200ms\n  add S4\n  add S5\nafter 3s\n";
    check_repetition(&play(&parse(text).expect("a scenario").scenario, &mut core()));
}
