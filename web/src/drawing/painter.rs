//! Drawing the parts that change with every frame. The painter writes them directly to the elements. With signals,
//! each of the sixty frames per second would notify every listener.

use std::collections::HashMap;

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{self, Element};
use raft_sim_scenario::text::Text;

use super::canvas::svg_element;
use super::emphasis::Fact;
use super::geometry::{Point, translate};
use crate::dom::browser;
use crate::dom::zoom::{window_rect, zoom_of};
use crate::text::language::{Say, is_read};

/// The elements by id, with the last value of each attribute.
#[derive(Default)]
pub struct Painter {
    elements: HashMap<String, CachedElement>,
}

struct CachedElement {
    /// The element; `None` if it does not exist.
    element: Option<Element>,
    written: Vec<(&'static str, String)>,
}

impl CachedElement {
    /// Returns the element if it exists and this value differs from the last written one, and records the value.
    fn record_change(&mut self, name: &'static str, value: &str) -> Option<&Element> {
        let element = self.element.as_ref()?;
        match self.written.iter_mut().find(|(attribute, _)| *attribute == name) {
            Some((_, before)) if before == value => return None,
            Some((_, before)) => value.clone_into(before),
            None => self.written.push((name, value.to_owned())),
        }
        Some(element)
    }
}

impl Painter {
    /// Removes all elements from the cache after the page has built new ones.
    pub fn forget(&mut self) {
        self.elements.clear();
    }

    /// Returns an element from the cache. It asks the document again if the element was missing or has been removed.
    fn find(&mut self, id: &str) -> &mut CachedElement {
        let element = self.elements.get(id).and_then(|cached| cached.element.as_ref());
        if element.is_none_or(|element| !element.is_connected()) {
            let fresh = CachedElement { element: browser::document().get_element_by_id(id), written: Vec::new() };
            self.elements.insert(id.to_owned(), fresh);
        }
        self.elements.get_mut(id).expect("it is there, or was just put there")
    }

    /// Draws a path above a picture.
    pub fn draw_above(&mut self, picture_selector: &str, id: &str, path: String) {
        overlay("path", picture_selector, id);
        self.write(id, "d", path);
    }

    /// Sets an attribute if its value differs from the last one. A value that people read is translated.
    pub fn write(&mut self, id: &str, name: &'static str, value: impl Into<Text>) {
        let value: Text = value.into();
        self.set(id, name, &if is_read(name) { value.said() } else { value.into() });
    }

    fn set(&mut self, id: &str, name: &'static str, value: &str) {
        let Some(element) = self.find(id).record_change(name, value) else { return };
        browser::set(element, name, value);
    }

    /// Writes the text of an element into its existing node. The browser would compute the style of a new node again.
    pub fn say(&mut self, id: &str, text: impl Say) {
        let text = text.said();
        let Some(element) = self.find(id).record_change("#text", &text) else { return };
        match element.first_child().and_then(|node| node.dyn_into::<web_sys::Text>().ok()) {
            Some(node) => node.set_data(&text),
            None => element.set_text_content(Some(&text)),
        }
    }

    /// Remembers the visible words of an element. Returns true if they have changed, or if the element is new.
    pub fn record_words(&mut self, id: &str, words: &str) -> bool {
        self.find(id).record_change("#words", words).is_some()
    }

    /// Moves an element by a transform. With new coordinates, the browser would compute the layout of a text again.
    pub fn place(&mut self, id: &str, at: Point) {
        self.write(id, "transform", translate(at));
    }
}

/// The position and the scale of an element in the window. Reading them forces a layout of the page, so a caller that
/// needs them often reads them once.
#[derive(Clone, Copy)]
pub struct Placement {
    left: f64,
    top: f64,
    pixels_per_unit: f64,
}

impl Placement {
    /// Returns the current position of the element.
    pub fn of(element: &Element) -> Placement {
        let rect = window_rect(element);

        // `Screen::update_svg` gives this attribute to a picture that has shrunk to fit.
        let units_per_1000_pixels: u32 =
            element.get_attribute("data-scale").and_then(|units| units.parse().ok()).unwrap_or(1_000);

        let pixels_per_unit = zoom_of(element) * 1e3 / f64::from(units_per_1000_pixels);
        Placement { left: rect.left, top: rect.top, pixels_per_unit }
    }

    /// Converts a point of the window to the units of the element.
    pub fn point(self, client_x: i32, client_y: i32) -> Point {
        let inside = |client: i32, edge: f64| (f64::from(client) - edge) / self.pixels_per_unit;
        Point { x: inside(client_x, self.left), y: inside(client_y, self.top) }
    }
}

/// Returns the position of the pointer in the units of an SVG that fills its box.
pub fn point_in(svg: &Element, client_x: i32, client_y: i32) -> Point {
    Placement::of(svg).point(client_x, client_y)
}

/// Returns the fact that an element shows.
pub fn fact_of(element: &Element) -> Option<Fact> {
    Fact::read(&element.get_attribute("data-fact")?)
}

/// Creates a path or a text above a picture if it does not exist yet.
pub fn overlay(tag: &'static str, picture_selector: &str, id: &str) {
    if browser::document().get_element_by_id(id).is_none()
        && let Some(picture) = browser::find(picture_selector)
    {
        let mark = svg_element(tag);
        for (name, value) in [("class", id), ("id", id), ("aria-hidden", "true"), ("pointer-events", "none")] {
            browser::set(&mark, name, value);
        }
        let _ = picture.append_child(&mark);
    }
}
