//! Creates a scenario from the log of a real cluster. The leaders are lost for the same reasons, and the same servers
//! follow.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Scenario, parse};

use super::{Format, Leadership, Loss};

/// The maximum number of leader changes in the scenario.
const CHANGES: usize = 8;
/// The number of seeds that are tried for a run with the same winners.
const TRIES: u64 = 200;
/// The maximum number of events in a run.
const EVENTS: usize = 100_000;
/// The longest leadership in the scenario, in milliseconds.
const LONGEST: u64 = 3_000;

/// Returns the settings for the timers of a system.
fn settings(format: Format) -> &'static str {
    match format {
        Format::EtcdServer => {
            "set election-timeout 1s..2s\nset heartbeat 100ms\nset pre-vote on\nset check-quorum on\n"
        }
        Format::Hashicorp => "set election-timeout 1s..2s\nset heartbeat 100ms\nset pre-vote on\n",
        Format::Nats => "set election-timeout 4s..9s\nset heartbeat 1s\n",
        _ => "",
    }
}

/// Returns the scenario if the log has a leader and the cluster is small enough for the simulator.
pub fn rerun(leadership: &Leadership, format: Format) -> Option<Scenario> {
    let servers = leadership.servers.len().max(3);
    if servers > 15 || leadership.leaders.is_empty() {
        return None;
    }
    let steps = steps(leadership);
    let text = |seed: u64, steps: &str| {
        let names: Vec<String> =
            leadership.servers.iter().zip(1..).map(|(name, n)| format!("S{n} is {name}")).collect();
        format!(
            "raft 1\ntitle The leaders of a real cluster\nabout From its logs: {}. Long reigns are shortened.\n\
             servers {servers}\nseed {seed}\n{}{steps}",
            names.join(", "),
            settings(format)
        )
    };
    let fits = |seed: u64| parse(&text(seed, &steps)).ok().map(|parsed| parsed.scenario).filter(plays);
    // If no run has the same leaders, any leader is accepted.
    let any = || {
        let lines: Vec<&str> =
            steps.lines().map(|line| if line.starts_with("when ") { "when leader" } else { line }).collect();
        parse(&text(1, &lines.join("\n"))).ok().map(|parsed| parsed.scenario)
    };
    (1..=TRIES).find_map(fits).or_else(any)
}

/// Returns true if each leader of a scenario is elected.
fn plays(scenario: &Scenario) -> bool {
    let (run, has_ended) = Run::played(scenario.clone(), EVENTS);
    has_ended && run.failures().is_empty()
}

fn steps(leadership: &Leadership) -> String {
    let ids: BTreeMap<&str, usize> = leadership.servers.iter().map(String::as_str).zip(1..).collect();
    let server = |leader: &str| format!("S{}", ids.get(leader).copied().unwrap_or(1));
    let mut lines = vec![];
    let mut back = None;
    for (place, reign) in leadership.leaders.iter().enumerate().take(CHANGES + 1) {
        let now = server(&reign.leader);
        if place == 0 {
            lines.push(format!("at 0ms timeout {now}"));
        }
        lines.push(format!("when {now} is leader within 60s"));
        let term = reign.term.map(|term| format!(" term {term}")).unwrap_or_default();
        lines.push(format!("note {} {} leads{term}.", reign.from, reign.leader));
        lines.extend(back.take());
        let Some((lost, loss)) = reign.lost else { break };
        let lasted = u64::try_from((lost.0 - reign.from.0) / 1_000).unwrap_or(0).clamp(500, LONGEST);
        lines.push(format!("after {lasted}ms"));
        let Some(next) = leadership.leaders.get(place + 1) else {
            // No leader followed, because no majority was connected.
            let all: Vec<String> = (1..=leadership.servers.len().max(3)).map(|n| format!("S{n}")).collect();
            lines.push(format!("partition {}", all.join(" | ")));
            break;
        };
        if next.leader == reign.leader {
            lines.extend([format!("crash {now}"), format!("restart {now}"), format!("timeout {now}")]);
            continue;
        }
        let (fault, mends) = match loss {
            Loss::Stopped => (format!("crash {now}"), format!("restart {now}")),
            Loss::Slow => (format!("pause {now}"), format!("resume {now}")),
            Loss::Network | Loss::Unknown => (format!("isolate {now}"), "heal".into()),
        };
        lines.push(fault);
        back = Some(mends);
    }
    lines.push("after 1s".into());
    lines.push("expect safe\n".into());
    lines.join("\n")
}
