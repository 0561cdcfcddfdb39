//! The selection on the board, and the button that makes it the pointer of a stop.

use leptos::prelude::*;
use raft_sim_scenario::pointer::Pointer;
use raft_sim_scenario::text;

use super::caption::Caption;
use super::session;
use super::story::{OpenCard, position, story};
use crate::dom::flow::When;
use crate::dom::signal::{SetIfNew as _, react};
use crate::drawing::emphasis::Fact;
use crate::state::app_state::{Page, Selection, use_page};
use crate::text::language::t;

/// Returns the thing that the author has selected last at the present moment.
pub(super) fn selection(page: Page) -> RwSignal<Option<Pointer>> {
    let selected = RwSignal::new(None);
    let position = position(page);
    let pinned = Memo::new(move |_| page.focus.with(|focus| focus.pinned));
    let mut before = untrack(|| (position.get(), page.selection.get(), pinned.get(), story(page).card.get()));
    react(move || {
        let now = (position.get(), page.selection.get(), pinned.get(), story(page).card.get());
        let (old_position, old_chosen, old_pinned, old_card) = std::mem::replace(&mut before, now);
        selected.set_if_new(match now {
            // A server stays selected after a move from its menu, which does not mean to point at it.
            (position, ..) if position != old_position => {
                if now.2.is_some() {
                    untrack(|| page.pin(None));
                }
                before.2 = None;
                None
            }
            (.., OpenCard::Waiting(id)) if now.3 != old_card => page.world(|it| it.select(id)).map(Pointer::Message),
            (_, _, Some(Fact::Entry(at)), _) if now.2 != old_pinned => Some(Pointer::Entry(at)),
            (_, _, Some(Fact::Server(id)), _) if now.2 != old_pinned => Some(Pointer::Server(id)),
            (_, _, pinned, card) if pinned != old_pinned || card != old_card => None,
            (_, Some(Selection::Server(id)), ..) if now.1 != old_chosen => Some(Pointer::Server(id)),
            _ => return,
        });
    });
    selected
}

/// The switch for the pointer of a stop. A new stop takes the selection by itself, and a note cannot point.
#[component]
pub(super) fn PointerButton(caption: Memo<Caption>, selected: RwSignal<Option<Pointer>>) -> impl IntoView {
    let page = use_page();
    let kept = Memo::new(move |_| match caption.with(Caption::stop) {
        Some(step) => session::read(page, |it| it.editor.story().pointer(step).cloned()),
        None => selected.get(),
    });
    let target = move || selected.get().or_else(|| kept.get());
    let is_set = move || target() == kept.get();
    let toggle = move |_| {
        let pointer = untrack(|| target().filter(|_| !is_set()));
        selected.set(None);
        if let Some(step) = caption.with_untracked(Caption::stop) {
            session::edit(page, |editor| editor.point(step, pointer.clone()));
        }
    };
    let words = move || match target() {
        Some(Pointer::Server(server)) => text!("Point at {server}", server),
        Some(Pointer::Entry(at)) => text!("Point at entry {index}", index = at.index),
        _ => text!("Point at the message"),
    };
    let is_note = move || matches!(caption.get(), Caption::Note(..));
    view! {
        <When holds=move || target().is_some() && !is_note() && session::can_save(page)>
            <button class="point" aria-pressed=move || is_set().to_string() on:click=toggle>
                {move || t(words())}
            </button>
        </When>
    }
}
