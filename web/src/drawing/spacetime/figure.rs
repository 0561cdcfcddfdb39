//! The space-time diagram as a figure of its own, a *sequence diagram*. It has words for what the sandbox's diagram
//! leaves to its legend, and the arrows have heads and names where they are few.
//!
//! A story lies on the axis of its [`Chronicle`], so the times of its [`Frame`] are positions on that axis.

use core::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip};
use raft_sim_engine::world::network::Place;
use raft_sim_explain::export::{Chronicle, Passage};
use raft_sim_explain::intervals::{Intervals, State, Stretch};
use raft_sim_picture::arrow_labels::{self, Arrow, FONT};
use raft_sim_picture::geometry::{Rect, point};
use raft_sim_picture::lettering::Font;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::arrows::LOST_AT;
use super::heartbeats::{Band, BandBuilder, Fate};
use super::{BASELINE_OFFSET, Caption, Drawing, DrawnMessage, Frame, Progress, Stroke, visible};
use crate::drawing::geometry::{Point, draw, scrub};
use crate::drawing::history::{History, LeaderInterval};
use crate::text::common;

/// The font of the lines' names, and the width beyond which one is cut.
const NAME_FONT: Font = Font::bold(13.0);
const MAX_NAME_WIDTH: f64 = 84.0;

/// The height of the axis with its times.
const AXIS_HEIGHT: f64 = 26.0;

/// The greatest distance between two lines.
const MAX_LINE_DISTANCE: f64 = 76.0;

/// The least distance between two lines at which the states have words.
const MIN_WORDED_DISTANCE: f64 = 24.0;

/// The number of routine messages in a story up to which each has an arrow, instead of a band.
const MAX_ROUTINE_ARROWS: usize = 12;

/// The number of arrows in a story above which only a sample is drawn.
const MAX_ARROWS: usize = 800;

/// The share of its way that a message has covered if it is still in flight at the story's end.
const LAST_SHARE: f64 = 0.45;

/// A sequence diagram. The `at` of a caption is the start of a name, and the middle of any other text.
pub struct Figure {
    /// The coordinates.
    pub frame: Frame,
    /// The lines, states and arrows.
    pub drawing: Drawing,
    /// The path of the axis, with its ticks and breaks.
    pub axis: String,
    /// The names of the lines.
    pub line_names: Vec<Caption>,
    /// The times under the axis.
    pub times: Vec<Caption>,
    /// The words for the states of servers, and the names of bands and arrows.
    pub labels: Vec<Caption>,
    /// The messages that have an arrow, in the order of their ends.
    pub messages: Vec<DrawnMessage>,
    axis_y: f64,
    /// The areas that are no place for the name of an arrow.
    taken: Vec<Rect>,
    say: fn(Text) -> String,
}

/// The room of a figure, and the function that gives a text the reader's language and the author's names.
#[derive(Clone, Copy)]
pub struct Sheet {
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
    /// Returns the words of a text.
    pub say: fn(Text) -> String,
}

impl Figure {
    /// Draws a story up to a position of its axis.
    pub fn of_story(chronicle: &Chronicle, position: Time, sheet: Sheet) -> Figure {
        let world = chronicle.first_world();
        let ends = || chronicle.messages.iter().flat_map(|message| [message.trip.from, message.trip.to]);
        let clients = world.clients().iter().map(|client| Place::Client(client.id));
        let lines = world.ids().map(Place::Server).chain(clients.filter(|client| ends().any(|end| end == *client)));
        let mut figure = Figure::new(Time::ZERO..chronicle.length(), lines.collect(), sheet);

        // Without ends, these intervals give the leaders their colours and nothing else.
        let interval = |&(from, leader, term)| LeaderInterval { leader, term, from, to: None };
        let leaders: Vec<_> = chronicle.leaders.iter().map(interval).collect();
        figure.drawing = Drawing::of_states(&figure.frame, &chronicle.lanes, &leaders, position);
        figure.drawing.draw_calls(&figure.frame, &chronicle.lanes, position);
        figure.name_states(&chronicle.lanes, &leaders, position);
        figure.draw_passages(chronicle, position);

        figure.draw_axis(chronicle.stops.iter().copied().take_while(|(at, _)| *at <= position));
        for at in chronicle.breaks.iter().take_while(|at| **at <= position) {
            let start = [("M", figure.frame.x(*at) - 4.0), (" ", figure.axis_y + 4.0)];
            draw(&mut figure.axis, &start, "l4 -8m0 8l4 -8");
        }
        figure.label_arrows();
        figure
    }

