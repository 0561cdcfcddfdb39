//! Time travel: the scenario defines the run, and the timeline caches its states.
//!
//! Keyframes are copies of the run at some events. They share most of their memory. To reach any moment, the timeline
//! starts at the nearest earlier keyframe and replays events. An action in the past starts a new branch, and the old
//! branch is kept.
//!
//! *Records* describe the events for the user. Only those near the current moment are stored, and a replay produces the
//! others again.
//!
//! This file moves through a run. `acting.rs` adds steps to it, `versions.rs` replaces its scenario, `branches.rs` keeps
//! the runs that went otherwise, and `scout.rs` replays other parts of it in the background.

pub mod compare;
pub mod election_sampling;

mod acting;
mod branches;
mod keyframes;
mod open_step;
mod recent;
mod scout;
mod versions;
pub mod go_to;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::Scenario;

pub use acting::Refused;
pub use branches::{Branch, MOST_NAMED_BRANCHES, MOST_UNNAMED_BRANCHES};
use keyframes::{Keyframe, Keyframes};
use open_step::OpenStep;
use recent::Recent;
use scout::Scout;
pub use versions::Divergence;

use crate::world::event_log::{Record, Trace, What};
use crate::world::run::Run;

/// The length of the recent past whose records are always available, unless the replay is too long. The pictures show
/// this time.
const RECENT_PAST: Time = Time::millis(1_500);

/// The number of events that a seek executes in one call of [`Timeline::approach`].
const SLICE: usize = 8_192;

/// The counterpart of [`RECENT_PAST`] for a seek to an event.
const RECENT_EVENTS: u64 = 512;

/// The longest run that a timeline plays.
pub const LONGEST: Time = Time::seconds(24 * 60 * 60);

/// A condition that holds for the states of a run up to some point, and for none after it.
type Bound<'b> = &'b dyn Fn(&Run) -> bool;

/// A run with access to each of its moments.
#[derive(Clone, Debug)]
pub struct Timeline {
    run: Run,
    /// The shown part of the present event, if that is not all of it. Each method that moves must clear it.
    open_step: Option<OpenStep>,
    keyframes: Keyframes,
    /// The stored records. They must cover the current event, so a jump outside their range starts them anew.
    recent: Recent,
    /// The records before the first event.
    opening: Arc<[Record]>,
    /// The latest time that this branch has reached.
    end: Time,
    /// True if the present scenario has not been simulated up to `end` yet.
    is_end_ahead: bool,
    scout: Option<Scout>,
    /// The earliest change of the run since [`Timeline::take_divergence`].
    divergence: Option<Divergence>,
    branches: Vec<Branch>,
    /// The name that the user gave to this branch; empty without one.
    name: String,
    /// The trace for events whose records are not stored yet.
    recording: Trace,
    /// The trace for replaying the other events.
    silent: Trace,
}

impl Timeline {
    /// Creates the run of a scenario at its start.
    pub fn new(scenario: Scenario) -> Timeline {
        let mut recording = Trace::new();
        let run = Run::new(Arc::new(scenario), &mut recording);

        let opening: Arc<[Record]> = recording.drain().collect();
        Timeline {
            keyframes: Keyframes::new(Keyframe::new(&run, opening.len())),
            run,
            open_step: None,
            recent: Recent::after(0, opening.len(), &opening),
            opening,
            end: Time::ZERO,
            is_end_ahead: false,
            scout: None,
            divergence: Some(Divergence::AT_START),
            branches: Vec::new(),
            name: String::new(),
            recording,
            silent: Trace::silent(),
        }
    }

    /// Returns the run at the current moment.
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// Returns the scenario that leads to the current moment. A link contains it.
    pub fn scenario(&self) -> &Arc<Scenario> {
        self.run.scenario()
    }

    /// Returns the current time.
    pub fn now(&self) -> Time {
        self.run.world().now()
    }

    /// Returns the number of events until now.
    pub fn events(&self) -> u64 {
        self.run.world().events()
    }

    /// Returns the latest time that was shown.
    pub fn end(&self) -> Time {
        self.end
    }

    /// Returns the latest stored state of this branch. After a seek into the past, it is close to [`Timeline::end`].
    pub fn furthest(&self) -> &Run {
        let stored = self.keyframes.last(|_| true);
        if stored.events() > self.events() { &stored.run } else { &self.run }
    }

