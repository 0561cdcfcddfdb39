//! The signals of Leptos without its views, and small additions to them. The logic imports `crate::signal::*` where a
//! view imports `leptos::prelude::*`.
//!
//! While the view for an item of a list is built, the run is *sealed*: a debug build panics if the view reads it
//! outside an effect or a memo.

use std::cell::Cell;

pub use reactive_graph::computed::Memo;
use reactive_graph::effect::RenderEffect;
use reactive_graph::graph::Observer;
pub use reactive_graph::graph::untrack;
pub use reactive_graph::owner::{LocalStorage, Owner, StoredValue, expect_context, on_cleanup};
pub use reactive_graph::prelude::*;
pub use reactive_graph::signal::{ArcTrigger, RwSignal, Trigger};

/// A signal that stays quiet if it gets the value that it has.
pub trait SetIfNew<T> {
    /// Sets the value and notifies its readers, if the new value differs. It does nothing to a disposed signal.
    fn set_if_new(&self, value: T);
}

impl<T: PartialEq + Send + Sync + 'static> SetIfNew<T> for RwSignal<T> {
    fn set_if_new(&self, value: T) {
        if self.try_with_untracked(|old| *old != value) == Some(true) {
            self.set(value);
        }
    }
}

/// A signal or memo with an optional value.
pub trait WithSome<T> {
    /// Reads the value and subscribes to it. Without a value, the result is the default.
    fn with_some<U: Default>(&self, read: impl FnOnce(&T) -> U) -> U;
}

impl<T, S: With<Value = Option<T>>> WithSome<T> for S {
    fn with_some<U: Default>(&self, read: impl FnOnce(&T) -> U) -> U {
        self.with(|value| value.as_ref().map(read).unwrap_or_default())
    }
}

/// Runs a function now, and again whenever a signal that it has read changes, while the current owner exists. An
/// `Effect` of Leptos would run for the first time only after the present task.
pub fn react(run: impl FnMut() + 'static) {
    // Not generic, so that the download contains the effect's code only once.
    fn erased(mut run: Box<dyn FnMut()>) {
        StoredValue::new_local(RenderEffect::new(move |_| with_seal(false, &mut run)));
    }

    erased(Box::new(run));
}

/// Returns true inside an effect, a memo or a view, which subscribe to the signals that they read.
pub fn is_observed() -> bool {
    Observer::get().is_some()
}

thread_local! {
    /// True while the fixed parts of an element of a list are built.
    static IS_SEALED: Cell<bool> = const { Cell::new(false) };
}

/// Calls a function that builds the view for an item of a list. The view stays as long as its item, so any other state
/// that it copied would become outdated.
pub fn sealed<T>(build: impl FnOnce() -> T) -> T {
    with_seal(true, build)
}

fn with_seal<T>(is_sealed: bool, run: impl FnOnce() -> T) -> T {
    if !cfg!(debug_assertions) {
        return run();
    }

    let before = IS_SEALED.replace(is_sealed);
    let result = run();
    IS_SEALED.set(before);
    result
}

/// Panics in a debug build if the view for an item of a list reads the run outside an effect or a memo.
pub fn assert_unsealed() {
    debug_assert!(
        !IS_SEALED.get() || is_observed(),
        "an element of a list shows only its item, and what it follows with an effect"
    );
}
