//! Fills the elements of the space-time diagram in each frame. `view.rs` creates them, with ids that start with `st`.

use std::cell::Cell;

use raft_core::Time;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::event_marks::{self, Kind};
use super::view::{MAX_TICKS, shown_frame};
use super::window::DiagramState;
use crate::drawing::geometry::{Point, draw, scrub, tenths};
use crate::drawing::painter::Painter;
use crate::drawing::spacetime::{BASELINE_OFFSET, Caption, Drawing, ENDS, Frame, MAX_CAPTIONS};
use crate::state::page::Page;
use crate::state::playback::Playback;
use crate::text::common;

/// Draws the current moment if it has moved by a pixel. With `updates_description`, it draws in any case, and also
/// writes the description for screen readers.
pub fn paint(page: Page, painter: &mut Painter, playback: &Playback, updates_description: bool) {
    let Some(frame) = shown_frame(page, playback) else { return };
    let DiagramState { size, filled_paths, drawn_at, .. } = page.state();
    let (width, height) = size.get();

    // Skip moves of less than a pixel: the arrows of a colour share a path, so any change repaints all of them.
    let now_x = frame.x(playback.now());
    let has_moved = (now_x - frame.x(drawn_at.get())).abs() >= 1.0;
    if !has_moved && !updates_description {
        return;
    }
    drawn_at.set(playback.now());

    let history = &playback.history;
    let drawing = Drawing::of(&frame, playback.world(), playback.shown_records(), &history.lanes, &history.leaders);
    write_tinted_paths(painter, &drawing, filled_paths);
    write_plain_paths_and_captions(painter, drawing);

    let marks = event_marks::marks(&frame, history.after_setup(), playback.now());
    for (kind, path) in Kind::ALL.into_iter().zip(marks) {
        painter.draw_above("#st", kind.class(), path);
    }
    for (n, (_, y)) in frame.lines.iter().enumerate() {
        painter.write(&format!("st-name-{n}"), "y", tenths(y + BASELINE_OFFSET));
    }
    painter.write("st-hand", "d", format!("M{} 0V{}", tenths(now_x), tenths(height)));

    // Without a zoom, the diagram has the same times as the scrub bar, and needs no outline there and no ticks.
    let whole_run = Frame { window: Time::ZERO..scrub::span(playback.end()), ..frame.clone() };
    let is_zoomed = frame.window != whole_run.window;
    let outline = if is_zoomed { outline(&frame, &whole_run) } else { String::new() };
    painter.draw_above("#scrub svg", "scrub-window", outline);
    let ticks = if is_zoomed { ticks(&frame, width, height) } else { Default::default() };
    for (n, tick) in ticks.iter().enumerate() {
        write_caption(painter, &format!("st-tick-{n}"), tick.as_ref());
    }

    if updates_description {
        painter.write("st", "aria-label", description(playback, &frame));
    }
}

/// Writes the paths that have the colour of a term. Most colours do not occur in a window, so it skips each path that
/// was empty and still is.
fn write_tinted_paths(painter: &mut Painter, drawing: &Drawing, filled_paths: &Cell<u64>) {
    let mut filled_now = 0;
    for (n, (.., path)) in drawing.tinted().enumerate() {
        let bit = 1 << n;
        let was_filled = filled_paths.get() & bit != 0;
        let is_filled = !path.is_empty();
        if is_filled {
            filled_now |= bit;
        }
        if is_filled || was_filled {
            painter.write(&format!("st-path-{n}"), "d", path.to_owned());
        }
    }
    filled_paths.set(filled_now);
}

fn write_plain_paths_and_captions(painter: &mut Painter, drawing: Drawing) {
    let paths = [
        ("st-lines", drawing.lines),
        ("st-stands", drawing.candidates),
        ("st-silent", drawing.silent),
        ("st-crashes", drawing.crashes),
        ("st-parted", drawing.parted),
        ("st-empty", drawing.empty),
        ("st-lost", drawing.lost),
        ("st-lost-heartbeats", drawing.lost_heartbeats),
    ];
    for (id, path) in paths {
        painter.write(id, "d", path);
    }
    for (end, path) in ENDS.into_iter().zip(drawing.calls) {
        painter.write(&format!("st-call-{end}"), "d", path);
    }

    let all_captions = [
        ("st-gap", &drawing.gaps),
        ("st-apart", &drawing.groups),
        ("st-band", &drawing.band_names),
        ("st-asked", &drawing.asked),
    ];
    for (id, captions) in all_captions {
        for n in 0..MAX_CAPTIONS {
            write_caption(painter, &format!("{id}-{n}"), captions.get(n));
        }
    }
}

/// Shows a text at its position, or hides it.
fn write_caption(painter: &mut Painter, id: &str, caption: Option<&Caption>) {
    let Some(Caption { at, words }) = caption else { return painter.say(id, "") };
    painter.place(id, *at);
    painter.say(id, words);
}

/// Returns the outline in the scrub bar around the time that the diagram shows.
fn outline(shown: &Frame, whole_run: &Frame) -> String {
    const PADDING: f64 = 2.0;
    let (left, right) = (whole_run.x(shown.window.start), whole_run.x(shown.window.end));
    let top = scrub::TRACK_TOP - PADDING;
    let bottom = scrub::TRACK_TOP + scrub::TRACK_HEIGHT + PADDING;

    let mut path = String::new();
    draw(&mut path, &[("M", left), (" ", top), ("H", right), ("V", bottom), ("H", left)], "z");
    path
}

/// Returns the round times of the window, each at the index of its element.
fn ticks(frame: &Frame, width: f64, height: f64) -> [Option<Caption>; MAX_TICKS] {
    const SIDE_MARGIN: f64 = 40.0;
    const BOTTOM_MARGIN: f64 = 3.0;

    let (start, end) = (frame.window.start.0, frame.window.end.0);
    let step = scrub::tick(end - start, width);
    let round_times = (start.div_ceil(step)..=end / step).map(|n| Time(n * step));
    let visible_times = round_times.filter(|time| (SIDE_MARGIN..width - SIDE_MARGIN).contains(&frame.x(*time)));

    let mut ticks = [const { None }; MAX_TICKS];
    for time in visible_times.take(MAX_TICKS) {
        // A time keeps its element while it moves through the window.
        let index = (time.0 / step) as usize % MAX_TICKS;
        let at = Point { x: frame.x(time), y: height - BOTTOM_MARGIN };
        ticks[index] = Some(Caption { at, words: common::tick(time, step).into() });
    }
    ticks
}

/// Returns the description for screen readers. The event list contains everything in words.
fn description(playback: &Playback, frame: &Frame) -> Text {
    let leader = match playback.history.leader_at(playback.now()) {
        Some(interval) => {
            let moment = common::moment(interval.from);
            text!("{leader} is the leader since {moment}", leader = interval.leader, moment)
        }
        None => "no leader".into(),
    };

    let (from, to) = (common::moment(frame.window.start), common::moment(frame.window.end));
    text!(
        "Space-time diagram from {from} to {to}: one line per server, arrows for messages, bands for crowded heartbeats; {leader}",
        from,
        to,
        leader
    )
}
