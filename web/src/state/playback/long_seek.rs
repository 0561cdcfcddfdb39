//! The work that can take several frames: a seek to a far moment, and the history of the rest of the run.
//!
//! Each call does a part, so the page stays responsive, and `state/run/time.rs` calls again in the next frame. A short seek
//! is over after its first part.

use raft_core::Time;
use raft_sim_classroom::whiteboard::Cursor;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::MAX_LINKED_EVENT;

use super::moves::Move;
use super::{GuardedTimeline, MAX_EVENTS_PER_SEEK, Playback};
use crate::state::learning::quiz::Halt;

/// The number of events after which the history reads their records. The timeline stores only its latest records, and
/// an event under load has a dozen.
const EVENTS_PER_READ: usize = 1_000;

/// The goal of a seek.
#[derive(Clone, Debug)]
pub enum Seek {
    /// The moment after all events of a time.
    Time(Time),
    /// The moment of a link, whose numbers can come from anyone.
    Link(View),
    /// A moment that the user has seen, perhaps in another version of the run.
    Return(Cursor, OnReturn),
    /// The moment after a number of steps, or before the first impossible one.
    Steps(usize),
}

/// The last thing that a [`Seek::Return`] does.
#[derive(Clone, Debug)]
pub enum OnReturn {
    /// It shows this halt, or none.
    Show(Option<Halt>),
    /// It waits at the text or question of the moment, whose words can be new.
    HaltAnew,
    /// It goes to the cursor's step, because after an edit the same event number can belong to another one.
    CheckStep,
}

impl Seek {
    /// Returns true at the goal.
    fn approach(&self, timeline: &mut GuardedTimeline, budget: usize) -> bool {
        match *self {
            Seek::Time(time) => timeline.approach(time, budget),
            Seek::Link(View { at: Some(time), event, .. }) => {
                timeline.approach_moment(time, event.unwrap_or(u64::MAX), budget)
            }
            Seek::Link(View { event, .. }) => timeline.approach_event(event.unwrap_or(0).min(MAX_LINKED_EVENT), budget),
            Seek::Return(cursor, _) => timeline.approach_moment(cursor.now, cursor.event, budget),
            Seek::Steps(steps) => timeline.approach_steps(steps, budget),
        }
    }

    /// Returns the time and the event of the goal, as far as they are known.
    pub(super) fn view(&self) -> View {
        match *self {
            Seek::Time(time) => View { at: Some(time), ..View::default() },
            Seek::Link(view) => view,
            Seek::Return(cursor, _) => View { at: Some(cursor.now), event: Some(cursor.event), ..View::default() },
            Seek::Steps(_) => View::default(),
        }
    }
}

impl Playback {
    /// Returns the goal of an unfinished seek.
    pub fn unfinished_seek(&self) -> Option<&Seek> {
        match &self.unfinished {
            Some(Move::Seek(seek) | Move::Start(seek)) => Some(seek),
            _ => None,
        }
    }

    /// Returns true if a seek continues in the next frame.
    pub fn is_seeking(&self) -> bool {
        matches!(self.unfinished, Some(Move::Seek(_)))
    }

    /// Returns the time at which an unfinished seek will end.
    pub fn seek_goal(&self) -> Option<Time> {
        self.unfinished_seek()?.view().at
    }

    /// Returns the time that the clock shows and that a link opens: the goal of an unfinished seek, or else the present.
    pub fn goal_or_now(&self) -> Time {
        self.seek_goal().unwrap_or(self.now())
    }

    /// Returns the present moment, or the one to which the run is returning.
    pub fn cursor(&self) -> Cursor {
        if let Some(Seek::Return(cursor, _)) = self.unfinished_seek() { *cursor } else { Cursor::of(self.run()) }
    }

    /// Sets out for a goal, without waiting for the user on the way.
    pub(super) fn start_seek(&mut self, seek: Seek) {
        self.cancel_glide();
        self.halts.clear();
        self.unfinished = None;
        self.seek_on(seek);
    }

    /// Shows a run that is at its start, where a text or a question can wait for the user.
    pub(super) fn show_start(&mut self) {
        self.halts.clear();
        self.unfinished = None;
        self.sync_history();
        self.halt_at_start();
    }

