//! A comparison on the page: its signals, and its work between the frames.

use leptos::prelude::*;
use raft_core::Time;

use super::comparison::{Comparison, Pairing};
use super::modes::Setup;
use crate::dom::scheduler::Job;
use crate::dom::{browser, scheduler};
use crate::state::playback::Pace;

/// The shortest time between two updates of the texts, in microseconds.
const TEXT_INTERVAL: u64 = 100_000;

/// The same for the whole view, with reduced motion.
const CALM_INTERVAL: u64 = 500_000;

/// The longest time between two frames that counts. After a longer one, the tab was inactive.
const LONGEST_FRAME: u64 = 100_000;

/// The work of the open comparison.
static WORK: Job = Job::idle();

/// The state of the dialog for one choice of runs.
#[derive(Clone, Copy)]
pub struct Desk {
    comparison: StoredValue<Comparison, LocalStorage>,
    /// Fires when the texts must be updated.
    changed: Trigger,
    /// Fires when the messages have moved.
    pub moved: Trigger,
    pub is_playing: RwSignal<bool>,
    pub pace: RwSignal<Pace>,
}

impl Desk {
    /// Starts a comparison, which ends with the current owner. The modes show their messages, so they play at once.
    pub fn new(comparison: Comparison, pace: Pace) -> Desk {
        let (pace, is_playing) = match comparison.pairing {
            Pairing::Modes(workload) => (Setup::of(workload).pace, !browser::reduced_motion()),
            _ => (pace, false),
        };
        let desk = Desk {
            comparison: StoredValue::new_local(comparison),
            changed: Trigger::new(),
            moved: Trigger::new(),
            is_playing: RwSignal::new(is_playing),
            pace: RwSignal::new(pace),
        };
        on_cleanup(|| WORK.end());
        desk.work();
        desk
    }

    /// Moves all runs to a time.
    pub fn seek(self, to: Time) {
        self.comparison.update_value(|comparison| comparison.at = to);
        self.changed.notify();
        self.work();
    }

    /// Starts the common clock, or stops it.
    pub fn toggle(self) {
        self.is_playing.update(|is_playing| *is_playing = !*is_playing);
        // The texts lag while the clock runs, and must not catch up after it has stopped.
        self.changed.notify();
        self.work();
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

    /// Continues after each frame, until the runs stand at the common clock.
    fn work(self) {
        let (mut last_frame, mut last_text) = (scheduler::clock(), 0);
        WORK.start(move || {
            let (now, is_playing) = (scheduler::clock(), self.is_playing.get_untracked());
            let mut comparison = self.comparison.write_value();
            if is_playing {
                let Pace { simulated, real } = self.pace.get_untracked();
                comparison.play(Time((now - last_frame).min(LONGEST_FRAME) * simulated / real));
            }
            last_frame = now;
            let is_done = scheduler::work(|| comparison.go_on(), |is_done| !is_done) && !is_playing;
            let is_calm = browser::reduced_motion();
            let is_due = is_done || now >= last_text + if is_calm { CALM_INTERVAL } else { TEXT_INTERVAL };
            if is_due {
                last_text = now;
                self.changed.notify();
            }
            // On their way to the end, the runs would flash through the pictures.
            if comparison.measured.is_some() && (is_due || is_playing && !is_calm) {
                self.moved.notify();
            }
            is_done
        });
    }
}
