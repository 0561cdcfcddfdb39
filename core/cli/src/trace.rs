//! `raftlab trace`: checks the log of another implementation for violations.
//!
//! The check has two results. The [`Report`] has the violations and the leaders, and numbers the lines of all files
//! as one merged log. A [`Sighting`] is a known problem of real clusters that some lines show, such as a slow disk.

mod json;
mod text;

use std::io::{BufWriter, Write};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueHint};
use raft_sim_scenario as scenario;
use raft_sim_traces::{Format, Reading, Report, Sighting, TraceError};

use crate::log_file::read_logs;
use crate::outcome::{Outcome, verdict};
use crate::output::Output;

/// Check the log of another implementation for Raft safety violations
///
/// For the recording of a failed `raftlab test`, it also prints the problem of the test. For the logs of a real
/// cluster, it prints the known problems, the leaders, and why they were lost.
#[derive(Args)]
pub struct Trace {
    /// The log, or - for standard input; the logs of several servers are merged by time
    #[arg(value_name = "FILE", value_hint = ValueHint::FilePath, required = true)]
    files: Vec<String>,
    /// Set the format of the log [default: detected]
    #[arg(long, value_name = "NAME", value_parser = formats())]
    format: Option<Format>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    /// Print only a scenario with the same faults, for `raftlab run` or the page
    #[arg(long, conflicts_with = "json")]
    scenario: bool,
}

fn formats() -> impl TypedValueParser<Value = Format> {
    let names = PossibleValuesParser::new(Format::ALL.map(|(_, name)| name));
    names.map(|name| Format::find(&name).expect("the parser accepts only names of formats"))
}

impl Trace {
    /// Checks the log and prints a line for each violation.
    pub fn run(self, out: &mut Output) -> Outcome {
        let (report, sightings) = check(read_logs(&self.files)?, self.format);
        let report = match report {
            Ok(report) => report,
            Err(error) => {
                let prints_text = !self.json && !self.scenario;
                if prints_text && !sightings.is_empty() {
                    text::print_sightings(&sightings, &self.files, out)?;
                    // The error would discard the file of `--out`.
                    out.finish()?;
                }
                return Err(self.error_text(&error).into());
            }
        };

        let mut out = BufWriter::new(out);
        if self.scenario {
            let no_scenario = "no scenario: the log does not say who leads, or its lines have no time stamps";
            out.write_all(scenario::format(&report.rerun().ok_or(no_scenario)?).as_bytes())?;
        } else if self.json {
            writeln!(out, "{}", json::report_json(&report, &sightings))?;
        } else {
            text::print(&report, &sightings, &self.files, &mut out)?;
        }
        out.flush()?;
        Ok(verdict(report.findings.is_empty() && report.failure.is_none()))
    }

    /// Puts the file before an error, unless the error is about several files together.
    fn error_text(&self, error: &TraceError) -> String {
        let is_about_one_line = error.line > 0;
        match self.files.get(error.file) {
            Some(file) if is_about_one_line => format!("{file}:{error}"),
            Some(file) if self.files.len() == 1 => format!("{file}: {error}"),
            _ => error.to_string(),
        }
    }
}

/// Checks logs, each given as its name and text. A log that is refused can still have sightings.
fn check(files: Vec<(String, String)>, format: Option<Format>) -> (Result<Report, TraceError>, Vec<Sighting>) {
    let mut reading = match Reading::of_files(files, format) {
        Ok(reading) => reading,
        Err(error) => return (Err(error), Vec::new()),
    };

    // One call is not enough even without a limit: the lines are read first, and checked in a later call.
    let mut is_complete = Ok(false);
    while is_complete == Ok(false) {
        is_complete = reading.go_on(u64::MAX);
    }

    let sightings = reading.sightings().to_vec();
    let report = is_complete.and_then(|_| reading.end()).map(|(report, _replay)| report);
    (report, sightings)
}

/// Returns `FILE:LINE` for a line of the merged log.
fn location(report: &Report, line: u64) -> String {
    let (file, line) = report.place(line);
    format!("{}:{line}", report.files.get(file).map_or("", String::as_str))
}

/// Returns `FILE:LINE` for the first line that shows a known problem.
fn sighting_location(sighting: &Sighting, files: &[String]) -> String {
    format!("{}:{}", files.get(sighting.file).map_or("", String::as_str), sighting.line)
}
