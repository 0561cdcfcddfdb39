//! The space-time diagram (after Lamport): a line for each server and client, time from left to right, and messages as
//! slanted arrows. Plain path data from a world and its records.
//!
//! As in the picture, a colour is a term, and its number is called a *tint*. The kind of a message is the stroke of its
//! arrow. A [`Frame`] converts times and servers to positions, and a [`Drawing`] has one path for each style.

mod frame;
mod arrows;
mod heartbeats;
pub mod figure;

use core::ops::Range;

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip};
use raft_sim_engine::world::network::Place;
use raft_sim_explain::intervals::{End, Intervals, State, Stretch};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use self::arrows::Traffic;
use self::heartbeats::{Band, Fate};
use super::geometry::{Point, draw};
use super::history::LeaderInterval;
use super::{partition, tint};
use crate::text::common;

pub use arrows::{DrawnMessage, Progress};
pub use frame::{Frame, MIN_CLIENT_LINES, first_client, lines_that_fit, window};
pub use raft_sim_picture::stroke::Stroke;

/// A path for each colour of a term; see [`tint`].
pub type ByTint = [String; TINTS];

/// The number of colours: grey, and those of terms.
const TINTS: usize = 1 + raft_sim_picture::marks::TERM_COLOURS as usize;

/// The maximum number of captions of each kind.
pub const MAX_CAPTIONS: usize = 4;

/// The width of a letter of a caption.
const LETTER_WIDTH: f64 = 7.0;

/// The distance from the middle of a text down to its baseline.
pub const BASELINE_OFFSET: f64 = 4.0;

