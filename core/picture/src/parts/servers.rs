//! The servers: a body with the name and the applied value, and a rim that is the election timer.
//!
//! A body is a *disc* with the name above the value, or a *pill* with both side by side. `server_words` writes the
//! lines beside it, which a *compact* disc lacks. All marks have their origin at the centre of the body.
//!
//! A value must not seem lost when a client turns to another key. So beside a log, which has the later write, the body
//! keeps the first of two values. A server that lacks the key of the latest request shows another one. Each value
//! appears once: in the body, or beside it.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Entry, Payload, RoleName};
use raft_sim_engine::world::kv_store::{Operation, Request};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::operation::FILLER;

use super::glyphs::{LARGE_NO, NO, PAUSE};
use super::server_words::{self, Sign, Words, room_for_lines};
use super::{Layer, Sheet, Solid, names};
use crate::geometry::{Point, Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape, Subject, hue};
use crate::moment::{RaftPart, ServerState};
use crate::seating::Seat;
use crate::text;
use crate::view::Arrangement;

/// The gap that keeps a rounding error from making the name and the value overlap.
const LINE_GAP: f64 = 0.05;

pub fn draw(sheet: &mut Sheet<'_>) {
    for (server, seat) in sheet.moment.servers.iter().zip(&sheet.seating.servers) {
        draw_server(sheet, server, seat);
    }
}

fn draw_server(sheet: &mut Sheet<'_>, server: &ServerState<'_>, seat: &Seat) {
    let Sheet { moment, seating, .. } = *sheet;
    let is_lit = sheet.subjects.stresses_server(server);
    let membership = moment.members_for(server).and_then(|members| text::seat(server.id, members));
    let is_voteless = moment.is_voteless(server);
    let mut marks = body(server, hue(server.term), seating.half, Look { is_voteless, is_lit });

    let mut lines = Vec::new();
    if seating.is_compact {
        add_name_and_state(&mut marks, sheet, server, is_lit);
    } else {
        lines = server_words::lines(sheet, server, membership, is_lit);
        let (content, values_beside) = divide_values(sheet, server, &lines);
        if let Some(values) = values_beside {
            server_words::append(&mut lines, values, sheet, server);
        }
        add_content(&mut marks, sheet, server, content, ink_in_body(server, is_lit));
    }

    // The corners of these texts reach beyond a small disc.
    for mark in &marks {
        if let Mark::Label(label) = mark {
            sheet.taken.push(label.area().moved(seat.at));
        }
    }
    sheet.solid.push(Solid { area: seating.body(seat), corner: seating.half.y });

    marks.splice(0..0, pointer_targets(sheet, seat));
    if !seating.is_compact {
        server_words::add(&mut marks, sheet, seat, lines);
    }

    // A screen reader says the texts in their order, with the value last.
    if let Some(index) = marks.iter().position(|mark| matches!(mark, Mark::Label(Label { name: "value", .. }))) {
        let value = marks.remove(index);
        marks.push(value);
    }
    sheet.add(Layer::Servers, Group::new(Subject::Server(server.id), seat.at, marks).into());
}

/// Returns the invisible areas through which a pointer reaches a server: its words, and a thin bridge to them.
/// Assistive software clicks the middle of the whole control, which is on this bridge.
fn pointer_targets(sheet: &Sheet<'_>, seat: &Seat) -> [Mark; 2] {
    let seating = sheet.seating;
    let words_start = seat.to_words - seating.name_width - seating.word_gap();
    let words_end = seat.to_words + seating.words.x * 0.6;
    // The bridge starts at the server's centre.
    [(0.0, 6.0), (words_start, 24.0)].map(|(start, height)| {
        let area = Rect::around(point(seat.side * (start + words_end) / 2.0, 0.0), words_end - start, height);
        Shape::plate(area, 0.0).named("hit").into()
    })
}

