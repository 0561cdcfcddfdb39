//! Handles the pointer and the keyboard focus in all pictures, with one set of listeners on the layout's root.
//!
//! A `Fact` is a thing of the run, such as a server, an entry or a message. Pointing at it emphasizes it everywhere,
//! and a click pins the emphasis. A drag across the cluster draws a wall, which partitions the network.
//!
//! The selectors: `.picture` is the cluster, `.matrix` the grid of the logs, and `#st` the space-time diagram.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, KeyboardEvent, MouseEvent, PointerEvent};

use super::sandbox_chunk::SANDBOX;
use crate::cluster_view::view::{NEAR_MESSAGE, message_under, refusal_under};
use crate::cluster_view::{log_keys, wall_gesture};
use crate::dom::browser::{self, closest};
use crate::dom::events;
use crate::drawing::emphasis::{Fact, at};
use crate::drawing::geometry::Point;
use crate::drawing::links::{Link, link_at};
use crate::drawing::painter::{fact_of, point_in};
use crate::spacetime;
use crate::state::page::{Model, Page};
use crate::state::place::activity::Layout;
use crate::state::selection::Selection;

/// The greatest distance between a click and its link. The target is 24 px wide.
const NEAR_LINK: f64 = 12.0;

/// The value of `MouseEvent::button` for the left button, a finger or a pen.
const PRIMARY_BUTTON: i16 = 0;

/// The browser events for emphasizing a fact, and for drawing a line across the picture.
const EVENT_TYPES: [&str; 9] = [
    "pointermove",
    "pointerleave",
    "focusin",
    "focusout",
    "click",
    "keydown",
    "pointerdown",
    "pointerup",
    "pointercancel",
];

/// Listens to the pointer and the focus.
pub fn listen(page: Page, root: &Element) {
    let listener = move |event: Event| {
        // If rendering removes the focused element, the browser fires `focusout` while the model is still borrowed.
        let is_model_free = page.try_update(|_| ()).is_some();
        if is_model_free {
            handle_event(page, &event);
        }
    };

    for event_type in EVENT_TYPES {
        events::listen(root, event_type, Box::new(listener));
    }
}

fn handle_event(page: Page, event: &Event) {
    let Some(target) = browser::target(event) else { return };
    if matches!(event.type_().as_str(), "pointerup" | "pointercancel" | "pointerleave" | "keydown") {
        release_message(page);
    }

    match event.type_().as_str() {
        "pointermove" => move_pointer(page, &target, event.unchecked_ref()),
        "pointerdown" => press(page, &target, event.unchecked_ref()),
        "pointerup" | "pointercancel" => wall_gesture::end(page, event.unchecked_ref()),
        // A click has already emphasized its fact.
        "focusin" if !target.matches(":focus-visible").unwrap_or(true) => {}
        // The grid of the logs takes the focus as a whole, so one of its entries gets the emphasis.
        "focusin" => match closest(&target, ".matrix") {
            Some(_) => page.point(log_keys::entry_at(page, 0, 0)),
            None => page.point(fact_of_element(&target)),
        },
        "keydown" => {
            if closest(&target, ".matrix").is_some() {
                log_keys::walk(page, event.unchecked_ref());
            } else if closest(&target, ".client").is_some() {
                select_client_by_key(page, &target, event.unchecked_ref());
            }
        }
        "click" => click(page, &target, event.unchecked_ref()),
        // The pointer or the focus has left.
        _ => {
            point_at_link(page, None);
            page.point(None);
        }
    }
}

/// Continues a wall, or else emphasizes what is under the pointer.
fn move_pointer(page: Page, target: &Element, event: &PointerEvent) {
    // The pointer often moves a little during a click on a flying message. That must not draw a wall.
    if stays_on_pressed_message(page, target, event) {
        return;
    }
    release_message(page);

    let is_drawing_wall = wall_gesture::advance(page, event);
    // A finger emphasizes by tapping, because its movement scrolls the page.
    if is_drawing_wall || !matches!(event.pointer_type().as_str(), "mouse" | "pen") {
        return;
    }

    let fact = fact_under(page, target, event, NEAR_MESSAGE / 2.0);
    let link = if fact.is_none() { link_under(page, target, event) } else { None };
    point_at_link(page, link);
    page.point(fact);

    if let Some(picture) = closest(target, ".picture") {
        let is_on_refusal = refusal_under(page, &picture, event).is_some();
        browser::set_or_remove(&picture, "data-on-refusal", is_on_refusal.then_some(""));
    }
}

