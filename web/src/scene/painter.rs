//! Drawing the parts that change with every frame. The painter writes them directly to the elements. With signals,
//! each of the sixty frames per second would notify every listener.

use std::collections::HashMap;

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Text};
use raft_core::ServerId;

use super::geometry::{Point, Ring, circle, draw, tenths, translate};
use crate::dom::browser;
use crate::dom::element::{in_attribute, svg};
use crate::scene::highlight::Fact;
use crate::scene::{FlightScene, Motion, Shape};
use crate::text::language::Say;

/// The elements by id, with the last value of each attribute.
#[derive(Default)]
pub struct Painter {
    known: HashMap<String, CachedElement>,
}

struct CachedElement {
    /// The element; `None` if it does not exist.
    element: Option<Element>,
    written: Vec<(&'static str, String)>,
}

impl CachedElement {
    /// Returns the element if it exists and this value differs from the last written one, and records the value.
    fn outdated(&mut self, name: &'static str, value: &str) -> Option<&Element> {
        let element = self.element.as_ref()?;
        match self.written.iter_mut().find(|(known, _)| *known == name) {
            Some((_, before)) if before == value => return None,
            Some((_, before)) => value.clone_into(before),
            None => self.written.push((name, value.to_owned())),
        }
        Some(element)
    }
}

/// A label that moves with a message.
pub struct Tag {
    /// The message.
    pub flight: u64,
    /// Its text.
    pub words: raft_sim_scenario::text::Text,
}

/// The maximum number of messages that the keyboard can reach.
pub const TARGETS: usize = 60;

/// The maximum number of visible labels.
pub const TAGS: usize = 3;

impl Painter {
    /// Removes all elements from the cache after the page has built new ones.
    pub fn forget(&mut self) {
        self.known.clear();
    }

    fn find(&mut self, id: &str) -> &mut CachedElement {
        let element = self.known.get(id).and_then(|known| known.element.as_ref());
        if element.is_none_or(|element| !element.is_connected()) {
            let known = CachedElement { element: browser::document().get_element_by_id(id), written: Vec::new() };
            self.known.insert(id.to_owned(), known);
        }
        self.known.get_mut(id).expect("it is there, or was just put there")
    }

    /// Draws a path above a picture.
    pub fn draw_above(&mut self, picture: &str, id: &str, d: String) {
        overlay("path", picture, id);
        self.write(id, "d", d);
    }

    /// Sets an attribute if its value differs from the last one.
    pub fn write(&mut self, id: &str, name: &'static str, value: impl Say) {
        self.set(id, name, &in_attribute(name, value));
    }

    fn set(&mut self, id: &str, name: &'static str, value: &str) {
        let Some(element) = self.find(id).outdated(name, value) else { return };
        browser::set(element, name, value);
    }

    /// Writes the text of an element into its existing node. The browser would compute the style of a new node again.
    pub fn say(&mut self, id: &str, text: impl Say) {
        let text = text.said();
        let Some(element) = self.find(id).outdated("#text", &text) else { return };
        match element.first_child().and_then(|node| node.dyn_into::<Text>().ok()) {
            Some(node) => node.set_data(&text),
            None => element.set_text_content(Some(&text)),
        }
    }

    /// Moves an element by a transform. With new coordinates, the browser would compute the layout of a text again.
    pub fn place(&mut self, id: &str, at: Point) {
        self.write(id, "transform", translate(at));
    }

    /// Draws the election timers.
    pub fn timers(&mut self, motion: &Motion, servers: &[ServerId]) {
        for (id, left) in servers.iter().zip(&motion.timers) {
            let (arc, left) = (format!("timer-{}", id.0), left.unwrap_or(0));
            // A dash without length would be drawn as a dot.
            self.write(&arc, "visibility", if left == 0 { "hidden" } else { "visible" }.to_owned());
            self.write(&arc, "stroke-dasharray", format!("{left} 2000"));
        }
    }