    /// Returns the stored records. They end at the latest event of the last replay. [`Timeline::first_record`] returns
    /// the number of the first one.
    pub fn all_records(&self) -> &[Record] {
        self.recent.all()
    }

    /// Returns the number of records before those that are stored.
    pub fn first_record(&self) -> usize {
        self.recent.first()
    }

    /// Returns the records until now, as far back as they are stored.
    pub fn records(&self) -> &[Record] {
        &self.recent.all()[..self.stored_until_now()]
    }

    /// Returns the number of records until now, including those that are no longer stored.
    pub fn place(&self) -> usize {
        self.recent.first() + self.stored_until_now()
    }

    /// Returns the records until now, from an index that [`Timeline::place`] returned.
    pub fn records_from(&self, index: usize) -> &[Record] {
        self.records().get(index.saturating_sub(self.recent.first())..).unwrap_or_default()
    }

    /// Moves to a time. A long replay takes time; see [`Timeline::approach`].
    pub fn seek(&mut self, time: Time) {
        while !self.approach(time, SLICE) {}
    }

    /// Moves towards a time by at most `budget` events. Returns true if it has reached the time.
    pub fn approach(&mut self, time: Time, budget: usize) -> bool {
        self.approach_moment(time, u64::MAX, budget)
    }

    /// Moves towards a moment among those of one time: the one after `event`. The time bounds the work, so the number
    /// may come from anyone. Returns true at that event, or after all events of the time if there are fewer.
    pub fn approach_moment(&mut self, time: Time, event: u64, budget: usize) -> bool {
        let time = time.min(LONGEST);
        let is_before = |run: &Run, time: Time| run.world().now() <= time && run.world().events() <= event;
        self.go_near(&|run| is_before(run, time), &|run| is_before(run, time.since(RECENT_PAST)));

        for _ in 0..budget {
            let Some(due) = self.run.next_due().filter(|due| *due <= time) else {
                // No event is left before the time, so this only moves the clock, unless that waits for a program.
                self.run.advance(time, 1, &mut self.silent);
                self.end = self.end.max(self.now());
                return true;
            };

            if self.events() >= event {
                // If the next event is earlier, the time does not fit the number, and the number decides.
                if due == time {
                    self.pass_time(time);
                }
                return true;
            }
            self.execute_event();
        }
        false
    }

    /// Moves towards an event and its time. Returns true there, or at the last event if there are fewer.
    pub fn approach_event(&mut self, event: u64, budget: usize) -> bool {
        // Only executing the event sets the clock to its time, so the replay starts before it.
        let is_before = |run: &Run, event: u64| run.world().events() < event;
        self.go_near(&|run| is_before(run, event), &|run| is_before(run, event.saturating_sub(RECENT_EVENTS)));

        for _ in 0..budget {
            if self.events() >= event || !self.step() {
                return true;
            }
        }
        self.events() >= event
    }

    /// Moves towards the moment right after a number of steps. Returns true there, or before the first impossible step.
    pub fn approach_steps(&mut self, steps: usize, budget: usize) -> bool {
        let steps = steps.min(self.scenario().steps.len());
        let is_before = |run: &Run| run.steps_done() < steps && !run.is_halted();
        self.go_near(&is_before, &|_| false);

        for _ in 0..budget {
            if !is_before(&self.run) || !self.step() {
                break;
            }
        }

        if self.run.is_halted() {
            self.back();
            return true;
        }
        !is_before(&self.run) || self.run.next_due().is_none_or(|due| due > LONGEST)
    }

    /// Returns the run at a time, and stays at the current one. Returns `None` if this needs more than `budget`
    /// events, or the answer of a program.
    pub fn glance(&self, time: Time, budget: usize) -> Option<Run> {
        let keyframe = self.keyframes.last(|run| run.world().now() <= time);
        let is_nearer = self.now() <= time && self.events() >= keyframe.events();
        let mut run = Run::clone(if is_nearer { &self.run } else { &keyframe.run });

        let has_arrived = run.advance(time, budget, &mut Trace::silent());
        let waits_for_program = run.world().question().is_some();
        if has_arrived && !waits_for_program { Some(run) } else { None }
    }

