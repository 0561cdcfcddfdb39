//! `raftlab explore --table`: the effort to find each bug, as a Markdown table.

use std::io::Write;
use std::process::ExitCode;

use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::Protocol;

use super::Explore;
use super::report::{Finding, Report};
use crate::outcome::Outcome;
use crate::output::Output;

/// Searches for every bug that violates a safety property and prints a row for each, or an object with `--json`. The
/// search knows only the name of the bug.
pub fn print(search: &Explore, out: &mut Output) -> Outcome {
    let bugs: Vec<Bug> = Bug::of_both_protocols()
        .filter(|bug| Protocol::of_bug(*bug) == search.protocol() && bug.row().breaks.is_some())
        .collect();
    if search.json { print_json(search, &bugs, out) } else { print_markdown(search, &bugs, out) }
}

fn print_json(search: &Explore, bugs: &[Bug], out: &mut Output) -> Outcome {
    for &bug in bugs {
        let mut row = serde_json::to_value(search_for(bug, search)?)?;
        row["bug"] = bug.name().into();
        writeln!(out, "{row}")?;
    }
    Ok(ExitCode::SUCCESS)
}

fn print_markdown(search: &Explore, bugs: &[Bug], out: &mut Output) -> Outcome {
    let head = "| bug | breaks | seed | runs | events | CPU seconds | steps found | steps left | servers |";
    writeln!(out, "{head}\n|---|---|--:|--:|--:|--:|--:|--:|--:|")?;

    let mut found = 0;
    for &bug in bugs {
        let report = search_for(bug, search)?;
        let name = bug.name();
        let effort = format!("{} | {} | {}", report.runs, report.events, report.cpu_seconds());
        match report.found {
            Some(Finding { promise, seed, found_ops, ops, servers, .. }) => {
                found += 1;
                let property = promise.unwrap_or_default();
                writeln!(out, "| `{name}` | {property} | {seed} | {effort} | {found_ops} | {ops} | {servers} |")?;
            }
            None => writeln!(out, "| `{name}` | not found | | {effort} | | | |")?,
        }
    }

    writeln!(out, "\n{found} of {} found.", bugs.len())?;
    Ok(ExitCode::SUCCESS)
}

fn search_for(bug: Bug, search: &Explore) -> Result<Report, String> {
    Explore { bugs: vec![bug], from: None, ..search.clone() }.search()
}
