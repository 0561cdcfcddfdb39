//! The times, the earlier leaders and the marks of events on the scrub bar.
//!
//! While time runs, the span of the bar grows with nearly each frame. So the elements stay and move.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::leader_name::LeaderName;
use crate::dom::flow::Repeat;
use crate::drawing::geometry::scrub::{NUMBERS, TRACK, tick};
use crate::drawing::geometry::{Point, circle, draw, tenths, translate, whole};
use crate::drawing::history::{History, Sign};
use crate::drawing::tint;
use crate::text::common;
use crate::text::language::t;

/// The baseline of the name of a leader.
pub const NAME_Y: f64 = TRACK.0 + 13.0;

/// The classes of the paths with marks, in drawing order.
const MARKS: [&str; 7] = ["mark-commit", "stands", "mark-cut", "mark-stop", "mark-pause", "mark-back", "mark-crash"];

/// The number of marks that the bar shows: the latest ones.
const MAX_MARKS: usize = 400;

/// Everything on the bar that changes only with its span and with new events.
#[derive(Default, PartialEq)]
pub struct Landmarks {
    ticks: Vec<(f64, String)>,
    bands: Vec<Band>,
    marks: [String; MARKS.len()],
}

/// The time of an earlier leader.
#[derive(PartialEq)]
struct Band {
    class: String,
    from: f64,
    wide: f64,
    name: LeaderName,
}

impl Landmarks {
    /// Returns the landmarks of a bar. `at` is the position of a time.
    pub fn of(history: &History, span: Time, width: f64, at: impl Fn(Time) -> f64) -> Landmarks {
        let step = tick(span.0, width);
        let ticks = (0..=span.0 / step).map(|n| {
            let time = Time(n * step);
            let words = common::tick(time, step);
            // The first and the last number stay inside the bar.
            let half = 3.6 * words.len() as f64;
            (at(time).min(width - half).max(half), words)
        });
        let bands = history.leaders.iter().filter_map(|interval| {
            let from = at(interval.from);
            let wide = (at(interval.to?) - from).max(0.0);
            let name = LeaderName::of(history, interval, wide, &at);
            Some(Band { class: format!("band hue{}", tint(interval.term)), from, wide, name })
        });
        let mut all = Landmarks { ticks: ticks.collect(), bands: bands.collect(), ..Landmarks::default() };
        history.marks.iter().rev().take(MAX_MARKS).for_each(|mark| all.mark(mark.sign, at(mark.at)));
        all
    }

    fn mark(&mut self, sign: Sign, x: f64) {
        let (top, high) = TRACK;
        let middle = top + high / 2.0;
        let [commits, elections, links, stops, pauses, back, crashes] = &mut self.marks;
        let start = |x: f64, y: f64| [("M", x), (" ", y)];
        let line = [("M", x), (" ", top), ("v", high)];
        match sign {
            Sign::Commit => draw(commits, &start(x, top + high - 1.0), "v4"),
            Sign::Crash => draw(crashes, &start(x - 4.0, middle - 4.0), "l8 8m0 -8l-8 8"),
            Sign::Pause => draw(pauses, &start(x - 2.5, middle - 4.0), "v8m5 0v-8"),
            Sign::Campaigns => draw(elections, &line, ""),
            Sign::Links => draw(links, &line, ""),
            // This mark is below the bar, where it covers no name.
            Sign::Stop => draw(stops, &start(x, top + high + 2.0), "l4 6.5h-8z"),
            Sign::Broken => draw(crashes, &start(x, top + 3.0), "v8m0 3v1"),
            Sign::Back => circle(back, Point { x, y: middle }, 3.6),
        }
    }
}

/// The elements of the landmarks.
#[component]
pub fn LandmarkSigns(all: Memo<Landmarks>) -> impl IntoView {
    let marks = move |(n, class): (usize, &'static str)| view! { <path class=class d=move || all.with(|all| all.marks[n].clone()) /> };
    view! {
        <g>
            <Repeat count=move || all.with(|all| all.ticks.len()) let:place>
                <TimeTick all place />
            </Repeat>
            <Repeat count=move || all.with(|all| all.bands.len()) let:place>
                <LeaderBand all place />
            </Repeat>
            {MARKS.into_iter().enumerate().map(marks).collect_view()}
        </g>
    }
}

/// A number on the axis.
#[component]
fn TimeTick(all: Memo<Landmarks>, place: usize) -> impl IntoView {
    let of = move |read: fn(&(f64, String)) -> String| move || all.with(|all| all.ticks.get(place).map(read));
    let words = of(|(_, words)| words.clone());
    view! {
        <text class="tick" y=whole(NUMBERS) transform=of(|(x, _)| moved(*x))>
            {move || t(Text::verbatim(words().unwrap_or_default()))}
        </text>
    }
}

/// The time of an earlier leader, with its name.
#[component]
fn LeaderBand(all: Memo<Landmarks>, place: usize) -> impl IntoView {
    let of = move |read: fn(&Band) -> String| move || all.with(|all| all.bands.get(place).map(read));
    let name = of(|band| t(&band.name.text));
    view! {
        <g class=of(|band| band.class.clone()) transform=of(|band| moved(band.from))>
            <rect y=whole(TRACK.0) width=of(|band| tenths(band.wide)) height=whole(TRACK.1) />
            <text class="band-name" x=of(|band| tenths(band.name.offset)) y=whole(NAME_Y)>
                {move || name().unwrap_or_default()}
            </text>
        </g>
    }
}

fn moved(x: f64) -> String {
    translate(Point { x, y: 0.0 })
}
