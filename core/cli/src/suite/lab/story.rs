//! The story of a lab's run in the student's terms: handlers, calls, fields, the Persister and `applyCh`.
//!
//! The line of a step has its cause and its results: `S1 (me=0): election timeout → is candidate, term 2, saves`.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Index, ServerId, Time};
use raft_sim_engine::programs::fields::LostValue;
use raft_sim_explain::export::millis;
use raft_sim_scenario::programs::extensions::WAKE;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::{Effect, Input, Report, What};

use super::effects::{applied_indexes, bytes_of};
use super::message::LabMessage;
use super::steps::{LabStep, Variable, brief, is_time, with_me};
use crate::suite::events::describe_role_and_term;
use crate::suite::story::{StoryLine, shape};

/// Returns a line for each event. `steps` has one item for each `What::Step` of the run, and `key_steps` has the record
/// indexes of those that a report names.
pub fn events(run: &Answered, steps: &[LabStep], key_steps: &BTreeSet<usize>) -> Vec<StoryLine> {
    let mut narrator = Narrator::default();
    let mut steps = steps.iter();
    let mut lines = Vec::new();
    for record in &run.played.records {
        lines.extend(match &record.what {
            What::Step { .. } => steps.next().and_then(|step| narrator.line(step, key_steps.contains(&step.record))),
            _ => StoryLine::of_scenario(record),
        });
    }
    lines
}

/// The knowledge about the steps so far.
#[derive(Default)]
struct Narrator {
    reports: BTreeMap<ServerId, Report>,
    /// The requests that have arrived, each with its time.
    requests: BTreeMap<CallId, (Time, LabMessage)>,
    applied: BTreeSet<(ServerId, Index)>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct CallId {
    caller: ServerId,
    receiver: ServerId,
    number: u64,
}

impl Narrator {
    /// Describes a step, unless it is a wake-up in which nothing happens.
    fn line(&mut self, step: &LabStep, is_key: bool) -> Option<StoryLine> {
        let answer = &step.answer;
        let cause = self.cause(step);
        let mut results = self.state_changes(step);
        results.extend(field_changes(step));
        let is_quiet = results.is_empty() && is_routine(step) && !is_key;

        results.extend(self.effects(step));
        if let Some(note) = &answer.note {
            results.push(format!("note: {note}"));
        }
        let results = results.join(", ");

        let printed: Vec<String> = step.answer.printed.iter().map(ToString::to_string).collect();
        let text = match cause {
            Some(cause) if results.is_empty() => cause,
            Some(cause) => format!("{cause} → {results}"),
            None if !results.is_empty() => results,
            None if !printed.is_empty() => "prints".into(),
            None => return None,
        };
        let text = format!("{}: {text}", with_me(step.server));

        let mut is_progress = false;
        for index in applied_indexes(answer) {
            is_progress |= self.applied.insert((step.server, index));
        }

        // Without a shape, a key step is never folded with similar ones.
        let shape = (!is_key).then(|| shape(&text));
        Some(StoryLine { at: step.at, text, printed, shape, is_action: false, is_quiet, is_progress, is_key })
    }

    /// Describes the input, and remembers a request for its reply. A wake-up has no name in the student's code.
    fn cause(&mut self, step: &LabStep) -> Option<String> {
        Some(match step.input {
            Input::Start(start) => {
                let sizes: Vec<String> = start
                    .disk
                    .iter()
                    .filter_map(|(key, value)| Some(format!("{} bytes of {key}", bytes_of(value)?)))
                    .collect();
                if sizes.is_empty() { "Make".into() } else { format!("Make with {}", sizes.join(" and ")) }
            }
            Input::Message { from, body } => {
                let message = LabMessage::read(body);
                if !message.is_request {
                    return Some(format!("{from}'s reply to {}: {}", message.method, message.content()));
                }
                let text = format!("{}{} from {from}", message.method, message.content());
                let call = CallId { caller: *from, receiver: step.server, number: message.call };
                self.requests.insert(call, (step.at, message));
                text
            }
            Input::Timer(timer) if &**timer == WAKE => return None,
            Input::Timer(_) => "election timeout".into(),
            Input::Command { command, .. } => format!("Start(\"{command}\")"),
            Input::Snapshot { index, .. } => format!("Snapshot({index})"),
            other => other.in_words(),
        })
    }

