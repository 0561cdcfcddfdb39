//! The space-time diagram (after Lamport): a line for each server and client, time from left to right, and messages as
//! slanted arrows. Plain path data from a world and its records.
//!
//! As in the picture, a colour is a term. The kind of a message is the stroke of its arrow.

use core::ops::Range;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::Place;
pub use raft_sim_picture::stroke::Stroke;

use super::geometry::{Point, draw};
use super::history::LeaderInterval;
use super::partition;
use super::tint;
use crate::text::common;
use raft_sim_explain::intervals::{Cuts, End, Intervals, State, Stretch};

/// The time span and the layout of the space-time diagram.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Frame {
    /// The window of time.
    pub window: Range<Time>,
    /// The horizontal position of the window, from left to right.
    pub across: Range<f64>,
    /// The lines with their vertical positions: servers, then clients.
    pub lines: Vec<(Place, f64)>,
}

/// Returns the time window for a moment. Its last quarter is free for later events.
pub fn window(now: Time, span: Time, width: Time) -> Range<Time> {
    if span <= width {
        return Time::ZERO..span;
    }
    let from = Time(now.0.saturating_sub(width.0 * 3 / 4)).min(span.since(width));
    from..from + width
}

impl Frame {
    /// Creates the lines for a box of this size: all servers, and as many clients as fit.
    pub fn new(window: Range<Time>, servers: &[ServerId], clients: &[ClientId], width: f64, height: f64) -> Frame {
        let lines: Vec<Place> = (servers.iter().map(|id| Place::Server(*id)))
            .chain(
                clients
                    .iter()
                    .take(room(height).saturating_sub(servers.len()).max(CLIENTS))
                    .map(|id| Place::Client(*id)),
            )
            .collect();
        let step = height / lines.len().max(1) as f64;
        let lines = lines.into_iter().enumerate().map(|(n, line)| (line, (n as f64 + 0.5) * step)).collect();
        Frame { window, across: LEFT..(width - RIGHT).max(LEFT + 1.0), lines }
    }

    /// Returns the horizontal position of a time.
    pub fn x(&self, at: Time) -> f64 {
        let span = self.window.end.since(self.window.start).0.max(1) as f64;
        let share = (at.0 as f64 - self.window.start.0 as f64) / span;
        self.across.start + share * (self.across.end - self.across.start)
    }

    /// Returns the time at a horizontal position.
    pub fn time(&self, x: f64) -> Time {
        let share = (x - self.across.start) / (self.across.end - self.across.start).max(1.0);
        let span = self.window.end.since(self.window.start).0 as f64;
        self.window.start + Time((share.clamp(0.0, 1.0) * span) as u64)
    }

    /// Returns the vertical position of the line of a server or client, if it has one.
    pub fn place(&self, place: Place) -> Option<f64> {
        self.lines.iter().find(|(other, _)| *other == place).map(|(_, y)| *y)
    }

    /// Returns the messages to draw, each with the time of its end, or now, and its progress; and the number of all
    /// messages. If there are too many to distinguish, it returns an evenly distributed part.
    pub fn drawn_messages(&self, world: &World, records: &[Record]) -> (Vec<DrawnMessage>, usize) {
        let (mut drawn_messages, mut counts) = (Vec::new(), Counts::default());
        self.each_leg(world, records, &mut |leg| {
            counts[Stroke::of(leg.0.kind) as usize] += 1;
            if drawn_messages.len() < FEW {
                drawn_messages.push(leg);
            }
        });
        let all = counts.iter().sum();
        (if all > FEW { self.sample(world, records, counts) } else { drawn_messages }, all)
    }

    /// Returns a sample of the messages: some of each kind, so that a vote is visible among a thousand entries, and all
    /// lost ones. The choice does not depend on the time: an arrow stays until the number of messages has doubled.
    fn sample(&self, world: &World, records: &[Record], counts: Counts) -> Vec<DrawnMessage> {
        let one_in = counts.map(|count| count.div_ceil(OF_A_KIND).next_power_of_two() as u64);
        let mut drawn_messages = Vec::new();
        self.each_leg(world, records, &mut |leg| {
            let (Trip { id, kind, .. }, _, share) = leg;
            // Message numbers follow the order of the servers, so choosing every nth one would show messages of the
            // same server (Fibonacci hashing).
            let spread = id.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
            if spread % one_in[Stroke::of(kind) as usize] == 0 || share == Share::Lost {
                drawn_messages.push(leg);
            }
        });
        drawn_messages
    }

