//! Moves through the run without playing it: to a time, or by a number of events. `long_seek.rs` spreads a far move over
//! several frames, and `program.rs` lets a move wait for the user's program.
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
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::event_log::{Record, Trace};
use raft_sim_explain::narration::{Weight, line};

use super::program::{Gap, Retry};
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

        let events_left = events.min(MAX_EVENTS_PER_FRAME as i64) - done as i64;
        if events_left > 0
            && self.halt().is_none()
            && let Err(gap) = self.check_answered(self.run())
        {
            self.wait_for(gap, Retry::Steps(events_left));
        }
        done
    }

    /// Goes to the next event that the event list shows, and pauses. Without one, it goes as far as it has looked.
    pub fn next_listed_event(&mut self) {
        match self.events_until_listed() {
            Ok(events) => _ = self.step(events),
            Err(gap) => self.wait_for(gap, Retry::NextListedEvent),
        }
    }

    fn events_until_listed(&self) -> Result<i64, Gap> {
        // The rest of an open step comes first, and counts as an event.
        let mut events = i64::from(self.timeline.open_step().is_some());
        let unseen = &self.all_records()[self.records().len()..];
        if unseen.iter().take_while(|record| record.event == self.timeline.events()).any(is_listed) {
            return Ok(events);
        }

        let mut run = self.run().clone();
        let mut trace = Trace::new();
        let deadline = self.now() + Time::seconds(MAX_SKIPPED_SECONDS);
        while events < MAX_EVENTS_PER_FRAME as i64 && run.world().now() < deadline && run.step(&mut trace) {
            events += 1;
            if trace.drain().any(|record| is_listed(&record)) {
                break;
            }
        }

        self.check_answered(&run)?;
        Ok(events)
    }
}

/// Returns true for a main line of the event list, such as an election, as opposed to a heartbeat or a detail.
pub(super) fn is_listed(record: &Record) -> bool {
    !is_routine(&record.what) && line(record).weight == Weight::Story
}
