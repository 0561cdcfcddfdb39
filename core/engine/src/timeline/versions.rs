//! Replaces the scenario of a run by another version of it. The past that both versions share stays, because a replay
//! from the start takes many seconds under load.

use alloc::sync::Arc;

use raft_core::Time;
use raft_sim_scenario::{Scenario, Trigger};

use super::Timeline;
use crate::world::run::Run;

/// The time from which a changed run has other records than before.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Divergence {
    /// The time. Its own records can differ too.
    pub time: Time,
    /// The number of records that are the same in both runs. It includes all records before the time.
    pub records: usize,
}

impl Divergence {
    pub(super) const AT_START: Divergence = Divergence { time: Time::ZERO, records: 0 };
}

impl Timeline {
    /// Replaces the scenario by one that differs only in its texts, and moves to the moment after `event`, which has
    /// the first difference. Returns the latest time that was shown. The later part must be simulated again.
    pub fn revise(&mut self, scenario: Scenario, event: u64) -> Time {
        let end = self.end;
        self.seek_event(event.saturating_sub(1));
        self.rewrite(scenario);
        self.execute_event();
        end
    }

    /// Replaces the scenario and starts at its beginning. The branches and their names are kept.
    pub fn begin_anew(&mut self, scenario: Scenario) {
        let branches = core::mem::take(&mut self.branches);
        let name = core::mem::take(&mut self.name);
        *self = Timeline::new(scenario);
        self.set_branches(name, branches);
    }

    /// Replaces the scenario, without a new branch. If both have the same events, the moment and the end stay.
    /// Otherwise the run ends at a moment that both share, at most the present one, and the caller moves on from there.
    pub fn adopt(&mut self, scenario: Scenario) {
        let old = self.scenario();
        if !old.has_same_start(&scenario) {
            return self.begin_anew(scenario);
        }

        let shared_steps = old.steps_with_same_events(&scenario);
        if shared_steps == old.steps.len() && shared_steps == scenario.steps.len() {
            let scenario = Arc::new(scenario);
            self.keyframes.cut(u64::MAX, &|run| run.swap_scenario(scenario.clone()));
            self.run.swap_scenario(scenario);
            self.scout = None;
            return;
        }

        let is_shared = |run: &Run| is_on_the_way(run, &scenario, shared_steps);
        if !is_shared(&self.run) {
            self.restore(&is_shared, &|_| false);
        }
        self.rewrite(scenario);
    }

    /// Makes an earlier time the end and moves there, as if the later part had never been shown.
    pub fn shorten(&mut self, end: Time) {
        if end < self.end {
            self.seek(end);
            self.forget_future(&|_| ());
        }
    }

    /// Replaces the scenario by one with the same steps until now, and forgets the later part of the run.
    pub(super) fn rewrite(&mut self, scenario: Scenario) {
        self.open_step = None;

        let scenario = Arc::new(scenario);
        self.forget_future(&|run| run.rewrite(scenario.clone()));
    }

    /// Forgets the part of the run after the present moment, and adapts each state that stays.
    fn forget_future(&mut self, adapt: &dyn Fn(&mut Run)) {
        let now = self.now();
        let events = self.events();

        self.keyframes.cut(events, adapt);
        adapt(&mut self.run);
        self.recent.cut(events);
        self.end = now;
        self.is_end_ahead = false;
        self.scout = None;

        let earlier = self.divergence.unwrap_or(Divergence { time: now, records: usize::MAX });
        self.divergence = Some(Divergence { time: now.min(earlier.time), records: self.place().min(earlier.records) });
    }

    /// Returns the earliest change of the run since the last call, for a caller that keeps a summary of the records.
    pub fn take_divergence(&mut self) -> Option<Divergence> {
        self.divergence.take()
    }
}

/// Returns true if the run of `scenario` passes through the state of `run`, whose scenario has the same first steps.
fn is_on_the_way(run: &Run, scenario: &Scenario, shared_steps: usize) -> bool {
    if run.is_halted() || run.steps_done() > shared_steps {
        return false;
    }

    match scenario.steps.get(shared_steps).map(|step| &step.trigger) {
        _ if run.steps_done() < shared_steps => true,
        None => true,
        Some(Trigger::At(time)) => run.world().now() <= *time,
        // Only a replay shows whether the step would have happened by now.
        Some(Trigger::After(_) | Trigger::When { .. }) => false,
    }
}
