//! A second judge for `raft-paxos`: a Multi-Paxos in Python that was written from the paper alone. Both must be safe in
//! all schedules, and reach the same states in those that leave them no choice.

use std::ffi::OsString;
use std::ops::Range;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use raft_core::{RoleName, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::Run;
use raft_sim_explore::Chance;
use raft_sim_scenario::{Protocol, Scenario, parse};
use raft_sim_suite::play;

use super::cluster::{Cluster, Pool};
use super::process::Limits;

const STEPS: u64 = 24;
/// The milliseconds between two steps of a calm schedule.
const CALM: u64 = 200;

fn scenario(text: &str, protocol: Protocol) -> Scenario {
    Scenario { protocol, ..parse(text).expect("a scenario").scenario }
}

fn start(scenario: Scenario) -> Run {
    Run::new(Arc::new(scenario), &mut Trace::silent())
}

fn finished(text: &str) -> Run {
    let mut run = start(scenario(text, Protocol::MultiPaxos));
    assert!(run.finish(1_000_000, &mut Trace::silent()));
    run
}

/// Returns a schedule. In a calm one, only steps start elections, each link has its own fixed latency, and the cluster
/// comes to rest after each step. The others have random timeouts, and lose and reorder messages.
fn schedule(seed: u64, is_calm: bool) -> String {
    let mut chance = Chance::new(seed);
    let servers = *chance.pick(&[3, 3, 4, 5]);
    let mut text = format!("raft 1\nservers {servers}\nseed {seed}\nset client-timeout 100ms\n");
    if is_calm {
        text += "set election-timeout 100s\nset latency 1ms\n";
        for (one, other) in (1..=servers).flat_map(|one| (1..one).map(move |other| (one, other))) {
            text += &format!("set latency {}us on S{one}-S{other}\n", 1_000 + 50 * one + 7 * other);
        }
    } else {
        text += "set latency 1ms..40ms\nset loss 10%\nset duplicate 10%\nset fsync 3ms\n";
    }
    for step in 1..=STEPS {
        text += &format!("after {}ms", if is_calm { CALM } else { chance.below(CALM) });
        let run = finished(&text);
        let server = chance.pick(run.world().servers());
        let (id, leads) = (server.id, role(server) == Some(RoleName::Leader));
        text += &match chance.below(6) {
            _ if !server.is_up() && chance.below(3) > 0 => format!(" restart {id}\n"),
            0 | 1 if server.is_up() => format!(" crash {id}\n"),
            2 | 3 if server.is_up() && is_calm && !leads => format!(" timeout {id}\n"),
            2 if !is_calm => format!(" partition {id}\n"),
            3 if !is_calm => " heal\n".to_owned(),
            _ => format!(" append x v{step} to {}\n", run.world().leader().unwrap_or(id)),
        };
    }
    text + &format!("after {CALM}ms expect safe\nexpect linearizable\n")
}

fn role(server: &Server) -> Option<RoleName> {
    server.view().map(|view| view.role)
}

/// Returns the role, the term and the values of each running server, and the answers to the client.
fn state(world: &World) -> String {
    let of =
        |server: &Server| Some(format!("{:?}", (role(server)?, server.term(), Vec::from_iter(server.store()?.iter()))));
    let answers = world.clients()[0].history().map(|call| call.result.as_ref().map(|(_, verdict)| verdict));
    format!("{:?} {:?}", Vec::from_iter(world.servers().iter().map(of)), Vec::from_iter(answers))
}

fn compare(seeds: Range<u64>) {
    if Command::new("python3").arg("--version").output().is_err() {
        return eprintln!("skipped: python3 is not installed");
    }
    let command =
        ["python3", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/students/paxos/multi_paxos.py")].map(OsString::from);
    let (limits, pool) = (Limits { answer: Duration::from_secs(30), memory: 1 << 30 }, Pool::default());
    let mut committed = 0;
    for seed in seeds.clone() {
        let is_calm = seed % 4 > 0;
        let text = schedule(seed, is_calm);
        let ours = finished(&text);
        assert_eq!(ours.failures(), [], "{text}");
        committed += ours.world().checker().committed().0;
        let theirs = play(&scenario(&text, Protocol::default()), &mut Cluster::new(&command, limits, Some(&pool)));
        assert_eq!(theirs.problem, None, "{text}");
        let mut both = [scenario(&text, Protocol::MultiPaxos), theirs.scenario].map(start);
        for before_step in (1..=STEPS + 1).filter(|_| is_calm).map(|step| Time::millis(step * CALM - 1)) {
            both.iter_mut().for_each(|run| assert!(run.advance(before_step, 1_000_000, &mut Trace::silent())));
            assert_eq!(state(both[0].world()), state(both[1].world()), "at {before_step} of\n{text}");
        }
    }
    println!("seeds {seeds:?}: {committed} committed entries");
    assert!(committed > 3 * (seeds.end - seeds.start), "the schedules commit entries");
}

#[test]
fn an_independent_multi_paxos_agrees() {
    compare(0..40);
}

#[test]
#[ignore = "long: 960 more schedules"]
fn an_independent_multi_paxos_agrees_in_further_schedules() {
    compare(40..1_000);
}
