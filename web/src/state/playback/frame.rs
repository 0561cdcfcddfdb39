//! One animation frame of a playing run: converts its real time to simulated time, and processes the events in it.

use raft_core::Time;

use super::reading::Limit;
use super::{Drive, EVENTS_PER_CLOCK_CHECK, MAX_EVENTS_PER_FRAME, Playback};

/// The longest time between two frames that counts. After a longer one, the tab was inactive, and the run does not
/// catch up.
const MAX_FRAME_MICROS: u64 = 100_000;

impl Playback {
    /// Lets time run for this many real microseconds, or less if the frame has no time left. Returns true if anything
    /// changed.
    pub fn tick(&mut self, real: u64, mut has_time: impl FnMut() -> bool) -> bool {
        if !self.playing {
            return false;
        }
        let Limit { step, last_event } = self.limit_of_frame(real.min(MAX_FRAME_MICROS));
        let (before, to) = (self.record_count(), self.now() + step);
        let awaits_end = self.awaits_script_end();
        // A lesson waits at an event, whatever the frame rate.
        let look = if self.is_lesson() || awaits_end { 1 } else { EVENTS_PER_CLOCK_CHECK };
        // The number of iterations is limited, in case the clock does not advance.
        for _ in 0..MAX_EVENTS_PER_FRAME / EVENTS_PER_CLOCK_CHECK {
            if awaits_end && self.is_stranded() {
                self.playing = false;
                break;
            }
            let allowed = last_event.saturating_sub(self.timeline.events());
            if allowed == 0 && self.run().next_due().is_some_and(|due| due <= to) {
                break;
            }
            if self.timeline.approach(to, allowed.clamp(1, look as u64) as usize) || self.is_at_stop() || !has_time() {
                break;
            }
        }
        self.sync_history();
        self.halt_if_due(before);
        true
    }

    /// Returns how far a frame of this real time goes.
    fn limit_of_frame(&mut self, real: u64) -> Limit {
        if let Some(pace) = self.fixed_pace() {
            self.carry += real * pace.simulated;
            let step = Time(self.carry / pace.real);
            self.carry %= pace.real;
            return Limit { step, ..Limit::NONE };
        }
        let has_caption = matches!(self.drive, Drive::Clock { has_caption: true, .. });
        let limit = if has_caption { self.read_for(real) } else { Limit::NONE };
        Limit { step: self.auto_pace.step(self.timeline.run(), real).min(limit.step), ..limit }
    }
}
