//! The choice of the parts that the pictures of a story show. The picture beside it is the preview.

use leptos::prelude::*;

use super::session;
use super::shown_parts::{BOXES, PartBox};
use crate::dom::flow::When;
use crate::state::page::use_page;
use crate::text::language::t;

/// The boxes.
#[component]
pub fn ShownParts() -> impl IntoView {
    let page = use_page();
    let show = Memo::new(move |_| session::read(page, |session| session.editor.story().labels.show.clone()));
    let choose = move |words: Option<Vec<&'static str>>| session::edit(page, |editor| editor.show_only(words.clone()));

    let tick_box = move |part: PartBox| {
        view! {
            <label>
                <input
                    type="checkbox"
                    prop:checked=move || part.is_ticked(&show.read())
                    on:change=move |_| choose(Some(part.toggled(&show.get_untracked())))
                />
                {t(part.name)}
            </label>
        }
    };

    view! {
        <div class="shown-parts" role="group" aria-label=t("Parts of the picture")>
            {BOXES.map(tick_box)}
            <When holds=move || show.read().is_some()>
                <button class="small" on:click=move |_| choose(None)>
                    {t("Show everything")}
                </button>
            </When>
        </div>
    }
}