    /// Keeps so few of each link's messages in flight that their arrows are apart.
    fn thin_out(&self, messages: &mut Vec<DrawnMessage>) {
        const ARROW_DISTANCE: f64 = 16.0;
        let micros_per_pixel =
            self.window.end.since(self.window.start).0 as f64 / (self.across.end - self.across.start);
        let slot_micros = ((micros_per_pixel * ARROW_DISTANCE) as u64).max(1);
        let mut taken = Vec::new();
        messages.retain(|(trip, _, share)| {
            if !matches!(share, Share::Part(_)) {
                return true;
            }
            let slot = (trip.from, trip.to, trip.kind, trip.sent.0 / slot_micros);
            let is_free = !taken.contains(&slot);
            if is_free {
                taken.push(slot);
            }
            is_free
        });
    }

    fn each_leg(&self, world: &World, records: &[Record], call: &mut dyn FnMut(DrawnMessage)) {
        let Range { start, end } = self.window;
        for record in records.iter().rev().take_while(|record| record.at >= start) {
            let (trip, share) = match &record.what {
                What::Arrived(trip) | What::Waits(trip) | What::WaitsForDisk(trip) => (trip, Share::All),
                What::Lost(trip, _) => (trip, Share::Lost),
                _ => continue,
            };
            if trip.sent <= end {
                call((*trip, record.at, share));
            }
        }
        let now = world.now();
        for flight in world.flights().into_iter().filter(|flight| !flight.waited) {
            let share = Share::Part(flight.progress(now) as f64 / 1_000.0);
            // A held message stays at its position.
            call((flight.trip(), flight.held.unwrap_or(now).min(now), share));
        }
    }

    /// Returns the start and the end of a message's arrow, if any part of it is visible.
    pub fn arrow(&self, trip: &Trip, at: Time, share: Share) -> Option<(Point, Point)> {
        let (from, to) = (self.place(trip.from)?, self.place(trip.to)?);
        let share = match share {
            Share::All => 1.0,
            Share::Lost => 0.6,
            Share::Part(share) => share,
        };
        let (x, y) = (self.x(at), from + (to - from) * share);
        // The arrow of a message that was sent before the window starts at its edge.
        let (sent, edge) = (self.x(trip.sent), self.across.start);
        if x <= edge {
            return None;
        }
        let before = if sent < edge { (edge - sent) / (x - sent) } else { 0.0 };
        Some((Point { x: sent.max(edge), y: from + (y - from) * before }, Point { x, y }))
    }

    /// Returns the visible part of an interval.
    pub fn cut(&self, from: Time, to: Time) -> Option<(f64, f64)> {
        let (from, to) = (from.max(self.window.start), to.min(self.window.end));
        (from < to).then(|| (self.x(from), self.x(to)))
    }
}

/// The space left of the window for the names of the lines.
const LEFT: f64 = super::geometry::scrub::PAD;
const RIGHT: f64 = super::geometry::scrub::PAD;

/// The smallest distance at which lines and their texts are readable.
const APART: f64 = 17.0;

/// The number of clients that always have a line.
pub const CLIENTS: usize = 2;

/// Returns the number of lines that fit.
pub fn room(height: f64) -> usize {
    (height / APART) as usize
}

/// Returns the first client with a line. The requested client always has a line, and the lines move only if necessary.
pub fn first(first: usize, wanted: Option<usize>, all: usize, room: usize) -> usize {
    let (least, most) = wanted.map_or((0, all), |wanted| ((wanted + 1).saturating_sub(room), wanted));
    first.clamp(least, most).min(all.saturating_sub(room))
}

/// A message to draw, with its end time and its progress.
pub type DrawnMessage = (Trip, Time, Share);

/// The number of messages of each stroke.
type Counts = [usize; Stroke::ALL.len()];

/// A path for each colour of a term; see [`tint`].
pub type ByTint = [String; TINTS];

/// The number of colours: grey, and those of terms.
const TINTS: usize = 1 + raft_sim_picture::marks::TERM_COLOURS as usize;

/// Up to this number, every arrow is drawn.
const FEW: usize = 600;

/// Above that number, each stroke has at most this many arrows.
const OF_A_KIND: usize = 250;

/// The maximum number of labels for times without a leader, and for requests.
pub const WORDS: usize = 4;

