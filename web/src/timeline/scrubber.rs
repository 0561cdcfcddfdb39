//! The scrub bar, with the leaders over time and marks for events.

use std::cell::Cell;

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, KeyboardEvent, PointerEvent};
use raft_core::Time;

use super::landmarks::{self, Landmarks, band_name, leader_name, rect};
use super::preview::Preview;
use super::preview_view;
use super::preview_view::Spot;
use crate::dom::element::{El, html, path, svg};
use crate::dom::resize::watch_size;
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::{browser, scheduler};
use crate::scene::geometry::scrub::{PAD, SLIM, TRACK};
use crate::scene::geometry::{Point, draw, tenths, whole};
use crate::scene::painter::{Painter, Place};
use crate::scene::tint;
use crate::state::app_state::Page;
use crate::state::embed_options::Part;
use crate::state::playback::Playback;
use crate::text::common;

/// Returns the horizontal position of a time.
fn x_of(at: Time, span: Time, width: f64) -> f64 {
    let pad = ROOM.get();
    pad + (width - 2.0 * pad).max(1.0) * (at.0 as f64 / span.0.max(1) as f64)
}

thread_local! {
    static WIDTH: Cell<f64> = const { Cell::new(0.0) };
    /// The free space at both ends.
    static ROOM: Cell<f64> = const { Cell::new(PAD) };
}

/// Moves the knob. With a signal, each frame would redraw the whole bar. `aloud` also updates the value for screen
/// readers.
pub fn paint(painter: &mut Painter, playback: &Playback, span: Time, aloud: bool) {
    let width = WIDTH.get();
    if width == 0.0 {
        return;
    }
    let (now, end) = (x_of(playback.now(), span, width), x_of(playback.end(), span, width));
    painter.place("scrub-hand", Point { x: now, y: 0.0 });
    painter.write("scrub-later", "x", tenths(now));
    painter.write("scrub-later", "width", tenths((end - now).max(0.0)));
    // The bar of the current leader grows with time.
    match playback.history.leaders.last().filter(|interval| interval.to.is_none()) {
        Some(interval) => {
            let from = x_of(interval.from, span, width);
            let wide = (end - from).max(0.0);
            painter.write("scrub-leader", "class", format!("band hue{}", tint(interval.term)));
            painter.write("scrub-open", "x", tenths(from));
            painter.write("scrub-open", "width", tenths(wide));
            painter.place("scrub-open-name", Point { x: from + 8.0, y: 0.0 });
            painter.say("scrub-open-name", leader_name(interval, wide));
        }
        None => {
            painter.write("scrub-leader", "class", String::new());
            painter.write("scrub-open", "width", "0".to_owned());
            painter.say("scrub-open-name", String::new());
        }
    }
    if aloud {
        painter.write("scrub", "aria-valuenow", (playback.now().0 / 1_000).to_string());
        // Screen readers hear the value after the bar has stopped.
        let read = preview_view::READ.get() && !playback.playing;
        let value =
            if read { Preview::of(playback, playback.now()).said() } else { common::moment(playback.now()).into() };
        painter.write("scrub", "aria-valuetext", value);
    }
    // A first visit has no partition, and so does not load the code that draws one.
    let is_parted = !playback.history.lanes.parted.is_empty();
    painter.write("scrub-parted", "d", if is_parted { partitions(playback, span, width, end) } else { String::new() });
}

/// Returns the times with cut links as dashed lines above the track. The last line grows with time.
fn partitions(playback: &Playback, span: Time, width: f64, end: f64) -> String {
    let mut d = String::new();
    let mut free = f64::MIN;
    for stretch in playback.history.lanes.parted.iter().rev().take(400).rev() {
        let to = stretch.to.map_or(end, |to| x_of(to, span, width));
        let from = x_of(stretch.from, span, width).max(free);
        if to > from {
            draw(&mut d, &[("M", from), (" ", 1.5), ("H", to)], "");
            free = to;
        }
    }
    d
}

