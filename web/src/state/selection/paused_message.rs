//! The card of a message in a run that moves by stops or moves: a story, a chapter, a level or the whiteboard.
//!
//! Such a card describes one moment. Where the clock moves the run, `inspector/exchange.rs` follows the message.

use raft_sim_engine::world::World;
use raft_sim_engine::world::network::Flight;
use raft_sim_explain::exchange::{self, Followed};
use raft_sim_explain::figure_2;
use raft_sim_picture::card::MessageFacts;
use raft_sim_scenario::text;

use super::facts::Facts;
use super::reveal::Checks;
use crate::state::playback::{Playback, Reader};

/// Returns the card of a message; `None` if it is not part of the present moment.
pub fn by_id(playback: &Playback, id: u64, checks: Checks) -> Option<Facts> {
    let is_followed = playback.reader().is_some_and(|reader| reader.walk().followed_message() == Some(id));
    if is_followed && let Some(facts) = of_stop(playback, checks) {
        return Some(facts);
    }

    let world = playback.world();
    if let Some(flight) = in_flight(world, id) {
        return Some(forecast(world, flight, checks).unwrap_or_else(|| figure_2::fields(world, flight).into()));
    }
    if checks == Checks::AfterDelivery {
        return delivered(playback, id);
    }

    let flight = flight(playback, id)?;
    Some(arrived(playback, id, checks).unwrap_or_else(|| figure_2::fields(world, flight).into()))
}

/// Returns the card of the message that a story's stop is about.
pub fn of_stop(playback: &Playback, checks: Checks) -> Option<Facts> {
    if checks == Checks::Hidden {
        return None;
    }
    card_of_story(playback.reader()?).map(Facts::from)
}

/// Returns a message that is in flight, or whose end has caused the present stop.
pub fn flight(playback: &Playback, id: u64) -> Option<&Flight> {
    let world = playback.world();
    let cause = match playback.reader() {
        Some(reader) => reader.walk().cause(),
        None => playback.lesson_run().and_then(|run| run.cause(world)),
    };
    in_flight(world, id).or_else(|| cause?.ended_flight(id))
}

fn in_flight(world: &World, id: u64) -> Option<&Flight> {
    world.flights().into_iter().find(|flight| flight.id == id)
}

/// Returns the card with the checks that the receiver would make now, if they may appear.
fn forecast(world: &World, flight: &Flight, checks: Checks) -> Option<Facts> {
    if matches!(checks, Checks::AfterDelivery | Checks::Hidden) {
        return None;
    }

    let mut facts = unless_broken(figure_2::on_arrival(world, flight), checks)?;
    if !facts.checks.is_empty() || !facts.verdict.is_empty() {
        facts.condition = text!("If it arrives now:");
    }
    Some(facts)
}

/// Returns the card with the checks that the receiver has made on the way to a stop, if they may appear.
fn arrived(playback: &Playback, id: u64, checks: Checks) -> Option<Facts> {
    if checks == Checks::Hidden {
        return None;
    }

    // One step of a story can deliver many messages, so only a replay has the world that this one met.
    let timeline = playback.timeline();
    let leg = exchange::follow(timeline, Followed::new(id, timeline.events()))?;
    unless_broken(leg.facts(playback.world()).clone(), checks)
}

/// Returns a card, unless it would name the rule that the reader is to find.
fn unless_broken(card: MessageFacts, checks: Checks) -> Option<Facts> {
    let gives_rule_away = checks == Checks::UnlessBroken && card.checks.iter().any(|check| check.is_broken);
    (!gives_rule_away).then(|| card.into())
}

/// Returns the card of a message that a move has delivered, from the world before that move.
fn delivered(playback: &Playback, id: u64) -> Option<Facts> {
    let mut records = playback.records().iter();
    let end = records.rfind(|record| record.what.ended_trip().is_some_and(|(trip, _)| trip.id == id))?;
    let before = playback.timeline().run_at(end.event.checked_sub(1)?);
    let flight = in_flight(before.world(), id)?;

    let mut facts = Facts::from(figure_2::on_arrival(before.world(), flight));
    if !facts.checks.is_empty() {
        facts.detail = text!("has reached {receiver}", receiver = flight.to);
    }
    Some(facts)
}

fn card_of_story(reader: &Reader) -> Option<MessageFacts> {
    if !reader.has_arrived() {
        return None;
    }

    // A delivery without checks gets a card only if the author has asked for it.
    let card = reader.walk().card()?;
    let has_only_verdict = card.checks.is_empty() && !card.verdict.is_empty();
    let is_followed = reader.walk().followed_message().is_some();
    (is_followed || !has_only_verdict).then(|| card.clone())
}