/// The facts that decide the look of a body, besides the server's own state.
pub struct Look {
    pub is_voteless: bool,
    /// True if the picture stresses the server. Otherwise, its rim is pale.
    pub is_lit: bool,
}

impl Look {
    pub const LIT_VOTER: Look = Look { is_voteless: false, is_lit: true };
}

/// Returns the shapes of a server around the origin. `half` is half of its size. The invisible target of a pointer must
/// stay the first shape, because the legend skips it.
pub fn body(server: &ServerState<'_>, hue: u8, half: Point, Look { is_voteless, is_lit }: Look) -> Vec<Mark> {
    let (colour, tint) = (Colour::Term(hue), Colour::Tint(hue));
    let rim_width = if half.y > 30.0 { 4.5 } else { 2.5 + half.y / 30.0 };
    let area = Rect::around(Point::default(), 2.0 * half.x, 2.0 * half.y);
    let (fill, pen) = match (server.condition, server.role) {
        _ if server.is_destroyed => (Colour::Card, Pen::new(Colour::Fault, 1.5).dashed(0.1, 7.0)),
        (Condition::Down, _) => (Colour::FaultTint, Pen::new(Colour::Fault, 1.5).dashed(4.0, 5.0)),
        (_, RoleName::Leader) if is_lit => (colour, Pen::new(colour, rim_width)),
        // A tinted body means a candidate, so only the rim of a leader turns pale.
        (_, RoleName::Leader) => (colour, Pen::new(tint, rim_width)),
        (_, RoleName::Candidate | RoleName::PreCandidate) => (tint, Pen::new(tint, rim_width)),
        _ if is_voteless => (Colour::Card, Pen::new(Colour::Edge, 2.0).dashed(0.1, 5.0)),
        _ => (Colour::Card, Pen::new(tint, rim_width)),
    };

    let radius = half.y - rim_width / 2.0;
    let mut marks = Vec::from([
        // Without colours, this is only the target of a pointer, and the place for a line around a selected server.
        Shape::plate(area.grown(3.0), half.y + 3.0).named("pick").into(),
        Shape::plate(area.grown(-rim_width / 2.0), radius).named("face").filled(fill).lined(pen).into(),
    ]);

    let has_timer = server.condition != Condition::Down && !server.leads() && !is_voteless;
    if has_timer && let Some(remaining) = server.timer.filter(|remaining| *remaining > 0.0) {
        // The rim runs clockwise from the top: two half circles, joined by the straight edges of a pill.
        let straight = half.x - half.y;
        let mut rim = path(&[("M0 ", -radius), ("h", straight)], "");
        for (down, back) in [(2.0 * radius, -2.0 * straight), (-2.0 * radius, straight)] {
            add_steps(&mut rim, &[("a", radius), (" ", radius), (" 0 0 1 0 ", down), ("h", back)], "");
        }

        // One dash covers the remaining share of the rim. `svg/animation.rs` finds the timer by its name, and relies
        // on the gap being twice the rim's length.
        let length = 4.0 * straight + core::f64::consts::TAU * radius;
        let pen = Pen::new(if server.condition == Condition::Paused { Colour::Edge } else { colour }, rim_width);
        let dash = pen.dashed(remaining * length, 2.0 * length).pale(!is_lit);
        marks.push(Shape::path(rim).named("timer").lined(dash).into());
    }
    marks
}

fn ink_in_body(server: &ServerState<'_>, is_lit: bool) -> Colour {
    if server.leads() {
        Colour::On
    } else if is_lit && server.condition != Condition::Down {
        Colour::Ink
    } else {
        Colour::Soft
    }
}

