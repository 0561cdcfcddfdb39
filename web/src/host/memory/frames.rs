//! The clock, and the queues of a document: microtasks, timers and animation frames.

use std::cell::{Cell, RefCell};

use any_spawner::{CustomExecutor, Executor, PinnedFuture, PinnedLocalFuture};
use futures::executor::{LocalPool, LocalSpawner};
use futures::task::LocalSpawnExt;

use super::document;

/// The time that passes with each look at the clock, so that work with a budget of time ends.
const MICROS_PER_LOOK: u64 = 50;

type Callback = Box<dyn FnOnce()>;

type FrameCallback = Box<dyn FnMut(u64) -> bool>;

pub(super) struct Queues {
    /// The effects, and the futures of the page.
    microtasks: RefCell<LocalPool>,
    spawner: LocalSpawner,
    /// Each callback with the time at which it is due.
    timers: RefCell<Vec<(u64, Callback)>>,
    next_frame: RefCell<Vec<Callback>>,
    on_frame: RefCell<Option<FrameCallback>>,
    is_frame_requested: Cell<bool>,
    /// The time of the previous frame, while frames follow each other.
    previous_frame: Cell<Option<u64>>,
}

impl Default for Queues {
    fn default() -> Queues {
        let microtasks = LocalPool::new();
        Queues {
            spawner: microtasks.spawner(),
            microtasks: RefCell::new(microtasks),
            timers: RefCell::default(),
            next_frame: RefCell::default(),
            on_frame: RefCell::default(),
            is_frame_requested: Cell::new(false),
            previous_frame: Cell::new(None),
        }
    }
}

impl Queues {
    pub fn run_microtasks(&self) {
        self.microtasks.borrow_mut().run_until_stalled();
    }

    /// Takes the timers that are due, and then the callbacks of one animation frame.
    pub fn take_due(&self, now: u64) -> Vec<Callback> {
        let mut due: Vec<_> = self.timers.borrow_mut().extract_if(.., |(at, _)| *at <= now).collect();
        due.sort_by_key(|(at, _)| *at);
        due.into_iter().map(|(_, callback)| callback).chain(self.next_frame.take()).collect()
    }

    pub fn clear(&self) {
        self.microtasks.take();
        self.timers.take();
        self.next_frame.take();
        self.on_frame.take();
    }
}

/// Gives each future to the current document.
struct DocumentExecutor;

impl CustomExecutor for DocumentExecutor {
    fn spawn(&self, future: PinnedFuture<()>) {
        self.spawn_local(future);
    }

    fn spawn_local(&self, future: PinnedLocalFuture<()>) {
        // A document that has ended runs nothing more.
        _ = document().queues.spawner.spawn_local(future);
    }

    fn poll_local(&self) {}
}

pub(super) fn install_executor() {
    // All tests share the first one.
    _ = Executor::init_custom_executor(DocumentExecutor);
}

pub fn every_frame(callback: impl FnMut(u64) -> bool + 'static) {
    document().queues.on_frame.replace(Some(Box::new(callback)));
    wake();
}

pub fn wake() {
    if !document().queues.is_frame_requested.replace(true) {
        soon(run_frame);
    }
}

fn run_frame() {
    let document = document();
    let Queues { on_frame, is_frame_requested, previous_frame, .. } = &document.queues;
    is_frame_requested.set(false);

    let now = clock();
    let elapsed = previous_frame.get().map_or(0, |previous| now - previous);
    let continues = on_frame.borrow_mut().as_mut().is_some_and(|on_frame| on_frame(elapsed));

    previous_frame.set(continues.then_some(now));
    if continues {
        wake();
    }
}

pub fn later(milliseconds: u64, callback: impl FnOnce() + 'static) {
    document().queues.timers.borrow_mut().push((clock() + milliseconds * 1_000, Box::new(callback)));
}

pub fn soon(callback: impl FnOnce() + 'static) {
    document().queues.next_frame.borrow_mut().push(Box::new(callback));
}

pub fn clock() -> u64 {
    let clock = &document().browser.clock;
    clock.replace(clock.get() + MICROS_PER_LOOK)
}
