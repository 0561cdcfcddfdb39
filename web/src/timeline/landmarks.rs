//! The times, the earlier leaders and the marks of events on the scrub bar.
//!
//! While time runs, the span of the bar grows with nearly each frame. So the elements stay and move.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::leader_name::LeaderName;
use crate::dom::flow::Repeat;
use crate::drawing::geometry::scrub::{self, TICK_BASELINE, TRACK_HEIGHT, TRACK_TOP};
use crate::drawing::geometry::{Point, circle, draw, tenths, translate, whole};
use crate::drawing::history::{History, LeaderInterval, Sign};
use crate::drawing::tint;
use crate::text::common;
use crate::text::language::t;

/// The baseline of the name of a leader.
pub const NAME_Y: f64 = TRACK_TOP + 13.0;

/// Half of the width of a letter in a tick.
const HALF_LETTER_WIDTH: f64 = 3.6;

/// The classes of the paths with marks, in drawing order.
const MARK_CLASSES: [&str; 7] =
    ["mark-commit", "stands", "mark-cut", "mark-stop", "mark-pause", "mark-back", "mark-crash"];

/// The number of marks that the bar shows: the latest ones.
const MAX_MARKS: usize = 400;

/// Everything on the bar that changes only with its span and with new events.
#[derive(Default, PartialEq)]
pub struct Landmarks {
    ticks: Vec<Tick>,
    bands: Vec<Band>,
    /// The path of each class.
    marks: [String; MARK_CLASSES.len()],
}

/// A time on the axis.
#[derive(PartialEq)]
struct Tick {
    x: f64,
    words: String,
}

/// The time of an earlier leader.
#[derive(PartialEq)]
struct Band {
    class: String,
    left: f64,
    width: f64,
    name: LeaderName,
}

impl Band {
    /// Returns `None` for the current leader, whose band `scrubber::paint` draws.
    fn of(history: &History, interval: &LeaderInterval, x_of: &dyn Fn(Time) -> f64) -> Option<Band> {
        let left = x_of(interval.from);
        let width = (x_of(interval.to?) - left).max(0.0);
        let name = LeaderName::of(history, interval, width, x_of);
        Some(Band { class: format!("band hue{}", tint(interval.term)), left, width, name })
    }
}

impl Landmarks {
    /// Returns the landmarks of a bar that shows the time `span` in `width` pixels.
    pub fn of(history: &History, span: Time, width: f64, x_of: impl Fn(Time) -> f64) -> Landmarks {
        let step = scrub::tick(span.0, width);
        let ticks = (0..=span.0 / step).map(|n| {
            let time = Time(n * step);
            let words = common::tick(time, step);
            // The first and the last number stay inside the bar.
            let half_width = HALF_LETTER_WIDTH * words.len() as f64;
            Tick { x: x_of(time).min(width - half_width).max(half_width), words }
        });
        let bands = history.leaders.iter().filter_map(|interval| Band::of(history, interval, &x_of));

        let mut landmarks = Landmarks { ticks: ticks.collect(), bands: bands.collect(), ..Landmarks::default() };
        for mark in history.marks.iter().rev().take(MAX_MARKS) {
            landmarks.add_mark(mark.sign, x_of(mark.at));
        }
        landmarks
    }

    fn add_mark(&mut self, sign: Sign, x: f64) {
        let middle = TRACK_TOP + TRACK_HEIGHT / 2.0;
        let bottom = TRACK_TOP + TRACK_HEIGHT;
        let start = |x: f64, y: f64| [("M", x), (" ", y)];
        let line = [("M", x), (" ", TRACK_TOP), ("v", TRACK_HEIGHT)];

        // The paths are in the order of `MARK_CLASSES`.
        let [commits, elections, links, stops, pauses, restarts, crashes] = &mut self.marks;
        match sign {
            Sign::Commit => draw(commits, &start(x, bottom - 1.0), "v4"),
            // A cross.
            Sign::Crash => draw(crashes, &start(x - 4.0, middle - 4.0), "l8 8m0 -8l-8 8"),
            // Two upright bars.
            Sign::Pause => draw(pauses, &start(x - 2.5, middle - 4.0), "v8m5 0v-8"),
            Sign::Campaigns => draw(elections, &line, ""),
            Sign::Links => draw(links, &line, ""),
            // A triangle below the bar, where it covers no name.
            Sign::Stop => draw(stops, &start(x, bottom + 2.0), "l4 6.5h-8z"),
            // An exclamation mark.
            Sign::Broken => draw(crashes, &start(x, TRACK_TOP + 3.0), "v8m0 3v1"),
            Sign::Back => circle(restarts, Point { x, y: middle }, 3.6),
        }
    }
}

/// The elements of the landmarks.
#[component]
pub fn LandmarkSigns(landmarks: Memo<Landmarks>) -> impl IntoView {
    let marks = move |(index, class): (usize, &'static str)| {
        let path = move || landmarks.with(|landmarks| landmarks.marks[index].clone());
        view! { <path class=class d=path /> }
    };

    view! {
        <g>
            <Repeat count=move || landmarks.with(|landmarks| landmarks.ticks.len()) let:index>
                <TimeTick landmarks index />
            </Repeat>
            <Repeat count=move || landmarks.with(|landmarks| landmarks.bands.len()) let:index>
                <LeaderBand landmarks index />
            </Repeat>
            {MARK_CLASSES.into_iter().enumerate().map(marks).collect_view()}
        </g>
    }
}

/// A number on the axis.
#[component]
fn TimeTick(landmarks: Memo<Landmarks>, index: usize) -> impl IntoView {
    let from_tick = move |read: fn(&Tick) -> String| move || landmarks.with(|all| all.ticks.get(index).map(read));
    let words = from_tick(|tick| tick.words.clone());

    view! {
        <text class="tick" y=whole(TICK_BASELINE) transform=from_tick(|tick| translate_x(tick.x))>
            {move || t(Text::verbatim(words().unwrap_or_default()))}
        </text>
    }
}

/// The time of an earlier leader, with its name.
#[component]
fn LeaderBand(landmarks: Memo<Landmarks>, index: usize) -> impl IntoView {
    let from_band = move |read: fn(&Band) -> String| move || landmarks.with(|all| all.bands.get(index).map(read));
    let name = from_band(|band| t(&band.name.text));

    view! {
        <g class=from_band(|band| band.class.clone()) transform=from_band(|band| translate_x(band.left))>
            <rect y=whole(TRACK_TOP) width=from_band(|band| tenths(band.width)) height=whole(TRACK_HEIGHT) />
            <text class="band-name" x=from_band(|band| tenths(band.name.offset)) y=whole(NAME_Y)>
                {move || name().unwrap_or_default()}
            </text>
        </g>
    }
}

fn translate_x(x: f64) -> String {
    translate(Point { x, y: 0.0 })
}
