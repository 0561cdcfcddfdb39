//! Creates a scenario from the log of a real cluster. The leaders are lost for the same reasons, and the same servers
//! follow. The scenario ends where the log gives no reason.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Scenario, parse};

use super::{Format, LeaderInterval, Leadership, Moment, Reason, Report};

/// The maximum number of leader changes in the scenario.
const MAX_CHANGES: usize = 8;
/// The number of seeds that are tried for a run with the same winners.
const MAX_SEEDS: u64 = 200;
const MAX_EVENTS: usize = 100_000;
// The limits of a leadership's duration in the scenario.
const MIN_REIGN_MS: u64 = 500;
const MAX_REIGN_MS: u64 = 3_000;
/// A log can lack some servers of its cluster.
const MIN_SERVERS: usize = 3;
/// The limit of a scenario: [`raft_sim_scenario::MAX_SERVERS`].
const MAX_SERVERS: usize = 15;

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

impl Report {
    /// Returns the scenario of the largest Raft group, if it has a leader and is small enough for the simulator.
    pub fn rerun(&self) -> Option<Scenario> {
        let reason = |reign: &LeaderInterval| self.ending(reign).map_or(Reason::Unknown, |ending| ending.reason);
        scenario(self.leadership.first()?, self.format, &reason)
    }
}

fn scenario(leadership: &Leadership, format: Format, reason: &dyn Fn(&LeaderInterval) -> Reason) -> Option<Scenario> {
    let servers = leadership.servers.len().max(MIN_SERVERS);
    if servers > MAX_SERVERS || leadership.leaders.is_empty() {
        return None;
    }

    let names: Vec<String> = leadership.servers.iter().zip(1..).map(|(name, n)| format!("S{n} is {name}")).collect();
    let build = |seed: u64, steps: &str| {
        let text = format!(
            "raft 1\ntitle The leaders of a real cluster\nabout From its logs: {}. Long reigns are shortened.\n\
             servers {servers}\nseed {seed}\n{}{steps}",
            names.join(", "),
            settings(format)
        );
        Some(parse(&text).ok()?.scenario)
    };

    let steps = steps(leadership, servers, reason);
    if let Some(scenario) = (1..=MAX_SEEDS).filter_map(|seed| build(seed, &steps)).find(elects_all_leaders) {
        return Some(scenario);
    }

    // No seed elects the same servers, so any leader is accepted.
    let relaxed: Vec<&str> =
        steps.lines().map(|line| if line.starts_with("when S") { "when leader" } else { line }).collect();
    build(1, &relaxed.join("\n"))
}

fn elects_all_leaders(scenario: &Scenario) -> bool {
    let (run, has_ended) = Run::played(scenario.clone(), MAX_EVENTS);
    has_ended && run.failures().is_empty()
}

/// Writes the script. For each leadership, it waits for the election, repairs the previous fault, and causes the next.
fn steps(leadership: &Leadership, servers: usize, reason: &dyn Fn(&LeaderInterval) -> Reason) -> String {
    let ids: BTreeMap<&str, usize> = leadership.servers.iter().map(String::as_str).zip(1..).collect();
    let server_of = |reign: &LeaderInterval| format!("S{}", ids.get(&*reign.leader).copied().unwrap_or(1));

    let mut lines = Vec::new();
    let mut pending_repair = None;
    for (index, reign) in leadership.leaders.iter().enumerate().take(MAX_CHANGES + 1) {
        let leader = server_of(reign);
        if index == 0 {
            lines.push(format!("at 0ms timeout {leader}"));
        }
        // `scenario` finds these lines by their start, `when S`.
        lines.push(format!("when {leader} is leader within 60s"));
        let term = reign.term.map(|term| format!(" term {term}")).unwrap_or_default();
        let from = if reign.from == Moment::UNKNOWN { String::new() } else { format!("{} ", reign.from) };
        lines.push(format!("note {from}{} leads{term}.", reign.leader));
        lines.extend(pending_repair.take());

        let Some((lost, _)) = reign.lost else { break };
        let lasted = u64::try_from((lost.0 - reign.from.0) / 1_000).unwrap_or(0).clamp(MIN_REIGN_MS, MAX_REIGN_MS);
        lines.push(format!("after {lasted}ms"));

        let next = leadership.leaders.get(index + 1).map(server_of);
        let is_reelected = next.as_ref() == Some(&leader);
        let successor = if is_reelected { None } else { next.as_deref() };
        let leads_again = leadership.leaders[index + 1..].iter().any(|later| later.leader == reign.leader);
        let Some((fault, repair)) = fault_and_repair(reason(reign), &leader, successor, servers, leads_again) else {
            lines.push(format!("note {lost} {} is no longer the leader. No reason was found.", reign.leader));
            break;
        };
        lines.push(fault);

        // A server can win again only after its fault is repaired.
        if is_reelected {
            lines.extend(repair);
            lines.push(format!("timeout {leader}"));
        } else {
            pending_repair = repair;
        }
    }

    lines.push("after 1s".into());
    lines.push("expect safe\n".into());
    lines.join("\n")
}

/// Returns the steps that end a leadership, and the step that undoes them. `successor` is the next leader if that is
/// another server, and `leads_again` says whether this one has any later leadership.
fn fault_and_repair(
    reason: Reason,
    leader: &str,
    successor: Option<&str>,
    servers: usize,
    leads_again: bool,
) -> Option<(String, Option<String>)> {
    Some(match (reason, successor) {
        (Reason::Transfer | Reason::Shutdown, Some(next)) => (format!("transfer to {next}"), None),
        (Reason::Stopped | Reason::Shutdown | Reason::Failed, _) => {
            (format!("crash {leader}"), Some(format!("restart {leader}")))
        }
        (Reason::Removed, _) => (format!("remove {leader}"), leads_again.then(|| format!("add {leader}"))),
        (Reason::Slow, Some(_)) => (format!("pause {leader}"), Some(format!("resume {leader}"))),
        (Reason::NoMajority | Reason::Unreachable, Some(_)) => (format!("isolate {leader}"), Some("heal".into())),
        (Reason::NoMajority, None) => {
            // No other leader followed, so no majority was connected.
            let all: Vec<String> = (1..=servers).map(|n| format!("S{n}")).collect();
            (format!("partition {}\nwhen no leader within 60s", all.join(" | ")), Some("heal".into()))
        }
        _ => return None,
    })
}