    /// Draws a window of any run on an even axis. `records` are those up to the present moment.
    pub fn of_run(window: Range<Time>, world: &World, records: &[Record], history: &History, sheet: Sheet) -> Figure {
        let clients = world.clients().iter().filter(|client| client.last_call().is_some());
        let lines = world.ids().map(Place::Server).chain(clients.map(|client| Place::Client(client.id)));
        let mut figure = Figure::new(window.clone(), lines.collect(), sheet);

        figure.drawing = Drawing::of(&figure.frame, world, records, &history.lanes, &history.leaders);
        figure.name_states(&history.lanes, &history.leaders, world.now());
        if !world.is_under_heavy_load() {
            figure.messages = figure.frame.traffic(world, records).messages;
        }

        let step = scrub::tick(window.end.since(window.start).0, sheet.width);
        let round_times = (window.start.0.div_ceil(step)..=window.end.0 / step).map(|n| Time(n * step));
        figure.draw_axis(round_times.map(|time| (time, time)));
        figure.label_arrows();
        figure
    }

    /// Creates the lines and their names.
    fn new(window: Range<Time>, lines: Vec<Place>, Sheet { width, height, say }: Sheet) -> Figure {
        const MARGIN: f64 = 10.0;

        let distance = ((height - AXIS_HEIGHT - MARGIN) / lines.len().max(1) as f64).min(MAX_LINE_DISTANCE);
        let lines_height = distance * lines.len() as f64;
        let top = (height - AXIS_HEIGHT - lines_height) / 2.0;
        let lines: Vec<_> =
            lines.into_iter().zip(0..).map(|(line, n)| (line, top + (f64::from(n) + 0.5) * distance)).collect();

        let name = |&(line, y): &(Place, f64)| Caption {
            at: Point { x: 2.0, y: y + BASELINE_OFFSET },
            words: Text::verbatim(NAME_FONT.fit(say(line.into()), MAX_NAME_WIDTH)),
        };
        let line_names: Vec<Caption> = lines.iter().map(name).collect();
        let left = line_names.iter().map(|name| NAME_FONT.width(&name.words)).fold(0.0, f64::max) + MARGIN;

        Figure {
            taken: lines.iter().map(|(_, y)| Rect::new(0.0, y - 2.0, width, y + 2.0)).collect(),
            frame: Frame { window, across: left..(width - MARGIN).max(left + 1.0), lines },
            drawing: Drawing::default(),
            axis: String::new(),
            line_names,
            times: Vec::new(),
            labels: Vec::new(),
            messages: Vec::new(),
            axis_y: top + lines_height + 6.0,
            say,
        }
    }

    /// Writes the state of a server above the start of its mark, if that ends no earlier than the words.
    fn name_states(&mut self, lanes: &Intervals, leaders: &[LeaderInterval], now: Time) {
        const ABOVE_LINE: f64 = 12.0;

        if matches!(self.frame.lines[..], [(_, first), (_, second), ..] if second - first < MIN_WORDED_DISTANCE) {
            return;
        }
        for &Stretch { what: (server, state), from, to } in visible(&lanes.states, &self.frame.clone(), now) {
            let Some(y) = self.frame.place(Place::Server(server)) else { continue };
            let Some((left, right)) = self.frame.cut(from, to.unwrap_or(self.frame.window.end)) else { continue };

            let forms = state_words(server, state, from, leaders).map(self.say);
            let fits = |words: &String| FONT.width(words) <= right - left || (to.is_none() && *words == forms[1]);
            if let Some(words) = forms.iter().find(|words| fits(words)) {
                let half_width = FONT.width(words) / 2.0;
                let x = (left + half_width).min(self.frame.across.end - half_width);
                self.add_label(point(x, y - ABOVE_LINE), words.clone());
            }
        }
    }

