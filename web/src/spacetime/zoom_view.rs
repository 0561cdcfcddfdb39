//! Zooming and scrolling of the space-time diagram by buttons, keys, dragging, pinching, and by a wheel with Ctrl or
//! Shift. Without these keys the wheel scrolls the page.

use std::cell::{Cell, RefCell};

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, PointerEvent, WheelEvent};

use super::view::current_frame;
use super::window::{turn, zoom};
use crate::dom::zoom::window_rect;
use crate::drawing::painter::point_in;
use crate::state::page::Page;

/// The gesture of the reader in the diagram.
#[derive(Default)]
struct DiagramGesture {
    /// The pointers that are down.
    pointers: RefCell<Vec<Pointer>>,
    /// The distance of the last drag. Only the next press resets it, so that the click after a drag can be ignored.
    distance: Cell<f64>,
    /// The rest of a pinch or wheel movement, in pixels, for the next step of the zoom.
    unused_pixels: Cell<f64>,
}

#[derive(Clone, Copy)]
struct Pointer {
    id: i32,
    /// Its last horizontal position in the browser's viewport.
    x: f64,
}

/// The share of the diagram's window that one pixel of the wheel scrolls.
const THOUSANDTHS_PER_WHEEL_PIXEL: f64 = 2.0;

/// The pixels of a wheel or pinch movement per step.
const PIXELS_PER_STEP: f64 = 60.0;

/// The minimum length of a drag. Shorter movements are clicks of an unsteady hand.
const MIN_DRAG: f64 = 6.0;

/// Returns true if the press that ends with this click was a drag.
pub fn dragged(page: Page) -> bool {
    page.state::<DiagramGesture>().distance.get() > MIN_DRAG
}

/// Handles an event of a pointer or of the wheel.
pub fn handle_event(page: Page, event: &Event) {
    let Some(svg) = event.current_target().and_then(|target| target.dyn_into::<Element>().ok()) else { return };
    if event.type_() == "wheel" {
        return wheel(page, &svg, event.unchecked_ref());
    }

    let event: &PointerEvent = event.unchecked_ref();
    let pointer = Pointer { id: event.pointer_id(), x: f64::from(event.client_x()) };
    let DiagramGesture { pointers, distance, .. } = page.state();
    match event.type_().as_str() {
        "pointerdown" => {
            let mut pointers = pointers.borrow_mut();
            if pointers.is_empty() {
                distance.set(0.0);
            }
            pointers.retain(|other| other.id != pointer.id);
            pointers.push(pointer);
        }
        // The button was released outside the diagram, or was never down.
        "pointermove" if event.buttons() == 0 => pointers.borrow_mut().clear(),
        "pointermove" => move_pointer(page, &svg, pointer),
        // `pointerup` or `pointercancel`.
        _ => pointers.borrow_mut().retain(|other| other.id != pointer.id),
    }
}

/// Handles a movement: one pointer scrolls, and two pointers zoom.
fn move_pointer(page: Page, svg: &Element, moved: Pointer) {
    let DiagramGesture { pointers, distance, .. } = page.state();
    let before = pointers.borrow().clone();
    if let Some(pointer) = pointers.borrow_mut().iter_mut().find(|pointer| pointer.id == moved.id) {
        *pointer = moved;
    }
    let after = pointers.borrow().clone();

    match (&before[..], &after[..]) {
        ([from], [to]) => {
            distance.set(distance.get() + (to.x - from.x).abs());
            if dragged(page) {
                let width = window_rect(svg).width().max(1.0);
                let thousandths = (from.x - to.x) / width * 1_000.0;
                turn(page, thousandths as i64);
            }
        }
        ([old_a, old_b], [new_a, new_b]) => {
            // A pinch counts as a drag, so that its end is no click.
            distance.set(MIN_DRAG * 2.0);

            let middle = point_in(svg, ((new_a.x + new_b.x) / 2.0) as i32, 0).x;
            let narrowing = (old_a.x - old_b.x).abs() - (new_a.x - new_b.x).abs();
            zoom_by(page, narrowing, middle);
        }
        _ => {}
    }
}

fn wheel(page: Page, svg: &Element, event: &WheelEvent) {
    let delta = if event.delta_y() == 0.0 { event.delta_x() } else { event.delta_y() };
    if event.ctrl_key() || event.meta_key() {
        event.prevent_default();
        zoom_by(page, delta, point_in(svg, event.client_x(), event.client_y()).x);
    } else if event.shift_key() {
        event.prevent_default();
        turn(page, (delta * THOUSANDTHS_PER_WHEEL_PIXEL) as i64);
    }
}

/// Zooms by a distance in pixels around a position.
fn zoom_by(page: Page, pixels: f64, x: f64) {
    let DiagramGesture { unused_pixels, .. } = page.state();
    let total = unused_pixels.get() + pixels;
    let steps = (total / PIXELS_PER_STEP) as i64;
    unused_pixels.set(total - steps as f64 * PIXELS_PER_STEP);

    if steps != 0 {
        let anchor = page.read(|playback| current_frame(page, playback).time(x));
        zoom(page, steps, Some(anchor));
    }
}
