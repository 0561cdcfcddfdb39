//! The simulator beside real etcd servers, and beside Figure 16 of the Raft paper.
//!
//! Each [`Case`] is described once. `simulated.rs` makes a scenario of it, and `real.rs` a cluster.

mod real;
mod simulated;

mod figure_16;
mod outage;
mod proxy;

use std::time::Duration;

use anyhow::Result;

use crate::etcd::{self, Options};
use crate::sample::Sample;

const WRITES_PER_SECOND: u32 = 50;

/// The one-way delays of the links.
const NEAR: Duration = Duration::from_millis(25);
const FAR: Duration = Duration::from_millis(100);

/// The time under load before a fault or a measurement.
const WARM_UP: Duration = Duration::from_secs(2);

/// The time over which a latency is measured.
const SPAN: Duration = Duration::from_secs(3);

/// The time for which a follower is cut off: long enough for its election timer to expire twice.
const ABSENCE: Duration = Duration::from_secs(5);

/// The number of simulated runs of each case.
const SEEDS: u64 = 200;

#[derive(Clone, Copy, PartialEq)]
enum Measure {
    /// The median time from a write's offer to its commit.
    WriteLatency,
    /// The time without a leader after it crashes.
    LeaderCrash,
    /// The time without a leader after a follower that was cut off returns.
    FollowerReturn,
}

/// Three servers under load.
#[derive(Clone, Copy)]
struct Case {
    name: &'static str,
    measure: Measure,
    /// The delay of each follower's links. Between the followers, the longer one counts.
    delays: [Duration; 2],
    options: Options,
}

fn cases() -> [Case; 8] {
    let options = Options { pre_vote: true, sync_delay: Duration::ZERO };
    let healthy = Case { name: "Write latency, healthy", measure: Measure::WriteLatency, delays: [NEAR; 2], options };
    let disks = |millis| Options { sync_delay: Duration::from_millis(millis), ..options };
    let returning = Case { measure: Measure::FollowerReturn, ..healthy };
    [
        healthy,
        Case { name: "with one follower at 100 ms", delays: [NEAR, FAR], ..healthy },
        Case { name: "with all links at 100 ms", delays: [FAR; 2], ..healthy },
        Case { name: "with 10 ms disks", options: disks(10), ..healthy },
        Case { name: "with 70 ms disks", options: disks(70), ..healthy },
        Case { name: "No leader, after it crashes", measure: Measure::LeaderCrash, ..healthy },
        Case { name: "after a follower returns", ..returning },
        Case { name: "the same without PreVote", options: Options { pre_vote: false, ..options }, ..returning },
    ]
}

/// Prints both comparisons. Each real case runs `rounds` times, on a new cluster.
pub async fn print_tables(rounds: usize) -> Result<()> {
    println!("{SEEDS} seeds of `preset etcd-3.6` beside {rounds} clusters of {}, in ms", etcd::version()?);
    println!("Each cell has the median, and the range of the middle 80 % of the runs.\n");
    println!("| Case | Simulated | Real | Simulated ÷ real |\n|---|--:|--:|--:|");
    for case in cases() {
        let simulated = (1..=SEEDS).map(|seed| simulated::measure(case, seed)).collect::<Result<Sample>>()?;
        let mut real = Vec::new();
        for _ in 0..rounds {
            real.push(real::measure(case).await?);
        }
        let real: Sample = real.into_iter().collect();
        let ratio = if real.median() > 0.0 { format!("{:.2}", simulated.median() / real.median()) } else { "".into() };
        println!("| {} | {} | {} | {ratio} |", case.name, cell(&simulated), cell(&real));
    }
    println!();
    figure_16::print_table()
}

fn cell(runs: &Sample) -> String {
    format!("{:.0} ({:.0} to {:.0})", runs.median(), runs.percentile(10), runs.percentile(90))
}
