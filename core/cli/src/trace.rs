//! `raftlab trace`: checks the log of another implementation for violations.

use std::io;
use std::io::{BufWriter, Write};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueHint};
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario as scenario;
use raft_sim_traces::{
    Cause, Failure, Finding, Format, Gap, LeaderInterval, Leadership, Loss, Reading, Reason, Report, Sighting,
    TraceError,
};
use serde_json::{Value, json};

use crate::log_advice;
use crate::log_file::read_logs;
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, count};

/// So many causes are shown before the result. The table of leaders has all of them.
const CAUSES: usize = 3;
/// So many Raft groups are shown.
const GROUPS: usize = 5;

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
        if report.is_err() && !self.json && !self.scenario && !sightings.is_empty() {
            print_sightings(&sightings, &self.files, out)?;
            // The error below would discard the file of `--out`.
            out.finish()?;
        }
        let report = report.map_err(|error| match (self.files.get(error.file), error.line) {
            (Some(file), 0) if self.files.len() == 1 => format!("{file}: {error}"),
            (Some(file), line) if line > 0 => format!("{file}:{error}"),
            _ => error.to_string(),
        })?;
        let mut out = BufWriter::new(out);
        let again = report.rerun();
        if self.scenario {
            let none = "no scenario: the log does not say who leads, or its lines have no time stamps";
            out.write_all(scenario::format(&again.ok_or(none)?).as_bytes())?;
        } else if self.json {
            writeln!(out, "{}", to_json(&report, &sightings))?;
        } else {
            print_causes(&report, &mut out)?;
            print_sightings(&sightings, &self.files, &mut out)?;
            print(&report, is_calm(&report, &sightings), &mut out)?;
            report.leadership.iter().take(GROUPS).try_for_each(|group| print_leaders(&report, group, &mut out))?;
            if let Some(again) = again {
                writeln!(out, "Try this in the simulator: {}", encode(&again, &View::default()))?;
            }
        }
        out.flush()?;
        Ok(verdict(report.findings.is_empty() && report.failure.is_none()))
    }
}

/// Checks a log. Its known problems are there also if it has nothing to check.
fn check(files: Vec<(String, String)>, format: Option<Format>) -> (Result<Report, TraceError>, Vec<Sighting>) {
    let mut sightings = Vec::new();
    let report = Reading::of_files(files, format).and_then(|mut reading| {
        let read = std::iter::repeat_with(|| reading.go_on(u64::MAX)).find(|done| *done != Ok(false));
        sightings = reading.sightings().to_vec();
        read.transpose()?;
        Ok(reading.end()?.0)
    });
    (report, sightings)
}

/// Returns false if the log of a real cluster shows a problem, or no leader.
fn is_calm(report: &Report, sightings: &[Sighting]) -> bool {
    let is_real = matches!(report.format, Format::EtcdServer | Format::Hashicorp | Format::Nats);
    sightings.is_empty() && report.leaderless.is_none() && !(is_real && report.leadership.is_empty())
}

/// A line of the log, with its file.
fn place(report: &Report, line: u64) -> String {
    let (file, line) = report.place(line);
    format!("{}:{line}", report.files.get(file).map_or("", String::as_str))
}

/// Returns the number of a line in JSON: that in the only file, or that in the merged log of several.
fn json_line(report: &Report, line: u64) -> u64 {
    if report.files.len() > 1 { line } else { report.place(line).1 }
}

