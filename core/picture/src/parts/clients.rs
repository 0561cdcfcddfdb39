//! The clients: a card with the latest operation and with what the client has heard.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::Outcome;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;

use super::glyphs::{ASK, Glyph, NO, PAUSE, PERSON, WAIT, YES};
use super::{Layer, Sheet, Solid};
use crate::caption::Caption;
use crate::geometry::{Curve, Point, Rect, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::mechanisms::Mechanism;
use crate::mechanisms::remark::duration;
use crate::moment::ClientState;
use crate::seating::ClientPlace;
use crate::text;
use crate::view::Arrangement;

/// The width of a request such as "x=2 → S1".
const REQUEST_WITH_SERVER: f64 = 75.0;

/// The width of "→ S1", with the gap after it.
const SERVER_ALONE: f64 = 35.0;

/// The width from which one line has room for "3 clients", their server and their state.
const ROOMY_LINE: f64 = 215.0;

pub fn draw(sheet: &mut Sheet<'_>) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    for (id, area) in &seating.clients {
        let Some(client) = moment.clients.iter().find(|client| client.id == *id) else { continue };
        let members: Vec<_> = moment.clients.iter().filter(|it| seating.owner_of_card(it.id) == *id).collect();
        let marks = card(sheet, client, &members, area.width(), area.height());
        sheet.solid.push(Solid { area: *area, corner: 10.0 });
        sheet.add(Layer::Clients, Group::new(Subject::Client(*id), point(area.left, area.centre().y), marks).into());
        let mut routes: Vec<Curve> = members.iter().filter_map(|member| standing_line(sheet, member)).collect();
        routes.dedup();
        for route in routes {
            let pen = match client.verdict {
                None => Pen::new(Colour::Edge, 1.5).dashed(1.0, 5.0),
                Some(_) => Pen::new(Colour::Line, 1.5),
            };
            let mut path = String::new();
            route.trace(&mut path);
            sheet.add(Layer::Links, Shape::path(path).named("client-link").lined(pen).into());
        }
    }
}

/// Returns the line that ties a client to its server while no message is on it.
fn standing_line(sheet: &Sheet<'_>, client: &ClientState<'_>) -> Option<Curve> {
    let seating = sheet.seating;
    // A line from above the servers would cross the picture and its walls, so such a card names the server.
    let is_beside = seating.client_place != ClientPlace::Above && !sheet.view.is_board;
    if !is_beside || (client.verdict.is_some() && seating.is_spread) {
        return None;
    }
    seating.route(Place::Client(client.id), Place::Server(client.asked?), false)
}

/// Returns the lines of all clients and of their messages.
pub fn lines<'s>(sheet: &'s Sheet<'_>) -> impl Iterator<Item = Curve> + 's {
    let messages = sheet.moment.messages.iter().filter(|it| it.asker().server().is_none());
    let of_messages = messages.filter_map(|it| sheet.seating.route(it.asker(), it.asked(), false));
    sheet.moment.clients.iter().filter_map(|client| standing_line(sheet, client)).chain(of_messages)
}

/// Returns the sign for the state of a client's operation.
fn sign(client: &ClientState<'_>) -> Option<Glyph> {
    client.operation?;
    Some(match client.verdict {
        _ if client.is_paused => PAUSE,
        _ if client.is_wronged => NO,
        None => WAIT,
        Some(Verdict::Unknown | Verdict::Expired | Verdict::Ok(Outcome::Expired)) => ASK,
        Some(Verdict::Failed | Verdict::Ok(Outcome::Mismatch(_) | Outcome::OldToken)) => NO,
        Some(Verdict::Ok(_)) => YES,
    })
}

