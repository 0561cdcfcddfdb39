//! The solutions in a link to the map of the game.

use std::cell::Cell;

use raft_sim_classroom::game::Solutions;

use super::text as texts;
use crate::state::page::Page;
use crate::text::common;

/// The solutions in the link that opens the map.
#[derive(Default)]
pub(super) struct LinkedSolutions(pub Cell<Option<Solutions>>);

/// Lets the next map show the solutions in a link. Returns false if the link has an error.
pub fn take_link(page: Page, link: &str) -> bool {
    match Solutions::read(link) {
        Ok(solutions) => page.state::<LinkedSolutions>().0.set(Some(solutions)),
        Err(why) => {
            page.show_error(texts::NO_LINK, common::error(why), "");
            return false;
        }
    }
    true
}
