//! Moves through the run without playing it: to a time, by a number of events, or in search of a condition.
//!
//! A long search would freeze the page, so each call does a part, and `state/time.rs` calls again in the next frame.
//! `long_seek.rs` does the same for a seek.
//!
//! A *halt* pauses the run to show the user something, such as a question. A move has up to four phases:
//!
//! 1. Stop. `stand_still` pauses at exactly this event. `pause` can move first, such as to a lesson's next stop.
//!    `cancel_glide` stops only a *glide*, which plays to one chosen event, so normal play goes on.
//! 2. Reset the halts. A jump or a step back forgets all of them. A step forward closes only the shown one, because it
//!    can still reach the outcome of an answered question.
//! 3. Move the timeline, and always call `sync_history`, which updates the data of the views.
//! 4. After a step forward, call `halt_if_due`. It shows the first halt on the way, and rewinds to it if necessary.

use raft_core::Time;
use raft_sim_engine::timeline::go_to::{Goal, Progress, Search};
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::event_log::Record;
use raft_sim_explain::narration::{Weight, line};

use super::{MAX_EVENTS_PER_FRAME, Playback, Seek};

/// The simulated time after which the step to the next listed event gives up. An idle cluster has no such event.
const MAX_SKIPPED_SECONDS: u64 = 10;

impl Playback {
    /// Goes to a time without waiting for the user on the way. Returns false if this needs more frames.
    pub fn seek(&mut self, to: Time) -> bool {
        self.start_seek(Seek::Time(to));
        !self.is_seeking()
    }

    /// Goes to the moment after an event, and to its time.
    pub fn seek_event(&mut self, event: u64) {
        self.stand_still();
        self.halts.clear();
        self.jump_to_event(event);
    }

    /// Goes this many events forward, or back if negative, and pauses. Returns the number of events.
    pub fn step(&mut self, events: i64) -> u64 {
        self.stand_still();
        if events < 0 {
            self.halts.clear();
        } else {
            self.halts.shown = None;
        }

        let first_new_record = self.record_count();
        let mut done = 0;
        for _ in 0..events.unsigned_abs().min(MAX_EVENTS_PER_FRAME as u64) {
            let moved = if events < 0 { self.timeline.back() } else { self.timeline.step() };
            if !moved {
                break;
            }
            done += 1;
        }

        self.sync_history();
        if events > 0 {
            self.halt_if_due(first_new_record);
        }
        done
    }

    /// Goes to the next event that the event list shows, and pauses. Returns false if it gives up before one.
    pub fn next_listed_event(&mut self) -> bool {
        self.stand_still();
        self.halts.shown = None;

        let deadline = self.now() + Time::seconds(MAX_SKIPPED_SECONDS);
        for _ in 0..MAX_EVENTS_PER_FRAME {
            let first_new_record = self.record_count();
            if self.now() >= deadline || !self.timeline.step() {
                break;
            }

            let new_records = self.timeline.records_from(first_new_record);
            if new_records.iter().any(is_listed) {
                self.sync_history();
                self.halt_if_due(first_new_record);
                return true;
            }
        }

        self.sync_history();
        false
    }

    /// Starts a search in the run. [`Playback::continue_search`] continues it.
    pub fn start_search(&mut self, goal: Goal, within: Time) {
        self.pause();
        self.halts.clear();
        self.search = Some(Search::new(&self.timeline, goal, within));
    }

    /// Returns true while a search runs.
    pub fn is_searching(&self) -> bool {
        self.search.is_some()
    }

    /// Continues the search. Returns its result when it has ended.
    pub fn continue_search(&mut self) -> Option<Progress> {
        let progress = self.search.as_mut()?.go_on(&mut self.timeline, MAX_EVENTS_PER_FRAME);
        self.sync_history();
        if progress == Progress::Open {
            return None;
        }

        self.search = None;
        Some(progress)
    }

    /// Cancels the search, and leaves the run at the moment that the search has reached.
    pub fn cancel_search(&mut self) {
        self.search = None;
    }
}

/// Returns true for a main line of the event list, such as an election, as opposed to a heartbeat or a detail.
pub(super) fn is_listed(record: &Record) -> bool {
    !is_routine(&record.what) && line(record).weight == Weight::Story
}
