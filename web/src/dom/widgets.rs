//! Small components that several features use: buttons, links and texts. They translate the words that they get.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_sim_scenario::text::Text;

use super::browser;
use super::icons::CloseIcon;
use crate::text::common;
use crate::text::language::t;

/// A text that has code between backticks.
#[component]
pub fn Prose(#[prop(into)] words: Text) -> impl IntoView {
    let part = |(index, part): (usize, &str)| {
        let is_code = index % 2 == 1;
        let part = part.to_owned();
        if is_code { view! { <code>{part}</code> }.into_any() } else { part.into_any() }
    };

    t(words).split('`').enumerate().map(part).collect_view()
}

/// The message that a file of the page did not load, with the button that tries again.
#[component]
pub fn NotLoaded(#[prop(into)] file: String, mut again: impl FnMut() + 'static) -> impl IntoView {
    let is_final = browser::is_one_file();

    view! {
        <div class="not-loaded" role="alert">
            <p>{t(if is_final { common::NOT_CONTAINED } else { common::NOT_LOADED })} " " <code>{file}</code></p>
            <button hidden=is_final on:click=move |_| again()>
                {t(common::TRY_AGAIN)}
            </button>
        </div>
    }
}

/// A button with a cross. Screen readers hear its name.
#[component]
pub fn CloseButton(#[prop(into)] name: Text, mut close: impl FnMut() + 'static) -> impl IntoView {
    view! {
        <button class="quiet icon" aria-label=t(name) on:click=move |_| close()>
            <CloseIcon />
        </button>
    }
}

/// A button that shows and hides a part.
#[component]
pub fn Expander(
    #[prop(into)] name: Text,
    open: RwSignal<bool>,
    #[prop(optional)] class: Option<&'static str>,
) -> impl IntoView {
    view! {
        <button
            class=class
            aria-expanded=move || open.get().to_string()
            on:click=move |_| open.update(|open| *open = !*open)
        >
            {t(name)}
        </button>
    }
}

/// A tab.
#[component]
pub fn TabButton(
    #[prop(into)] id: String,
    #[prop(into)] name: Text,
    is_on: Memo<bool>,
    /// Runs when the tab is pressed.
    choose: impl Fn() + 'static,
    /// Gets the step to a neighbour from the arrow keys.
    turn: impl Fn(isize) + 'static,
    /// The id of its panel.
    #[prop(optional)]
    controls: Option<&'static str>,
) -> impl IntoView {
    let turn_on_arrow = move |event: KeyboardEvent| {
        let step = match event.key().as_str() {
            "ArrowRight" => 1,
            "ArrowLeft" => -1,
            _ => return,
        };

        event.prevent_default();
        event.stop_propagation();
        turn(step);
    };

    view! {
        <button
            class="tab"
            role="tab"
            id=id
            aria-controls=controls
            aria-selected=move || is_on.get().to_string()
            tabindex=move || if is_on.get() { "0" } else { "-1" }
            on:keydown=turn_on_arrow
            on:click=move |_| choose()
        >
            {t(name)}
        </button>
    }
}

/// A link that opens in another tab.
#[component]
pub fn OuterLink(
    #[prop(into)] href: String,
    #[prop(optional)] class: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    view! {
        <a href=href class=class target="_blank" rel="noopener">
            {children()}
        </a>
    }
}
