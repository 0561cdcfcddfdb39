//! The space-time diagram (after Lamport): a line for each server and client, time from left to right, and messages as
//! slanted arrows.
//!
//! Such a line is a *lane*. Below the lanes come the time axis, the legend, footnotes and the captions of the stops.
//! Positions follow the clock of [`Pace`], which gives moves by hand some room, while the axis has the run's times.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Term, Time};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::arrow_labels::{self, Arrow, LOST_TENTHS_BEFORE_LINE, Name, Rank};
use raft_sim_picture::geometry::{Point, Rect, point};
use raft_sim_picture::lettering::Font;
use raft_sim_picture::stroke::Stroke;
use raft_sim_picture::svg::light;
use raft_sim_scenario::text::Text;

use super::super::Excerpt;
use super::super::figure::printed_caption;
use super::super::pace::{Cause, Pace};
use super::canvas::{
    self, CARD, CENTRED, Canvas, EDGE, FAULT, FAULT_TINT, HEADING_Y, INK, LINE, RIGHT_ALIGNED, SOFT, TEXT_LEFT,
};
use super::messages::{DrawnMessage, DrawnMessages, Routine};
use crate::intervals::{End, State, Stretch, split_by_term};

const WIDTH: i64 = 1_200;
const LEFT: i64 = 56;
const RIGHT: i64 = WIDTH - 24;
const TOP: i64 = 40;
const LANE_HEIGHT: i64 = 64;
/// The height of the axis and the legend.
const FOOTER_HEIGHT: i64 = 64;
const FOOTNOTE_HEIGHT: i64 = 20;

/// The room that the label of a term or of a tick needs.
const LABEL_WIDTH: i64 = 60;
/// The distance of a label above its lane.
const LABEL_RISE: i64 = 8;
const MAX_TICKS: u64 = 12;
/// The line of an undelivered message is as wide as the axis divided by this number.
const STUBS_IN_WIDTH: u64 = 40;

/// More arrows could not be distinguished.
const MAX_ARROWS: usize = 3_000;

/// The lines of the states of a server.
const LEADS: &str = " stroke-width=\"6\"";
const CAMPAIGNS: &str = " stroke-width=\"5\" stroke-dasharray=\"6 4\"";
const STOPPED: &str = " stroke-width=\"4\" stroke-dasharray=\"2 5\"";

/// A bold text with a white edge, which hides the lines behind it.
const ABOVE_LINES: &str = " font-weight=\"bold\" stroke=\"#ffffff\" stroke-width=\"3\" paint-order=\"stroke\"";

/// The name of an arrow, with the same edge.
const ARROW_NAME: &str =
    " font-size=\"12\" text-anchor=\"middle\" stroke=\"#ffffff\" stroke-width=\"3\" paint-order=\"stroke\"";

