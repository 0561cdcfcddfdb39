//! Time travel: the scenario defines the run, and the timeline caches its states.
//!
//! Keyframes are copies of the run at some events. They share most of their memory. To reach any moment, the timeline
//! starts at the nearest earlier keyframe and replays events. An action in the past starts a new branch, and the old
//! branch is kept.
//!
//! *Records* describe the events for the user. Only those near the current moment are stored, and a replay produces the
//! others again.

pub mod compare;
pub mod election_sampling;

mod keyframes;
mod open_step;
mod recent;
pub mod go_to;

// The name in version 0.1.
#[doc(hidden)]
pub use go_to as search;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MAX_CLIENTS, MAX_STEPS, Scenario, Step, Trigger};

use keyframes::{Keyframe, Keyframes};
use open_step::OpenStep;
use recent::Recent;

use crate::world::actions::ActError;
use crate::world::event_log::{Record, Trace, What};
use crate::world::run::Run;

/// The maximum number of stored branches.
pub const MOST_BRANCHES: usize = 16;

/// The length of the recent past whose records are always available, unless the replay is too long. The pictures show
/// this time.
const RECENT_PAST: Time = Time::millis(1_500);

/// The number of events that a seek executes in one call of [`Timeline::approach`].
const SLICE: usize = 8_192;

/// The counterpart of [`RECENT_PAST`] for a seek to an event.
const RECENT_EVENTS: u64 = 512;

/// The longest run that a timeline plays.
pub const LONGEST: Time = Time::seconds(24 * 60 * 60);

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
    branches: Vec<Branch>,
    /// The name that the user gave to this branch; empty without one.
    name: String,
    /// The trace for events whose records are not stored yet.
    recording: Trace,
    /// The trace for replaying the other events.
    silent: Trace,
}

/// A stored branch: a run that continued differently.
#[derive(Clone, Debug)]
pub struct Branch {
    /// Its scenario.
    pub scenario: Arc<Scenario>,
    /// The time at which the branches separate.
    pub from: Time,
    /// The latest time that was shown.
    pub end: Time,
    /// The name that the user gave to it; empty without one.
    pub name: String,
}

/// The reason why an action was refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refused {
    /// It cannot be done now.
    Impossible(ActError),
    /// The scenario is full.
    TooManySteps,
}

impl Refused {
    /// Returns the reason as a clause.
    pub fn text(&self) -> Text {
        match self {
            Refused::Impossible(error) => error.text(),
            Refused::TooManySteps => text!("a scenario has at most {count} steps", count = MAX_STEPS),
        }
    }
}

