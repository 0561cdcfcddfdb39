//! Creates a scenario from the log of a real cluster. The leaders are lost for the same reasons, and the same servers
//! follow. The scenario ends where the log gives no reason.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Scenario, parse};

use super::{Format, LeaderInterval, Leadership, Loss, Reason, Report};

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
        Format::EtcdServer | Format::Hashicorp => {
            "set election-timeout 1s..2s\nset heartbeat 100ms\nset pre-vote on\nset check-quorum on\n"
        }
        Format::Nats => "set election-timeout 4s..9s\nset heartbeat 1s\nset check-quorum on\n",
        _ => "",
    }
}

/// Returns the scenario if the log has a leader and the cluster is small enough for the simulator.
pub fn rerun(leadership: &Leadership, format: Format) -> Option<Scenario> {
    scenario(leadership, format, &|reign| match reign.lost {
        Some((_, Loss::Stopped)) => Reason::Stopped,
        Some((_, Loss::Slow)) => Reason::Slow,
        Some((_, Loss::Network)) => Reason::Unreachable,
        Some((_, Loss::Unknown)) | None => Reason::Unknown,
    })
}

impl Report {
    /// Returns [`rerun`] of the largest Raft group. A report also knows transfers, and leaders that gave up.
    #[doc(hidden)]
    pub fn rerun(&self) -> Option<Scenario> {
        let reason = |reign: &LeaderInterval| self.ending(reign).map_or(Reason::Unknown, |ending| ending.reason);
        scenario(self.leadership.first()?, self.format, &reason)
    }
}

fn scenario(leadership: &Leadership, format: Format, reason: &dyn Fn(&LeaderInterval) -> Reason) -> Option<Scenario> {
    let servers = leadership.servers.len().max(3);
    if servers > 15 || leadership.leaders.is_empty() {
        return None;
    }
    let steps = steps(leadership, reason);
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
            steps.lines().map(|line| if line.starts_with("when S") { "when leader" } else { line }).collect();
        parse(&text(1, &lines.join("\n"))).ok().map(|parsed| parsed.scenario)
    };
    (1..=TRIES).find_map(fits).or_else(any)
}

/// Returns true if each leader of a scenario is elected.
fn plays(scenario: &Scenario) -> bool {
    let (run, has_ended) = Run::played(scenario.clone(), EVENTS);
    has_ended && run.failures().is_empty()
}

fn steps(leadership: &Leadership, reason: &dyn Fn(&LeaderInterval) -> Reason) -> String {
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
        let Some((lost, _)) = reign.lost else { break };
        let lasted = u64::try_from((lost.0 - reign.from.0) / 1_000).unwrap_or(0).clamp(500, LONGEST);
        lines.push(format!("after {lasted}ms"));
        let next = leadership.leaders.get(place + 1).map(|next| server(&next.leader));
        let other = next.as_ref().filter(|next| **next != now);
        let (fault, mends) = match (reason(reign), other) {
            (Reason::Transfer | Reason::Shutdown, Some(next)) => (format!("transfer to {next}"), None),
            (Reason::Stopped | Reason::Shutdown | Reason::Failed, _) => {
                (format!("crash {now}"), Some(format!("restart {now}")))
            }
            (Reason::Slow, Some(_)) => (format!("pause {now}"), Some(format!("resume {now}"))),
            (Reason::NoMajority | Reason::Unreachable, Some(_)) => (format!("isolate {now}"), Some("heal".into())),
            (Reason::NoMajority, None) => {
                // No other leader followed, so no majority was connected.
                let all: Vec<String> = (1..=leadership.servers.len().max(3)).map(|n| format!("S{n}")).collect();
                (format!("partition {}\nwhen no leader within 60s", all.join(" | ")), Some("heal".into()))
            }
            _ => {
                lines.push(format!("note {lost} {} is no longer the leader. No reason was found.", reign.leader));
                break;
            }
        };
        lines.push(fault);
        back = mends;
        if next.is_some() && other.is_none() {
            lines.extend(back.take().into_iter().chain([format!("timeout {now}")]));
        }
    }
    lines.push("after 1s".into());
    lines.push("expect safe\n".into());
    lines.join("\n")
}
