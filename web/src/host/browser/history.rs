//! The URL, the current entry of the history, and the title.

use js_sys::{Array, JSON};
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::{self, UrlSearchParams};

use crate::dom::{browser, js};
use crate::host::{Url, WriteMode, marked};

/// Returns the fragment of the URL with its `#`, or an empty text.
pub fn fragment() -> String {
    browser::window().location().hash().unwrap_or_default()
}

/// Returns a parameter of the query.
pub fn query(name: &str) -> Option<String> {
    let search = browser::window().location().search().ok()?;
    UrlSearchParams::new_with_str(&search).ok()?.get(name)
}

/// Returns the URL of this page with its query.
pub fn url_without_fragment() -> String {
    let href = browser::window().location().href().unwrap_or_default();
    href.split('#').next().unwrap_or_default().to_owned()
}

/// Returns the URL of this page without query and fragment.
pub fn here() -> String {
    url_without_fragment().split('?').next().unwrap_or_default().to_owned()
}

/// Returns the URL for links to this page. A single-file page can name its copy on the web, which friends can open.
pub fn published() -> String {
    marked("data-address").unwrap_or_else(here)
}

/// Returns the state of the current entry as JSON; `None` for a URL that was typed or clicked.
pub fn entry_state() -> Option<String> {
    let state = js::get(&history(), "state");
    if state.is_null_or_undefined() { None } else { JSON::stringify(&state).ok()?.as_string() }
}

/// Writes an entry, whose state is given as JSON. Returns false if the browser refuses.
pub fn write_entry(mode: WriteMode, url: &str, state: &str) -> bool {
    let arguments = Array::of3(&JSON::parse(state).unwrap_or_default(), &"".into(), &url.into());
    let method = js::function(&history(), if mode == WriteMode::Push { "pushState" } else { "replaceState" });
    method.is_some_and(|method| method.apply(&history(), &arguments).is_ok())
}

fn history() -> JsValue {
    js::get(&browser::window(), "history")
}

/// Sets the title of the tab.
pub fn set_title(title: &str) {
    browser::document().set_title(title);
}

/// Parses an absolute URL.
pub fn parse_url(text: &str) -> Option<Url> {
    let url = web_sys::Url::new(text).ok()?;
    Some(Url {
        scheme: url.protocol().trim_end_matches(':').into(),
        host: url.hostname(),
        base: url.origin() + &url.pathname(),
        has_login_or_query: !url.username().is_empty() || !url.password().is_empty() || !url.search().is_empty(),
    })
}