/// Fills a disc that has no words beside it: its name, and under it a fault or a term that is not the leader's. A
/// leader has its crown on the rim.
fn add_name_and_state(marks: &mut Vec<Mark>, sheet: &Sheet<'_>, server: &ServerState<'_>, is_lit: bool) {
    let size = sheet.view.smallest();
    let ink = ink_in_body(server, is_lit);
    let under = point(0.0, 7.4);
    let room = 1.5 * sheet.seating.half.x;

    let shares_term = !server.leads() && sheet.moment.leader().is_some_and(|leader| leader.term == server.term);
    let state = match server.condition {
        Condition::Down => Some(NO.lined(under, Colour::Fault, 2.0)),
        Condition::Paused => Some(PAUSE.lined(under, if server.leads() { ink } else { Colour::Fault }, 2.0)),
        Condition::Up if shares_term || !sheet.moment.parts.has(RaftPart::Terms) => None,
        Condition::Up => {
            let term = sheet.fitting(&[text::short_term(server.term)], Font::regular(size), room);
            term.map(|term| Label::new("term", under, term, Font::regular(size), ink).into())
        }
    };

    let name = names::within(sheet, server, Font::bold(size), room);
    let at = point(0.0, if state.is_some() { under.y - size * 1.2 } else { 0.0 });
    marks.push(Label::new("name", at, name, Font::bold(size), ink).into());
    marks.extend(state);

    if let Some(crown) = Sign::crown_of(sheet, server) {
        let on_rim = point(sheet.seating.half.x, -0.6 * sheet.seating.half.y);
        marks.push(Shape::plate(Rect::around(on_rim, 16.0, 15.0), 7.0).filled(Colour::Card).into());
        marks.push(crown.mark(on_rim, Colour::Ink));
    }
}

/// The content of a body that has words beside it.
#[derive(Clone, Copy, PartialEq)]
enum Content<'k> {
    Name,
    /// The name, and the value of this key.
    NameAndValue(&'k str),
    /// The server is down, and a cross takes the place of its value.
    NameAndCross,
}

fn add_content(marks: &mut Vec<Mark>, sheet: &Sheet<'_>, server: &ServerState<'_>, content: Content<'_>, ink: Colour) {
    let half = sheet.seating.half;
    let is_disc = sheet.seating.has_discs;
    let (name_size, value_size) = font_sizes(sheet, server, content);
    let mut name = name_label(sheet, server, content, name_size, ink);
    if content == Content::Name {
        marks.push(name.into());
        return;
    }

    // The value is under the name in a disc, and right of it in a pill.
    let (value_at, value_room) = if is_disc {
        (point(0.0, half.y * 0.27), room_in_disc(half))
    } else {
        let padding = 9.0;
        let name_width = name.font.width(&name.words);
        name.at.x = -half.x + padding + name_width / 2.0;
        let room = 2.0 * half.x - 2.0 * padding - name_width;
        (point(half.x - 6.0 - room / 2.0, 0.0), room)
    };

    let (value, value_height) = match content {
        Content::NameAndValue(key) => {
            let (words, font) = fitted_values(sheet, server, key, value_size, value_room);
            (Label::new("value", value_at, words, font, ink).into(), font.height())
        }
        _ if is_disc => (LARGE_NO.lined(value_at.plus(0.0, 2.0), Colour::Fault, 2.6), 0.0),
        _ => (NO.lined(value_at, Colour::Fault, 2.6), 0.0),
    };
    if is_disc {
        // In a small disc, the name is as low as the value allows, so that it keeps clear of the rim.
        let line_distance = (name.font.height() + value_height.max(name.font.height())) / 2.0 + LINE_GAP;
        name.at.y = value_at.y - line_distance.max(half.y * 0.62);
    }
    marks.extend([name.into(), value]);
}

/// Returns the largest font sizes of the name and of the value.
fn font_sizes(sheet: &Sheet<'_>, server: &ServerState<'_>, content: Content<'_>) -> (f64, f64) {
    let smallest = sheet.view.smallest();
    if sheet.view.is_whiteboard && server.store.is_none() && content != Content::NameAndCross {
        return (smallest + 4.0, smallest);
    }
    if !sheet.seating.has_discs {
        return (smallest, smallest);
    }

    let radius = sheet.seating.half.y;
    let (name_size, value_size) = match radius {
        42.0.. => (16.0, 24.0),
        31.0.. => (14.0, 20.0),
        _ => (smallest, 16.0),
    };
    (if content == Content::Name { f64::max(name_size, smallest + 3.0) } else { name_size }, value_size)
}