    fn add_label(&mut self, middle: Point, words: String) {
        self.taken.push(Rect::around(middle, FONT.width(&words), FONT.size));
        let at = Point { x: middle.x, y: middle.y + BASELINE_OFFSET };
        self.labels.push(Caption { at, words: Text::verbatim(words) });
    }

    /// Draws the messages of a story as far as they have come at a position. If many are routine, they become bands.
    fn draw_passages(&mut self, chronicle: &Chronicle, position: Time) {
        let routine_count = chronicle.messages.iter().filter(|message| !message.has_news).count();
        let has_bands = routine_count > MAX_ROUTINE_ARROWS;
        let keeps_one_in = (chronicle.messages.len() - routine_count).div_ceil(MAX_ARROWS).max(1);

        // The builder needs the times of the run, to tell a silence from the usual wait between two heartbeats.
        let mut builder = BandBuilder::new(chronicle.first_world());
        for (index, message) in chronicle.messages.iter().enumerate() {
            let mut has_arrow = message.has_news || !has_bands;
            if has_bands
                && let Some(end) = message.end
                && end.position <= position
            {
                let is_repeated = builder.add(&message.trip, end.at, end.is_lost);
                // The first loss of new entries is worth an arrow.
                has_arrow |= end.is_lost && !is_repeated && message.trip.gist.first().is_some();
            }
            if has_arrow && index.is_multiple_of(keeps_one_in) {
                self.messages.extend(part_until(message, position, chronicle.length()));
            }
        }

        let on_axis =
            |band: &Band| Band { from: chronicle.position_of(band.from), to: chronicle.position_of(band.to), ..*band };
        let bands: Vec<Band> = builder.bands.iter().map(on_axis).collect();
        self.drawing.draw_heartbeats(&self.frame, &bands);
        self.name_bands(&bands);

        for DrawnMessage { trip, at, progress } in &self.messages {
            self.drawing.draw_arrow(&self.frame, trip, *at, *progress);
        }

        // Under a load, the messages with entries leave no records.
        if keeps_one_in > 1 || chronicle.has_load() {
            let words = (self.say)(text!("only some messages are drawn"));
            self.add_label(point(self.frame.across.end - FONT.width(&words) / 2.0, self.axis_y - 9.0), words);
        }
    }

    /// Names the first band of each fate that has room, above its right end.
    fn name_bands(&mut self, bands: &[Band]) {
        for (fate, words) in [(Fate::Arrived, text!("heartbeats")), (Fate::Lost, text!("lost heartbeats"))] {
            let words = (self.say)(words);
            let width = FONT.width(&words);

            let positions = bands.iter().filter(|band| band.fate == fate).filter_map(|band| band.position(&self.frame));
            let roomy = positions.filter(|(across, _)| across.end - across.start >= width);
            let mut areas =
                roomy.map(|(across, y)| Rect::around(point(across.end - width / 2.0, y - 13.0), width, FONT.size));
            if let Some(area) = areas.find(|area| !self.taken.iter().any(|other| other.overlaps(*area))) {
                self.add_label(area.centre(), words);
            }
        }
    }

    /// Draws the axis with ticks, each a position with its time. A tick needs room, and a new time.
    fn draw_axis(&mut self, ticks: impl Iterator<Item = (Time, Time)>) {
        let (across, y) = (self.frame.across.clone(), self.axis_y);
        draw(&mut self.axis, &[("M", across.start), (" ", y), ("H", across.end)], "");

        let mut free_from = f64::MIN;
        let mut previous = None;
        for (position, time) in ticks {
            let words = common::tick(time, 1);
            let half_width = FONT.width(&words) / 2.0;
            let x = self.frame.x(position);
            let middle = x.min(across.end + 8.0 - half_width);
            if middle - half_width < free_from || previous == Some(time) {
                continue;
            }

            draw(&mut self.axis, &[("M", x), (" ", y)], "v4");
            self.times.push(Caption { at: Point { x: middle, y: y + 16.0 }, words: Text::verbatim(words) });
            free_from = middle + half_width + 6.0;
            previous = Some(time);
        }
    }

