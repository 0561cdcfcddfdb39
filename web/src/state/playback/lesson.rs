//! The playback of a lesson, which is a chapter of the course. Its *stops* are the moments at which it shows a text.
//! The run moves from stop to stop, unless the reader pauses it on the way.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::lesson::{LessonRun, LessonStop};

use super::{Drive, Playback};

/// The stop at which a run waits, or to which it moves.
#[derive(Clone, Debug)]
pub(super) struct NextStop {
    pub run: Arc<LessonRun>,
    pub event: u64,
    at: Time,
}

impl Playback {
    /// Plays up to a stop of this run. Time cannot run backwards, so an earlier stop is shown at once.
    pub fn play_to_stop(&mut self, stop: &LessonStop) {
        self.head_for(stop);
        if self.is_at_stop() {
            self.pause();
        }
    }

    /// Shows a stop of this run at once.
    pub fn jump_to_stop(&mut self, stop: &LessonStop) {
        self.head_for(stop);
        // A lesson pauses by skipping to its stop.
        self.pause();
    }

    /// Returns true if a lesson is on the way to its stop, moving or paused.
    pub fn is_between_stops(&self) -> bool {
        self.is_lesson() && (self.is_playing() || !self.is_at_stop())
    }

    fn head_for(&mut self, stop: &LessonStop) {
        self.halts.clear();
        let next = NextStop { run: stop.run.clone(), event: stop.event, at: stop.at };
        self.drive = Drive::Lesson { stop: next, obeys_speed: self.obeys_speed() };
        self.drive_on(true);
    }

    /// Goes to the stop at once, if the run is a lesson that moves.
    pub(super) fn skip_to_stop(&mut self) {
        if self.is_playing()
            && let Some(&NextStop { event, at, .. }) = self.next_stop()
        {
            // The clock can have left the stop although no event has happened since.
            if self.timeline.events() == event && self.timeline.now() > at {
                self.timeline.seek_event(event.saturating_sub(1));
            }
            self.timeline.seek_event(event);
            self.sync_history();
        }
    }

    /// Hands the run back to the clock, as in the sandbox.
    pub fn release_to_clock(&mut self) {
        self.drive = Drive::FREE;
    }

    pub(super) fn next_stop(&self) -> Option<&NextStop> {
        if let Drive::Lesson { stop, .. } = &self.drive { Some(stop) } else { None }
    }

    /// Returns the run of the open lesson.
    pub fn lesson_run(&self) -> Option<&LessonRun> {
        self.next_stop().map(|stop| &*stop.run)
    }

    /// Returns true if the run is a lesson.
    pub fn is_lesson(&self) -> bool {
        self.next_stop().is_some()
    }

    /// Returns true for a lesson and a level, which have their own sentences and buttons.
    pub fn is_staged(&self) -> bool {
        matches!(self.drive, Drive::Lesson { .. } | Drive::Level(_))
    }

    /// Returns true if this is the run of a stop.
    pub fn is_run_of(&self, stop: &LessonStop) -> bool {
        self.next_stop().is_some_and(|own| Arc::ptr_eq(&own.run, &stop.run))
    }

    /// Returns true if a lesson has reached its stop.
    pub(super) fn is_at_stop(&self) -> bool {
        self.next_stop().is_some_and(|stop| self.timeline.events() >= stop.event)
    }
}
