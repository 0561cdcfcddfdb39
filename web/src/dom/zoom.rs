//! Measures elements while a presentation, a slide or the theme for projectors scales the page.
//!
//! Pointer events are in pixels of the *window*. Styles, scroll positions and `client_width` are in pixels of the
//! *layout*. A client rectangle is in either, depending on the browser, so only this module reads one.
//! `www/styles/frame.css` explains the two factors.

use leptos::web_sys::Element;
use raft_sim_picture::geometry::Rect;

use super::browser;

/// Returns the pixels of the window in one pixel of the layout.
pub fn zoom_of(element: &Element) -> f64 {
    factor(element, "--larger")
}

/// Returns the bounds of an element in pixels of the layout.
pub fn layout_rect(element: &Element) -> Rect {
    rect_at_zoom(element, 1.0)
}

/// Returns the bounds of an element in pixels of the window.
pub fn window_rect(element: &Element) -> Rect {
    rect_at_zoom(element, zoom_of(element))
}

fn rect_at_zoom(element: &Element, zoom: f64) -> Rect {
    let rect = element.get_bounding_client_rect();
    let scale = zoom / factor(element, "--measured-zoom");
    Rect::new(rect.left() * scale, rect.top() * scale, rect.right() * scale, rect.bottom() * scale)
}

/// Returns the number in a CSS variable, or 1 if it is not set.
fn factor(element: &Element, variable: &str) -> f64 {
    // JavaScript converts an empty value to 0.
    let factor = browser::computed_style(element, variable).unchecked_into_f64();
    if factor > 0.0 { factor } else { 1.0 }
}
