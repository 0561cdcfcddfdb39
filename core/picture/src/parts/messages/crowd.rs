//! Messages that are too many to follow.
//!
//! A *speck* is a small dot without words or an arrow. Under a heavy load, one dashed arrow on each link, a *flow*,
//! replaces all messages of replication.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::MessageKind;

use super::placing::inside;
use super::queue;
use super::token::Dots;
use super::way::Way;
use crate::geometry::{Curve, Rect, point};
use crate::marks::{Colour, Group, Pen, Shape};
use crate::moment::{MessageState, request_of};
use crate::motion::Track;
use crate::parts::{Layer, Sheet};

/// The diameter of a speck.
const SPECK: f64 = 6.5;

/// The number of messages above which only one of those at the same place is drawn.
const OVERLAPPING: usize = 400;

/// Draws specks, and returns the area of each.
pub fn draw_specks(sheet: &mut Sheet<'_>, messages: &[&MessageState<'_>]) -> Vec<(u64, Rect)> {
    let mut lines = KnownLines::default();
    let mut squares = Squares { per_row: (sheet.seating.width / 2.0) as usize, bits: Vec::new() };
    let mut dots = Dots::new(SPECK);
    let mut areas = Vec::with_capacity(messages.len());

    for message in messages {
        let Some(line) = lines.line_of(sheet, message) else { continue };
        let way = Way::on(sheet, message, line, None);
        if way.opacity <= 0.0 {
            continue;
        }

        let area = inside(sheet, way.curve.at(way.time_at(message.share)), point(SPECK, SPECK));
        let is_alone = messages.len() <= OVERLAPPING || squares.take(area);
        if is_alone && !sheet.is_behind_solid(area) {
            dots.add(area.centre(), Colour::of_term(message.term), message.is_reply());
        }
        areas.push((message.id, area));
    }
    sheet.add(Layer::Messages, Group::part("", dots.into_marks()).into());
    areas
}

/// The lines of one picture. A crowd has dozens of messages on each.
#[derive(Default)]
struct KnownLines(Vec<((Place, Place, Track), Curve)>);

impl KnownLines {
    fn line_of(&mut self, sheet: &Sheet<'_>, message: &MessageState<'_>) -> Option<Curve> {
        let mut track = queue::track(sheet, message);
        // Requests and replies pass each other.
        track.aside += if message.is_reply() { -SPECK / 2.0 } else { SPECK / 2.0 };

        let key = (message.asked(), message.asker(), track);
        if let Some((_, line)) = self.0.iter().find(|(known, _)| *known == key) {
            return Some(*line);
        }

        let line = sheet.seating.line(message.asker(), message.asked(), track)?;
        self.0.push((key, line));
        Some(line)
    }
}

/// One bit for each square of 2 px that has a speck.
struct Squares {
    per_row: usize,
    bits: Vec<u64>,
}

impl Squares {
    /// Marks the square of a speck, and returns true if it was empty.
    fn take(&mut self, speck: Rect) -> bool {
        let square = (speck.top / 2.0) as usize * self.per_row + (speck.left / 2.0) as usize;
        let word = square / 64;
        let bit = 1 << (square % 64);

        self.bits.resize(self.bits.len().max(word + 1), 0);
        let was_empty = self.bits[word] & bit == 0;
        self.bits[word] |= bit;
        was_empty
    }
}

/// Returns true if flows stand for replication, because its messages are too many or too fast. On the whiteboard,
/// nothing flows, because each message waits.
fn has_flows(sheet: &Sheet<'_>) -> bool {
    let Sheet { moment, view, .. } = sheet;
    let can_be_followed = moment.has_few_messages && (!view.is_moving || view.is_slow_motion);
    moment.is_heavy_load && !can_be_followed && !view.is_whiteboard
}

/// Returns true if a flow stands for a message. Elections, snapshots and the cause of a stop are still drawn.
pub fn is_in_flow(sheet: &Sheet<'_>, message: &MessageState<'_>) -> bool {
    let replicates =
        matches!(request_of(message.kind), MessageKind::Append | MessageKind::Stream | MessageKind::Heartbeat);
    has_flows(sheet) && replicates && !message.is_cause
}

/// Returns the links that have a flow: from each running leader to the running servers that it reaches.
pub fn flows(sheet: &Sheet<'_>) -> Vec<(ServerId, ServerId)> {
    let moment = sheet.moment;
    let mut flows = Vec::new();
    if !has_flows(sheet) || moment.messages.iter().any(|message| message.is_cause) {
        return flows;
    }

    let running = || moment.servers.iter().filter(|server| server.condition == Condition::Up);
    for leader in running().filter(|server| server.leads()) {
        for follower in running().filter(|server| server.id != leader.id && server.term == leader.term) {
            let is_member = leader.members.is_none_or(|members| members.contains(follower.id));
            if is_member && !moment.cuts.contains(&(leader.id, follower.id)) {
                flows.push((leader.id, follower.id));
            }
        }
    }
    flows
}

pub fn draw_flows(sheet: &mut Sheet<'_>) {
    for (leader, follower) in flows(sheet) {
        let Some((leader, link)) = sheet.moment.server(leader).zip(sheet.link(leader, follower)) else { continue };
        let colour = Colour::of_term(leader.term);
        let mut line = String::new();
        // The line stops 8 px early, where its arrowhead begins.
        link.until(1.0 - 8.0 / link.length()).trace(&mut line);
        let mut tip = String::new();
        link.trace_tip(&mut tip);

        // The page's stylesheet moves the dashes.
        let name = if sheet.view.is_moving { "entry-flow moving" } else { "entry-flow" };
        sheet.add(Layer::Links, Shape::path(line).named(name).lined(Pen::new(colour, 4.0).dashed(6.0, 10.0)).into());
        sheet.add(Layer::Links, Shape::path(tip).filled(colour).lined(Pen::new(colour, 3.0)).into());
    }
}
