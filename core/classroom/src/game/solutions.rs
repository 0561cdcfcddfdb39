//! The link with all wins of a player: `#solved=NAME.MOVES.NAME.MOVES.end`.
//!
//! It stores moves and no results: whoever opens it plays the moves again, and so checks each win.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_engine::share_link::{LinkError, SOLVED_END, SOLVED_LINK};
use raft_sim_scenario::text::Text;

use super::{Game, Move};
use crate::level::Level;

/// The start of the link to a level. `&moves=…` can follow its name.
pub const LEVEL_LINK: &str = "#level=";

/// The moves of a player for each level, by the name of the level.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Solutions(Vec<(String, String)>);

impl Solutions {
    /// Reads the link with all solutions, or the URL of one level with its moves. Characters after it do no harm.
    pub fn read(link: &str) -> Result<Solutions, Text> {
        if let (Some(name), Some(moves)) = (Solutions::part(link, LEVEL_LINK), Solutions::part(link, "&moves=")) {
            return Ok(Solutions(Vec::from([(name.into(), moves.into())])));
        }

        let no_link = || text!("this link has no solutions of levels: it is under the map, and has \"#solved=\"");
        let (_, rest) = link.split_once(SOLVED_LINK).ok_or_else(no_link)?;

        let end_word = SOLVED_END.trim_start_matches('.');
        let mut words = rest.split('.').map(leading_word);
        let mut all = Vec::new();
        loop {
            match (words.next(), words.next()) {
                (Some(name), _) if name == end_word => return Ok(Solutions(all)),
                (Some(name), Some(moves)) => all.push((name.into(), moves.into())),
                _ => return Err(LinkError::Cut.text()),
            }
        }
    }

    /// Returns the value after the name of a part of a link, such as `&moves=`.
    pub fn part<'a>(link: &'a str, name: &str) -> Option<&'a str> {
        Some(leading_word(link.split_once(name)?.1))
    }

    /// Replaces the number of each level, from 1, by its name.
    #[cfg(feature = "class-lists")]
    pub(crate) fn with_names(mut self, names: &[&str]) -> Solutions {
        for (level, _) in &mut self.0 {
            if let Some(name) = level.parse().ok().and_then(|number: usize| names.get(number.checked_sub(1)?)) {
                *level = (*name).into();
            }
        }
        self
    }

    /// Returns the link, from `#` on.
    pub fn link(&self) -> String {
        let pairs: String = self.0.iter().map(|(name, moves)| format!("{name}.{moves}.")).collect();
        [SOLVED_LINK, &pairs, SOLVED_END.trim_start_matches('.')].concat()
    }

    /// Returns true if it has no solution.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the won game of a level, or the reason why its moves do not win; `None` if it has no moves for it.
    pub fn game(&self, level: &Arc<Level>) -> Option<Result<Game, Text>> {
        let (_, moves) = self.0.iter().find(|(name, _)| name == level.name())?;
        Some(Game::read(level.clone(), moves).and_then(|game| match game.is_won() {
            true => Ok(game),
            false => Err(text!("the moves do not reach the goal")),
        }))
    }

    /// Adds a won game, unless it has a win with as few moves.
    pub fn add(&mut self, game: &Game) {
        let level = game.level();
        let moves = game.made();
        let known_win = self.game(level).and_then(Result::ok);
        if known_win.is_none_or(|known| known.made().len() > moves.len()) {
            // Moves that do not win here may come from a newer release. They stay, behind the win that counts.
            let wins = |moves: &str| Game::read(level.clone(), moves).is_ok_and(|game| game.is_won());
            self.0.retain(|(name, moves)| name != level.name() || !wins(moves));
            let place = self.0.iter().position(|(name, _)| name == level.name()).unwrap_or(self.0.len());
            self.0.insert(place, (level.name().into(), Move::write_all(&moves)));
        }
    }
}

impl Game {
    /// Returns the game after the moves in a link.
    pub fn read(level: Arc<Level>, moves: &str) -> Result<Game, Text> {
        let mut game = Game::new(level);
        for (next, n) in Move::read_all(moves)?.into_iter().zip(1_usize..) {
            game.continue_after_goal();
            if !game.play(next) {
                return Err(text!("move {n} is not possible in this level", n));
            }
        }
        Ok(game)
    }
}

fn leading_word(text: &str) -> &str {
    &text[..text.find(|c: char| !c.is_ascii_alphanumeric() && c != '-').unwrap_or(text.len())]
}
