//! A *glide* plays to one event and pauses there. It takes the same real time, however far away the event is.

use raft_core::Time;
use raft_sim_explain::exchange::EventTime;

use super::Playback;

/// The real time of a glide: long enough for the eye to follow a message.
const GLIDE_MICROS: u64 = 900_000;

/// A glide that is under way.
#[derive(Clone, Copy)]
pub(super) struct Glide {
    pub goal: EventTime,
    /// The simulated time that passes in [`GLIDE_MICROS`].
    span: Time,
}

impl Glide {
    pub fn new(now: Time, goal: EventTime) -> Glide {
        Glide { goal, span: goal.time.since(now) }
    }

    /// Returns the simulated time after a frame.
    pub fn time_after(self, now: Time, real_micros: u64) -> Time {
        let step = Time((self.span.0 * real_micros).div_ceil(GLIDE_MICROS));
        (now + step).min(self.goal.time)
    }
}

impl Playback {
    /// Returns true while the run plays towards the end of a followed message.
    pub fn is_gliding(&self) -> bool {
        self.transport.glide().is_some()
    }

    /// Jumps to the goal, or to an earlier text, question or violation at which the run must wait.
    pub(super) fn finish_glide(&mut self) {
        let Some(glide) = self.transport.glide() else { return };
        let first_new_record = self.record_count();
        self.timeline.seek_event(glide.goal.event);
        self.stand_still();
        self.sync_history();
        self.halt_if_due(first_new_record);
    }

    /// Pauses if a frame has reached the goal.
    pub(super) fn end_glide_at_goal(&mut self) {
        if let Some(glide) = self.transport.glide()
            && self.timeline.events() >= glide.goal.event
        {
            // A jump to a keyframe can pass the goal by other events of the same time.
            self.timeline.seek_event(glide.goal.event);
            self.stand_still();
        }
    }

    /// Pauses a glide whose goal no longer holds, because the user seeks or changes the run.
    pub(super) fn cancel_glide(&mut self) {
        if self.is_gliding() {
            self.stand_still();
        }
    }
}