/// The names of the results of requests in the stylesheet, in the order of [`End`].
pub const ENDS: [&str; 4] = ["waits", "ok", "failed", "unknown"];
/// Their signs, which do not depend on colour.
pub const SIGNS: [&str; 4] = ["…", "✓", "✕", "?"];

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
    /// The durations of the times without a leader, and the note that only some messages are drawn.
    pub gaps: Vec<Caption>,
    /// The bands of crowded heartbeats that arrive.
    pub heartbeats: ByTint,
    /// The bands of crowded heartbeats or replies that are lost.
    pub lost_heartbeats: String,
    /// The name of each kind of band.
    pub band_names: Vec<Caption>,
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
        drawing.draw_calls(frame, lanes, now);
        drawing.draw_messages(frame, world, records);
        drawing
    }

    /// Draws the same without clients and messages: leaders, elections, crashes, and times without a leader.
    pub fn of_states(frame: &Frame, lanes: &Intervals, leaders: &[LeaderInterval], now: Time) -> Drawing {
        let mut drawing = Drawing::default();
        for (_, y) in &frame.lines {
            horizontal_line(&mut drawing.lines, frame.across.start, frame.across.end, *y);
        }
        drawing.draw_states(frame, lanes, leaders, now);
        drawing.draw_partitions(frame, lanes, now);
        drawing.draw_leaderless_times(frame, leaders, now);
        drawing
    }

    /// Returns the paths that have the colour of a term, in drawing order: each with its class and its colour.
    /// There must be at most 64, because the diagram keeps one bit of a `u64` for each.
    pub fn tinted(&self) -> impl Iterator<Item = (&'static str, usize, &str)> {
        let arrows = Stroke::ALL.iter().map(|stroke| stroke.class()).zip(&self.arrows);
        let on_lines = [("heartbeats", &self.heartbeats), ("leads-line", &self.leads)];
        let classes = on_lines.into_iter().chain(arrows).chain([("spot", &self.ends)]);
        classes
            .flat_map(|(class, paths)| paths.iter().enumerate().map(move |(tint, path)| (class, tint, path.as_str())))
    }

    /// Returns the paths for the arrow and for the end of a message.
    pub fn paths(&mut self, stroke: Stroke, term: Term) -> (&mut String, &mut String) {
        let tint = tint(term) as usize;
        (&mut self.arrows[stroke as usize][tint], &mut self.ends[tint])
    }

    fn draw_states(&mut self, frame: &Frame, lanes: &Intervals, leaders: &[LeaderInterval], now: Time) {
        for Stretch { what: (id, state), from, to } in visible(&lanes.states, frame, now) {
            let Some(y) = frame.place(Place::Server(*id)) else { continue };
            let Some((left, right)) = frame.cut(*from, to.unwrap_or(now).min(now)) else { continue };

            let path = match state {
                State::Leads => &mut self.leads[leader_tint(leaders, *id, *from)],
                State::Stands => &mut self.candidates,
                State::Down | State::Paused => &mut self.silent,
            };
            horizontal_line(path, left, right, y);

            // A cross marks the crash itself.
            if *state == State::Down && *from >= frame.window.start {
                draw(&mut self.crashes, &[("M", left - 4.0), (" ", y - 4.0)], "l8 8m0 -8l-8 8");
            }
        }
    }

    /// Shades the times with cut links, and names the separated groups below the lines if they fit.
    fn draw_partitions(&mut self, frame: &Frame, lanes: &Intervals, now: Time) {
        const BELOW_LAST_LINE: f64 = 12.0;

        for Stretch { what: cuts, from, to } in visible(&lanes.parted, frame, now) {
            let Some((left, right)) = frame.cut(*from, to.unwrap_or(now).min(now)) else { continue };
            shade(&mut self.parted, frame, left, right);

            let servers: Vec<ServerId> = frame.lines.iter().filter_map(|(line, _)| line.server()).collect();
            let words = partition::words(cuts, &servers);
            if right - left > text_width(&words) {
                let y = frame.lines.last().map_or(0.0, |(_, y)| *y + BELOW_LAST_LINE);
                self.groups.push(Caption { at: Point { x: (left + right) / 2.0, y }, words });
            }
        }
        keep_last(&mut self.groups);
    }

    /// Shades the time from the end of each leader to the next one, and writes its length if that fits.
    fn draw_leaderless_times(&mut self, frame: &Frame, leaders: &[LeaderInterval], now: Time) {
        const CAPTION_WIDTH: f64 = 110.0;
        // The caption is between the first two lines, where few messages are sent without a leader.
        let caption_y = frame.lines.iter().take(2).map(|(_, y)| *y).sum::<f64>() / 2.0 + BASELINE_OFFSET;

        // Only the last interval can lack an end, so the two sequences stay aligned.
        let ends = leaders.iter().filter_map(|interval| interval.to);
        let next_starts = leaders.iter().skip(1).map(|interval| interval.from).chain([now]);
        for (from, next_start) in ends.zip(next_starts) {
            let to = next_start.min(now);
            let Some((left, right)) = frame.cut(from, to) else { continue };
            shade(&mut self.empty, frame, left, right);

            if right - left > CAPTION_WIDTH {
                let words = text!("no leader, {time}", time = common::length(to.since(from)));
                self.gaps.push(Caption { at: Point { x: (left + right) / 2.0, y: caption_y }, words });
            }
        }
        keep_last(&mut self.gaps);
    }

    /// Draws a bar for each request of a client, with a caption unless the previous caption is in the way.
    fn draw_calls(&mut self, frame: &Frame, lanes: &Intervals, now: Time) {
        const MIN_BAR_WIDTH: f64 = 2.0;
        const MIN_LETTERS: usize = 8;
        const CAPTION_GAP: f64 = 8.0;
        const ABOVE_BAR: f64 = 5.0;

        let mut previous_caption_end = f64::MIN;
        for Stretch { what: call, from, to } in visible(&lanes.calls, frame, now) {
            let Some(y) = frame.place(Place::Client(call.client)) else { continue };
            let ended_at = to.filter(|to| *to <= now);
            let Some((left, right)) = frame.cut(*from, ended_at.unwrap_or(now)) else { continue };
            let outcome = if ended_at.is_some() { call.end } else { End::Waits };
            horizontal_line(&mut self.calls[outcome as usize], left, right.max(left + MIN_BAR_WIDTH), y);

            if left > previous_caption_end {
                let letters = (((right - left) / LETTER_WIDTH) as usize).max(MIN_LETTERS);
                let sign = SIGNS[outcome as usize];
                let words = Text::verbatim(format!("{} {sign}", common::cut(&call.words, letters)));
                previous_caption_end = left + CAPTION_GAP + text_width(&words);
                self.asked.push(Caption { at: Point { x: left, y: y - ABOVE_BAR }, words });
            }
        }
        keep_last(&mut self.asked);
    }

    fn draw_messages(&mut self, frame: &Frame, world: &World, records: &[Record]) {
        let Traffic { mut messages, is_sample, bands } = frame.traffic(world, records);
        self.draw_heartbeats(frame, &bands);
        self.name_bands(frame, &bands);

        if world.is_under_heavy_load() {
            frame.thin_out(&mut messages);
        }

        // Under a load, the messages with entries leave no records.
        let is_incomplete = is_sample || world.settings().all().load > 0;
        if is_incomplete {
            let middle = (frame.across.start + frame.across.end) / 2.0;
            // The last line is usually a client's, which has the fewest marks.
            let on_last_line = frame.lines.last().map_or(0.0, |(_, y)| *y) + BASELINE_OFFSET;
            let words = text!("only some messages are drawn");

            // The note takes the place of the oldest caption, because no more than the maximum are painted.
            if self.gaps.len() == MAX_CAPTIONS {
                self.gaps.remove(0);
            }
            self.gaps.insert(0, Caption { at: Point { x: middle, y: on_last_line }, words });
        }

        // In a long window, an arrow starts and ends in the same column of pixels, where equal arrows cover each other.
        let mut current_column = 0;
        let mut drawn_in_column = Vec::new();
        for DrawnMessage { trip, at, progress } in messages {
            let column = frame.x(trip.sent) as i64;
            let is_vertical = column == frame.x(at) as i64;
            if is_vertical {
                if column != current_column {
                    current_column = column;
                    drawn_in_column.clear();
                }
                let appearance = (trip.from, trip.to, trip.kind, progress);
                if drawn_in_column.contains(&appearance) {
                    continue;
                }
                drawn_in_column.push(appearance);
            }
            self.draw_arrow(frame, &trip, at, progress);
        }
    }

    fn draw_heartbeats(&mut self, frame: &Frame, bands: &[Band]) {
        for band in bands {
            let Some((across, y)) = band.position(frame) else { continue };
            let path = match band.fate {
                Fate::Arrived => &mut self.heartbeats[tint(band.term) as usize],
                Fate::Lost | Fate::ReplyLost => &mut self.lost_heartbeats,
            };
            horizontal_line(path, across.start, across.end, y);
        }
    }

    /// Names one band of each fate: the uppermost that has room, so that the name does not jump while the run plays.
    fn name_bands(&mut self, frame: &Frame, bands: &[Band]) {
        const MIN_WIDTH: f64 = 160.0;
        let names = [
            (Fate::Lost, text!("heartbeats are lost")),
            (Fate::ReplyLost, text!("replies are lost")),
            (Fate::Arrived, text!("heartbeats arrive")),
        ];

        for (fate, words) in names {
            let is_line_free = |y: f64| self.band_names.iter().all(|name| name.at.y != y + BASELINE_OFFSET);
            let positions = bands.iter().filter(|band| band.fate == fate).filter_map(|band| band.position(frame));
            let roomy = positions.filter(|(across, y)| across.end - across.start >= MIN_WIDTH && is_line_free(*y));
            if let Some((across, y)) = roomy.min_by(|(_, a), (_, b)| a.total_cmp(b)) {
                let at = Point { x: across.start + MIN_WIDTH / 2.0, y: y + BASELINE_OFFSET };
                self.band_names.push(Caption { at, words });
            }
        }
    }

    /// Draws the arrow of a message. It ends in a cross if the message was lost, and in a dot if it has arrived.
    fn draw_arrow(&mut self, frame: &Frame, trip: &Trip, at: Time, progress: Progress) {
        let Some((from, to)) = frame.arrow(trip, at, progress) else { return };
        let (arrows, ends) = self.paths(Stroke::of(trip.kind), trip.gist.term());
        draw(arrows, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
        match progress {
            Progress::Lost => draw(&mut self.lost, &[("M", to.x - 3.0), (" ", to.y - 3.0)], "l6 6m0 -6l-6 6"),
            Progress::Arrived => draw(ends, &[("M", to.x), (" ", to.y)], "h0"),
            Progress::InFlight(_) => {}
        }
    }
}

