//! The servers: a body with the name and the applied value, a rim that is the election timer, and words beside it.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Entry, Payload, RoleName, Tally};
use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::operation::FILLER;
use raft_sim_scenario::text::Text;

use super::glyphs::{self, CLOCK, CROWN, Glyph, LARGE_NO, MOST_PIPS, NO, PAUSE};
use super::{Layer, Sheet, Solid, entries, names, rails};
use crate::geometry::{Point, Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::mechanisms::remark::duration;
use crate::mechanisms::{Mechanism, replication, requests};
use crate::moment::{RaftPart, ServerState};
use crate::seating::{Seat, TERM_COLUMN};
use crate::text;
use crate::view::Arrangement;

/// The width below which a pip cannot be told from its neighbours.
const SMALLEST_PIP: f64 = 6.5;

pub fn draw(sheet: &mut Sheet<'_>) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    for (server, seat) in moment.servers.iter().zip(&seating.servers) {
        let is_lit = sheet.subjects.stresses_server(server);
        let place = moment.members_for(server).and_then(|members| text::seat(server.id, members));
        let mut marks = body(
            server,
            sheet.view.hue(server.term),
            seating.half,
            matches!(place, Some("learner" | "outside")),
            is_lit,
        );
        let mut lines = Vec::new();
        if seating.is_compact {
            add_name_and_state(&mut marks, sheet, server, is_lit);
        } else {
            lines = words(sheet, server, place, is_lit);
            let value_beside = value_beside(sheet, server, &lines);
            let has_value_inside = value_beside.is_none() && shows_value(sheet, server);
            lines.extend(value_beside);
            add_name_and_value(&mut marks, sheet, server, is_lit, has_value_inside);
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
            add_words(&mut marks, sheet, seat, lines);
        }
        // The texts are in the order in which a screen reader says them.
        if let Some(value) = marks.iter().position(|it| matches!(it, Mark::Label(Label { name: "value", .. }))) {
            let value = marks.remove(value);
            marks.push(value);
        }
        sheet.add(Layer::Servers, Group::new(Subject::Server(server.id), seat.at, marks).into());
    }
}

/// Returns the invisible areas through which a pointer reaches a server: its words, and a thin bridge to them.
/// Assistive software clicks the middle of the whole control, which is on this bridge.
fn pointer_targets(sheet: &Sheet<'_>, seat: &Seat) -> [Mark; 2] {
    let seating = sheet.seating;
    let words_start = seat.to_words - seating.name_width - seating.word_gap();
    let words_end = seat.to_words + seating.words.x * 0.6;
    [(0.0, 6.0), (words_start, 24.0)].map(|(start, height)| {
        let area = Rect::around(point(seat.side * (start + words_end) / 2.0, 0.0), words_end - start, height);
        Shape::plate(area, 0.0).named("hit").into()
    })
}