impl core::fmt::Display for Refused {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(&self.text())
    }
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
    #[doc(hidden)]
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
        self.open_step = None;

        let time = time.min(LONGEST);
        if time < self.now() {
            let recent_past = time.since(RECENT_PAST);
            self.restore(|run| run.world().now() <= time, |run| run.world().now() <= recent_past);
        } else if self.keyframes.latest() > self.events() {
            self.jump_ahead(time);
        }

        for _ in 0..budget {
            if self.run.next_due().is_none_or(|due| due > time) {
                // No event is left before the time, so this only moves the clock.
                self.run.advance(time, 1, &mut self.silent);
                self.end = self.end.max(time);
                return true;
            }
            self.execute_event();
        }
        false
    }

    /// Returns the run at a time, and stays at the current one. Returns `None` if this needs more than `budget`
    /// events, or the answer of a program.
    #[doc(hidden)]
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
            self.restore(|run| run.world().events() <= event, |run| run.world().events() <= recent_past);
        }
        while self.events() < event && self.step() {}
    }

    /// Executes an action now. In the past this starts a new branch and keeps the old one. The remaining steps of the
    /// script are removed. A request can name the client after the last one, which the scenario then gets.
    pub fn act(&mut self, action: Action) -> Result<(), Refused> {
        // An action comes after all events of the same time, here and in the replay.
        self.finish_instant_with_steps();
        self.act_here(alloc::vec![action])
    }

    /// Executes actions as one step, right after the present step. Unlike [`Timeline::act`], it also removes the later
    /// steps of the same time: all stops of a drawn story have one time.
    #[doc(hidden)]
    pub fn act_here(&mut self, actions: Vec<Action>) -> Result<(), Refused> {
        self.finish_instant();
        let mut scenario = self.run.scenario_until_now();
        if scenario.steps.len() >= MAX_STEPS {
            return Err(Refused::TooManySteps);
        }

        self.try_actions(&actions, &mut scenario)?;
        scenario.steps.push(Step { trigger: Trigger::At(self.now()), actions });

        if self.run.is_halted() {
            // The failed step is not part of the new scenario, so its effects must not remain.
            let now = self.now();
            self.begin_anew(scenario);
            self.seek(now);
            return Ok(());
        }

        self.fork(scenario);
        let steps_before = self.run.steps_done();
        // The new step need not be the next event: the deadline of an expectation at the same time comes first.
        while self.run.steps_done() == steps_before && !self.run.is_halted() && self.execute_event() {}
        Ok(())
    }

    /// Tries actions on a copy of the world, so that an impossible one changes nothing. If a request names the client
    /// after the last one, adds this client to the scenario.
    fn try_actions(&self, actions: &[Action], scenario: &mut Scenario) -> Result<(), Refused> {
        let mut world = self.run.world().clone();
        for action in actions {
            if let Action::Request { by: Some(client), .. } = action
                && client.0 == scenario.clients + 1
            {
                scenario.clients = client.0.min(MAX_CLIENTS);
            }
            world.add_clients(scenario.clients);
            world.act(action, &mut Trace::silent()).map_err(Refused::Impossible)?;
        }
        Ok(())
    }

    /// Adds a text right after the present step, and keeps the later steps. See [`Timeline::annotate`].
    #[doc(hidden)]
    pub fn annotate_here(&mut self, text: Action) -> Result<Time, Refused> {
        self.finish_instant();
        let end = self.end;
        if self.run.is_halted() {
            // The script has ended with a failed step. A new step replaces it.
            return self.act(text).map(|()| end);
        }
        if self.scenario().steps.len() >= MAX_STEPS {
            return Err(Refused::TooManySteps);
        }

        let scenario = self.run.with_action_now(text);
        self.rewrite(scenario);
        self.execute_event();
        Ok(end)
    }

    /// Removes the steps after the present moment, as an action would.
    #[doc(hidden)]
    pub fn cut_script(&mut self) {
        self.fork(self.run.scenario_until_now());
    }

    /// Moves the clock to a time before the next event, or to that event's time without executing it.
    #[doc(hidden)]
    pub fn pass_time(&mut self, time: Time) {
        self.open_step = None;
        self.run.pass_time(time);
        self.end = self.end.max(self.now());
    }

    /// Returns the run after this many events, and stays at the present moment.
    #[doc(hidden)]
    pub fn run_at(&self, event: u64) -> Run {
        let mut run = Run::clone(&self.keyframes.last(|run| run.world().events() <= event).run);
        while run.world().events() < event && run.step(&mut Trace::silent()) {}
        run
    }

    /// Executes everything that is due now, including the steps of the script.
    fn finish_instant_with_steps(&mut self) {
        while self.run.next_due().is_some_and(|due| due <= self.now()) && self.execute_event() {}
    }

    /// Executes the events of the world that are due now. In a replay, they come before a step of this time.
    fn finish_instant(&mut self) {
        while self.run.world().next_due().is_some_and(|due| due <= self.now()) && self.execute_event() {}
    }

    /// Adds a text for people at the current time: a mark or a note. The run has the same events as before, so this
    /// starts no branch, and the later steps stay. Returns the latest time that was shown. The later part must be
    /// simulated again.
    pub fn annotate(&mut self, text: Action) -> Result<Time, Refused> {
        self.finish_instant_with_steps();
        self.annotate_here(text)
    }

    /// Replaces the scenario by one that differs only in its texts, and moves to the moment after `event`, which has
    /// the first difference. Returns the latest time that was shown. The later part must be simulated again.
    pub fn revise(&mut self, scenario: Scenario, event: u64) -> Time {
        let end = self.end;
        self.seek_event(event.saturating_sub(1));
        self.rewrite(scenario);
        self.execute_event();
        end
    }

    /// Replaces the scenario and starts at its beginning. The branches are kept.
    pub fn begin_anew(&mut self, scenario: Scenario) {
        let branches = core::mem::take(&mut self.branches);
        *self = Timeline::new(scenario);
        self.branches = branches;
    }

    /// Continues with another scenario. If the run has already gone beyond this moment, the old one is kept as a
    /// branch.
    fn fork(&mut self, scenario: Scenario) {
        let now = self.now();
        if self.end > now {
            if self.branches.len() == MOST_BRANCHES {
                // A branch with a name is removed last: the user named it on purpose.
                let oldest = self.branches.iter().position(|branch| branch.name.is_empty()).unwrap_or_default();
                self.branches.remove(oldest);
            }
            let name = core::mem::take(&mut self.name);
            self.branches.push(Branch { scenario: self.run.scenario().clone(), from: now, end: self.end, name });
        }
        self.rewrite(scenario);
    }

    /// Replaces the scenario by one with the same steps until now, and forgets the later part of the run.
    #[doc(hidden)]
    pub fn rewrite(&mut self, scenario: Scenario) {
        self.open_step = None;

        let now = self.now();
        let events = self.events();
        let scenario = Arc::new(scenario);

        self.keyframes.cut(events, |run| run.rewrite(scenario.clone()));
        self.run.rewrite(scenario.clone());
        self.recent.cut(events);
        self.end = now;
    }

    /// Returns the stored branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Names a stored branch, or the current one for `None`.
    pub fn rename(&mut self, index: Option<usize>, name: &str) {
        let named = match index {
            Some(index) => self.branches.get_mut(index).map(|branch| &mut branch.name),
            None => Some(&mut self.name),
        };
        if let Some(named) = named {
            *named = name.into();
        }
    }

    /// Returns the name of the current branch.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Switches to a stored branch at the moment where it separates. The current branch is stored.
    pub fn take_branch(&mut self, index: usize) -> bool {
        let Some((end, from)) = self.switch(index) else { return false };
        // Playing the branch to its end rebuilds its keyframes and its length.
        self.seek(end);
        self.seek(from);
        true
    }

    /// Switches to a stored branch at its start. The current branch is stored. Returns the latest time that was shown
    /// of the branch, and the time at which it separates; the caller moves there.
    pub fn switch(&mut self, index: usize) -> Option<(Time, Time)> {
        if index >= self.branches.len() {
            return None;
        }

        let taken = self.branches.remove(index);
        let name = core::mem::take(&mut self.name);
        self.branches.push(Branch { scenario: self.run.scenario().clone(), from: taken.from, end: self.end, name });

        self.begin_anew(Scenario::clone(&taken.scenario));
        self.name = taken.name;
        Some((taken.end, taken.from))
    }

    /// Removes a stored branch and returns it, so that the caller can undo this.
    pub fn drop_branch(&mut self, index: usize) -> Option<Branch> {
        (index < self.branches.len()).then(|| self.branches.remove(index))
    }

    /// Adds a removed branch again if there is room.
    pub fn put_branch(&mut self, index: usize, branch: Branch) {
        if self.branches.len() < MOST_BRANCHES {
            self.branches.insert(index.min(self.branches.len()), branch);
        }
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

    /// Returns to the last keyframe before a target. If the records of the recent past are not stored there, returns to
    /// an earlier one instead, so that the replay produces them.
    fn restore(&mut self, is_before_target: impl Fn(&Run) -> bool, is_before_recent_past: impl Fn(&Run) -> bool) {
        let nearest = self.keyframes.last(is_before_target);
        let early = self.keyframes.earlier(nearest, is_before_recent_past);
        let keyframe = if self.recent.covers(early.events()) { nearest } else { early };

        if !self.recent.covers(keyframe.events()) {
            self.recent = Recent::after(keyframe.events(), keyframe.records, &self.opening);
        }
        self.run = Run::clone(&keyframe.run);
    }

    /// Moves to the last keyframe before a future time if it is nearer than the current moment.
    fn jump_ahead(&mut self, time: Time) {
        let nearest = self.keyframes.last(|run| run.world().now() <= time);
        if nearest.events() <= self.events() {
            return;
        }
        if self.recent.covers(nearest.events()) {
            self.run = Run::clone(&nearest.run);
            return;
        }

        // The records there are not stored, so the replay starts early enough to produce those of the recent past.
        let recent_past = time.since(RECENT_PAST);
        let keyframe = self.keyframes.earlier(nearest, |run| run.world().now() <= recent_past);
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
