//! The fields that connect an author's text to an embed: its first stop, its id, and the links to its stops.

use leptos::prelude::*;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::embed_ids::{StoryKeys, error_in, error_in_block, further_id};
use super::embed_snippets::Run;
use super::inline_embed::LinkedStop;
use super::preview_view::ExampleNotesLink;
use super::text as texts;
use crate::dom::copy_and_save::CopyField;
use crate::dom::direction::directed;
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled, for_code};
use crate::dom::flow::{Anew, When};
use crate::dom::signal::react;
use crate::dom::storage;
use crate::dom::widgets::Expander;
use crate::state::app_state::use_page;
use crate::text::language::t;

/// The name under which the browser stores the ids.
const EMBED_IDS: &str = "embed-ids";

/// The choice of the stop at which an embed opens, from `first` to `last`. Stop 0 is the story's beginning.
#[component]
pub fn StopField(first: usize, last: usize, shown: usize, chosen: RwSignal<Option<usize>>) -> impl IntoView {
    let choice = |number: usize| {
        let name = if number == 0 { text!("the beginning") } else { text!("Stop {number}", number) };
        view! { <Choice value=number.to_string() name is_chosen=number == shown /> }
    };
    let choices = (first..=last).map(choice).collect_view();

    view! {
        <Labelled name=texts::STARTS>
            <select on:change=on_number(move |number| chosen.set(Some(number as usize)))>{choices}</select>
        </Labelled>
    }
}

/// The id of an inline component, and the choice among the story's embeds. It writes the valid id to `id`.
#[component]
pub fn IdField(id: RwSignal<String>, is_block: Signal<bool>) -> impl IntoView {
    let page = use_page();
    let keys = untrack(|| StoryKeys::of(&page.scenario(), page.saved_story()));
    let ids = RwSignal::new(keys.ids(&storage::read(EMBED_IDS).text, &untrack(|| page.shared_title(""))));
    let chosen = RwSignal::new(ids.get_untracked().iter().position(|known| *known == id.get_untracked()).unwrap_or(0));
    let typing_error = RwSignal::new(None::<Text>);

    // The author can copy the snippet at any moment, so even a proposal is stored.
    react(move || {
        let ids = ids.get();
        id.set(ids[chosen.get()].clone());
        let keys = keys.clone();
        storage::change(EMBED_IDS, move |stored| keys.remember(stored, &ids));
    });

    let rename = move |event| {
        let typed = event_target_value(&event).trim().to_owned();
        let mut others = ids.get_untracked();
        others.remove(chosen.get_untracked());

        let error = error_in(&typed, &others);
        if error.is_none() {
            ids.update(|ids| ids[chosen.get_untracked()] = typed);
        }
        typing_error.set(error);
    };
    let choose = move |index: usize| {
        typing_error.set(None);
        chosen.set(index);
    };
    let add = move |_| {
        ids.update(|ids| ids.push(further_id(ids)));
        choose(ids.with_untracked(Vec::len) - 1);
    };

    let error = move || typing_error.get().or_else(|| if is_block.get() { error_in_block(&id.get()) } else { None });
    let choices = move || {
        let choice = |(index, id): (usize, String)| {
            view! { <Choice value=index.to_string() name=Text::verbatim(id) is_chosen=index == chosen.get() /> }
        };
        ids.get().into_iter().enumerate().map(choice).collect_view()
    };

    view! {
        <div class="with embed-id">
            <When holds=move || ids.with(Vec::len) != 1>
                <Labelled name="Embed">
                    <select on:change=on_number(move |index| choose(index as usize))>
                        <Anew view=choices />
                    </select>
                </Labelled>
            </When>
            <Labelled name="Id for your links">
                <input
                    type="text"
                    use:for_code
                    aria-invalid=move || error().is_some().to_string()
                    prop:value=move || id.get()
                    on:change=rename
                />
            </Labelled>
            <button on:click=add>{t("Add another embed of this story")}</button>
        </div>
        <When holds=move || error().is_some()>
            <p class="warm" role="alert">
                {move || t(error().unwrap_or_default())}
            </p>
        </When>
    }
}

/// The links to all stops of an inline component. They are folded, because captions give answers away.
#[component]
pub fn StopLinks(run: Run, open: RwSignal<bool>) -> impl IntoView {
    let field = |stop: &LinkedStop| {
        let link = run.stop_link(stop);
        let caption = directed(stop.caption.clone());
        let name = text!("Link to stop {number}", number = stop.number);
        view! {
            <CopyField id=format!("share-stop-{}", stop.number) name rows=1 text=move || link.clone()>
                <small>{caption}</small>
            </CopyField>
        }
    };
    let fields = run.inline.iter().flat_map(|inline| &inline.stops).map(field).collect_view();

    view! {
        <div class="with">
            <Expander name=texts::STOP_LINKS open />
            <ExampleNotesLink />
        </div>
        <div class="field stop-links" hidden=move || !open.get()>
            <small>{t(texts::STOP_LINKS_HINT)}</small>
            {fields}
        </div>
    }
}
