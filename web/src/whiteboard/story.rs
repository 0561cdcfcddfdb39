//! The state of the whiteboard beside its run: the open card, and the effect of each key.

use leptos::prelude::*;
use raft_sim_picture::moment::Pointed;
use raft_sim_scenario::{Scenario, text};

use super::session::{self, StoryStore};
use super::{draft, stops};
use crate::components::board::pile_id;
use crate::dom::browser;
use crate::dom::signal::{SetIfNew as _, react};
use crate::state::actions::message_action;
use crate::state::app_state::{Dialog, Page};
use crate::state::keymap::Command;
use crate::state::mode::ByHand;

/// The directions for [`stops::neighbour`].
const FORWARD: bool = true;
const BACKWARD: bool = false;

/// The message whose card is open.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum OpenCard {
    /// The one that the last move has delivered, if it has.
    #[default]
    Delivered,
    /// A waiting one, by its number.
    Waiting(u64),
    /// None, because the user has closed the card.
    Closed,
}

/// The state of the whiteboard.
#[derive(Default)]
pub(super) struct StoryState {
    pub card: RwSignal<OpenCard>,
}

pub(super) fn story(page: Page) -> &'static StoryState {
    page.state()
}

/// Closes the card, and returns the focus to the pile of its message.
pub(super) fn close_card(page: Page) {
    let open = story(page).card.get_untracked();
    let pile = page.world(|world| {
        let flight = world.flights().into_iter().find(|flight| open == OpenCard::Waiting(flight.id))?;
        Some(pile_id(flight.from, flight.to))
    });
    if let Some(pile) = pile {
        browser::focus(&pile);
    }

    story(page).card.set(OpenCard::Closed);
}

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
    let scenario = Scenario::clone(&page.scenario());
    draft::close(page);
    page.is_menu_open.set_if_new(false);
    page.change(|playback| playback.show_steps(scenario, steps));
}

/// Removes a move of the story. The captions stay.
pub(super) fn remove_move(page: Page, step: usize) {
    session::edit(page, |editor| editor.remove_move(step).unwrap_or_else(|why| page.refuse(why)));
}

/// Returns a memo with the version of the run and its number of events, so it changes with the run and the moment.
pub(super) fn position(page: Page) -> Memo<(u64, u64)> {
    Memo::new(move |_| page.watch(|playback| (playback.version(), playback.world().events())))
}

/// Executes the command of a key, and returns true if it was used. Returns `None` if the key has its usual effect.
pub fn command(page: Page, command: Command) -> Option<bool> {
    let open = story(page).card.get_untracked();
    let show_neighbour = |is_forward| {
        let Some(stop) = untrack(|| stops::neighbour(page, is_forward)) else { return false };
        stops::show(page, &stop);
        true
    };

    match (command, open) {
        (Command::Play | Command::StepForward | Command::NextSection | Command::NextListedEvent, _) => {
            return Some(show_neighbour(FORWARD));
        }
        (Command::StepBack | Command::PreviousSection, _) => return Some(show_neighbour(BACKWARD)),
        (Command::End, _) => show_end(page),
        (Command::Deliver | Command::Drop | Command::Duplicate, OpenCard::Waiting(id)) => {
            let is_held = false;
            page.act_on_message(id, message_action(command, is_held));
        }
        (Command::Close, OpenCard::Waiting(_)) if !page.is_menu_open.get_untracked() => close_card(page),
        (Command::Close | Command::FullScreen | Command::Help | Command::Scenarios | Command::Share, _) => return None,
        (Command::Server(_) | Command::Crash | Command::Pause | Command::Timeout | Command::Write, _) => return None,
        (Command::Heal | Command::Isolate | Command::SavedWork, _) => return None,
        _ => return Some(false),
    }
    Some(true)
}

/// Keeps the state of the whiteboard in step with the run, while the current owner exists.
pub fn follow(page: Page, store: StoryStore) {
    let card = story(page).card;
    draft::follow(page, store);
    page.state::<ByHand>().make_move.set(Some(session::make_move));
    session::follow(page);

    // A message id can mean another message at another moment, so each change of position resets the card.
    let position = position(page);
    react(move || {
        position.get();
        let pointed = page.read(|playback| playback.pointed().and_then(Pointed::message));
        card.set_if_new(pointed.map_or(OpenCard::Delivered, OpenCard::Waiting));
    });

    react(move || {
        if page.dialog.get() == Some(Dialog::Share)
            && let Some(why) = draft::draft(page).problem.get_untracked()
        {
            page.dialog.set(None);
            page.inform(text!("Correct the start before you share it."), why);
        }
    });

    // The whiteboard does not play, so an embed skips the poster that would start the run.
    react(move || {
        if page.poster.get() {
            page.poster.set(false);
        }
    });
}