/// Prepares for both gestures that a press can begin: a click on a message, and a wall.
fn press(page: Page, target: &Element, event: &PointerEvent) {
    if let Some(picture) = closest(target, ".picture")
        && event.button() == PRIMARY_BUTTON
    {
        let message = message_under(page, &picture, event);
        page.update(|model| model.pressed_message = message);
    }

    if let Some(picture) = picture_outside_servers(target) {
        wall_gesture::begin(page, &picture, event);
    }
}

fn stays_on_pressed_message(page: Page, target: &Element, event: &MouseEvent) -> bool {
    let Some(pressed) = page.with(|model| model.pressed_message) else { return false };
    closest(target, ".picture").is_some_and(|picture| message_under(page, &picture, event) == Some(pressed))
}

fn release_message(page: Page) {
    page.update(|model| model.pressed_message = None);
}

/// Keeps the clicked fact emphasized. A click on an empty part of a picture ends the emphasis.
fn click(page: Page, target: &Element, event: &MouseEvent) {
    // The browser also reports the end of a drag as a click.
    if wall_gesture::take_drawn(page) {
        return;
    }

    let fact = fact_under(page, target, event, NEAR_MESSAGE);
    if fact.is_none() && closest(target, ".picture, .logs-picture, .space-time svg").is_none() {
        return;
    }

    // An open question takes a clicked server or entry as its answer.
    match fact {
        Some(Fact::Server(id)) if closest(target, ".matrix, .log-owner").is_some() => {
            if page.answer_by(&id.to_string()) {
                return;
            }
            page.select(Selection::Server(id));
        }
        Some(Fact::Entry(entry)) => {
            // In the logs, `press_entry` tries the question itself, and then selects or pins the entry.
            if closest(target, ".matrix, .pending").is_some() {
                return page.press_entry(entry);
            }
            if page.answer_by(&entry.to_string()) {
                return;
            }
        }
        _ => {}
    }

    if fact.is_none()
        && let Some((a, b)) = link_under(page, target, event)
    {
        page.select(Selection::Link(a, b));
    }

    // All clients share one listener.
    if let Some(Fact::Client(id)) = fact_of_element(target) {
        page.select(Selection::Client(id));
    }

    page.pin(fact);
}

fn select_client_by_key(page: Page, target: &Element, event: &KeyboardEvent) {
    if let Some(Fact::Client(id)) = fact_of_element(target)
        && matches!(event.key().as_str(), "Enter" | " ")
    {
        event.prevent_default();
        page.activate(Selection::Client(id));
    }
}

/// Returns the cluster's picture if the target is in it, but not in one of its servers.
fn picture_outside_servers(target: &Element) -> Option<Element> {
    if closest(target, ".server").is_some() {
        return None;
    }
    closest(target, ".picture")
}

/// Returns the fact under the pointer. Messages have no elements, so one counts if it is within `reach`.
fn fact_under(page: Page, target: &Element, event: &MouseEvent, reach: f64) -> Option<Fact> {
    let of_element = fact_of_element(target);
    let pointer_in = |svg: Element| point_in(&svg, event.client_x(), event.client_y());

    if let Some(picture) = picture_outside_servers(target) {
        let message = page.with(|model| model.cluster_screen.picture.message_at(pointer_in(picture), reach));
        return message.map(Fact::Message).or(of_element);
    }
    if let Some(diagram) = closest(target, "#st") {
        return of_element
            .or_else(|| page.with(|model| (SANDBOX.get()?.fact_in_diagram)(page, model, pointer_in(diagram))));
    }
    of_element
}

/// Returns the link under the pointer. Only the layout with all tools has a panel for it.
fn link_under(page: Page, target: &Element, event: &MouseEvent) -> Option<Link> {
    if page.layout.get_untracked() != Layout::Tools {
        return None;
    }

    let picture = closest(target, ".picture")?;
    let at = point_in(&picture, event.client_x(), event.client_y());
    page.with(|model| link_at(&model.cluster_screen.picture.seating, model.playback.world().leader(), at, NEAR_LINK))
}

/// Lets the picture draw a link, which is otherwise invisible while it is empty.
fn point_at_link(page: Page, link: Option<Link>) {
    let previous = page.update(|model| std::mem::replace(&mut model.pointed_link, link));
    if previous != link {
        page.redraw_soon();
    }
}

/// Returns the fact at a point of the space-time diagram.
pub(super) fn fact_in_diagram(page: Page, model: &Model, point: Point) -> Option<Fact> {
    let playback = &model.playback;
    let listed = &playback.history.listed[..playback.history.current(playback.record_count())];
    at(point, &spacetime::view::current_frame(page, playback), playback.world(), playback.records(), listed)
}

fn fact_of_element(target: &Element) -> Option<Fact> {
    fact_of(&closest(target, "[data-fact]")?)
}