    /// Draws the messages.
    pub fn motion(&mut self, motion: &Motion, ring: &Ring, tags: &[Tag], still: bool) {
        let r = ring.message;
        // With many messages the trails would overlap.
        let trails = !motion.is_crowd();
        let drawn = motion.drawn();
        for shape in Shape::ALL {
            let (mut body, mut trail, stamp) = (String::new(), String::new(), shape.stamp(r));
            for flight in drawn.iter().filter(|flight| flight.shape == shape && !flight.lost) {
                stamp.press(&mut body, flight.at);
                let (tail, at) = (flight.tail, flight.at);
                if trails {
                    draw(&mut trail, &[("M", tail.x), (" ", tail.y), ("L", at.x), (" ", at.y)], "");
                }
            }
            self.write(&format!("body-{}", shape.class()), "d", body);
            self.write(&format!("trail-{}", shape.class()), "d", trail);
        }
        let held = signs(&drawn, |flight| flight.held && !flight.lost, |at, d| circle(d, at, r + 4.5));
        self.write("flights-held", "d", held);
        self.write("flights-lost", "d", signs(&drawn, |flight| flight.lost, |at, d| cross(at, r * 0.8, d)));
        let refuse = signs(&drawn, |flight| flight.refuses && !flight.lost, |at, d| cross(at, r * 0.42, d));
        self.write("flights-refuse", "d", refuse);
        // Messages have their own targets only while time is paused.
        for flight in motion.flights.iter().filter(|_| still).take(TARGETS) {
            let id = format!("flight-{}", flight.id);
            self.write(&id, "cx", tenths(flight.at.x));
            self.write(&id, "cy", tenths(flight.at.y));
        }
        self.tags(motion, ring, tags);
    }

    fn tags(&mut self, motion: &Motion, ring: &Ring, tags: &[Tag]) {
        for n in 0..TAGS {
            let id = format!("tag-{n}");
            let shown = tags.get(n).and_then(|tag| Some((tag, motion.flights.iter().find(|f| f.id == tag.flight)?)));
            let Some((tag, flight)) = shown else {
                self.write(&id, "visibility", "hidden".to_owned());
                continue;
            };
            let width = 12.0 + text_width(&tag.words);
            let at = ring.label(flight.at, width);
            self.write(&id, "visibility", "visible".to_owned());
            self.place(&id, at);
            self.write(&format!("tag-box-{n}"), "width", tenths(width));
            self.say(&format!("tag-text-{n}"), tag.words.clone());
        }
    }
}

/// Returns an upper bound for the width of a text in 11 px type. Measuring it would force a layout in each frame.
fn text_width(text: &str) -> f64 {
    let wide = |c| match c {
        'i' | 'l' | 't' | '.' | ' ' | ',' => 4.0,
        '@' | 'm' | 'w' | '⋯'.. => 11.0,
        _ => 6.9,
    };
    text.chars().map(wide).sum()
}

fn signs(drawn: &[&FlightScene], which: impl Fn(&FlightScene) -> bool, sign: impl Fn(Point, &mut String)) -> String {
    let mut d = String::new();
    drawn.iter().filter(|flight| which(flight)).for_each(|flight| sign(flight.at, &mut d));
    d
}

fn cross(at: Point, r: f64, d: &mut String) {
    let side = 2.0 * r;
    draw(
        d,
        &[("M", at.x - r), (" ", at.y - r), ("l", side), (" ", side), ("m0 ", -side), ("l", -side), (" ", side)],
        "",
    );
}

/// The position of an element in the window. Reading it forces a layout of the page, so a caller that needs it often
/// reads it once.
#[derive(Clone, Copy)]
pub struct Place {
    left: f64,
    top: f64,
    /// The scale of the page, which is larger in presentation mode.
    larger: f64,
}

impl Place {
    /// Returns the current position of the element.
    pub fn of(element: &Element) -> Place {
        let rect = element.get_bounding_client_rect();
        let larger = rect.width() / f64::from(element.client_width()).max(1.0);
        Place { left: rect.left(), top: rect.top(), larger: if larger > 1.05 { larger } else { 1.0 } }
    }

    /// Converts a point of the window to the units of the element.
    pub fn point(self, client_x: i32, client_y: i32) -> Point {
        let inside = |client: i32, edge: f64| (f64::from(client) - edge) / self.larger;
        Point { x: inside(client_x, self.left), y: inside(client_y, self.top) }
    }
}

/// Returns the position of the pointer in the units of an SVG that fills its box.
pub fn point_in(svg: &Element, client_x: i32, client_y: i32) -> Point {
    Place::of(svg).point(client_x, client_y)
}

/// Returns the fact that an element shows.
pub fn fact_of(element: &Element) -> Option<Fact> {
    Fact::read(&element.get_attribute("data-fact")?)
}

/// Creates a path or a text above a picture if it does not exist yet.
pub fn overlay(tag: &'static str, into: &str, id: &str) {
    if browser::document().get_element_by_id(id).is_none()
        && let Some(picture) = browser::find(into)
    {
        let mark = svg(tag).class(id).attr("id", id).attr("aria-hidden", "true").attr("pointer-events", "none");
        let _ = picture.append_child(mark.node());
    }
}
