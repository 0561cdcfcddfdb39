//! One animation frame of a playing run: converts its real time to simulated time, and processes the events in it.
//!
//! The speed comes from the first of these that applies:
//!
//! 1. a *glide*, which plays up to one event and pauses there;
//! 2. a *steady* pace, which is the chosen speed, or real time under a heavy load;
//! 3. the automatic pace, which follows what happens.
//!
//! The events run in batches, between which the frame checks its CPU time. The *shortfall* is the simulated time that a
//! frame under a heavy load did not reach.

use raft_core::Time;

use super::reading::Limit;
use super::{Drive, EVENTS_PER_CLOCK_CHECK, MAX_EVENTS_PER_FRAME, Playback};

/// The longest time between two frames that counts. After a longer one, the tab was inactive, and the run does not
/// catch up.
const MAX_FRAME_MICROS: u64 = 100_000;

/// The maximum number of events in a frame under a heavy load, where each write can cause a dozen.
const MAX_EVENTS_UNDER_LOAD: usize = 20_000;

/// The moment at which a frame ends.
struct Target {
    time: Time,
    /// The last event that may happen, even if more are due by `time`. It keeps a caption on the screen.
    last_event: Option<u64>,
}

impl Playback {
    /// Plays a frame, or a part of it if `has_time` reports that its CPU time is used up. Returns false if paused.
    pub fn tick(&mut self, real_micros: u64, has_time: impl FnMut() -> bool) -> bool {
        if !self.is_playing() {
            return false;
        }

        let target = self.frame_target(real_micros.min(MAX_FRAME_MICROS));
        let first_new_record = self.record_count();
        let before = self.now();
        self.simulate_until(&target, has_time);
        self.end_glide_at_goal();

        let must_keep_up = self.steady_pace().is_some() && self.world().is_under_heavy_load();
        self.shortfall = if must_keep_up { target.time.since(self.now()) } else { Time::ZERO };
        self.speedometer.add_frame(self.steady_pace(), self.now().since(before), real_micros);

        self.sync_history();
        // This can rewind the run to a text or a question that the frame has passed.
        self.halt_if_due(first_new_record);
        self.notice_split_vote();
        true
    }

    /// Returns true if the machine was too slow for the last frame of a heavy load.
    pub fn lags(&self) -> bool {
        self.shortfall > Time::ZERO
    }

    fn simulate_until(&mut self, target: &Target, mut has_time: impl FnMut() -> bool) {
        let awaits_end = self.awaits_script_end();
        // A lesson and the end of a script pause at an exact event, which a larger batch could pass.
        let batch_size = if self.is_lesson() || awaits_end { 1 } else { EVENTS_PER_CLOCK_CHECK };
        // The number of batches is limited, in case the browser's clock does not advance.
        let max_events = if self.world().is_under_heavy_load() { MAX_EVENTS_UNDER_LOAD } else { MAX_EVENTS_PER_FRAME };

        for _ in 0..max_events / EVENTS_PER_CLOCK_CHECK {
            // Pause when the script of a manual network is over, because nobody would deliver further messages.
            if awaits_end && self.is_stranded() {
                self.stand_still();
                return;
            }

            let Some(budget) = self.event_budget(target, batch_size) else { return };
            let has_arrived = self.timeline.approach(target.time, budget);
            // A frame under load can have more records than the timeline stores.
            self.sync_history();
            if has_arrived || self.is_at_stop() || !has_time() {
                return;
            }
        }
    }

    /// Returns the number of events that the next batch may process; `None` if it would pass the target's last event.
    fn event_budget(&self, target: &Target, batch_size: usize) -> Option<usize> {
        let Some(last_event) = target.last_event else { return Some(batch_size) };
        let events_left = last_event.saturating_sub(self.timeline.events());
        if events_left > 0 {
            return Some(events_left.min(batch_size as u64) as usize);
        }

        // If no event is due, a budget of one only moves the clock.
        let is_event_due = self.run().next_due().is_some_and(|due| due <= target.time);
        if is_event_due { None } else { Some(1) }
    }

    /// Advances the fixed or the automatic pace by a frame, and returns how far that frame goes.
    fn frame_target(&mut self, real_micros: u64) -> Target {
        if let Some(glide) = self.transport.glide() {
            return Target { time: glide.time_after(self.now(), real_micros), last_event: Some(glide.goal.event) };
        }

        if let Some(pace) = self.steady_pace() {
            let step = self.fixed_clock.advance(pace, real_micros);
            // A frame makes up for the one before it, but no more, so that the run never races.
            return Target { time: self.now() + step + self.shortfall.min(step), last_event: None };
        }

        if let Some(reruns) = self.reruns() {
            return Target { time: reruns.time_after(self.now(), real_micros), last_event: Some(reruns.last_event) };
        }

        let has_caption = matches!(self.drive, Drive::Clock { has_caption: true, .. });
        let limit = if has_caption { self.read_for(real_micros) } else { Limit::NONE };
        let mut step = self.auto_pace.step(self.timeline.run(), real_micros);
        if let Some(max_step) = limit.max_step {
            step = step.min(max_step);
        }
        Target { time: self.now() + step, last_event: limit.last_event }
    }
}
