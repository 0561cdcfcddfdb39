//! The playback of a lesson: the run moves from stop to stop, and waits nowhere else.

use std::sync::Arc;

use raft_sim_classroom::lesson::{LessonRun, LessonStop};
use raft_sim_picture::Moment;
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_scenario::labels::NO_LABELS;

use super::{Drive, Playback};

/// The stop at which a run waits, or to which it moves.
#[derive(Clone, Debug)]
pub(super) struct NextStop {
    run: Arc<LessonRun>,
    event: u64,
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

    fn head_for(&mut self, stop: &LessonStop) {
        self.forget_stop();
        let next = NextStop { run: stop.run.clone(), event: stop.event };
        self.drive = Drive::Lesson { stop: next, obeys_speed: self.obeys_speed() };
        self.playing = true;
    }

    /// Goes to the stop at once, if the run is a lesson that moves.
    pub(super) fn skip_to_stop(&mut self) {
        if let Some(stop) = self.next_stop().filter(|_| self.playing) {
            self.timeline.seek_event(stop.event);
            self.sync_history();
        }
    }

    /// Makes the run an ordinary one.
    pub fn end_staging(&mut self) {
        self.drive = Drive::FREE;
    }

    fn next_stop(&self) -> Option<&NextStop> {
        if let Drive::Lesson { stop, .. } = &self.drive { Some(stop) } else { None }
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

    /// Returns the present moment as the picture shows it.
    pub fn moment(&self) -> Moment<'_> {
        if let Some(reader) = self.reader() {
            return reader.moment();
        }
        let mut moment = match (self.next_stop(), self.level()) {
            (Some(stop), _) => stop.run.moment(self.world(), self.records()),
            (None, Some(level)) => level.moment(self.world(), self.records()),
            (None, None) => {
                let mut moment = Moment::of(self.world(), self.records());
                // Timers that run must be visible.
                let labels = if self.has_left_drawing() { &NO_LABELS } else { &*self.labels };
                moment.read_labelled(self.scenario(), labels);
                let mechanisms = MechanismSet::used_by(self.scenario(), labels, self.world());
                moment.show_mechanisms(self.world(), self.records(), mechanisms);
                moment
            }
        };
        moment.sites = &self.scenario().sites;
        moment.pointed = self.pointed();
        if self.is_by_hand() {
            // The messages are cards, and no timer runs.
            moment.messages.clear();
            moment.servers.iter_mut().for_each(|server| server.timer = None);
        }
        moment
    }
}
