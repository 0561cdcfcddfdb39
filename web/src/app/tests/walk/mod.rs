//! A seeded walk of the real page: random moves of a user, a browser and a network, with laws after each one.
//!
//! The expected values come from other pages: the same tab as it was, a reloaded copy of it, and a fresh browser.
//! A failure prints its seed and the fewest moves that still fail. `SEED=7` repeats one walk, and `SEEDS=500`
//! chooses their number.

mod moves;
mod marks;
mod laws;

use std::panic::{AssertUnwindSafe, catch_unwind};

use raft_sim_engine::world::rng::Chance;

use self::laws::{Pace, Walker};
use self::moves::{Move, Start};

const SEEDS: u64 = 5_000;
const MOVES_PER_WALK: usize = 14;
/// The number of failures after which a test stops.
const MAX_REPORTS: usize = 6;

/// Makes the moves, and returns the first broken law or panic.
fn failure_of(start: &Start, moves: &[Move]) -> Option<String> {
    let walk = |pace| {
        let mut walker = Walker::begin(start, pace)?;
        moves.iter().try_for_each(|next| walker.make(next))?;
        walker.finish()
    };
    match catch_unwind(AssertUnwindSafe(|| [Pace::Hasty, Pace::Careful].into_iter().try_for_each(walk))) {
        Ok(result) => result.err(),
        Err(panic) => {
            let message = panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied());
            Some(format!("the page panics\n{}", message.unwrap_or_default()))
        }
    }
}

/// Leaves out each move without which the same law still fails.
fn shortened(start: &Start, mut moves: Vec<Move>, mut failure: String) -> (Vec<Move>, String) {
    for index in (0..moves.len()).rev() {
        let fewer = [&moves[..index], &moves[index + 1..]].concat();
        if let Some(other) = failure_of(start, &fewer).filter(|other| other.lines().next() == failure.lines().next()) {
            (moves, failure) = (fewer, other);
        }
    }
    (moves, failure)
}

/// Returns the report of a seed whose walk fails.
fn report_of(seed: u64) -> Option<String> {
    let mut chance = Chance::new(seed);
    let start = Start::random(seed, &mut chance);
    let moves: Vec<Move> = (0..MOVES_PER_WALK).map(|_| Move::random(&start, &mut chance)).collect();

    let failure = failure_of(&start, &moves)?;
    let (moves, failure) = shortened(&start, moves, failure);
    Some(format!("SEED={seed}: {failure}\n{start:?}\n{moves:?}"))
}

/// Walks every second seed, so that two threads share the work.
fn walk_half(remainder: u64) {
    let number = |name| std::env::var(name).ok().and_then(|number| number.parse::<u64>().ok());
    let first = number("SEED").unwrap_or(0);
    let count = number("SEEDS").or(number("SEED").map(|_| 1)).unwrap_or_else(|| effort::runs(SEEDS));

    let seeds = (first..first + count).filter(|seed| seed % 2 == remainder);
    let reports: Vec<String> = seeds.filter_map(report_of).take(MAX_REPORTS).collect();
    assert!(reports.is_empty(), "\n{}", reports.join("\n\n"));
}

#[test]
fn the_page_keeps_its_laws_on_walks_with_even_seeds() {
    walk_half(0);
}

#[test]
fn the_page_keeps_its_laws_on_walks_with_odd_seeds() {
    walk_half(1);
}
