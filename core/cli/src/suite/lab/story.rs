//! The story of a lab's run in the student's terms: handlers, calls, fields, the Persister and `applyCh`.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{ServerId, Time};
use raft_sim_engine::programs::fields::LostValue;
use raft_sim_explain::export::millis;
use raft_sim_scenario::programs::extensions::WAKE;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::{Effect, Input, Record, Report, What};

use super::contract::bytes_of;
use super::message::LabMessage;
use super::steps::{LabStep, Variable, brief, is_time, with_me};
use crate::suite::story::{StoryLine, shape};

/// Returns a line for each event. `key_steps` are the records of the steps that a report names.
pub fn events(run: &Answered, steps: &[LabStep], key_steps: &BTreeSet<usize>) -> Vec<StoryLine> {
    let (mut narrator, mut steps) = (Narrator::default(), steps.iter());
    let of_record = |record: &Record| match &record.what {
        What::Step { .. } => steps.next().and_then(|step| narrator.line(step, key_steps.contains(&step.record))),
        _ => StoryLine::of_scenario(record),
    };
    run.played.records.iter().filter_map(of_record).collect()
}

/// The knowledge about the steps so far.
#[derive(Default)]
struct Narrator {
    reports: BTreeMap<ServerId, Report>,
    /// The requests that have arrived, by their receiver, caller and call.
    requests: BTreeMap<(ServerId, ServerId, u64), (Time, LabMessage)>,
    applied: BTreeSet<(ServerId, u64)>,
}

impl Narrator {
    /// Describes a step, unless it is a wake-up in which nothing happens.
    fn line(&mut self, step: &LabStep, is_key: bool) -> Option<StoryLine> {
        let (server, answer) = (step.server, &step.extended.answer);
        let cause = self.cause(step);
        let mut parts = self.changes(step);
        let is_routine = |effect: &Effect| matches!(effect, Effect::Send { .. } | Effect::Write { .. });
        let matters = !parts.is_empty() || !answer.effects.iter().all(is_routine) || answer.note.is_some();
        parts.extend(self.effects(step));
        parts.extend(answer.note.iter().map(|note| format!("note: {note}")));
        let printed: Vec<String> = step.extended.printed.iter().map(ToString::to_string).collect();
        let text = match (cause, parts.join(", ")) {
            (None, results) if results.is_empty() && printed.is_empty() => return None,
            (None, results) if results.is_empty() => "prints".into(),
            (None, results) => results,
            (Some(cause), results) if results.is_empty() => cause,
            (Some(cause), results) => format!("{cause} → {results}"),
        };
        let text = format!("{}: {text}", with_me(server));
        let mut is_progress = false;
        for effect in &answer.effects {
            is_progress |= matches!(effect, Effect::Apply { index, .. } if self.applied.insert((server, index.0)));
        }
        let is_quiet = !matters && !is_key && !matches!(step.input, Input::Start(_) | Input::Snapshot { .. });
        let shape = (!is_key).then(|| shape(&text));
        Some(StoryLine { at: step.at, text, printed, shape, is_action: false, is_quiet, is_progress, is_key })
    }

    /// Describes the input. A wake-up has no name in the student's code.
    fn cause(&mut self, step: &LabStep) -> Option<String> {
        Some(match step.input {
            Input::Start(start) => {
                let size =
                    |(key, value): &(_, std::sync::Arc<str>)| Some(format!("{} bytes of {key}", bytes_of(value)?));
                match start.disk.iter().filter_map(size).collect::<Vec<_>>().join(" and ") {
                    sizes if sizes.is_empty() => "Make".into(),
                    sizes => format!("Make with {sizes}"),
                }
            }
            Input::Message { from, body } => {
                let message = LabMessage::read(body);
                if !message.is_request {
                    return Some(format!("{from}'s reply to {}: {}", message.method, message.content()));
                }
                let text = format!("{}{} from {from}", message.method, message.content());
                self.requests.insert((step.server, *from, message.call), (step.at, message));
                text
            }
            Input::Timer(timer) if &**timer == WAKE => return None,
            Input::Timer(_) => "election timeout".into(),
            Input::Command { command, .. } => format!("Start(\"{command}\")"),
            Input::Snapshot { index, .. } => format!("Snapshot({index})"),
            other => other.in_words(),
        })
    }

    /// Describes the changes of role, term and fields.
    fn changes(&mut self, step: &LabStep) -> Vec<String> {
        let (before, report) = (self.reports.entry(step.server).or_default(), &step.extended.answer.report);
        if matches!(step.input, Input::Start(_)) {
            *before = Report::default();
        }
        let mut parts = Vec::new();
        parts.extend(report.role.filter(|role| before.role != Some(*role)).map(|role| format!("is {}", role.name())));
        parts.extend(report.term.filter(|term| before.term != Some(*term)).map(|term| format!("term {term}")));
        let is_new_vote = (before.term, before.vote) != (report.term, report.vote);
        parts.extend(report.vote.flatten().filter(|_| is_new_vote).map(|vote| format!("votes for {vote}")));
        before.update(report);
        for field in step.changes.iter().filter(|field| !is_time(field)) {
            let (old, new) = (brief(field.previous.as_deref().unwrap_or_default()), brief(&field.value));
            match Variable::of(field) {
                Some(Variable::Term | Variable::Role) => {}
                // The page has room for the other lists.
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

    fn effects(&self, step: &LabStep) -> Vec<String> {
        let mut parts: Vec<String> = Vec::new();
        for effect in &step.extended.answer.effects {
            let part = match effect {
                Effect::Send { to, body, .. } => {
                    let message = LabMessage::read(body);
                    let calls = format!("calls {} on", message.method);
                    match parts.last_mut().filter(|last| message.is_request && last.starts_with(&calls)) {
                        Some(last) => {
                            *last += &format!(" {to}");
                            continue;
                        }
                        None if message.is_request => format!("{calls} {to}"),
                        None => self.reply(step, *to, &message),
                    }
                }
                Effect::Write { data, .. } if data.len() > 1 => "saves state and snapshot".into(),
                Effect::Write { .. } => "saves".into(),
                Effect::Apply { index, command } => format!("applies {index} \"{command}\""),
                Effect::Restore { index, .. } => format!("restores the snapshot at index {index}"),
                Effect::Reject { .. } => "is not the leader".into(),
                _ => continue,
            };
            parts.push(part);
        }
        parts
    }

    /// Describes a reply. That of a delayed handler repeats its request, which may be far above or left out.
    fn reply(&self, step: &LabStep, to: ServerId, reply: &LabMessage) -> String {
        let is_immediate = matches!(step.input, Input::Message { from, body } if *from == to && LabMessage::read(body).call == reply.call);
        match self.requests.get(&(step.server, to, reply.call)).filter(|_| !is_immediate) {
            None => format!("replies {}", reply.content()),
            Some((at, request)) => {
                format!(
                    "replies {} to {to}'s {}{} of {}",
                    reply.content(),
                    request.method,
                    request.content(),
                    millis(*at)
                )
            }
        }
    }
}
