//! The scrub bar, with the leaders over time and marks for events.
//!
//! The bar shows the time from 0 to its *span*, which is a little more than the run has played. [`paint`] writes the
//! parts that move in each frame, and the [`Landmarks`] follow a signal.

use std::cell::Cell;

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::{FocusEvent, KeyboardEvent, PointerEvent};
use raft_core::Time;
use raft_sim_picture::geometry::bounded;

use super::landmarks::{LandmarkSigns, Landmarks, NAME_Y};
use super::leader_name::LeaderName;
use super::preview::Preview;
use super::preview_view::{PreviewCard, Spot};
use crate::dom::flow::When;
use crate::dom::resize::watch_size;
use crate::drawing::geometry::scrub::{MARGIN, SLIM_MARGIN, TRACK_HEIGHT, TRACK_TOP};
use crate::drawing::geometry::{Point, draw, tenths, whole};
use crate::drawing::history::History;
use crate::drawing::painter::{Painter, Placement};
use crate::drawing::tint;
use crate::host::scheduler;
use crate::signal::SetIfNew as _;
use crate::state::embed_options::Part;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::text::common;
use crate::text::language::t;

/// The pixels that a finger can move without meaning a direction.
const TOUCH_SLOP: u32 = 8;

// The number of key presses that cross the whole bar.
const SMALL_STEPS: u64 = 200;
const LARGE_STEPS: u64 = 20;

/// The facts about the bar that the painter needs.
#[derive(Default)]
struct ScrubState {
    width: Cell<f64>,
    has_focus: Cell<bool>,
}

/// Returns true in an embed without the space-time diagram, whose wide margin the bar otherwise shares.
fn is_slim(page: Page) -> bool {
    !page.embed_options.shows(Part::Time)
}

/// Returns the free space at both ends.
fn margin(page: Page) -> f64 {
    if is_slim(page) { SLIM_MARGIN } else { MARGIN }
}

/// Returns the function for the horizontal position of a time.
fn axis(page: Page, span: Time, width: f64) -> impl Fn(Time) -> f64 + Copy {
    let margin = margin(page);
    move |at| margin + (width - 2.0 * margin).max(1.0) * (at.0 as f64 / span.0.max(1) as f64)
}

/// Moves the knob, and the parts that grow with time. With a signal, each frame would redraw the whole bar.
/// `updates_description` also writes the value for screen readers.
pub fn paint(page: Page, painter: &mut Painter, playback: &Playback, span: Time, updates_description: bool) {
    let ScrubState { width, has_focus } = page.state();
    if width.get() == 0.0 {
        return;
    }
    let x_of = axis(page, span, width.get());

    // The knob needs several frames for a pixel. In whole pixels, these frames paint nothing here.
    let now_x = x_of(playback.now()).round();
    let end_x = x_of(playback.end()).round();
    painter.place("scrub-hand", Point { x: now_x, y: 0.0 });
    painter.write("scrub-later", "x", tenths(now_x));
    painter.write("scrub-later", "width", tenths((end_x - now_x).max(0.0)));
    paint_current_leader(painter, &playback.history, &x_of, end_x);

    if updates_description {
        let now = playback.now();
        painter.write("scrub", "aria-valuenow", millis(now));
        // Screen readers hear the value after the bar has stopped.
        let is_heard = has_focus.get() && !playback.is_playing();
        let value = if is_heard { Preview::of(playback, now).said() } else { common::moment(now).into() };
        painter.write("scrub", "aria-valuetext", value);
    }

    painter.write("scrub-parted", "d", partitions(&playback.history, &x_of, end_x));
}

fn millis(time: Time) -> String {
    (time.0 / 1_000).to_string()
}

/// Draws the band of the leader whose time has not ended, or hides it.
fn paint_current_leader(painter: &mut Painter, history: &History, x_of: &dyn Fn(Time) -> f64, end_x: f64) {
    let Some(interval) = history.leaders.last().filter(|interval| interval.to.is_none()) else {
        painter.write("scrub-leader", "class", String::new());
        painter.write("scrub-open", "width", "0".to_owned());
        painter.say("scrub-open-name", "");
        return;
    };

    let left = x_of(interval.from);
    let width = (end_x - left).max(0.0);
    painter.write("scrub-leader", "class", format!("band hue{}", tint(interval.term)));
    painter.write("scrub-open", "x", tenths(left));
    painter.write("scrub-open", "width", tenths(width));

    let name = LeaderName::of(history, interval, width, x_of);
    painter.place("scrub-open-name", Point { x: left + name.offset, y: 0.0 });
    painter.say("scrub-open-name", name.text);
}