/// Returns the scrub bar.
pub fn scrub(page: Page) -> El {
    // In a figure without the diagram above the bar, there are no names that need space.
    let slim = !page.figure.shows(Part::Time);
    ROOM.set(if slim { SLIM } else { PAD });
    let width = RwSignal::new(0.0);
    // The position of the bar at the start of a drag.
    let dragged = RwSignal::new(None::<Place>);
    let drop = move |event: Event| {
        dragged.set(None);
        if event.unchecked_ref::<PointerEvent>().pointer_type() == "touch" {
            preview_view::hide();
        }
    };
    let bar = html("div");
    let area: Element = bar.as_node();
    watch_size(&bar.as_node(), move |wide, _| {
        WIDTH.set(wide);
        width.set(wide);
        scheduler::soon(move || page.repaint());
    });
    let down = {
        let area = area.clone();
        move |event: Event| {
            let event: &PointerEvent = event.unchecked_ref();
            if event.button() == 0 {
                let _ = area.set_pointer_capture(event.pointer_id());
                let place = Place::of(&area);
                dragged.set(Some(place));
                page.pause();
                seek(page, pointed(page, place, event).at);
            }
        }
    };
    let drag = move |event: Event| {
        let event: &PointerEvent = event.unchecked_ref();
        let dragged = dragged.get_untracked();
        let spot = pointed(page, dragged.unwrap_or_else(|| Place::of(&area)), event);
        if dragged.is_some() {
            seek(page, spot.at);
        }
        // The preview is loaded with the rest of the page.
        if browser::whole() {
            preview_view::point(page, &area, event, dragged.is_some(), spot);
        }
    };
    let read = move |event: Event| {
        preview_view::READ.set(event.type_() == "focus");
        preview_view::hide();
        scheduler::soon(move || page.refresh(true));
    };
    bar.class(if slim { "scrub scrub-slim" } else { "scrub" })
        .attr("id", "scrub")
        .attr("role", "slider")
        .attr("tabindex", "0")
        .attr("aria-label", "Time")
        .attr("aria-orientation", "horizontal")
        .attr("aria-valuemin", "0")
        .follow("aria-valuemax", move || (page.paint.get().1.0 / 1_000).to_string())
        .on("pointerdown", down)
        .on("pointermove", drag)
        .on("pointerup", drop)
        .on("pointercancel", drop)
        .on("pointerleave", |_| _ = browser::whole() && preview_view::hide())
        .on("focus", read)
        .on("blur", read)
        .on("keydown", move |event| key(page, event.unchecked_ref()))
        .child(drawing(page, width))
}

/// Returns the time or mark under the pointer.
fn pointed(page: Page, place: Place, event: &PointerEvent) -> Spot {
    let pad = ROOM.get();
    let x = place.point(event.client_x(), event.client_y()).x;
    let wide = WIDTH.get();
    let share = (x - pad) / (wide - 2.0 * pad).max(1.0);
    let span = page.paint.get_untracked().1;
    Spot { at: Time((span.0 as f64 * share.clamp(0.0, 1.0)) as u64), x, wide }
}

/// Goes to the time at the pointer.
fn seek(page: Page, to: Time) {
    page.poster.set(false);
    page.seek(to);
}

/// Handles the keys of a slider.
fn key(page: Page, event: &KeyboardEvent) {
    let span = page.paint.get_untracked().1.0;
    let now = page.now().0;
    let to = match event.key().as_str() {
        "ArrowUp" | "ArrowRight" if event.shift_key() => now + span / 20,
        "ArrowDown" | "ArrowLeft" if event.shift_key() => now.saturating_sub(span / 20),
        "ArrowUp" | "ArrowRight" => now + span / 200,
        "ArrowDown" | "ArrowLeft" => now.saturating_sub(span / 200),
        "PageUp" => now + span / 20,
        "PageDown" => now.saturating_sub(span / 20),
        "Home" => 0,
        "End" => page.read(|playback| playback.end().0),
        "Escape" if preview_view::hide() => return event.stop_propagation(),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    page.pause();
    page.seek(Time(to));
    if let Some(bar) = browser::by_id("scrub") {
        let (at, wide, span) = (Time(to), WIDTH.get(), page.paint.get_untracked().1);
        preview_view::show(page, &bar, Spot { at, x: x_of(at, span, wide), wide });
    }
}

fn drawing(page: Page, width: RwSignal<f64>) -> El {
    let (top, high) = TRACK;
    let track = rect(top, high).class("rail").attr("x", whole(ROOM.get() - 5.0)).attr("rx", whole(high / 2.0));
    let track = track.follow("width", move || whole((width.get() - 2.0 * ROOM.get() + 10.0).max(0.0)));
    let landmarks = Memo::new(move || {
        let ((_, span), width) = (page.paint.get(), width.get());
        let of = |playback: &Playback| Landmarks::of(&playback.history, span, width, |time| x_of(time, span, width));
        if width > 0.0 { page.read(of) } else { Landmarks::default() }
    });
    let leader = svg("g")
        .attr("id", "scrub-leader")
        .child(rect(top, high).attr("id", "scrub-open").attr("width", "0"))
        .child(band_name().attr("id", "scrub-open-name"));
    let hand = svg("g")
        .attr("id", "scrub-hand")
        .child(path("hand", &format!("M0 0V{}", whole(top + high + 4.0))))
        .child(svg("circle").class("knob").attr("cy", whole(top + high / 2.0)).attr("r", "8"));
    svg("svg")
        .attr("aria-hidden", "true")
        .child(svg("g").child(track))
        .child(leader)
        .child(landmarks::view(landmarks))
        .child(rect(top - 1.0, high + 2.0).class("later").attr("id", "scrub-later").attr("width", "0"))
        .child(svg("path").class("scrub-parted").attr("id", "scrub-parted"))
        .child(hand)
}
