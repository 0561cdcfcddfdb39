//! `raftlab why FILE why are writes slow?`: the results of the experiments as a table, or as JSON.

use std::io::Write;
use std::process::ExitCode;

use raft_core::Time;
use raft_library::bottleneck::{Analysis, Figures, Latency, Obstacle, QUESTION, Report, Suggestion};
use raft_sim_engine::world::run::Run;
use raft_sim_explain::export::millis;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{format, format_action};
use serde_json::{Value, json};

use crate::load_notes::note_missing_settings;
use crate::outcome::Outcome;
use crate::output::Output;

/// Answers the question for the present moment of a run.
pub(super) fn answer(run: &Run, as_json: bool, out: &mut Output) -> Outcome {
    let now = run.world().now();
    let analysis = Analysis::of(run).map_err(|obstacle| match obstacle {
        Obstacle::NoLoad => {
            format!("the run has no load at {}: add a line such as \"set load 1000/s\", or use --at", millis(now))
        }
        Obstacle::Programs => "this question needs the built-in servers, and the run has a program".to_owned(),
    })?;
    note_missing_settings(run.scenario());
    let report = analysis.finish();
    if as_json {
        writeln!(out, "{}", json_of(&report, now))?;
    } else {
        out.write_all(text_of(&report, now).as_bytes())?;
    }
    Ok(ExitCode::SUCCESS)
}

fn text_of(report: &Report, now: Time) -> String {
    let mut lines = vec![report.headline().to_string()];
    lines.extend(report.lag.iter().map(Text::to_string));
    lines.push(report.introduction().to_string());
    if let Some(unchanged) = report.unchanged
        && !report.suggestions.is_empty()
    {
        let names = report.suggestions.iter().map(|suggestion| suggestion.name.chars().count());
        let width = names.max().unwrap_or_default().max(Report::no_change().len());
        let row = |[name, throughput, latency]: [Text; 3]| {
            format!("  {:width$}  {:>8}  {:>13}", name.as_str(), throughput.as_str(), latency.as_str())
        };
        let cells = |name: Text, figures: Figures| [name, figures.throughput(), figures.latency.text()];
        lines.push(row(Report::columns()));
        lines.push(row(cells(Report::no_change(), unchanged)));
        for suggestion in &report.suggestions {
            let figures = row(cells(suggestion.name.clone(), suggestion.figures));
            lines.push(format!("{figures}  [{}]", script(suggestion).join("; ")));
            lines.extend(suggestion.warning.iter().map(|warning| format!("    {warning}")));
        }
    }
    lines.extend(Some(report.footnote().to_string()).filter(|footnote| !footnote.is_empty()));
    format!("{QUESTION} (at {})\n  {}\n", millis(now), lines.join("\n  "))
}

/// Returns the actions of a change as a scenario has them.
fn script(suggestion: &Suggestion) -> Vec<String> {
    suggestion.actions.iter().map(format_action).collect()
}

fn json_of(report: &Report, now: Time) -> Value {
    let changes = report.suggestions.iter().map(|suggestion| {
        json!({
            "text": suggestion.name.as_str(),
            "script": script(suggestion),
            "figures": json_of_figures(suggestion.figures),
            "warning": suggestion.warning.as_deref(),
            "scenario": format(&suggestion.scenario),
        })
    });
    json!({
        "question": QUESTION,
        "at_us": now.0,
        "text": report.headline().as_str(),
        "load": report.load,
        "keeps_up": report.keeps_up(),
        "recovering": report.lag.as_deref(),
        "continues_run": report.is_stuck,
        "figures": report.unchanged.map(json_of_figures),
        "scenario": format(&report.scenario),
        "changes": changes.collect::<Vec<_>>(),
        "no_improvement": report.without_effect.iter().map(Text::as_str).collect::<Vec<_>>(),
        "seeds": report.seeds,
        "cut_short": report.is_cut_short,
        "events": report.events,
    })
}

fn json_of_figures(figures: Figures) -> Value {
    json!({
        "writes_per_second": figures.tenths_per_second as f64 / 10.0,
        "median_us": figures.latency.median().map(|median| median.0),
        "latency_grows": figures.latency == Latency::KeepsGrowing,
    })
}
