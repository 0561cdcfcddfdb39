//! The story of a failed run: actions, requests, and the steps of the programs that changed something.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{ServerId, Time};
use raft_sim_explain::export::millis;
use raft_sim_explain::narration::is_retry;
use raft_sim_scenario::programs::contract::type_of;
use raft_sim_scenario::programs::extensions::WAKE;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::readable::{ReadableRecord, readable};
use raft_sim_suite::{Answer, Effect, Input, Record, Report, What};

use raft_sim_suite::protocol::shown;

/// The most characters of a message in a line.
const MOST_SHOWN: usize = 100;

/// The steps before the end that are always in the story.
const LAST: usize = 4;

/// The most lines of a story. The last ones count.
const MOST_LINES: usize = 80;

/// The time without progress from which the end of a run is a stall.
const STALL: Time = Time::seconds(1);

/// The number of similar events in a stall from which one line stands for all.
const REPEATS: usize = 3;

/// The log lines of a program in an excerpt, and those of one step.
const EXCERPT_PRINTS: usize = 8;
const EXCERPT_PRINTS_OF_A_STEP: usize = 3;

/// An event of the story.
#[derive(Clone, Default)]
pub struct StoryLine {
    /// The simulated time.
    pub at: Time,
    /// The sentence.
    pub text: String,
    /// The program's own log lines of a step.
    pub printed: Vec<String>,
    /// The text that similar events share. Only steps of programs and retries of clients have one.
    pub shape: Option<String>,
    /// True for an action of the scenario.
    pub is_action: bool,
    /// True for a step that changes nothing.
    pub is_quiet: bool,
    /// True for an action of the scenario, and for a step that applies a command for the first time on its server.
    pub is_progress: bool,
    /// True for a step that the report names, and that each excerpt therefore keeps.
    pub is_key: bool,
}

impl StoryLine {
    /// Returns the line of an action or of a client.
    pub fn of_scenario(Record { at, what }: &Record) -> Option<StoryLine> {
        let line = |text| StoryLine { at: *at, text, ..StoryLine::default() };
        match what {
            What::Act(action) => {
                Some(StoryLine { is_action: true, is_progress: true, ..line(format!("scenario: {}", action.trim())) })
            }
            What::Client(text) => Some(StoryLine { shape: is_retry(text).then(|| shape(text)), ..line(text.clone()) }),
            _ => None,
        }
    }

    fn render(&self) -> impl Iterator<Item = String> {
        let printed = self.printed.iter().map(|text| format!("{:>12}      | {text}", ""));
        [format!("{:>12}  {}", millis(self.at), self.text)].into_iter().chain(printed)
    }
}

/// Returns the story of a run, one line for each event. `all` keeps the steps that changed nothing, and all lines.
pub fn story(run: &Answered, all: bool) -> Vec<String> {
    story_of(events(&readable(run)), all)
}

/// Returns the story of these events.
pub fn story_of(mut lines: Vec<StoryLine>, all: bool) -> Vec<String> {
    let mut surplus = 0;
    if !all {
        condense(&mut lines);
        surplus = lines.len().saturating_sub(MOST_LINES);
    }
    let earlier = (surplus > 0).then(|| format!("{:>12}  {surplus} earlier lines: --all prints them", "…"));
    earlier.into_iter().chain(lines[surplus..].iter().flat_map(StoryLine::render)).collect()
}

/// Returns a heading and a number of events: the key steps, the last steps, the last actions, and then other late ones.
pub fn excerpt(events: &[StoryLine], count: usize) -> Vec<String> {
    let mut lines = events.to_vec();
    condense(&mut lines);
    let total = lines.len();
    let mut ranked: Vec<(usize, StoryLine)> = lines.into_iter().enumerate().collect();
    ranked.sort_by_key(|(index, line)| {
        let age = total - index;
        (!line.is_key, age > count / 2, !line.is_action, age)
    });
    ranked.truncate(count);
    let mut prints = EXCERPT_PRINTS;
    for (_, line) in &mut ranked {
        let kept = line.printed.len().min(EXCERPT_PRINTS_OF_A_STEP).min(prints);
        line.printed.drain(..line.printed.len() - kept);
        prints -= kept;
    }
    ranked.sort_by_key(|(index, _)| *index);
    let heading = if total > count { format!("The run, {count} of {total} events:") } else { "The run:".into() };
    [heading].into_iter().chain(ranked.iter().flat_map(|(_, line)| line.render())).collect()
}

