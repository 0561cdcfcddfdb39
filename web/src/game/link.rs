//! The routes of the game. The home page runs this code, so it needs nothing else of the game.

use raft_library::levels;
use raft_sim_classroom::game::Move;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};

use crate::host::storage;

/// The name under which the browser stores the link with the player's solutions.
pub(super) const STORED: &str = "levels";

/// Returns the first level for a newcomer, and the map for a player with a win.
pub fn entrance() -> Route {
    if storage::read(STORED).text.is_empty() { shipped(levels::NAMES[0]).into() } else { Overlay::Map.into() }
}

/// Returns the place of a shipped level.
pub(super) fn shipped(name: &str) -> Place {
    Place::Level(name.into())
}

/// Returns the route to a level after some moves.
pub(super) fn with_moves(level: Place, moves: &[Move]) -> Route {
    Route { moves: (!moves.is_empty()).then(|| Move::write_all(moves)), ..level.into() }
}
