//! The playback of a level of the game. The player's moves are the steps of a scenario, and the run is paused after the
//! last one.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::level::Level;
use raft_sim_picture::View;
use raft_sim_scenario::Scenario;

use super::{Drive, Playback};

/// The level of a run.
#[derive(Clone, Debug)]
pub(super) struct ShownLevel {
    level: Arc<Level>,
    /// False once the player has won.
    has_moves: bool,
}

impl Playback {
    /// Replaces the run by a scenario of a level, and goes to its end.
    pub fn show_level(&mut self, level: Arc<Level>, scenario: Scenario, has_moves: bool) {
        *self = Playback::new(scenario);
        // Moves take no simulated time, so this executes all of them.
        self.seek(Time::ZERO);
        self.drive = Drive::Level(ShownLevel { level, has_moves });
    }

    fn shown_level(&self) -> Option<&ShownLevel> {
        if let Drive::Level(shown) = &self.drive { Some(shown) } else { None }
    }

    /// Returns the level of the run.
    pub fn level(&self) -> Option<&Level> {
        self.shown_level().map(|shown| &*shown.level)
    }

    /// Returns true if the run is a level that the player has won.
    pub fn is_won_level(&self) -> bool {
        self.shown_level().is_some_and(|shown| !shown.has_moves)
    }

    /// Returns true if a picture of this width needs room for the moves, or for the card of a win.
    pub fn is_board(&self, width: f64) -> bool {
        self.is_by_hand() || self.shown_level().is_some_and(|shown| shown.has_moves || width >= View::WIDE_BOARD)
    }
}
