//! The output of `raftlab trace --json`.

use raft_sim_traces::{Failure, Finding, Gap, LeaderInterval, Leadership, Loss, Report, Sighting};
use serde_json::{Value, json};

use super::{location, sighting_location};
use crate::log_advice;

pub(super) fn report_json(report: &Report, sightings: &[Sighting]) -> Value {
    let finding = |finding| finding_json(report, finding);
    let failure = report.failure.as_ref();
    json!({
        "format": report.format.name(),
        "lines": report.lines,
        "passedOver": report.passed,
        "events": report.events,
        "servers": report.servers,
        "clusters": report.clusters,
        "term": report.term,
        "leaders": report.leaders,
        "commit": report.commit,
        "problem": failure.map(|Failure { line, text, raft }| json!({"line": line, "text": text, "raft": raft})),
        "findings": report.findings.iter().map(finding).collect::<Vec<_>>(),
        "unclear": report.unclear.iter().map(finding).collect::<Vec<_>>(),
        "more": report.more,
        "leadership": report.leadership.iter().map(|group| group_json(report, group)).collect::<Vec<_>>(),
        "timesAreUtc": report.are_times_utc,
        "knownProblems": sightings.iter().map(|sighting| sighting_json(report, sighting)).collect::<Vec<_>>(),
        "notes": report.notes.iter().map(|note| note.as_str()).collect::<Vec<_>>(),
    })
}

fn finding_json(report: &Report, finding: &Finding) -> Value {
    json!({
        "line": line_number(report, finding.line),
        "earlier": finding.earlier.map(|line| line_number(report, line)),
        "rule": finding.rule.name(),
        "section": finding.rule.section(),
        "text": finding.text,
        "certainty": finding.certainty.text().map(String::from),
    })
}

/// Returns the number of a line in the only file, or else in the merged log.
fn line_number(report: &Report, merged_line: u64) -> u64 {
    if report.files.len() > 1 { merged_line } else { report.place(merged_line).1 }
}

fn sighting_json(report: &Report, sighting: &Sighting) -> Value {
    let mut problem = log_advice::as_json(sighting.problem, sighting.problem.proves, &sighting.advice);
    problem["count"] = json!(sighting.count);
    problem["line"] = json!(sighting_location(sighting, &report.files));
    problem["peers"] = json!(sighting.peers);
    problem["hasEnded"] = json!(sighting.has_ended);
    problem
}

fn group_json(report: &Report, group: &Leadership) -> Value {
    let total_gap = report.gaps(group).reduce(Gap::plus).unwrap_or(Gap::Exact(Default::default()));
    json!({
        "group": group.group,
        "servers": group.servers,
        "terms": group.leaders.iter().map(|interval| interval_json(report, interval)).collect::<Vec<_>>(),
        "withoutLeader": total_gap.least().0,
        "withoutLeaderIs": certainty(total_gap),
    })
}

fn interval_json(report: &Report, interval: &LeaderInterval) -> Value {
    let ending = report.ending(interval);
    let gap = ending.and_then(|ending| ending.gap);
    json!({
        "term": interval.term,
        "leader": interval.leader,
        "from": interval.from.to_string(),
        "to": interval.lost.map(|(at, _)| at.to_string()),
        "cause": interval.lost.map(|(_, loss)| cause(loss)),
        "reason": ending.map(|ending| ending.reason.text().to_string()),
        "withoutLeader": gap.map(|gap| gap.least().0),
        "withoutLeaderIs": gap.map(certainty),
        "line": location(report, interval.line),
    })
}

fn cause(loss: Loss) -> &'static str {
    match loss {
        Loss::Stopped => "it stopped",
        Loss::Slow => "slow disk or too much work",
        Loss::Network => "not reachable",
        Loss::Unknown => "",
    }
}

fn certainty(gap: Gap) -> &'static str {
    match gap {
        Gap::Exact(_) => "exact",
        Gap::AtLeast(_) => "atLeast",
        _ => "unknown",
    }
}
