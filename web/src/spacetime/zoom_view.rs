//! Zooming and scrolling of the space-time diagram by buttons, keys, dragging, pinching, and by a wheel with Ctrl or
//! Shift. Without these keys the wheel scrolls the page.

use std::cell::{Cell, RefCell};

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, PointerEvent, WheelEvent};
use raft_core::Time;

use super::view::{DiagramState, now_in};
use super::zoom::Zoom;
use crate::drawing::geometry::scrub;
use crate::drawing::painter::point_in;
use crate::state::app_state::Page;

/// The gesture of the reader in the diagram.
#[derive(Default)]
struct DiagramGesture {
    /// The active pointers with their last positions.
    down: RefCell<Vec<(i32, f64)>>,
    /// The distance of the last drag. A press with a drag is not a click.
    distance: Cell<f64>,
    /// The rest of a pinch or wheel movement, in pixels, for the next step of the zoom.
    left: Cell<f64>,
}

/// The pixels of a wheel or pinch movement per step.
const STEP: f64 = 60.0;

/// The minimum length of a drag. Shorter movements are clicks of an unsteady hand.
const STILL: f64 = 6.0;

/// Returns true if the press that ends with this click was a drag.
pub fn dragged(page: Page) -> bool {
    page.state::<DiagramGesture>().distance.get() > STILL
}

/// Handles an event of a pointer or of the wheel.
pub fn hear(page: Page, event: &Event) {
    let Some(svg) = event.current_target().and_then(|target| target.dyn_into::<Element>().ok()) else { return };
    if event.type_() == "wheel" {
        return wheel(page, &svg, event.unchecked_ref());
    }
    let event: &PointerEvent = event.unchecked_ref();
    let (id, x) = (event.pointer_id(), f64::from(event.client_x()));
    let DiagramGesture { down, distance, .. } = page.state();
    match event.type_().as_str() {
        "pointerdown" => {
            let mut down = down.borrow_mut();
            if down.is_empty() {
                distance.set(0.0);
            }
            down.retain(|(other, _)| *other != id);
            down.push((id, x));
        }
        "pointermove" if event.buttons() == 0 => down.borrow_mut().clear(),
        "pointermove" => moved(page, &svg, id, x),
        _ => down.borrow_mut().retain(|(other, _)| *other != id),
    }
}

/// Handles a movement: one pointer scrolls, and two pointers zoom.
fn moved(page: Page, svg: &Element, id: i32, x: f64) {
    let DiagramGesture { down, distance, .. } = page.state();
    let before = down.borrow().clone();
    down.borrow_mut().iter_mut().filter(|(other, _)| *other == id).for_each(|one| one.1 = x);
    let after = down.borrow().clone();
    match (&before[..], &after[..]) {
        ([(_, from)], [(_, to)]) => {
            distance.set(distance.get() + (to - from).abs());
            if dragged(page) {
                let width = svg.get_bounding_client_rect().width().max(1.0);
                turn(page, ((from - to) / width * 1_000.0) as i64);
            }
        }
        ([(_, a), (_, b)], [(_, c), (_, d)]) => {
            distance.set(STILL * 2.0);
            let middle = point_in(svg, ((c + d) / 2.0) as i32, 0).x;
            zoom_by(page, (a - b).abs() - (c - d).abs(), middle);
        }
        _ => {}
    }
}

fn wheel(page: Page, svg: &Element, event: &WheelEvent) {
    let by = if event.delta_y() == 0.0 { event.delta_x() } else { event.delta_y() };
    if event.ctrl_key() || event.meta_key() {
        event.prevent_default();
        zoom_by(page, by, point_in(svg, event.client_x(), event.client_y()).x);
    } else if event.shift_key() {
        event.prevent_default();
        turn(page, (by * 2.0) as i64);
    }
}

/// Zooms by a distance in pixels around a position.
fn zoom_by(page: Page, pixels: f64, x: f64) {
    let DiagramGesture { left, .. } = page.state();
    let all = left.get() + pixels;
    let steps = (all / STEP) as i64;
    left.set(all - steps as f64 * STEP);
    if steps != 0 {
        let at = page.read(|playback| now_in(page, playback).time(x));
        zoom(page, steps, Some(at));
    }
}

/// Zooms around a time, or around the current moment.
pub fn zoom(page: Page, steps: i64, at: Option<Time>) {
    change_zoom(page, &|zoom, now, span| zoom.by(steps, at.unwrap_or(now), now, span));
}

/// Scrolls by a share of the window in thousandths.
pub fn turn(page: Page, thousandths: i64) {
    change_zoom(page, &|zoom, now, span| zoom.turn(thousandths, now, span));
}

/// Replaces the zoom. `change` also gets the present time and the length of the run.
fn change_zoom(page: Page, change: &dyn Fn(Zoom, Time, Time) -> Zoom) {
    let state = page.state::<DiagramState>();
    let zoom = page.read(|playback| change(state.zoom(playback), playback.now(), scrub::span(playback.end())));
    state.chosen_zoom.set(Some(zoom));
    page.refresh();
}
