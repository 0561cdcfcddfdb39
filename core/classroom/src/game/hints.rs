//! The hint for a position: the next move of a win, or the latest earlier position from which a win is known.
//!
//! A *position* is identified by the number of the player's moves before it. If no known win continues the game, the
//! search starts at the latest position, and goes back by doubling distances until it finds one. A bisection then looks
//! for a later position that still wins.

use alloc::vec::Vec;

use super::search::{Search, Step};
use super::{Game, Move};

/// The numbers of moves that a search may try: from the position, from an earlier one, and from the level's start.
const BUDGET_FROM_HERE: usize = 8_000;
const BUDGET_FROM_EARLIER: usize = 1_500;
const BUDGET_FROM_START: usize = 40_000;

/// A hint.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hint {
    /// The next move of a win, and the number of moves of this win from here on.
    Move(Move, usize),
    /// No win is known from here, and one is known after this number of moves.
    GoBack(usize),
    /// No win is known from any position of the game.
    NoWin,
}

/// The hints of one level. It remembers the wins that it has found, so that its hints lead along one of them.
#[derive(Default)]
pub struct Hints {
    /// The moves of each known win, from the start of the level.
    wins: Vec<Vec<Move>>,
    work: Option<Work>,
}

/// The searches for one hint. They are valid only while the game has these moves.
struct Work {
    moves: Vec<Move>,
    /// The running search; `None` if the next call of `Hints::advance` must first choose a position.
    search: Option<Search>,
    /// The positions that are still to be searched, by their number of moves, the latest one last.
    left: Vec<usize>,
    /// The position of the present search.
    searched: usize,
    /// The earliest position that is a dead end, or whose search has failed.
    failed: usize,
}

impl Work {
    fn new(game: &Game) -> Work {
        let left = positions(game);
        let failed = left.last().map_or(0, |last| last + 1);
        Work { moves: game.made(), search: None, left, searched: 0, failed }
    }

    /// Returns the next position to search. `winnable` is the latest one with a known win.
    fn next_position(&mut self, winnable: Option<usize>) -> Option<usize> {
        if let Some(position) = self.left.pop()
            && winnable.is_none_or(|winnable| winnable < position)
        {
            return Some(position);
        }

        let middle = (winnable? + self.failed).div_ceil(2);
        (middle < self.failed).then_some(middle)
    }

    fn start_search(&mut self, game: &Game, position: usize) {
        let budget = match position {
            0 => BUDGET_FROM_START,
            _ if position == self.moves.len() => BUDGET_FROM_HERE,
            _ => BUDGET_FROM_EARLIER,
        };
        self.searched = position;
        self.search = Some(Search::new(game.until(position), budget));
    }
}

impl Hints {
    /// Does a small piece of the work for the hint to a game that is not won. Returns `None` until the hint is known.
    pub fn advance(&mut self, game: &Game) -> Option<Hint> {
        if self.wins.is_empty() && !game.level.solution.is_empty() {
            self.wins.push(game.level.solution.clone());
        }

        let moves = game.made();
        let continuations = self.wins.iter().filter_map(|win| win.strip_prefix(&moves[..]));
        if let Some(rest @ [next, ..]) = continuations.min_by_key(|rest| rest.len()) {
            return Some(Hint::Move(*next, rest.len()));
        }

        // A known win is also a win from each position that it shares with the game.
        let shared_moves = |win: &Vec<Move>| win.iter().zip(&moves).take_while(|(a, b)| a == b).count();
        let winnable = self.wins.iter().map(shared_moves).max();

        self.work.take_if(|work| work.moves != moves);
        let work = self.work.get_or_insert_with(|| Work::new(game));
        let Some(search) = &mut work.search else {
            let Some(position) = work.next_position(winnable) else {
                return Some(winnable.map_or(Hint::NoWin, Hint::GoBack));
            };
            work.start_search(game, position);
            return None;
        };

        match search.step() {
            Step::Open => return None,
            Step::Won(win) => self.wins.push(win),
            Step::Failed => work.failed = work.searched,
        }
        work.search = None;
        None
    }
}

/// Returns the positions to search, the latest one last: the last one that is no dead end, and earlier ones at doubling
/// distances. For position 10, these are 0, 2, 6, 8, 9 and 10.
fn positions(game: &Game) -> Vec<usize> {
    let last = (0..game.turns.len()).rev().find(|moves| game.until(*moves).dead_end().is_none());
    let Some(last) = last else { return Vec::new() };

    let mut positions = Vec::new();
    let mut distance = 0;
    while distance < last {
        positions.push(last - distance);
        distance = (2 * distance).max(1);
    }
    positions.push(0);
    positions.reverse();
    positions
}
