//! `cargo xtask explore-table`: compares the guided search with a random one, and writes the table of
//! docs/benchmarks.md.

use std::fs;

use serde_json::Value;

use crate::run::{Outcome, cargo, root};

const PAGE: &str = "docs/benchmarks.md";
const START: &str = "<!-- table: blind -->\n";
const END: &str = "<!-- end -->";

/// Bugs that show only after several rare states in a row.
const HARD_BUGS: [&str; 8] = [
    "commit-old-term",
    "nack-sets-match",
    "match-kept-across-terms",
    "stream-ack-unverified",
    "stream-no-handshake-check",
    "conf-before-current-term-commit",
    "old-snapshot-installed",
    "lease-not-checked",
];

/// Writes the number of events that each search needs for each bug. A search gives up after `max_events`.
pub fn table(max_events: &str) -> Outcome {
    let mut rows = String::from("| bug | guided | random |\n|---|--:|--:|\n");
    let mut guided_finds = 0;
    let mut random_finds = 0;

    for bug in HARD_BUGS {
        let guided = events_to_find(bug, max_events, &[])?;
        let random = events_to_find(bug, max_events, &["--blind"])?;
        guided_finds += u32::from(guided.is_some());
        random_finds += u32::from(random.is_some());

        let [guided, random] = [guided, random].map(|events| events.unwrap_or_else(|| "not found".into()));
        let row = format!("| `{bug}` | {guided} | {random} |\n");
        print!("{row}");
        rows += &row;
    }

    replace_table(&format!(
        "{rows}\nOf {} bugs the guided search finds {guided_finds} and the random one {random_finds}.\n",
        HARD_BUGS.len()
    ))
}

/// Runs one search, and returns its number of events if it finds the bug.
fn events_to_find(bug: &str, max_events: &str, options: &[&str]) -> Outcome<Option<String>> {
    // One thread gives the same result on each machine.
    let printed = explore(&[&["--json", "--jobs", "1", "--bug", bug, "--events", max_events], options].concat())?;
    let report: Value = serde_json::from_str(&printed).map_err(|error| format!("{bug}: {error}"))?;
    Ok(if report["found"].is_null() { None } else { Some(report["events"].to_string()) })
}

/// Runs `raftlab explore` and returns its output.
fn explore(options: &[&str]) -> Outcome<String> {
    let mut command = cargo();
    command.args(["run", "--quiet", "--release", "--package", "raftlab", "--", "explore"]).args(options);
    // A search needs no page.
    command.env("RAFTLAB_PAGE", "none");

    let output = command.output().map_err(|error| format!("cargo: {error}"))?;
    match output.status.code() {
        // Exit code 1: a search found a schedule.
        Some(0 | 1) => Ok(String::from_utf8_lossy(&output.stdout).into_owned()),
        _ => Err(String::from_utf8_lossy(&output.stderr).into_owned()),
    }
}

fn replace_table(rows: &str) -> Outcome {
    let file = root().join(PAGE);
    let page = fs::read_to_string(&file).map_err(|error| format!("{PAGE}: {error}"))?;
    let (before, rest) = page.split_once(START).ok_or(format!("{PAGE} has no {START}"))?;
    let (_, after) = rest.split_once(END).ok_or(format!("{PAGE} has no {END}"))?;

    fs::write(&file, format!("{before}{START}{rows}{END}{after}")).map_err(|error| format!("{PAGE}: {error}"))?;
    println!("{rows}");
    Ok(())
}