/// Returns the marks of a card whose left edge has its middle at the origin. `members` are all its clients.
fn card(
    sheet: &Sheet<'_>,
    client: &ClientState<'_>,
    members: &[&ClientState<'_>],
    width: f64,
    height: f64,
) -> Vec<Mark> {
    let (view, is_tall, is_large) = (sheet.view, height > 40.0, height > 50.0);
    let is_above = sheet.seating.client_place == ClientPlace::Above;
    let is_lit = sheet.subjects.stresses_client(client);
    let (ground, ink) = match () {
        () if client.is_wronged => (Colour::FaultTint, Colour::Fault),
        () if is_lit => (Colour::Faint, Colour::Ink),
        () => (Colour::Faint, Colour::Soft),
    };
    let (left, right, size) = if is_large { (36.0, width - 8.0, 14.0) } else { (25.0, width - 6.0, view.smallest()) };
    let lower = if is_tall { height * 0.205 } else { 0.0 };
    let upper = -lower;
    // In a small card, the sign of the answer is under the person.
    let is_small = is_tall && !is_large;
    let label =
        |name, at: Point, words, font| Mark::from(Label::new(name, at, words, font, ink).anchored(Anchor::Start));
    let is_shared = members.len() > 1;
    let name = if is_shared { name_of_several(sheet, members.len(), width) } else { client.id.to_string() };
    let after_name = left + Font::bold(size).width(&name) + 5.0;
    let sign = sign(client).or(client.is_paused.then_some(PAUSE));
    let before = if sign.is_some() && !is_small { 16.0 } else { 0.0 };

    // In one line, the answer takes its room first.
    let room = right - before - if is_tall { left } else { after_name };
    let reason = reason_for_wait(sheet, members, if is_tall { room } else { room - SERVER_ALONE });
    let has_reason = reason.is_some();
    let heard = reason.unwrap_or_else(|| view.say(text::heard(client, sheet.moment.parts)));
    let call = if is_shared { None } else { sheet.moment.mechanisms.calls.iter().find(|it| it.client == client.id) };
    let small = Font::regular(view.smallest());
    // The width of three digits, so that the words do not move while the time grows.
    let time_width = small.width("000 ms") + 4.0;
    let heard_width = Font { is_bold: !is_small, ..small }.width(&heard);
    let for_request = if is_tall { 0.0 } else { width_before_time(sheet, client) };
    // The time includes earlier attempts, so beside "timeout" it would look overdue.
    let has_time =
        !has_reason && view.arrangement != Arrangement::Ring && heard_width + time_width + for_request <= room;
    let waited = call.filter(|_| has_time).and_then(|call| {
        let words = sheet.fitting(&[duration(call.waited?)], small, time_width - 3.0)?;
        let colour = if call.is_stuck { Colour::Fault } else { ink };
        Some(Label::new("waited", point(right, lower), words, small, colour).anchored(Anchor::End))
    });
    let after_heard = if waited.is_some() { time_width } else { 0.0 };
    let room = room - after_heard;
    let font = if has_reason {
        Font::regular(size)
    } else {
        Font { size: if is_large { 17.0 } else { size }, is_bold: client.operation.is_some() }
    };
    let mut font = font.shrunk(&heard, room, view.smallest());
    font.is_bold &= font.width(&heard) <= room;
    let heard = font.fit(heard, room);
    let heard_at = point(if is_tall { left + before } else { right - after_heard - font.width(&heard) }, lower);
    let room = if is_tall { right } else { heard_at.x - before - 5.0 } - after_name;
    // The number and the attempt leave room for a short operation.
    let serial = call.and_then(|call| {
        sheet.fitting(&[Text::verbatim(alloc::format!("#{}", call.serial?))], Font::bold(size), room - 40.0)
    });
    let before_ask = serial.as_ref().map_or(0.0, |words| Font::bold(size).width(words) + 5.0);
    let attempt = call.and_then(|call| call.attempt).and_then(|n| {
        let spare = room - before_ask - if is_above { REQUEST_WITH_SERVER } else { 45.0 };
        sheet.fitting(&[text!("attempt {n}", n), text!("try {n}", n)], small, spare)
    });
    let room = room - before_ask - attempt.as_ref().map_or(0.0, |words| small.width(words) + 7.0);
    let asked = if is_shared {
        asked_servers(sheet, members, Font::regular(size), room)
    } else {
        request(sheet, client, Font::regular(size), room)
    };
    let asked = Font::regular(size).fit_pair(asked.unwrap_or_default(), room);
    let after_ask = after_name + before_ask + Font::regular(size).width(&asked) + 7.0;

    let plate = Shape::plate(Rect::new(0.0, -height / 2.0, width, height / 2.0), if is_large { 14.0 } else { 10.0 });
    let mut marks = Vec::from([
        plate.named("face").filled(ground).into(),
        PERSON.filled(point(left / 2.0 + 1.0, if is_small { upper } else { 0.0 }), ink),
        label("name", point(left, upper), name, Font::bold(size)),
    ]);
    marks.extend(serial.map(|words| label("serial", point(after_name, upper), words, Font::bold(size))));
    marks.push(label("ask", point(after_name + before_ask, upper), asked, Font::regular(size)));
    marks.extend(attempt.map(|words| label("attempt", point(after_ask, upper), words, small)));
    marks.push(label("heard", heard_at, heard, font));
    marks.extend(waited.map(Mark::from));
    marks.extend(sign.map(|sign| sign.lined(heard_at.plus(if is_small { -11.5 } else { -10.0 }, 0.0), ink, 1.7)));
    marks
}

/// Returns what the clients of a card wait for, if that is the same and fits into a width. A story has captions for
/// this, but that of a sandbox is often about something else.
fn reason_for_wait(sheet: &Sheet<'_>, members: &[&ClientState<'_>], room: f64) -> Option<String> {
    let Sheet { moment, view, subjects, .. } = *sheet;
    let has_logs = view.arrangement == Arrangement::Rows;
    if !view.is_sandbox || !view.has_facts || !has_logs || subjects.is_about(Mechanism::Waiting) {
        return None;
    }
    let (first, others) = members.split_first()?;
    let wait = moment.wait_of(first)?;
    if others.iter().any(|other| other.asked != first.asked || moment.wait_of(other) != Some(wait)) {
        return None;
    }
    sheet.fitting(&text::wait(wait), Font::regular(view.smallest()), room)
}

