//! The fields in which the reader writes texts for the teacher: the answer to a question, and the explanation of a
//! marked moment. The texts become part of the run, and its link contains them.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MAX_TEXT, clean_text};

use super::writing_text as words;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::dom::signal::{WithSome as _, react};
use crate::state::app_state::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::quiz::Asked;
use crate::text::language::t;

/// The id of the field for an explanation.
const EXPLANATION: &str = "explanation";

/// A text field with its button, which is active while the text differs from the saved one.
#[component]
fn WritingField(
    /// Its name for screen readers.
    #[prop(into)]
    name: Text,
    #[prop(optional)] id: Option<&'static str>,
    #[prop(optional)] placeholder: Option<&'static str>,
    /// The text of its button.
    words: &'static str,
    saved: Memo<String>,
    save: impl Fn(&str) + 'static,
) -> impl IntoView {
    let (typed, kept) = (RwSignal::new(String::new()), RwSignal::new(String::new()));
    // Another branch can have another text at the same place.
    react(move || {
        let saved = saved.get();
        if kept.with_untracked(|kept| clean_text(kept, MAX_TEXT) != saved) {
            typed.set(saved.clone());
            kept.set(saved);
        }
    });
    let too_long = Memo::new(move |_| typed.with(|typed| words::too_long(typed)));
    let is_saved = move || typed.with(|typed| kept.with(|kept| typed.trim() == kept.trim()));
    let is_spent = move || is_saved() || too_long.with(Option::is_some);
    let press = move |_| {
        let text = typed.get_untracked();
        save(&text);
        kept.set(text);
    };
    view! {
        <div class="writing">
            <textarea
                id=id
                aria-label=t(name)
                placeholder=placeholder.map(t)
                rows="2"
                prop:value=move || typed.get()
                on:input=move |event| typed.set(event_target_value(&event))
            />
            <button class=move || if is_spent() { "primary spent" } else { "primary" } disabled=is_spent on:click=press>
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
    let question = Memo::new(move |_| {
        let is_written = |asked: &Asked| asked.written().map(|_| asked.quiz.question.clone());
        asked.with_some(is_written)
    });
    let field = move || {
        question.get()?;
        let saved = Memo::new(move |_| asked.with_some(|asked| asked.written().unwrap_or_default().to_owned()));
        let save = move |text: &str| page.change(|playback| playback.write_answer(text));
        Some(view! { <WritingField name=words::YOUR_ANSWER words=words::ANSWER saved save /> })
    };
    view! { <Anew view=field /> }
}

/// The button that marks the present moment, or the explanation of the mark.
#[component]
pub fn MomentMark() -> impl IntoView {
    let page = use_page();
    let marked = Memo::new(move |_| page.watch(|playback| Some((playback.marked()?.name, playback.now()))));
    let content = move || match marked.get() {
        Some((mark, _)) => view! { <MarkExplanation mark /> }.into_any(),
        None => view! { <button on:click=move |_| mark(page)>{t(words::MARK)}</button> }.into_any(),
    };
    view! {
        <div class="moment">
            <Anew view=content />
        </div>
    }
}

fn mark(page: Page) {
    let is_new = |name: &String| {
        let is_mark = |action: &Action| matches!(action, Action::Mark(known) if known == name);
        !page.read(|playback| playback.scenario().steps.iter().flat_map(|step| &step.actions).any(is_mark))
    };
    let name = (1..).map(|number| t(words::moment(number))).find(is_new).unwrap_or_default();
    match page.change(|playback| playback.mark(&name)) {
        Ok(()) => browser::focus_soon(EXPLANATION),
        Err(why) => page.refuse(why),
    }
}

/// The name of a mark, the button that removes it, and the field that explains it.
#[component]
fn MarkExplanation(mark: String) -> impl IntoView {
    let (page, name) = (use_page(), words::explanation(&mark));
    let saved = Memo::new(move |_| page.watch(Playback::marked).map(|marked| marked.explanation).unwrap_or_default());
    let save = move |text: &str| page.change(|playback| playback.explain(text));
    let remove = move |_| page.change(|playback| playback.unmark());
    view! {
        <div>
            <div class="marked">
                <b>{mark}</b>
                <button on:click=remove>{t(words::UNMARK)}</button>
            </div>
            <WritingField id=EXPLANATION name placeholder=words::ASKS words=words::EXPLAIN saved save />
        </div>
    }
}