/// The width of a letter of these labels.
const LETTER: f64 = 7.0;

/// A request with this many letters is shown in full, also if its bar is shorter.
const SHORT: usize = 8;

/// The names of the results of requests in the stylesheet, in the order of [`End`].
pub const ENDS: [&str; 4] = ["waits", "ok", "failed", "unknown"];
/// Their signs, which do not depend on colour.
pub const SIGNS: [&str; 4] = ["…", "✓", "✕", "?"];

/// The progress of a message.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Share {
    /// It arrived.
    All,
    /// The message was lost.
    Lost,
    /// The message is in flight. The value is its progress.
    Part(f64),
}

/// A text with its position.
#[derive(Clone, PartialEq, Debug)]
pub struct Caption {
    /// The start or the middle of the text.
    pub at: Point,
    /// The text.
    pub words: Text,
}

/// The diagram as SVG path data.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Drawing {
    /// The lines themselves.
    pub lines: String,
    /// Leaders.
    pub leads: ByTint,
    /// The times of candidates.
    pub candidates: String,
    /// Times when servers were down or paused.
    pub silent: String,
    /// Crashes.
    pub crashes: String,
    /// Times with cut links.
    pub parted: String,
    /// The separated groups during these times.
    pub groups: Vec<Caption>,
    /// Times without a leader.
    pub empty: String,
    /// The length of these times.
    pub gaps: Vec<Caption>,
    /// The arrows of messages, in the order of [`Stroke::ALL`].
    pub arrows: [ByTint; Stroke::ALL.len()],
    /// The places where messages arrive.
    pub ends: ByTint,
    /// Lost messages.
    pub lost: String,
    /// The requests of clients: waiting, applied, failed, unknown.
    pub calls: [String; 4],
    /// The requests, as text.
    pub asked: Vec<Caption>,
}

impl Drawing {
    /// Draws the run up to the present moment. `records` are the records until then.
    pub fn of(
        frame: &Frame,
        world: &World,
        records: &[Record],
        lanes: &Intervals,
        leaders: &[LeaderInterval],
    ) -> Drawing {
        let now = world.now();
        let mut drawing = Drawing::of_states(frame, lanes, leaders, now);
        drawing.calls(frame, lanes, now);
        drawing.messages(frame, world, records);
        drawing
    }

    /// Draws the same without clients and messages: leaders, elections, crashes, and times without a leader.
    pub fn of_states(frame: &Frame, lanes: &Intervals, leaders: &[LeaderInterval], now: Time) -> Drawing {
        let mut drawing = Drawing::default();
        frame.lines.iter().for_each(|(_, y)| across(&mut drawing.lines, frame.across.start, frame.across.end, *y));
        drawing.states(frame, lanes, leaders, now);
        drawing.shades(frame, lanes, leaders, now);
        drawing
    }

    /// Returns the paths that have the colour of a term, in drawing order: each with its class and its colour.
    pub fn tinted(&self) -> impl Iterator<Item = (&'static str, usize, &str)> {
        let arrows = Stroke::ALL.iter().map(|stroke| stroke.class()).zip(&self.arrows);
        let all = [("leads-line", &self.leads)].into_iter().chain(arrows).chain([("spot", &self.ends)]);
        all.flat_map(|(class, paths)| paths.iter().enumerate().map(move |(tint, d)| (class, tint, d.as_str())))
    }

    /// Returns the paths for the arrow and for the end of a message.
    pub fn paths(&mut self, stroke: Stroke, term: Term) -> (&mut String, &mut String) {
        let tint = tint(term) as usize;
        (&mut self.arrows[stroke as usize][tint], &mut self.ends[tint])
    }

    fn states(&mut self, frame: &Frame, lanes: &Intervals, leaders: &[LeaderInterval], now: Time) {
        for Stretch { what: (id, state), from, to } in shown(&lanes.states, frame, now) {
            let Some(y) = frame.place(Place::Server(*id)) else { continue };
            let Some((left, right)) = frame.cut(*from, to.unwrap_or(now).min(now)) else { continue };
            let path = match state {
                State::Leads => {
                    // A leader that was outdated from its first moment has no interval, and stays grey.
                    let later = &leaders[leaders.partition_point(|interval| interval.from < *from)..];
                    let own = later.iter().take_while(|interval| interval.from == *from).find(|own| own.leader == *id);
                    &mut self.leads[own.map_or(0, |own| tint(own.term)) as usize]
                }
                State::Stands => &mut self.candidates,
                State::Down | State::Paused => &mut self.silent,
            };
            across(path, left, right, y);
            if *state == State::Down && *from >= frame.window.start {
                draw(&mut self.crashes, &[("M", left - 4.0), (" ", y - 4.0)], "l8 8m0 -8l-8 8");
            }
        }
    }