/// Returns the space-time diagram of a part of a run.
pub fn space_time(excerpt: &Excerpt) -> String {
    // `shown` has the records and intervals on the diagram's clock, and `excerpt` the run's times and final world.
    let paced = excerpt.paced();
    let shown = paced.as_ref().unwrap_or(excerpt);
    let layout = Layout::new(excerpt, shown.from, shown.to);
    let stops = stops_between_moves(&excerpt.pace);

    // A story shows the messages that its viewer shows. A drawn one has no causes, and keeps all that its author sent.
    let routine = if excerpt.causes.is_empty() { Routine::AsManyAsFit } else { Routine::None };
    let mut drawn = DrawnMessages::of(excerpt, &shown.records, MAX_ARROWS, routine);
    if paced.is_some() {
        pace_undelivered(excerpt, &mut drawn.messages);
    }

    let footnotes = footnotes(excerpt, &drawn.messages, &stops);
    let footnotes_height = if footnotes.is_empty() { 0 } else { 8 + FOOTNOTE_HEIGHT * footnotes.len() as i64 };
    let height = layout.bottom + FOOTER_HEIGHT + footnotes_height;
    let mut canvas = Canvas::new(WIDTH, height, text!("space-time diagram"), excerpt);
    canvas.bold((LEFT, HEADING_Y), &excerpt.shown_title());
    if let Some(omission) = drawn.omission {
        canvas.text((RIGHT, HEADING_Y), SOFT, RIGHT_ALIGNED, &excerpt.say(omission));
    }

    // Later layers cover earlier ones.
    draw_partitions(&mut canvas, shown, &layout);
    draw_lanes(&mut canvas, excerpt, &layout);
    draw_stops(&mut canvas, &layout, &stops);
    let mut arrows = draw_messages(&mut canvas, excerpt, &layout, &drawn.messages);
    let is_subject = |id: u64| excerpt.causes.iter().any(|cause| cause.has(id));
    for arrow in arrows.iter_mut().filter(|arrow| is_subject(arrow.trip.id)) {
        arrow.rank = Rank::Subject;
    }
    draw_states(&mut canvas, shown, &layout);
    draw_calls(&mut canvas, shown, &layout);
    draw_names(&mut canvas, excerpt, &layout, &arrows);

    draw_axis(&mut canvas, excerpt, &layout);
    draw_legend(&mut canvas, excerpt, layout.bottom + FOOTER_HEIGHT - 12);
    for (footnote, row) in footnotes.into_iter().zip(1..) {
        let baseline = layout.bottom + FOOTER_HEIGHT + FOOTNOTE_HEIGHT * row - 4;
        canvas.text((LEFT, baseline), INK, "", &Font::regular(13.0).fit(footnote, ((RIGHT - LEFT) as u16).into()));
    }
    canvas.finish()
}

/// Returns the lines below the legend: what the diagram lacks, the sign of undelivered messages, and the captions.
fn footnotes(excerpt: &Excerpt, messages: &[DrawnMessage], stops: &[(Time, usize)]) -> Vec<String> {
    let say = |text: Text| excerpt.say(text);
    let mut lines: Vec<String> = excerpt.omissions().into_iter().map(say).collect();
    if messages.iter().any(|message| message.ended_at.is_none() && !message.is_lost) {
        lines.push(say(text!("A hollow circle marks a message that is not delivered by the end.")));
    }
    for &(_, stop) in stops {
        lines.push(format!("{}. {}", stop + 1, printed_caption(&excerpt.end.stops()[stop], &say)));
    }
    lines
}

/// Returns the time in the diagram and the index of each stop for which [`Pace`] has a beat (a pause). A stop is drawn
/// at the end of its beat.
fn stops_between_moves(pace: &Pace) -> Vec<(Time, usize)> {
    let stops = pace.beats.iter().enumerate().filter_map(|(index, beat)| match beat.cause {
        Cause::Stop(stop) => Some((beat.at + pace.time_of(index + 1), stop)),
        _ => None,
    });
    stops.collect()
}

struct Layout {
    /// The left end of the lanes, after the names.
    left: i64,
    /// The position of the axis, below the last lane.
    bottom: i64,
    from: Time,
    to: Time,
    lane_ys: BTreeMap<Place, i64>,
}

impl Layout {
    fn new(excerpt: &Excerpt, from: Time, to: Time) -> Layout {
        let centres = (0..).map(|row| TOP + LANE_HEIGHT * row + LANE_HEIGHT / 2);
        let lane_ys: BTreeMap<Place, i64> = excerpt.places().zip(centres).collect();
        let bottom = TOP + LANE_HEIGHT * lane_ys.len() as i64;

        let name_widths = lane_ys.keys().map(|endpoint| Font::regular(13.0).width(&excerpt.say(endpoint)) as i64);
        let left = LEFT.max(name_widths.max().unwrap_or(0) + 2 * TEXT_LEFT);
        Layout { left, bottom, from, to: to.max(from + Time(1)), lane_ys }
    }

    fn x(&self, at: Time) -> i64 {
        let span = self.to.since(self.from).0.max(1);
        let width = (RIGHT - self.left) as u64;
        let elapsed = at.max(self.from).min(self.to).since(self.from).0;
        self.left + (u128::from(elapsed) * u128::from(width) / u128::from(span)) as i64
    }

