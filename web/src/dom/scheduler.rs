//! All animation frames and timers of the page.

use std::cell::{Cell, RefCell};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::web_sys::Performance;

use super::browser;

type Each = Closure<dyn FnMut(f64)>;

thread_local! {
    static EACH: RefCell<Option<Each>> = const { RefCell::new(None) };
    static AWAKE: Cell<bool> = const { Cell::new(false) };
    /// A busy frame reads the clock a hundred times.
    static PERFORMANCE: Option<Performance> = browser::window().performance();
}

/// Calls a function once per frame, with the real microseconds since the previous frame. It stops when the function
/// returns false, and continues after [`wake`].
pub fn every_frame(mut call: impl FnMut(u64) -> bool + 'static) {
    let mut before: Option<f64> = None;
    let each = Closure::new(move |now: f64| {
        AWAKE.set(false);
        let passed = before.map_or(0.0, |before| now - before);
        let again = call((passed.max(0.0) * 1_000.0) as u64);
        before = again.then_some(now);
        if again {
            wake();
        }
    });
    EACH.set(Some(each));
    wake();
}

/// Continues the animation frames.
pub fn wake() {
    if AWAKE.get() {
        return;
    }
    EACH.with_borrow(|each| {
        if let Some(each) = each {
            AWAKE.set(true);
            // If the window has no animation frames, it shows nothing.
            let _ = browser::window().request_animation_frame(each.as_ref().unchecked_ref());
        }
    });
}

/// Calls a function once, a little later.
pub fn later(milliseconds: u64, call: impl FnOnce() + 'static) {
    leptos::prelude::set_timeout(call, Duration::from_millis(milliseconds));
}

/// Calls a function after the page has been drawn with the current changes.
pub fn soon(call: impl FnOnce() + 'static) {
    leptos::prelude::request_animation_frame(call);
}

/// Long work that continues in slices after each frame, so that the page always reacts. New work ends the old one.
pub struct Job {
    /// Counts the starts and ends. Only the work of the current turn continues.
    turn: AtomicU32,
}

impl Job {
    /// Creates a job without work.
    pub const fn idle() -> Job {
        Job { turn: AtomicU32::new(0) }
    }

    /// Calls `slice` after each frame until it returns true.
    pub fn start(&'static self, slice: impl FnMut() -> bool + 'static) {
        self.end();
        self.advance(self.turn.load(Ordering::Relaxed), Box::new(slice));
    }

    /// Ends the work.
    pub fn end(&self) {
        self.turn.fetch_add(1, Ordering::Relaxed);
    }

    fn advance(&'static self, turn: u32, mut slice: Box<dyn FnMut() -> bool>) {
        soon(move || {
            if self.turn.load(Ordering::Relaxed) == turn && !slice() {
                self.advance(turn, slice);
            }
        });
    }
}

/// The microseconds of a frame that a search may use.
const SLICE: u64 = 6_000;

/// Repeats a piece of work until its result is final, or until the share of the frame is used up. Returns the last
/// result.
pub fn work<T>(mut piece: impl FnMut() -> T, is_open: impl Fn(&T) -> bool) -> T {
    let mut has_time = time(SLICE);
    loop {
        let found = piece();
        if !is_open(&found) || !has_time() {
            return found;
        }
    }
}

/// Returns a function that is true until this many real microseconds have passed.
pub fn time(long: u64) -> impl FnMut() -> bool {
    let until = clock() + long;
    move || clock() < until
}

/// Returns the time since the page was opened, in microseconds.
pub fn clock() -> u64 {
    PERFORMANCE.with(|performance| performance.as_ref().map_or(0, |performance| (performance.now() * 1_000.0) as u64))
}
