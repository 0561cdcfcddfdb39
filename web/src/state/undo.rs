//! Undo on the page: the changes that count, and the notice. `playback/undo.rs` has the history.
//!
//! A change takes a [`Checkpoint`] first, and passes it to [`remember`] afterwards.

use std::cell::Cell;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_classroom::whiteboard::Drawing;

use super::activity::Layout;
use super::app_state::Page;
use super::playback::undo::{self, Checkpoint, Travel};
use crate::dom::signal::SetIfNew as _;

/// A change of the run that the user may not expect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Surprise {
    /// An action has replaced the run after this time.
    Branched(Time),
    /// Undo has returned to this time.
    Undone(Time),
    /// Redo has returned to this time, and can go on.
    Redone(Time),
}

/// The state of Undo outside the run.
#[derive(Default)]
pub struct UndoState {
    /// The subject of the notice.
    pub notice: RwSignal<Option<Surprise>>,
    /// True if the further changes of the present browser event get no checkpoint. Only [`skip`] writes it.
    is_skipping: Cell<bool>,
}

/// Adds a checkpoint to the history if the run has changed since. The whiteboard's editor has the history of its moves.
pub fn remember(page: Page, before: Checkpoint) {
    let state = page.state::<UndoState>();
    if state.is_skipping.get() || page.read(|playback| playback.is_by_hand() || !before.is_outdated(playback)) {
        return;
    }

    // One click can make several steps, such as the crash and the start of a restart.
    skip(page);

    let has_branched = page.read(|playback| before.has_become_branch(playback));
    state.notice.set_if_new(has_branched.then(|| Surprise::Branched(before.time())));
    page.update(|model| model.playback.undo.remember(before));
}

/// Lets the further changes of the present browser event be undone together with the previous change.
pub fn skip(page: Page) {
    let state = page.state::<UndoState>();
    state.is_skipping.set(true);
    // A spawned task runs only after the current event handler has returned.
    leptos::task::spawn_local(async move { state.is_skipping.set(false) });
}

/// Returns true in the sandbox if the history goes on in a direction, and subscribes to that.
pub fn is_possible(page: Page, travel: Travel) -> bool {
    page.version.track();
    let is_sandbox = page.layout.get() == Layout::Tools && !page.is_embed;
    is_sandbox && page.read(|playback| playback.undo.next(travel).is_some())
}

/// Takes one step in the history, and pauses. `story` is the present one, if the step changes a caption.
pub fn travel(page: Page, travel: Travel, story: Option<Drawing>) {
    let Some(time) = page.read(|playback| playback.undo.next(travel).map(Checkpoint::time)) else { return };

    // The selected server or message can be missing in the other version.
    page.reset_selections();
    page.change(|playback| undo::travel(playback, travel, story));

    page.repaint();
    let surprise = if travel == Travel::Undo { Surprise::Undone(time) } else { Surprise::Redone(time) };
    let can_redo = page.read(|playback| playback.undo.next(Travel::Redo).is_some());
    page.state::<UndoState>().notice.set(can_redo.then_some(surprise));
}
