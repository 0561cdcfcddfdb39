//! The emphasized fact in the space-time diagram.

use raft_sim_engine::world::network::Place;

use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::{Point, circle, draw};
use crate::drawing::spacetime::{Frame, Share};
use crate::state::app_state::Model;

/// Draws the emphasized lines, arrows and marks.
pub fn paint(model: &mut Model, frame: &Frame) {
    let Model { playback, painter, emphasis, .. } = model;
    let now = playback.now();
    let (mut lines, mut arrows, mut marks) = (String::new(), String::new(), String::new());
    if matches!(emphasis.fact, Some(Fact::Server(_) | Fact::Client(_))) {
        let all = emphasis
            .servers
            .iter()
            .map(|id| Place::Server(*id))
            .chain(emphasis.clients.iter().map(|id| Place::Client(*id)));
        for y in all.filter_map(|place| frame.place(place)) {
            draw(&mut lines, &[("M", frame.across.start), (" ", y), ("H", frame.across.end)], "");
        }
    }
    let ended = emphasis
        .ended_messages
        .iter()
        .map(|message| (message.trip, message.at, if message.lost { Share::Lost } else { Share::All }));
    let flights = playback.world().flights().into_iter().filter(|flight| emphasis.messages.contains(&flight.id));
    let moving = flights.map(|flight| {
        let share = Share::Part(flight.progress(now) as f64 / 1_000.0);
        (flight.trip(), flight.held.unwrap_or(now).min(now), share)
    });
    for (trip, at, share) in ended.chain(moving).filter(|(_, at, _)| *at <= frame.window.end) {
        if let Some((from, to)) = frame.arrow(&trip, at, share) {
            draw(&mut arrows, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
        }
    }
    for (at, place) in &emphasis.marks {
        let (x, inside) = (frame.x(*at), frame.window.start <= *at && *at <= frame.window.end);
        if let Some(y) = frame.place(*place).filter(|_| inside) {
            circle(&mut marks, Point { x, y }, 6.0);
        }
    }
    painter.draw_above("#st", "lit-lines", lines);
    painter.draw_above("#st", "lit-arrows", arrows);
    painter.draw_above("#st", "lit-marks", marks);
}
