//! The links that are cut, are slow or carry a stream. Other links are drawn only while a message uses them.
//!
//! A partition is drawn as a *wall* between *islands* of servers (see `islands`), so its links need no cuts.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;

use super::{Layer, Sheet, glyphs, messages, open_links};
use crate::geometry::{Curve, Rect};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Pen, Shape};
use crate::moment::{MessageState, RaftPart};
use crate::text;

/// The greatest number of cut links that have a name.
const MAX_NAMED_CUTS: usize = 3;

/// The line of a slow link.
pub const SLOW_PEN: Pen = Pen { colour: Colour::Fault, width: 5.0, dashes: Some((0.1, 8.0)), is_pale: true };

/// Draws the links. `open_links::draw` must have run, because the working links can replace the cut ones.
pub fn draw_links(sheet: &mut Sheet<'_>) {
    draw_streams(sheet);
    draw_slow_links(sheet);
    if !sheet.view.links.is_empty() {
        let links =
            traced(&mut sheet.view.links.iter().filter_map(|(from, to)| sheet.seating.route(*from, *to, false)));
        sheet.add(Layer::Links, links.named("lit-ways").lined(Pen::new(Colour::Ink, 2.0).dashed(1.0, 5.0)).into());
    }
    if !open_links::are_drawn(sheet) {
        draw_cuts(sheet);
    }
}

fn draw_streams(sheet: &mut Sheet<'_>) {
    let moment = sheet.moment;
    let Some(leader) = moment.leader() else { return };
    let streams = open_streams(sheet);
    if streams.is_empty() {
        return;
    }

    let colour = Colour::of_term(leader.term);
    let asker = Place::Server(leader.id);
    let track = sheet.track_beside_stream(asker);
    let heartbeat_lane =
        traced(&mut streams.iter().filter_map(|(_, to)| sheet.seating.line(asker, Place::Server(*to), track)));
    sheet.add(Layer::Links, heartbeat_lane.named("heartbeat-lane").lined(Pen::new(colour, 1.2).pale(true)).into());

    // A stream is a pipe: two walls in the colour of its term.
    let pipes = traced(&mut streams.iter().filter_map(|(from, to)| sheet.link(*from, *to)));
    sheet.add(Layer::Links, pipes.clone().lined(Pen::new(colour, 13.0)).into());
    sheet.add(Layer::Links, pipes.named("stream").lined(Pen::new(Colour::tint_of(leader.term), 10.0)).into());

    for (from, to) in blocked_streams(sheet) {
        let pipe = traced(&mut sheet.link(from, to).into_iter());
        sheet.add(Layer::Links, pipe.clone().lined(Pen::new(Colour::Fault, 13.0)).into());
        sheet.add(Layer::Links, pipe.named("blocked-stream").lined(Pen::new(Colour::FaultTint, 8.0)).into());
    }
}

/// Returns the streams that are drawn. Both ends can consider one open although a wall has cut it.
pub fn open_streams(sheet: &Sheet<'_>) -> Vec<(ServerId, ServerId)> {
    sheet.moment.streams.iter().copied().filter(|stream| !sheet.moment.cuts.contains(stream)).collect()
}

/// Returns the slow links that are drawn. There are none with sites, between which slow links are normal, with streams,
/// which would cover them, or in the first chapters of the course.
pub fn slow_links(sheet: &Sheet<'_>) -> Vec<(ServerId, ServerId)> {
    let moment = sheet.moment;
    if !moment.sites.is_empty() || !moment.streams.is_empty() || !moment.parts.has(RaftPart::Names) {
        return Vec::new();
    }
    moment.slow_links.iter().copied().filter(|link| !moment.cuts.contains(link)).collect()
}

/// Draws thick dots under each slow link. An arrow would pass for a message.
fn draw_slow_links(sheet: &mut Sheet<'_>) {
    let links = slow_links(sheet);
    if links.is_empty() {
        return;
    }

    let one_per_pair = links.iter().filter(|(from, to)| from < to || !links.contains(&(*to, *from)));
    let lines = traced(&mut one_per_pair.filter_map(|(from, to)| sheet.shared_link(*from, *to)));
    sheet.add(Layer::Links, lines.named("slow-link").lined(SLOW_PEN).into());
}

struct Cut {
    from: ServerId,
    to: ServerId,
    is_two_way: bool,
}

