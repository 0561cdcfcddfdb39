//! The search for an event or a condition.
//!
//! It can take many frames: [`start_search`] hands it to the playback, and [`ended`] gets its result.

use std::cell::{Cell, RefCell};

use raft_core::Time;
use raft_sim_engine::timeline::go_to::{Goal, Stop};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::state::page::Page;
use crate::state::playback::{InVain, Playback, SearchEnd};
use crate::text::common;

/// The simulated time that a search for an event covers.
const EVENT_LIMIT_SECONDS: u64 = 600;

/// The same for the user's program, which plays much more slowly than the built-in Raft.
const PROGRAM_LIMIT_SECONDS: u64 = 60;

/// The state of a search for a moment.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Find {
    /// There is no search.
    #[default]
    Idle,
    /// The search runs.
    Looks {
        /// The target, in words.
        what: Text,
        /// The message for a search without a result.
        failing: Text,
    },
    /// The result.
    Said {
        /// The result, in words.
        message: Text,
        /// The version of the run of which it is true.
        version: u64,
    },
}

/// The state of the card, which the keys use while it is closed.
pub(super) struct GoToState {
    /// [`start_search`] sets it, and [`ended`] or *Cancel* replaces it. Any other action ends the search without
    /// changing it, so `Looks` counts only while the model is seeking.
    pub find: RefCell<Find>,
    /// The last selected kind of event.
    pub kind: Cell<Stop>,
}

impl Default for GoToState {
    fn default() -> Self {
        GoToState { find: RefCell::default(), kind: Cell::new(Stop::Election) }
    }
}

/// Shows the state of the search.
pub(super) fn show_status(page: Page, find: Find) {
    page.state::<GoToState>().find.replace(find);
    // `find` is not a signal, so notify `page.moment`, to which `SearchStatus` subscribes.
    page.notify_moment();
}

/// Shows the result of a search.
pub fn ended(page: Page, result: SearchEnd) {
    let Find::Looks { what, failing } = page.state::<GoToState>().find.take() else { return };
    let message = match result {
        SearchEnd::Found => texts::found(what, common::moment(page.now())),
        SearchEnd::Nowhere => failing,
        SearchEnd::Unanswered(at) => texts::unanswered(what, common::moment(at)),
    };
    show_status(page, Find::Said { message, version: page.read(Playback::version) });
}

/// Starts a search that covers at most this simulated time.
pub fn start_search(page: Page, goal: Goal, within: Time, in_vain: InVain, find: Find) {
    page.hide_poster();
    page.change(|playback| playback.start_search(goal, within, in_vain));
    show_status(page, find);
}

/// Goes to the next or previous event of the selected kind.
pub fn go(page: Page, forward: bool) {
    let kind = page.state::<GoToState>().kind.get();
    let goal = if forward { Goal::Next(kind) } else { Goal::Previous(kind) };
    let what = Text::from(texts::kind(kind));
    let has_program = page.read(|playback| playback.has_live_program());
    let seconds = if has_program { PROGRAM_LIMIT_SECONDS } else { EVENT_LIMIT_SECONDS };
    let failing =
        if forward { texts::none_after(what.clone(), texts::limit(seconds)) } else { texts::none_before(what.clone()) };

    start_search(page, goal, Time::seconds(seconds), InVain::Return, Find::Looks { what, failing });
}