/// Returns the tint of a leader that was elected at this time. A leader that was outdated from its first moment has no
/// interval, and gets 0 for grey.
fn leader_tint(leaders: &[LeaderInterval], leader: ServerId, elected_at: Time) -> usize {
    let first = leaders.partition_point(|interval| interval.from < elected_at);
    let mut simultaneous = leaders[first..].iter().take_while(|interval| interval.from == elected_at);
    simultaneous.find(|interval| interval.leader == leader).map_or(0, |interval| tint(interval.term) as usize)
}

/// Returns the latest intervals that a frame can show.
fn visible<'l, T>(stretches: &'l [Stretch<T>], frame: &Frame, now: Time) -> impl Iterator<Item = &'l Stretch<T>> {
    const MAX_STRETCHES: usize = 1_000;
    let Range { start, end } = frame.window;
    let end = end.min(now);

    let begun = stretches.partition_point(|stretch| stretch.from <= end);
    let latest = &stretches[begun.saturating_sub(MAX_STRETCHES)..begun];
    latest.iter().filter(move |stretch| stretch.to.is_none_or(|to| to >= start))
}

fn keep_last(captions: &mut Vec<Caption>) {
    captions.drain(..captions.len().saturating_sub(MAX_CAPTIONS));
}

fn text_width(words: &Text) -> f64 {
    LETTER_WIDTH * words.chars().count() as f64
}