    /// Draws the background: times without a leader, and times with cut links.
    fn shades(&mut self, frame: &Frame, lanes: &Intervals, leaders: &[LeaderInterval], now: Time) {
        // The text is between the first two lines, where few messages are sent without a leader.
        let words_at = frame.lines.iter().take(2).map(|(_, y)| *y).sum::<f64>() / 2.0 + 4.0;
        let high = frame.lines.last().map_or(0.0, |(_, y)| *y + 10.0);
        let band = |path: &mut String, left: f64, right: f64| {
            draw(path, &[("M", left), (" ", 0.0), ("H", right), ("V", high), ("H", left)], "z");
        };
        for Stretch { what: cuts, from, to } in shown(&lanes.parted, frame, now) {
            if let Some((left, right)) = frame.cut(*from, to.unwrap_or(now).min(now)) {
                band(&mut self.parted, left, right);
                self.groups(frame, cuts, left, right);
            }
        }
        let ends = leaders.iter().filter_map(|interval| interval.to);
        let starts = leaders.iter().skip(1).map(|interval| interval.from).chain([now]);
        for (from, to) in ends.zip(starts).filter(|(from, to)| from < to && *from <= now) {
            let to = to.min(now);
            if let Some((left, right)) = frame.cut(from, to) {
                band(&mut self.empty, left, right);
                if right - left > 110.0 {
                    let words = text!("no leader, {time}", time = common::length(to.since(from)));
                    self.gaps.push(Caption { at: Point { x: (left + right) / 2.0, y: words_at }, words });
                }
            }
        }
        keep_last(&mut self.gaps);
    }

    /// Adds the names of the separated groups below the lines, in the middle of the band, if they fit.
    fn groups(&mut self, frame: &Frame, cuts: &Cuts, left: f64, right: f64) {
        let servers: Vec<ServerId> = frame.lines.iter().filter_map(|(line, _)| line.server()).collect();
        let words = partition::words(cuts, &servers);
        if right - left > LETTER * words.chars().count() as f64 {
            let y = frame.lines.last().map_or(0.0, |(_, y)| *y + 12.0);
            self.groups.push(Caption { at: Point { x: (left + right) / 2.0, y }, words });
        }
        keep_last(&mut self.groups);
    }

    fn calls(&mut self, frame: &Frame, lanes: &Intervals, now: Time) {
        let mut free = f64::MIN;
        for Stretch { what: call, from, to } in shown(&lanes.calls, frame, now) {
            let Some(y) = frame.place(Place::Client(call.client)) else { continue };
            let ended = to.filter(|to| *to <= now);
            let Some((left, right)) = frame.cut(*from, ended.unwrap_or(now)) else { continue };
            let end = if ended.is_some() { call.end } else { End::Waits };
            let sign = SIGNS[end as usize];
            across(&mut self.calls[end as usize], left, right.max(left + 2.0), y);
            if left > free {
                let letters = ((right - left) / LETTER) as usize;
                let words = Text::verbatim(format!("{} {sign}", common::cut(&call.words, letters.max(SHORT))));
                free = left + 8.0 + LETTER * words.chars().count() as f64;
                self.asked.push(Caption { at: Point { x: left, y: y - 5.0 }, words });
            }
        }
        keep_last(&mut self.asked);
    }

    fn messages(&mut self, frame: &Frame, world: &World, records: &[Record]) {
        let (mut drawn_messages, all) = frame.drawn_messages(world, records);
        if world.is_under_heavy_load() {
            frame.thin_out(&mut drawn_messages);
        }
        // Under a load, the messages with entries leave no records.
        if all > FEW || world.settings().all().load > 0 {
            let middle = (frame.across.start + frame.across.end) / 2.0;
            // The last line is usually a client's, which has the fewest marks.
            let on_last_line = frame.lines.last().map_or(0.0, |(_, y)| *y) + 4.0;
            let words = text!("only some messages are drawn");
            self.gaps.insert(0, Caption { at: Point { x: middle, y: on_last_line }, words });
        }
        // In a long window, the arrows of a link within one pixel cover each other.
        let (mut pixel, mut covered) = (0, Vec::new());
        for (trip, at, share) in drawn_messages {
            let (sent, link) = (frame.x(trip.sent) as i64, (trip.from, trip.to, trip.kind, share));
            if sent == frame.x(at) as i64 {
                if std::mem::replace(&mut pixel, sent) != sent {
                    covered.clear();
                }
                if covered.contains(&link) {
                    continue;
                }
                covered.push(link);
            }
            self.arrow(frame, &trip, at, share);
        }
    }