    /// Returns the left and the right end of the visible part of an interval.
    fn clip(&self, from: Time, to: Option<Time>) -> Option<(i64, i64)> {
        let from = from.max(self.from);
        let to = to.unwrap_or(self.to).min(self.to);
        (from < to).then(|| (self.x(from), self.x(to)))
    }
}

fn draw_partitions(canvas: &mut Canvas, excerpt: &Excerpt, layout: &Layout) {
    for partition in &excerpt.lanes.parted {
        let Some((left, right)) = layout.clip(partition.from, partition.to) else { continue };
        canvas.put(format_args!(
            "<rect x=\"{left}\" y=\"{TOP}\" width=\"{}\" height=\"{}\" fill=\"{FAULT_TINT}\"><title>{}</title></rect>\n",
            right - left,
            layout.bottom - TOP,
            excerpt.say(text!("links cut"))
        ));
    }
}

fn draw_lanes(canvas: &mut Canvas, excerpt: &Excerpt, layout: &Layout) {
    for (endpoint, &y) in &layout.lane_ys {
        canvas.text((TEXT_LEFT, y + 5), INK, "", &excerpt.say(endpoint));
        canvas.line((layout.left, y), (RIGHT, y), LINE, "");
    }
}

/// Draws a numbered vertical line for each stop.
fn draw_stops(canvas: &mut Canvas, layout: &Layout, stops: &[(Time, usize)]) {
    for &(at, stop) in stops {
        let x = layout.x(at);
        canvas.line((x, TOP + 4), (x, layout.bottom), EDGE, "");
        canvas.text((x, TOP - 1), INK, CENTRED, &format!("{}", stop + 1));
    }
}

fn draw_states(canvas: &mut Canvas, excerpt: &Excerpt, layout: &Layout) {
    for stretch in &excerpt.lanes.states {
        let Stretch { what: (server, state), from, to } = *stretch;
        let Some(&y) = layout.lane_ys.get(&Place::Server(server)) else { continue };
        let Some((left, right)) = layout.clip(from, to) else { continue };

        match state {
            State::Leads => {
                draw_terms(canvas, excerpt, layout, y, LEADS, &split_by_term(stretch, &excerpt.term_starts))
            }
            State::Stands => {
                draw_terms(canvas, excerpt, layout, y, CAMPAIGNS, &split_by_term(stretch, &excerpt.term_starts))
            }
            State::Down | State::Paused => canvas.line((left, y), (right, y), FAULT, STOPPED),
        }

        let is_crash_visible = state == State::Down && from >= layout.from;
        if is_crash_visible {
            canvas.cross((left, y), FAULT);
        }
    }
}

fn draw_terms(
    canvas: &mut Canvas,
    excerpt: &Excerpt,
    layout: &Layout,
    y: i64,
    style: &str,
    terms: &[Stretch<Option<Term>>],
) {
    for &Stretch { what: term, from, to } in terms {
        let Some((left, right)) = layout.clip(from, to) else { continue };
        let term = term.unwrap_or_default();
        let colour = canvas::colour(term);
        canvas.line((left, y), (right, y), colour, style);
        if term > Term(0) && right - left >= LABEL_WIDTH {
            canvas.text((left + 2, y - LABEL_RISE), colour, ABOVE_LINES, &excerpt.say(text!("term {term}", term)));
        }
    }
}

