//! Tests that a cluster gets its speed back after any disturbance.
//!
//! A seed draws a cluster with a load well below its capacity (`cluster.rs`), and what is done to it (`faults.rs`).
//! Once all is repaired and the backlog has had time to drain, its figures must be near those of an undisturbed twin.
//! Then it must answer a read in each read mode.
//!
//! A failure prints a scenario for `raftlab run`. `cases.rs` has a small test for each way in which this once failed.

mod cases;
mod cluster;
mod experiment;
mod faults;

use raft_sim_engine::world::rng::Chance;

use self::cluster::{Cluster, SECOND};
use self::experiment::{Experiment, Figures};

/// The length of a measurement, in election timeouts.
const PERIOD: u64 = 3;

/// The election timeouts within which a repaired cluster has a leader, and this leader knows its followers' logs.
const SETTLING: u64 = 15;

/// The most election timeouts that a follower waits before it asks for a stream again.
const STREAM_BACKOFF: u64 = 32;

/// The most bytes of commands in one part of a vote of Multi-Paxos.
const PAXOS_VOTE_BYTES: u64 = 16 * 1_024;

enum Verdict {
    Recovered,
    Excused(&'static str),
    Failed(String),
}

#[test]
fn a_repaired_cluster_is_as_fast_as_its_undisturbed_twin() {
    let runs = effort::runs(2_000);
    let mut failed = 0;
    let mut excused = 0;
    for seed in 0..runs {
        match judge(seed) {
            Verdict::Recovered => {}
            Verdict::Excused(reason) => {
                println!("seed {seed} is an exception: {reason}");
                excused += 1;
            }
            Verdict::Failed(report) => {
                println!("seed {seed} fails: {report}");
                failed += 1;
            }
        }
    }
    println!("{runs} runs: {failed} failed, {excused} exceptions");
    assert_eq!(failed, 0);
    assert!(excused <= runs.div_ceil(50), "the exceptions have become a rule");
}

fn judge(seed: u64) -> Verdict {
    let mut chance = Chance::new(seed);
    let cluster = Cluster::draw(&mut chance);
    let period = PERIOD * cluster.timeout;
    let mut run = Experiment::start(&format!("seed {seed}\n{}", cluster.header()));
    run.wait(cluster.timeout);
    run.act(&format!("set load {}/s", cluster.load));
    run.wait(cluster.timeout);

    let twin = run.clone().measure(period);
    // A write waits for at most one round trip until the window has room, and then takes another.
    if !is_near(twin.throughput, cluster.load) || twin.latency > 2 * cluster.round_trip() {
        return Verdict::Failed(format!("the twin misses its formula\n# {twin:?}\n{}", run.scenario()));
    }

    let duration = faults::disturb(&mut run, &cluster, seed, &mut chance);
    let longest_log = run.world.servers().iter().map(|server| server.log().last_index().0).max().unwrap_or(0);
    let deadline = run.now() + time_to_recover(&cluster, duration, longest_log);
    // One good period can be luck.
    let mut good_periods = 0;
    while good_periods < 2 {
        let is_late = run.now() >= deadline;
        let figures = run.measure(period);
        match shortfall(&cluster, &figures, &twin) {
            None => good_periods += 1,
            Some(_) if !is_late => good_periods = 0,
            Some(what) => {
                let report = format!("{what}\n# {figures:?}\n# twin: {twin:?}\n{}", run.scenario());
                return exception(&cluster, &figures).map_or(Verdict::Failed(report), Verdict::Excused);
            }
        }
    }
    match run.failing_read_mode(SETTLING * cluster.timeout) {
        Some(mode) => Verdict::Failed(format!("no right answer with `reads {mode}`\n{}", run.scenario())),
        None => Verdict::Recovered,
    }
}

/// Returns the time that a cluster with so many entries may need after disturbances of this duration.
fn time_to_recover(cluster: &Cluster, duration: u64, entries: u64) -> u64 {
    let drain = duration * faults::SURGE * cluster.load / (cluster.capacity() - cluster.load);
    let mut time = SETTLING * cluster.timeout + drain;
    if cluster.mode == "streaming" {
        time += STREAM_BACKOFF * cluster.timeout;
    }
    if cluster.is_paxos {
        // Any server can win. It fetches the entries that it lacks, one message per round trip, and sends them back.
        let per_message = (PAXOS_VOTE_BYTES / (faults::SURGE * cluster.entry_bytes)).clamp(1, cluster.batch);
        time += 2 * entries.div_ceil(per_message) * (cluster.round_trip() + cluster.transmission(per_message));
    }
    time
}

/// Names the first figure that is not near the twin's.
fn shortfall(cluster: &Cluster, figures: &Figures, twin: &Figures) -> Option<&'static str> {
    // A write that finds the window full waits for the next reply. Depending on the rhythm in which a disturbance has
    // left the messages, that takes up to a round trip.
    let wait = if cluster.fills_window() { cluster.round_trip() } else { cluster.round_trip() / 4 };
    let max_latency = twin.latency + wait;
    let max_lag = twin.lag + cluster.load * cluster.timeout / SECOND;
    let checks = [
        ("elections", figures.elections == 0),
        ("throughput", is_near(figures.throughput, cluster.load)),
        ("latency", figures.latency <= max_latency),
        ("bytes per write", figures.bytes_per_write <= twin.bytes_per_write * 3 / 2),
        ("the slowest server", figures.lag <= max_lag),
    ];
    checks.into_iter().find(|(_, holds)| !holds).map(|(name, _)| name)
}

fn is_near(measured: u64, expected: u64) -> bool {
    measured.abs_diff(expected) <= expected.div_ceil(10)
}

/// Names an overload that sustains itself in a real cluster too.
fn exception(cluster: &Cluster, figures: &Figures) -> Option<&'static str> {
    // Heartbeats wait behind the batch. The follower starts an election, and then rejects the batch for its old term.
    // The next leader sends the same batch. Only smaller batches, or streams, end this.
    let blocks_link =
        cluster.mode != "streaming" && cluster.transmission(cluster.batch.min(figures.lag)) > cluster.timeout;
    (blocks_link && figures.elections > 0).then_some("a batch for a lagging follower outlasts its election timeout")
}
