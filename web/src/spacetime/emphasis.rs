//! The emphasized fact in the space-time diagram.

use raft_sim_engine::world::World;
use raft_sim_engine::world::network::Place;

use crate::drawing::emphasis::{Emphasis, Fact};
use crate::drawing::geometry::{Point, circle, draw};
use crate::drawing::spacetime::{DrawnMessage, Frame, Progress};
use crate::state::page::Model;

/// The radius of the circle around an emphasized event.
const MARK_RADIUS: f64 = 6.0;

/// Draws the emphasized lines, arrows and marks.
pub fn paint(model: &mut Model, frame: &Frame) {
    let Model { playback, painter, emphasis, .. } = model;
    painter.draw_above("#st", "lit-lines", lines(emphasis, frame));
    painter.draw_above("#st", "lit-arrows", arrows(emphasis, frame, playback.world()));
    painter.draw_above("#st", "lit-marks", marks(emphasis, frame));
}

/// Returns the path over the line of a server or client. Other facts emphasize no whole line.
fn lines(emphasis: &Emphasis, frame: &Frame) -> String {
    let mut path = String::new();
    if !matches!(emphasis.fact, Some(Fact::Server(_) | Fact::Client(_))) {
        return path;
    }

    let servers = emphasis.servers.iter().copied().map(Place::Server);
    let clients = emphasis.clients.iter().copied().map(Place::Client);
    for y in servers.chain(clients).filter_map(|endpoint| frame.place(endpoint)) {
        draw(&mut path, &[("M", frame.across.start), (" ", y), ("H", frame.across.end)], "");
    }
    path
}

fn arrows(emphasis: &Emphasis, frame: &Frame, world: &World) -> String {
    let ended = emphasis.ended_messages.iter().map(|message| {
        let progress = if message.lost { Progress::Lost } else { Progress::Arrived };
        DrawnMessage { trip: message.trip, at: message.at, progress }
    });
    let flights = world.flights().into_iter().filter(|flight| emphasis.messages.contains(&flight.id));
    let in_flight = flights.map(|flight| DrawnMessage::in_flight(flight, world.now()));

    let mut path = String::new();
    for DrawnMessage { trip, at, progress } in ended.chain(in_flight) {
        if at <= frame.window.end
            && let Some((from, to)) = frame.arrow(&trip, at, progress)
        {
            draw(&mut path, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
        }
    }
    path
}

fn marks(emphasis: &Emphasis, frame: &Frame) -> String {
    let mut path = String::new();
    for &(at, endpoint) in &emphasis.marks {
        let is_in_window = frame.window.start <= at && at <= frame.window.end;
        if is_in_window && let Some(y) = frame.place(endpoint) {
            circle(&mut path, Point { x: frame.x(at), y }, MARK_RADIUS);
        }
    }
    path
}
