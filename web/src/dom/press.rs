//! Keeps the click that ends the edit of a text field.
//!
//! A field reports its text when it loses the focus, which is between the press and the release of a click elsewhere.
//! If the page then rebuilds or moves the pressed control, the browser drops the click. This module makes it instead.

use std::cell::RefCell;

use leptos::web_sys::{Element, Event};

use super::events::on_window;
use super::{browser, js};

const CONTROLS: &str = "button, a[href], label, summary";

/// The distance in pixels from which the user has moved away from a control on purpose.
const MAX_SLIP: f64 = 10.0;

/// A press on a control while a field has the focus.
struct Press {
    control: Element,
    /// The control's position among those with its words, by which a rebuilt one is found.
    rank: usize,
    point: (f64, f64),
    has_ended_edit: bool,
}

thread_local! {
    static PRESS: RefCell<Option<Press>> = const { RefCell::new(None) };
}

/// Starts to keep such clicks.
pub fn keep_clicks() {
    on_window("mousedown", |event| PRESS.set(Press::of(&event)));
    on_window("change", |_| {
        PRESS.with_borrow_mut(|press| press.iter_mut().for_each(|press| press.has_ended_edit = true));
    });
    on_window("mouseup", |event| {
        if let Some(control) = PRESS.take().and_then(|press| press.missed_control(&event)) {
            js::call(&control, "click", &[]);
        }
    });
}

impl Press {
    fn of(event: &Event) -> Option<Press> {
        let is_main_button = js::number(event, "button") == 0.0;
        if !is_main_button || browser::find("input:focus, textarea:focus").is_none() {
            return None;
        }

        let control = control_at(event)?;
        let rank = namesakes(&control).iter().position(|other| *other == control)?;
        Some(Press { control, rank, point: point_of(event), has_ended_edit: false })
    }

    /// Returns the control that the user has meant, if the browser will not click it at this release.
    fn missed_control(self, release: &Event) -> Option<Element> {
        let (x, y) = point_of(release);
        let has_moved_away = (x - self.point.0).abs().max((y - self.point.1).abs()) > MAX_SLIP;
        let is_still_under_pointer = control_at(release).as_ref() == Some(&self.control);
        if !self.has_ended_edit || has_moved_away || is_still_under_pointer {
            return None;
        }

        if self.control.is_connected() { Some(self.control) } else { namesakes(&self.control).get(self.rank).cloned() }
    }
}

fn control_at(event: &Event) -> Option<Element> {
    browser::closest(&browser::target(event)?, CONTROLS)
}

fn point_of(event: &Event) -> (f64, f64) {
    (js::number(event, "clientX"), js::number(event, "clientY"))
}

/// Returns the controls of the page that have the same words and the same name for screen readers.
fn namesakes(control: &Element) -> Vec<Element> {
    let name_of = |element: &Element| (element.text_content(), element.get_attribute("aria-label"));
    let mut controls = browser::all(CONTROLS);
    controls.retain(|other| name_of(other) == name_of(control));
    controls
}