/// Removes the steps that change nothing, and repetitions.
fn condense(lines: &mut Vec<StoryLine>) {
    lines.iter_mut().rev().take(LAST).for_each(|line| line.is_quiet = false);
    fold_stall(lines);
    lines.retain(|line| !line.is_quiet);
    if lines.len() > MOST_LINES {
        keep_last_rounds(lines);
    }
}

/// Returns a line for each event.
fn events(records: &[ReadableRecord]) -> Vec<StoryLine> {
    let mut reports: BTreeMap<ServerId, Report> = BTreeMap::new();
    let mut applied = BTreeSet::new();
    let mut lines = Vec::new();
    for ReadableRecord { record, printed, .. } in records {
        let line = |text| StoryLine { at: record.at, text, printed: printed.clone(), ..StoryLine::default() };
        lines.extend(match &record.what {
            What::Step { server, input, answer } => {
                let before = reports.entry(*server).or_default();
                if matches!(input, Input::Start(_)) {
                    *before = Report::default();
                }
                let changes = answer.as_ref().map(|answer| changes(before, answer));
                let is_quiet =
                    changes.as_ref().is_some_and(|(_, matters)| !matters) && !matches!(input, Input::Start(_));
                let mut is_progress = false;
                for effect in answer.iter().flat_map(|answer| &answer.effects) {
                    is_progress |= matches!(effect, Effect::Apply { command, .. } if applied.insert((server, command)));
                }
                let what = match changes {
                    None => "no valid answer".to_owned(),
                    Some((text, _)) if text.is_empty() => "does nothing".to_owned(),
                    Some((text, _)) => text,
                };
                let text = format!("{server}: {} → {what}", arrives(input));
                let whole = match input {
                    Input::Message { from, body } => &format!("{server} {from} {what} {}", with_sorted_fields(body)),
                    _ => &text,
                };
                Some(StoryLine { shape: Some(shape(whole)), is_quiet, is_progress, ..line(text) })
            }
            _ => StoryLine::of_scenario(record),
        });
    }
    lines
}

/// Shows each event that repeats in a stall once, with its number. This includes steps that change nothing: a message
/// that is rejected again and again explains the stall.
fn fold_stall(lines: &mut [StoryLine]) {
    let progress = lines.iter().rposition(|line| line.is_progress).unwrap_or_default();
    let stall = &mut lines[progress..];
    if !matches!(stall, [first, .., last] if last.at.since(first.at) >= STALL) {
        return;
    }
    let mut similar: BTreeMap<String, Vec<&mut StoryLine>> = BTreeMap::new();
    for line in stall.iter_mut().skip(1) {
        if let Some(shape) = line.shape.clone() {
            similar.entry(shape).or_default().push(line);
        }
    }
    for mut group in similar.into_values().filter(|group| group.len() >= REPEATS) {
        let Some(last) = group.pop() else { continue };
        last.text += &format!(" [{} more like this since {}]", group.len(), millis(group[0].at));
        last.is_quiet = false;
        group.into_iter().for_each(|line| line.is_quiet = true);
    }
}

/// Removes the events that repeat later with other numbers.
fn keep_last_rounds(lines: &mut Vec<StoryLine>) {
    let mut later = BTreeSet::new();
    lines.reverse();
    lines.retain(|line| line.shape.clone().is_none_or(|shape| later.insert(shape)));
    lines.reverse();
}

/// Returns a line without its numbers and lists. The names of servers and clients stay.
pub fn shape(text: &str) -> String {
    let (mut before, mut depth) = (' ', 0_usize);
    let stays = |c: &char| {
        depth = (depth + usize::from(*c == '[')).saturating_sub(usize::from(*c == ']'));
        let is_name = matches!(std::mem::replace(&mut before, *c), 'S' | 'C');
        depth == 0 && (is_name || !c.is_ascii_digit())
    };
    text.chars().filter(stays).collect()
}

/// Returns a message with its fields in an order that does not depend on its length.
fn with_sorted_fields(body: &str) -> String {
    serde_json::from_str::<serde_json::Value>(body).map_or_else(|_| body.to_owned(), |message| message.to_string())
}

fn arrives(input: &Input) -> String {
    match input {
        Input::Start(start) if start.disk.is_empty() => "starts with an empty disk".to_owned(),
        Input::Start(start) => {
            let disk: Vec<String> = start.disk.iter().map(|(key, value)| format!("{key}={value}")).collect();
            format!("starts with {}", shown(&disk.join(" "), MOST_SHOWN))
        }
        Input::Message { from, body } => format!("message from {from} {}", shown(body, MOST_SHOWN)),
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
