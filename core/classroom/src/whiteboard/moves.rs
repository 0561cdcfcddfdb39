//! The moves of a story: their names, and the scenario with one more or one less.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Heal, Scenario, Select, Step, Trigger, format_action};

use super::setup::Setup;

/// Returns the number of steps up to the first move. Captions and settings belong to the start.
pub fn steps_before_moves(scenario: &Scenario) -> usize {
    let is_no_move = |action: &Action| action.is_remark() || matches!(action, Action::Set(_));
    let is_of_start = |step: &&Step| step.trigger == Trigger::At(Time::ZERO) && step.actions.iter().all(is_no_move);
    let prelude = Setup::steps_in(scenario);
    prelude + scenario.steps[prelude..].iter().take_while(is_of_start).count()
}

/// Returns true if a story has drawn entries, and none has a value. A further entry then needs none either.
pub fn has_bare_terms(story: &Scenario) -> bool {
    let has_entries = story.starts.iter().any(|start| !start.log.is_empty()) || story.operations().next().is_some();
    story.is_drawn() && has_entries && story.operations().all(|operation| *operation == Operation::filler())
}

/// Returns the short name of a move. A rare one appears as its statement.
pub fn move_in_words(action: &Action, labels: &Labels) -> Text {
    let on = |words: Text, server: Text| text!("{words}: {server}", words, server);
    let link = |from, to| text!("{from} to {to}", from = Text::verbatim(from), to = Text::verbatim(to));

    match action {
        Action::Timeout(who) => on(text!("Time out"), Text::verbatim(who)),
        Action::Heartbeat(who) => on(text!("Heartbeat"), Text::verbatim(who)),
        Action::Crash(who) => on(text!("Crash"), Text::verbatim(who)),
        Action::Restart(who) => on(text!("Restart"), Text::verbatim(who)),
        Action::Isolate(who) => on(text!("Cut its links"), Text::verbatim(who)),
        Action::Heal(Heal::All) => text!("Heal links"),
        Action::Request { operation: Operation::Set { .. }, to, .. } => {
            to.map_or_else(|| text!("Write"), |who| on(text!("Write"), Text::verbatim(who)))
        }
        Action::Deliver(Select { link: Some((from, to)), .. }) => on(text!("Deliver"), link(from, to)),
        Action::Drop(Select { link: Some((from, to)), .. }) => on(text!("Drop"), link(from, to)),
        Action::Duplicate(Select { link: Some((from, to)), .. }) => on(text!("Duplicate"), link(from, to)),
        Action::Deliver(Select { kind: None, .. }) => text!("Deliver one round"),
        Action::Drop(Select { kind: None, .. }) => text!("Drop all"),
        Action::Settle(servers) if servers.is_empty() => text!("Deliver until quiet"),
        Action::Settle(servers) => on(text!("Deliver until quiet"), Text::list(servers.iter().map(Text::verbatim))),
        _ => Text::verbatim(with_server_names(&format_action(action), labels)),
    }
}

/// Replaces each word such as `S1` by the name that the author has given this server.
fn with_server_names(statement: &str, labels: &Labels) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric();
    let rename = |piece: &str| {
        let word = piece.trim_end_matches(is_separator);
        String::from(labels.named(Text::verbatim(word))) + &piece[word.len()..]
    };
    statement.split_inclusive(is_separator).map(rename).collect()
}

/// Appends steps that used to follow the time `from`. They are delayed by as much as `beginning` ends after that time.
pub(super) fn followed_by(beginning: &Scenario, later: &[Step], from: Time) -> Result<Scenario, Text> {
    let mut scenario = beginning.clone();
    scenario.steps.extend(shifted(later, from, end_of(&beginning.steps).unwrap_or(from)));
    checked(scenario)
}

/// Returns a scenario without the moves of a step. Its caption stays.
pub(super) fn without_move(scenario: &Scenario, step: usize) -> Result<Scenario, Text> {
    let mut scenario = scenario.clone();
    let mut later = scenario.steps.split_off(step + 1);

    // A step without actions has only let time pass, so the later steps become earlier by that time.
    if let (Trigger::At(until), []) = (&scenario.steps[step].trigger, &scenario.steps[step].actions[..]) {
        later = shifted(&later, *until, end_of(&scenario.steps[..step]).unwrap_or(*until));
    }

    // The step of the first move by hand also makes the network manual, which the later moves need.
    let actions = &mut scenario.steps[step].actions;
    let keeps_network = !later.is_empty() && actions.len() > 1;
    let sets_network = |action: &Action| matches!(action, Action::Set(set) if matches!(set.change, Change::Network(_)));
    actions.retain(|action| action.is_remark() || (keeps_network && sets_network(action)));

    scenario.steps.pop_if(|step| step.actions.is_empty());
    scenario.steps.extend(later);
    checked(scenario)
}

/// Returns the time of the last step, if the text says it.
fn end_of(steps: &[Step]) -> Option<Time> {
    let Some(last) = steps.last() else { return Some(Time::ZERO) };
    if let Trigger::At(time) = last.trigger { Some(time) } else { None }
}

/// Moves the absolute times of steps, so that `from` becomes `to`.
fn shifted(steps: &[Step], from: Time, to: Time) -> Vec<Step> {
    let shift = |step: &Step| match step.trigger {
        Trigger::At(time) => Step { trigger: Trigger::At(to + time.since(from)), ..step.clone() },
        _ => step.clone(),
    };
    steps.iter().map(shift).collect()
}

/// Refuses a scenario that no link could open, such as one with a move of a server that nothing adds any more.
fn checked(scenario: Scenario) -> Result<Scenario, Text> {
    scenario.clone().checked().map(|_| scenario).map_err(|mistake| mistake.text())
}
