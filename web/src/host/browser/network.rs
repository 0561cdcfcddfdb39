//! The files that a link names, and the two places in which the user's program runs: a worker, and `raftlab play`.

use js_sys::{Array, Function, Promise};
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::Response;
use raft_core::Time;
use wasm_bindgen_futures::JsFuture;

pub use super::linked_file::fetch as fetch_linked_file;
use crate::dom::{browser, js, lazy_script};
use crate::host::ProgramReply;

/// Lets a program play a scenario in its worker. If the script of the worker does not load, it calls `on_missing`
/// with its name, and never returns.
pub async fn run_program(
    code: &str,
    scenario: &str,
    until: Time,
    on_missing: impl Fn(&str) + Copy + 'static,
) -> ProgramReply {
    let request = js::object(&[("code", code.into()), ("text", scenario.into()), ("until", (until.0 as f64).into())]);
    let mut send = |resolve: Function, _reject| {
        let arguments = Array::of3(&"run".into(), &request, &resolve);
        lazy_script::with_program(move |script| match script {
            Some(script) => _ = script.apply(&JsValue::NULL, &arguments),
            None => on_missing(lazy_script::PROGRAM),
        });
    };
    let Ok(message) = JsFuture::from(Promise::new(&mut send)).await else { return ProgramReply::Nothing };

    let field = |name| js::get(&message, name).as_string();
    match (field("file"), field("recording").or_else(|| field("what"))) {
        (Some(file), _) => ProgramReply::MissingFile(file),
        (None, Some(text)) => ProgramReply::Text(text),
        (None, None) => ProgramReply::Nothing,
    }
}

/// Returns the key that authorizes requests to `raftlab play`, if this command serves the page.
pub fn served_key() -> Option<String> {
    browser::find("script[data-play]")?.get_attribute("data-play")
}

/// Returns the link to the scenario on the command line of `raftlab play`.
pub fn served_link() -> Option<String> {
    browser::find("script[data-play]")?.get_attribute("data-scenario")
}

/// Sends a request to `raftlab play`: a POST if it has a body. Returns `None` if no answer comes.
pub async fn request_raftlab(url: &str, body: Option<&str>) -> Option<String> {
    let headers = js::object(&[("x-raftlab", served_key()?.into())]);
    let method = if body.is_some() { "POST" } else { "GET" };
    let init = js::object(&[("method", method.into()), ("headers", headers), ("body", body.into())]);

    let response = JsFuture::from(browser::window().fetch_with_str_and_init(url, init.unchecked_ref())).await.ok()?;
    browser::text_of(&response.dyn_into::<Response>().ok()?).await
}
