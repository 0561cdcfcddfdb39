//! The search for a win from one position, in steps that are short enough for a frame of the page.
//!
//! It first tries all sequences of two moves. Longer wins have too many neighbours for that, so it then goes on from
//! the position that is nearest to the level's solution. Terms grow without end, so it keeps a position only if some pair
//! of its facts has never held together at this distance. This finds many wins, and proves nothing.

use alloc::vec::Vec;

use raft_sim_engine::world::event_log::Trace;

use super::landmarks::{Fact, Landmarks, facts};
use super::{Game, Handling, Move};

/// The number of bits that record the pairs of facts.
const BITS: usize = 1 << 22;

/// The most positions that wait for their turn, which limits the memory.
const MAX_OPEN: usize = 1_000;

/// The cost of a position that has no new fact, but only a new pair of them.
const FAMILIAR: u32 = 4;

/// A search.
pub(super) struct Search {
    start: Game,
    /// The first moves whose second moves are still to be tried.
    first_moves: Vec<Move>,
    landmarks: Landmarks,
    /// The positions to go on from, each with its cost. The cheapest one is the last.
    open: Vec<(u32, Game)>,
    seen: Vec<u64>,
    /// The number of moves that it may still try.
    budget: usize,
    /// The win that is being shortened, and the place of the next move to leave out.
    win: Option<(Vec<Move>, usize)>,
    /// A win that needs each of its moves, and the openings from which a win in three moves is still to be tried.
    shortened: Option<(Vec<Move>, Vec<[Move; 2]>)>,
}

/// The result of a step.
pub(super) enum Step {
    Open,
    /// All moves of a win, from the start of the level.
    Won(Vec<Move>),
    Failed,
}

impl Search {
    pub(super) fn new(start: Game, budget: usize) -> Search {
        let (first_moves, open) = (moves(&start), Vec::from([(0, start.clone())]));
        let win = winning_move(&start).map(|next| (Vec::from([next]), 1));
        Search {
            landmarks: Landmarks::of(&start),
            start,
            first_moves,
            open,
            seen: alloc::vec![0; BITS / 64],
            budget,
            win,
            shortened: None,
        }
    }

    /// Tries the moves of one position.
    pub(super) fn step(&mut self) -> Step {
        if let Some((win, place)) = self.win.take() {
            return self.shorten(win, place);
        }
        if let Some((win, openings)) = self.shortened.take() {
            return self.try_opening(win, openings);
        }
        if let Some(first) = self.first_moves.pop() {
            let second = winning_move(&after(&self.start, &[first]));
            self.win = second.map(|second| (Vec::from([first, second]), 2));
            return Step::Open;
        }
        let Some((_, game)) = self.open.pop().filter(|_| self.budget > 0) else {
            return Step::Failed;
        };
        for line in lines(&game) {
            self.budget = self.budget.saturating_sub(line.len());
            let next = after(&game, &line);
            if next.is_won() {
                self.win = Some((next.made().split_off(self.start.turns.len() - 1), 0));
                break;
            }
            let facts = facts(&next, &[]);
            let distance = self.landmarks.distance(&facts);
            if let Some(familiarity) = self.record(&facts, distance) {
                let cost = distance + familiarity + next.turns.len() as u32;
                self.open.insert(self.open.partition_point(|(other, _)| *other > cost), (cost, next));
            }
        }
        self.open.drain(..self.open.len().saturating_sub(MAX_OPEN));
        Step::Open
    }

    /// Leaves one move of a win out, if it still wins then. Another last move may take the place of its own.
    fn shorten(&mut self, win: Vec<Move>, place: usize) -> Step {
        if place >= win.len() {
            // The solution draws the search to its own servers, even where others would save a restart or an election.
            let openings = if matches!(win.len(), 4 | 5) { openings(&self.start) } else { Vec::new() };
            return self.try_opening(win, openings);
        }
        let mut kept = [&win[..place], &win[place + 1..]].concat();
        kept.pop();
        let before_last = after(&self.start, &kept);
        let shorter = after(&before_last, winning_move(&before_last).as_slice());
        self.win = Some(match shorter.is_won() {
            true => (shorter.made().split_off(self.start.turns.len() - 1), 0),
            false => (win, place + 1),
        });
        Step::Open
    }

    /// Tries to win with the next opening and one more move. After the last opening, the known win is the result.
    fn try_opening(&mut self, win: Vec<Move>, mut openings: Vec<[Move; 2]>) -> Step {
        let Some(opening) = openings.pop() else { return Step::Won([self.start.made(), win].concat()) };
        let opened = after(&self.start, &opening);
        if let Some(last) = winning_move(&opened) {
            return Step::Won(after(&opened, &[last]).made());
        }
        self.shortened = Some((win, openings));
        Step::Open
    }

    /// Records the facts of a position. Returns the cost of its familiarity; `None` if nothing in it is new.
    fn record(&mut self, facts: &[Fact], distance: u32) -> Option<u32> {
        let mut is_new = |key: u64| {
            let bit = ((key ^ u64::from(distance)).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 32) as usize % BITS;
            let word = &mut self.seen[bit / 64];
            core::mem::replace(word, *word | 1 << (bit % 64)) & 1 << (bit % 64) == 0
        };
        let (mut has_fact, mut has_pair) = (false, false);
        for (place, (fact, _)) in facts.iter().enumerate() {
            has_fact |= is_new(*fact);
            facts[..place].iter().for_each(|(other, _)| has_pair |= is_new(fact.wrapping_add(*other)));
        }
        if has_fact { Some(0) } else { has_pair.then_some(FAMILIAR) }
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

/// Returns a game after those of some moves that are possible.
fn after(game: &Game, moves: &[Move]) -> Game {
    let mut game = game.clone();
    moves.iter().for_each(|next| _ = game.play_into(*next, Trace::silent()));
    game
}

/// Returns the ways on from a position: single moves, and pairs whose first move alone changes little.
fn lines(game: &Game) -> Vec<Vec<Move>> {
    let mut lines = Vec::new();
    for next in moves(game) {
        match next {
            // A message that waits for ever is as good as lost.
            Move::Message { how: Handling::Drop, .. } => {}
            Move::Crash(id) => lines.push(Vec::from([next, Move::Restart(id)])),
            Move::Timer(id) => {
                let others = game.world().ids().filter(|other| *other != id);
                lines.extend(others.map(|other| Vec::from([next, Move::talk(id, other)])));
                lines.push(Vec::from([next]));
            }
            _ => lines.push(Vec::from([next])),
        }
    }
    lines
}
