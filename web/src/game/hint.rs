//! The hint that the player sees.
//!
//! Help has three sources: a level's *guide* names each move while the player follows it, its *written* hints are fixed
//! texts, and a *search* looks for a win from the present position. The search runs in slices after the frames, so the
//! board always reacts.

use std::cell::{Cell, RefCell};

use raft_sim_classroom::game::{Game, Hint, Hints, Move};

use crate::host::scheduler::{self, Job};
use crate::signal::*;
use crate::state::page::Page;

static SEARCH: Job = Job::idle();

/// The state of the hint.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum ShownHint {
    #[default]
    Hidden,
    /// One of the level's own hints, from 0. The first gives the idea, and the others describe the start.
    Written(usize),
    Searching,
    Found(Hint),
}

#[derive(Default)]
struct LevelHints {
    shown: RwSignal<ShownHint>,
    search: RefCell<Hints>,
    /// The number of the level's own hints that the player has read.
    read_count: Cell<usize>,
}

fn state(page: Page) -> &'static LevelHints {
    page.state()
}

/// Returns the state of the hint, and subscribes to it.
pub(super) fn shown(page: Page) -> ShownHint {
    state(page).shown.get()
}

/// Returns the move that the guide or the hint suggests, and subscribes to it.
pub(super) fn suggested(page: Page) -> Option<Move> {
    match shown(page) {
        ShownHint::Found(Hint::Move(next, _)) => Some(next),
        _ => page.game.with(|open| Some(open.as_ref()?.game.guide()?.0)),
    }
}

/// Forgets the hints of the previous level.
pub(super) fn forget(page: Page) {
    state(page).search.take();
    state(page).read_count.set(0);
}

/// Removes the hint of the previous position. The search for a new one starts by itself at a dead end, and after the
/// player has left the guide.
pub(super) fn follow(page: Page, game: &Game) {
    SEARCH.end();
    state(page).shown.set_if_new(ShownHint::Hidden);

    let has_left_guide = game.level().has_guide() && game.guide().is_none();
    if !game.is_won() && (has_left_guide || game.dead_end().is_some()) {
        search(page, game.clone());
    }
}

/// Shows the next hint: at the start first the level's own ones, and otherwise one for the position.
pub(super) fn show_next(page: Page, game: Game) {
    let LevelHints { shown, read_count, .. } = state(page);
    let written_count = game.level().hints().len();

    // A guide already names the move, and correct Raft has no win to search for.
    let is_unwinnable = game.allows(Move::GiveUp) && game.level().broken_rule().is_none();
    let is_search_needless = game.guide().is_some() || is_unwinnable;
    let repeats_written = written_count > 0 && is_search_needless;
    let has_unread_at_start = game.made().is_empty() && read_count.get() < written_count;

    if repeats_written || has_unread_at_start {
        let index = read_count.get() % written_count;
        read_count.set(read_count.get() + 1);
        shown.set(ShownHint::Written(index));
    } else {
        show_for_position(page, game);
    }
}

/// Searches for a hint to the position. A player who has read no written hint first gets the level's idea instead.
pub(super) fn show_for_position(page: Page, game: Game) {
    let LevelHints { shown, read_count, .. } = state(page);
    let has_idea = !game.level().hints().is_empty() && !game.level().has_guide();

    if has_idea && read_count.get() == 0 && game.dead_end().is_none() {
        read_count.set(1);
        shown.set(ShownHint::Written(0));
    } else {
        search(page, game);
    }
}

/// Searches for the hint to a position.
fn search(page: Page, game: Game) {
    let LevelHints { shown, search, .. } = state(page);
    shown.set(ShownHint::Searching);

    // The closure returns true to end the job.
    SEARCH.start(move || {
        let found = scheduler::work(|| search.borrow_mut().advance(&game), Option::is_none);
        match found {
            Some(hint) => shown.set(ShownHint::Found(hint)),
            // The level waits behind the library, and must not return with a search that has ended.
            None if !page.has_level() => shown.set(ShownHint::Hidden),
            None => {}
        }
        found.is_some() || !page.has_level()
    });
}
