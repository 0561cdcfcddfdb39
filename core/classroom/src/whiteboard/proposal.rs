//! The caption that the whiteboard proposes for the present moment.
//!
//! A link does not say whether a caption was proposed or typed, so the editor compares it with the proposal. The
//! proposals of earlier releases are kept here to recognise the captions of older stories.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::Note;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{headline, headlines, line};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, Network, Protocol, Scenario};

use super::rounds::Round;
use super::setup::Setup;

/// The greatest number of sentences in a proposal, apart from a rejection.
const MAX_SENTENCES: usize = 2;

/// Returns the most important changes since the previous stop. `records` are those of the scenario's run so far.
pub fn proposed_caption(scenario: &Scenario, records: &[Record]) -> Text {
    let moves = since_previous_stop(scenario, records);
    caption(moves, &Round::all_in(moves), main_changes_with_overwrite, scenario.protocol)
}

/// Returns the proposal of releases 0.1.6 to 0.1.13, which can lack an overwrite.
pub(super) fn proposal_without_overwrite(scenario: &Scenario, records: &[Record]) -> Text {
    let moves = since_previous_stop(scenario, records);
    caption(moves, &Round::all_in(moves), main_changes, scenario.protocol)
}

/// Returns the proposal of release 0.1.5, which sums up no round.
pub(super) fn proposal_without_rounds(scenario: &Scenario, records: &[Record]) -> Text {
    caption(since_previous_stop(scenario, records), &[], main_changes, scenario.protocol)
}

/// Returns the records from the previous stop to the last move; none before the first move.
fn since_previous_stop<'r>(scenario: &Scenario, records: &'r [Record]) -> &'r [Record] {
    // The hidden set-up is the first step, and so the first event.
    let hidden_events = Setup::steps_in(scenario) as u64;
    let records = &records[records.partition_point(|record| record.event <= hidden_events)..];
    let Some(last) = records.iter().rposition(is_move) else { return &[] };

    // An election that the author has only watched must not outrank the first moves by hand.
    let is_boundary = |record: &Record| match &record.what {
        What::Changed(set) => set.change == Change::Network(Network::Manual),
        what => what.is_text(),
    };
    let first = records[..last].iter().rposition(is_boundary).unwrap_or(0);
    &records[first..=last]
}

/// A choice of the records for a number of sentences.
type Choice = for<'r> fn(&[&'r Record], usize) -> Vec<&'r Record>;

fn caption(records: &[Record], rounds: &[Round], choose: Choice, protocol: Protocol) -> Text {
    let Some(last) = records.last() else { return text!("This is the start.") };

    // The first record of a round stands for all of them.
    let mut is_repeat = vec![false; records.len()];
    for position in rounds.iter().flat_map(|round| &round.positions[1..]) {
        is_repeat[*position] = true;
    }
    let distinct: Vec<&Record> = (0..records.len()).filter(|at| !is_repeat[*at]).map(|at| &records[at]).collect();

    let sentence = |record: &Record| {
        let round = rounds.iter().find(|round| core::ptr::eq(&records[round.positions[0]], record));
        round.map_or_else(|| headline(record, protocol), Round::sentence)
    };
    match choose(&distinct, MAX_SENTENCES) {
        chosen if chosen.is_empty() => sentence(last),
        chosen => Text::sentences(chosen.into_iter().map(sentence)),
    }
}

/// Returns the main changes, of which one is an overwrite if there is any: the logs no longer show the removed entries.
fn main_changes_with_overwrite<'r>(records: &[&'r Record], sentences: usize) -> Vec<&'r Record> {
    let is_overwrite = |record: &&Record| matches!(record.what, What::Decided(_, Note::Truncates { .. }));
    let chosen = main_changes(records, sentences);
    match records.iter().copied().rfind(is_overwrite) {
        Some(overwrite) if !chosen.iter().any(is_overwrite) => {
            let mut chosen = main_changes(records, sentences - 1);
            chosen.push(overwrite);
            in_order(records, &chosen)
        }
        _ => chosen,
    }
}

/// Returns the headlines, and also the last rejected AppendEntries, because the logs do not show a rejection. The
/// election before a rejection is left out to make room for it.
fn main_changes<'r>(records: &[&'r Record], sentences: usize) -> Vec<&'r Record> {
    let is_rejection = |record: &Record| matches!(record.what, What::Decided(_, Note::RefusesAppend { .. }));
    let Some(rejection) = records.iter().copied().rposition(is_rejection) else {
        return headlines(records.iter().copied(), sentences);
    };

    let is_vote =
        |record: &Record| matches!(record.what, What::Decided(_, Note::GrantsVote { .. } | Note::Campaigns { .. }));
    let earlier = records[..rejection].iter().filter(|record| !is_vote(record));
    let mut chosen = headlines(earlier.chain(&records[rejection..]).copied(), sentences);
    chosen.push(records[rejection]);
    in_order(records, &chosen)
}

/// Returns the chosen records in the order of the events, and each only once.
fn in_order<'r>(records: &[&'r Record], chosen: &[&Record]) -> Vec<&'r Record> {
    records.iter().copied().filter(|record| chosen.iter().any(|other| core::ptr::eq(*other, *record))).collect()
}

/// Returns the most important changes of the last move alone.
pub fn caption_of_last_move(scenario: &Scenario, records: &[Record]) -> Text {
    let event = records.iter().rfind(|record| is_move(record)).map_or(0, |record| record.event);
    proposed_caption(scenario, &records[records.partition_point(|record| record.event < event)..])
}

/// Returns the sentences about the last move's decisions. Stories of release 0.1.4 have one of them as their proposal.
pub(super) fn proposals_of_last_move(records: &[Record]) -> impl Iterator<Item = Text> {
    let moves = records.iter().rev().filter(|record| is_move(record));
    let event = moves.clone().next().map(|record| record.event);
    let of_last = moves.take_while(move |record| Some(record.event) == event);
    of_last
        .filter(|record| matches!(record.what, What::Decided(..)))
        .flat_map(|record| [headline(record, Protocol::Raft), line(record).text])
}

fn is_move(record: &Record) -> bool {
    !record.what.is_text() && !matches!(record.what, What::Marks(_) | What::Holds(_))
}
