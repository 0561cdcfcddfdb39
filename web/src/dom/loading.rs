//! Waiting for the parts of a release that load later, without blocking the page.
//!
//! The build splits the module into three parts: the first visit, the reader of a link, figure or lesson, and the tools.
//! A level has the code of the game and some of the reader's, and its ways out wait for the rest.
//! Any function can call any other one, but a call into a missing part stops the page until this part is there. So each
//! way to a tool goes through [`with_tools`] or [`WithTools`]. The loader (`www/loader`) shows the wait and a failure,
//! and it holds inputs back until the reader's part is there.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::wasm_bindgen::closure::Closure;

use super::flow::When;
use super::{browser, js};

/// The attribute of the element `html` that names the loaded parts.
const LOADED: &str = "data-loaded";

/// The name by which the loader brings only the code of the game.
pub const GAME: &str = "level";

/// Returns true if the code for links, figures and lessons is loaded, or all of it that the open level needs.
pub fn has_reader() -> bool {
    browser::root().has_attribute(LOADED)
}

/// Returns a signal for [`has_reader`], for things that appear when they can, without a visible wait.
pub fn reader_arrival() -> RwSignal<bool> {
    let is_here = RwSignal::new(has_reader());
    ask("afterReader", &[callback(Box::new(move |_| _ = is_here.try_set(true)))]);
    is_here
}

/// Returns true if all code is loaded, with the texts of all scenarios.
pub fn has_tools() -> bool {
    browser::root().get_attribute(LOADED).as_deref() == Some("all")
}

/// Returns true if the code of the game is loaded. It comes with each level, and as the scenario [`GAME`].
pub fn has_game() -> bool {
    has_tools() || scenario_text(GAME).is_some()
}

/// Calls a function when the tools are loaded: at once if they are, and never if the reader gives up.
pub fn with_tools(run: impl FnOnce() + 'static) {
    fn erased(run: Box<dyn FnOnce()>) {
        if has_tools() { run() } else { _ = ask("tools", &[callback(Box::new(|_| run()))]) }
    }
    erased(Box::new(run));
}

/// Shows its children when the tools are loaded.
#[component]
pub fn WithTools(children: ChildrenFn) -> impl IntoView {
    let are_here = RwSignal::new(false);
    with_tools(move || _ = are_here.try_set(true));
    view! { <When holds=move || are_here.get()>{children()}</When> }
}

/// Loads a scenario of the library and its fix, and then calls a function, unless the reader gives up.
pub fn load_scenario(name: &str, then: impl FnOnce() + 'static) {
    ask("scenario", &[name.into(), callback(Box::new(|_| then()))]);
}

/// Returns the text of a scenario that was loaded as a file.
pub fn scenario_text(name: &str) -> Option<String> {
    ask("text", &[name.into()]).as_string()
}

/// Calls a function when no scenario is loading any more: with false if the reader has given up.
pub fn after_scenarios(then: impl FnOnce(bool) + 'static) {
    if has_tools() { then(true) } else { _ = ask("afterScenarios", &[callback(Box::new(then))]) }
}

fn ask(method: &str, with: &[JsValue]) -> JsValue {
    js::call(&js::get(&browser::window(), "raftLoader"), method, with)
}

fn callback(run: Box<dyn FnOnce(bool)>) -> JsValue {
    Closure::once_into_js(move |outcome: JsValue| run(outcome.is_truthy()))
}
