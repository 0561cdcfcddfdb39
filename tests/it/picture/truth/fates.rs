//! A message in a still has one token, the name of its request, and no fate that it has not met yet.

use raft_sim::world::event_log::{Record, Trip, What};
use raft_sim::world::network::Flight;
use raft_sim_picture::marks::Subject;

use super::{Case, Findings};
use crate::picture::reading;

pub fn check(findings: &mut Findings, case: &Case<'_>) {
    let mut drawn: Vec<u64> = case.drawn.messages.iter().map(|(id, _)| *id).collect();
    drawn.sort_unstable();
    findings.check("a message is drawn once", drawn.is_sorted_by(|one, next| one < next), &drawn);

    let flying: Vec<&Flight> = case.world.flights().into_iter().filter(|it| drawn.contains(&it.id)).collect();
    let is_on_cut_link = |flight: &&Flight| {
        flight.held.is_none() && !flight.waited && case.world.network().is_cut(flight.from, flight.to)
    };
    let stopped: Vec<&Flight> = flying.iter().copied().filter(is_on_cut_link).collect();
    let lost = losses(case.records).filter(|trip| drawn.contains(&trip.id)).count();
    if flying.iter().any(|flight| flight.lost.is_some() && !is_on_cut_link(flight)) {
        findings.see("a doomed message");
    }

    check_names(findings, case, &drawn);
    check_word_lost(findings, case, lost);
    check_crosses(findings, case, &stopped, lost);
    for flight in stopped {
        check_side_of_wall(findings, case, flight);
    }
}

fn losses(records: &[Record]) -> impl Iterator<Item = Trip> {
    records.iter().filter_map(|record| if let What::Lost(trip, _) = record.what { Some(trip) } else { None })
}

fn check_names(findings: &mut Findings, case: &Case<'_>, drawn: &[u64]) {
    for (group, _) in &case.groups {
        if reading::texts(group, "exchange").contains(&"heartbeat") {
            let is_right = drawn.iter().any(|id| case.past.is_of_heartbeat(*id) != Some(false));
            findings.check("only a heartbeat and its reply are called heartbeat", is_right, &drawn);
        }
    }
}

/// Checks the heading and the key.
fn check_word_lost(findings: &mut Findings, case: &Case<'_>, lost: usize) {
    for (group, _) in &case.groups {
        let words = match group.subject {
            Subject::Part("exchanges") => reading::texts(group, "exchange-detail"),
            Subject::Part("legend") => reading::texts(group, ""),
            _ => continue,
        };
        for words in words.into_iter().filter(|words| words.starts_with("lost") || words.ends_with(", lost")) {
            findings.check("only a recorded loss is called lost", lost > 0, &words);
        }
    }
}

/// After its cross, the line of a message is dotted. Several messages on one link can share it.
fn check_crosses(findings: &mut Findings, case: &Case<'_>, stopped: &[&Flight], lost: usize) {
    let shapes = case.groups.iter().flat_map(|(group, _)| reading::shapes(group));
    let dotted = shapes.filter(|shape| shape.name == "untravelled");
    let crosses = dotted.flat_map(|shape| reading::starts(reading::path(shape))).count();
    findings.check("a cross is a recorded loss or a cut link", crosses <= lost + stopped.len(), &crosses);

    let mut links: Vec<_> = stopped.iter().map(|flight| (flight.from, flight.to)).collect();
    links.sort_unstable();
    links.dedup();
    // A crowd of messages has no arrows.
    if !links.is_empty() && case.drawn.messages.len() <= 48 && !case.world.is_under_heavy_load() {
        findings.check("a message on a cut link ends at a cross", crosses >= links.len(), &(crosses, links));
    }
}

fn check_side_of_wall(findings: &mut Findings, case: &Case<'_>, flight: &Flight) {
    let seat = case.drawn.seating.seat(flight.from.server().unwrap()).unwrap();
    let own_side = case.island(seat.at.y);
    if own_side.iter().any(|server| Some(server.id) == flight.to.server()) {
        return;
    }

    let (_, token) = case.drawn.messages.iter().find(|(id, _)| *id == flight.id).unwrap();
    let touches_own_side =
        [token.top, token.bottom].into_iter().any(|y| case.island(y).iter().any(|it| it.id == seat.id));
    findings.check("a message stays on its side of a wall", touches_own_side, flight);
}

/// Checks the sentences for screen readers, such as "Vote, from S2 to S1, lost."
pub fn check_description(findings: &mut Findings, records: &[Record], sentences: &[String]) {
    for sentence in sentences.iter().filter(|sentence| sentence.ends_with(", lost.")) {
        let is_named = |trip: Trip| sentence.contains(&format!("from {} to {},", trip.from, trip.to));
        findings.check("only a recorded loss is called lost", losses(records).any(is_named), sentence);
    }
}
