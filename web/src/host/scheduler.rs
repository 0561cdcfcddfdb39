//! All animation frames and timers of the page, and long work in slices between them.

use std::cell::RefCell;

pub use reactive_graph::spawn_local as spawn;

pub use super::current::frames::{clock, every_frame, later, soon, wake};
use super::of_document;

/// Long work that continues in slices after each frame, so that the page always reacts. New work ends the old one.
pub struct Job {
    /// A job is a `static`, and is known by its address. Without a size, it could share that with another one.
    _size: u8,
}

/// The jobs of this tab, each with the number of its starts and ends. Only work of the latest generation continues.
#[derive(Default)]
struct Generations(RefCell<Vec<(&'static Job, u32)>>);

impl Job {
    /// Creates a job without work.
    pub const fn idle() -> Job {
        Job { _size: 0 }
    }

    /// Calls `slice` after each frame until it returns true.
    pub fn start(&'static self, slice: impl FnMut() -> bool + 'static) {
        self.end();
        self.advance(self.generation(), Box::new(slice));
    }

    /// Ends the work.
    pub fn end(&'static self) {
        let next = self.generation() + 1;
        let mut generations = of_document::<Generations>().0.borrow_mut();
        generations.retain(|(job, _)| !std::ptr::eq(*job, self));
        generations.push((self, next));
    }

    fn generation(&self) -> u32 {
        let generations = of_document::<Generations>().0.borrow();
        generations.iter().find(|(job, _)| std::ptr::eq(*job, self)).map_or(0, |(_, generation)| *generation)
    }

    fn advance(&'static self, generation: u32, mut slice: Box<dyn FnMut() -> bool>) {
        soon(move || {
            if self.generation() != generation {
                return;
            }

            let is_done = slice();
            if !is_done {
                self.advance(generation, slice);
            }
        });
    }
}

/// The share of a frame that [`work`] may use.
const SLICE_MICROS: u64 = 6_000;

/// The time between two frames for work that the user waits for, while nothing else moves.
pub const AWAITED_SLICE_MICROS: u64 = 40_000;

/// Repeats a piece of work until its result is final, or until the share of the frame is used up. Returns the last
/// result.
pub fn work<T>(mut piece: impl FnMut() -> T, is_unfinished: impl Fn(&T) -> bool) -> T {
    let mut has_time = time(SLICE_MICROS);
    loop {
        let result = piece();
        if !is_unfinished(&result) || !has_time() {
            return result;
        }
    }
}

/// Returns a function that is true until this many real microseconds have passed.
pub fn time(micros: u64) -> impl FnMut() -> bool {
    let until = clock() + micros;
    move || clock() < until
}
