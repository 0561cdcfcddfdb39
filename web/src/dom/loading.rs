//! Waiting for the parts of a release that load later, without blocking the page.
//!
//! The build splits the module into three parts: the first visit, the reader of a link, figure or lesson, and the tools.
//! The code that only some readers need has small files of its own: see [`LateCode`].
//! Any function can call any other one, but a call into a missing part stops the page until this part is there. So each
//! way to a tool goes through [`with_tools`] or [`WithCode`]. The loader (`www/loader`) shows the wait and a failure,
//! and it holds inputs back until the reader's part is there.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::wasm_bindgen::closure::Closure;

use super::flow::When;
use super::{browser, js};

/// The attribute of the element `html` that names the loaded parts.
const LOADED: &str = "data-loaded";

/// A file with code that loads on demand, as in `www/loader/module-files.mjs`.
#[derive(Clone, Copy)]
pub enum LateCode {
    /// Lessons, exercises and the course "Write Raft". It also comes with the text of each lesson.
    Course,
    /// Levels. It also comes with the text of each level.
    Game,
    /// The panel "Details", and the repairs of a text that the parser refuses.
    Details,
    /// Everything else. It brings the other files.
    Tools,
}

impl LateCode {
    fn name(self) -> JsValue {
        JsValue::from(match self {
            LateCode::Course => "course",
            LateCode::Game => "game",
            LateCode::Details => "details",
            LateCode::Tools => "tools",
        })
    }

    /// Returns true if this code can run without a wait.
    pub fn is_loaded(self) -> bool {
        has_tools() || ask("has", &[self.name()]).is_truthy()
    }

    /// Loads this code, and then calls a function that opens a run. The wait counts as one for a scenario.
    pub fn load_to_open(self, open: impl FnOnce() + 'static) {
        ask("codeToOpen", &[self.name(), callback(Box::new(|_| open()))]);
    }

    fn then(self, run: Box<dyn FnOnce()>) {
        if self.is_loaded() { run() } else { _ = ask("code", &[self.name(), callback(Box::new(|_| run()))]) }
    }
}

/// Returns true if the code for links and figures is loaded.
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

/// Calls a function when the tools are loaded: at once if they are, and never if the reader gives up.
pub fn with_tools(run: impl FnOnce() + 'static) {
    LateCode::Tools.then(Box::new(run));
}

/// Shows its children when their code is loaded.
#[component]
pub fn WithCode(of: LateCode, children: ChildrenFn) -> impl IntoView {
    let is_here = RwSignal::new(false);
    of.then(Box::new(move || _ = is_here.try_set(true)));
    view! { <When holds=move || is_here.get()>{children()}</When> }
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
