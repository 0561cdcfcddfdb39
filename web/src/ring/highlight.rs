//! The highlighted fact in the ring.

use raft_sim_engine::world::network::Place;

use crate::scene::geometry::{MessagePath, Ring, circle, draw};
use crate::scene::highlight::Fact;
use crate::state::app_state::{Model, Roster};

/// Draws a circle around each highlighted message, and the path of messages that have ended.
pub fn paint(model: &mut Model, ring: &Ring, roster: &Roster) {
    let Model { motion, painter, highlight, .. } = model;
    let mut around = String::new();
    for flight in motion.flights.iter().filter(|flight| highlight.messages.contains(&flight.id)) {
        circle(&mut around, flight.at, ring.message + 6.0);
    }
    let place = |place: Place| match place {
        Place::Server(id) => ring.servers.get(roster.0.iter().position(|other| *other == id)?).copied(),
        Place::Client(id) => ring.clients.get(roster.1.iter().position(|other| *other == id)?).copied(),
    };
    let mut ways = String::new();
    if !matches!(highlight.fact, Some(Fact::Entry(_) | Fact::Client(_))) {
        for message in &highlight.ended_messages {
            if let (Some(from), Some(to)) = (place(message.trip.from), place(message.trip.to)) {
                let MessagePath { start, end } = MessagePath::between(from, to, ring.server + 8.0, ring.server + 8.0);
                draw(&mut ways, &[("M", start.x), (" ", start.y), ("L", end.x), (" ", end.y)], "");
            }
        }
    }
    painter.draw_above("svg.ring", "lit-ways", ways);
    painter.draw_above("svg.ring", "lit-flights", around);
}
