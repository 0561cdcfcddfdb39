//! Emphasizes the fact at the pointer or the keyboard focus.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, KeyboardEvent, MouseEvent, PointerEvent};

use crate::cluster_view::view::NEAR_MESSAGE;
use crate::cluster_view::{log_keys, wall_gesture};
use crate::dom::browser::{self, closest};
use crate::dom::events;
use crate::drawing::emphasis::{Fact, at};
use crate::drawing::geometry::Point;
use crate::drawing::links::{Link, link_at};
use crate::drawing::painter::{fact_of, point_in};
use crate::spacetime;
use crate::state::activity::Layout;
use crate::state::app_state::{Model, Page, Selection};

/// The greatest distance between a click and its link. The target is 24 px wide.
const NEAR_LINK: f64 = 12.0;

/// The browser events for emphasizing a fact, and for drawing a line across the picture.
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
pub fn listen(page: Page, all: &Element) {
    let hear = move |event: Event| {
        // The browser reports at once that a drawing has removed the element with the focus. The model is in use then.
        if page.try_update(|_| ()).is_some() {
            heard(page, &event);
        }
    };
    SIGNS.into_iter().for_each(|sign| events::listen(all, sign, Box::new(hear)));
}

fn heard(page: Page, event: &Event) {
    let Some(target) = browser::target(event) else { return };
    match event.type_().as_str() {
        "pointermove" => {
            let event: &PointerEvent = event.unchecked_ref();
            if wall_gesture::advance(page, event) {
                return;
            }
            // A finger emphasizes by tapping, because its movement scrolls the page.
            if event.pointer_type() == "mouse" || event.pointer_type() == "pen" {
                let fact = under(page, &target, event, NEAR_MESSAGE / 2.0);
                point_at_link(page, link_under(page, &target, event).filter(|_| fact.is_none()));
                page.point(fact);
            }
        }
        "pointerdown" => {
            if let Some(picture) = closest(&target, ".picture").filter(|_| closest(&target, ".server").is_none()) {
                wall_gesture::begin(page, &picture, event.unchecked_ref());
            }
        }
        "pointerup" | "pointercancel" => wall_gesture::end(page, event.unchecked_ref()),
        // A click has already emphasized its fact.
        "focusin" if !target.matches(":focus-visible").unwrap_or(true) => {}
        "focusin" => match closest(&target, ".matrix") {
            Some(_) => page.point(log_keys::entry_at(page, 0, 0)),
            None => page.point(carried(&target)),
        },
        "keydown" => {
            if closest(&target, ".matrix").is_some() {
                log_keys::walk(page, event.unchecked_ref());
            } else if closest(&target, ".client").is_some() {
                choose_by_key(page, &target, event.unchecked_ref());
            }
        }
        "click" => click(page, &target, event.unchecked_ref()),
        _ => {
            point_at_link(page, None);
            page.point(None);
        }
    }
}

/// Keeps the clicked fact emphasized. A click on an empty part of a picture ends the emphasis.
fn click(page: Page, target: &Element, event: &MouseEvent) {
    if wall_gesture::take_drawn(page) {
        return;
    }
    let found = under(page, target, event, NEAR_MESSAGE);
    if found.is_none() && closest(target, ".picture, .logs-picture, .space-time svg").is_none() {
        return;
    }
    if closest(target, ".matrix, .log-owner").is_some()
        && let Some(Fact::Server(id)) = found
    {
        if page.answer_by(&id.to_string()) {
            return;
        }
        page.select(Selection::Server(id));
    }
    if let Some(Fact::Entry(at)) = found
        && page.answer_by(&at.to_string())
    {
        return;
    }
    if let Some((a, b)) = link_under(page, target, event).filter(|_| found.is_none()) {
        page.select(Selection::Link(a, b));
    }
    // All clients share one listener.
    if let Some(Fact::Client(id)) = carried(target) {
        page.select(Selection::Client(id));
    }
    page.pin(found);
}

fn choose_by_key(page: Page, target: &Element, event: &KeyboardEvent) {
    if let Some(Fact::Client(id)) = carried(target)
        && matches!(event.key().as_str(), "Enter" | " ")
    {
        event.prevent_default();
        page.select(Selection::Client(id));
    }
}

/// Returns the fact under the pointer.
fn under(page: Page, target: &Element, event: &MouseEvent, reach: f64) -> Option<Fact> {
    let own = carried(target);
    let here = |svg: Element| point_in(&svg, event.client_x(), event.client_y());
    if let Some(picture) = closest(target, ".picture").filter(|_| closest(target, ".server").is_none()) {
        return page
            .with(|model| model.cluster_screen.picture.message_at(here(picture), reach))
            .map(Fact::Message)
            .or(own);
    }
    if let Some(diagram) = closest(target, "#st") {
        return own.or_else(|| page.with(|model| in_diagram(page, model, here(diagram))));
    }
    own
}

/// Returns the link under the pointer. Only the layout with all tools has a panel for it.
fn link_under(page: Page, target: &Element, event: &MouseEvent) -> Option<Link> {
    let picture = closest(target, ".picture").filter(|_| page.layout.get_untracked() == Layout::Tools)?;
    let at = point_in(&picture, event.client_x(), event.client_y());
    page.with(|model| link_at(&model.cluster_screen.picture.seating, at, NEAR_LINK))
}

/// Lets the picture draw a link, which is otherwise invisible while it is empty.
fn point_at_link(page: Page, link: Option<Link>) {
    if page.update(|model| std::mem::replace(&mut model.pointed_link, link)) != link {
        page.redraw_soon();
    }
}

fn in_diagram(page: Page, model: &Model, point: Point) -> Option<Fact> {
    let playback = &model.playback;
    let listed = &playback.history.listed[..playback.history.current(playback.record_count())];
    at(point, &spacetime::view::now_in(page, playback), playback.world(), playback.records(), listed)
}

fn carried(target: &Element) -> Option<Fact> {
    fact_of(&closest(target, "[data-fact]")?)
}
