//! The caption of the present moment: that of its stop, or the field for a new one.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::{FocusEvent, HtmlInputElement};
use raft_sim_classroom::whiteboard::{caption_of_last_move, proposed_caption};
use raft_sim_scenario::pointer::Pointer;

use super::caption::Caption;
use super::pointer_view::{PointerButton, selection};
use super::story::position;
use super::{session, stops};
use crate::dom::browser;
use crate::dom::events::{on_enter, select_all};
use crate::dom::flow::When;
use crate::dom::signal::{SetIfNew as _, react};
use crate::state::app_state::{Page, use_page};
use crate::state::playback::Playback;
use crate::text::language::{authored, t, verbatim};

/// The thing that the author has asked for at a stop.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Wish {
    Read,
    Reword,
    /// A second stop at the same moment.
    Add,
}

/// The state of the caption.
#[derive(Clone, Copy)]
struct CaptionState {
    wish: RwSignal<Wish>,
    caption: Memo<Caption>,
    /// The kept caption, or else the proposal.
    given: Memo<String>,
    typed: Memo<Option<String>>,
    selected: RwSignal<Option<Pointer>>,
}

/// Returns true sentences about the way to the present moment.
fn proposal(page: Page, playback: &Playback) -> String {
    // The sandbox describes each moment already, and the field takes the place of that caption.
    if !playback.is_by_hand() {
        return t(playback.caption_beside_card().text);
    }
    // The reader of an embed keeps no stops, and needs the result of each single move.
    let caption = if page.is_embed { caption_of_last_move } else { proposed_caption };
    if page.embed_options.exam { String::new() } else { t(caption(playback.scenario(), playback.records())) }
}

/// The caption with its buttons.
#[component]
pub(super) fn StopCaption() -> impl IntoView {
    let page = use_page();
    let wish = RwSignal::new(Wish::Read);
    let current = Memo::new(move |_| stops::current(page));
    let caption = Memo::new(move |_| if wish.get() == Wish::Add { Caption::New } else { current.get() });
    let is_kept = move || caption.get() != Caption::New;
    let given = Memo::new(move |_| match caption.get() {
        Caption::New => {
            // A proposal changes in the same frame as the roles in the picture.
            page.cluster.track();
            page.watch(|playback| proposal(page, playback))
        }
        kept => kept.text().into(),
    });
    let typed = Memo::new(move |_| caption.get().draft(page));
    let position = position(page);
    react(move || {
        position.get();
        current.get();
        wish.set_if_new(Wish::Read);
    });
    let state = CaptionState { wish, caption, given, typed, selected: selection(page) };
    let is_read = move || page.is_embed || is_kept() && wish.get() == Wish::Read && typed.get().is_none();
    view! {
        <When holds=is_read fallback=move || view! { <CaptionField state /> }>
            <p id="kept-caption" class="kept-caption" role="status" tabindex="0">
                {move || if is_kept() { authored(given.get()) } else { verbatim(given.get()) }}
            </p>
            {(!page.is_embed).then(|| view! { <StopButtons state /> })}
        </When>
    }
}

#[component]
fn StopButtons(state: CaptionState) -> impl IntoView {
    let page = use_page();
    let CaptionState { wish, caption, selected, .. } = state;
    let open_field = move |purpose| {
        wish.set(purpose);
        browser::focus_soon("caption");
    };
    let remove = move |_| {
        caption.get_untracked().remove(page);
        browser::focus_soon("story-strip");
    };
    // A solution has all steps of its exercise.
    let is_given = move || page.watch(|it| !it.scenario().goals.is_empty() && it.run().steps_done() == 1);
    view! {
        <PointerButton caption selected />
        <button class="quiet" hidden=is_given on:click=move |_| open_field(Wish::Reword)>
            {t("Edit caption")}
        </button>
        <button class="quiet" hidden=is_given on:click=move |_| open_field(Wish::Add)>
            {t("Add a stop")}
        </button>
        <button class="quiet" hidden=is_given on:click=remove>
            {t("Remove stop")}
        </button>
    }
}

#[component]
fn CaptionField(state: CaptionState) -> impl IntoView {
    let page = use_page();
    let CaptionState { wish, caption, given, typed, selected } = state;
    let shown = move || typed.get().unwrap_or_else(|| given.get());
    let field = NodeRef::<html::Input>::new();
    react(move || {
        let shown = shown();
        // Setting even the same text would end the composition of an input method.
        field.get().filter(|field| field.value() != shown).inspect(|field| field.set_value(&shown));
    });
    let note = move |text: Option<String>| caption.get_untracked().set_draft(page, text);
    let is_blocked = move || shown().trim().is_empty() || session::ask(page, |it| it.drawing().refusal.is_some());
    let keep = move || {
        if !untrack(is_blocked) {
            let selected = if session::can_save(page) { selected.get_untracked() } else { None };
            caption.get_untracked().keep(page, &untrack(shown), selected.as_ref());
            browser::focus_soon("kept-caption");
        }
    };
    let discard = move |_| {
        note(None);
        wish.set(Wish::Read);
        browser::focus_soon("caption");
        browser::focus_soon("kept-caption");
    };
    // Typing replaces a proposal, but continues the author's own words.
    let enter = move |event: FocusEvent| {
        if page.playing.get_untracked() {
            page.pause();
            // The proposal can lag behind a playing run, and its next update would undo the selection.
            event_target::<HtmlInputElement>(&event).set_value(&untrack(shown));
        }
        if typed.get_untracked().is_none() {
            select_all(event);
        }
    };
    view! {
        <input
            id="caption"
            node_ref=field
            aria-label=t("Caption")
            autocomplete="off"
            on:input=move |event| note(Some(event_target_value(&event)))
            on:focus=enter
            on:keydown=on_enter(keep)
        />
        <button class="primary" aria-disabled=move || is_blocked().to_string() on:click=move |_| keep()>
            {move || if caption.get() == Caption::New { t("Keep this stop") } else { t("Save caption") }}
        </button>
        <PointerButton caption selected />
        <button class="quiet" hidden=move || typed.get().is_none() && wish.get() == Wish::Read on:click=discard>
            {t("Cancel")}
        </button>
    }
}
