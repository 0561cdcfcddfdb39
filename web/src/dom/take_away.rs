//! Text that leaves the page: through the clipboard, or as a file.

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Clipboard, FocusEvent, HtmlInputElement, HtmlTextAreaElement};

use super::{browser, js, scheduler};
use crate::text::language::t;

/// Saves a text as a file. A sandboxed frame may refuse this.
pub fn save_file(name: &str, text: &str) {
    download(name, &url_of("text/plain", text));
}

/// Returns an address that contains a text of this media type.
pub fn url_of(kind: &str, text: &str) -> String {
    format!("data:{kind};charset=utf-8,{}", js_sys::encode_uri_component(text))
}

/// Saves the content of an address as a file.
pub fn download(name: &str, address: &str) {
    let link = NodeRef::<html::A>::new();
    view! { <a node_ref=link href=address.to_owned() download=name.to_owned() /> }.build();
    link.get_untracked().iter().for_each(|link| link.click());
}

/// The text of a button that has copied something.
pub const COPIED: &str = "Copied";

/// Copies a text. If the browser refuses, selects the text, so that the reader can copy it.
pub fn copy(id: &'static str, text: String, said: RwSignal<&'static str>) {
    // The field can be gone when the browser answers.
    let say = move |words| _ = said.try_set(words);
    let select = move || {
        if let Some(field) = browser::by_id(id) {
            let _ = field.focus();
            if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
                input.select();
            } else if let Some(area) = field.dyn_ref::<HtmlTextAreaElement>() {
                area.select();
            }
        }
        say("Selected: press Ctrl+C");
    };
    // Without a secure context, the browser has no clipboard, and its getter returns `undefined`.
    let clipboard = js::get(&browser::window().navigator(), "clipboard");
    let Some(clipboard) = clipboard.dyn_ref::<Clipboard>().cloned() else { return select() };
    leptos::task::spawn_local(async move {
        match wasm_bindgen_futures::JsFuture::from(clipboard.write_text(&text)).await {
            Ok(_) => {
                say(COPIED);
                scheduler::later(2_000, move || say(""));
            }
            Err(_) => select(),
        }
    });
}

/// The main button of a task, which copies the text of the field with this id.
#[component]
pub fn CopyButton(field: &'static str, words: &'static str) -> impl IntoView {
    let said = RwSignal::new("");
    let text = move || browser::by_id(field).and_then(|field| js::get(&field, "value").as_string()).unwrap_or_default();
    view! {
        <button class="primary" aria-live="polite" on:click=move |_| copy(field, text(), said)>
            {move || t(if said.get().is_empty() { words } else { said.get() })}
        </button>
    }
}

/// A field with a text to copy. Its children stand between its name and the text.
#[component]
pub fn CopyField(
    id: &'static str,
    name: &'static str,
    text: impl Fn() -> String + Send + Sync + 'static,
    /// Without rows, it has one line and takes the focus.
    #[prop(optional)]
    rows: usize,
    #[prop(optional)] children: Option<Children>,
    /// The last part, below the text.
    #[prop(optional, into)]
    notes: ViewFn,
) -> impl IntoView {
    let text = Memo::new(move |_| text());
    let (said, label) = (RwSignal::new(""), format!("{id}-label"));
    let value = move || text.get();
    let select_all = |event: FocusEvent| event_target::<HtmlInputElement>(&event).select();
    let field = match rows {
        0 => view! { <input type="text" id=id autofocus readonly aria-labelledby=label.clone() value=value on:focus=select_all /> }.into_any(),
        _ => view! {
            <textarea
                id=id
                rows=rows.to_string()
                spellcheck="false"
                readonly
                aria-labelledby=label.clone()
                prop:value=value
            />
        }.into_any(),
    };
    view! {
        <div class="field">
            <h3 id=label>{t(name)}</h3>
            {children.map(|children| children())}
            <div class="with">
                {field}
                <button on:click=move |_| copy(
                    id,
                    text.get_untracked(),
                    said,
                )>{move || t(if said.get() == COPIED { COPIED } else { "Copy" })}</button>
            </div>
            <small role="status">{move || t(said.get())}</small>
            {notes.run()}
        </div>
    }
}
