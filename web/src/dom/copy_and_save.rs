//! Text that leaves the page: through the clipboard, or as a file.

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Clipboard, Event, File, HtmlInputElement, HtmlTextAreaElement, Url};
use raft_sim_scenario::text::Text;

use super::events::select_all;
use super::{browser, js};
use crate::host::scheduler;
use crate::text::language::t;

/// Saves a text as a file. A sandboxed frame may refuse this.
pub fn save_file(name: &str, text: &str) {
    download(name, &url_of("text/plain", text));
}

/// Returns a `data:` URL that contains a text.
pub fn url_of(media_type: &str, text: &str) -> String {
    format!("data:{media_type};charset=utf-8,{}", js_sys::encode_uri_component(text))
}

/// Returns the URL of a file with a text, which lasts as long as the current owner. Unlike a `data:` URL, it is short,
/// so a link to a long text costs the page nothing.
pub fn file_url(text: &str) -> String {
    let file = File::new_with_str_sequence(&js_sys::Array::of1(&text.into()), "");
    let url = file.and_then(|file| Url::create_object_url_with_blob(&file)).unwrap_or_default();

    let to_revoke = url.clone();
    on_cleanup(move || _ = Url::revoke_object_url(&to_revoke));
    url
}

/// Saves the content of a URL as a file.
pub fn download(name: &str, url: &str) {
    let link = NodeRef::<html::A>::new();
    view! { <a node_ref=link href=url.to_owned() download=name.to_owned() /> }.build();
    if let Some(link) = link.get_untracked() {
        link.click();
    }
}

/// The text of a button that has copied something.
pub const COPIED: &str = "Copied";

/// The time for which a button shows [`COPIED`].
const COPIED_MILLIS: u64 = 2_000;

/// Copies a text. If the browser refuses, selects it in its field, so that the reader can copy it. `feedback` gets the
/// message about either outcome.
pub fn copy(field_id: &str, text: String, feedback: RwSignal<&'static str>) {
    // The field can be gone when the browser answers.
    let report = move |message| _ = feedback.try_set(message);
    let field_id = field_id.to_owned();
    let select_instead = move || {
        select_field(&field_id);
        report("Selected: press Ctrl+C");
    };

    // Without a secure context, the browser has no clipboard, and its getter returns `undefined`.
    let clipboard = js::get(&browser::window().navigator(), "clipboard");
    let Some(clipboard) = clipboard.dyn_ref::<Clipboard>().cloned() else { return select_instead() };

    leptos::task::spawn_local(async move {
        match wasm_bindgen_futures::JsFuture::from(clipboard.write_text(&text)).await {
            Ok(_) => {
                report(COPIED);
                scheduler::later(COPIED_MILLIS, move || report(""));
            }
            Err(_) => select_instead(),
        }
    });
}

fn select_field(id: &str) {
    let Some(field) = browser::by_id(id) else { return };

    let _ = field.focus();
    if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
        input.select();
    } else if let Some(area) = field.dyn_ref::<HtmlTextAreaElement>() {
        area.select();
    }
}

/// The main button of a task, which copies the text of the field with this id.
#[component]
pub fn CopyButton(field: &'static str, words: &'static str) -> impl IntoView {
    let feedback = RwSignal::new("");
    let text = move || browser::by_id(field).and_then(|field| js::get(&field, "value").as_string()).unwrap_or_default();

    view! {
        <button class="primary" aria-live="polite" on:click=move |_| copy(field, text(), feedback)>
            {move || t(if feedback.get().is_empty() { words } else { feedback.get() })}
        </button>
    }
}

/// A field with a text to copy. Its children appear between its name and the text.
#[component]
pub fn CopyField(
    #[prop(into)] id: String,
    #[prop(into)] name: Text,
    text: impl Fn() -> String + Send + Sync + 'static,
    /// Without rows, it has one line and takes the focus.
    #[prop(optional)]
    rows: usize,
    /// The part that a field with rows shows instead of a long text.
    #[prop(optional_no_strip)]
    beginning: Option<String>,
    #[prop(optional)] children: Option<Children>,
    /// The last part, below the text.
    #[prop(optional, into)]
    notes: ViewFn,
) -> impl IntoView {
    let text = Memo::new(move |_| text());
    let feedback = RwSignal::new("");

    let field_id = id.clone();
    let copy_text = move |_| copy(&field_id, text.get_untracked(), feedback);

    // Whoever selects all and copies it means the whole text, too.
    let is_cut = beginning.is_some();
    let copy_selection = move |event: &Event| {
        let field = event_target::<HtmlTextAreaElement>(event);
        let selected = js::number(&field, "selectionEnd") - js::number(&field, "selectionStart");
        if is_cut && selected == js::number(&field, "textLength") {
            js::call(&js::get(event, "clipboardData"), "setData", &["text/plain".into(), text.get_untracked().into()]);
            event.prevent_default();
        }
    };

    let label_id = format!("{id}-label");
    let value = move || beginning.clone().unwrap_or_else(|| text.get());
    let field = if rows == 0 {
        view! {
            <input
                type="text"
                id=id
                autofocus
                readonly
                aria-labelledby=label_id.clone()
                value=value
                on:focus=select_all
            />
        }
        .into_any()
    } else {
        view! {
            <textarea
                id=id
                rows=rows.to_string()
                spellcheck="false"
                readonly
                aria-labelledby=label_id.clone()
                prop:value=value
                on:copy=move |event| copy_selection(&event)
            />
        }
        .into_any()
    };

    view! {
        <div class="field">
            <h3 id=label_id>{t(name)}</h3>
            {children.map(|children| children())}
            <div class="with">
                {field}
                <button on:click=copy_text>{move || t(if feedback.get() == COPIED { COPIED } else { "Copy" })}</button>
            </div>
            <small role="status">{move || t(feedback.get())}</small>
            {notes.run()}
        </div>
    }
}
