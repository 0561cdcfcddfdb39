//! The space-time diagram (after Lamport): a line for each server and client, time from left to right, and messages as
//! slanted arrows.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Term, Time};
use raft_sim_engine::world::event_log::Trip;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::lettering::Font;
use raft_sim_picture::stroke::Stroke;

use super::super::Excerpt;
use super::super::figure::stop_caption;
use super::super::pace::{Cause, Pace};
use super::canvas::{self, Canvas, EDGE, FAULT, FAULT_TINT, INK, LINE, SOFT};
use crate::intervals::{End, State, Stretch};

const LEFT: i64 = 56;
const WIDTH: i64 = 1_200;
const RIGHT: i64 = 24;
const TOP: i64 = 40;
const STEP: i64 = 64;

/// The maximum number of arrows. More of them could not be distinguished.
const ARROWS: usize = 3_000;

/// The lines of the states of a server.
const LEADS: &str = " stroke-width=\"6\"";
const STANDS: &str = " stroke-width=\"5\" stroke-dasharray=\"6 4\"";
const STOPPED: &str = " stroke-width=\"4\" stroke-dasharray=\"2 5\"";

/// The height of the caption of a stop.
const CAPTION: i64 = 20;

/// A bold text with a white edge, which hides the lines behind it.
const ABOVE_LINES: &str = " font-weight=\"bold\" stroke=\"#ffffff\" stroke-width=\"3\" paint-order=\"stroke\"";

struct DiagramLayout {
    /// The left end of the lines, after the names.
    left: i64,
    from: Time,
    to: Time,
    lines: BTreeMap<Place, i64>,
}

/// Returns the space-time diagram of a part of a run.
pub fn space_time(excerpt: &Excerpt) -> String {
    let lines: BTreeMap<Place, i64> =
        excerpt.places().zip(0..).map(|(place, n)| (place, TOP + STEP * n + STEP / 2)).collect();
    let bottom = TOP + STEP * lines.len() as i64;
    let widest_name = lines.keys().map(|place| Font::regular(13.0).width(&excerpt.say(place)) as i64).max();
    let paced = excerpt.paced();
    let shown = paced.as_ref().unwrap_or(excerpt);
    let left = LEFT.max(widest_name.unwrap_or(0) + 24);
    let frame = DiagramLayout { left, from: shown.from, to: shown.to.max(shown.from + Time(1)), lines };
    let stops = stops_between_moves(&excerpt.pace);
    let captions = if stops.is_empty() { 0 } else { 8 + CAPTION * stops.len() as i64 };
    let mut canvas = Canvas::new(WIDTH, bottom + 64 + captions, "space-time diagram", excerpt);
    canvas.bold((LEFT, 22), excerpt.title());
    parted(&mut canvas, shown, &frame, bottom);
    for (place, y) in &frame.lines {
        canvas.text((12, y + 5), INK, "", &excerpt.say(place));
        canvas.line((left, *y), (WIDTH - RIGHT, *y), LINE, "");
    }
    for ((at, stop), row) in stops.into_iter().zip(1..) {
        let x = frame.x(at);
        canvas.line((x, TOP + 4), (x, bottom), EDGE, "");
        canvas.text((x, TOP - 1), INK, " text-anchor=\"middle\"", &format!("{}", stop + 1));
        let caption = format!("{}. {}", stop + 1, stop_caption(&excerpt.end.stops()[stop]));
        let room = (WIDTH - RIGHT - LEFT) as u16;
        canvas.text((LEFT, bottom + 60 + CAPTION * row), INK, "", &Font::regular(13.0).fit(caption, room.into()));
    }
    messages(&mut canvas, shown, &frame);
    if paced.is_some() {
        doomed_messages(&mut canvas, excerpt, &frame);
    }
    states(&mut canvas, shown, &frame);
    calls(&mut canvas, shown, &frame);
    axis(&mut canvas, excerpt, &frame, bottom);
    legend(&mut canvas, bottom + 52);
    canvas.done()
}

/// Returns the stops that have a beat, each with its time in the diagram. They are the landmarks where no time passes.
fn stops_between_moves(pace: &Pace) -> Vec<(Time, usize)> {
    let stops = pace.beats.iter().enumerate().filter_map(|(index, beat)| match beat.cause {
        Cause::Stop(stop) => Some((beat.at + pace.time_of(index + 1), stop)),
        _ => None,
    });
    stops.collect()
}

