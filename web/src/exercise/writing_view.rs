//! The fields in which the reader writes texts for the teacher: the answer to a question, and the caption of a
//! moment. Each keystroke becomes part of the run, so its URL, its link and its record always contain the text.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_TEXT, clean_text};

use super::writing_text as texts;
use crate::dom::flow::Anew;
use crate::signal::{WithSome as _, react};
use crate::state::learning::quiz::Asked;
use crate::state::page::use_page;
use crate::state::playback::Edit;
use crate::text::language::t;

/// A text field with its button, which is active while the text differs from the submitted one.
#[component]
fn WritingField(
    /// Its name for screen readers.
    #[prop(into)]
    name: Text,
    #[prop(optional)] placeholder: Option<&'static str>,
    /// The text of its button.
    words: &'static str,
    saved: Memo<String>,
    /// Takes the text after each keystroke.
    save_typed: impl Fn(&str) + 'static,
    save: impl Fn(&str) + 'static,
) -> impl IntoView {
    let typed = RwSignal::new(String::new());
    // The text at the last click on the button, as the reader typed it.
    let submitted = RwSignal::new(String::new());

    // A saved text that did not come from this field, such as that of another branch, replaces the typed one.
    react(move || {
        let saved = saved.get();
        if typed.with_untracked(|typed| clean_text(typed, MAX_TEXT) != saved) {
            typed.set(saved.clone());
            submitted.set(saved);
        }
    });

    let too_long = Memo::new(move |_| typed.with(|typed| texts::too_long(typed)));
    let is_disabled = move || typed.get().trim() == submitted.get().trim() || too_long.with(Option::is_some);

    let input = move |event| {
        let text = event_target_value(&event);
        let cleaned = clean_text(&text, MAX_TEXT);
        typed.set(text);
        save_typed(&cleaned);
    };
    let press = move |_| {
        let text = typed.get_untracked();
        save(&text);
        submitted.set(text);
    };

    view! {
        <div class="writing">
            <textarea
                aria-label=t(name)
                placeholder=placeholder.map(t)
                rows="2"
                prop:value=move || typed.get()
                on:input=input
            />
            <button
                class=move || if is_disabled() { "primary spent" } else { "primary" }
                disabled=is_disabled
                on:click=press
            >
                {t(words)}
            </button>
            <small class="warm" role="status">
                {move || t(too_long.get().unwrap_or_default())}
            </small>
        </div>
    }
}

/// The field for the answer to the current question, if the reader writes it.
#[component]
pub fn WrittenAnswer(asked: Memo<Option<Asked>>) -> impl IntoView {
    let page = use_page();
    // An answer does not build the field again, because the reader can go on writing.
    let question =
        Memo::new(move |_| asked.with_some(|asked| asked.written().is_some().then(|| asked.quiz.question.clone())));

    let field = move || {
        question.get()?;
        let saved = Memo::new(move |_| asked.with_some(|asked| asked.written().unwrap_or_default().to_owned()));
        let save = move |text: &str| _ = page.apply(Edit::Answer { text: text.into(), is_final: true });
        let save_typed = move |text: &str| _ = page.apply(Edit::Answer { text: text.into(), is_final: false });
        Some(view! { <WritingField name=texts::YOUR_ANSWER words=texts::ANSWER saved save_typed save /> })
    };

    view! { <Anew view=field /> }
}

/// The field for the caption of the present moment. An empty text removes the caption.
#[component]
pub fn MomentCaption() -> impl IntoView {
    let page = use_page();
    let saved =
        Memo::new(move |_| page.watch(|playback| Some(playback.own_caption_here()?.1.to_owned())).unwrap_or_default());

    let save = move |text: &str| _ = page.apply(Edit::CaptionHere(text.into()));

    // Most tasks need no caption, so the field is folded unless the task names its button.
    let is_asked = page.scenario().about.iter().any(|line| line.contains(texts::KEEP));

    view! {
        <details class="moment" open=is_asked on:focusin=move |_| page.pause()>
            <summary>{t(texts::EXPLAIN)}</summary>
            <WritingField name="Caption" placeholder=texts::ASKS words=texts::KEEP saved save_typed=save save />
        </details>
    }
}