/// Adds a rectangle that covers all lines.
fn shade(path: &mut String, frame: &Frame, left: f64, right: f64) {
    const BELOW_LAST_LINE: f64 = 10.0;
    let bottom = frame.lines.last().map_or(0.0, |(_, y)| *y + BELOW_LAST_LINE);
    draw(path, &[("M", left), (" ", 0.0), ("H", right), ("V", bottom), ("H", left)], "z");
}

fn horizontal_line(path: &mut String, left: f64, right: f64, y: f64) {
    draw(path, &[("M", left), (" ", y), ("H", right)], "");
}

#[cfg(test)]
mod tests {
    use super::arrows::SAMPLE_PER_STROKE;
    use super::*;
    use crate::state::playback::Playback;
    use raft_sim_engine::world::event_log::What;
    use raft_sim_scenario::parse;

    fn drawn(text: &str, at: Time) -> (Frame, Drawing) {
        drawn_in(text, at, Time::ZERO..Time::seconds(1), 1_018.0)
    }

    fn drawn_in(text: &str, at: Time, window: Range<Time>, width: f64) -> (Frame, Drawing) {
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        while !playback.seek(at) {}
        let servers: Vec<_> = playback.world().servers().iter().map(|server| server.id).collect();
        let clients: Vec<_> = playback.world().clients().iter().map(|client| client.id).collect();
        let frame = Frame::new(window, &servers, &clients, width, 120.0);
        let history = &playback.history;
        let drawing = Drawing::of(&frame, playback.world(), playback.records(), &history.lanes, &history.leaders);
        (frame, drawing)
    }

    #[test]
    fn under_a_heavy_load_a_link_has_few_arrows_in_flight() {
        let text = "raft 1\nservers 2\nset load 3000/s\nset replication pipelined\nset window 512\nset ordered-links on\nat 0ms timeout S1";
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        while !playback.seek(Time::millis(500)) {}
        let servers: Vec<_> = playback.world().ids().collect();
        let frame = Frame::new(Time::millis(350)..Time::millis(550), &servers, &[], 600.0, 120.0);
        let mut messages = frame.traffic(playback.world(), &[]).messages;
        assert!(messages.len() > 80);
        frame.thin_out(&mut messages);
        assert!((6..=14).contains(&messages.len()), "{}", messages.len());
    }

