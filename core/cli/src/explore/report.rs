//! The result of a search: as text, as JSON, and merged from several machines.

use std::io::Write;

use raft_sim_scenario::MAX_BYTES;
use serde::{Deserialize, Serialize};

use crate::outcome::{Outcome, verdict};
use crate::output::Output;
use crate::source::read_text;

/// The result of a search. The names of the fields are the keys of `--json`.
#[derive(Serialize, Deserialize)]
pub struct Report {
    /// The first seed.
    pub first_seed: u64,
    /// The number of seeds that were tried.
    pub seeds: u64,
    /// The number of schedules.
    pub runs: u64,
    /// The events of all schedules.
    pub events: u64,
    /// The number of start states.
    pub worlds: u64,
    /// The most decision sequences seen from one start state.
    pub ways: u64,
    /// The most abstract states seen from one start state.
    pub states: u64,
    /// The real time of search and minimisation.
    pub millis: u64,
    /// The CPU time of the search, all threads together.
    pub busy_millis: u64,
    /// The CPU time of search and minimisation.
    pub cpu_millis: u64,
    /// The schedule with the lowest seed.
    pub found: Option<Finding>,
}

/// A schedule that reaches the goal of the search.
#[derive(Serialize, Deserialize)]
pub struct Finding {
    /// The seed that found it.
    pub seed: u64,
    /// The violated safety property; `None` if the goal was a predicate.
    pub promise: Option<String>,
    /// The length of the schedule as it was found.
    pub found_ops: u64,
    /// The length of the shortest schedule.
    pub ops: u64,
    /// The number of servers.
    pub servers: u64,
    /// The number of schedules that the minimisation tried.
    pub tests: u64,
    /// The scenario.
    pub scenario: String,
}

impl Report {
    /// Prints the result. Exit code 1 means that a schedule was found.
    pub fn print(&self, json: bool, out: &mut Output) -> Outcome {
        if json {
            // A `Value` prints its keys in alphabetical order.
            writeln!(out, "{}", serde_json::to_value(self)?)?;
        } else {
            out.write_all(self.text().as_bytes())?;
        }
        Ok(verdict(self.found.is_none()))
    }

    /// Returns the scenario with the effort as comments.
    pub fn text(&self) -> String {
        let Report { runs, events, worlds, ways, states, .. } = self;
        let effort = format!(
            "{runs} runs, {events} events, {worlds} start states, {} s, {} s of processor time, {} events/s, \
             at most {ways} decision sequences and {states} states from one start state",
            seconds(self.millis),
            self.cpu_seconds(),
            u128::from(*events) * 1_000 / u128::from(self.busy_millis.max(1))
        );

        let Some(Finding { seed, promise, found_ops, ops, servers, tests, scenario }) = &self.found else {
            return format!("no schedule found: {effort}\n");
        };
        let goal = promise.as_deref().unwrap_or("the goal");
        format!(
            "# {goal}: found by seed {seed}: {effort}\n\
             # shortened from {found_ops} to {ops} steps on {servers} servers, in {tests} attempts\n{scenario}"
        )
    }

    /// Returns the CPU time of search and minimisation in seconds: `12.3`.
    pub fn cpu_seconds(&self) -> String {
        seconds(self.cpu_millis)
    }

    /// Merges two results: the finding with the lower seed counts.
    fn merged_with(self, other: Report) -> Report {
        let found = [self.found, other.found].into_iter().flatten().min_by_key(|found| found.seed);
        Report {
            first_seed: self.first_seed.min(other.first_seed),
            seeds: self.seeds.saturating_add(other.seeds),
            runs: self.runs.saturating_add(other.runs),
            events: self.events.saturating_add(other.events),
            worlds: self.worlds.saturating_add(other.worlds),
            ways: self.ways.max(other.ways),
            states: self.states.max(other.states),
            millis: self.millis.max(other.millis),
            busy_millis: self.busy_millis.saturating_add(other.busy_millis),
            cpu_millis: self.cpu_millis.saturating_add(other.cpu_millis),
            found,
        }
    }
}

/// Formats 12,345 milliseconds as `12.3`.
fn seconds(millis: u64) -> String {
    format!("{}.{}", millis / 1_000, millis % 1_000 / 100)
}

/// Merges the results of several machines.
pub fn merge(files: &[String]) -> Result<Report, String> {
    let read = |file: &String| {
        serde_json::from_str(&read_text(file, 4 * MAX_BYTES)?)
            .map_err(|error| format!("{file}: not a result of `raftlab explore --json`: {error}"))
    };
    let reports = files.iter().map(read).collect::<Result<Vec<Report>, String>>()?;

    let merged = reports.into_iter().reduce(Report::merged_with);
    merged.ok_or_else(|| "--merge needs files: write the results of `raftlab explore --json`".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_largest_event_count_does_not_overflow() {
        let json = r#"{"first_seed": 0, "seeds": 1, "runs": 1, "events": 18446744073709551615, "worlds": 1, "ways": 1,
            "states": 1, "millis": 500, "busy_millis": 500, "cpu_millis": 500, "found": null}"#;
        let report = || serde_json::from_str::<Report>(json).expect("a report");
        let text = report().merged_with(report()).text();
        assert!(text.contains("18446744073709551615 events/s"), "{text}");
    }
}