/// Returns the name at the centre of its body, shrunk or shortened to leave room for the other content.
fn name_label(sheet: &Sheet<'_>, server: &ServerState<'_>, content: Content<'_>, size: f64, ink: Colour) -> Label {
    let half = sheet.seating.half;
    let room = match content {
        Content::Name => 2.0 * half.x - 12.0,
        _ if sheet.seating.has_discs => half.x * 1.5,
        Content::NameAndValue(_) => half.x * 0.8,
        Content::NameAndCross => 2.0 * half.x - 34.0,
    };
    let font = Font::bold(size).shrunk(&sheet.view.name_of(server), room, sheet.view.smallest());
    let mut name = names::within(sheet, server, font, room);

    // If the row has the whole name, "Fran" is clearly short for "Frankfurt", and needs no ellipsis.
    if sheet.seating.name_width > 0.0 && name.ends_with('…') {
        name.pop();
    }
    Label::new("name", Point::default(), name, font, ink)
}

/// Returns the values of a server, with a font of at most `size` in which they fit into a width.
fn fitted_values(sheet: &Sheet<'_>, server: &ServerState<'_>, key: &str, size: f64, room: f64) -> (String, Font) {
    let is_disc = sheet.seating.has_discs;
    // Other keys are added only if the whole text fits in this font.
    let plain = Font::regular(size.min(16.0));
    let (words, is_set) = values(sheet, server, key, &|text| plain.width(text) <= room);

    let font = if is_set { Font { size, is_bold: is_disc } } else { plain };
    // A large text reaches down to where a disc is narrower.
    let mut font = font.shrunk(&words, if is_disc { room * 0.82 } else { room }, sheet.view.smallest());
    font.is_bold &= font.width(&words) <= room;
    (font.fit_pair(words, room), font)
}

/// Returns the width for the value in a disc. It is less than the diameter, because the value is under the centre.
fn room_in_disc(half: Point) -> f64 {
    half.x * 1.72 - 3.0
}

/// Returns the content of a body, and one more line beside it for the values that are too wide for the body.
fn divide_values<'s>(sheet: &Sheet<'s>, server: &ServerState<'s>, lines: &[Words]) -> (Content<'s>, Option<Words>) {
    let seating = sheet.seating;
    if server.condition == Condition::Down {
        return (Content::NameAndCross, None);
    }

    let key = shown_key(sheet, server);
    if !shows_value(sheet, server, key) {
        return (Content::Name, None);
    }

    let font = Font::regular(sheet.view.smallest());
    let room_inside = if seating.has_discs { room_in_disc(seating.half) } else { seating.half.x };
    let has_free_line = !seating.has_one_line() && lines.len() < room_for_lines(sheet);
    let is_beside = |words: &str| has_free_line && (room_inside..=seating.words.x).contains(&font.width(words));
    let beside = |words| (Content::Name, Some(Words::plain("value", words, Colour::Ink)));

    // Two values are both shown if they can be: side by side, or one in the body and the other in the log.
    let mut all = values_of_interest(sheet, server);
    if let (Some(first), Some(second), None) = (all.next(), all.next(), all.next()) {
        let both = [assignment(first), assignment(second)].join(" ");
        if !has_logs(sheet) && is_beside(&both) {
            return beside(both);
        }
        if keeps_first_value(sheet) && font.width(&assignment(first)) <= room_inside {
            return (Content::NameAndValue(first.0), None);
        }
    }

    match server.store.and_then(|store| store.value(key)) {
        Some(value) if is_beside(&assignment((key, value))) => beside(assignment((key, value))),
        _ => (Content::NameAndValue(key), None),
    }
}