/// Returns the width that a card of one line keeps for the request before it shows a waiting time.
fn width_before_time(sheet: &Sheet<'_>, client: &ClientState<'_>) -> f64 {
    let view = sheet.view;
    if view.is_sandbox {
        return REQUEST_WITH_SERVER;
    }
    if view.is_exam || sheet.subjects.is_about(Mechanism::Waiting) {
        return 0.0;
    }
    let request = client.operation.map(ToString::to_string).unwrap_or_default();
    (Font::regular(view.smallest()).width(&request) + 5.0).min(REQUEST_WITH_SERVER)
}

fn name_of_several(sheet: &Sheet<'_>, n: usize, width: f64) -> String {
    let is_cramped = sheet.seating.client_place == ClientPlace::Above && width < ROOMY_LINE;
    if is_cramped { alloc::format!("×{n}") } else { sheet.view.say(text!("{n} clients", n)) }
}

/// Returns the servers that some clients have asked, if their names fit into a width.
fn asked_servers(sheet: &Sheet<'_>, clients: &[&ClientState<'_>], font: Font, room: f64) -> Option<String> {
    let asked = sheet.moment.servers.iter().filter(|server| clients.iter().any(|it| it.asked == Some(server.id)));
    let names: Vec<String> = asked.map(|server| sheet.view.name_of(server)).collect();
    let words = ["→ ", &names.join(" ")].concat();
    (!names.is_empty() && font.width(&words) <= room).then_some(words)
}

/// Returns the longest words for a client's request that fit into a width.
fn request(sheet: &Sheet<'_>, client: &ClientState<'_>, font: Font, room: f64) -> Option<String> {
    let view = sheet.view;
    let operation = client.operation?;
    let mut choices = Vec::from([text::operation(operation), Text::verbatim(operation)].map(|words| view.say(words)));
    if let (ClientPlace::Above, Some(server)) = (sheet.seating.client_place, client.asked) {
        let server = view.say(server);
        let mut with_server: Vec<_> = choices.iter().map(|words| alloc::format!("{words} → {server}")).collect();
        // Nothing else says for whom it waits.
        if view.is_sandbox && client.verdict.is_none() {
            with_server.push(alloc::format!("→ {server}"));
        }
        choices = [with_server, choices].concat();
    }
    // The answer to a read names its key.
    let is_read_out = matches!(client.verdict, Some(Verdict::Ok(Outcome::Value(_))));
    let whole = choices.into_iter().find(|words| font.width(words) <= room);
    whole.or_else(|| (!is_read_out).then(|| view.say_within(Caption::of_operation(operation), font, room)))
}
