//! The scrub bar, with the leaders over time and marks for events.

use std::cell::Cell;

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::{FocusEvent, KeyboardEvent, PointerEvent};
use raft_core::Time;

use super::landmarks::{LandmarkSigns, Landmarks, NAME_Y};
use super::leader_name::LeaderName;
use super::preview::Preview;
use super::preview_view::{PreviewCard, Spot};
use crate::dom::flow::When;
use crate::dom::resize::watch_size;
use crate::dom::scheduler;
use crate::dom::signal::SetIfNew as _;
use crate::drawing::geometry::scrub::{PAD, SLIM, TRACK};
use crate::drawing::geometry::{Point, draw, tenths, whole};
use crate::drawing::painter::{Painter, Place};
use crate::drawing::tint;
use crate::state::app_state::{Page, use_page};
use crate::state::embed_options::Part;
use crate::state::playback::Playback;
use crate::text::common;
use crate::text::language::t;

/// The pixels that a finger can move without meaning a direction.
const TOUCH_SLOP: u32 = 8;

/// The facts about the bar that the painter needs.
#[derive(Default)]
struct ScrubState {
    width: Cell<f64>,
    has_focus: Cell<bool>,
}

/// Returns true in an embed without the diagram above the bar. It has no names that need space.
fn is_slim(page: Page) -> bool {
    !page.embed_options.shows(Part::Time)
}

/// Returns the free space at both ends.
fn room(page: Page) -> f64 {
    if is_slim(page) { SLIM } else { PAD }
}

/// Returns the function for the horizontal position of a time.
fn axis(page: Page, span: Time, width: f64) -> impl Fn(Time) -> f64 + Copy {
    let pad = room(page);
    move |at| pad + (width - 2.0 * pad).max(1.0) * (at.0 as f64 / span.0.max(1) as f64)
}

/// Moves the knob. With a signal, each frame would redraw the whole bar. `aloud` also updates the value for screen
/// readers.
pub fn paint(page: Page, painter: &mut Painter, playback: &Playback, span: Time, aloud: bool) {
    let ScrubState { width, has_focus } = page.state();
    if width.get() == 0.0 {
        return;
    }
    let x_of = axis(page, span, width.get());
    // The knob needs several frames for a pixel. In whole pixels, these frames paint nothing here.
    let (now, end) = (x_of(playback.now()).round(), x_of(playback.end()).round());
    painter.place("scrub-hand", Point { x: now, y: 0.0 });
    painter.write("scrub-later", "x", tenths(now));
    painter.write("scrub-later", "width", tenths((end - now).max(0.0)));
    // The bar of the current leader grows with time.
    match playback.history.leaders.last().filter(|interval| interval.to.is_none()) {
        Some(interval) => {
            let from = x_of(interval.from);
            let wide = (end - from).max(0.0);
            painter.write("scrub-leader", "class", format!("band hue{}", tint(interval.term)));
            painter.write("scrub-open", "x", tenths(from));
            painter.write("scrub-open", "width", tenths(wide));
            let name = LeaderName::of(&playback.history, interval, wide, &x_of);
            painter.place("scrub-open-name", Point { x: from + name.offset, y: 0.0 });
            painter.say("scrub-open-name", name.text);
        }
        None => {
            painter.write("scrub-leader", "class", String::new());
            painter.write("scrub-open", "width", "0".to_owned());
            painter.say("scrub-open-name", "");
        }
    }
    if aloud {
        painter.write("scrub", "aria-valuenow", (playback.now().0 / 1_000).to_string());
        // Screen readers hear the value after the bar has stopped.
        let read = has_focus.get() && !playback.is_playing();
        let value =
            if read { Preview::of(playback, playback.now()).said() } else { common::moment(playback.now()).into() };
        painter.write("scrub", "aria-valuetext", value);
    }
    let is_parted = !playback.history.lanes.parted.is_empty();
    painter.write("scrub-parted", "d", if is_parted { partitions(playback, x_of, end) } else { String::new() });
}

/// Returns the times with cut links as dashed lines above the track. The last line grows with time.
fn partitions(playback: &Playback, x_of: impl Fn(Time) -> f64, end: f64) -> String {
    let mut d = String::new();
    let mut free = f64::MIN;
    for stretch in playback.history.lanes.parted.iter().rev().take(400).rev() {
        let to = stretch.to.map_or(end, &x_of);
        let from = x_of(stretch.from).max(free);
        if to > from {
            draw(&mut d, &[("M", from), (" ", 1.5), ("H", to)], "");
            free = to;
        }
    }
    d
}