/// Draws an arrow for each message, and returns the arrows.
fn draw_messages(canvas: &mut Canvas, excerpt: &Excerpt, layout: &Layout, messages: &[DrawnMessage]) -> Vec<Arrow> {
    let arrows: Vec<Arrow> = messages.iter().filter_map(|message| arrow_of(excerpt, layout, message)).collect();
    for arrow in &arrows {
        let colour = light(arrow.colour());
        let (x, y) = pixel(arrow.tip);
        canvas.line(pixel(arrow.tail), (x, y), colour, style(Stroke::of(arrow.trip.kind)));

        if arrow.end == arrow_labels::End::Lost {
            canvas.cross((x, y), FAULT);
        } else if let arrow_labels::End::InFlight(_) = arrow.end {
            canvas.put(format_args!("<circle cx=\"{x}\" cy=\"{y}\" r=\"3.5\" fill=\"{CARD}\" stroke=\"{colour}\"/>\n"));
        } else if let Some(head) = arrow.head(&arrows) {
            canvas.put(format_args!("<path d=\"{head}\" fill=\"{colour}\"/>\n"));
        } else {
            canvas.put(format_args!("<circle cx=\"{x}\" cy=\"{y}\" r=\"2.5\" fill=\"{colour}\"/>\n"));
        }
    }
    arrows
}

/// Moves the departures of the undelivered messages to the paced clock, and marks those that the network will lose. If
/// no time passes, their loss never gets a record.
fn pace_undelivered(excerpt: &Excerpt, messages: &mut [DrawnMessage]) {
    let flights = excerpt.world().flights();
    for message in messages.iter_mut().filter(|message| message.ended_at.is_none()) {
        message.trip.sent = excerpt.pace.departure(&message.trip);
        message.is_lost = flights.iter().any(|flight| flight.id == message.trip.id && flight.lost.is_some());
    }
}

fn arrow_of(excerpt: &Excerpt, layout: &Layout, message: &DrawnMessage) -> Option<Arrow> {
    let DrawnMessage { trip, is_lost, .. } = *message;
    // The line of a message that waits for long would cross the whole diagram, so it ends soon after its departure.
    let stub = Time(layout.to.since(layout.from).0 / STUBS_IN_WIDTH);
    let ended_at = message.ended_at.unwrap_or((trip.sent.max(layout.from) + stub).min(layout.to));
    let sender_y = *layout.lane_ys.get(&trip.from)?;
    let receiver_y = *layout.lane_ys.get(&trip.to)?;

    let missing_way = (receiver_y - sender_y).signum() * LANE_HEIGHT * i64::from(LOST_TENTHS_BEFORE_LINE) / 10;
    let end_y = if is_lost || message.ended_at.is_none() { receiver_y - missing_way } else { receiver_y };

    // A message that was sent before the start comes from the left edge, with a part of its way behind it.
    let flight_time = ended_at.since(trip.sent).0.max(1) as i64;
    let visible_time = ended_at.since(trip.sent.max(layout.from)).0 as i64;
    let start_y = end_y - (end_y - sender_y) * visible_time / flight_time;

    let tip = point_at(layout.x(ended_at), end_y);
    let end = match (is_lost, message.ended_at) {
        (true, _) => arrow_labels::End::Lost,
        (false, Some(_)) => arrow_labels::End::Arrived,
        (false, None) => arrow_labels::End::InFlight(tip),
    };
    let arrow = Arrow::new(trip, point_at(layout.x(trip.sent), start_y), tip, end);
    Some(arrow.named(Text::default(), &excerpt.translate))
}

/// Names the arrows where they are few. The names stay clear of the lanes, and of the labels above those.
fn draw_names(canvas: &mut Canvas, excerpt: &Excerpt, layout: &Layout, arrows: &[Arrow]) {
    let strip = |top: i64, bottom: i64| {
        let (start, end) = (point_at(layout.left, top), point_at(WIDTH, bottom));
        Rect::new(start.x, start.y, end.x, end.y)
    };
    let lanes = layout.lane_ys.values().map(|y| strip(y - LABEL_RISE - 12, y + 3)).collect();

    let names = arrow_labels::names(arrows, strip(TOP, layout.bottom), lanes, &excerpt.translate);
    for Name { area, words, colour, .. } in names {
        let (x, y) = pixel(area.centre());
        canvas.text((x, y + 4), light(colour), ARROW_NAME, &words);
    }
}

fn point_at(x: i64, y: i64) -> Point {
    point((x as i32).into(), (y as i32).into())
}

