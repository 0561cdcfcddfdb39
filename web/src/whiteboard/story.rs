//! The state of the whiteboard beside its run: its position, and the effect of each key.

use raft_sim_picture::moment::Pointed;
use raft_sim_scenario::text;

use super::session::{self, StoryStore};
use super::{draft, stops};
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::page::{Dialog, Page};
use crate::state::playback::{Playback, Travel};
use crate::state::run::undo;
use crate::state::selection::Selection;
use crate::state::story::mode::ByHand;

/// The directions for [`stops::neighbour`].
const FORWARD: bool = true;
const BACKWARD: bool = false;

/// Returns the number of finished steps, and subscribes to it.
pub(super) fn steps_done(page: Page) -> usize {
    page.watch(|playback| playback.run().steps_done())
}

/// Goes to the end of the story.
pub(super) fn show_end(page: Page) {
    show_steps(page, page.scenario().steps.len());
}

/// Goes to the moment after a number of steps.
pub(super) fn show_steps(page: Page, steps: usize) {
    draft::close(page);
    page.hide_menu();
    page.change(|playback| playback.show_steps(steps));
}

/// Removes a move of the story. The captions stay.
pub(super) fn remove_move(page: Page, step: usize) {
    session::edit(page, |editor| editor.remove_move(step).unwrap_or_else(|why| page.refuse(why)));
}

/// Undoes or redoes an edit. Returns false if there is none.
pub(super) fn travel(page: Page, travel: Travel) -> bool {
    let is_possible = untrack(|| undo::is_possible(page, travel));
    if is_possible {
        page.hide_menu();
        draft::draft(page).refusal.set(None);
        undo::travel(page, travel);
    }
    is_possible
}

/// Returns a memo with the version of the run and its number of events, so it changes with the run and the moment.
pub(super) fn position(page: Page) -> Memo<(u64, u64)> {
    Memo::new(move |_| page.watch(|playback| (playback.version(), playback.world().events())))
}

/// Executes the command of a key, and returns true if it was used. Returns `None` if the key has its usual effect.
pub fn command(page: Page, command: Command) -> Option<bool> {
    let show_neighbour = |is_forward| {
        let Some(stop) = untrack(|| stops::neighbour(page, is_forward)) else { return false };
        stops::show(page, &stop);
        true
    };

    match command {
        Command::Play | Command::StepForward | Command::NextSection | Command::NextListedEvent => {
            return Some(show_neighbour(FORWARD));
        }
        Command::StepBack | Command::PreviousSection => return Some(show_neighbour(BACKWARD)),
        Command::End => show_end(page),
        Command::Undo => return Some(travel(page, Travel::Undo)),
        Command::Redo => return Some(travel(page, Travel::Redo)),
        Command::Close | Command::FullScreen | Command::Help | Command::Scenarios | Command::Share => return None,
        Command::Server(_) | Command::Crash | Command::Pause | Command::Timeout | Command::Write => return None,
        Command::Deliver | Command::Drop | Command::Duplicate => return None,
        Command::Heal | Command::Isolate | Command::SavedWork => return None,
        _ => return Some(false),
    }
    Some(true)
}

/// Keeps the state of the whiteboard in step with the run, while the current owner exists.
pub fn follow(page: Page, store: StoryStore) {
    draft::follow(page, store);
    page.state::<ByHand>().make_move.set(Some(session::make_move));
    session::follow(page);

    // A message id can mean another message at another moment, so each change of position resets the card.
    let position = position(page);
    react(move || {
        position.get();
        untrack(|| open_pointed_message(page));
    });

    react(move || {
        if page.dialog.get() == Some(Dialog::Share)
            && let Some(why) = draft::draft(page).problem.get_untracked()
        {
            page.close_dialog();
            draft::draft(page).is_asked.set_if_new(false);
            page.inform(text!("Correct the start before you share it."), why);
        }
    });

    // The whiteboard does not play, so an embed skips the poster that would start the run.
    react(move || {
        if page.poster.get() {
            page.hide_poster();
        }
    });
}

/// Opens the card of the message that the present stop points at, and closes any other.
fn open_pointed_message(page: Page) {
    // The whiteboard's views outlive it by a frame, in which the card already belongs to the next layout.
    if !page.read(Playback::is_by_hand) {
        return;
    }

    match page.read(|playback| playback.pointed().and_then(Pointed::message)) {
        Some(id) => page.select(Selection::Message(id)),
        None => page.forget_card(),
    }
}
