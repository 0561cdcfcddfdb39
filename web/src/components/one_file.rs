//! The button that saves the single-file page, with a link inside it that the file opens.

use js_sys::Array;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::{Blob, Url};
use raft_sim_explain::export::page_with_run;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::dom::flow::When;
use crate::dom::{browser, copy_and_save};
use crate::host::{self, scheduler};
use crate::text::file_name::file_name;
use crate::text::language::{authored, t, verbatim};

/// The relative URL of the single-file page. Within that page, a request for this URL returns a copy of the page.
const PAGE: &str = "raft-playground.html";

const NOT_FOUND: u16 = 404;

/// The time for which the URL of the file stays valid, so that the browser can start the download.
const DOWNLOAD_START_MILLIS: u64 = 60_000;

/// The content of a saved file.
#[derive(Clone)]
pub struct OneFile {
    /// The title after which the file is named.
    pub title: String,
    /// The link that the file opens. Only its fragment counts, and without one the file opens the home page.
    pub link: String,
}

#[derive(Clone, PartialEq)]
enum Saving {
    Idle,
    Loading,
    Saved(String),
    NotLoaded,
    /// Under a plain `trunk serve`, the single-file page exists only after a further command.
    NotPacked,
}

/// The button, and the state of its work.
#[component]
pub fn OneFileButton(file: Callback<(), OneFile>) -> impl IntoView {
    let saving = RwSignal::new(Saving::Idle);

    let start = move |_| {
        if saving.get_untracked() == Saving::Loading {
            return;
        }

        saving.set(Saving::Loading);
        let file = file.run(());
        leptos::task::spawn_local(async move {
            let outcome = save(file).await.unwrap_or(Saving::NotLoaded);
            // The dialog can be closed by now.
            saving.try_set(outcome);
        });
    };

    let status = move || match saving.get() {
        Saving::Idle => Text::default(),
        Saving::Loading => text!("Loading …"),
        Saving::Saved(name) if host::is_top() => {
            text!("Your browser saves {file}. It opens without a server.", file = Text::verbatim(name))
        }
        // An iframe does not learn whether it may download files.
        Saving::Saved(name) => {
            text!("If your browser does not save {file}, open this page in its own tab.", file = Text::verbatim(name))
        }
        Saving::NotLoaded => text!("The file raft-playground.html did not load. Check the connection and try again."),
        Saving::NotPacked => text!("Run this command in a second terminal, then click again:"),
    };
    let needs_command = move || saving.get() == Saving::NotPacked;

    view! {
        <button on:click=start>{t("Save as one HTML file")}</button>
        <small class="one-file-status" role="status" data-idle=move || saving.get() == Saving::Idle>
            <span>{move || t(status())}</span>
            <When holds=needs_command>
                " " <code translate="no">{verbatim("cargo xtask single-file --served")}</code>
            </When>
        </small>
    }
}

/// Starts the download. Returns `None` if the single-file page does not arrive whole.
async fn save(file: OneFile) -> Option<Saving> {
    let response = browser::request(PAGE).await?;
    // `data-docs` is the URL of the reference pages, which only a release has.
    let is_release = browser::root().has_attribute("data-docs");
    if response.status() == NOT_FOUND && !is_release {
        return Some(Saving::NotPacked);
    }

    let html = page_with_run(&browser::text_of(&response).await?, &file.link)?;
    let blob = Blob::new_with_str_sequence(&Array::of1(&JsValue::from(html))).ok()?;
    let url = Url::create_object_url_with_blob(&blob).ok()?;

    let name = file_name(&authored(file.title), ".html");
    copy_and_save::download(&name, &url);
    scheduler::later(DOWNLOAD_START_MILLIS, move || _ = Url::revoke_object_url(&url));
    Some(Saving::Saved(name))
}
