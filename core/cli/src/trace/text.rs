//! The output of `raftlab trace` as text.

use std::io::{self, Write};

use raft_sim_engine::share_link::{View, encode};
use raft_sim_traces::{Failure, Finding, Format, Gap, LeaderInterval, Leadership, MOST_TABLES, Report, Sighting};

use super::{location, sighting_location};
use crate::log_advice;
use crate::output::count;
use crate::suite::shell_word;

/// The most lost leaders that are explained before the result. The table of leaders has all of them.
const MAX_CAUSES: usize = 3;

const TIMESTAMP_WIDTH: usize = 23;

pub(super) fn print(report: &Report, sightings: &[Sighting], files: &[String], out: &mut impl Write) -> io::Result<()> {
    print_causes(report, out)?;
    print_sightings(sightings, files, out)?;
    print_test_failure(report, out)?;
    for finding in report.all() {
        print_finding(report, finding, out)?;
    }

    print_summary(report, sightings, out)?;
    for note in &report.notes {
        writeln!(out, "note: {note}")?;
    }

    for group in report.leadership.iter().take(MOST_TABLES) {
        print_leaders(report, group, out)?;
    }
    if let Some(scenario) = report.rerun() {
        writeln!(out, "Try this in the simulator: {}", encode(&scenario, &View::default()))?;
    }
    Ok(())
}

/// Prints the problem that the recording of a failed `raftlab test` contains.
fn print_test_failure(report: &Report, out: &mut impl Write) -> io::Result<()> {
    if let Some(Failure { line, text, raft }) = &report.failure {
        writeln!(out, "{}: the test failed: {text}", location(report, *line))?;
        if !raft.is_empty() {
            writeln!(out, "    Raft does this instead: {raft}")?;
        }
    }
    Ok(())
}

fn print_finding(report: &Report, finding: &Finding, out: &mut impl Write) -> io::Result<()> {
    let Finding { line, earlier, rule, text, certainty, .. } = finding;
    let doubt = if certainty.is_violation() { "" } else { "unclear: " };
    let earlier = match *earlier {
        None => String::new(),
        Some(line) if report.files.len() == 1 => {
            let (_, line_in_file) = report.place(line);
            format!(" (see line {line_in_file})")
        }
        Some(line) => format!(" (see {})", location(report, line)),
    };

    writeln!(out, "{}: {doubt}{}: {text}{earlier} [{}]", location(report, *line), rule.name(), rule.section())?;
    if let Some(explanation) = certainty.text() {
        writeln!(out, "    {explanation}")?;
    }
    Ok(())
}

fn print_summary(report: &Report, sightings: &[Sighting], out: &mut impl Write) -> io::Result<()> {
    // `findings` are certain violations, whereas a correct program can have written the `unclear` ones.
    let more = if report.more { " or more" } else { "" };
    let verdict = match (report.findings.len(), report.unclear.len()) {
        (0, 0) if report.failure.is_some() => "1 problem".to_owned(),
        (0, 0) if looks_healthy(report, sightings) => "ok".to_owned(),
        (0, 0) => "no violation".to_owned(),
        (0, unclear) => format!("no violation is certain, {unclear}{more} unclear"),
        (violations, _) => format!("{}{more}", count(violations as u64, "violation")),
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
    )
}

/// Returns false if the log shows a known problem, or a cluster without a leader.
fn looks_healthy(report: &Report, sightings: &[Sighting]) -> bool {
    let is_real_cluster = matches!(report.format, Format::EtcdServer | Format::Hashicorp | Format::Nats);
    let never_has_leader = is_real_cluster && report.leadership.is_empty();
    sightings.is_empty() && report.leaderless.is_none() && !never_has_leader
}

/// Prints why the cluster lost its leaders, each with the line that shows the cause, and elections without a winner.
fn print_causes(report: &Report, out: &mut impl Write) -> io::Result<()> {
    for (LeaderInterval { leader, term, .. }, line) in report.causes().take(MAX_CAUSES) {
        let term = term.map(|term| format!(" in term {term}")).unwrap_or_default();
        writeln!(out, "{}: {leader} loses its leadership{term}: {}", location(report, line.line), line.meaning)?;
    }
    if let Some(evidence) = &report.leaderless {
        writeln!(out, "{}: {}", location(report, evidence.line), evidence.meaning)?;
    }
    Ok(())
}

/// Prints each known problem at its first line. Only the first problem, which explains most, gets advice.
pub(super) fn print_sightings(sightings: &[Sighting], files: &[String], out: &mut impl Write) -> io::Result<()> {
    for (index, sighting) in sightings.iter().enumerate() {
        writeln!(out, "{}: {}", sighting_location(sighting, files), sighting.sentence())?;
        if index == 0 {
            write!(out, "{}", log_advice::as_text(&sighting.advice, "    "))?;
            if let Some(scenario) = sighting.advice.scenario {
                writeln!(out, "    See the mechanism: raftlab run {}", shell_word(format!("#demo={scenario}")))?;
            }
        }
    }
    Ok(())
}

/// Prints who led, and for how long there was no leader.
fn print_leaders(report: &Report, group: &Leadership, out: &mut impl Write) -> io::Result<()> {
    let name = group.group.as_ref().map(|name| format!(" of {name}")).unwrap_or_default();
    let width = group.leaders.iter().map(|interval| interval.leader.chars().count()).fold("leader".len(), usize::max);
    let row = |[term, leader, from, to, after]: [&str; 5]| {
        format!("{term:>8}  {leader:width$}  {from:TIMESTAMP_WIDTH$}  {to:TIMESTAMP_WIDTH$}  {after}")
    };

    let zone = if report.are_times_utc { ", times in UTC" } else { "" };
    writeln!(out, "\nLeaders{name}{zone}:")?;
    writeln!(out, "{}", row(["term", "leader", "from", "to", "no leader after it for"]))?;
    for interval in &group.leaders {
        let term = interval.term.map_or("?".to_owned(), |term| term.to_string());
        let from = interval.from.to_string();
        let to = interval.lost.map_or(String::new(), |(at, _)| at.to_string());
        writeln!(out, "{}", row([&term, &interval.leader, &from, &to, &ending_text(report, interval)]))?;
    }

    // Another server can have won without a line in these logs.
    if group.leaders.last().is_some_and(|interval| interval.lost.is_some()) {
        writeln!(out, "No line names a later leader.")?;
    }
    if let Some(sum) = report.gaps(group).reduce(Gap::plus) {
        writeln!(out, "No leader for {} in all, {}.", sum.text(), count(report.gaps(group).count() as u64, "time"))?;
    }
    Ok(())
}

/// Returns the time without a leader that follows an interval, and its reason in brackets.
fn ending_text(report: &Report, interval: &LeaderInterval) -> String {
    let Some(ending) = report.ending(interval) else { return String::new() };
    let gap = ending.gap.map(|gap| format!("{} ", gap.text())).unwrap_or_default();
    format!("{gap}({})", ending.reason.text())
}
