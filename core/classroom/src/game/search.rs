//! The search for a win from one position, in steps that are short enough for a frame of the page.
//!
//! It first tries all sequences of two moves. There are too many longer ones, so a best-first search follows, which
//! prefers the positions that are nearest to the level's solution. Terms grow without end, so it keeps a position only
//! if one of its [`Fact`]s, or a pair of them, is new at this distance. Finally, it shortens the win.
//!
//! This finds many wins, but a failure proves nothing.
//!
//! A *fact* is something that holds in a position, such as "S2 is a candidate". The *distance* is the estimate of
//! [`Landmarks`] for the effort to win. An *opening* is the first two moves from the start of the search.

use alloc::vec::Vec;

use raft_sim_engine::world::event_log::Trace;

use super::landmarks::{Fact, HASH_FACTOR, Landmarks, facts};
use super::{Game, Handling, Move};

/// The number of bits that record the pairs of facts.
const BITS: usize = 1 << 22;

/// The most positions that wait for their turn, which limits the memory.
const MAX_OPEN: usize = 1_000;

/// The cost of a position that has no new fact, but only a new pair of them.
const NO_NEW_FACT_COST: u32 = 4;

pub(super) struct Search {
    start: Game,
    stage: Stage,
    landmarks: Landmarks,
    /// The positions to go on from, each with its cost. The cheapest one is the last.
    open: Vec<(u32, Game)>,
    /// A bit set with the hashes of the facts and pairs so far.
    seen: Vec<u64>,
    /// The number of moves that the best-first stage may still try. The other stages do not count theirs.
    budget: usize,
}

/// The stages of a search, in their order. A `win` has only the moves after the start of the search.
enum Stage {
    /// Try each second move after each of these.
    TwoMoves {
        first_moves: Vec<Move>,
    },
    BestFirst,
    /// Try to leave out the move with this index.
    Shorten {
        win: Vec<Move>,
        index: usize,
    },
    /// Try to beat the win with one of these openings and a third move.
    ThreeMoves {
        win: Vec<Move>,
        openings: Vec<[Move; 2]>,
    },
}

impl Stage {
    /// Returns the stage for a win that cannot be shorter, so that nothing is left to try.
    fn finished(win: Vec<Move>) -> Stage {
        Stage::ThreeMoves { win, openings: Vec::new() }
    }
}

pub(super) enum Step {
    Open,
    /// All moves of a win, from the start of the level.
    Won(Vec<Move>),
    Failed,
}

impl Search {
    pub(super) fn new(start: Game, budget: usize) -> Search {
        let stage = match winning_move(&start) {
            Some(only) => Stage::finished(Vec::from([only])),
            None => Stage::TwoMoves { first_moves: moves(&start) },
        };
        let landmarks = Landmarks::of(&start);
        let open = Vec::from([(0, start.clone())]);
        Search { start, stage, landmarks, open, seen: alloc::vec![0; BITS / 64], budget }
    }

    /// Tries the moves of one position. The search is over once this returns a win or a failure.
    pub(super) fn step(&mut self) -> Step {
        // The next stage is `BestFirst`, unless the called method sets another one.
        match core::mem::replace(&mut self.stage, Stage::BestFirst) {
            Stage::TwoMoves { first_moves } => self.try_first_move(first_moves),
            Stage::BestFirst => self.expand_cheapest(),
            Stage::Shorten { win, index } => self.shorten(win, index),
            Stage::ThreeMoves { win, openings } => self.try_opening(win, openings),
        }
    }

    fn try_first_move(&mut self, mut first_moves: Vec<Move>) -> Step {
        let Some(first) = first_moves.pop() else { return self.expand_cheapest() };
        self.stage = match winning_move(&after(&self.start, &[first])) {
            Some(second) => Stage::finished(Vec::from([first, second])),
            None => Stage::TwoMoves { first_moves },
        };
        Step::Open
    }

    fn expand_cheapest(&mut self) -> Step {
        let Some((_, game)) = self.open.pop() else { return Step::Failed };
        if self.budget == 0 {
            return Step::Failed;
        }

        for continuation in continuations(&game) {
            self.budget = self.budget.saturating_sub(continuation.len());
            let next = after(&game, &continuation);
            if next.is_won() {
                self.start_shortening(&next);
                break;
            }

            let facts = facts(&next, &[]);
            let distance = self.landmarks.distance(&facts);
            if let Some(extra_cost) = self.record(&facts, distance) {
                let cost = distance + extra_cost + next.turns.len() as u32;
                self.open.insert(self.open.partition_point(|(other, _)| *other > cost), (cost, next));
            }
        }

        self.open.drain(..self.open.len().saturating_sub(MAX_OPEN));
        Step::Open
    }

