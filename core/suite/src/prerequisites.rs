//! Fixed scenarios that need more of a program than their stage does: snapshots among the membership changes, or joint
//! consensus. A program without these skips the scenario.
//!
//! No program declares joint consensus. So such a scenario first changes several voters without any fault, between two
//! writes, and the indexes of these writes show the number of entries that the change has taken.

use alloc::format;
use alloc::string::String;

use raft_core::{Index, ServerId};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::contract::{Effect, Feature, Input};
use raft_sim_scenario::programs::extensions::ELECTION;
use raft_sim_scenario::{Action, format_action};

use super::records::{Record, What};
use super::run::Played;

/// Returns the reason why the run of a fixed scenario says nothing about its program.
pub(crate) fn missing_prerequisite(played: &Played) -> Option<Problem> {
    let impossible =
        |action: &Action, reason: &str| Problem::Impossible { action: format_action(action), reason: reason.into() };

    if let Some(snapshot) = played.scenario.actions().find(|action| matches!(action, Action::Snapshot(_)))
        && !played.supports.contains(&Feature::Snapshot)
    {
        return Some(impossible(snapshot, "the program does not support \"snapshot\""));
    }

    let change = played.scenario.actions().find(|action| matches!(action, Action::Reconfigure { .. }))?;
    let (position, voters) = first_change(&played.records)?;
    if changed_voters(&played.scenario.servers, voters) < 2 {
        return None;
    }

    let (before, after) = played.records.split_at(position);
    let write_before = applied_indexes(before).max().unwrap_or_default();
    let write_after = applied_indexes(after).find(|index| *index > write_before);
    match write_after.map(|index| index.0 - write_before.0 - 1) {
        Some(2..) => None,
        Some(_) => Some(impossible(
            change,
            "the program has no joint consensus. It changes several voters with one entry, which is unsafe (§6), but \
             the other tests change only one at a time",
        )),
        None => Some(impossible(change, &unfinished_change(played))),
    }
}

/// Returns true if the action `timeout` cannot make the program start an election, so that no scenario can choose its
/// leader. It needs the extension of that name or a timer `election`, and must start one at the first such input.
pub(crate) fn ignores_timeouts(played: &Played) -> bool {
    let mut sets_timer = false;
    for record in &played.records {
        let What::Step { server, input, answer: Some(answer) } = &record.what else { continue };
        sets_timer |= answer.extensions.timeout;

        let is_timeout = matches!(input, Input::Timer(timer) if &**timer == ELECTION);
        if is_timeout && played.scenario.servers.contains(server) {
            return !answer.effects.iter().any(|effect| matches!(effect, Effect::Send { .. } | Effect::Write { .. }));
        }
        let is_election_timer =
            |effect: &Effect| matches!(effect, Effect::SetTimer { timer, .. } if &**timer == ELECTION);
        sets_timer |= answer.effects.iter().any(is_election_timer);
    }
    !sets_timer
}

/// Says that a change has not ended. A program may refuse it by crashing, so this skips the test, and names the crash.
fn unfinished_change(played: &Played) -> String {
    let reason = "the program does not finish a change of several voters (§6)";
    match &played.problem {
        None | Some(Problem::Expected { .. }) => reason.into(),
        Some(problem) => format!("{reason}. {problem}"),
    }
}

/// Returns the position of the operator's first request among the records, and its voters.
fn first_change(records: &[Record]) -> Option<(usize, &[ServerId])> {
    records.iter().enumerate().find_map(|(position, record)| match &record.what {
        What::Step { input: Input::Change { voters, .. }, .. } => Some((position, &voters[..])),
        _ => None,
    })
}

fn changed_voters(old: &[ServerId], new: &[ServerId]) -> usize {
    let added = new.iter().filter(|voter| !old.contains(voter)).count();
    let removed = old.iter().filter(|voter| !new.contains(voter)).count();
    added + removed
}

fn applied_indexes(records: &[Record]) -> impl Iterator<Item = Index> {
    let effects = records.iter().flat_map(|record| match &record.what {
        What::Step { answer: Some(answer), .. } => &answer.effects[..],
        _ => &[],
    });
    effects.filter_map(|effect| match effect {
        Effect::Apply { index, .. } => Some(*index),
        _ => None,
    })
}
