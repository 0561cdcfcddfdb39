//! The selection on the whiteboard, and the button that makes it the *pointer* of a stop: the message, entry or server
//! that the stop points at.
//!
//! The author can select a waiting message or a server, or pin a fact with a click. The one that has changed last
//! decides.

use leptos::prelude::*;
use raft_sim_scenario::pointer::Pointer;
use raft_sim_scenario::text;

use super::caption::Caption;
use super::session;
use super::story::position;
use crate::dom::flow::When;
use crate::drawing::emphasis::Fact;
use crate::signal::{SetIfNew as _, react};
use crate::state::page::{Page, use_page};
use crate::state::selection::Selection;
use crate::text::language::t;

/// The signals from which the selection follows, at one time.
#[derive(Clone, Copy)]
struct Inputs {
    /// The version of the run and its number of events.
    position: (u64, u64),
    selection: Option<Selection>,
    pinned: Option<Fact>,
}

/// Returns the thing that the author has selected last at the present moment.
pub(super) fn selection(page: Page) -> RwSignal<Option<Pointer>> {
    let selected = RwSignal::new(None);
    let position = position(page);
    let pinned = Memo::new(move |_| page.focus.with(|focus| focus.pinned));
    let read_inputs =
        move || Inputs { position: position.get(), selection: page.selection.get(), pinned: pinned.get() };

    let mut latest = untrack(read_inputs);
    react(move || {
        let new = read_inputs();
        let old = std::mem::replace(&mut latest, new);

        if new.position != old.position {
            // Each moment begins without a pointer, even if a server is still selected after a move from its menu.
            if new.pinned.is_some() {
                untrack(|| page.pin(None));
            }
            // The next run of this effect must not mistake the removed pin for a click.
            latest.pinned = None;
            selected.set_if_new(None);
        } else if new.pinned != old.pinned && (new.pinned.is_some() || new.selection == old.selection) {
            // A pin that only ends with its selection leaves the choice to the new selection.
            selected.set_if_new(pointer_to(page, new.pinned));
        } else if new.selection != old.selection {
            selected.set_if_new(pointer_to(page, new.selection.and_then(Selection::fact)));
        }
    });
    selected
}

fn pointer_to(page: Page, fact: Option<Fact>) -> Option<Pointer> {
    match fact? {
        Fact::Message(id) => page.world(|world| world.select(id)).map(Pointer::Message),
        Fact::Entry(at) => Some(Pointer::Entry(at)),
        Fact::Server(id) => Some(Pointer::Server(id)),
        _ => None,
    }
}

/// The switch for the pointer of a stop. A new stop takes the selection by itself, and a note cannot point.
#[component]
pub(super) fn PointerButton(caption: Memo<Caption>, selected: RwSignal<Option<Pointer>>) -> impl IntoView {
    let page = use_page();
    let stop_pointer = Memo::new(move |_| match caption.with(Caption::stop) {
        Some(step) => session::read(page, |session| session.editor.story().steps.get(step)?.pointer().cloned()),
        None => selected.get(),
    });
    let target = move || selected.get().or_else(|| stop_pointer.get());
    let points_at_target = move || target() == stop_pointer.get();

    let toggle = move |_| {
        let pointer = untrack(|| if points_at_target() { None } else { target() });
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
            <button class="point" aria-pressed=move || points_at_target().to_string() on:click=toggle>
                {move || t(words())}
            </button>
        </When>
    }
}
