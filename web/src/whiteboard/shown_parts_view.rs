//! The choice of the parts that the pictures of a story show. The picture beside it is the preview.

use leptos::prelude::*;

use super::session;
use super::shown_parts::{BOXES, PartBox, ShownWords};
use crate::dom::flow::When;
use crate::state::page::use_page;
use crate::text::language::t;

/// The boxes.
#[component]
pub fn ShownParts() -> impl IntoView {
    let page = use_page();
    let words = Memo::new(move |_| {
        page.version.track();
        page.read(|playback| ShownWords::of(playback.scenario(), playback.world()))
    });
    let has_line = move || page.watch(|playback| playback.labels().show.is_some());
    let choose = move |words: Option<Vec<&'static str>>| session::edit(page, |editor| editor.show_only(words.clone()));

    let tick_box = move |part: PartBox| {
        view! {
            <label>
                <input
                    type="checkbox"
                    prop:checked=move || words.read().has(part)
                    on:change=move |_| choose(words.get_untracked().toggled(part))
                />
                {t(part.name)}
            </label>
        }
    };

    view! {
        <div class="shown-parts" role="group" aria-label=t("Parts of the picture")>
            {BOXES.map(tick_box)}
            <When holds=has_line>
                <button class="small" on:click=move |_| choose(None)>
                    {t("Show everything")}
                </button>
            </When>
        </div>
    }
}
