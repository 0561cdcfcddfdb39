//! `raftlab run --seeds --protocols`: Raft beside Multi-Paxos, with the same seeds and faults.

use std::io::Write;

use raft_sim_engine::metrics::seeds::{Measure, OF_PROTOCOLS, Plan, Sample, Spread, Summary};
use raft_sim_scenario::Protocol;

use super::table::{aligned, with_unit};
use crate::load_notes::note_limits;
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};

/// Runs a plan with both protocols, and prints their metrics side by side. `run` returns the metrics of all seeds.
pub(super) fn compare(plan: &Plan, run: impl Fn(&Plan) -> Vec<Sample>, as_json: bool, out: &mut Output) -> Outcome {
    let plan_for = |protocol| plan.with_protocol(protocol).map_err(|error| format!("--protocols: {}", error.text()));
    let raft_plan = plan_for(Protocol::Raft)?;
    let paxos_plan = plan_for(Protocol::MultiPaxos)?;

    let mut all_samples = Vec::new();
    let mut measure = |mut protocol_plan: Plan| {
        // A step can be impossible with this protocol, and would end the run unless it is changed.
        let changed_lines = protocol_plan.adapt_to(plan);
        note_changed_steps(protocol_plan.scenario().protocol, &changed_lines);

        let samples = run(&protocol_plan);
        let summary = Summary { metrics: Spread::of_each(&OF_PROTOCOLS, &samples), ..protocol_plan.summary(&samples) };
        all_samples.extend(samples);
        summary
    };
    let raft = measure(raft_plan);
    let paxos = measure(paxos_plan);
    note_limits(&all_samples);

    if as_json {
        writeln!(out, "{}", serde_json::json!({ "raft": raft, "multiPaxos": paxos }))?;
    } else {
        writeln!(out, "{}", as_text(&raft, &paxos, Measure::of_load(&all_samples)))?;
    }
    Ok(verdict(raft.is_well() && paxos.is_well()))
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

fn as_text(raft: &Summary, paxos: &Summary, load_measures: &[Measure]) -> String {
    let mut rows = vec![["", "Raft: median", "p99", "Multi-Paxos: median", "p99"].map(str::to_owned)];
    for metric in load_measures.iter().chain(&OF_PROTOCOLS) {
        let [raft_median, raft_p99] = median_and_p99(raft, metric);
        let [paxos_median, paxos_p99] = median_and_p99(paxos, metric);
        rows.push([metric.title.to_owned(), raft_median, raft_p99, paxos_median, paxos_p99]);
    }

    let mut lines = aligned(&rows);
    lines.push(format!("\nRuns of each protocol: {}. Settings that only Raft has are off for both.", raft.runs));
    for (protocol, summary) in [(Protocol::Raft, raft), (Protocol::MultiPaxos, paxos)] {
        let violations = summary.violations.iter().map(|violation| violation.sentence(summary.runs));
        let problems = summary.problems.iter().map(|problem| problem.sentence(summary.runs));
        lines.extend(violations.chain(problems).map(|remark| format!("{}: {remark}", protocol.title())));
    }
    lines.join("\n")
}

fn median_and_p99(summary: &Summary, metric: &Measure) -> [String; 2] {
    match summary.metrics.iter().find(|spread| spread.metric == metric.name) {
        Some(spread) => [spread.p50, spread.p99].map(|ranked| with_unit(metric.unit, ranked.value)),
        None => ["-", "-"].map(str::to_owned),
    }
}
