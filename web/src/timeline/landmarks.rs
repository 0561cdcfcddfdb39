//! The times, the earlier leaders and the marks of events on the scrub bar.
//!
//! While time runs, the span of the bar grows with nearly each frame. So the elements stay and move.

use raft_core::Time;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::dom::element::{El, svg};
use crate::dom::signal::Memo;
use crate::scene::geometry::scrub::{NUMBERS, TRACK, tick};
use crate::scene::geometry::{Point, circle, draw, tenths, translate, whole};
use crate::scene::history::{History, LeaderInterval, Sign};
use crate::scene::tint;
use crate::text::common;

/// The classes of the paths with marks, in drawing order.
const MARKS: [&str; 7] = ["mark-commit", "stands", "mark-cut", "mark-stop", "mark-pause", "mark-back", "mark-crash"];

/// The number of marks that the bar shows: the latest ones.
const MOST_MARKS: usize = 400;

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
    name: Text,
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
            Some(Band {
                class: format!("band hue{}", tint(interval.term)),
                from,
                wide,
                name: leader_name(interval, wide),
            })
        });
        let mut all = Landmarks { ticks: ticks.collect(), bands: bands.collect(), ..Landmarks::default() };
        history.marks.iter().rev().take(MOST_MARKS).for_each(|mark| all.mark(mark.sign, at(mark.at)));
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

/// Returns the elements of the landmarks.
pub fn view(all: Memo<Landmarks>) -> El {
    let tick = move |n: usize| {
        let of = move |read: fn(&(f64, String)) -> String| move || all.with(|all| all.ticks.get(n).map(read));
        let words = of(|(_, words)| words.clone());
        let number = svg("text").class("tick").attr("y", whole(NUMBERS));
        let number = number.bind("transform", of(|(x, _)| moved(*x)));
        number.say(move || words().unwrap_or_default())
    };
    let band = move |n: usize| {
        let of = move |read: fn(&Band) -> String| move || all.with(|all| all.bands.get(n).map(read));
        let name = move || all.with(|all| all.bands.get(n).map(|band| band.name.clone())).unwrap_or_default();
        let plate = rect(TRACK.0, TRACK.1);
        svg("g")
            .bind("class", of(|band| band.class.clone()))
            .bind("transform", of(|band| moved(band.from)))
            .child(plate.bind("width", of(|band| tenths(band.wide))))
            .child(band_name().attr("x", "8").say(name))
    };
    let marks = MARKS.into_iter().enumerate();
    let marks =
        marks.map(|(n, class)| svg("path").class(class).follow("d", move || all.with(|all| all.marks[n].clone())));
    svg("g")
        .repeat(move || all.with(|all| all.ticks.len()), tick)
        .repeat(move || all.with(|all| all.bands.len()), band)
        .children(marks)
}

fn moved(x: f64) -> String {
    translate(Point { x, y: 0.0 })
}

/// Returns a rectangle on the bar, without its horizontal place.
pub fn rect(y: f64, height: f64) -> El {
    svg("rect").attr("y", whole(y)).attr("height", whole(height))
}

/// Returns the element for the name of a leader.
pub fn band_name() -> El {
    svg("text").class("band-name").attr("y", whole(TRACK.0 + 13.0))
}

/// Returns the name of a leader, shortened to the available width.
pub fn leader_name(interval: &LeaderInterval, wide: f64) -> Text {
    let LeaderInterval { term, leader, .. } = interval;
    match wide {
        w if w > 116.0 => text!("T{term} · leader {leader}", term, leader),
        w if w > 64.0 => Text::verbatim(format!("T{term} · {leader}")),
        w if w > 32.0 => Text::verbatim(format!("T{term}")),
        _ => Text::default(),
    }
}