    /// Adds the arrow of a message with its progress at a time.
    fn arrow(&mut self, frame: &Frame, trip: &Trip, at: Time, share: Share) {
        let Some((from, to)) = frame.arrow(trip, at, share) else { return };
        let (arrows, ends) = self.paths(Stroke::of(trip.kind), trip.gist.term());
        draw(arrows, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
        match share {
            Share::Lost => draw(&mut self.lost, &[("M", to.x - 3.0), (" ", to.y - 3.0)], "l6 6m0 -6l-6 6"),
            Share::All => draw(ends, &[("M", to.x), (" ", to.y)], "h0"),
            Share::Part(_) => {}
        }
    }
}

/// Returns the latest intervals that a frame can show.
fn shown<'l, T>(all: &'l [Stretch<T>], frame: &Frame, now: Time) -> impl Iterator<Item = &'l Stretch<T>> {
    const MAX_STRETCHES: usize = 1_000;
    let Range { start, end } = frame.window;
    let end = end.min(now);
    let begun = all.partition_point(|one| one.from <= end);
    all[begun.saturating_sub(MAX_STRETCHES)..begun].iter().filter(move |one| one.to.is_none_or(|to| to >= start))
}

fn keep_last(captions: &mut Vec<Caption>) {
    captions.drain(..captions.len().saturating_sub(WORDS));
}

