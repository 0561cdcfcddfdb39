//! The level that the user has open, and the moves in it.

use std::sync::Arc;

use raft_sim_classroom::game::{Game, Replay};
use raft_sim_engine::share_link::route::Route;
use raft_sim_engine::world::network::Place as Endpoint;
use raft_sim_scenario::text::Text;

/// A level with the moves so far.
#[derive(Clone)]
pub struct OpenGame {
    /// The level and the moves.
    pub game: Game,
    /// The text of the level.
    pub source: Arc<str>,
    /// The thing that the picture shows.
    pub scene: GameScene,
    /// The route to these moves. It is stored, so that the first chunk needs no code of the game.
    pub route: Route,
    /// The number and the name of the level.
    pub title: Text,
}

/// The thing that the picture of a level shows.
#[derive(Clone)]
pub enum GameScene {
    /// The world after the last move.
    Moves,
    /// The read after a win, which finds that a write is lost.
    Read,
    /// The first moves of a replay.
    Replay {
        /// The same moves against correct Raft.
        replay: Arc<Replay>,
        /// The number of moves that are shown.
        moves: usize,
        /// True if the servers follow the rule that the level breaks.
        has_rule: bool,
    },
}

impl OpenGame {
    /// Returns the text of the level for a dialog. Its line `solution` is left out until the player has won.
    pub fn shown_source(&self) -> String {
        let is_shown = |line: &&str| self.game.is_won() || line.split_whitespace().next() != Some("solution");
        self.source.split_inclusive('\n').filter(is_shown).collect()
    }
}

/// Each change of a game makes a new value, so its identity stands for its content.
impl PartialEq for OpenGame {
    fn eq(&self, other: &OpenGame) -> bool {
        std::ptr::eq(self, other)
    }
}

/// Returns the id of the pile on a link.
pub fn pile_id(from: Endpoint, to: Endpoint) -> String {
    let [from, to] = [from, to].map(|end| end.server().map_or_else(|| end.to_string(), |id| id.0.to_string()));
    format!("pile-{from}-{to}")
}
