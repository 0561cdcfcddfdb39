//! Undo on the page: the edits that make one step, and the notice. `playback/edit/undo.rs` has the history.

use raft_core::Time;

use crate::host::scheduler;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::{Applied, Edit, Travel};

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
}

/// Takes note of an edit.
pub(super) fn follow(page: Page, applied: Applied) {
    if applied.is_undo_step {
        show_notice(page, applied.replaced_future.map(Surprise::Branched));
        // One click can make several edits, such as the crash and the start of a restart.
        join(page);
    }
}

/// Lets the further edits of the present browser event be undone together with the previous one.
pub fn join(page: Page) {
    page.update(|model| model.playback.undo.is_joining = true);
    // A spawned task runs only after the current event handler has returned.
    scheduler::spawn(async move { page.update(|model| model.playback.undo.is_joining = false) });
}

/// The whiteboard needs no notice: it has both buttons, and a move there keeps the later steps.
fn show_notice(page: Page, surprise: Option<Surprise>) {
    let is_on_whiteboard = page.layout.get_untracked() == Layout::Whiteboard;
    page.state::<UndoState>().notice.set_if_new(if is_on_whiteboard { None } else { surprise });
}

/// Returns true if the layout has Undo and the history goes on in a direction, and subscribes to that.
pub fn is_possible(page: Page, travel: Travel) -> bool {
    page.version.track();
    // A half-typed caption makes no new version of the run.
    page.track_extras();
    let has_undo = match page.layout.get() {
        Layout::Tools => !page.is_embed,
        Layout::Whiteboard => !page.embed_options.readonly,
        _ => false,
    };
    has_undo && page.read(|playback| playback.undo.next(travel).is_some())
}

/// Takes one step in the history, and pauses.
pub fn travel(page: Page, travel: Travel) {
    let Some(time) = page.read(|playback| Some(playback.undo.next(travel)?.time())) else { return };
    page.apply(Edit::Travel(travel));

    let surprise = if travel == Travel::Undo { Surprise::Undone(time) } else { Surprise::Redone(time) };
    let can_redo = page.read(|playback| playback.undo.next(Travel::Redo).is_some());
    show_notice(page, can_redo.then_some(surprise));
}
