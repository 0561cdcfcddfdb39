//! Figure 16 of the Raft paper: the time to replace a crashed leader, by the method of §9.3.
//!
//! Five servers have logs of different lengths. The leader sends a heartbeat to all, and crashes at a uniformly random
//! time within its heartbeat interval, which is half the minimum election timeout. The paper gives a broadcast time of
//! roughly 15 ms, but not its spread, and not the lengths of the logs. By the dissertation, that time is a round trip
//! plus a disk write. These trials spend it all on the network, and other splits give far shorter or longer elections,
//! so a difference from the paper says little about the simulator.

use std::fmt::Write;

use anyhow::{Result, ensure};
use raft_core::{ServerId, Time};
use raft_sim_engine::world::event_log::Trace;

use super::simulated;
use crate::sample::Sample;

const TRIALS: u64 = 1_000;

/// The time of the last heartbeat. By then, S1 has won its election.
const HEARTBEAT_AT: Time = Time::millis(100);

/// The time after which a trial counts as endless.
const PATIENCE: Time = Time::seconds(30);

/// The lengths of the logs, with the leader's first. Only two of the four different followers can win.
const DIFFERENT_LOGS: [usize; 5] = [5, 4, 3, 2, 1];
const EQUAL_LOGS: [usize; 5] = [5, 4, 4, 4, 4];

/// A figure that the text of §9.3 gives.
struct Claim {
    timeout_ms: (u64, u64),
    name: &'static str,
    statistic: fn(&Sample) -> f64,
    paper: &'static str,
}

const CLAIMS: [Claim; 5] = [
    Claim { timeout_ms: (150, 150), name: "median", statistic: Sample::median, paper: "over 10000" },
    Claim { timeout_ms: (150, 155), name: "median", statistic: Sample::median, paper: "287" },
    Claim { timeout_ms: (150, 200), name: "worst", statistic: Sample::max, paper: "513" },
    Claim { timeout_ms: (12, 24), name: "mean", statistic: Sample::mean, paper: "35" },
    Claim { timeout_ms: (12, 24), name: "worst", statistic: Sample::max, paper: "152" },
];

pub fn print_table() -> Result<()> {
    println!("Figure 16: the time without a leader in {TRIALS} trials, with links of 5 to 10 ms, in ms\n");
    println!("| Election timeout | Paper | Simulated | Simulated with equal logs |\n|---|--:|--:|--:|");
    for Claim { timeout_ms: (min, max), name, statistic, paper } in CLAIMS {
        let cell = |logs| {
            let trials = (0..TRIALS).map(|trial| downtime((min, max), logs, trial)).collect::<Result<Sample>>()?;
            let figure = statistic(&trials);
            anyhow::Ok(if figure.is_finite() { format!("{figure:.0}") } else { format!("over {}", PATIENCE.0 / 1_000) })
        };
        println!("| {min} to {max}, {name} | {paper} | {} | {} |", cell(DIFFERENT_LOGS)?, cell(EQUAL_LOGS)?);
    }
    Ok(())
}

/// Returns the time from the crash to the next leader in ms.
fn downtime(timeout_ms: (u64, u64), logs: [usize; 5], trial: u64) -> Result<f64> {
    let heartbeat_interval = Time(Time::millis(timeout_ms.0).0 / 2);
    // The trials spread the crash evenly over the interval.
    let crash = HEARTBEAT_AT + Time(heartbeat_interval.0 * trial / TRIALS);
    let mut run = simulated::start(&scenario(timeout_ms, heartbeat_interval, logs, crash, trial)?)?;
    let mut trace = Trace::silent();
    run.advance(crash, 10_000, &mut trace);
    let followers = run.world().servers().iter().skip(1);
    let has_kept_logs = followers.map(|server| server.log().last_index().0 as usize).eq(logs.into_iter().skip(1));
    ensure!(run.failures().is_empty() && has_kept_logs, "trial {trial} does not start as §9.3 describes");
    while run.world().leader().is_none_or(|leader| leader == ServerId(1)) {
        if run.world().now() > crash + PATIENCE || !run.step(&mut trace) {
            return Ok(f64::INFINITY);
        }
    }
    Ok((run.world().now() - crash).0 as f64 / 1e3)
}

fn scenario((min, max): (u64, u64), heartbeat: Time, logs: [usize; 5], crash: Time, seed: u64) -> Result<String> {
    let mut text = format!("raft 1\nservers 5\nseed {seed}\nset latency 5ms..10ms\nset heartbeat 1s\n");
    for (server, length) in (1..).zip(logs) {
        writeln!(text, "start S{server} log{}", " 1".repeat(length))?;
    }
    let timeout = if min == max { format!("{min}ms") } else { format!("{min}ms..{max}ms") };
    // The leader hears no replies, because it would otherwise repair the logs.
    write!(
        text,
        "at 0ms timeout S1
         when S1 is leader
           cut S2->S1
           cut S3->S1
           cut S4->S1
           cut S5->S1
         at {HEARTBEAT_AT}
           set election-timeout {timeout}
           set heartbeat {heartbeat}
           heartbeat S1
         at {crash}
           expect leader is S1
           crash S1
        "
    )?;
    Ok(text)
}
