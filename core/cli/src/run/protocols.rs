//! `raftlab run --seeds --protocols`: Raft beside Multi-Paxos, with the same seeds and faults.

use std::io::Write;

use raft_core::Time;
use raft_sim_engine::metrics::seeds::{NEXT_COMMIT, OF_PROTOCOLS, Plan, Ranked, Sample, Spread, Summary, Unit};
use raft_sim_scenario::Protocol;

use super::table::{aligned, shown};
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};

/// Runs a plan with both protocols, and prints their metrics side by side. `run` returns each run with its longest time
/// until the next commit.
pub(super) fn compare(
    plan: &Plan,
    run: impl Fn(&Plan) -> Vec<(Sample, Time)>,
    as_json: bool,
    out: &mut Output,
) -> Outcome {
    let [raft, paxos] = Protocol::ALL
        .map(|protocol| plan.with_protocol(protocol).map_err(|error| format!("--protocols: {}", error.text())));
    let both = [raft?, paxos?].map(|mut side| {
        let changed = side.adapt_to(plan);
        note_changed_steps(side.scenario().protocol, &changed);
        let runs = run(&side);
        let waits = runs.iter().map(|(sample, wait)| Ranked { value: wait.0, seed: sample.seed }).collect();
        let samples: Vec<Sample> = runs.into_iter().map(|(sample, _)| sample).collect();
        let metrics = OF_PROTOCOLS.iter().filter_map(|measure| Spread::of(measure, &samples));
        let metrics = metrics.chain(Spread::of_values(NEXT_COMMIT.0, waits)).collect();
        Summary { metrics, ..side.summary(&samples) }
    });
    match as_json {
        true => writeln!(out, "{}", serde_json::json!({ "raft": both[0], "multiPaxos": both[1] }))?,
        false => writeln!(out, "{}", lines(&both).join("\n"))?,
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

fn lines(both: &[Summary; 2]) -> Vec<String> {
    let row = |(name, title, unit): (&str, &str, Unit)| {
        let [[a, b], [c, d]] =
            both.each_ref().map(|summary| match summary.metrics.iter().find(|spread| spread.metric == name) {
                Some(spread) => [spread.p50, spread.p99].map(|ranked| shown(unit, ranked.value)),
                None => ["-", "-"].map(str::to_owned),
            });
        [title.to_owned(), a, b, c, d]
    };
    let mut rows = vec![["", "Raft: median", "p99", "Multi-Paxos: median", "p99"].map(str::to_owned)];
    let measures = OF_PROTOCOLS.iter().map(|measure| (measure.name, measure.title, measure.unit));
    rows.extend(measures.chain([NEXT_COMMIT]).map(row));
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