/// Returns the shapes of a server around the origin. `half` is half of its size.
pub fn body(server: &ServerState<'_>, hue: u8, half: Point, is_voteless: bool, is_lit: bool) -> Vec<Mark> {
    let (colour, tint) = (Colour::Term(hue), Colour::Tint(hue));
    let thick = if half.y > 30.0 { 4.5 } else { 2.5 + half.y / 30.0 };
    let area = Rect::around(Point::default(), 2.0 * half.x, 2.0 * half.y);
    let (fill, pen) = match (server.condition, server.role) {
        _ if server.is_destroyed => (Colour::Card, Pen::new(Colour::Fault, 1.5).dashed(0.1, 7.0)),
        (Condition::Down, _) => (Colour::FaultTint, Pen::new(Colour::Fault, 1.5).dashed(4.0, 5.0)),
        (_, RoleName::Leader) if is_lit => (colour, Pen::new(colour, thick)),
        // A tinted body means a candidate, so only the rim of a leader turns pale.
        (_, RoleName::Leader) => (colour, Pen::new(tint, thick)),
        (_, RoleName::Candidate | RoleName::PreCandidate) => (tint, Pen::new(tint, thick)),
        _ if is_voteless => (Colour::Card, Pen::new(Colour::Edge, 2.0).dashed(0.1, 5.0)),
        _ => (Colour::Card, Pen::new(tint, thick)),
    };
    let (straight, radius) = (half.x - half.y, half.y - thick / 2.0);
    let mut marks = Vec::from([
        // Without colours, this is only the target of a pointer, and the place for a line around a selected server.
        Shape::plate(area.grown(3.0), half.y + 3.0).named("pick").into(),
        Shape::plate(area.grown(-thick / 2.0), radius).named("face").filled(fill).lined(pen).into(),
    ]);
    let has_timer = server.condition != Condition::Down && !server.leads() && !is_voteless;
    if let Some(left) = server.timer.filter(|left| has_timer && *left > 0.0) {
        let mut rim = path(&[("M0 ", -radius), ("h", straight)], "");
        for (down, back) in [(2.0 * radius, -2.0 * straight), (-2.0 * radius, straight)] {
            add_steps(&mut rim, &[("a", radius), (" ", radius), (" 0 0 1 0 ", down), ("h", back)], "");
        }
        let length = 4.0 * straight + core::f64::consts::TAU * radius;
        let pen = Pen::new(if server.condition == Condition::Paused { Colour::Edge } else { colour }, thick);
        marks.push(Shape::path(rim).named("timer").lined(pen.dashed(left * length, 2.0 * length).pale(!is_lit)).into());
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

/// Fills a disc that has no words beside it: its name, and under it a fault or a term that is not the leader's.
fn add_name_and_state(marks: &mut Vec<Mark>, sheet: &Sheet<'_>, server: &ServerState<'_>, is_lit: bool) {
    let (size, ink, under) = (sheet.view.smallest(), ink_in_body(server, is_lit), point(0.0, 7.4));
    let room = 1.5 * sheet.seating.half.x;
    let shares_term = !server.leads() && sheet.moment.leader().is_some_and(|leader| leader.term == server.term);
    let state = match server.condition {
        Condition::Down => Some(NO.lined(under, Colour::Fault, 2.0)),
        Condition::Paused => Some(PAUSE.lined(under, if server.leads() { ink } else { Colour::Fault }, 2.0)),
        _ if shares_term || !sheet.moment.parts.has(RaftPart::Terms) => None,
        _ => {
            let term = sheet.fitting(&[text::short_term(server.term)], Font::regular(size), room);
            term.map(|term| Label::new("term", under, term, Font::regular(size), ink).into())
        }
    };
    let name = names::within(sheet, server, Font::bold(size), room);
    let at = point(0.0, if state.is_some() { under.y - size * 1.2 } else { 0.0 });
    marks.push(Label::new("name", at, name, Font::bold(size), ink).into());
    marks.extend(state);
}

fn add_name_and_value(
    marks: &mut Vec<Mark>,
    sheet: &Sheet<'_>,
    server: &ServerState<'_>,
    is_lit: bool,
    has_value: bool,
) {
    let (half, smallest, is_round) = (sheet.seating.half, sheet.view.smallest(), sheet.seating.is_round);
    let is_down = server.condition == Condition::Down;
    let ink = ink_in_body(server, is_lit);
    let (name_size, value_size) = match half.y {
        _ if sheet.view.is_whiteboard && server.store.is_none() && !is_down => (smallest + 4.0, smallest),
        _ if !is_round => (smallest, smallest),
        42.0.. => (16.0, 24.0),
        31.0.. => (14.0, 20.0),
        _ => (smallest, 16.0),
    };
    // A cross takes the place of the value.
    let has_value = is_down || has_value;
    let name_size = if is_round && !has_value { f64::max(name_size, smallest + 3.0) } else { name_size };
    let name_room = match (is_round, has_value) {
        (true, true) => half.x * 1.5,
        (false, true) if !is_down => half.x * 0.8,
        (false, true) => 2.0 * half.x - 34.0,
        (_, false) => 2.0 * half.x - 12.0,
    };
    let font = Font::bold(name_size).shrunk(&sheet.view.name_of(server), name_room, smallest);
    let mut name = names::within(sheet, server, font, name_room);
    // Beside the whole name in its row, the first letters read as an abbreviation.
    if sheet.seating.name_width > 0.0 && name.ends_with('…') {
        name.pop();
    }
    let (left, name_width) = (-half.x + 9.0, font.width(&name));
    let (name_at, value_at, room) = match (is_round, has_value) {
        (_, false) => (Point::default(), Point::default(), 0.0),
        (true, true) => {
            let (below, apart) = (half.y * 0.24, (half.y * 0.62).max((name_size + value_size) * 0.6));
            (point(0.0, below - apart), point(0.0, below), room_in_disc(half))
        }
        (false, true) => {
            let room = 2.0 * half.x - 18.0 - name_width;
            (point(left + name_width / 2.0, 0.0), point(half.x - 6.0 - room / 2.0, 0.0), room)
        }
    };
    marks.push(Label::new("name", name_at, name, font, ink).into());
    if is_down {
        let cross = if is_round { LARGE_NO } else { NO };
        marks.push(cross.lined(value_at.plus(0.0, if is_round { 2.0 } else { 0.0 }), Colour::Fault, 2.6));
    } else if has_value {
        // Other keys never make the value in a disc small.
        let least = Font::regular(value_size.min(16.0));
        let (value, is_set) = values(sheet, server, &|text| least.width(text) <= room);
        let font = Font { size: if is_set { value_size } else { value_size.min(16.0) }, is_bold: is_set && is_round };
        // A large text reaches down to where a disc is narrower.
        let mut font = font.shrunk(&value, if is_round { room * 0.82 } else { room }, smallest);
        font.is_bold &= font.width(&value) <= room;
        marks.push(Label::new("value", value_at, font.fit_pair(value, room), font, ink).into());
    }
}

fn room_in_disc(half: Point) -> f64 {
    half.x * 1.72 - 3.0
}

/// Returns the value of a server as one more line beside it, if its body would cut the value and its words need not.
fn value_beside(sheet: &Sheet<'_>, server: &ServerState<'_>, lines: &[Words]) -> Option<Words> {
    let (seating, key) = (sheet.seating, sheet.moment.key);
    if server.condition == Condition::Down || seating.has_one_line() || lines.len() >= room_for_lines(sheet) {
        return None;
    }
    let words = [key, "=", server.store?.value(key)?].concat();
    let width = Font::regular(sheet.view.smallest()).width(&words);
    let room_inside = if seating.is_round { room_in_disc(seating.half) } else { seating.half.x };
    let is_beside = room_inside < width && width <= seating.words.x && shows_value(sheet, server);
    is_beside.then_some(Words::Text { name: "value", words, colour: Colour::Ink, is_bold: false, sign: None })
}

/// Returns true if a running server shows its value. Beside a log with x=2, "no x" would read as a contradiction.
fn shows_value(sheet: &Sheet<'_>, server: &ServerState<'_>) -> bool {
    let moment = sheet.moment;
    let Some(store) = server.store else { return false };
    // The values of a load only count its writes.
    let has_requests = moment.clients.iter().any(|client| client.operation.is_some());
    if moment.is_heavy_load || (moment.has_load && !has_requests) {
        return false;
    }
    let has_logs = sheet.view.arrangement != Arrangement::Ring && moment.parts.has(RaftPart::Logs);
    if !has_logs || store.value(moment.key).is_some() {
        return true;
    }
    // The first chapters speak of the servers that have no x.
    let mut entries = server.log.into_iter().flat_map(|log| log.iter());
    !moment.parts.has(RaftPart::Names) && !entries.any(|entry| writes_key(entry, moment.key))
}

fn writes_key(entry: &Entry, key: &str) -> bool {
    let Payload::Command(command) = &entry.payload else { return false };
    Request::decode(command).is_some_and(|request| &**request.operation.key() == key)
}

/// Returns the values of a server, and true if the moment's key has one. If the values of all keys do not fit, `…`
/// stands for the others.
fn values(sheet: &Sheet<'_>, server: &ServerState<'_>, fits: &dyn Fn(&str) -> bool) -> (String, bool) {
    let (key, store) = (sheet.moment.key, server.store);
    let value = store.and_then(|store| store.value(key));
    let mut shown = sheet.view.say(text::value(key, value));
    let mut others =
        store.into_iter().flat_map(|store| store.iter()).filter(|(other, _)| *other != key && *other != FILLER);
    if let Some((other, its)) = others.next().filter(|_| value.is_some()) {
        let pair = if other < key { [other, "=", its, " ", &shown] } else { [&shown, " ", other, "=", its] };
        let longer = [pair.concat(), [&shown, " …"].concat()];
        let skipped = usize::from(others.next().is_some());
        shown = longer.into_iter().skip(skipped).find(|text| fits(text)).unwrap_or(shown);
    }
    (shown, value.is_some())
}

/// A line beside a server.
enum Words {
    Text {
        name: &'static str,
        words: String,
        colour: Colour,
        is_bold: bool,
        sign: Option<Glyph>,
    },
    Votes {
        votes: Tally,
        refusals: usize,
        colour: Colour,
        /// The term before the pips, if it has no line of its own.
        term: Option<String>,
    },
}

/// Returns the lines beside a server, from the top. Where the room is short, the least important ones go.
fn words(sheet: &Sheet<'_>, server: &ServerState<'_>, place: Option<&'static str>, is_lit: bool) -> Vec<Words> {
    let (view, colour) = (sheet.view, if is_lit { sheet.view.colour_of(server.term) } else { Colour::Soft });
    let plain = |name, words, colour| Words::Text { name, words, colour, is_bold: false, sign: None };
    let is_fault = server.condition != Condition::Up;
    let is_follower = server.role == RoleName::Follower && !is_fault;
    let role = Words::Text {
        name: "role",
        words: view.say(server.role_word()),
        colour: match () {
            () if is_fault => Colour::Fault,
            () if is_lit && !is_follower => Colour::Ink,
            () => Colour::Soft,
        },
        is_bold: !is_follower,
        sign: match server.condition {
            Condition::Paused => Some(PAUSE),
            _ => server.leads().then_some(CROWN),
        },
    };
    let note = view.server_notes.iter().find(|(id, _)| *id == server.id).map(|(_, note)| note.clone());
    let mechanisms = &sheet.moment.mechanisms;
    let refusals = mechanisms.election.refusals.iter().filter(|(candidate, _)| *candidate == server.id).count();
    let room_for_lines = room_for_lines(sheet);
    // The pips of a winner never take the place of its role.
    let won = mechanisms.election.winners.iter().find(|(id, _)| *id == server.id && room_for_lines > 2);
    let votes = server.votes.or(won.map(|(_, votes)| *votes)).map(|votes| match votes.of {
        ..=MOST_PIPS => Words::Votes { votes, refusals, colour: sheet.view.colour_of(server.term), term: None },
        _ => {
            let words =
                Some(view.say(text::tally(votes))).filter(|it| Font::regular(view.smallest()).width(it) <= 60.0);
            plain("votes", words.unwrap_or_else(|| alloc::format!("{}/{}", votes.have, votes.of)), Colour::Ink)
        }
    });
    let more =
        [note.map(|note| plain("note", note, Colour::Ink)), votes].into_iter().chain(states(sheet, server, place));
    let room = if sheet.seating.has_one_line() { TERM_COLUMN - 3.0 } else { sheet.seating.words.x };
    let term = entries::term_words(sheet, server.term, room).unwrap_or_else(|| server.term.0.to_string());
    let (has_role, has_term) =
        (is_fault || sheet.moment.parts.has(RaftPart::Roles), sheet.moment.parts.has(RaftPart::Terms));
    let mut lines = Vec::with_capacity(4);
    lines.extend([has_role.then_some(role), has_term.then(|| plain("term", term, colour))].into_iter().flatten());
    lines.extend(more.flatten());
    // Three lines in each row would run into each other.
    let is_crowded = !mechanisms.set.is_empty() && lines.len() > 2 && sheet.seating.words.y < 4.0 * line_height(sheet);
    if is_follower
        && has_role
        && has_term
        && (is_crowded || lines.len() > room_for_lines || !sheet.seating.is_round && sheet.seating.pitch < 44.0)
    {
        lines.remove(0);
    } else if lines.len() > room_for_lines {
        let has_odd_place = (server.leads() && place == Some("outside")) || (is_fault && place == Some("learner"));
        if has_odd_place || matches!(lines[2], Words::Text { name: "note" | "pace", .. }) {
            lines.remove(1);
        } else if let Words::Votes { votes, term, .. } = &mut lines[2] {
            // The role always keeps its line, so the votes share that of the term if they fit.
            let short = view.say(text::short_term(server.term));
            if pip_width(*votes, room - width_before_pips(sheet, &short)) >= SMALLEST_PIP {
                *term = Some(short);
                lines.remove(1);
            }
        }
    }
    lines.truncate(room_for_lines);
    lines
}

/// Returns the lines that follow the role and the term, the most important one first.
fn states(sheet: &Sheet<'_>, server: &ServerState<'_>, place: Option<&'static str>) -> [Option<Words>; 5] {
    let (view, seating, mechanisms) = (sheet.view, sheet.seating, &sheet.moment.mechanisms);
    let plain = |name, words, colour| Words::Text { name, words, colour, is_bold: false, sign: None };
    let whole = |name, choices: &[Text], colour, sign: Option<Glyph>| {
        let taken = if seating.has_one_line() { TERM_COLUMN } else { 0.0 } + if sign.is_some() { 17.0 } else { 0.0 };
        let words = sheet.fitting(choices, Font::regular(view.smallest()), seating.words.x - taken)?;
        Some(Words::Text { name, words, colour, is_bold: false, sign })
    };
    let has_logs = view.arrangement != Arrangement::Ring;
    let has_voter_rails = rails::shown(sheet).is_some_and(|quorum| !quorum.is_about_answers);
    let place = place.filter(|place| !has_voter_rails || matches!(*place, "learner" | "outside"));
    let slowness = slowness(sheet, server).and_then(|reason| {
        let speed = server.link_speed.clone().filter(|_| reason == text::SLOW_LINK);
        let named = speed.as_ref().map(|speed| text!("link: {speed}", speed));
        whole("slow", &[named.unwrap_or_default(), speed.unwrap_or_default(), reason.into()], Colour::Fault, None)
    });
    let disk = server
        .write_time
        .and_then(|time| whole("write-time", &[text!("disk {time}", time = duration(time))], Colour::Ink, None));
    let distance = sheet.moment.leader().filter(|_| !sheet.moment.sites.is_empty()).and_then(|leader| {
        let is_reached = server.condition == Condition::Up && !sheet.moment.cuts.contains(&(leader.id, server.id));
        let speed = server.link_speed.clone().filter(|_| is_reached)?;
        whole("distance", &[text!("link: {speed}", speed = &speed), speed], Colour::Soft, None)
    });
    let next = mechanisms.next_index(server.id).filter(|_| has_logs).and_then(|next| {
        whole("next-label", &[replication::next_index(next), replication::variable("next", next)], Colour::Ink, None)
    });
    let session = mechanisms.retry.as_ref().filter(|_| has_logs).and_then(|retry| {
        // Beside a request that waits, an earlier one that is done would only distract.
        let matters = |serial| serial == retry.serial || sheet.subjects.is_about(Mechanism::Sessions);
        let (_, serial) = *retry.sessions.iter().find(|(id, serial)| *id == server.id && matters(*serial))?;
        let choices = [requests::done(retry.client, serial), requests::request_name(retry.client, serial)];
        whole("session", &choices, Colour::Ink, None)
    });
    [
        place.map(|place| plain("seat", view.say(place), Colour::Ink)),
        server.pace.as_deref().and_then(|pace| {
            let speed = text::clock_speed(pace);
            let choices: &[Text] = if seating.has_one_line() { &[speed.short] } else { &[speed.long, speed.short] };
            whole("pace", choices, Colour::Fault, Some(CLOCK))
        }),
        next.or_else(|| server.vote.map(|vote| plain("vote", view.say(text::vote(vote)), Colour::Ink))),
        disk.or(slowness),
        session.or(distance),
    ]
}

/// Returns the reason why a server follows slowly. Between sites, slow links are normal.
fn slowness(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<&'static str> {
    let moment = sheet.moment;
    let is_slow_to = |leader: &ServerState<'_>| {
        [(leader.id, server.id), (server.id, leader.id)].iter().any(|link| moment.slow_links.contains(link))
    };
    let has_slow_link = moment.sites.is_empty() && moment.leader().is_some_and(is_slow_to);
    let reason = server.has_slow_disk.then_some(text::SLOW_DISK).or(has_slow_link.then_some(text::SLOW_LINK));
    reason.filter(|_| moment.parts.has(RaftPart::Names))
}

fn room_for_lines(sheet: &Sheet<'_>) -> usize {
    ((sheet.seating.words.y / line_height(sheet)) as usize).max(2)
}

fn pip_width(votes: Tally, room: f64) -> f64 {
    (room - 4.0) / votes.of as f64
}

fn width_before_pips(sheet: &Sheet<'_>, term: &str) -> f64 {
    Font::regular(sheet.view.smallest()).width(term) + 2.0
}

fn line_height(sheet: &Sheet<'_>) -> f64 {
    sheet.seating.word_size * 1.23
}

fn add_words(marks: &mut Vec<Mark>, sheet: &mut Sheet<'_>, seat: &Seat, mut lines: Vec<Words>) {
    let (seating, side, step) = (sheet.seating, seat.side, line_height(sheet));
    let is_one_line = seating.has_one_line();
    if is_one_line {
        // The terms form a column, and the roles the next one.
        if let [Words::Text { name: "role", .. }, _] = lines[..] {
            lines.swap(0, 1);
        }
    }
    let (near, count) = (seat.to_words, lines.len() as f64);
    let down = seat.lift * (seating.half.y + 1.0 + count * step / 2.0);
    let mut far = near;
    for (n, line) in lines.into_iter().enumerate() {
        let (start, y, room) = match (is_one_line, n) {
            (true, 0) if count == 1.0 => (near, 0.0, seating.words.x),
            (true, 0) => (near, 0.0, TERM_COLUMN - 3.0),
            (true, _) => (near + TERM_COLUMN, 0.0, seating.words.x - TERM_COLUMN),
            (false, _) => (near, down + (n as f64 - (count - 1.0) / 2.0) * step, seating.words.x),
        };
        let width = match line {
            Words::Votes { votes, refusals, colour, term } => {
                let before = term.as_ref().map_or(0.0, |term| width_before_pips(sheet, term));
                if let Some(term) = term {
                    let at = point(side * (start + before / 2.0 - 1.0), y);
                    marks.push(Label::new("term", at, term, Font::regular(sheet.view.smallest()), colour).into());
                }
                let pip = pip_width(votes, room - before).min(seating.word_size);
                let width = glyphs::pips_width(votes, pip);
                glyphs::add_votes(marks, point(side * (start + before + width / 2.0), y), votes, refusals, pip, colour);
                before + width
            }
            Words::Text { name, words, colour, is_bold, sign } => {
                let before = if sign.is_some() { 17.0 } else { 0.0 };
                let font =
                    Font { size: seating.word_size, is_bold }.shrunk(&words, room - before, sheet.view.smallest());
                let sign_at = point(side * (start + 6.5), y);
                marks.extend(sign.map(|sign| match colour {
                    Colour::Fault => sign.lined(sign_at, colour, if is_bold { 2.0 } else { 1.4 }),
                    _ => sign.filled(sign_at, colour),
                }));
                let label =
                    Label::new(name, point(side * (start + before), y), font.fit(words, room - before), font, colour);
                let width = before + font.width(&label.words);
                marks.push(label.anchored(if side > 0.0 { Anchor::Start } else { Anchor::End }).into());
                width
            }
        };
        far = far.max(start + width);
    }
    let high = if is_one_line { step } else { count * step };
    let area = Rect::around(seat.at.plus(side * (near + far) / 2.0, down), far - near, high);
    sheet.solid.push(Solid { area, corner: 0.0 });
}