    /// Moves to the next event. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        // The rest of an open step comes first.
        if self.open_step.take().is_some() {
            return true;
        }
        if self.run.next_due().is_none_or(|due| due > LONGEST) {
            return false;
        }
        self.execute_event()
    }

    /// Moves back to the moment before the last event. Returns false at the start.
    pub fn back(&mut self) -> bool {
        match self.events().checked_sub(1) {
            Some(events) => {
                self.seek_event(events);
                true
            }
            None if self.now() > Time::ZERO => {
                self.seek(Time::ZERO);
                true
            }
            None => false,
        }
    }

    /// Moves to the moment after an event, or to the last event if there are fewer.
    pub fn seek_event(&mut self, event: u64) {
        self.open_step = None;

        // The clock can advance without an event, so a seek to event 0 restores the start even if no event has
        // happened.
        if event < self.events() || event == 0 {
            let recent_past = event.saturating_sub(RECENT_EVENTS);
            self.restore(&|run| run.world().events() <= event, &|run| run.world().events() <= recent_past);
        }
        while self.events() < event && self.step() {}
    }

    /// Moves the clock to a time before the next event, or to that event's time without executing it.
    pub fn pass_time(&mut self, time: Time) {
        self.open_step = None;
        self.run.pass_time(time);
        self.end = self.end.max(self.now());
    }

    /// Returns the run after this many events, and stays at the present moment.
    pub fn run_at(&self, event: u64) -> Run {
        let mut run = Run::clone(&self.keyframes.last(|run| run.world().events() <= event).run);
        while run.world().events() < event && run.step(&mut Trace::silent()) {}
        run
    }

    /// Executes one event and records it if it has no records yet.
    fn execute_event(&mut self) -> bool {
        self.open_step = None;

        let is_unrecorded = self.recent.ends_with(self.events());
        let trace = if is_unrecorded { &mut self.recording } else { &mut self.silent };
        if !self.run.step(trace) {
            return false;
        }
        if is_unrecorded {
            self.recent.add(self.run.world().events(), self.recording.drain());
        }

        self.end = self.end.max(self.now());
        let Timeline { keyframes, run, recent, .. } = self;
        keyframes.add_if_due(run, || recent.first() + recent.until(run.world().events()));
        true
    }

    /// Moves to the stored state from which a target is reached soonest. Each condition holds up to some point of the run.
    fn go_near(&mut self, is_before_target: Bound<'_>, is_before_recent_past: Bound<'_>) {
        self.open_step = None;

        if !is_before_target(&self.run) {
            self.restore(is_before_target, is_before_recent_past);
        } else if self.keyframes.latest() > self.events() {
            self.jump_ahead(is_before_target, is_before_recent_past);
        }
    }

    /// Returns to the last keyframe before a target. If the records of the recent past are not stored there, returns to
    /// an earlier one instead, so that the replay produces them.
    fn restore(&mut self, is_before_target: Bound<'_>, is_before_recent_past: Bound<'_>) {
        let nearest = self.keyframes.last(is_before_target);
        let early = self.keyframes.earlier(nearest, is_before_recent_past);
        let keyframe = if self.recent.covers(early.events()) { nearest } else { early };

        if !self.recent.covers(keyframe.events()) {
            self.recent = Recent::after(keyframe.events(), keyframe.records, &self.opening);
        }
        self.run = Run::clone(&keyframe.run);
    }

    /// Moves to the last keyframe before a future target if it is nearer than the current moment.
    fn jump_ahead(&mut self, is_before_target: Bound<'_>, is_before_recent_past: Bound<'_>) {
        let nearest = self.keyframes.last(is_before_target);
        if nearest.events() <= self.events() {
            return;
        }
        if self.recent.covers(nearest.events()) {
            self.run = Run::clone(&nearest.run);
            return;
        }

        // The records there are not stored, so the replay starts early enough to produce those of the recent past.
        let keyframe = self.keyframes.earlier(nearest, is_before_recent_past);
        if keyframe.events() > self.events() {
            self.run = Run::clone(&keyframe.run);
            self.recent = Recent::after(keyframe.events(), keyframe.records, &self.opening);
        }
    }
}

/// Returns true if a record reports only normal operation.
pub fn is_routine(what: &What) -> bool {
    match what {
        What::Arrived(trip) => !trip.gist.is_redundant(),
        _ => matches!(what, What::Heartbeats(_) | What::Synced(_)),
    }
}
