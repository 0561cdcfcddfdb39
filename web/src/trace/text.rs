//! The texts about logs of other implementations.

use raft_core::Time;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use raft_sim_traces::{Finding, Gap, Odd, Report, Sighting};

/// The title of the dialog.
pub const TITLE: &str = "Check your own Raft's log";
/// The button that opens the dialog.
pub const OPEN: &str = "Check your own Raft's log …";
/// The explanation of the dialog.
pub const ABOUT: &str = "Choose the recording of a failed `raftlab test`, or the logs of your servers: one file, or one file per server. The page does not send them to a server. Formats: lines of JSON, the output of the MIT 6.5840 labs, etcd, Consul and other programs with hashicorp/raft, NATS, Maelstrom.";
/// The button that opens files.
pub const FILE: &str = "Log files";
/// The heading of the known problems of real servers.
pub const PROBLEMS: &str = "Known problems in this log";
/// The heading of the leaders.
pub const LEADERS: &str = "Leaders";
/// The sentence under a table whose last leader was lost.
pub const NO_LATER_LEADER: &str = "No line names a later leader.";
/// The button that runs a scenario with the same faults.
pub const TRY: &str = "Try this in the simulator";
/// The button that uses the run of the page.
pub const THIS_RUN: &str = "Use this page's run";
/// The label of the field for the text of a log.
pub const PASTE: &str = "Or paste its text";
/// The button that checks the pasted text.
pub const READ: &str = "Check";
/// The label of the position in the log.
pub const PLACE: &str = "Position in the log";
/// The heading of the servers.
pub const SERVERS: &str = "Servers at this line";
/// The label of the diagram.
pub const SPACE_TIME: &str = "Space-time diagram of the log";
/// The heading of the lines.
pub const LINES: &str = "Events";
/// The heading of the findings.
pub const FINDINGS: &str = "Violations";
/// The button that goes to the start.
pub const TO_START: &str = "To the start";
/// The button that goes to the previous line.
pub const BACK: &str = "Previous line";
/// The button that goes to the next line.
pub const ON: &str = "Next line";
/// The button that goes to the end.
pub const TO_END: &str = "To the end";
/// The button that goes to the next leader.
pub const NEXT_LEADER: &str = "Next leader";
/// The button that goes to the next violation.
pub const NEXT_FINDING: &str = "Next violation";
/// The message for a log without violations.
pub const NOTHING: &str = "No violations of Raft's safety properties.";
/// The heading of an error.
const UNREADABLE: &str = "This log cannot be checked:";

/// Returns the columns of the table of leaders.
pub fn leader_columns(report: &Report) -> [Text; 6] {
    let (from, until) = if report.are_times_utc {
        (text!("From (UTC)"), text!("Until (UTC)"))
    } else {
        (text!("From"), text!("Until"))
    };
    [text!("Term"), text!("Leader"), from, until, text!("No leader after it for"), text!("Reason")]
}

/// Returns the behaviour of Raft where a program went wrong.
pub fn raft(does: &str) -> Text {
    text!("Raft does this instead: {what}", what = Text::verbatim(does))
}

/// Returns the position in a recording: its line and its time.
pub fn moment(line: Text, time: Time) -> Text {
    text!("{line}, {time}", line, time = Text::verbatim(time))
}

/// Returns the progress in percent, from `progress` in thousandths.
pub fn reading(progress: u64) -> Text {
    text!("Reading: {n} %", n = progress / 10)
}

/// Returns the size of a log.
pub fn size(report: &Report) -> Text {
    let Report { events, servers, lines, passed, leaders, commit, .. } = report;
    text!(
        "Events: {events}. Servers: {servers}. Lines: {lines} ({skipped} skipped). Terms with a leader: {terms}. Commit index: {commit}.",
        events,
        servers,
        lines,
        skipped = passed,
        terms = leaders,
        commit
    )
}

/// Returns the name of a line, with its file if there are several.
pub fn line(report: &Report, line: u64) -> Text {
    let (file, n) = report.place(line);
    line_of(&report.files, file, n)
}

fn line_of(files: &[String], file: usize, n: u64) -> Text {
    match files.get(file) {
        Some(file) if files.len() > 1 => text!("line {n} of {file}", n, file = Text::verbatim(file)),
        _ => text!("line {n}", n),
    }
}

/// Returns the line that explains why a server lost its leadership.
pub fn cause(report: &Report, leader: &str, cause: &Odd) -> Text {
    let leader = Text::verbatim(leader);
    let what = &cause.meaning;
    let place = line(report, cause.line);
    text!("{leader} loses its leadership: {what} ({place}).", leader, what, place)
}

/// Returns the sentence under a table that has only the latest leaders.
pub fn omitted_leaders(count: usize) -> Text {
    text!("Earlier leaders that are not listed: {n}. raftlab trace lists all of them.", n = count)
}

/// Returns the total time without a leader.
pub fn total_gap(gap: Gap) -> Text {
    text!("No leader for {time} in all.", time = gap.text())
}

/// Returns the meaning of a line, such as the first of the elections that no server wins.
pub fn odd_line(report: &Report, odd: &Odd) -> Text {
    text!("{place}: {what}", place = line(report, odd.line), what = &odd.meaning)
}

/// Returns a known problem at its first line. `files` has the names of all files.
pub fn sighting(sighting: &Sighting, files: &[String]) -> Text {
    text!("{place}: {what}", place = line_of(files, sighting.file, sighting.line), what = sighting.sentence())
}

/// Returns the number of violations.
pub fn verdict(report: &Report) -> Text {
    match (report.findings.len(), report.more) {
        (0, _) if report.unclear.is_empty() => NOTHING.into(),
        (0, _) => "No certain violation.".into(),
        (1, false) => "1 violation".into(),
        (n, false) => text!("{n} violations", n),
        (n, true) => text!("{n} violations or more", n),
    }
}

/// Returns a violation with its lines.
pub fn finding(report: &Report, finding: &Finding) -> Text {
    let place = line(report, finding.line);
    let what = &finding.sentence;
    match finding.earlier {
        Some(earlier) => text!("{place}: {what} (see {earlier})", place, what, earlier = line(report, earlier)),
        None => text!("{place}: {what}", place, what),
    }
}

/// Returns the error for a log that is too large.
pub fn too_large(max_bytes: usize) -> Text {
    text!("This file is too large. An event log may have up to {n} MiB.", n = max_bytes / 1024 / 1024)
}

/// Returns the error for a log that cannot be checked.
pub fn unreadable(why: Text) -> Text {
    Text::sentences([UNREADABLE.into(), why])
}

/// Returns that error for one of its files.
pub fn unreadable_file(file: &str, why: Text) -> Text {
    unreadable(text!("{place}: {what}", place = Text::verbatim(file), what = why))
}
