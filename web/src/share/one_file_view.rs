//! The button that saves the page in one file, with the run inside it.

use js_sys::Array;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::{Blob, Url};
use raft_sim_explain::export::page_with_run;

use super::text as texts;
use crate::dom::{browser, scheduler, take_away};
use crate::text::language::t;

/// The page in one file. A release has it beside the page, and such a file answers this name with itself.
const PAGE: &str = "raft-playground.html";

/// The time in which a browser starts a download, in milliseconds.
const DOWNLOAD: u64 = 60_000;

/// The button that saves the run of a link as one HTML file, and the state of this work.
#[component]
pub fn OneFileField(link: String) -> impl IntoView {
    let said = RwSignal::new(texts::ONE_FILE_USE);
    let save = move |_| {
        if said.get_untracked() != texts::LOADS {
            said.set(texts::LOADS);
            let link = link.clone();
            leptos::task::spawn_local(async move {
                let outcome = save(&link).await.map_or_else(why_not, |()| texts::SAVED);
                // The dialog can be closed by now.
                said.try_set(outcome);
            });
        }
    };
    view! {
        <div class="field">
            <div class="with">
                <button aria-describedby="one-file-says" on:click=save>
                    {t(texts::ONE_FILE)}
                </button>
            </div>
            <small id="one-file-says" role="status">
                {move || t(said.get())}
            </small>
        </div>
    }
}

async fn save(link: &str) -> Option<()> {
    let file = page_with_run(&browser::fetch(PAGE).await?, link)?;
    let blob = Blob::new_with_str_sequence(&Array::of1(&JsValue::from(file))).ok()?;
    let address = Url::create_object_url_with_blob(&blob).ok()?;
    take_away::download("raft-run.html", &address);
    scheduler::later(DOWNLOAD, move || _ = Url::revoke_object_url(&address));
    Some(())
}

/// Returns the reason why the file did not come. Only a release has reference pages.
fn why_not() -> &'static str {
    if browser::root().has_attribute("data-docs") { texts::NO_ONE_FILE } else { texts::DRAFT }
}
