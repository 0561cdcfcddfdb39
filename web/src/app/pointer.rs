//! Highlights the fact at the pointer or the keyboard focus. This code runs only after the whole page has loaded.

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, KeyboardEvent, MouseEvent, PointerEvent};

use crate::dom::browser::{self, closest};
use crate::dom::element::El;
use crate::logs::keyboard;
use crate::ring::cut_gesture;
use crate::scene::geometry::Point;
use crate::scene::highlight::{Fact, at};
use crate::scene::links::link_at;
use crate::scene::painter::{fact_of, point_in};
use crate::spacetime;
use crate::state::app_state::{Chosen, Model, Page};

/// The greatest distance between a click and its link. The target is 24 px wide.
const NEAR_LINK: f64 = 12.0;

/// The browser events for highlighting, and for drawing a line across the ring.
const SIGNS: [&str; 9] = [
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
pub fn listen(page: Page, all: El) -> El {
    all.on_later(&SIGNS, move |event| heard(page, event))
}

fn heard(page: Page, event: &Event) {
    let Some(target) = browser::target(event) else { return };
    match event.type_().as_str() {
        "pointermove" => {
            let event: &PointerEvent = event.unchecked_ref();
            if cut_gesture::go_on(page, event) {
                return;
            }
            // A finger highlights by tapping, because its movement scrolls the page.
            if event.pointer_type() == "mouse" || event.pointer_type() == "pen" {
                page.point(under(page, &target, event.unchecked_ref(), 14.0));
            }
        }
        "pointerdown" => {
            if let Some(ring) = closest(&target, "svg.ring").filter(|_| carried(&target).is_none()) {
                cut_gesture::begin(page, &ring, event.unchecked_ref());
            }
        }
        "pointerup" | "pointercancel" => cut_gesture::end(page, event.unchecked_ref()),
        // A click has already highlighted its fact.
        "focusin" if !target.matches(":focus-visible").unwrap_or(true) => {}
        "focusin" => match closest(&target, ".matrix svg") {
            Some(_) => page.point(keyboard::entry_at(page, 0, 0)),
            None => page.point(carried(&target)),
        },
        "keydown" => {
            if closest(&target, ".matrix svg").is_some() {
                keyboard::walk(page, event.unchecked_ref());
            } else if closest(&target, ".client").is_some() {
                choose_by_key(page, &target, event.unchecked_ref());
            }
        }
        "click" => click(page, &target, event.unchecked_ref()),
        _ => page.point(None),
    }
}

/// Keeps the clicked fact highlighted. A click on an empty part of a picture ends the highlighting.
fn click(page: Page, target: &Element, event: &MouseEvent) {
    if cut_gesture::take_drawn() {
        return;
    }
    let found = under(page, target, event, 18.0);
    if found.is_none() && closest(target, ".ring-box, .matrix, .space-time svg").is_none() {
        return;
    }
    if closest(target, ".matrix").is_some()
        && let Some(Fact::Server(id)) = found
    {
        if page.answer_by(&id.to_string()) {
            return;
        }
        page.choose(Chosen::Server(id), false);
    }
    if let Some(Fact::Entry(at)) = found
        && page.answer_by(&at.to_string())
    {
        return;
    }
    if let Some(ring) = closest(target, "svg.ring").filter(|_| found.is_none())
        && let Some((a, b)) =
            link_at(&page.server_places(), point_in(&ring, event.client_x(), event.client_y()), NEAR_LINK)
    {
        page.choose(Chosen::Link(a, b), false);
    }
    // All clients share one listener.
    if let Some(Fact::Client(id)) = carried(target) {
        page.choose(Chosen::Client(id), false);
    }
    page.pin(found);
}

fn choose_by_key(page: Page, target: &Element, event: &KeyboardEvent) {
    if let Some(Fact::Client(id)) = carried(target)
        && matches!(event.key().as_str(), "Enter" | " ")
    {
        event.prevent_default();
        page.choose(Chosen::Client(id), false);
    }
}

/// Returns the fact under the pointer.
fn under(page: Page, target: &Element, event: &MouseEvent, reach: f64) -> Option<Fact> {
    let own = carried(target);
    let here = |svg: Element| point_in(&svg, event.client_x(), event.client_y());
    if let Some(ring) = closest(target, "svg.ring") {
        let near = page.with(|model| model.motion.nearest(here(ring), reach).map(|flight| Fact::Message(flight.id)));
        return near.or(own);
    }
    if let Some(diagram) = closest(target, "#st") {
        return own.or_else(|| page.with(|model| in_diagram(model, here(diagram))));
    }
    own
}

fn in_diagram(model: &Model, point: Point) -> Option<Fact> {
    let playback = &model.playback;
    let story = &playback.history.story[..playback.history.current(playback.place())];
    at(point, &spacetime::view::now_in(playback), playback.world(), playback.records(), story)
}

fn carried(target: &Element) -> Option<Fact> {
    fact_of(&closest(target, "[data-fact]")?)
}