/// The scrub bar.
#[component]
pub fn ScrubBar() -> impl IntoView {
    let (page, bar, width) = (use_page(), NodeRef::<html::Div>::new(), RwSignal::new(0.0));
    let state: &ScrubState = page.state();
    let previewed = RwSignal::new(None);
    // The position of the bar at the start of a drag.
    let dragged = StoredValue::new(None::<Place>);
    bar.on_load(move |bar| {
        watch_size(&bar, move |wide, _| {
            state.width.set(wide);
            width.set(wide);
            scheduler::soon(move || page.repaint());
        });
    });
    // The start of a touch that may still scroll the page. It seeks only once it moves sideways, or ends as a tap.
    let touched = StoredValue::new(None::<(i32, i32)>);
    let begin_drag = move |event: &PointerEvent| {
        let Some(bar) = bar.get_untracked() else { return };
        let _ = bar.set_pointer_capture(event.pointer_id());
        let place = Place::of(&bar);
        touched.set_value(None);
        dragged.set_value(Some(place));
        page.pause();
        seek(page, pointed(page, place, event).at);
    };
    let down = move |event: PointerEvent| {
        if event.pointer_type() == "touch" {
            touched.set_value(Some((event.client_x(), event.client_y())));
        } else if event.button() == 0 {
            begin_drag(&event);
        }
    };
    let drag = move |event: PointerEvent| {
        if let Some((x, y)) = touched.get_value()
            && event.client_x().abs_diff(x) > event.client_y().abs_diff(y).max(TOUCH_SLOP)
        {
            begin_drag(&event);
        }
        let (Some(bar), dragged) = (bar.get_untracked(), dragged.get_value()) else { return };
        let spot = pointed(page, dragged.unwrap_or_else(|| Place::of(&bar)), &event);
        if dragged.is_some() {
            seek(page, spot.at);
        }
        // A finger shows the preview only during a drag.
        // While a mouse drags, the page itself shows this moment, and the card would only cover the diagram.
        previewed.set_if_new((dragged.is_some() == (event.pointer_type() == "touch")).then_some(spot));
    };
    let drop = move |event: PointerEvent| {
        if touched.get_value().is_some() && event.type_() == "pointerup" {
            begin_drag(&event);
        }
        touched.set_value(None);
        dragged.set_value(None);
        if event.pointer_type() == "touch" {
            previewed.set_if_new(None);
        }
    };
    let read = move |event: FocusEvent| {
        state.has_focus.set(event.type_() == "focus");
        previewed.set_if_new(None);
        scheduler::soon(move || page.refresh());
    };
    view! {
        <div
            class=if is_slim(page) { "scrub scrub-slim" } else { "scrub" }
            id="scrub"
            role="slider"
            tabindex="0"
            aria-label=t("Time")
            aria-orientation="horizontal"
            aria-valuemin="0"
            aria-valuemax=move || (page.scrub_bar.get().1.0 / 1_000).to_string()
            node_ref=bar
            on:pointerdown=down
            on:pointermove=drag
            on:pointerup=drop
            on:pointercancel=drop
            on:pointerleave=move |_| previewed.set_if_new(None)
            on:focus=read
            on:blur=read
            on:keydown=move |event| key(page, previewed, &event)
        >
            <ScrubDrawing width />
            <When holds=move || previewed.with(Option::is_some)>
                <PreviewCard spot=previewed />
            </When>
        </div>
    }
}

/// Returns the time or mark under the pointer.
fn pointed(page: Page, place: Place, event: &PointerEvent) -> Spot {
    let pad = room(page);
    let x = place.point(event.client_x(), event.client_y()).x;
    let wide = page.state::<ScrubState>().width.get();
    let share = (x - pad) / (wide - 2.0 * pad).max(1.0);
    let span = page.scrub_bar.get_untracked().1;
    Spot { at: Time((span.0 as f64 * share.clamp(0.0, 1.0)) as u64), x, wide }
}

/// Goes to the time at the pointer.
fn seek(page: Page, to: Time) {
    page.poster.set(false);
    page.seek(to);
}

/// Handles the keys of a slider.
fn key(page: Page, previewed: RwSignal<Option<Spot>>, event: &KeyboardEvent) {
    let span = page.scrub_bar.get_untracked().1.0;
    let now = page.now().0;
    let to = match event.key().as_str() {
        "ArrowUp" | "ArrowRight" if event.shift_key() => now + span / 20,
        "ArrowDown" | "ArrowLeft" if event.shift_key() => now.saturating_sub(span / 20),
        "ArrowUp" | "ArrowRight" => now + span / 200,
        "ArrowDown" | "ArrowLeft" => now.saturating_sub(span / 200),
        // In an embed, these are the keys of a presenter's clicker.
        "PageUp" if !page.is_embed => now + span / 20,
        "PageDown" if !page.is_embed => now.saturating_sub(span / 20),
        "Home" => 0,
        "End" => page.read(|playback| playback.end().0),
        "Escape" if previewed.with_untracked(Option::is_some) => {
            previewed.set(None);
            return event.stop_propagation();
        }
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    page.pause();
    page.seek(Time(to));
    let (at, wide, span) = (Time(to), page.state::<ScrubState>().width.get(), page.scrub_bar.get_untracked().1);
    previewed.set(Some(Spot { at, x: axis(page, span, wide)(at), wide }));
}

/// The picture of the bar. [`paint`] writes to the parts that have an id.
#[component]
fn ScrubDrawing(width: RwSignal<f64>) -> impl IntoView {
    let page = use_page();
    let ((top, high), pad) = (TRACK, room(page));
    let landmarks = Memo::new(move |_| {
        let ((_, span), width) = (page.scrub_bar.get(), width.get());
        let of = |playback: &Playback| Landmarks::of(&playback.history, span, width, axis(page, span, width));
        if width > 0.0 { page.read(of) } else { Landmarks::default() }
    });
    view! {
        <svg aria-hidden="true">
            <g>
                <rect
                    class="rail"
                    x=whole(pad - 5.0)
                    y=whole(top)
                    width=move || whole((width.get() - 2.0 * pad + 10.0).max(0.0))
                    height=whole(high)
                    rx=whole(high / 2.0)
                />
            </g>
            <g id="scrub-leader">
                <rect id="scrub-open" y=whole(top) width="0" height=whole(high) />
                <text class="band-name" id="scrub-open-name" y=whole(NAME_Y) />
            </g>
            <LandmarkSigns all=landmarks />
            <rect class="later" id="scrub-later" y=whole(top - 1.0) width="0" height=whole(high + 2.0) />
            <path class="scrub-parted" id="scrub-parted" />
            <g id="scrub-hand">
                <path class="hand" d=format!("M0 0V{}", whole(top + high + 4.0)) />
                <circle class="knob" cy=whole(top + high / 2.0) r="8" />
            </g>
        </svg>
    }
}
