//! The fields that connect an author's text to an embed: its first stop, its id, and the links to its stops.

use leptos::prelude::*;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::embed_form::EmbedForm;
use super::embed_snippets::Run;
use super::inline_embed::LinkedStop;
use super::known_embeds::{KnownEmbed, embeds_of, error_in, error_in_block, propose_id, with_embed};
use super::preview_view::ExampleNotesLink;
use super::text as texts;
use crate::dom::copy_and_save::CopyField;
use crate::dom::direction::directed;
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled, for_code};
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::Expander;
use crate::host::storage;
use crate::state::page::{Page, use_page};
use crate::state::story::story_keys::{EMBEDS, StoryKeys};
use crate::text::language::t;

/// The known embeds of the open story, and the one that the form edits.
#[derive(Clone, Copy)]
pub struct StoryEmbeds {
    keys: StoredValue<StoryKeys>,
    all: RwSignal<Vec<KnownEmbed>>,
    chosen: RwSignal<usize>,
    /// False if the browser has refused to store them.
    is_stored: RwSignal<bool>,
}

impl StoryEmbeds {
    /// Reads them from the browser's storage.
    pub fn load(page: Page) -> StoryEmbeds {
        let keys = untrack(|| StoryKeys::of(&page.scenario(), page.saved_story().as_deref()));
        let embeds = StoryEmbeds {
            keys: StoredValue::new(keys),
            all: RwSignal::default(),
            chosen: RwSignal::new(0),
            is_stored: RwSignal::new(true),
        };
        embeds.take_in(&storage::read(EMBEDS));
        embeds
    }

    /// Adds the stored embeds that this dialog lacks, such as those of another tab.
    fn take_in(self, stored: &storage::Value) {
        let mut all = self.all.get_untracked();
        for embed in embeds_of(&self.keys.get_value(), &stored.text) {
            if all.iter().all(|known| known.id != embed.id) {
                all.push(embed);
            }
        }
        self.all.set(all);
        self.is_stored.set(stored.refusal.is_none());
    }

    /// Returns the chosen embed, and subscribes to the choice of another one.
    pub fn chosen(self) -> Option<KnownEmbed> {
        self.all.get_untracked().get(self.chosen.get()).cloned()
    }

    /// Stores a form as the chosen embed. The author can copy its code at any moment, so call this for each change.
    pub fn remember(self, form: &EmbedForm) {
        let embed = KnownEmbed::of(form);
        let mut all = self.all.get_untracked();
        let old_id = match all.get_mut(self.chosen.get_untracked()) {
            Some(chosen) => std::mem::replace(chosen, embed.clone()).id,
            None => {
                all.push(embed.clone());
                embed.id.clone()
            }
        };
        self.all.set(all);

        let keys = self.keys.get_value();
        self.take_in(&storage::change(EMBEDS, move |stored| with_embed(&keys, stored, &old_id, &embed)));
    }

    fn others(self) -> Vec<KnownEmbed> {
        let chosen = self.chosen.get_untracked();
        let all = self.all.get_untracked().into_iter().enumerate();
        all.filter(|(index, _)| *index != chosen).map(|(_, embed)| embed).collect()
    }

    fn add_copy(self) {
        let Some(original) = untrack(|| self.chosen()) else { return };
        self.take_in(&storage::read(EMBEDS));
        self.all.update(|all| all.push(original.copy_among(all)));
        self.chosen.set(self.all.with_untracked(Vec::len) - 1);
    }
}

/// The choice among the story's embeds, if it has several.
#[component]
pub fn EmbedChoice(embeds: StoryEmbeds) -> impl IntoView {
    let StoryEmbeds { all, chosen, .. } = embeds;
    let has_several = move || all.with(Vec::len) > 1;
    let ids = Memo::new(move |_| Vec::from_iter(all.get().into_iter().map(|embed| embed.id)));
    let choices = move || {
        let choice = |(index, id): (usize, String)| {
            let is_chosen = index == chosen.get_untracked();
            view! { <Choice value=index.to_string() name=Text::verbatim(id) is_chosen /> }
        };
        ids.get().into_iter().enumerate().map(choice).collect_view()
    };

    view! {
        <When holds=has_several>
            <div class="with">
                <Labelled name="Your embeds of this story">
                    <select on:change=on_number(move |index| chosen.set(index as usize))>
                        <Anew view=choices />
                    </select>
                </Labelled>
            </div>
        </When>
    }
}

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

/// The id of an inline component. It proposes one if `id` is empty, and only ever writes a valid one.
#[component]
pub fn IdField(id: RwSignal<String>, is_block: Signal<bool>, embeds: StoryEmbeds) -> impl IntoView {
    let page = use_page();
    let typing_error = RwSignal::new(None::<Text>);
    let is_proposed = RwSignal::new(id.with_untracked(String::is_empty));
    if is_proposed.get_untracked() {
        id.set(propose_id(&embeds.keys.get_value(), &untrack(|| page.shared_title(""))));
    }

    let rename = move |event| {
        let typed = event_target_value(&event).trim().to_owned();
        let error = error_in(&typed, &embeds.others());
        if error.is_none() {
            id.set(typed);
            is_proposed.set(false);
        }
        typing_error.set(error);
    };
    let error = move || typing_error.get().or_else(|| if is_block.get() { error_in_block(&id.get()) } else { None });

    view! {
        <div class="with embed-id">
            <Labelled name="Id for your links">
                <input
                    type="text"
                    use:for_code
                    aria-invalid=move || error().is_some().to_string()
                    prop:value=move || id.get()
                    on:change=rename
                />
            </Labelled>
            <button on:click=move |_| embeds.add_copy()>{t("Add another embed of this story")}</button>
        </div>
        <When holds=move || error().is_some()>
            <p class="warm" role="alert">
                {move || t(error().unwrap_or_default())}
            </p>
        </When>
        <When holds=move || is_proposed.get()>
            <small>{t(texts::NEW_ID)}</small>
        </When>
        <When holds=move || !embeds.is_stored.get()>
            <p class="warm" role="status">
                {t(texts::ID_NOT_STORED)}
            </p>
        </When>
    }
}

/// The links to all stops of an inline component. They are folded, because captions give answers away.
#[component]
pub fn StopLinks(run: Run, open: RwSignal<bool>, embeds: StoryEmbeds) -> impl IntoView {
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
    let hint = move || {
        let promise = embeds.is_stored.get().then_some(texts::ID_IS_STORED);
        Text::sentences([texts::STOP_LINKS_HINT].into_iter().chain(promise).map(Text::from))
    };

    view! {
        <div class="with">
            <Expander name=texts::STOP_LINKS open />
            <ExampleNotesLink />
        </div>
        <div class="field stop-links" hidden=move || !open.get()>
            <small>{move || t(hint())}</small>
            {fields}
        </div>
    }
}
