//! The messages on the ring, with their labels and targets.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::scene::highlight::Fact;
use crate::scene::painter::{TARGETS, Tag};
use crate::scene::text::label;
use crate::scene::{FlightScene, Motion, Shape};
use crate::state::app_state::{Chosen, Model, Page, Target};
use crate::text::common;

/// Draws the messages at the current moment.
pub fn paint(model: &mut Model, page: Page) {
    let (ring, world) = (page.ring.get_untracked(), model.playback.world());
    model.motion = Motion::of(world, &ring, world.settings().all().election_timeout.end);
    let tags = tags(model, page.chosen.get_untracked(), page.focus.get_untracked().shown());
    model.painter.motion(&model.motion, &ring, &tags, !model.playback.playing);
    page.targets.set_if_new(if model.playback.playing { Vec::new() } else { reachable(model) });
}

/// Returns the messages that keyboard and pointer can select while time is paused.
fn reachable(model: &Model) -> Vec<Target> {
    let world = model.playback.world();
    let flights = world.flights();
    let of = |id: u64| flights.iter().find(|flight| flight.id == id);
    model
        .motion
        .flights
        .iter()
        .take(TARGETS)
        .filter_map(|scene| {
            let flight = of(scene.id)?;
            let name = text!(
                "{message}, from {from} to {to}",
                message = Text::from(common::kind(flight.kind())).capital(),
                from = flight.from,
                to = flight.to
            );
            let name = match (scene.lost, scene.held) {
                (true, _) => text!("{message}, lost", message = name),
                (false, true) => text!("{message}, held", message = name),
                (false, false) => name,
            };
            Some(Target { id: scene.id, name })
        })
        .collect()
}

/// Returns the labels: for the message under the pointer, the selected one, and one of the newest.
fn tags(model: &Model, chosen: Option<Chosen>, focus: Option<Fact>) -> Vec<Tag> {
    let chosen = chosen.and_then(Chosen::message);
    let hovered = match focus {
        Some(Fact::Message(id)) => Some(id),
        _ => None,
    };
    // With many messages, each frame would label another one.
    let crowd = model.motion.is_crowd() && model.playback.playing;
    let newest = newest(&model.motion.flights).filter(|_| !crowd);
    let mut ids: Vec<u64> = [hovered, chosen, newest].into_iter().flatten().collect();
    ids.dedup();
    let flights = if ids.is_empty() { Vec::new() } else { model.playback.world().flights() };
    ids.into_iter()
        .filter_map(|id| flights.iter().find(|flight| flight.id == id))
        .map(|flight| Tag { flight: flight.id, words: label(flight) })
        .collect()
}

/// Returns the first of the newest messages that are not routine. One label is enough for all.
fn newest(flights: &[FlightScene]) -> Option<u64> {
    let telling = |f: &&FlightScene| {
        (f.carries || matches!(f.shape, Shape::Vote | Shape::Append | Shape::Snapshot | Shape::Request)) && !f.lost
    };
    let last = flights.iter().rev().find(telling)?;
    flights
        .iter()
        .filter(telling)
        .find(|f| f.from == last.from && f.shape == last.shape && f.id + 16 > last.id)
        .map(|f| f.id)
}
