//! `raftlab run --seeds --protocols`: Raft beside Multi-Paxos, with the same seeds and faults.

use std::io::Write;

use raft_sim_engine::metrics::seeds::{Measure, OF_PROTOCOLS, Plan, Sample, Spread, Summary};
use raft_sim_scenario::Protocol;

use super::table::{aligned, shown};
use crate::outcome::{Outcome, verdict};
use crate::output::Output;

/// Runs a plan with both protocols, and prints their metrics side by side.
pub(super) fn compare(plan: &Plan, run: impl Fn(&Plan) -> Vec<Sample>, as_json: bool, out: &mut Output) -> Outcome {
    let [raft, paxos] = Protocol::ALL
        .map(|protocol| plan.with_protocol(protocol).map_err(|error| format!("--protocols: {}", error.text())));
    let both = [raft?, paxos?].map(|plan| {
        let samples = run(&plan);
        let metrics = OF_PROTOCOLS.iter().filter_map(|measure| Spread::of(measure, &samples)).collect();
        Summary { metrics, ..plan.summary(&samples) }
    });
    match as_json {
        true => writeln!(out, "{}", serde_json::json!({ "raft": both[0], "multiPaxos": both[1] }))?,
        false => writeln!(out, "{}", lines(&both).join("\n"))?,
    }
    Ok(verdict(both.iter().all(Summary::is_well)))
}

fn lines(both: &[Summary; 2]) -> Vec<String> {
    let row = |measure: &Measure| {
        let [[a, b], [c, d]] =
            both.each_ref().map(|summary| match summary.metrics.iter().find(|spread| spread.metric == measure.name) {
                Some(spread) => [spread.p50, spread.p99].map(|ranked| shown(measure.unit, ranked.value)),
                None => ["-", "-"].map(str::to_owned),
            });
        [measure.title.to_owned(), a, b, c, d]
    };
    let mut rows = vec![["", "Raft: median", "p99", "Multi-Paxos: median", "p99"].map(str::to_owned)];
    rows.extend(OF_PROTOCOLS.iter().map(row));
    let mut lines = aligned(&rows);
    lines.push(format!("\nRuns of each protocol: {}. Settings that only Raft has are off for both.", both[0].runs));
    for (protocol, Summary { runs, violations, problems, .. }) in Protocol::ALL.iter().zip(both) {
        let remarks = violations
            .iter()
            .map(|found| found.sentence(*runs))
            .chain(problems.iter().map(|found| found.sentence(*runs)));
        lines.extend(remarks.map(|remark| format!("{}: {remark}", protocol.title())));
    }
    lines
}
