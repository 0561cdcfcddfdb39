//! `cargo xtask explore-table`: compares the guided search with a random one, and writes the table of
//! docs/benchmarks.md.

use std::fs;
use std::process::Command;

use serde_json::Value;

use crate::run::{Outcome, cargo, root};

const PAGE: &str = "docs/benchmarks.md";
const START: &str = "<!-- table: blind -->\n";
const END: &str = "<!-- end -->";

/// Bugs that show only after several rare states in a row.
const HARD: [&str; 8] = [
    "commit-old-term",
    "nack-sets-match",
    "match-kept-across-terms",
    "stream-ack-unverified",
    "stream-no-handshake-check",
    "conf-before-current-term-commit",
    "old-snapshot-installed",
    "lease-not-checked",
];

/// Compares the guided search with a random one. One thread gives the same result on each machine.
pub fn table(events: &str) -> Outcome {
    let mut rows = String::from("| bug | guided | random |\n|---|--:|--:|\n");
    let mut found = [0, 0];
    for bug in HARD {
        let search = |more: &[&str]| {
            let printed = explore(&[&["--json", "--jobs", "1", "--bug", bug, "--events", events], more].concat())?;
            serde_json::from_str::<Value>(&printed).map_err(|error| format!("{bug}: {error}"))
        };
        let reports = [search(&[])?, search(&["--blind"])?];
        let [guided, random] = reports.each_ref().map(effort);
        let row = format!("| `{bug}` | {guided} | {random} |\n");
        print!("{row}");
        rows += &row;
        for (found, report) in found.iter_mut().zip(&reports) {
            *found += u32::from(!report["found"].is_null());
        }
    }
    let [guided, random] = found;
    replace(&format!("{rows}\nOf {} bugs the guided search finds {guided} and the random one {random}.\n", HARD.len()))
}

/// Runs `raftlab explore` and returns its output.
fn explore(options: &[&str]) -> Outcome<String> {
    let mut command: Command = cargo();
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

fn effort(report: &Value) -> String {
    if report["found"].is_null() { "not found".into() } else { report["events"].to_string() }
}

/// Replaces the table of the page.
fn replace(rows: &str) -> Outcome {
    let file = root().join(PAGE);
    let page = fs::read_to_string(&file).map_err(|error| format!("{PAGE}: {error}"))?;
    let (before, rest) = page.split_once(START).ok_or(format!("{PAGE} has no {START}"))?;
    let (_, after) = rest.split_once(END).ok_or(format!("{PAGE} has no {END}"))?;
    fs::write(&file, format!("{before}{START}{rows}{END}{after}")).map_err(|error| format!("{PAGE}: {error}"))?;
    println!("{rows}");
    Ok(())
}
