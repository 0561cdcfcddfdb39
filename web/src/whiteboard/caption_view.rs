//! The caption of the present moment: that of its stop, or the field for a new one.
//!
//! At a moment without a stop, the field begins with a *proposal*: generated sentences that the author can keep or
//! replace.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::{FocusEvent, HtmlInputElement};
use raft_sim_classroom::whiteboard::{caption_of_last_move, proposed_caption};
use raft_sim_scenario::pointer::Pointer;

use super::caption::Caption;
use super::pointer_view::{PointerButton, selection};
use super::story::position;
use super::{session, stops};
use crate::dom::events::{on_enter, select_all};
use crate::dom::flow::When;
use crate::host;
use crate::signal::{SetIfNew as _, react};
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::text::language::{authored, t, verbatim};

/// The thing that the author has asked for at a stop.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mode {
    Read,
    Reword,
    /// A second stop at the same moment.
    Add,
}

#[derive(Clone, Copy)]
struct CaptionState {
    mode: RwSignal<Mode>,
    caption: Memo<Caption>,
    /// The kept caption, or else the proposal.
    base_text: Memo<String>,
    /// The text that the author has typed in its place.
    draft: Memo<Option<String>>,
    /// The thing at which the stop can point.
    selected: RwSignal<Option<Pointer>>,
}

impl CaptionState {
    fn field_text(self) -> String {
        self.draft.get().unwrap_or_else(|| self.base_text.get())
    }

    /// Returns true if the text cannot be kept, because it is blank or the start of the story is refused.
    fn is_blocked(self, page: Page) -> bool {
        self.field_text().trim().is_empty() || session::ask(page, |editor| editor.drawing().refusal.is_some())
    }

    /// Writes the text of the field into the run.
    fn keep(self, page: Page) {
        if untrack(|| self.is_blocked(page)) {
            return;
        }

        let pointer = if session::can_save(page) { self.selected.get_untracked() } else { None };
        self.caption.get_untracked().keep(page, &untrack(|| self.field_text()), pointer.as_ref());
        // A refused text stays as a draft, which keeps the field open.
        self.mode.set_if_new(Mode::Read);
        host::focus_soon("kept-caption");
    }
}

/// Returns a generated caption that describes how the run reached the present moment.
fn proposal(page: Page, playback: &Playback) -> String {
    // The sandbox describes each moment already, and the field takes the place of that caption.
    if !playback.is_by_hand() {
        return t(playback.caption_beside_card().text);
    }
    if page.embed_options.exam {
        return String::new();
    }

    // The reader of an embed keeps no stops, and needs the result of each single move.
    let describe = if page.is_embed { caption_of_last_move } else { proposed_caption };
    t(describe(playback.scenario(), playback.records()))
}

/// The caption with its buttons.
#[component]
pub(super) fn StopCaption() -> impl IntoView {
    let page = use_page();
    let mode = RwSignal::new(Mode::Read);
    let current = Memo::new(move |_| stops::current(page));
    let caption = Memo::new(move |_| if mode.get() == Mode::Add { Caption::New } else { current.get() });
    let base_text = Memo::new(move |_| match caption.get() {
        Caption::New => {
            // A proposal changes in the same frame as the roles in the picture.
            page.cluster.track();
            page.watch(|playback| proposal(page, playback))
        }
        kept => kept.text().into(),
    });
    let draft = Memo::new(move |_| caption.get().draft(page));

    // Another moment or another caption begins in reading mode.
    let position = position(page);
    react(move || {
        position.get();
        current.get();
        mode.set_if_new(Mode::Read);
    });

    let state = CaptionState { mode, caption, base_text, draft, selected: selection(page) };
    let is_kept = move || caption.get() != Caption::New;
    let is_editing = move || !is_kept() || mode.get() != Mode::Read || draft.get().is_some();
    let is_read_only = move || page.is_embed || !is_editing();

    view! {
        <When holds=is_read_only fallback=move || view! { <CaptionField state /> }>
            <p id="kept-caption" class="kept-caption" role="status" tabindex="0">
                {move || if is_kept() { authored(base_text.get()) } else { verbatim(base_text.get()) }}
            </p>
            {(!page.is_embed).then(|| view! { <StopButtons state /> })}
        </When>
    }
}

#[component]
fn StopButtons(state: CaptionState) -> impl IntoView {
    let page = use_page();
    let CaptionState { mode, caption, selected, .. } = state;

    let open_field = move |new_mode| {
        mode.set(new_mode);
        host::focus_soon("caption");
    };
    let remove = move |_| {
        caption.get_untracked().remove(page);
        host::focus_soon("story-strip");
    };

    // A solution has all steps of its exercise, so a given stop cannot change.
    let is_locked =
        move || page.watch(|playback| !playback.scenario().goals.is_empty() && playback.own_caption_here().is_none());

    view! {
        <PointerButton caption selected />
        <button class="quiet" hidden=is_locked on:click=move |_| open_field(Mode::Reword)>
            {t("Edit caption")}
        </button>
        <button class="quiet" on:click=move |_| open_field(Mode::Add)>
            {t("Add a stop")}
        </button>
        <button class="quiet" hidden=is_locked on:click=remove>
            {t("Remove stop")}
        </button>
    }
}

#[component]
fn CaptionField(state: CaptionState) -> impl IntoView {
    let page = use_page();
    let CaptionState { mode, caption, draft, selected, .. } = state;
    let field = NodeRef::<html::Input>::new();

    react(move || {
        let text = state.field_text();
        // Setting even the same text would end the composition of an input method.
        if let Some(field) = field.get()
            && field.value() != text
        {
            field.set_value(&text);
        }
    });

    let set_draft = move |text: Option<String>| caption.get_untracked().set_draft(page, text);
    let keep = move || state.keep(page);
    let discard = move |_| {
        set_draft(None);
        mode.set(Mode::Read);
        // Only one of these two exists afterwards.
        host::focus_soon("caption");
        host::focus_soon("kept-caption");
    };

    let on_focus = move |event: FocusEvent| {
        if page.playing.get_untracked() {
            page.pause();
            // The proposal can lag behind a playing run, and its next update would undo the selection.
            event_target::<HtmlInputElement>(&event).set_value(&untrack(|| state.field_text()));
        }
        // Typing replaces a proposal, but continues the author's own words.
        if draft.get_untracked().is_none() {
            select_all(event);
        }
    };

    view! {
        <input
            id="caption"
            node_ref=field
            aria-label=t("Caption")
            autocomplete="off"
            on:input=move |event| set_draft(Some(event_target_value(&event)))
            on:focus=on_focus
            on:keydown=on_enter(keep)
        />
        <button class="primary" aria-disabled=move || state.is_blocked(page).to_string() on:click=move |_| keep()>
            {move || if caption.get() == Caption::New { t("Keep this stop") } else { t("Save caption") }}
        </button>
        <PointerButton caption selected />
        <button class="quiet" hidden=move || draft.get().is_none() && mode.get() == Mode::Read on:click=discard>
            {t("Cancel")}
        </button>
    }
}