    #[test]
    fn a_message_that_waits_at_its_receiver_has_one_arrow() {
        let header = "raft 1\nservers 3\nset latency 10ms\nset election-timeout 2s\nat 0ms timeout S1\n";
        for steps in [
            "at 100ms pause S2\nat 105ms write x=1 to S1\nat 190ms resume S2\nat 190ms pause S2\nat 240ms resume S2\n",
            "at 90ms set disk-blocks on\nset fsync 120ms on S2\nwrite x=1 to S1\n",
            "at 90ms set disk-blocks on\nset fsync 120ms on S2\nwrite x=1 to S1\nat 200ms crash S2\n",
        ] {
            let mut playback = Playback::new(parse(&[header, steps].concat()).expect("a scenario").scenario);
            while !playback.seek(Time::millis(300)) {}
            let (world, records) = (playback.world(), playback.records());
            assert!(records.iter().any(|record| matches!(record.what, What::Waits(_) | What::WaitsForDisk(_))));

            let frame = Frame::new(Time::ZERO..Time::millis(300), &Vec::from_iter(world.ids()), &[], 1_018.0, 120.0);
            let mut drawn: Vec<u64> = frame.traffic(world, records).messages.iter().map(|it| it.trip.id).collect();
            drawn.sort_unstable();
            assert_eq!(drawn, Vec::from_iter(1..=world.flights_sent()), "{steps}");
        }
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
        assert_eq!((lines_that_fit(174.0), lines_that_fit(104.0), lines_that_fit(-16.0)), (10, 6, 0));
        assert_eq!(first_client(0, None, 20, 5), 0);
        assert_eq!(first_client(0, Some(4), 20, 5), 0);
        assert_eq!(first_client(0, Some(5), 20, 5), 1);
        assert_eq!(first_client(1, Some(3), 20, 5), 1);
        assert_eq!(first_client(10, Some(3), 20, 5), 3);
        assert_eq!(first_client(3, Some(19), 20, 5), 15);
        assert_eq!(first_client(15, None, 2, 5), 0);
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
        horizontal_line(&mut leads, x(20), x(200), y);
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
        // At this width, even these heartbeats have room for their arrows.
        let (frame, drawing) = drawn_in(crowd, Time::millis(640), Time::ZERO..Time::seconds(1), 5_000.0);
        let count = |stroke: Stroke| drawing.arrows[stroke as usize].concat().matches('M').count();
        assert!(count(Stroke::Vote) >= 16, "the election is not lost among the heartbeats");
        assert_eq!(drawing.gaps[0].words, "only some messages are drawn");
        let lost = drawing.lost.matches('M').count();
        assert!(lost > 20, "what got lost is not left out");
        assert!(count(Stroke::Plain) <= SAMPLE_PER_STROKE + lost, "{}", count(Stroke::Plain));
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

    #[test]
    fn the_note_about_missing_messages_replaces_the_oldest_caption() {
        let playback = Playback::new(parse("raft 1\nservers 3\nset load 10/s\n").expect("a scenario").scenario);
        let frame = Frame::new(Time::ZERO..Time::seconds(1), &[ServerId(1)], &[], 1_018.0, 120.0);
        let caption = |n: usize| Caption { at: Point { x: 0.0, y: 0.0 }, words: Text::verbatim(n.to_string()) };
        let mut drawing = Drawing { gaps: (0..MAX_CAPTIONS).map(caption).collect(), ..Drawing::default() };

        drawing.draw_messages(&frame, playback.world(), &[]);
        let words: Vec<_> = drawing.gaps.iter().map(|caption| caption.words.as_str()).collect();
        assert_eq!(words, ["only some messages are drawn", "1", "2", "3"]);
    }
}
