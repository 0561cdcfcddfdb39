//! Plays a [`Comparison`] on the page: simulates its runs after each frame, and tells the views when to update.
//!
//! While the clock runs, the pictures follow each frame, but the texts change only a few times per second.

use leptos::prelude::*;
use raft_core::Time;

use super::comparison::{Comparison, Pairing};
use super::modes::Setup;
use crate::host;
use crate::host::scheduler::{self, Job};
use crate::state::playback::Pace;

/// The shortest time between two updates of the texts.
const TEXT_INTERVAL_MICROS: u64 = 100_000;

/// The same with reduced motion, where it also applies to the pictures.
const REDUCED_MOTION_INTERVAL_MICROS: u64 = 500_000;

/// The longest time between two frames that counts. After a longer one, the tab was inactive.
const MAX_FRAME_MICROS: u64 = 100_000;

/// The work of the open comparison.
static WORK: Job = Job::idle();

/// The state of the dialog for one choice of runs.
#[derive(Clone, Copy)]
pub struct Player {
    comparison: StoredValue<Comparison, LocalStorage>,
    /// Fires when the texts must be updated.
    changed: Trigger,
    /// Fires when the messages have moved.
    pub moved: Trigger,
    pub is_playing: RwSignal<bool>,
    pub pace: RwSignal<Pace>,
}

impl Player {
    /// Starts a comparison, which ends with the current owner. Only that of the replication modes plays at once,
    /// because it is about the flow of their messages.
    pub fn new(comparison: Comparison, pace: Pace) -> Player {
        let (pace, is_playing) = match comparison.pairing {
            Pairing::Modes(workload) => (Setup::of(workload).pace, !host::reduced_motion()),
            _ => (pace, false),
        };
        let player = Player {
            comparison: StoredValue::new_local(comparison),
            changed: Trigger::new(),
            moved: Trigger::new(),
            is_playing: RwSignal::new(is_playing),
            pace: RwSignal::new(pace),
        };

        on_cleanup(|| WORK.end());
        player.start_work();
        player
    }

    /// Moves all runs to a time.
    pub fn seek(self, to: Time) {
        self.comparison.update_value(|comparison| comparison.at = to);
        self.changed.notify();
        self.start_work();
    }

    /// Starts the common clock, or stops it. Runs that are over start again.
    pub fn toggle(self) {
        if !self.is_playing.get_untracked() && self.peek(Comparison::is_over) {
            self.comparison.update_value(|comparison| comparison.at = Time::ZERO);
        }
        self.is_playing.update(|is_playing| *is_playing = !*is_playing);
        // The texts lag while the clock runs, and must not catch up after it has stopped.
        self.changed.notify();
        self.start_work();
    }

    /// Reads the runs, and subscribes to them.
    pub fn read<T>(self, read: impl FnOnce(&Comparison) -> T) -> T {
        self.changed.track();
        self.peek(read)
    }

    /// Reads the runs once, and not again after a change.
    pub fn peek<T>(self, read: impl FnOnce(&Comparison) -> T) -> T {
        self.comparison.with_value(read)
    }

    /// Simulates after each frame, until the clock is paused and the comparison has nothing left to do.
    fn start_work(self) {
        let mut last_frame = scheduler::clock();
        let mut last_text_update = 0;

        WORK.start(move || {
            let now = scheduler::clock();
            let is_playing = self.is_playing.get_untracked();
            let mut comparison = self.comparison.write_value();

            // Move the common clock, and let the runs follow it.
            if is_playing {
                let Pace { simulated, real } = self.pace.get_untracked();
                let elapsed = (now - last_frame).min(MAX_FRAME_MICROS);
                comparison.play(Time(elapsed * simulated / real));
                if comparison.is_over() {
                    self.is_playing.set(false);
                }
            }
            last_frame = now;
            // `work` repeats while its predicate holds and the frame has time. Returning true ends the job.
            let has_caught_up = scheduler::work(|| comparison.advance(), |has_caught_up| !has_caught_up);
            let is_done = has_caught_up && !is_playing;

            let reduces_motion = host::reduced_motion();
            let interval = if reduces_motion { REDUCED_MOTION_INTERVAL_MICROS } else { TEXT_INTERVAL_MICROS };
            let are_texts_due = is_done || now >= last_text_update + interval;
            if are_texts_due {
                last_text_update = now;
                self.changed.notify();
            }

            // On their way to the first measurement, the runs would flash through the pictures.
            let is_animated = is_playing && !reduces_motion;
            if comparison.measured.is_some() && (are_texts_due || is_animated) {
                self.moved.notify();
            }

            is_done
        });
    }
}