/// Returns the latest times with cut links as dashed lines above the track. The last line grows with time.
fn partitions(history: &History, x_of: &dyn Fn(Time) -> f64, end_x: f64) -> String {
    const MAX_LINES: usize = 400;
    const LINE_Y: f64 = 1.5;

    let stretches = &history.lanes.parted;
    let mut path = String::new();
    let mut previous_right = f64::MIN;
    for stretch in &stretches[stretches.len().saturating_sub(MAX_LINES)..] {
        let left = x_of(stretch.from).max(previous_right);
        let right = stretch.to.map_or(end_x, x_of);
        if right > left {
            draw(&mut path, &[("M", left), (" ", LINE_Y), ("H", right)], "");
            previous_right = right;
        }
    }
    path
}

/// The scrub bar.
#[component]
pub fn ScrubBar() -> impl IntoView {
    let page = use_page();
    let state: &ScrubState = page.state();
    let bar = NodeRef::<html::Div>::new();
    let width = RwSignal::new(0.0);
    let previewed = RwSignal::new(None);
    let gesture = Gesture { bar, previewed, drag: StoredValue::new(None), touch_start: StoredValue::new(None) };

    bar.on_load(move |bar| {
        watch_size(&bar, move |new_width, _| {
            state.width.set(new_width);
            width.set(new_width);

            // The track gets its width in this frame, so the knob cannot wait for the next one.
            page.try_update(|model| {
                let (_, span) = page.scrub_bar.get_untracked();
                paint(page, &mut model.painter, &model.playback, span, false);
            });
            scheduler::soon(move || page.repaint());
        });
    });

    let release = move |event: PointerEvent| gesture.release(page, &event);
    let track_focus = move |event: FocusEvent| {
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
            aria-valuemax=move || millis(page.scrub_bar.get().1)
            node_ref=bar
            on:pointerdown=move |event| gesture.press(page, &event)
            on:pointermove=move |event| gesture.move_pointer(page, &event)
            on:pointerup=release
            on:pointercancel=release
            on:pointerleave=move |_| previewed.set_if_new(None)
            on:focus=track_focus
            on:blur=track_focus
            on:keydown=move |event| handle_key(page, previewed, &event)
        >
            <ScrubDrawing width />
            <When holds=move || previewed.with(Option::is_some)>
                <PreviewCard spot=previewed />
            </When>
        </div>
    }
}

/// The pointer on the bar. A mouse seeks as soon as it is pressed. A finger may scroll the page, so it seeks only once
/// it moves sideways, or ends as a tap.
#[derive(Clone, Copy)]
struct Gesture {
    bar: NodeRef<html::Div>,
    previewed: RwSignal<Option<Spot>>,
    /// During a drag, the position that the bar had at its start.
    drag: StoredValue<Option<Placement>>,
    /// The first point of a touch that is not a drag yet.
    touch_start: StoredValue<Option<(i32, i32)>>,
}

impl Gesture {
    fn press(self, page: Page, event: &PointerEvent) {
        if is_finger(event) {
            self.touch_start.set_value(Some((event.client_x(), event.client_y())));
        } else if event.button() == 0 {
            self.begin_drag(page, event);
        }
    }

    fn move_pointer(self, page: Page, event: &PointerEvent) {
        if let Some((x, y)) = self.touch_start.get_value() {
            let is_sideways = event.client_x().abs_diff(x) > event.client_y().abs_diff(y).max(TOUCH_SLOP);
            if is_sideways {
                self.begin_drag(page, event);
            }
        }

        let Some(bar) = self.bar.get_untracked() else { return };
        let drag = self.drag.get_value();
        let spot = spot_under(page, drag.unwrap_or_else(|| Placement::of(&bar)), event);
        if drag.is_some() {
            seek(page, spot.at);
        }

        // While a mouse drags, the page itself shows this moment, and the card would only cover the diagram.
        let shows_preview = if is_finger(event) { drag.is_some() } else { drag.is_none() };
        self.previewed.set_if_new(shows_preview.then_some(spot));
    }