/// Prints the problem of a failed test, a line for each finding, a summary and the notes.
fn print(report: &Report, is_calm: bool, out: &mut impl Write) -> io::Result<()> {
    if let Some(Failure { line, text, raft }) = &report.failure {
        writeln!(out, "{}: the test failed: {text}", place(report, *line))?;
        if !raft.is_empty() {
            writeln!(out, "    Raft does this instead: {raft}")?;
        }
    }
    for finding in report.all() {
        let Finding { line, earlier, rule, text, certainty, .. } = finding;
        let maybe = if certainty.is_violation() { "" } else { "unclear: " };
        let earlier = earlier.map(|line| match report.files.len() {
            1 => format!(" (see line {})", report.place(line).1),
            _ => format!(" (see {})", place(report, line)),
        });
        let (place, earlier) = (place(report, *line), earlier.unwrap_or_default());
        writeln!(out, "{place}: {maybe}{}: {text}{earlier} [{}]", rule.name(), rule.section())?;
        if let Some(sure) = certainty.text() {
            writeln!(out, "    {sure}")?;
        }
    }
    let more = if report.more { " or more" } else { "" };
    let verdict = match (report.findings.len(), report.unclear.len()) {
        (0, 0) if report.failure.is_some() => "1 problem".to_owned(),
        (0, 0) if is_calm => "ok".to_owned(),
        (0, 0) => "no violation".to_owned(),
        (0, unclear) => format!("no violation is certain, {unclear}{more} unclear"),
        (wrong, _) => format!("{}{more}", count(wrong as u64, "violation")),
    };
    // The log of NATS names leaders without their terms.
    let leaders = match report.leaders {
        0 if !report.leadership.is_empty() => String::new(),
        terms => format!(", {} with a leader", count(terms as u64, "term")),
    };
    // Real servers commit without a line about it.
    let commit = if report.commit > 0 { format!(", commit index {}", report.commit) } else { String::new() };
    writeln!(
        out,
        "{verdict}: {} of {} on {} ({}, {} skipped){leaders}{commit}",
        count(report.events, "event"),
        count(report.servers as u64, "server"),
        count(report.lines, "line"),
        report.format.name(),
        report.passed,
    )?;
    report.notes.iter().try_for_each(|note| writeln!(out, "note: {note}"))
}

/// Prints why the cluster lost its leaders, each with the line that shows the cause, and elections without a winner.
fn print_causes(report: &Report, out: &mut impl Write) -> io::Result<()> {
    for Cause { leader, term, line } in report.causes.iter().take(CAUSES) {
        let term = term.map(|term| format!(" in term {term}")).unwrap_or_default();
        writeln!(out, "{}: {leader} loses its leadership{term}: {}", place(report, line.line), line.meaning)?;
    }
    report.leaderless.iter().try_for_each(|odd| writeln!(out, "{}: {}", place(report, odd.line), odd.meaning))
}

/// Prints each known problem at its first line, and the advice for the one that explains most.
fn print_sightings(sightings: &[Sighting], files: &[String], out: &mut impl Write) -> io::Result<()> {
    for (nth, sighting) in sightings.iter().enumerate() {
        writeln!(out, "{}: {}", first_line(sighting, files), sighting.sentence())?;
        if nth == 0 {
            write!(out, "{}", log_advice::as_text(&sighting.advice, "    "))?;
            if let Some(scenario) = sighting.advice.scenario {
                writeln!(out, "    See the mechanism: raftlab run '#demo={scenario}'")?;
            }
        }
    }
    Ok(())
}

fn first_line(sighting: &Sighting, files: &[String]) -> String {
    format!("{}:{}", files.get(sighting.file).map_or("", String::as_str), sighting.line)
}

/// Prints who led, and for how long there was no leader.
fn print_leaders(report: &Report, group: &Leadership, out: &mut impl Write) -> io::Result<()> {
    let name = group.group.as_ref().map(|name| format!(" of {name}")).unwrap_or_default();
    let wide = group.leaders.iter().map(|reign| reign.leader.chars().count()).max().unwrap_or(0).max("leader".len());
    writeln!(
        out,
        "\nLeaders{name}, times in UTC:\n{:>8}  {:wide$}  {:23}  {:23}  no leader after it for",
        "term", "leader", "from", "to"
    )?;
    for reign in &group.leaders {
        let term = reign.term.map_or("?".to_owned(), |term| term.to_string());
        let until = reign.lost.map_or(String::new(), |(at, _)| at.to_string());
        let after = report.ending(reign).map_or(String::new(), |ending| {
            let gap = ending.gap.map(|gap| format!("{} ", gap.text())).unwrap_or_default();
            format!("{gap}({})", reason(ending.reason))
        });
        writeln!(out, "{term:>8}  {:wide$}  {:23}  {until:23}  {after}", reign.leader, reign.from.to_string())?;
    }
    if let Some((lost, _)) = group.leaders.last().and_then(|reign| reign.lost) {
        writeln!(out, "The log shows no leader from {lost} to its end.")?;
    }
    if let Some(sum) = gaps(report, group).reduce(Gap::plus) {
        writeln!(out, "No leader for {} in all, {}.", sum.text(), count(gaps(report, group).count() as u64, "time"))?;
    }
    Ok(())
}

