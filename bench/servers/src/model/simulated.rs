//! A case as a scenario, in which S1 is the first leader.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, ensure};
use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;

use super::outage::{self, Outage};
use super::{ABSENCE, Case, Measure, SPAN, WARM_UP, WRITES_PER_SECOND};

/// The time at which S1 leads in every case, and the load begins.
const START: Duration = Duration::from_secs(1);

/// Returns the case's figure in ms.
pub fn measure(case: Case, seed: u64) -> Result<f64> {
    let ready = START + WARM_UP;
    let at = |time: Duration| format!("at {}ms", time.as_millis());
    let (steps, fault) = match case.measure {
        Measure::WriteLatency => {
            let mut run = start(&scenario(case, seed))?;
            let writes = advance(&mut run, ready + SPAN)?.metrics().writes().context("the run has no load")?;
            let median = writes.between(simulated(ready), simulated(ready + SPAN)).median;
            return Ok(median.context("no write commits")?.0 as f64 / 1e3);
        }
        Measure::LeaderCrash => (format!("{} crash S1", at(ready)), ready),
        Measure::FollowerReturn => (format!("{} isolate S3\n{} heal", at(ready), at(ready + ABSENCE)), ready + ABSENCE),
    };
    let mut run = start(&(scenario(case, seed) + &steps))?;
    let mut outage = Outage::default();
    let mut since_fault = Duration::ZERO;
    loop {
        since_fault += outage::INTERVAL;
        let has_leader = advance(&mut run, fault + since_fault)?.servers().iter().any(|server| server.leads());
        if let Some(total) = outage.observe(since_fault, has_leader)? {
            return Ok(total);
        }
    }
}

fn scenario(case: Case, seed: u64) -> String {
    let [second, third] = case.delays.map(|delay| delay.as_millis());
    let between_followers = second.max(third);
    let pre_vote = if case.options.pre_vote { "on" } else { "off" };
    let fsync = case.options.sync_delay.as_millis();
    let start = START.as_millis();
    format!(
        "raft 1
         servers 3
         seed {seed}
         preset etcd-3.6
         set pre-vote {pre_vote}
         set fsync {fsync}ms
         set latency {second}ms on S1-S2
         set latency {third}ms on S1-S3
         set latency {between_followers}ms on S2-S3
         at 0ms timeout S1
         at {start}ms set load {WRITES_PER_SECOND}/s
        "
    )
}

/// Starts the run of a scenario's text.
pub fn start(text: &str) -> Result<Run> {
    let parsed = raft_sim_scenario::parse(text).map_err(|error| anyhow!("{error}"))?;
    Ok(Run::new(Arc::new(parsed.scenario), &mut Trace::silent()))
}

fn advance(run: &mut Run, until: Duration) -> Result<&World> {
    ensure!(run.advance(simulated(until), 1_000_000, &mut Trace::silent()), "the run has too many events");
    Ok(run.world())
}

fn simulated(duration: Duration) -> Time {
    Time(duration.as_micros() as u64)
}