    /// Does the next part of an unfinished seek.
    pub fn continue_seek(&mut self) {
        if let Some(Move::Seek(seek)) = self.unfinished.take_if(|unfinished| matches!(unfinished, Move::Seek(_))) {
            self.seek_on(seek);
        }
    }

    /// The seek stays unfinished at an input that the program has not answered.
    fn seek_on(&mut self, seek: Seek) {
        for _ in 0..MAX_EVENTS_PER_SEEK / EVENTS_PER_READ {
            let has_arrived = seek.approach(&mut self.timeline, EVENTS_PER_READ);
            self.sync_history();
            if has_arrived && self.waits_here() {
                break;
            }
            if has_arrived {
                return self.arrive(seek);
            }
        }

        self.unfinished = Some(if self.lacks_first_answers() { Move::Start(seek) } else { Move::Seek(seek) });
    }

    /// Continues an unfinished seek in one piece, unless it leads beyond this number of events or waits for a program.
    pub fn hurry_seek(&mut self, max_events: u64) {
        while self.is_seeking() && !self.waits_here() && self.timeline.events() <= max_events {
            self.continue_seek();
        }
    }

    /// Goes to an event in one piece. The run has passed it, or it is near.
    pub(super) fn jump_to_event(&mut self, event: u64) {
        while !self.timeline.approach_event(event, EVENTS_PER_READ) {
            self.sync_history();
        }
        self.sync_history();
    }

    /// Goes to a moment in one piece. The run has passed it.
    pub(super) fn jump_to_moment(&mut self, moment: Cursor) {
        while !self.timeline.approach_moment(moment.now, moment.event, EVENTS_PER_READ) {
            self.sync_history();
        }
        self.sync_history();
    }

    fn arrive(&mut self, seek: Seek) {
        if seek.view().at.is_some_and(|goal| goal > self.now()) && self.run().world().question().is_some() {
            return self.halt_if_answers_end();
        }

        match seek {
            Seek::Link(view @ View { at: Some(_), event: Some(event), .. }) => {
                // A link that was written by hand can name an event after its time. The event decides then.
                let is_event_later = self.timeline.events() < event && event <= MAX_LINKED_EVENT;
                if is_event_later {
                    self.start_seek(Seek::Link(View { at: None, ..view }));
                } else {
                    self.halt_at_present_text();
                }
            }
            Seek::Return(_, OnReturn::Show(halt)) => self.halts.shown = halt,
            Seek::Return(_, OnReturn::HaltAnew) => self.halt_at_present_text(),
            Seek::Return(cursor, OnReturn::CheckStep) => {
                if self.run().is_halted() || self.run().steps_done() != cursor.steps {
                    self.start_seek(Seek::Steps(cursor.steps));
                }
            }
            Seek::Time(_) | Seek::Link(_) | Seek::Steps(_) => {}
        }

        // The user can have pressed Play on the way to a text or a question.
        if self.halt().is_some() {
            self.stand_still();
        }
    }

    /// Halts unless the clock has passed the latest event, because a halt would rewind it.
    fn halt_at_present_text(&mut self) {
        if self.records().last().is_some_and(|record| record.at == self.now()) {
            self.halt_at_event();
        }
    }

    /// Gives a changed run the end that it had before. Its history follows, at once unless the run is long.
    pub fn keep_end(&mut self, end: Time) {
        self.timeline.extend_end(end);
        self.sync_history();
        self.asks_program_until(end, usize::MAX);
        if !self.is_seeking() {
            self.extend_history(MAX_EVENTS_PER_SEEK);
        }
    }

    /// Returns true if the history lacks a part of the run up to its end.
    pub fn lacks_history(&self) -> bool {
        self.timeline.needs_scout(self.history.records_read())
    }

    /// Reads the records of at most this many further events into the history. The present moment stays.
    pub fn extend_history(&mut self, events: usize) {
        let (first, records) = self.timeline.scout(self.history.records_read(), events);
        self.history.read(first, &records);
        // The stored records may join on now.
        self.sync_history();
    }
}
