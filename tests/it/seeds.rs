//! Many random schedules without a violation.

use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use raft_core::Time;
use raft_sim::checks::linearizability::Verdict;
use raft_sim::checks::liveness::{Stall, Warning};
use raft_sim::checks::safety::SafetyProperty;
use raft_sim::explain::narration::stalls;
use raft_sim::formats::share_link;
use raft_sim::scenario;
use raft_sim::scenario::Scenario;
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

use crate::chaos;

/// The number of schedules before those of the long tests.
const QUICK: u64 = 2_000;

/// Returns the number of all schedules: 20,000, or `SEEDS=…`.
fn seeds() -> u64 {
    std::env::var("SEEDS").ok().and_then(|n| n.parse().ok()).unwrap_or(10 * QUICK)
}

/// Simulated seconds of a run.
const LONG: u64 = 30;

/// The amount of checked work.
#[derive(Default)]
struct Tally {
    /// Events of the runs.
    events: AtomicU64,
    /// The number of client requests.
    requests: AtomicU64,
    /// Runs without client sessions in which a request was done twice, and that the history shows.
    twice: AtomicU64,
}

/// Returns true if the settings do not explain the stall.
fn is_due(warning: &Warning, run: &Run) -> bool {
    let set = run.world().settings().all();
    let spread = set.election_timeout.end.since(set.election_timeout.start);
    match warning.what {
        // An old entry waits for a new one, if a new leader has none of its own (§8).
        Stall::NoCommit { .. } => !set.no_op,
        // Who times out at nearly the same time splits the votes, again and again (§5.2).
        Stall::NoLeader => spread.0 < 4 * set.latency.end.0,
        Stall::LeftBehind { .. } | Stall::NoApply { .. } => false,
    }
}

/// Runs one seed, or says what broke with a link that replays it.
fn run(seed: u64, scenario: Scenario, tally: &Tally) -> Result<(), String> {
    let scenario = Arc::new(scenario);
    let mut trace = Trace::silent();
    let mut run = Run::new(scenario.clone(), &mut trace);
    let mut warning = None;
    for half_seconds in 1..=2 * LONG {
        if !run.advance(Time::millis(500 * half_seconds), 3_000_000, &mut trace) {
            return Err(format!("seed {seed} does not end"));
        }
        warning = warning.or_else(|| run.world().stall());
    }
    let mut broken = run.world().checker().violations().to_vec();
    let failed = run.failures();
    let order = run.world().linearize();
    let mut linearizable = matches!(order, Verdict::Linearizable(_));
    if scenario::format(&scenario).contains("set sessions off") {
        // Once a request was done again, nothing is promised of what clients see.
        broken.retain(|violation| violation.property() != SafetyProperty::ExactlyOnce);
        if broken.len() < run.world().checker().violations().len() {
            tally.twice.fetch_add(u64::from(!linearizable), Ordering::Relaxed);
            linearizable = true;
        }
    }
    let warning =
        warning.filter(|warning| !is_due(warning, &run)).map(|warning| stalls::warning(&warning, run.world().now()));
    let slips = run.world().checker().broken_lemmas();
    if broken.is_empty() && failed.is_empty() && linearizable && warning.is_none() && slips.is_empty() {
        tally.events.fetch_add(run.world().events(), Ordering::Relaxed);
        tally.requests.fetch_add(run.world().history().len() as u64, Ordering::Relaxed);
        return Ok(());
    }
    let view = share_link::View {
        at: Some(broken.first().map_or(run.world().now(), |v| v.at)),
        ..share_link::View::default()
    };
    let text = scenario::format(&scenario);
    Err(format!(
        "seed {seed}: {broken:?} {failed:?} {order} {warning:?} {slips:?}\n{}\n{text}",
        share_link::encode(&scenario, &view)
    ))
}

/// Runs these schedules of one kind in parallel.
fn run_all(seeds: Range<u64>, schedule: fn(u64) -> Scenario) -> Tally {
    let (next, tally) = (AtomicU64::new(seeds.start), Tally::default());
    let workers = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..workers {
            scope.spawn(|| {
                while let seed = next.fetch_add(1, Ordering::Relaxed)
                    && seed < seeds.end
                {
                    if let Err(what) = run(seed, schedule(seed), &tally) {
                        panic!("{what}");
                    }
                }
            });
        }
    });
    tally
}

fn break_no_promise(seeds: Range<u64>, schedule: fn(u64) -> Scenario) {
    let Tally { events, requests, twice } = run_all(seeds.clone(), schedule);
    let [events, requests, twice] = [events, requests, twice].map(AtomicU64::into_inner);
    println!("seeds {seeds:?}, {events} events, {requests} requests, no promise broken, every history linearizable");
    println!("without sessions {twice} histories show that a request was done twice");
    assert!(twice > 0 || seeds.end - seeds.start < 1_000, "what is judged can be broken");
}

#[test]
fn no_seed_breaks_a_promise_of_raft() {
    break_no_promise(0..effort::runs(QUICK), chaos::scenario);
}

#[test]
#[ignore = "long: 18,000 more seeds"]
fn no_further_seed_breaks_a_promise_of_raft() {
    break_no_promise(QUICK..seeds(), chaos::scenario);
}

#[test]
fn no_seed_with_a_first_value_and_snapshots_breaks_a_promise() {
    break_no_promise(0..effort::runs(QUICK / 4), chaos::with_first_value);
}

#[test]
fn no_seed_breaks_a_promise_of_paxos() {
    break_no_promise(0..effort::runs(QUICK / 4), chaos::paxos);
}

#[test]
#[ignore = "long: 19,500 more seeds"]
fn no_further_seed_breaks_a_promise_of_paxos() {
    break_no_promise(QUICK / 4..seeds(), chaos::paxos);
}

fn read_nothing_stale(seeds: Range<u64>) {
    let Tally { events, requests, .. } = run_all(seeds.clone(), chaos::readers);
    let [events, requests] = [events, requests].map(AtomicU64::into_inner);
    println!("seeds {seeds:?}, {events} events, {requests} requests, no read stale, every history linearizable");
}

#[test]
fn no_seed_of_many_readers_reads_what_is_stale() {
    read_nothing_stale(0..effort::runs(QUICK / 10));
}

#[test]
#[ignore = "long: 1,800 more seeds"]
fn no_further_seed_of_many_readers_reads_what_is_stale() {
    read_nothing_stale(QUICK / 10..seeds() / 10);
}
