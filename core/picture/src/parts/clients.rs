//! The clients: a card with the latest operation and with what the client has heard.
//!
//! A card has the name, the *request* and the *status*, in two lines or in one. Several clients can share a card, and
//! are then its *members*.
//!
//! ```text
//! C1 #2 x=7 → S1 attempt 2        C1 x=7  ✓ saved
//! ⧗ waiting         120 ms
//! ```

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::Outcome;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;

use super::glyphs::{ASK, Glyph, NO, PAUSE, PERSON, WAIT, YES};
use super::{Layer, Sheet, Solid};
use crate::caption::Caption;
use crate::geometry::{Curve, Rect, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::mechanisms::Mechanism;
use crate::mechanisms::remark::duration;
use crate::mechanisms::requests::CallProgress;
use crate::moment::ClientState;
use crate::seating::ClientPlace;
use crate::text;
use crate::view::Arrangement;

/// The width of a request such as "x=2 → S1".
const REQUEST_WITH_SERVER: f64 = 75.0;

/// The width of a short request such as "x=2". "#2" and "attempt 2" appear only if they leave this much room.
const SHORT_REQUEST: f64 = 40.0;

/// The gap between two texts in a line.
const GAP: f64 = 5.0;

/// The gap between a request and its attempt.
const BEFORE_ATTEMPT: f64 = 7.0;

/// The width of "→ S1", with the gap after it.
const SERVER_ALONE: f64 = 35.0;

/// The width from which one line has room for "3 clients", their server and their state.
const ROOMY_LINE: f64 = 215.0;

pub fn draw(sheet: &mut Sheet<'_>) {
    let Sheet { moment, seating, .. } = *sheet;
    for (id, area) in &seating.clients {
        let Some(client) = moment.clients.iter().find(|client| client.id == *id) else { continue };
        let members: Vec<_> = moment.clients.iter().filter(|other| seating.owner_of_card(other.id) == *id).collect();
        let marks = Card::new(sheet, client, &members, *area).marks();
        sheet.solid.push(Solid { area: *area, corner: 10.0 });
        sheet.add(Layer::Clients, Group::new(Subject::Client(*id), point(area.left, area.centre().y), marks).into());

        let mut routes: Vec<Curve> = members.iter().filter_map(|member| idle_line(sheet, member)).collect();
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
fn idle_line(sheet: &Sheet<'_>, client: &ClientState<'_>) -> Option<Curve> {
    let seating = sheet.seating;
    // A line from above the servers would cross the picture and its walls, so such a card names the server.
    let is_beside = seating.client_place != ClientPlace::Above && !sheet.view.is_board;
    if !is_beside || (client.verdict.is_some() && seating.is_on_ring) {
        return None;
    }
    seating.route(Place::Client(client.id), Place::Server(client.asked?), false)
}

/// Returns the lines of all clients and of their messages.
pub fn lines<'s>(sheet: &'s Sheet<'_>) -> impl Iterator<Item = Curve> + 's {
    let messages = sheet.moment.messages.iter().filter(|message| message.asker().server().is_none());
    let of_messages = messages.filter_map(|message| sheet.seating.route(message.asker(), message.asked(), false));
    sheet.moment.clients.iter().filter_map(|client| idle_line(sheet, client)).chain(of_messages)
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

#[derive(Clone, Copy, PartialEq)]
enum CardSize {
    OneLine,
    /// Two lines, with the sign of the status under the person.
    Small,
    /// Two lines in larger type.
    Large,
}

/// The layout of a card. The origin is the middle of its left edge.
struct Card<'c> {
    sheet: &'c Sheet<'c>,
    /// The member whose status the card shows.
    client: &'c ClientState<'c>,
    members: &'c [&'c ClientState<'c>],
    /// The progress of the request, unless the card is shared.
    call: Option<&'c CallProgress>,
    size: CardSize,
    face: Rect,
    /// The limits of the texts. The upper and the lower edge are the middles of the two lines.
    texts: Rect,
    font_size: f64,
    ink: Colour,
}

impl<'c> Card<'c> {
    fn new(sheet: &'c Sheet<'c>, client: &'c ClientState<'c>, members: &'c [&'c ClientState<'c>], area: Rect) -> Self {
        let (width, height) = (area.width(), area.height());
        let size = match height {
            ..=40.0 => CardSize::OneLine,
            ..=50.0 => CardSize::Small,
            _ => CardSize::Large,
        };
        let face = Rect::new(0.0, -height / 2.0, width, height / 2.0);
        // Two lines are each about a fifth of the height from the middle.
        let lower_y = if size == CardSize::OneLine { 0.0 } else { height * 0.205 };
        let (texts, font_size) = match size {
            CardSize::Large => (Rect::new(36.0, -lower_y, width - 8.0, lower_y), 14.0),
            CardSize::OneLine | CardSize::Small => {
                (Rect::new(25.0, -lower_y, width - 6.0, lower_y), sheet.view.smallest())
            }
        };

        let ink = if client.is_wronged {
            Colour::Fault
        } else if sheet.subjects.stresses_client(client) {
            Colour::Ink
        } else {
            Colour::Soft
        };
        let calls = &sheet.moment.mechanisms.calls;
        let call = if members.len() > 1 { None } else { calls.iter().find(|call| call.client == client.id) };
        Card { sheet, client, members, call, size, face, texts, font_size, ink }
    }

    fn marks(&self) -> Vec<Mark> {
        let Card { sheet, client, members, size, face, texts, ink, .. } = *self;
        let bold = Font::bold(self.font_size);
        let name =
            if members.len() > 1 { name_of_several(sheet, members.len(), face.width()) } else { client.id.to_string() };
        let after_name = texts.left + bold.width(&name) + GAP;

        let ground = if client.is_wronged { Colour::FaultTint } else { Colour::Faint };
        let corner = if size == CardSize::Large { 14.0 } else { 10.0 };
        let person_y = if size == CardSize::Small { texts.top } else { 0.0 };
        let mut marks = Vec::from([
            Shape::plate(face, corner).named("face").filled(ground).into(),
            PERSON.filled(point(texts.left / 2.0 + 1.0, person_y), ink),
            self.upper_label("name", texts.left, name, bold),
        ]);

        // In one line, the status takes its room first, and the request gets the rest.
        let sign = sign(client).or(client.is_paused.then_some(PAUSE));
        let sign_width = if sign.is_some() && size != CardSize::Small { 16.0 } else { 0.0 };
        let (status, waiting_time) = self.status_and_time(after_name, sign_width);
        let request_end = if size == CardSize::OneLine { status.at.x - sign_width - GAP } else { texts.right };
        self.add_request(&mut marks, after_name, request_end - after_name);

        let sign_at = status.at.plus(if size == CardSize::Small { -11.5 } else { -10.0 }, 0.0);
        marks.push(status.into());
        marks.extend(waiting_time.map(Mark::from));
        marks.extend(sign.map(|sign| sign.lined(sign_at, ink, 1.7)));
        marks
    }

    /// Returns the reason why the client waits, or else what it has heard and, if that fits too, its waiting time.
    fn status_and_time(&self, after_name: f64, sign_width: f64) -> (Label, Option<Label>) {
        let Card { sheet, client, texts, .. } = *self;
        let is_one_line = self.size == CardSize::OneLine;
        let room = texts.right - sign_width - if is_one_line { after_name } else { texts.left };
        // The width of three digits, so that the words do not move while the time grows.
        let time_width = Font::regular(sheet.view.smallest()).width("000 ms") + 4.0;

        let mut time = None;
        let reason_room = if is_one_line { room - SERVER_ALONE } else { room };
        let (words, font) = match reason_for_wait(sheet, self.members, reason_room) {
            // A reason gets no waiting time, which includes earlier attempts and would look overdue beside "timeout".
            Some(reason) => (reason, Font::regular(self.font_size)),
            None => {
                let heard = sheet.view.say(text::heard(client, sheet.moment.parts));
                time = self.waiting_time(&heard, time_width, room);
                let size = if self.size == CardSize::Large { 17.0 } else { self.font_size };
                (heard, Font { size, is_bold: client.operation.is_some() })
            }
        };

        let used_by_time = if time.is_some() { time_width } else { 0.0 };
        let room = room - used_by_time;
        let mut font = font.shrunk(&words, room, sheet.view.smallest());
        font.is_bold &= font.width(&words) <= room;
        let words = font.fit(words, room);

        let x = if is_one_line { texts.right - used_by_time - font.width(&words) } else { texts.left + sign_width };
        (Label::new("heard", point(x, texts.bottom), words, font, self.ink).anchored(Anchor::Start), time)
    }

    /// Returns the time that the client has waited, if it fits into `room` together with the status `heard`.
    fn waiting_time(&self, heard: &str, time_width: f64, room: f64) -> Option<Label> {
        let Card { sheet, size, texts, .. } = *self;
        let call = self.call?;
        let font = Font::regular(sheet.view.smallest());
        let heard_width = Font { is_bold: size != CardSize::Small, ..font }.width(heard);
        let request_width = if size == CardSize::OneLine { width_before_time(sheet, self.client) } else { 0.0 };
        if sheet.view.arrangement == Arrangement::Ring || heard_width + time_width + request_width > room {
            return None;
        }

        let words = sheet.fitting(&[duration(call.waited?)], font, time_width - 3.0)?;
        let colour = if call.is_stuck { Colour::Fault } else { self.ink };
        Some(Label::new("waited", point(texts.right, texts.bottom), words, font, colour).anchored(Anchor::End))
    }

    /// Adds the request from `x` on, between its number and its attempt if these leave enough room.
    fn add_request(&self, marks: &mut Vec<Mark>, mut x: f64, mut room: f64) {
        let sheet = self.sheet;
        let regular = Font::regular(self.font_size);
        let bold = Font::bold(self.font_size);
        let small = Font::regular(sheet.view.smallest());

        if let Some(serial) = self.call.and_then(|call| call.serial)
            && let Some(words) =
                sheet.fitting(&[Text::verbatim(alloc::format!("#{}", serial))], bold, room - SHORT_REQUEST)
        {
            let width = bold.width(&words) + GAP;
            marks.push(self.upper_label("serial", x, words, bold));
            x += width;
            room -= width;
        }

        let mut attempt = None;
        if let Some(n) = self.call.and_then(|call| call.attempt) {
            let names_server = sheet.seating.client_place == ClientPlace::Above;
            let request_width = if names_server { REQUEST_WITH_SERVER } else { SHORT_REQUEST + GAP };
            attempt = sheet.fitting(&[text!("attempt {n}", n), text!("try {n}", n)], small, room - request_width);
        }
        if let Some(words) = &attempt {
            room -= small.width(words) + BEFORE_ATTEMPT;
        }

        let words = if self.members.len() > 1 {
            asked_servers(sheet, self.members, regular, room)
        } else {
            request(sheet, self.client, regular, room)
        };
        let words = regular.fit_pair(words.unwrap_or_default(), room);
        let attempt_x = x + regular.width(&words) + BEFORE_ATTEMPT;
        marks.push(self.upper_label("ask", x, words, regular));
        marks.extend(attempt.map(|words| self.upper_label("attempt", attempt_x, words, small)));
    }

    fn upper_label(&self, name: &'static str, x: f64, words: String, font: Font) -> Mark {
        Label::new(name, point(x, self.texts.top), words, font, self.ink).anchored(Anchor::Start).into()
    }
}

/// Returns what the clients of a card wait for, if that is the same and fits into a width. Only a sandbox needs this,
/// because the captions of a story already give the reason.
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
    (Font::regular(view.smallest()).width(&request) + GAP).min(REQUEST_WITH_SERVER)
}

fn name_of_several(sheet: &Sheet<'_>, n: usize, width: f64) -> String {
    let is_cramped = sheet.seating.client_place == ClientPlace::Above && width < ROOMY_LINE;
    if is_cramped { alloc::format!("{n}×") } else { sheet.view.say(text!("{n} clients", n)) }
}

/// Returns the servers that some clients have asked, if their names fit into a width.
fn asked_servers(sheet: &Sheet<'_>, clients: &[&ClientState<'_>], font: Font, room: f64) -> Option<String> {
    let asked =
        sheet.moment.servers.iter().filter(|server| clients.iter().any(|client| client.asked == Some(server.id)));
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
        // A card above the servers has no line to its server, so a waiting client prefers this name to its operation.
        if view.is_sandbox && client.verdict.is_none() {
            with_server.push(alloc::format!("→ {server}"));
        }
        choices = [with_server, choices].concat();
    }

    let fitting = choices.into_iter().find(|words| font.width(words) <= room);
    let answer_names_key = matches!(client.verdict, Some(Verdict::Ok(Outcome::Value(_))));
    if fitting.is_some() || answer_names_key {
        return fitting;
    }
    Some(view.say_within(Caption::of_operation(operation), font, room))
}
