//! The cards of the control bar, and the buttons that open them.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_sim_scenario::text::Text;

use crate::dom::widgets::CloseButton;
use crate::host;
use crate::state::page::use_page;
use crate::state::workspace::popover::{Popover, close};
use crate::text::language::t;

/// A button that opens a card, or closes it.
#[component]
pub fn PopoverButton(
    popover: Popover,
    /// Its name for screen readers, if that differs from its text.
    #[prop(optional)]
    name: Option<Memo<Text>>,
    #[prop(optional)] title: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let is_open = move || page.popover.get() == Some(popover);

    let toggle = move |_| {
        if untrack(is_open) {
            page.hide_popover();
        } else {
            page.open_popover(popover);
            host::focus_first_in(".pop");
        }
    };

    view! {
        <button
            class="fault"
            id=popover.button()
            title=title.map(t)
            aria-label=move || name.map(|name| t(name.get()))
            aria-haspopup="dialog"
            aria-expanded=move || is_open().to_string()
            on:click=toggle
        >
            {children()}
        </button>
    }
}

/// A card with a title.
#[component]
pub fn PopoverCard(
    popover: Popover,
    #[prop(into)] title: Text,
    /// All its classes.
    #[prop(default = "pop")]
    class: &'static str,
    children: Children,
) -> impl IntoView {
    let page = use_page();

    let close = move || close(page, popover);
    let escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            close();
        }
    };

    host::focus_first_in(".pop");

    view! {
        <div class=class role="dialog" aria-label=t(&title) on:keydown=escape>
            <h3>{t(&title)} <CloseButton name="Close" close /></h3>
            {children()}
        </div>
    }
}
