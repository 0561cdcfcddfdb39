//! The fields that several features use. They translate the words that they get.

use leptos::prelude::*;
use leptos::web_sys::{Element, Event, File, HtmlInputElement, MouseEvent};
use raft_sim_scenario::text::Text;

use super::browser;
use super::events::on_number;
use crate::text::language::t;

/// A field with its name before it.
#[component]
pub fn Labelled(
    #[prop(into)] name: Text,
    #[prop(optional)] class: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    view! {
        <label class=class>
            <span>{t(name)}</span>
            {children()}
        </label>
    }
}

/// The button of a form. It acts on the click, which Enter in a field also causes, because an iframe without
/// `allow-forms` gets no `submit` event.
#[component]
pub fn SubmitButton(
    name: &'static str,
    #[prop(optional)] class: Option<&'static str>,
    submit: impl Fn() + 'static,
) -> impl IntoView {
    let click = move |event: MouseEvent| {
        event.prevent_default();
        submit();
    };

    view! {
        <button type="submit" class=class on:click=click>
            {t(name)}
        </button>
    }
}

/// One choice of a `select`.
#[component]
pub fn Choice(#[prop(into)] value: String, #[prop(into)] name: Text, is_chosen: bool) -> impl IntoView {
    view! {
        <option value=value selected=is_chosen>
            {t(name)}
        </option>
    }
}

/// Sets up a field for a line of code, which the browser must not correct: `<input use:for_code />`.
pub fn for_code(field: Element) {
    let attributes =
        [("type", "text"), ("dir", "ltr"), ("spellcheck", "false"), ("autocapitalize", "off"), ("autocomplete", "off")];
    for (name, value) in attributes {
        browser::set(&field, name, value);
    }
}

/// Returns the handler for `on:change` of a field that opens one file.
pub fn on_file(open: impl Fn(File) + 'static) -> impl FnMut(Event) + 'static {
    move |event| {
        let input: HtmlInputElement = event_target(&event);
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            open(file);
        }

        // The same file can be selected again.
        input.set_value("");
    }
}

/// A field for a number.
#[component]
pub fn NumberField(
    #[prop(into)] name: Text,
    most: u64,
    /// Returns the number that it shows.
    value: impl Fn() -> u64 + Send + 'static,
    /// Receives each whole number, and `most` for a greater one.
    set: impl Fn(u64) + 'static,
    #[prop(optional)] class: Option<&'static str>,
) -> impl IntoView {
    view! {
        <input
            type="number"
            class=class
            min="0"
            max=most.to_string()
            aria-label=t(name)
            prop:value=move || value().to_string()
            on:change=on_number(move |number| set(number.min(most)))
        />
    }
}

/// A closed part in which the reader can paste a text instead of a file.
#[component]
pub fn PasteField(
    id: &'static str,
    title: &'static str,
    /// The text of its button.
    button: &'static str,
    example: &'static str,
    take: impl Fn(String) + 'static,
    /// The text in the field, for a caller that keeps it.
    #[prop(optional)]
    pasted: RwSignal<String>,
) -> impl IntoView {
    let label_id = format!("{id}-label");
    // Emptying the field must not fold it away.
    let has_had_text = Memo::new(move |before| before == Some(&true) || pasted.with(|text| !text.is_empty()));
    let is_open = move || has_had_text.get();

    view! {
        <details open=is_open>
            <summary id=label_id.clone()>{t(title)}</summary>
            <div class="field">
                <textarea
                    id=id
                    rows="3"
                    spellcheck="false"
                    aria-labelledby=label_id.clone()
                    placeholder=t(example)
                    prop:value=move || pasted.get()
                    on:input=move |event| pasted.set(event_target_value(&event))
                />
                <div class="with">
                    <button
                        disabled=move || pasted.with(|text| text.trim().is_empty())
                        on:click=move |_| take(pasted.get_untracked())
                    >
                        {t(button)}
                    </button>
                </div>
            </div>
        </details>
    }
}