    fn label_arrows(&mut self) {
        let mut arrows = Vec::new();
        let mut is_lost = Vec::new();
        for DrawnMessage { trip, at, progress } in &self.messages {
            let Some((tail, tip)) = self.frame.arrow(trip, *at, *progress) else { continue };
            arrows.push(Arrow::new(*trip, point(tail.x, tail.y), point(tip.x, tip.y)));
            is_lost.push(*progress == Progress::Lost);
        }

        // A lost message ends in a cross.
        for (arrow, _) in arrows.iter().zip(is_lost).filter(|(_, is_lost)| !is_lost) {
            let (_, ends) = self.drawing.paths(Stroke::of(arrow.trip.kind), arrow.trip.gist.term());
            ends.extend(arrow.head(&arrows));
        }

        let say = self.say;
        let Drawing { asked, gaps, groups, band_names, .. } = &self.drawing;
        let area = |caption: &Caption, middle: f64| {
            let width = FONT.width(&say(caption.words.clone()));
            Rect::around(point(caption.at.x + middle * width, caption.at.y - BASELINE_OFFSET), width, FONT.size)
        };
        self.taken.extend(asked.iter().map(|caption| area(caption, 0.5)));
        self.taken.extend(gaps.iter().chain(groups).chain(band_names).map(|caption| area(caption, 0.0)));

        // The messages that end or travel at the present moment are what a stop is about, so they choose first.
        let present = arrows.iter().map(|arrow| arrow.tip.x).fold(0.0, f64::max);
        let (mut arrows, earlier): (Vec<_>, Vec<_>) = arrows.into_iter().partition(|arrow| arrow.tip.x == present);
        arrows.extend(earlier);

        let bounds = Rect::new(self.frame.across.start, 0.0, self.frame.across.end + 8.0, self.axis_y);
        for (middle, words) in arrow_labels::names(&arrows, bounds, self.taken.clone(), &|name| say(name.into())) {
            self.add_label(middle, words);
        }
    }
}

/// Returns the long and the short words for a state that begins at a time.
fn state_words(server: ServerId, state: State, from: Time, leaders: &[LeaderInterval]) -> [Text; 2] {
    let short = match state {
        State::Leads => text!("leader"),
        State::Stands => text!("candidate"),
        State::Down => text!("crashed"),
        State::Paused => text!("paused"),
    };
    let elected =
        leaders.iter().find(|interval| state == State::Leads && (interval.leader, interval.from) == (server, from));
    [elected.map_or(short.clone(), |interval| text!("leader of term {term}", term = interval.term)), short]
}

/// Returns the part of a message's arrow up to a position; `None` before it is sent.
fn part_until(message: &Passage, position: Time, axis_length: Time) -> Option<DrawnMessage> {
    let trip = Trip { sent: message.leaves, ..message.trip };
    let (ends, last_share, last_progress) = match message.end {
        Some(end) if end.is_lost => (end.position, LOST_AT, Progress::Lost),
        Some(end) => (end.position, 1.0, Progress::Arrived),
        None => (axis_length, LAST_SHARE, Progress::InFlight(LAST_SHARE)),
    };
    if position >= ends {
        return Some(DrawnMessage { trip, at: ends, progress: last_progress });
    }

    let share = position.since(trip.sent).0 as f64 / ends.since(trip.sent).0.max(1) as f64;
    (position > trip.sent).then_some(DrawnMessage {
        trip,
        at: position,
        progress: Progress::InFlight(share * last_share),
    })
}

#[cfg(test)]
mod tests {
    use raft_sim_explain::storyboard::Storyboard;
    use raft_sim_scenario::labels::Labelled;
    use raft_sim_scenario::parse;

    use super::*;

