//! The animation frames, the timers and the clock.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::web_sys::Performance;

use crate::dom::browser;

type FrameCallback = Closure<dyn FnMut(f64)>;

thread_local! {
    static ON_FRAME: RefCell<Option<FrameCallback>> = const { RefCell::new(None) };
    static IS_FRAME_REQUESTED: Cell<bool> = const { Cell::new(false) };
    /// Cached, because a busy frame reads the clock a hundred times.
    static PERFORMANCE: Option<Performance> = browser::window().performance();
}

/// Calls a function once per frame, with the real microseconds since the previous frame. It stops when the function
/// returns false, and continues after [`wake`].
pub fn every_frame(mut callback: impl FnMut(u64) -> bool + 'static) {
    // The timestamp in milliseconds. It is `None` after a stop, so that the time of the stop does not count.
    let mut previous_frame: Option<f64> = None;
    let on_frame = Closure::new(move |now: f64| {
        IS_FRAME_REQUESTED.set(false);

        let elapsed_millis = previous_frame.map_or(0.0, |previous| now - previous).max(0.0);
        let continues = callback((elapsed_millis * 1_000.0) as u64);

        previous_frame = continues.then_some(now);
        if continues {
            wake();
        }
    });

    ON_FRAME.set(Some(on_frame));
    wake();
}

/// Continues the animation frames.
pub fn wake() {
    if IS_FRAME_REQUESTED.get() {
        return;
    }

    ON_FRAME.with_borrow(|on_frame| {
        if let Some(on_frame) = on_frame {
            IS_FRAME_REQUESTED.set(true);
            // If the window has no animation frames, it shows nothing.
            let _ = browser::window().request_animation_frame(on_frame.as_ref().unchecked_ref());
        }
    });
}

/// Calls a function once, a little later.
pub fn later(milliseconds: u64, callback: impl FnOnce() + 'static) {
    leptos::prelude::set_timeout(callback, Duration::from_millis(milliseconds));
}

/// Calls a function in the next animation frame, by which time the views have applied the current changes.
pub fn soon(callback: impl FnOnce() + 'static) {
    leptos::prelude::request_animation_frame(callback);
}

/// Returns the time since the page was opened, in microseconds.
pub fn clock() -> u64 {
    PERFORMANCE.with(|performance| performance.as_ref().map_or(0, |performance| (performance.now() * 1_000.0) as u64))
}
