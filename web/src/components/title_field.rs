//! The field for the title that links, embeds and files carry.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use crate::dom::flow::When;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::run::open_run::Servers;
use crate::state::scenarios::is_default_title;
use crate::text::common;
use crate::text::language::{authored, t};

/// The field, if the user can edit the open run.
#[component]
pub fn TitleField(name: &'static str) -> impl IntoView {
    let page = use_page();
    let error = RwSignal::new(None::<Text>);

    // Closing the dialog also commits the field.
    let rename = move |event| _ = error.try_set(page.set_title(&event_target_value(&event)).err());
    // Every new sandbox has the same title, so the field asks for a better one.
    let own_title = move || {
        let title = page.title_or("");
        if is_default_title(&title) { String::new() } else { authored(title) }
    };

    can_set_title(page).then(|| {
        view! {
            <label class="title-field">
                {t(name)}
                <input
                    type="text"
                    dir="auto"
                    aria-invalid=move || error.with(Option::is_some).to_string()
                    placeholder=t("Type a title for your readers")
                    prop:value=own_title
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

/// Returns true where the user edits a run. Grading needs an exercise as it is, and a recording cannot change.
fn can_set_title(page: Page) -> bool {
    let is_editor = matches!(page.layout.get_untracked(), Layout::Tools | Layout::Whiteboard) && !page.is_embed;
    is_editor && page.read(|playback| playback.scenario().goals.is_empty() && playback.servers() != Servers::Recording)
}