    /// Returns the figure at each stop of a story, in a column of text.
    fn at_stops(text: &str) -> Vec<Figure> {
        let story = Labelled::plain(parse(text).expect("a scenario").scenario);
        let chronicle = Chronicle::of(&story).expect("a short story");
        let draw = |walk| {
            let position = chronicle.position(chronicle.moves_at(walk), walk.world().now());
            Figure::of_story(&chronicle, position, Sheet { width: 680.0, height: 288.0, say: String::from })
        };
        Storyboard::of(&story).stops.iter().map(|stop| draw(&stop.at)).collect()
    }

    fn labels(figure: &Figure) -> Vec<&str> {
        figure.labels.iter().map(|label| label.words.as_str()).collect()
    }

    fn arrived(figure: &Figure) -> usize {
        figure.messages.iter().filter(|message| message.progress == Progress::Arrived).count()
    }

    #[test]
    fn a_long_wait_leaves_room_for_the_names_of_an_election() {
        let text = "raft 1\nservers 3\nset latency 10ms\nset election-timeout 20s..30s\nat 5s timeout S1\nnote One.\nat 5025ms note Two.\n";
        let [asked, elected] = &at_stops(text)[..] else { panic!("two stops") };
        assert_eq!(labels(asked), ["candidate", "RequestVote"]);
        assert_eq!((arrived(asked), arrived(elected)), (0, 4));
        assert!(labels(elected).contains(&"vote reply"), "{:?}", labels(elected));
        assert_eq!(asked.frame, elected.frame, "the axis is the same at all stops");
        assert!(asked.axis.contains("l4 -8"), "the wait is marked as shortened");
    }

    #[test]
    fn the_messages_of_a_stop_have_their_name_and_no_name_covers_another_kind() {
        let text = raft_library::scenarios::find("write-and-commit").expect("a story").text;
        let figures = at_stops(text);
        assert!(labels(&figures[2]).contains(&"AppendEntries"), "{:?}", labels(&figures[2]));

        for figure in &figures {
            for DrawnMessage { trip, at, progress } in &figure.messages {
                let (tail, tip) = figure.frame.arrow(trip, *at, *progress).expect("an arrow");
                let arrow = Arrow::new(*trip, point(tail.x, tail.y), point(tip.x, tip.y));

                let is_of_other_kind = |words: &str| {
                    let mut names = figure.messages.iter().map(|other| common::kind(other.trip.kind));
                    words != common::kind(trip.kind) && names.any(|name| name == words)
                };
                for Caption { at, words } in figure.labels.iter().filter(|label| is_of_other_kind(&label.words)) {
                    let area = Rect::around(point(at.x, at.y - BASELINE_OFFSET), FONT.width(words), FONT.size);
                    assert!(!arrow.crosses(area), "{words} covers {trip:?}");
                }
            }
        }
    }

    #[test]
    fn a_stop_inside_a_step_by_hand_has_only_the_earlier_deliveries() {
        let text = "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\ndeliver S1->S2\nnote One.\ndeliver S1->S3\nnote Two.\n";
        let figures = at_stops(text);
        assert_eq!(figures.iter().map(arrived).collect::<Vec<_>>(), [1, 2]);
        assert!(figures[1].messages.iter().all(|message| message.trip.sent < message.at), "each arrow has a width");
    }

    #[test]
    fn every_story_of_the_library_ends_at_the_end_of_its_axis() {
        for story in raft_library::stories::all() {
            let text = raft_library::scenarios::find(story.name).expect("a story").text;
            let run = Labelled::plain(parse(text).expect("a scenario").scenario);
            let Some(chronicle) = Chronicle::of(&run) else { continue };

            let board = Storyboard::of(&run);
            let position = |walk| chronicle.position(chronicle.moves_at(walk), walk.world().now());
            let positions: Vec<Time> = board.stops.iter().map(|stop| position(&stop.at)).collect();
            assert!(positions.is_sorted_by(|a, b| a < b), "{}: {positions:?}", story.name);
            assert_eq!(position(&board.end), chronicle.length(), "{}", story.name);
        }
    }
}