impl DiagramLayout {
    fn x(&self, at: Time) -> i64 {
        let (span, wide) = (self.to.since(self.from).0.max(1), (WIDTH - RIGHT - self.left) as u64);
        let at = at.max(self.from).min(self.to).since(self.from).0;
        self.left + (u128::from(at) * u128::from(wide) / u128::from(span)) as i64
    }

    /// Returns the visible part of an interval.
    fn cut(&self, from: Time, to: Option<Time>) -> Option<(i64, i64)> {
        let (from, to) = (from.max(self.from), to.unwrap_or(self.to).min(self.to));
        (from < to).then(|| (self.x(from), self.x(to)))
    }
}

fn parted(canvas: &mut Canvas, excerpt: &Excerpt, frame: &DiagramLayout, bottom: i64) {
    for stretch in &excerpt.lanes.parted {
        let Some((left, right)) = frame.cut(stretch.from, stretch.to) else { continue };
        canvas.put(format_args!(
            "<rect x=\"{left}\" y=\"{TOP}\" width=\"{}\" height=\"{}\" fill=\"{FAULT_TINT}\"><title>links are cut</title></rect>\n",
            right - left,
            bottom - TOP
        ));
    }
}

fn states(canvas: &mut Canvas, excerpt: &Excerpt, frame: &DiagramLayout) {
    for Stretch { what: (id, state), from, to } in &excerpt.lanes.states {
        let Some(y) = frame.lines.get(&Place::Server(*id)) else { continue };
        let Some((left, right)) = frame.cut(*from, *to) else { continue };
        if matches!(state, State::Down | State::Paused) {
            canvas.line((left, *y), (right, *y), FAULT, STOPPED);
            if *state == State::Down && *from >= frame.from {
                canvas.cross((left, *y), FAULT);
            }
            continue;
        }
        // A candidate can go through several terms, and has none of its own while it asks for pre-votes.
        let later = &excerpt.terms[excerpt.terms.partition_point(|(at, ..)| at < from)..];
        let within = later.iter().take_while(|(at, ..)| to.is_none_or(|to| *at < to));
        let own = within.filter(|(_, server, _)| server == id).map(|(at, _, term)| (*at, *term));
        let mut starts = [(*from, Term(0))].into_iter().chain(own).peekable();
        while let Some((start, term)) = starts.next() {
            let Some((left, right)) = frame.cut(start, starts.peek().map(|(next, _)| *next).or(*to)) else { continue };
            let colour = canvas::colour(term);
            canvas.line((left, *y), (right, *y), colour, if *state == State::Leads { LEADS } else { STANDS });
            if term > Term(0) && right - left >= 60 {
                canvas.text((left + 2, y - 8), colour, ABOVE_LINES, &format!("term {term}"));
            }
        }
    }
}

fn messages(canvas: &mut Canvas, excerpt: &Excerpt, frame: &DiagramLayout) {
    let (messages, left_out) = canvas::messages(excerpt, ARROWS);
    for (trip, at, lost) in &messages {
        arrow(canvas, frame, trip, *at, *lost);
    }
    if left_out > 0 {
        let words = format!("{left_out} of {} messages are not drawn", left_out + messages.len());
        canvas.text((WIDTH - RIGHT, 22), SOFT, " text-anchor=\"end\"", &words);
    }
}

/// Draws the messages that the network loses. Without time, they never reach the place of their loss.
fn doomed_messages(canvas: &mut Canvas, excerpt: &Excerpt, frame: &DiagramLayout) {
    let earlier = excerpt.start.world().flights_sent();
    let doomed = excerpt.world().flights().into_iter().filter(|flight| flight.lost.is_some() && flight.id > earlier);
    for trip in doomed.take(ARROWS).map(|flight| flight.trip()) {
        let sent = excerpt.pace.departure(&trip);
        arrow(canvas, frame, &Trip { sent, ..trip }, sent + Time(excerpt.pace.time_of(1).0 / 2), true);
    }
}