    /// Describes a new role, term or vote.
    fn state_changes(&mut self, step: &LabStep) -> Vec<String> {
        let report = &step.answer.report;
        let before = self.reports.entry(step.server).or_default();
        if matches!(step.input, Input::Start(_)) {
            *before = Report::default();
        }

        let mut parts = describe_role_and_term(before, report);
        let is_new_vote = (before.term, before.vote) != (report.term, report.vote);
        if is_new_vote && let Some(vote) = report.vote.flatten() {
            parts.push(format!("votes for {vote}"));
        }

        before.update(report);
        parts
    }

    fn effects(&self, step: &LabStep) -> Vec<String> {
        let mut parts: Vec<String> = Vec::new();
        for effect in &step.answer.effects {
            match effect {
                Effect::Send { to, body, .. } => {
                    let message = LabMessage::read(body);
                    if message.is_request {
                        push_call(&mut parts, &message.method, *to);
                    } else {
                        parts.push(self.reply(step, *to, &message));
                    }
                }
                // The adapter always writes the state, and adds the snapshot only if it has changed.
                Effect::Write { data, .. } if data.len() > 1 => parts.push("saves state and snapshot".into()),
                Effect::Write { .. } => parts.push("saves".into()),
                Effect::Apply { index, command } => parts.push(format!("applies {index} \"{command}\"")),
                Effect::Restore { index, .. } => parts.push(format!("restores the snapshot at index {index}")),
                Effect::Reject { .. } => parts.push("is not the leader".into()),
                _ => {}
            }
        }
        parts
    }

    /// Describes a reply. A delayed reply also quotes its request, whose own line may be far above or left out.
    fn reply(&self, step: &LabStep, to: ServerId, reply: &LabMessage) -> String {
        let is_immediate = match step.input {
            Input::Message { from, body } => *from == to && LabMessage::read(body).call == reply.call,
            _ => false,
        };

        let replies = format!("replies {}", reply.content());
        match self.requests.get(&CallId { caller: to, receiver: step.server, number: reply.call }) {
            Some((at, request)) if !is_immediate => {
                format!("{replies} to {to}'s {}{} of {}", request.method, request.content(), millis(*at))
            }
            _ => replies,
        }
    }
}

/// Returns true if neither the input nor the effects of a step are worth a line.
fn is_routine(step: &LabStep) -> bool {
    let answer = &step.answer;
    let only_sends_and_saves =
        answer.effects.iter().all(|effect| matches!(effect, Effect::Send { .. } | Effect::Write { .. }));
    only_sends_and_saves && answer.note.is_none() && !matches!(step.input, Input::Start(_) | Input::Snapshot { .. })
}

/// Describes the fields that a step changes, and the persistent ones that a restart has lost.
fn field_changes(step: &LabStep) -> Vec<String> {
    let mut parts = Vec::new();
    for field in step.changes.iter().filter(|field| !is_time(field)) {
        let (old, new) = (brief(field.previous.as_deref().unwrap_or_default()), brief(&field.value));
        match Variable::of(field) {
            // `state_changes` describes these.
            Some(Variable::Term | Variable::Role) => {}
            // Only the page has room for collections that are not in Figure 2.
            None if field.value.ends_with([']', '}']) => {}
            _ if old == new => parts.push(format!("{} changes", field.name)),
            _ => parts.push(format!("{} {old}→{new}", field.name)),
        }
    }

    for LostValue { before, after, .. } in &step.lost {
        if matches!(Variable::of(before), Some(Variable::Term | Variable::Vote | Variable::Log)) {
            parts.push(format!("has lost {} {}→{}", before.name, brief(&before.value), brief(after)));
        }
    }
    parts
}

/// Adds a call. Consecutive calls of one method share a part: `calls RequestVote on S2 S3`.
fn push_call(parts: &mut Vec<String>, method: &str, to: ServerId) {
    let calls = format!("calls {method} on");
    match parts.last_mut() {
        Some(last) if last.starts_with(&calls) => *last += &format!(" {to}"),
        _ => parts.push(format!("{calls} {to}")),
    }
}