fn pixel(at: Point) -> (i64, i64) {
    (at.x as i64, at.y as i64)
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

/// Draws a bar for each call of a client, and its label unless that would overlap the previous one.
fn draw_calls(canvas: &mut Canvas, excerpt: &Excerpt, layout: &Layout) {
    const LETTER_WIDTH: i64 = 8;

    let mut label_ends: BTreeMap<Place, i64> = BTreeMap::new();
    for Stretch { what: call, from, to } in &excerpt.lanes.calls {
        let client = Place::Client(call.client);
        let Some(y) = layout.lane_ys.get(&client) else { continue };
        let Some((left, right)) = layout.clip(*from, *to) else { continue };

        let (colour, sign) = match call.end {
            End::Waits => (EDGE, "…"),
            End::Ok => (INK, "✓"),
            End::Failed => (FAULT, "✕"),
            End::Unknown => (EDGE, "?"),
        };
        canvas.line((left, *y), (right.max(left + 2), *y), colour, " stroke-width=\"5\"");

        let label_end = label_ends.entry(client).or_insert(i64::MIN);
        if left > *label_end {
            let label = format!("{} {sign}", call.words);
            *label_end = left + LETTER_WIDTH * (label.chars().count() as i64 + 1);
            canvas.text((left, y - LABEL_RISE), INK, "", &label);
        }
    }
}

fn draw_axis(canvas: &mut Canvas, excerpt: &Excerpt, layout: &Layout) {
    let y = layout.bottom;
    let label_y = y + 20;
    canvas.line((layout.left, y), (RIGHT, y), SOFT, "");

    let span = excerpt.to.since(excerpt.from).0;
    if span == 0 && !excerpt.pace.is_real_time() {
        let note = excerpt.say(text!("No time passes: the moves follow each other from left to right."));
        canvas.text((layout.left, label_y), SOFT, "", &note);
        return;
    }

    let step = tick_step(span);
    let mut tick = excerpt.from.0.div_ceil(step) * step;
    let mut next_free_x = 0;
    while tick <= excerpt.to.0 {
        let x = layout.x(excerpt.pace.shown(Time(tick)));
        // Between moves by hand, the ticks are close together.
        if x >= next_free_x {
            canvas.line((x, y), (x, y + 5), SOFT, "");
            canvas.text((x, label_y), SOFT, CENTRED, &format!("{}", Time(tick)));
            next_free_x = x + LABEL_WIDTH;
        }
        tick += step;
    }
}

/// Returns the first of 1, 2, 5, 10, 20, 50, … that fits into a span at most [`MAX_TICKS`] times.
fn tick_step(span: u64) -> u64 {
    let mut power_of_ten = 1;
    loop {
        for factor in [1, 2, 5] {
            let step = factor * power_of_ten;
            if span / step <= MAX_TICKS {
                return step;
            }
        }
        power_of_ten *= 10;
    }
}

fn draw_legend(canvas: &mut Canvas, excerpt: &Excerpt, y: i64) {
    const SAMPLE_WIDTH: i64 = 26;
    const GAP: i64 = 16;

    let samples = [
        (SOFT, LEADS, text!("leader")),
        (SOFT, CAMPAIGNS, text!("candidate")),
        (FAULT, STOPPED, text!("crashed or paused")),
        (SOFT, style(Stroke::Entries), text!("entries")),
        (SOFT, style(Stroke::Vote), text!("election")),
        (SOFT, style(Stroke::Client), text!("client")),
        (SOFT, style(Stroke::Plain), text!("heartbeat or reply")),
        (FAULT_TINT, " stroke-width=\"14\"", text!("links cut")),
    ];

    let mut x = LEFT;
    for (colour, style, label) in samples {
        let label = excerpt.say(label);
        let label_x = x + SAMPLE_WIDTH + 6;
        canvas.line((x, y - 4), (x + SAMPLE_WIDTH, y - 4), colour, style);
        canvas.text((label_x, y), SOFT, "", &label);
        x = label_x + Font::regular(13.0).width(&label) as i64 + GAP;
    }
    canvas.text((RIGHT, y), SOFT, RIGHT_ALIGNED, &excerpt.say(text!("A colour is a term.")));
}