    fn start_shortening(&mut self, won: &Game) {
        let moves_before_start = self.start.turns.len() - 1;
        self.stage = Stage::Shorten { win: won.made().split_off(moves_before_start), index: 0 };
    }

    /// Leaves one move of a win out, if it still wins then, perhaps with another last move.
    fn shorten(&mut self, win: Vec<Move>, index: usize) -> Step {
        if index >= win.len() {
            // The search imitates the level's solution, even where other servers would save a restart or an election.
            // So a win of four or five moves can hide one of three.
            let openings = if matches!(win.len(), 4 | 5) { openings(&self.start) } else { Vec::new() };
            return self.try_opening(win, openings);
        }

        let mut kept = [&win[..index], &win[index + 1..]].concat();
        kept.pop();
        let before_last = after(&self.start, &kept);
        let shorter = after(&before_last, winning_move(&before_last).as_slice());

        if shorter.is_won() {
            self.start_shortening(&shorter);
        } else {
            self.stage = Stage::Shorten { win, index: index + 1 };
        }
        Step::Open
    }

    /// Tries to win with the next opening and one more move. After the last opening, the known win is the result.
    fn try_opening(&mut self, win: Vec<Move>, mut openings: Vec<[Move; 2]>) -> Step {
        let Some(opening) = openings.pop() else { return Step::Won([self.start.made(), win].concat()) };
        let opened = after(&self.start, &opening);
        if let Some(last) = winning_move(&opened) {
            return Step::Won(after(&opened, &[last]).made());
        }

        self.stage = Stage::ThreeMoves { win, openings };
        Step::Open
    }

    /// Records the facts of a position. Returns the position's extra cost; `None` if nothing in it is new.
    fn record(&mut self, facts: &[Fact], distance: u32) -> Option<u32> {
        let mut has_new_fact = false;
        let mut has_new_pair = false;
        for (index, fact) in facts.iter().enumerate() {
            has_new_fact |= self.mark_seen(fact.digest, distance);
            for other in &facts[..index] {
                has_new_pair |= self.mark_seen(fact.digest.wrapping_add(other.digest), distance);
            }
        }
        if has_new_fact { Some(0) } else { has_new_pair.then_some(NO_NEW_FACT_COST) }
    }

    /// Returns true if the digest was new at this distance.
    fn mark_seen(&mut self, digest: u64, distance: u32) -> bool {
        let bit = ((digest ^ u64::from(distance)).wrapping_mul(HASH_FACTOR) >> 32) as usize % BITS;
        let mask = 1 << (bit % 64);
        let word = &mut self.seen[bit / 64];
        let is_new = *word & mask == 0;
        *word |= mask;
        is_new
    }
}

fn moves(game: &Game) -> Vec<Move> {
    game.moves().into_iter().filter(|next| *next != Move::GiveUp).collect()
}

/// Returns the sequences of two moves, without the many that handle a single message.
fn openings(game: &Game) -> Vec<[Move; 2]> {
    let large_moves = |game: &Game| moves(game).into_iter().filter(|next| !matches!(next, Move::Message { .. }));
    let mut openings = Vec::new();
    for first in large_moves(game) {
        openings.extend(large_moves(&after(game, &[first])).map(|second| [first, second]));
    }
    openings
}

fn winning_move(game: &Game) -> Option<Move> {
    moves(game).into_iter().find(|next| after(game, &[*next]).is_won())
}

/// Returns the game after some moves. Impossible ones are skipped.
fn after(game: &Game, moves: &[Move]) -> Game {
    let mut game = game.clone();
    for next in moves {
        game.play_into(*next, Trace::silent());
    }
    game
}

/// Returns the moves to try from a position: single ones, and pairs whose first move alone changes little.
fn continuations(game: &Game) -> Vec<Vec<Move>> {
    let mut continuations = Vec::new();
    for next in moves(game) {
        match next {
            // Drops are not tried, because leaving a message undelivered has the same effect.
            Move::Message { how: Handling::Drop, .. } => {}
            Move::Crash(id) => continuations.push(Vec::from([next, Move::Restart(id)])),
            Move::Timer(id) => {
                let others = game.world().ids().filter(|other| *other != id);
                continuations.extend(others.map(|other| Vec::from([next, Move::talk(id, other)])));
                continuations.push(Vec::from([next]));
            }
            _ => continuations.push(Vec::from([next])),
        }
    }
    continuations
}
