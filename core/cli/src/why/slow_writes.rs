//! `raftlab why FILE why are writes slow?`: the cause and a table of cures, or both as JSON.

use std::io::Write;
use std::process::ExitCode;

use raft_core::Time;
use raft_library::bottleneck::{Analysis, Figures, Latency, Obstacle, QUESTION, Report, Suggestion};
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::built_in::OfProgram;
use raft_sim_explain::export::millis;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{format, format_action};
use serde_json::{Value, json};

use crate::load_notes::note_missing_settings;
use crate::outcome::Outcome;
use crate::output::Output;

/// Answers the question for the present moment of a run.
pub(super) fn answer(timeline: &Timeline, as_json: bool, out: &mut Output) -> Outcome {
    let now = timeline.now();
    let analysis = Analysis::of(timeline).map_err(|obstacle| match obstacle {
        Obstacle::NoLoad => {
            format!("the run has no load at {}: add a line such as \"set load 1000/s\", or use --at", millis(now))
        }
        Obstacle::Programs => OfProgram.to_string(),
    })?;
    note_missing_settings(timeline.scenario());

    let report = analysis.finish();
    if as_json {
        writeln!(out, "{}", json_of(&report, now))?;
    } else {
        out.write_all(text_of(&report, now, &timeline.scenario().labels).as_bytes())?;
    }
    Ok(ExitCode::SUCCESS)
}

fn text_of(report: &Report, now: Time, labels: &Labels) -> String {
    let named = |text: &Text| labels.named(text.clone()).to_string();
    let diagnosis = &report.diagnosis;
    let mut lines = vec![named(&diagnosis.headline)];
    lines.extend(diagnosis.evidence.iter().chain(&diagnosis.recovering).map(named));
    lines.push(diagnosis.period_text(now).to_string());
    lines.push(named(&report.introduction()));
    if let Some(unchanged) = report.unchanged
        && !report.suggestions.is_empty()
    {
        lines.extend(table(unchanged, &report.suggestions, labels));
    }
    lines.push(named(&report.footnote()));

    lines.retain(|line| !line.is_empty());
    format!("{QUESTION} (at {})\n  {}\n", millis(now), lines.join("\n  "))
}

/// Returns a table with the throughput and latency without a change, and with each suggested change.
fn table(unchanged: Figures, suggestions: &[Suggestion], labels: &Labels) -> Vec<String> {
    let name_of = |suggestion: &Suggestion| labels.named(suggestion.name.clone());
    let [.., latency_heading] = Report::columns();
    let mut name_width = Report::no_change().len();
    let mut latency_width = latency_heading.len().max(unchanged.latency_text().chars().count());
    for suggestion in suggestions {
        name_width = name_width.max(name_of(suggestion).chars().count());
        latency_width = latency_width.max(suggestion.figures.latency_text().chars().count());
    }

    let row = |[name, throughput, latency]: [Text; 3]| {
        format!("  {:name_width$}  {:>8}  {:>latency_width$}", name.as_str(), throughput.as_str(), latency.as_str())
    };
    let figures_row = |name: Text, figures: Figures| row([name, figures.throughput(), figures.latency_text()]);

    let mut lines = vec![row(Report::columns()), figures_row(Report::no_change(), unchanged)];
    for suggestion in suggestions {
        let figures = figures_row(name_of(suggestion), suggestion.figures);
        lines.push(format!("{figures}  [{}]", script(suggestion).join("; ")));
        lines.extend(suggestion.warning.iter().map(|warning| format!("    {}", labels.named(warning.clone()))));
    }
    lines
}

/// Returns the actions of a change as a scenario has them.
fn script(suggestion: &Suggestion) -> Vec<String> {
    suggestion.actions.iter().map(format_action).collect()
}

fn json_of(report: &Report, now: Time) -> Value {
    let diagnosis = &report.diagnosis;
    let changes = report.suggestions.iter().map(|suggestion| {
        json!({
            "text": suggestion.name.as_str(),
            "script": script(suggestion),
            "figures": json_of_figures(suggestion.figures),
            "replayed": report.is_replayed,
            "warning": suggestion.warning.as_deref(),
            "scenario": format(&suggestion.scenario.as_played()),
        })
    });
    json!({
        "question": QUESTION,
        "at_us": now.0,
        "text": diagnosis.headline.as_str(),
        "causes": diagnosis.causes.iter().map(|cause| cause.key()).collect::<Vec<_>>(),
        "evidence": diagnosis.evidence.iter().map(Text::as_str).collect::<Vec<_>>(),
        "load": diagnosis.load,
        "keeps_up": diagnosis.keeps_up,
        "recovering": diagnosis.recovering.as_deref(),
        "continues_run": true,
        "figures": diagnosis.figures.map(json_of_figures),
        "no_change": report.unchanged.map(json_of_figures),
        "scenario": format(&report.scenario.as_played()),
        "changes": changes.collect::<Vec<_>>(),
        "no_improvement": report.without_effect.iter().map(Text::as_str).collect::<Vec<_>>(),
        "not_measured": report.not_measured.iter().chain(&report.not_in_effect).map(Text::as_str).collect::<Vec<_>>(),
        "seeds": 1,
        "cut_short": report.is_cut_short,
        "events": report.events,
    })
}

fn json_of_figures(figures: Figures) -> Value {
    json!({
        "writes_per_second": figures.tenths_per_second as f64 / 10.0,
        "median_us": figures.latency.median().map(|median| median.0),
        "p99_us": figures.writes.p99.map(|p99| p99.0),
        "from_us": figures.writes.from.0,
        "to_us": figures.writes.to.0,
        "latency_grows": figures.latency == Latency::KeepsGrowing,
    })
}