    fn release(self, page: Page, event: &PointerEvent) {
        // A tap is a drag that ends at once.
        let is_tap = self.touch_start.get_value().is_some() && event.type_() == "pointerup";
        if is_tap {
            self.begin_drag(page, event);
        }

        self.touch_start.set_value(None);
        self.drag.set_value(None);
        if is_finger(event) {
            self.previewed.set_if_new(None);
        }
    }

    fn begin_drag(self, page: Page, event: &PointerEvent) {
        let Some(bar) = self.bar.get_untracked() else { return };
        let _ = bar.set_pointer_capture(event.pointer_id());
        let placement = Placement::of(&bar);
        self.touch_start.set_value(None);
        self.drag.set_value(Some(placement));

        page.pause();
        seek(page, spot_under(page, placement, event).at);
    }
}

fn is_finger(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

fn spot_under(page: Page, bar: Placement, event: &PointerEvent) -> Spot {
    let x = bar.point(event.client_x(), event.client_y()).x;
    let bar_width = page.state::<ScrubState>().width.get();
    let (_, span) = page.scrub_bar.get_untracked();

    // This is the inverse of `axis`.
    let margin = margin(page);
    let share = (x - margin) / (bar_width - 2.0 * margin).max(1.0);
    Spot { at: Time((span.0 as f64 * bounded(share, 0.0, 1.0)) as u64), x, bar_width }
}

/// Goes to a time, and removes the poster of an embed.
fn seek(page: Page, to: Time) {
    page.hide_poster();
    page.seek(to);
}

/// Handles the keys of a slider.
fn handle_key(page: Page, previewed: RwSignal<Option<Spot>>, event: &KeyboardEvent) {
    let (_, span) = page.scrub_bar.get_untracked();
    let large_step = span.0 / LARGE_STEPS;
    let arrow_step = if event.shift_key() { large_step } else { span.0 / SMALL_STEPS };
    let now = page.now().0;

    let to = match event.key().as_str() {
        "ArrowUp" | "ArrowRight" => now + arrow_step,
        "ArrowDown" | "ArrowLeft" => now.saturating_sub(arrow_step),
        // In an embed, these are the keys of a presenter's clicker.
        "PageUp" if !page.is_embed => now + large_step,
        "PageDown" if !page.is_embed => now.saturating_sub(large_step),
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
    let at = Time(to);
    page.seek(at);

    // The seek can have extended the span.
    let (_, span) = page.scrub_bar.get_untracked();
    let bar_width = page.state::<ScrubState>().width.get();
    let x_of = axis(page, span, bar_width);
    previewed.set(Some(Spot { at, x: x_of(at), bar_width }));
}

/// The picture of the bar. [`paint`] writes to the parts that have an id.
#[component]
fn ScrubDrawing(width: RwSignal<f64>) -> impl IntoView {
    /// The length by which the track extends beyond each end of the axis.
    const OVERHANG: f64 = 5.0;

    let page = use_page();
    let margin = margin(page);
    let landmarks = Memo::new(move |_| {
        let (_, span) = page.scrub_bar.get();
        let width = width.get();
        if width == 0.0 {
            return Landmarks::default();
        }
        page.read(|playback| Landmarks::of(&playback.history, span, width, axis(page, span, width)))
    });

    view! {
        <svg aria-hidden="true">
            <g>
                <rect
                    class="rail"
                    x=whole(margin - OVERHANG)
                    y=whole(TRACK_TOP)
                    width=move || whole((width.get() - 2.0 * margin + 2.0 * OVERHANG).max(0.0))
                    height=whole(TRACK_HEIGHT)
                    rx=whole(TRACK_HEIGHT / 2.0)
                />
            </g>
            <g id="scrub-leader">
                <rect id="scrub-open" y=whole(TRACK_TOP) width="0" height=whole(TRACK_HEIGHT) />
                <text class="band-name" id="scrub-open-name" y=whole(NAME_Y) />
            </g>
            <LandmarkSigns landmarks />
            <rect class="later" id="scrub-later" y=whole(TRACK_TOP - 1.0) width="0" height=whole(TRACK_HEIGHT + 2.0) />
            <path class="scrub-parted" id="scrub-parted" />
            <g id="scrub-hand">
                <path class="hand" d=format!("M0 0V{}", whole(TRACK_TOP + TRACK_HEIGHT + 4.0)) />
                <circle class="knob" cy=whole(TRACK_TOP + TRACK_HEIGHT / 2.0) r="8" />
            </g>
        </svg>
    }
}
