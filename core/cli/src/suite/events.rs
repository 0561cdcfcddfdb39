//! The events of a program's run as lines of a story, such as `S1: timer "election" → is candidate, term 2`.
//!
//! `story` condenses these lines. It drops the *quiet* ones, and folds those with the same *shape*, which is the text
//! without its numbers and lists.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use raft_core::ServerId;
use raft_sim_scenario::programs::contract::type_of;
use raft_sim_scenario::programs::extensions::WAKE;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::protocol::shown;
use raft_sim_suite::readable::{ReadableRecord, readable};
use raft_sim_suite::{Answer, Effect, Input, Report, What};

use super::story::{StoryLine, shape};

/// The most characters of a message in a line.
const MAX_SHOWN: usize = 100;

/// Returns a line for each event.
pub fn events(run: &Answered) -> Vec<StoryLine> {
    let mut servers: BTreeMap<ServerId, ServerHistory> = BTreeMap::new();
    let mut lines = Vec::new();
    for ReadableRecord { record, printed, .. } in readable(run) {
        match &record.what {
            What::Step { server, input, answer } => {
                let line = servers.entry(*server).or_default().line(*server, input, answer.as_ref());
                lines.push(StoryLine { at: record.at, printed, ..line });
            }
            _ => lines.extend(StoryLine::of_scenario(&record)),
        }
    }
    lines
}

#[derive(Default)]
struct ServerHistory {
    /// The state that the server has reported since its last start.
    report: Report,
    /// The commands that it has ever applied.
    applied: BTreeSet<Arc<str>>,
}

/// The description of an answer.
struct Outcome {
    text: String,
    /// True if the answer at most sends messages and changes timers.
    is_routine: bool,
    /// True if the server applies a command for the first time.
    is_progress: bool,
}

impl ServerHistory {
    /// Describes the server's next step.
    fn line(&mut self, server: ServerId, input: &Input, answer: Option<&Answer>) -> StoryLine {
        let is_start = matches!(input, Input::Start(_));
        if is_start {
            self.report = Report::default();
        }

        let outcome = match answer {
            Some(answer) => self.outcome(answer),
            None => Outcome { text: "no valid answer".to_owned(), is_routine: false, is_progress: false },
        };
        let text = format!("{server}: {} → {}", describe_input(input), outcome.text);

        // The text cuts off a long message, so the shape comes from the whole one.
        let shape = match input {
            Input::Message { from, body } => {
                shape(&format!("{server} {from} {} {}", outcome.text, with_sorted_fields(body)))
            }
            _ => shape(&text),
        };
        let is_quiet = outcome.is_routine && !is_start;
        StoryLine { text, shape: Some(shape), is_quiet, is_progress: outcome.is_progress, ..StoryLine::default() }
    }

    /// Describes an answer, and adds it to the history.
    fn outcome(&mut self, answer: &Answer) -> Outcome {
        let mut parts = describe_changes(&self.report, &answer.report);
        self.report.update(&answer.report);

        let is_routine_effect =
            |effect: &Effect| matches!(effect, Effect::Send { .. } | Effect::SetTimer { .. } | Effect::StopTimer(_));
        let is_routine = parts.is_empty() && answer.effects.iter().all(is_routine_effect) && answer.note.is_none();

        parts.extend(describe_effects(&answer.effects));
        if let Some(note) = &answer.note {
            parts.push(format!("note: {note}"));
        }
        let text = if parts.is_empty() { "does nothing".to_owned() } else { parts.join(", ") };

        let mut is_progress = false;
        for effect in &answer.effects {
            if let Effect::Apply { command, .. } = effect {
                is_progress |= self.applied.insert(command.clone());
            }
        }
        Outcome { text, is_routine, is_progress }
    }
}

/// Returns a message with its fields in an order that does not depend on its length.
fn with_sorted_fields(body: &str) -> String {
    serde_json::from_str::<serde_json::Value>(body).map_or_else(|_| body.to_owned(), |message| message.to_string())
}

fn describe_input(input: &Input) -> String {
    match input {
        Input::Start(start) if start.disk.is_empty() => "starts with an empty disk".to_owned(),
        Input::Start(start) => {
            let disk: Vec<String> = start.disk.iter().map(|(key, value)| format!("{key}={value}")).collect();
            format!("starts with {}", shown(&disk.join(" "), MAX_SHOWN))
        }
        Input::Message { from, body } => format!("message from {from} {}", shown(body, MAX_SHOWN)),
        Input::Timer(timer) if &**timer == WAKE => "wakes up".to_owned(),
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

/// Describes a new role, term or vote.
fn describe_changes(before: &Report, report: &Report) -> Vec<String> {
    let mut parts = describe_role_and_term(before, report);
    let is_new_term = report.term.is_some() && before.term != report.term;
    // `None` is a vote that is not reported, and `Some(None)` is no vote, which is normal in a new term.
    match report.vote {
        Some(Some(vote)) if is_new_term || before.vote != report.vote => parts.push(format!("votes for {vote}")),
        Some(None) if !is_new_term && before.vote.flatten().is_some() => parts.push("has no vote".into()),
        _ => {}
    }
    parts
}

pub fn describe_role_and_term(before: &Report, report: &Report) -> Vec<String> {
    let mut parts = Vec::new();
    if let Some(role) = report.role.filter(|role| before.role != Some(*role)) {
        parts.push(format!("is {}", role.name()));
    }
    if let Some(term) = report.term.filter(|term| before.term != Some(*term)) {
        parts.push(format!("term {term}"));
    }
    parts
}

/// Describes effects. Messages of one type share a phrase, which comes before the next write or at the end.
fn describe_effects(effects: &[Effect]) -> Vec<String> {
    let sends = |(kind, receivers): (String, Vec<ServerId>)| format!("sends {kind} to {}", names(&receivers));

    let mut parts = Vec::new();
    let mut sent: Vec<(String, Vec<ServerId>)> = Vec::new();
    for effect in effects {
        match effect {
            Effect::Send { to, body, .. } => {
                let kind = type_of(body).unwrap_or_else(|| "a message".into());
                match sent.iter_mut().find(|(other, _)| *other == kind) {
                    Some((_, receivers)) => receivers.push(*to),
                    None => sent.push((kind, vec![*to])),
                }
            }
            Effect::SetTimer { .. } | Effect::StopTimer(_) => {}
            Effect::Write { data, .. } => {
                // Keep the order of sends and writes: a message before a write may promise what a crash can erase.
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
    }

    parts.extend(sent.into_iter().map(sends));
    parts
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
            assert_eq!(describe_effects(&answer.effects).join(", "), expected);
        }
    }
}
