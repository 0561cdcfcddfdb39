//! The chunks and scenarios of a release. The loader in `www/loader` downloads them, shows the wait, and offers a retry.

use leptos::wasm_bindgen::JsValue;
use leptos::wasm_bindgen::closure::Closure;

use crate::dom::{browser, js};
use crate::host::loading::{Chunk, Purpose};

/// Returns true if the tables of a linked chunk may be used. A browser links a chunk only when it has arrived.
pub fn has_arrived(_: Chunk) -> bool {
    true
}

/// Loads a chunk, and then calls a function, unless the reader gives up.
pub fn load_chunk(chunk: Chunk, purpose: Purpose, then: Box<dyn FnOnce()>) {
    let method = match purpose {
        Purpose::OpenRun => "codeToOpen",
        Purpose::Other => "code",
    };
    call_loader(method, &[chunk.name().into(), callback(Box::new(|_| then()))]);
}

/// Loads a chunk for which nobody waits, so the user sees neither a wait nor a failure.
pub fn prefetch(chunk: Chunk) {
    call_loader("prefetch", &[chunk.name().into()]);
}

/// Loads a scenario of the library and its fix, and then calls a function, unless the reader gives up.
pub fn load_scenario(name: &str, then: impl FnOnce() + 'static) {
    call_loader("scenario", &[name.into(), callback(Box::new(|_| then()))]);
}

/// Returns the text of a scenario that was loaded as a file.
pub fn scenario_text(name: &str) -> Option<String> {
    call_loader("text", &[name.into()]).as_string()
}

/// Calls a function when no scenario is loading any more: with false if the reader has given up.
pub fn after_scenarios(then: impl FnOnce(bool) + 'static) {
    if cfg!(feature = "split") {
        call_loader("afterScenarios", &[callback(Box::new(then))]);
    } else {
        then(true);
    }
}

/// Calls a function when no download for [`Purpose::Other`] is left: with false if the reader has given up.
pub fn after_code(then: impl FnOnce(bool) + 'static) {
    call_loader("afterCode", &[callback(Box::new(then))]);
}

/// Reports that the URL with which the page has started does not open. A release then goes to the version of its host,
/// if that is another one.
pub fn report_refused_start() {
    call_loader("refusedStart", &[]);
}

fn call_loader(method: &str, arguments: &[JsValue]) -> JsValue {
    js::call(&js::get(&browser::window(), "raftLoader"), method, arguments)
}

fn callback(run: Box<dyn FnOnce(bool)>) -> JsValue {
    Closure::once_into_js(move |outcome: JsValue| run(outcome.is_truthy()))
}
