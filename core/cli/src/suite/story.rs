//! The story of a failed run: actions, requests, and the steps of the programs that changed something.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::ServerId;
use raft_sim_explain::export::millis;
use raft_sim_scenario::programs::contract::type_of;
use raft_sim_suite::{Answer, Effect, Input, Record, Report, What};

use raft_sim_suite::protocol::shown;

/// The most characters of a message in a line.
const MOST_SHOWN: usize = 100;

/// The steps before the end that are always in the story.
const LAST: usize = 4;

/// The most lines of a story. The last ones count.
const MOST_LINES: usize = 80;

/// Returns the story of a run, one line for each event. `all` keeps the steps that changed nothing, and all lines.
pub fn story(records: &[Record], all: bool) -> Vec<String> {
    let mut reports: BTreeMap<ServerId, Report> = BTreeMap::new();
    let mut lines = Vec::new();
    let records: Vec<&Record> = records.iter().filter(|record| !record.what.is_of_picture()).collect();
    for (place, Record { at, what }) in records.iter().enumerate() {
        let text = match what {
            What::Act(action) => format!("scenario: {}", action.trim()),
            What::Client(text) => text.clone(),
            What::Sends { .. } | What::Arrives(_) | What::Crashes(_) => continue,
            What::Step { server, input, answer } => {
                let before = reports.entry(*server).or_default();
                if matches!(input, Input::Start(_)) {
                    *before = Report::default();
                }
                let changes = answer.as_ref().map(|answer| changes(before, answer));
                let is_quiet =
                    changes.as_ref().is_some_and(|(_, matters)| !matters) && !matches!(input, Input::Start(_));
                if is_quiet && !all && place + LAST < records.len() {
                    continue;
                }
                let what = match changes {
                    None => "no valid answer".to_owned(),
                    Some((text, _)) if text.is_empty() => "does nothing".to_owned(),
                    Some((text, _)) => text,
                };
                format!("{server}: {} → {what}", arrives(input))
            }
        };
        lines.push(format!("{:>12}  {text}", millis(*at)));
    }
    if lines.len() > MOST_LINES && !all {
        lines = last_rounds(lines);
    }
    let surplus = lines.len().saturating_sub(MOST_LINES);
    if surplus > 0 && !all {
        lines.drain(..surplus);
        lines.insert(0, format!("{:>12}  {surplus} earlier lines: --all prints them", "…"));
    }
    lines
}

/// Removes the steps of a server that it repeats later with other numbers. When nothing progresses, each round of
/// messages looks like the last one.
fn last_rounds(lines: Vec<String>) -> Vec<String> {
    // The names of servers stay.
    let without_numbers = |line: &str| {
        let (_, text) = line.split_once(" ms  ").unwrap_or(("", line));
        let mut before = ' ';
        let stays = |c: &char| core::mem::replace(&mut before, *c) == 'S' || !c.is_ascii_digit();
        text.chars().filter(stays).collect::<String>()
    };
    let mut later = BTreeSet::new();
    let is_step = |line: &str| line.contains(" → ");
    let mut kept: Vec<String> =
        lines.into_iter().rev().filter(|line| later.insert(without_numbers(line)) || !is_step(line)).collect();
    kept.reverse();
    kept
}

fn arrives(input: &Input) -> String {
    match input {
        Input::Start(start) if start.disk.is_empty() => "starts with an empty disk".to_owned(),
        Input::Start(start) => {
            let disk: Vec<String> = start.disk.iter().map(|(key, value)| format!("{key}={value}")).collect();
            format!("starts with {}", shown(&disk.join(" "), MOST_SHOWN))
        }
        Input::Message { from, body } => format!("message from {from} {}", shown(body, MOST_SHOWN)),
        Input::Timer(timer) => format!("timer \"{timer}\""),
        Input::Written(id) => format!("write {id} is on disk"),
        Input::Command { id, command } => format!("command \"{command}\" (request {id})"),
        Input::Read { id } => format!("read (request {id})"),
        Input::Change { id, voters } => format!("change to voters {} (request {id})", names(voters)),
        Input::Snapshot { index, .. } => format!("snapshot at index {}", index.0),
    }
}

fn names(servers: &[ServerId]) -> String {
    servers.iter().map(ServerId::to_string).collect::<Vec<_>>().join(" ")
}

fn sends((kind, to): (String, Vec<ServerId>)) -> String {
    format!("sends {kind} to {}", names(&to))
}

/// Describes an answer. The second value is true if it changes more than a timer, or sends more than a reply.
fn changes(before: &mut Report, answer: &Answer) -> (String, bool) {
    let (mut parts, mut matters) = (Vec::new(), false);
    let report = &answer.report;
    if let Some(role) = report.role.filter(|role| before.role != Some(*role)) {
        parts.push(format!("is {}", role.name()));
    }
    if let Some(term) = report.term.filter(|term| before.term != Some(*term)) {
        parts.push(format!("term {term}"));
    }
    let is_new_term = report.term.is_some() && before.term != report.term;
    match report.vote {
        Some(Some(vote)) if is_new_term || before.vote != report.vote => parts.push(format!("votes for {vote}")),
        Some(None) if !is_new_term && before.vote.is_some_and(|vote| vote.is_some()) => {
            parts.push("has no vote".into())
        }
        _ => {}
    }
    before.update(report);
    matters |= !parts.is_empty();
    let mut sent: Vec<(String, Vec<ServerId>)> = Vec::new();
    for effect in &answer.effects {
        match effect {
            Effect::Send { to, body, .. } => {
                let kind = type_of(body).unwrap_or_else(|| "a message".into());
                match sent.iter_mut().find(|(other, _)| *other == kind) {
                    Some((_, all)) => all.push(*to),
                    None => sent.push((kind, vec![*to])),
                }
                continue;
            }
            Effect::SetTimer { .. } | Effect::StopTimer(_) => continue,
            Effect::Write { data, .. } => {
                // A message before a write may promise what a crash can still erase.
                parts.extend(sent.drain(..).map(sends));
                let keys: Vec<String> = data.iter().map(|(key, _)| key.to_string()).collect();
                parts.push(format!("writes {}", keys.join(" ")));
            }
            Effect::Apply { index, command } => parts.push(format!("applies {index} \"{command}\"", index = index.0)),
            Effect::Restore { index, .. } => parts.push(format!("restores the snapshot at index {}", index.0)),
            Effect::Answer(id) => parts.push(format!("answers request {id}")),
            Effect::Reject { id, leader: None } => parts.push(format!("rejects request {id}")),
            Effect::Reject { id, leader: Some(leader) } => parts.push(format!("rejects request {id}: ask {leader}")),
        }
        matters = true;
    }
    parts.extend(sent.into_iter().map(sends));
    if let Some(note) = &answer.note {
        parts.push(format!("note: {note}"));
        matters = true;
    }
    (parts.join(", "), matters)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_suite::protocol;

    #[test]
    fn a_message_before_a_write_is_before_it_in_the_story() {
        let send = r#"{"type":"send","to":2,"message":{"type":"vote"}}"#;
        let write = r#"{"type":"write","data":{"term":1}}"#;
        for (first, second, expected) in
            [(send, write, "sends vote to S2, writes term"), (write, send, "writes term, sends vote to S2")]
        {
            let answer = protocol::answer(&format!(r#"{{"effects":[{first},{second}]}}"#), false).expect("an answer");
            assert_eq!(changes(&mut Report::default(), &answer).0, expected);
        }
    }
}