fn arrow(canvas: &mut Canvas, frame: &DiagramLayout, trip: &Trip, at: Time, lost: bool) {
    let (Some(from), Some(to)) = (frame.lines.get(&trip.from), frame.lines.get(&trip.to)) else { return };
    // The arrow of a lost message ends on the way. A message that was sent before the start comes from the edge.
    let to = if lost { from + (to - from) * 6 / 10 } else { *to };
    let (whole, shown) = (at.since(trip.sent).0.max(1) as i64, at.since(trip.sent.max(frame.from)).0 as i64);
    let start = to - (to - from) * shown / whole;
    let colour = canvas::colour(trip.gist.term());
    let (x, end) = (frame.x(trip.sent), frame.x(at));
    canvas.line((x, start), (end, to), colour, style(Stroke::of(trip.kind)));
    if lost {
        canvas.cross((end, to), FAULT);
    } else {
        canvas.put(format_args!("<circle cx=\"{end}\" cy=\"{to}\" r=\"2.5\" fill=\"{colour}\"/>\n"));
    }
}

/// Returns the attributes of a stroke, as `space-time.css` has them for the page.
fn style(stroke: Stroke) -> &'static str {
    match stroke {
        Stroke::Plain => " stroke-width=\"1\" opacity=\".45\"",
        Stroke::Client => " stroke-width=\"1.3\" stroke-dasharray=\"1 3\" stroke-linecap=\"round\"",
        Stroke::Vote => " stroke-width=\"1.3\" stroke-dasharray=\"5 2.5\"",
        Stroke::Entries => " stroke-width=\"2.2\"",
    }
}

fn calls(canvas: &mut Canvas, excerpt: &Excerpt, frame: &DiagramLayout) {
    let mut free: BTreeMap<Place, i64> = BTreeMap::new();
    for Stretch { what: call, from, to } in &excerpt.lanes.calls {
        let place = Place::Client(call.client);
        let Some(y) = frame.lines.get(&place) else { continue };
        let Some((left, right)) = frame.cut(*from, *to) else { continue };
        let (colour, sign) = match call.end {
            End::Waits => (EDGE, "…"),
            End::Ok => (INK, "✓"),
            End::Failed => (FAULT, "✕"),
            End::Unknown => (EDGE, "?"),
        };
        canvas.line((left, *y), (right.max(left + 2), *y), colour, " stroke-width=\"5\"");
        let free = free.entry(place).or_insert(i64::MIN);
        if left > *free {
            let words = format!("{} {sign}", call.words);
            *free = left + 8 + 8 * words.chars().count() as i64;
            canvas.text((left, y - 8), INK, "", &words);
        }
    }
}

/// Draws about ten round times.
fn axis(canvas: &mut Canvas, excerpt: &Excerpt, frame: &DiagramLayout, bottom: i64) {
    canvas.line((frame.left, bottom), (WIDTH - RIGHT, bottom), SOFT, "");
    let span = excerpt.to.since(excerpt.from).0;
    if span == 0 && !excerpt.pace.is_real_time() {
        return canvas.text(
            (frame.left, bottom + 20),
            SOFT,
            "",
            "No time passes: the moves follow each other from left to right.",
        );
    }
    let mut step: u64 = 1;
    while span / step > 12 {
        step *= [2, 5].into_iter().find(|times| span / (step * times) <= 12).unwrap_or(10);
    }
    let mut at = excerpt.from.0.div_ceil(step) * step;
    let mut free = 0;
    while at <= excerpt.to.0 {
        let x = frame.x(excerpt.pace.shown(Time(at)));
        // Between moves by hand, the times stand close together.
        if x >= free {
            canvas.line((x, bottom), (x, bottom + 5), SOFT, "");
            canvas.text((x, bottom + 20), SOFT, " text-anchor=\"middle\"", &format!("{}", Time(at)));
            free = x + 60;
        }
        at += step;
    }
}

fn legend(canvas: &mut Canvas, y: i64) {
    let lines = [
        (SOFT, LEADS, "leader"),
        (SOFT, STANDS, "candidate"),
        (FAULT, STOPPED, "crashed or paused"),
        (SOFT, style(Stroke::Entries), "entries"),
        (SOFT, style(Stroke::Vote), "election"),
        (SOFT, style(Stroke::Client), "client"),
        (SOFT, style(Stroke::Plain), "heartbeat or reply"),
        (FAULT_TINT, " stroke-width=\"14\"", "links cut"),
    ];
    let mut x = LEFT;
    for (colour, more, words) in lines {
        canvas.line((x, y - 4), (x + 26, y - 4), colour, more);
        canvas.text((x + 32, y), SOFT, "", words);
        x += 48 + 7 * words.len() as i64;
    }
    canvas.text((WIDTH - RIGHT, y), SOFT, " text-anchor=\"end\"", "A colour is a term.");
}
