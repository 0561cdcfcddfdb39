//! Finds the fact under the pointer in the space-time diagram, whose arrows and marks have no elements of their own.

use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::network::Place;
use raft_sim_explain::narration::Weight;

use super::Fact;
use crate::drawing::geometry::Point;
use crate::drawing::history::ListedRecord;
use crate::drawing::spacetime::Frame;

/// The greatest distance between the pointer and its arrow, mark or line.
const REACH: f64 = 7.0;

/// The same for the bar of a client's request: half of its height.
const BAR_REACH: f64 = 4.0;

/// Returns the fact at a point of the space-time diagram.
pub fn at(point: Point, frame: &Frame, world: &World, records: &[Record], listed: &[ListedRecord]) -> Option<Fact> {
    call_at(point, frame, world)
        .or_else(|| event_at(point, frame, world, listed))
        .or_else(|| message_at(point, frame, world, records))
        .or_else(|| line_at(point, frame, REACH).map(Fact::of_endpoint))
}

/// Returns the request that a client waits for at this point, or close to it.
fn call_at(point: Point, frame: &Frame, world: &World) -> Option<Fact> {
    let Place::Client(id) = line_at(point, frame, BAR_REACH)? else { return None };
    if frame.time(point.x) > world.now() {
        return None;
    }

    let client = world.client(id)?;
    let nearby = [point.x, point.x - BAR_REACH, point.x + BAR_REACH];
    let call = nearby.into_iter().find_map(|x| client.call_at(frame.time(x)))?;
    Some(Fact::Call(id, call.serial))
}

/// Returns the nearest past event that is not a detail.
fn event_at(point: Point, frame: &Frame, world: &World, listed: &[ListedRecord]) -> Option<Fact> {
    let recent = listed.iter().rev().take_while(|item| item.record.at >= frame.window.start);
    let shown = recent.filter(|item| item.record.at <= world.now() && item.weight == Weight::Story);
    let mut candidates = shown.filter_map(|ListedRecord { record, .. }| {
        let mark = Point { x: frame.x(record.at), y: frame.place(record.what.subject()?)? };
        Some((mark.distance(point), Fact::Event(record.event)))
    });
    nearest_within_reach(&mut candidates)
}

fn message_at(point: Point, frame: &Frame, world: &World, records: &[Record]) -> Option<Fact> {
    let messages = frame.traffic(world, records).messages;
    let mut candidates = messages.iter().filter_map(|message| {
        let (from, to) = frame.arrow(&message.trip, message.at, message.progress)?;
        Some((point.off(from, to), Fact::Message(message.trip.id)))
    });
    nearest_within_reach(&mut candidates)
}

fn line_at(point: Point, frame: &Frame, reach: f64) -> Option<Place> {
    let (endpoint, _) = frame.lines.iter().find(|(_, y)| (y - point.y).abs() <= reach)?;
    Some(*endpoint)
}

fn nearest_within_reach(candidates: &mut dyn Iterator<Item = (f64, Fact)>) -> Option<Fact> {
    let within_reach = candidates.filter(|(distance, _)| *distance <= REACH);
    within_reach.min_by(|(a, _), (b, _)| a.total_cmp(b)).map(|(_, fact)| fact)
}