fn draw_cuts(sheet: &mut Sheet<'_>) {
    let Sheet { moment, seating, .. } = *sheet;
    let cuts = cuts_inside_islands(sheet);
    // In straight rows, cuts share one vertical line, so only a name tells their ends.
    let has_names = cuts.len() <= MAX_NAMED_CUTS && !seating.is_on_ring;

    for Cut { from, to, is_two_way } in cuts {
        // A lost message already shows where its link is cut.
        let ends = [Place::Server(from), Place::Server(to)];
        let is_lost_here = |message: &MessageState<'_>| {
            message.replaces_cut() && ends.contains(&message.from) && ends.contains(&message.to)
        };
        if !sheet.view.is_moving && moment.messages.iter().any(is_lost_here) {
            continue;
        }

        let line =
            if is_two_way { sheet.shared_link(from, to) } else { seating.line(ends[0], ends[1], sheet.track_of_cut()) };
        if let Some(line) = line {
            draw_cut(sheet, line, is_two_way, has_names.then(|| text::cut(from, to, is_two_way)));
        }
    }
}

/// Returns the cuts that no wall stands for, with a two-way cut only once.
fn cuts_inside_islands(sheet: &Sheet<'_>) -> Vec<Cut> {
    let island = |id| sheet.seating.seat(id).map(|seat| seat.island);
    let mut cuts = Vec::new();
    for &(from, to) in &sheet.moment.cuts {
        let is_two_way = sheet.moment.cuts.contains(&(to, from));
        if island(from) == island(to) && (from < to || !is_two_way) {
            cuts.push(Cut { from, to, is_two_way });
        }
    }
    cuts
}

/// Returns the streams whose entries are held. On the whiteboard, all messages wait, and that is no fault.
pub fn blocked_streams(sheet: &Sheet<'_>) -> Vec<(ServerId, ServerId)> {
    if sheet.view.is_whiteboard { Vec::new() } else { sheet.moment.blocked_streams.clone() }
}

fn traced(curves: &mut dyn Iterator<Item = Curve>) -> Shape {
    let mut path = String::new();
    for curve in curves {
        curve.trace(&mut path);
    }
    Shape::path(path)
}

/// Draws a cut link as a dotted line with a cross. If only one direction is cut, an arrowhead points into the cross.
fn draw_cut(sheet: &mut Sheet<'_>, route: Curve, is_two_way: bool, name: Option<Text>) {
    let cross_share = messages::share_of_cut(sheet, route, is_two_way);
    let line = traced(&mut [route].into_iter());
    // `key.rs` looks for this name to decide whether it explains the cross.
    let mut marks = Vec::from([line.named("cut").lined(Pen::new(Colour::Fault, 1.6).dashed(1.0, 5.0)).into()]);
    if !is_two_way {
        let mut tip = String::new();
        route.until(cross_share - 11.0 / route.length()).trace_tip(&mut tip);
        marks.push(Shape::path(tip).named("one-way").filled(Colour::Fault).into());
    }

    let cross = Rect::around(route.at(cross_share), 16.0, 16.0);
    if !sheet.is_behind_solid(cross) {
        glyphs::add_fault(&mut marks, cross.centre());
        sheet.taken.push(cross);
    }
    sheet.add(Layer::Links, Group::part("", marks).into());
    if let Some(name) = name {
        name_cut(sheet, route, cross_share, name);
    }
}

/// Writes the name of a cut link beside its cross, on a plate that keeps the curves of messages away from the words.
fn name_cut(sheet: &mut Sheet<'_>, route: Curve, share: f64, name: Text) {
    let words = sheet.view.say(name);
    let font = Font::regular(sheet.view.smallest());
    let cross = route.at(share);
    let width = font.width(&words) + 8.0;
    let area = Rect::around(cross.plus(-width / 2.0 - 11.0, 0.0), width, 18.0);

    // A message in the same row needs the room more.
    let mut same_row = sheet.seating.servers.iter().filter(|seat| (seat.at.y - cross.y).abs() < 20.0);
    if same_row.any(|seat| has_message_in_row(sheet, seat.id)) || !sheet.claim(area) {
        return;
    }

    sheet.add(Layer::Messages, Shape::plate(area, 6.0).filled(Colour::FaultTint).into());
    sheet.add(Layer::Messages, Label::new("cut-name", area.centre(), words, font, Colour::Fault).into());
}

/// Returns true if a request to a server, or its reply, is in flight. In motion, heartbeats and the messages of a load
/// do not count, because the name of a cut would blink with them.
fn has_message_in_row(sheet: &Sheet<'_>, server: ServerId) -> bool {
    let counts = |message: &MessageState<'_>| !sheet.view.is_moving || (message.has_words() && !sheet.is_busy());
    sheet.moment.messages.iter().any(|message| counts(message) && message.asked() == Place::Server(server))
}
