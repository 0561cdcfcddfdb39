//! The caption of the present moment: that of its stop, or the field for a new one.

use leptos::html;
use leptos::prelude::*;
use raft_sim_classroom::whiteboard::{caption_of_last_move, proposed_caption};
use raft_sim_scenario::pointer::Pointer;

use super::pointer_view::{PointerButton, selection};
use super::story::position;
use super::{draft, session};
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
    /// The step of the stop; `None` for a new one.
    stop: Memo<Option<usize>>,
    /// The kept caption, or else the proposal.
    given: Memo<String>,
    typed: Memo<Option<String>>,
    selected: RwSignal<Option<Pointer>>,
}

/// Returns true sentences about the way to the present moment.
fn proposal(page: Page, playback: &Playback) -> String {
    // The reader of an embed keeps no stops, and needs the result of each single move.
    let caption = if page.is_embed { caption_of_last_move } else { proposed_caption };
    if page.embed_options.exam { String::new() } else { t(caption(playback.scenario(), playback.records())) }
}

/// The caption with its buttons.
#[component]
pub(super) fn StopCaption() -> impl IntoView {
    let page = use_page();
    let wish = RwSignal::new(Wish::Read);
    let stop = Memo::new(move |_| page.watch(|it| Some(it.caption_here()?.0)).filter(|_| wish.get() != Wish::Add));
    let given = Memo::new(move |_| {
        let is_kept = stop.get().is_some();
        page.watch(|it| it.caption_here().filter(|_| is_kept).map_or_else(|| proposal(page, it), |(_, it)| it.into()))
    });
    let typed = Memo::new(move |_| {
        let stop = stop.get();
        session::read(page, |it| it.editor.drawing().typed(stop).map(String::from))
    });
    let position = position(page);
    react(move || {
        position.get();
        wish.set_if_new(Wish::Read);
    });
    let state = CaptionState { wish, stop, given, typed, selected: selection(page) };
    let is_read = move || page.is_embed || stop.get().is_some() && wish.get() == Wish::Read && typed.get().is_none();
    view! {
        <When holds=is_read fallback=move || view! { <CaptionField state /> }>
            <p id="kept-caption" class="kept-caption" role="status" tabindex="0">
                {move || if stop.get().is_some() { authored(given.get()) } else { verbatim(given.get()) }}
            </p>
            {(!page.is_embed).then(|| view! { <StopButtons state /> })}
        </When>
    }
}

#[component]
fn StopButtons(state: CaptionState) -> impl IntoView {
    let page = use_page();
    let CaptionState { wish, stop, selected, .. } = state;
    let open_field = move |purpose| {
        wish.set(purpose);
        browser::focus_soon("caption");
    };
    let remove = move |_| {
        if let Some(step) = stop.get_untracked() {
            session::edit(page, |editor| editor.remove_stop(step));
        }
    };
    // A solution has all steps of its exercise.
    let is_given = move || page.watch(|it| !it.scenario().goals.is_empty() && it.run().steps_done() == 1);
    view! {
        <PointerButton stop selected />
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
    let CaptionState { wish, stop, given, typed, selected } = state;
    let shown = move || typed.get().unwrap_or_else(|| given.get());
    let field = NodeRef::<html::Input>::new();
    react(move || {
        let shown = shown();
        // Setting even the same text would end the composition of an input method.
        field.get().filter(|field| field.value() != shown).inspect(|field| field.set_value(&shown));
    });
    let note = move |text: Option<String>| {
        let stop = stop.get_untracked();
        session::edit_caption(page, |editor| editor.type_caption(stop, text.clone()));
    };
    let is_blocked = move || shown().trim().is_empty() || draft::draft(page).problem.with(Option::is_some);
    let keep = move || {
        if !untrack(is_blocked) {
            keep_stop(page, stop.get_untracked(), &untrack(shown), selected.get_untracked().as_ref());
        }
    };
    let discard = move |_| {
        note(None);
        wish.set(Wish::Read);
        browser::focus_soon("caption");
        browser::focus_soon("kept-caption");
    };
    // Typing replaces a proposal, but continues the author's own words.
    let enter = move |event| {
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
            {move || if stop.get().is_some() { t("Save caption") } else { t("Keep this stop") }}
        </button>
        <PointerButton stop selected />
        <button class="quiet" hidden=move || typed.get().is_none() && wish.get() == Wish::Read on:click=discard>
            {t("Cancel")}
        </button>
    }
}

/// Rewords the stop in a step, or adds one that points at the selection.
fn keep_stop(page: Page, stop: Option<usize>, caption: &str, selected: Option<&Pointer>) {
    session::edit_caption(page, |editor| {
        let selected = selected.filter(|_| session::can_save(page));
        let pointer = stop.map_or(selected, |step| editor.story().pointer(step)).cloned();
        let keep = if stop.is_some() { Playback::keep_stop } else { Playback::add_stop };
        match page.change(|playback| keep(playback, caption)) {
            Ok(()) => {
                editor.keep_stop(page.labelled(), session::cursor(page), pointer);
                session::ask_to_persist(page);
                browser::focus_soon("kept-caption");
            }
            Err(why) => page.refuse(why),
        }
    });
}
