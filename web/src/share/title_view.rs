//! The field for the title that links, embeds and files carry.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use crate::dom::flow::When;
use crate::state::app_state::use_page;
use crate::text::common;
use crate::text::language::{authored, t};

/// The field, if the user can edit the open run.
#[component]
pub fn TitleField() -> impl IntoView {
    let page = use_page();
    let error = RwSignal::new(None::<Text>);
    // Closing the dialog also commits the field.
    let rename = move |event| _ = error.try_set(page.set_title(&event_target_value(&event)).err());
    page.can_set_title().then(|| {
        view! {
            <label class="share-title">
                {t("Title")}
                <input
                    type="text"
                    dir="auto"
                    aria-invalid=move || error.with(Option::is_some).to_string()
                    prop:value=move || authored(page.title_or(""))
                    on:change=rename
                />
            </label>
            <When holds=move || error.with(Option::is_some)>
                <p class="warm" role="alert">
                    {move || t(error.get().map(common::error).unwrap_or_default())}
                </p>
            </When>
        }
    })
}
