//! The sentences that tell the reader how a log was read, or why nothing in it was checked.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::text::IncompleteLines;
use super::writers::LogPart;
use super::{Clock, LogReader, MOST_SERVERS, Moment};

const MAX_LISTED_CLUSTERS: usize = 5;

/// Returns the notes of a report. `clusters` has the first line of each cluster.
pub(crate) fn all(reader: &LogReader, clusters: &[u64], has_leaders: bool) -> Vec<Text> {
    let mut notes = Vec::new();
    notes.extend(about_clusters(reader, clusters));
    if let Some(line) = reader.first_cut_line {
        notes.push(text!("Line {line} is incomplete and was skipped.", line = reader.line_name(line)));
    }
    if reader.repeats() > 0 {
        notes.push(text!("Lines that are in the log twice count once. Skipped copies: {n}.", n = reader.repeats()));
    }
    if let Some(line) = reader.runner.parallel_from {
        notes.push(text!(
            "Several tests run at once from line {line} on. Run them one by one to get a certain result.",
            line = reader.line_name(line)
        ));
    }
    if has_leaders {
        notes.extend(about_unknown_times(reader));
    }
    if reader.has_too_many_servers {
        notes.push(text!("The log has more than {n} servers. The others were skipped.", n = MOST_SERVERS));
    }
    notes.extend(about_incomplete_lines(reader));

    for file in reader.files.iter().filter(|file| !file.is_understood && file.repeats == 0) {
        let file = Text::verbatim(&file.name);
        notes.push(text!("No line of {file} is understood, so its server was not checked.", file));
    }
    for (index, (clock, part)) in reader.clocks.iter().zip(&reader.parts).enumerate() {
        if part.has_facts && index != reader.reference_clock {
            notes.push(about_clock(*clock, part, reader));
        }
    }
    notes
}

/// Says why the table of leaders lacks some times.
fn about_unknown_times(reader: &LogReader) -> Vec<Text> {
    let mut notes = Vec::new();
    if let Some(line) = reader.parts.iter().find_map(|part| part.setbacks.values().min()) {
        notes.push(text!(
            "The time goes back on line {line}, so the times and reasons that depend on the order are unknown.",
            line = reader.line_name(*line)
        ));
    }
    if let Some(line) = reader.first_unread_date {
        notes.push(text!(
            "The date on line {line} is not understood, so such lines have no time. Write dates as 2025-05-06, for \
             example with journalctl -o short-iso.",
            line = reader.line_name(line)
        ));
    }
    notes
}

fn about_clusters(reader: &LogReader, clusters: &[u64]) -> Option<Text> {
    let groups = reader.facts.chunk_by(|a, b| a.group == b.group).count();
    if groups > 1 {
        return Some(text!("The log has {n} Raft groups, each checked on its own.", n = groups));
    }

    let later = clusters.get(1..).filter(|later| !later.is_empty())?;
    let mut lines: Vec<String> =
        later.iter().take(MAX_LISTED_CLUSTERS).map(|line| reader.merged_line_name(*line).to_string()).collect();
    if later.len() > MAX_LISTED_CLUSTERS {
        lines.push("…".into());
    }
    Some(text!(
        "The log has {n} clusters, each checked on its own: new ones begin on line {lines}.",
        n = clusters.len(),
        lines = Text::verbatim(lines.join(", "))
    ))
}

/// Compares the clock of a part with the reference.
fn about_clock(clock: Clock, part: &LogPart, reader: &LogReader) -> Text {
    let name = |part: &LogPart| Text::verbatim(reader.names.displayed(&part.name));
    let has_time_stamps = part.now != Moment::UNKNOWN;
    let file = name(part);
    let first = name(&reader.parts[reader.reference_clock]);
    if !has_time_stamps {
        return text!("The lines of {file} have no time stamps, so they come before all others.", file);
    }

    let duration = |micros: i64| Text::verbatim(Time(micros.unsigned_abs()));
    let uncertainty = clock.uncertainty.map(duration);
    if clock.correction == 0 {
        return match uncertainty {
            Some(exact) => text!("The clock of {file} agrees with that of {first} within {exact}.", file, first, exact),
            None => text!(
                "The clocks of {file} and {first} may differ: no message between the servers shows by how much.",
                file,
                first
            ),
        };
    }

    let time = duration(clock.correction);
    let by = if clock.correction > 0 { text!("{time} behind", time) } else { text!("{time} ahead", time) };
    let correction = match uncertainty {
        Some(exact) => text!("It is corrected, within {exact}.", exact),
        None => "It is corrected as little as the messages between the servers allow.".into(),
    };
    Text::sentences([text!("The clock of {file} is {by} that of {first}.", file, by, first), correction])
}

fn about_incomplete_lines(reader: &LogReader) -> Vec<Text> {
    let mut notes = Vec::new();
    let IncompleteLines { count: lines, first: line } = reader.text.without_term;
    if lines > 0 {
        notes.push(text!(
            "Lines with a vote or a leader, but without a term: {lines}. The first one is line {line}. To check these lines, print the term as \"T5\" or \"term 5\".",
            lines,
            line = reader.line_name(line)
        ));
    }

    let IncompleteLines { count: lines, first: line } = reader.text.without_server;
    if lines > 0 {
        notes.push(text!(
            "Lines with a vote or a leader, but without the name of the server: {lines}. The first one is line {line}. To check these lines, print the name as \"S1\" or \"node 1\".",
            lines,
            line = reader.line_name(line)
        ));
    }
    notes
}

/// Returns the error for a log without a substantial fact, with hints for the author of the program.
pub(crate) fn why_nothing_was_checked(reader: &LogReader) -> String {
    let reason = "no line says that a server votes, leads or stores an entry in a term";
    if !reader.server_log.sightings.is_empty() {
        return format!("the log has known problems, but the rules of Raft were not checked: {reason}");
    }

    let mut out = vec![format!("nothing was checked: {reason}")];
    out.extend(about_incomplete_lines(reader).iter().map(Text::to_string));
    out.extend(reader.first_cut_line.map(|line| format!("Line {} is incomplete.", reader.line_name(line))));
    if reader.unknown_examples.is_empty() && reader.runner.border_lines > 0 {
        out.push("The log has only lines of a test runner. Switch on the print-outs of your program.".into());
    }
    if !reader.unknown_examples.is_empty() {
        out.push("The first lines that were not understood:".into());
        out.extend(
            reader.unknown_examples.iter().map(|(number, line)| format!("  {}: {line}", reader.line_name(*number))),
        );
    }

    let example = "{\"server\":\"S1\",\"event\":\"vote\",\"term\":3,\"for\":\"S2\"}";
    out.push(format!("A line that is understood: \"S1 votes for S2 in term 3\", or {example}"));
    out.join("\n")
}