fn across(path: &mut String, left: f64, right: f64, y: f64) {
    draw(path, &[("M", left), (" ", y), ("H", right)], "");
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::playback::Playback;
    use raft_sim_scenario::parse;

    fn drawn(text: &str, at: Time) -> (Frame, Drawing) {
        let mut playback = Playback::plain(parse(text).expect("a scenario").scenario);
        while !playback.seek(at) {}
        let servers: Vec<_> = playback.world().servers().iter().map(|server| server.id).collect();
        let clients: Vec<_> = playback.world().clients().iter().map(|client| client.id).collect();
        let frame = Frame::new(Time::ZERO..Time::seconds(1), &servers, &clients, 1_018.0, 120.0);
        let history = &playback.history;
        let drawing = Drawing::of(&frame, playback.world(), playback.records(), &history.lanes, &history.leaders);
        (frame, drawing)
    }

    #[test]
    fn under_a_heavy_load_a_link_has_few_arrows_in_flight() {
        let text = "raft 1\nservers 2\nset load 3000/s\nset replication pipelined\nset window 512\nset ordered-links on\nat 0ms timeout S1";
        let mut playback = Playback::plain(parse(text).expect("a scenario").scenario);
        while !playback.seek(Time::millis(500)) {}
        let servers: Vec<_> = playback.world().ids().collect();
        let frame = Frame::new(Time::millis(350)..Time::millis(550), &servers, &[], 600.0, 120.0);
        let (mut messages, _) = frame.drawn_messages(playback.world(), &[]);
        assert!(messages.len() > 80);
        frame.thin_out(&mut messages);
        assert!((6..=14).contains(&messages.len()), "{}", messages.len());
    }

    const SCENARIO: &str =
        "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\nat 200ms crash S1\n";

    #[test]
    fn a_window_follows_the_present_and_shows_all_while_that_is_short() {
        let (second, long) = (Time::seconds(1), Time::seconds(9));
        assert_eq!(window(Time::millis(300), Time::millis(500), second), Time::ZERO..Time::millis(500));
        assert_eq!(window(Time::seconds(5), long, second), Time::millis(4_250)..Time::millis(5_250));
        assert_eq!(window(long, long, second), Time::seconds(8)..long);
    }

    #[test]
    fn the_selected_client_always_has_a_line() {
        assert_eq!((room(174.0), room(104.0), room(-16.0)), (10, 6, 0));
        assert_eq!(first(0, None, 20, 5), 0);
        assert_eq!(first(0, Some(4), 20, 5), 0);
        assert_eq!(first(0, Some(5), 20, 5), 1);
        assert_eq!(first(1, Some(3), 20, 5), 1);
        assert_eq!(first(10, Some(3), 20, 5), 3);
        assert_eq!(first(3, Some(19), 20, 5), 15);
        assert_eq!(first(15, None, 2, 5), 0);
    }

    #[test]
    fn a_time_and_its_position_are_converted_both_ways() {
        let frame = Frame::new(Time::seconds(2)..Time::seconds(3), &[ServerId(1)], &[], 1_018.0, 100.0);
        for ms in [2_000, 2_250, 2_999] {
            assert_eq!(frame.time(frame.x(Time::millis(ms))).0 / 100, Time::millis(ms).0 / 100);
        }
    }

    #[test]
    fn the_line_of_a_leader_ends_with_its_crash() {
        let (frame, drawing) = drawn(SCENARIO, Time::millis(320));
        let (y, x) = (frame.lines[0].1, |ms| frame.x(Time::millis(ms)));
        let mut leads = String::new();
        across(&mut leads, x(20), x(200), y);
        assert_eq!(drawing.leads[1], leads);
        assert!(!drawing.crashes.is_empty() && !drawing.silent.is_empty());
        assert_eq!(drawing.gaps[0].words, "no leader, 120 ms");
    }

    #[test]
    fn a_band_names_the_separated_groups() {
        let text = "raft 1\nservers 4\nat 100ms partition S1 S2 | S3 S4\nat 300ms cut S1->S2\nat 500ms heal\n";
        let (_, drawing) = drawn(text, Time::millis(700));
        let words: Vec<_> = drawing.groups.iter().map(|caption| caption.words.as_str()).collect();
        assert_eq!(words, ["S1 S2 | S3 S4", "S1 S2 | S3 S4"]);
        let (_, drawing) = drawn(text, Time::millis(110));
        assert!(drawing.groups.is_empty() && !drawing.parted.is_empty(), "there is no room for words");
    }

    #[test]
    fn under_a_load_a_note_says_that_messages_are_missing() {
        let (_, drawing) = drawn("raft 1\nservers 3\nset load 10/s\nat 0ms timeout S1\n", Time::millis(640));
        assert_eq!(drawing.gaps[0].words, "only some messages are drawn");
    }

    #[test]
    fn a_sample_of_many_messages_has_each_kind_over_the_whole_window() {
        let crowd = "raft 1\nservers 9\nset latency 10ms\nset heartbeat 5ms\nat 0ms timeout S1\nat 500ms cut S1->S2\n";
        let (frame, drawing) = drawn(crowd, Time::millis(640));
        let count = |stroke: Stroke| drawing.arrows[stroke as usize].concat().matches('M').count();
        assert!(count(Stroke::Vote) >= 16, "the election is not lost among the heartbeats");
        assert_eq!(drawing.gaps[0].words, "only some messages are drawn");
        let lost = drawing.lost.matches('M').count();
        assert!(lost > 20, "what got lost is not left out");
        assert!(count(Stroke::Plain) <= OF_A_KIND + lost, "{}", count(Stroke::Plain));
        let arrows = drawing.arrows[Stroke::Plain as usize][1].split('M').skip(1);
        let starts = arrows.filter_map(|arrow| arrow.split(' ').next()?.parse::<f64>().ok());
        let starts: Vec<f64> = starts.collect();
        for part in 1..6 {
            let (left, right) = (frame.x(Time::millis(part * 100)), frame.x(Time::millis(part * 100 + 100)));
            assert!(starts.iter().any(|x| (left..right).contains(x)), "none from {part}00 ms on");
        }
    }

    #[test]
    fn votes_and_requests_have_lines_in_the_diagram() {
        let (frame, drawing) = drawn(SCENARIO, Time::millis(190));
        let count = |stroke: Stroke| drawing.arrows[stroke as usize][1].matches('M').count();
        // The no-op and the write go to two followers, and the heartbeat at 120 ms repeats the write.
        assert_eq!((count(Stroke::Vote), count(Stroke::Entries)), (4, 6), "in the colour of term 1");
        assert_eq!(drawing.arrows[Stroke::Client as usize][0].matches('M').count(), 2, "a client has no term");
        assert_eq!(drawing.asked[0].words, "x=1 ✓");
        assert!(frame.lines.len() == 4 && !drawing.calls[End::Ok as usize].is_empty());
    }
}