/// The times without a leader.
fn gaps(report: &Report, group: &Leadership) -> impl Iterator<Item = Gap> {
    group.leaders.iter().filter_map(|reign| report.ending(reign)?.gap)
}

/// Why a leader was lost, behind the time without one.
fn reason(reason: Reason) -> &'static str {
    match reason {
        Reason::Transfer => "transfer",
        Reason::Shutdown => "transfer before a stop",
        Reason::Stopped => "it stopped",
        Reason::Failed => "its disk or memory failed",
        Reason::Slow => "it hung or was slow",
        Reason::NoMajority => "no majority",
        Reason::Unreachable => "not reachable",
        _ => "no reason found",
    }
}

fn to_json(report: &Report, sightings: &[Sighting]) -> Value {
    let finding = |finding: &Finding| {
        json!({
            "line": json_line(report, finding.line),
            "earlier": finding.earlier.map(|line| json_line(report, line)),
            "rule": finding.rule.name(),
            "section": finding.rule.section(),
            "text": finding.text,
            "certainty": finding.certainty.text().map(String::from),
        })
    };
    let sighting = |sighting: &Sighting| {
        let mut problem = log_advice::as_json(sighting.problem, sighting.problem.proves, &sighting.advice);
        problem["count"] = json!(sighting.count);
        problem["line"] = json!(first_line(sighting, &report.files));
        problem["peers"] = json!(sighting.peers);
        problem["hasEnded"] = json!(sighting.has_ended);
        problem
    };
    let failure = report.failure.as_ref();
    json!({
        "format": report.format.name(),
        "lines": report.lines,
        "passedOver": report.passed,
        "events": report.events,
        "servers": report.servers,
        "clusters": report.clusters,
        "term": report.term,
        "leaders": report.leaders,
        "commit": report.commit,
        "problem": failure.map(|Failure { line, text, raft }| json!({"line": line, "text": text, "raft": raft})),
        "findings": report.findings.iter().map(finding).collect::<Vec<_>>(),
        "unclear": report.unclear.iter().map(finding).collect::<Vec<_>>(),
        "more": report.more,
        "leadership": report.leadership.iter().map(|group| leaders(group, report)).collect::<Vec<_>>(),
        "knownProblems": sightings.iter().map(sighting).collect::<Vec<_>>(),
        "notes": report.notes.iter().map(|note| note.as_str()).collect::<Vec<_>>(),
    })
}

fn leaders(group: &Leadership, report: &Report) -> Value {
    let reign = |reign: &LeaderInterval| {
        let ending = report.ending(reign);
        let gap = ending.and_then(|ending| ending.gap);
        json!({
            "term": reign.term,
            "leader": reign.leader,
            "from": reign.from.to_string(),
            "to": reign.lost.map(|(at, _)| at.to_string()),
            "cause": reign.lost.map(|(_, loss)| cause(loss)),
            "reason": ending.map(|ending| reason(ending.reason)),
            "withoutLeader": gap.map(|gap| gap.least().0),
            "withoutLeaderIs": gap.map(certainty),
            "line": place(report, reign.line),
        })
    };
    let sum = gaps(report, group).reduce(Gap::plus).unwrap_or(Gap::Exact(Default::default()));
    json!({
        "group": group.group,
        "servers": group.servers,
        "terms": group.leaders.iter().map(reign).collect::<Vec<_>>(),
        "withoutLeader": sum.least().0,
        "withoutLeaderIs": certainty(sum),
    })
}

/// The four kinds of loss in JSON.
fn cause(loss: Loss) -> &'static str {
    match loss {
        Loss::Stopped => "it stopped",
        Loss::Slow => "slow disk or too much work",
        Loss::Network => "not reachable",
        Loss::Unknown => "",
    }
}

fn certainty(gap: Gap) -> &'static str {
    match gap {
        Gap::Exact(_) => "exact",
        Gap::AtLeast(_) => "atLeast",
        _ => "unknown",
    }
}
