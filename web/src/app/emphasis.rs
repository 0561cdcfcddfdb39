//! Emphasizes the fact under the pointer wherever it appears. A fact is a thing of the run, such as a server or an
//! entry.
//!
//! An element names its fact in `data-fact`, and gets `data-lit` while it is emphasized. Messages and arrows are too
//! many to have elements of their own, so they are found by their position and emphasized by a path above the picture.

use std::cell::OnceCell;

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::web_sys::{MutationObserver, MutationObserverInit};

use super::sandbox_chunk::SANDBOX;
use crate::dom::browser;
use crate::drawing::emphasis::{Emphasis, Fact};
use crate::drawing::painter::fact_of;
use crate::drawing::spacetime::Frame;
use crate::highlights;
use crate::inspector::clients_view;
use crate::spacetime::{self, causality};
use crate::state::page::{Model, Page};

/// Finds where the emphasized fact appears, if it is another fact than before or `recomputes` is set.
pub fn find(model: &mut Model, page: Page, recomputes: bool) {
    let fact = page.focus.get_untracked().shown();
    let playback = &model.playback;
    if recomputes || model.emphasis.fact != fact {
        let emphasis_of = |fact| Emphasis::of(fact, playback.world(), playback.all_records(), playback.records().len());
        model.emphasis = fact.map(emphasis_of).unwrap_or_default();
        observe_side_column(page);
    }
}

/// Emphasizes what [`find`] has found. Call it after the pictures are painted.
pub fn apply(model: &mut Model, page: Page, diagram: Option<&Frame>, recomputes: bool) {
    mark_elements(&model.emphasis);
    if let Some(sandbox) = SANDBOX.get() {
        (sandbox.emphasize)(model, page, diagram, recomputes);
    }
}

/// Emphasizes it in the space-time diagram, and marks the causes of a selected event.
pub(super) fn apply_to_diagram(model: &mut Model, page: Page, diagram: Option<&Frame>, recomputes: bool) {
    if let Some(frame) = diagram {
        spacetime::emphasis::paint(model, frame);
        let Model { playback, painter, emphasis, .. } = model;
        clients_view::light(painter, playback, frame, emphasis);
    }
    causality::paint(model, page, recomputes);
}

/// Marks each element with a fact as emphasized or not.
fn mark_elements(emphasis: &Emphasis) {
    browser::mark_app("data-about", Some(emphasis.fact.map_or("", Fact::kind)));
    for element in browser::all("[data-fact]") {
        let is_emphasized = fact_of(&element).is_some_and(|fact| emphasis.has(fact));
        if is_emphasized != element.has_attribute("data-lit") {
            browser::set_or_remove(&element, "data-lit", is_emphasized.then_some(""));
        }
    }
}

/// Lets an observer mark new lines of the event list before the browser paints them. While time runs, the page keeps
/// rebuilding these lines.
pub fn observe_side_column(page: Page) {
    #[derive(Default)]
    struct Observer(OnceCell<Option<MutationObserver>>);

    let Some(side) = browser::find(".side") else { return };
    let Some(observer) = page.state::<Observer>().0.get_or_init(|| marking_observer(page)) else { return };

    let options = MutationObserverInit::new();
    options.set_child_list(true);
    options.set_subtree(true);
    // The page reuses an element for another fact.
    options.set_attribute_filter(&js_sys::Array::of1(&"data-fact".into()));

    // Each opening of the panel makes a new column. Observing the same one again changes nothing.
    let _ = observer.observe_with_options(&side, &options);
}

fn marking_observer(page: Page) -> Option<MutationObserver> {
    let on_mutation = Closure::<dyn FnMut()>::new(move || {
        page.with(|model| mark_elements(&model.emphasis));
        highlights::view::shade(page);
        causality::shade(page);
    });
    MutationObserver::new(on_mutation.into_js_value().unchecked_ref()).ok()
}
