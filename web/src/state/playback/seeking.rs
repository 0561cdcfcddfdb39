//! Moves through the run without playing it: to a time, by a number of events, or in search of a condition.
//!
//! A long seek or search would freeze the page, so each call does a part, and `state/time.rs` calls again in the next
//! frame.

use raft_core::Time;
use raft_sim_engine::timeline::go_to::{Goal, Progress, Search};
use raft_sim_engine::timeline::is_routine;
use raft_sim_explain::narration::{Weight, line};

use super::{MAX_EVENTS_PER_FRAME, MAX_EVENTS_PER_SEEK, Playback};

impl Playback {
    /// Goes to a time without waiting for the reader on the way. Returns false if this needs more frames.
    pub fn seek(&mut self, to: Time) -> bool {
        self.forget_stop();
        let there = self.timeline.approach(to, MAX_EVENTS_PER_SEEK);
        self.sync_history();
        there
    }

    /// Goes to the moment after an event.
    pub fn seek_event(&mut self, event: u64) {
        self.playing = false;
        self.forget_stop();
        self.timeline.seek_event(event);
        self.sync_history();
    }

    /// Goes this many events forward, or back if negative, and pauses. Returns the number of events.
    pub fn step(&mut self, events: i64) -> u64 {
        self.playing = false;
        if events < 0 {
            self.forget_stop();
        }
        self.waits = None;
        let before = self.record_count();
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
            self.halt_if_due(before);
        }
        done
    }

    /// Continues up to the next event of the event list, within a limit.
    pub fn next_listed_event(&mut self) -> bool {
        self.playing = false;
        self.waits = None;
        let limit = self.now() + Time::seconds(10);
        for _ in 0..MAX_EVENTS_PER_FRAME {
            let before = self.record_count();
            if self.now() >= limit || !self.timeline.step() {
                break;
            }
            let new = self.timeline.records_from(before);
            if new.iter().any(|record| !is_routine(&record.what) && line(record).weight == Weight::Story) {
                self.sync_history();
                self.halt_if_due(before);
                return true;
            }
        }
        self.sync_history();
        false
    }

    /// Starts a search in the run. [`Playback::continue_search`] continues it.
    pub fn start_search(&mut self, goal: Goal, within: Time) {
        self.pause();
        self.forget_stop();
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

    /// Cancels the search.
    pub fn cancel_search(&mut self) {
        self.search = None;
    }
}