/// Returns the keys of a server with their values. The serial numbers of a generated load tell the reader nothing.
fn values_of_interest<'s>(sheet: &Sheet<'s>, server: &ServerState<'s>) -> impl Iterator<Item = (&'s str, &'s str)> {
    let moment = sheet.moment;
    let all = server.store.into_iter().flat_map(|store| store.iter());
    all.filter(|(key, _)| *key == moment.key || (*key != FILLER && !moment.has_load))
}

/// Returns the key of the latest request, unless the server has only others.
fn shown_key<'s>(sheet: &Sheet<'s>, server: &ServerState<'s>) -> &'s str {
    let requested = sheet.moment.key;
    if server.store.is_some_and(|store| store.value(requested).is_some()) {
        return requested;
    }
    values_of_interest(sheet, server).last().map_or(requested, |(key, _)| key)
}

fn assignment((key, value): (&str, &str)) -> String {
    [key, "=", value].concat()
}

fn has_logs(sheet: &Sheet<'_>) -> bool {
    sheet.view.arrangement != Arrangement::Ring && sheet.moment.parts.has(RaftPart::Logs)
}

/// Returns true if the log shows the value of the latest request, so that a body can keep that of another key. The
/// entry of a read has no value, and the user of a sandbox looks for the effect of their own write.
fn keeps_first_value(sheet: &Sheet<'_>) -> bool {
    let is_read_of_key = |operation: &Operation| operation.is_read() && &**operation.key() == sheet.moment.key;
    let is_reading = sheet.moment.clients.iter().any(|client| client.operation.is_some_and(is_read_of_key));
    has_logs(sheet) && !is_reading && !sheet.view.is_sandbox
}

/// Returns true if a running server shows its value. Beside a log with x=2, "no x" would read as a contradiction.
fn shows_value(sheet: &Sheet<'_>, server: &ServerState<'_>, key: &str) -> bool {
    let moment = sheet.moment;
    let Some(store) = server.store else { return false };

    // A generated load writes only serial numbers, which tell the reader nothing.
    let has_requests = moment.clients.iter().any(|client| client.operation.is_some());
    if moment.is_heavy_load || (moment.has_load && !has_requests) {
        return false;
    }

    if !has_logs(sheet) || store.value(key).is_some() {
        return true;
    }

    // Only the first chapters, which lack the paper's names, show "no x" beside a log, because their text mentions it.
    let mut entries = server.log.into_iter().flat_map(|log| log.iter());
    !moment.parts.has(RaftPart::Names) && !entries.any(|entry| writes_key(entry, key))
}

fn writes_key(entry: &Entry, key: &str) -> bool {
    let Payload::Command(command) = &entry.payload else { return false };
    Request::decode(command).is_some_and(|request| &**request.operation.key() == key)
}

/// Returns the values of a server, and true if `key` has one. If the values of all keys do not fit, `…` stands for the
/// others.
fn values(sheet: &Sheet<'_>, server: &ServerState<'_>, key: &str, fits: &dyn Fn(&str) -> bool) -> (String, bool) {
    let value = server.store.and_then(|store| store.value(key));
    let main = sheet.view.say(text::value(key, value));
    let (Some(store), Some(_)) = (server.store, value) else { return (main, false) };

    let mut others = store.iter().filter(|(other_key, _)| *other_key != key && *other_key != FILLER);
    let Some((other_key, other_value)) = others.next() else { return (main, true) };
    let has_two_keys = others.next().is_none();
    if has_two_keys {
        let both = if other_key < key {
            [other_key, "=", other_value, " ", &main].concat()
        } else {
            [&main, " ", other_key, "=", other_value].concat()
        };
        if fits(&both) {
            return (both, true);
        }
    }

    let with_ellipsis = [&main, " …"].concat();
    (if fits(&with_ellipsis) { with_ellipsis } else { main }, true)
}
