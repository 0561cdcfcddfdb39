//! `raftlab run --seeds --protocols`: Raft beside Multi-Paxos, with the same seeds and faults.

use std::io::Write;

use raft_sim_engine::metrics::seeds::{
    ExtraMeasure, ExtraMetrics, NEXT_COMMIT, OF_PROTOCOLS, Plan, Sample, Spread, Summary,
};
use raft_sim_scenario::Protocol;

use super::table::{Row, aligned, shown};
use crate::load_notes::note_limits;
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};

/// Runs a plan with both protocols, and prints their metrics side by side. `run` returns the metrics of all seeds.
pub(super) fn compare(
    plan: &Plan,
    run: impl Fn(&Plan) -> (Vec<Sample>, Vec<ExtraMetrics>),
    as_json: bool,
    out: &mut Output,
) -> Outcome {
    let [raft, paxos] = Protocol::ALL
        .map(|protocol| plan.with_protocol(protocol).map_err(|error| format!("--protocols: {}", error.text())));
    let mut all_extras = Vec::new();
    let both = [raft?, paxos?].map(|mut side| {
        let changed = side.adapt_to(plan);
        note_changed_steps(side.scenario().protocol, &changed);
        let (samples, extras) = run(&side);
        let mut metrics = Vec::from_iter(OF_PROTOCOLS.iter().filter_map(|measure| Spread::of(measure, &samples)));
        metrics.extend(NEXT_COMMIT.spread(&extras));
        metrics.extend(ExtraMeasure::of_load(&extras).iter().filter_map(|measure| measure.spread(&extras)));
        all_extras.extend(extras);
        Summary { metrics, ..side.summary(&samples) }
    });
    note_limits(&all_extras);
    match as_json {
        true => writeln!(out, "{}", serde_json::json!({ "raft": both[0], "multiPaxos": both[1] }))?,
        false => writeln!(out, "{}", lines(&both, ExtraMeasure::of_load(&all_extras)).join("\n"))?,
    }
    Ok(verdict(both.iter().all(Summary::is_well)))
}

fn note_changed_steps(protocol: Protocol, lines: &[u32]) {
    if !lines.is_empty() {
        let lines: Vec<String> = lines.iter().map(u32::to_string).collect();
        note(format!(
            "with {}, some steps cannot happen as they are written (line {}): each waits as long as in the original \
             run, and an impossible \"timeout\" is left out",
            protocol.title(),
            lines.join(", ")
        ));
    }
}

fn lines(both: &[Summary; 2], of_load: &[ExtraMeasure]) -> Vec<String> {
    let row = |Row { name, title, unit }| {
        let [[a, b], [c, d]] =
            both.each_ref().map(|summary| match summary.metrics.iter().find(|spread| spread.metric == name) {
                Some(spread) => [spread.p50, spread.p99].map(|ranked| shown(unit, ranked.value)),
                None => ["-", "-"].map(str::to_owned),
            });
        [title.to_owned(), a, b, c, d]
    };
    let mut rows = vec![["", "Raft: median", "p99", "Multi-Paxos: median", "p99"].map(str::to_owned)];
    let measures = of_load.iter().map(Row::from).chain(OF_PROTOCOLS.iter().map(Row::from));
    rows.extend(measures.chain([Row::from(&NEXT_COMMIT)]).map(row));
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
