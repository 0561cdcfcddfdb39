//! The faults that an answer blames, and the obstacle behind them.
//!
//! A fault can be a mere *trigger*: the leader crashes, but writes stay slow because of an *obstacle*, such as the slow
//! disk of the next leader. A replay without the fault cures both, and so hides the obstacle. Raft should survive a
//! fault that leaves a connected majority, so once that majority has had time to elect a leader, a second search runs
//! with the faults left in.
//!
//! The *window* is the measured period, and its *origin* is the earlier time at which replays branch off the run. An
//! *incident* is one fault with all the times at which it began. `?` passes on a replay that has not run yet.

use raft_core::Time;

use super::causes::{Finding, Search, strongest};
use super::cluster::times;
use super::factors::{Cause, Symptom};
use super::faults::{self, Fault, Incident};
use super::figures::Latency;
use super::lab::Need;
use super::quorum::Quorum;
use super::timing::Timing;
use super::window::{Edit, Window, settled_at};

/// The number of different faults up to which each is tried alone.
const MAX_SUSPECTS: usize = 5;

impl Search<'_> {
    /// Replaces a finding that blames triggers with one that blames the obstacle, if there is one.
    pub(super) fn beyond_trigger(&self, trigger: Finding) -> Result<Finding, Need> {
        let settled = settled_at(self.lab);
        if !trigger.causes.contains(&Cause::Faults) || !self.should_have_recovered(&trigger, settled) {
            return Ok(trigger);
        }
        let Some(mut finding) = self.find_obstacle(settled)? else { return Ok(trigger) };

        // Faults that still last share the blame, and are named first.
        finding.incidents = trigger.incidents.into_iter().filter(|incident| self.lasts(incident)).collect();
        if !finding.incidents.is_empty() {
            finding.causes.insert(0, Cause::Faults);
            finding.is_aftermath = false;
            // The answer presents `together` as the result of all changes in `alone`. It was measured with the faults
            // left in, so the faults can join `alone` only if there is no such result.
            if finding.together.is_none() {
                let without_faults = trigger.alone.into_iter().filter(|(cause, _)| *cause == Cause::Faults);
                finding.alone.splice(..0, without_faults);
            }
        }
        Ok(finding)
    }

    /// Returns true if the faults no longer excuse the symptom. By `settled`, the election after them should be over.
    fn should_have_recovered(&self, trigger: &Finding, settled: Time) -> bool {
        let figures = self.actual.figures;
        let period = &self.window.period;
        // A short outage within the period does not change the median latency.
        let deadline = if self.symptom == Symptom::Latency { period.end } else { period.start };

        let prevents_recovery = |incident: &Incident| match incident.fault {
            Fault::Held | Fault::Manual => true,
            // The affected server can depose one leader after another.
            Fault::Deaf(_) | Fault::Link(..) | Fault::Clock(_) => figures.is_unstable(),
            _ => false,
        };
        // While the latency falls, the cluster is still recovering. Without a quorum, it cannot recover.
        settled <= deadline
            && figures.latency != Latency::Falls
            && Quorum::of(self.present(), None).is_some()
            && !trigger.incidents.iter().any(|incident| self.lasts(incident) && prevents_recovery(incident))
    }

    /// Searches again with the faults left in. Returns `None` if that finds no cause.
    fn find_obstacle(&self, settled: Time) -> Result<Option<Finding>, Need> {
        let mut origin = self.window.origin;
        if !self.actual.figures.is_unstable() {
            // Branch off after the election, because another winner could look like a cure.
            origin = origin.max(settled.min(self.window.period.start));
        }
        let window = Window { origin, ..self.window.clone() };
        let search = Search { window: &window, origin: self.lab.state(origin)?.world(), keeps_faults: true, ..*self };

        let mut causes = search.causes()?;
        causes.retain(|cause| *cause != Cause::Unknown);
        // `causes` accepts a latency of a few round trips as healthy. So test the network latency separately if the
        // faults have made those round trips longer.
        if !causes.contains(&Cause::Latency)
            && self.has_farther_majority()?
            && self.is_cured(search.replay_without(&[Cause::Latency])?)
        {
            causes.push(Cause::Latency);
        }

        if causes.is_empty() { Ok(None) } else { search.finding(causes).map(Some) }
    }

    /// Returns true if the faults have made the leader's round trip to a majority longer by half.
    fn has_farther_majority(&self) -> Result<bool, Need> {
        let without_faults = self.replay_without(&[Cause::Faults])?.and_then(|outcome| outcome.round_trip);
        Ok(self.actual.round_trip.zip(without_faults).is_some_and(|(trip, usual)| times(2, trip) > times(3, usual)))
    }

    /// Returns true if a fault is not repaired yet, or its server has not caught up since the repair.
    fn lasts(&self, incident: &Incident) -> bool {
        let active = faults::active(self.present());
        // Compare the repairs, because links that were cut one by one add up to another kind of fault.
        incident.lags_since.is_some() || active.iter().any(|fault| fault.repair() == incident.fault.repair())
    }

    /// Returns the faults whose absence helps most, or all if none makes a difference alone. `joint` has the causes
    /// that must all be removed to cure the symptom, if any.
    pub(super) fn guilty_incidents(&self, joint: &[Cause]) -> Result<Vec<Incident>, Need> {
        let other_causes: Vec<Cause> = joint.iter().copied().filter(|cause| *cause != Cause::Faults).collect();
        let without = |incidents: &[Incident]| {
            let mut edit = self.edit_without(&other_causes);
            self.prevent(incidents, &mut edit);
            self.window.replay(self.lab, edit)
        };

        let mut incidents = self.incidents();
        for incident in &mut incidents {
            incident.lags_since = self.restart_without_catch_up(incident.fault)?;
        }

        // Prefer the recent faults. An old crash can look guilty by chance: without it, another server may lead, and a
        // later fault then hits only a follower.
        let recent = self.recent(&incidents)?;
        if !recent.is_empty() && self.is_cured(without(&recent)?) {
            incidents = recent;
        }
        if incidents.len() > MAX_SUSPECTS {
            return Ok(incidents);
        }

        let mut effects = Vec::new();
        for incident in incidents {
            let effect = self.effect(without(std::slice::from_ref(&incident))?);
            effects.push((incident, effect));
        }
        Ok(strongest(effects))
    }

    /// Leaves out the faults that were over before the window, and began more than a failover before it.
    fn recent(&self, incidents: &[Incident]) -> Result<Vec<Incident>, Need> {
        let start = self.window.period.start;
        let active_at_start = faults::active(self.lab.state(start)?.world());
        let cutoff = start.since(Timing::failover(self.present()));

        let mut recent = incidents.to_vec();
        recent.retain(|incident| {
            self.lasts(incident) || active_at_start.contains(&incident.fault) || incident.times.last() >= Some(&cutoff)
        });

        // Likewise, drop the first of two occurrences. Three or more are a pattern, and worth naming.
        for incident in &mut recent {
            let [first, second] = incident.times[..] else { continue };
            let first_was_over = second < start || !active_at_start.contains(&incident.fault);
            if first < cutoff && first_was_over {
                incident.times = vec![second];
            }
        }
        Ok(recent)
    }

    /// Returns the time of a restart before the window, if the server still lacks entries from before the window.
    fn restart_without_catch_up(&self, fault: Fault) -> Result<Option<Time>, Need> {
        let start = self.window.period.start;
        let committed = self.lab.state(start)?.world().checker().committed().min(self.present().checker().committed());
        let Fault::Crash(id) = fault else { return Ok(None) };

        let server = self.present().server(id);
        let lags = server.is_some_and(|server| server.runs() && server.log().last_index() < committed);
        // A follower that lags does harm only by starting elections, or if commits need it.
        let is_harmful = self.actual.figures.is_unstable() || self.actual.figures.writes.committed == 0;
        if !lags || !is_harmful {
            return Ok(None);
        }

        let restart = fault.repair();
        let actions = self.lab.past.actions_since(self.window.origin);
        let latest_restart = actions.iter().rfind(|past| Some(&past.action) == restart.as_ref());
        Ok(latest_restart.map(|past| past.time).filter(|time| *time < start))
    }

    /// Returns the faults from the origin to the end of the window.
    pub(super) fn incidents(&self) -> Vec<Incident> {
        let active_at_origin = faults::active(self.origin).into_iter();
        let mut incidents: Vec<Incident> =
            active_at_origin.map(|fault| Incident { fault, times: Vec::new(), lags_since: None }).collect();

        let actions = self.lab.past.actions_since(self.window.origin);
        for past in actions.iter().filter(|past| past.time < self.window.period.end) {
            let Some(fault) = past.fault else { continue };
            match incidents.iter_mut().find(|known| known.fault == fault) {
                // Several actions of one step can make up one fault.
                Some(known) if known.times.last() == Some(&past.time) => {}
                Some(known) => known.times.push(past.time),
                None => incidents.push(Incident { fault, times: vec![past.time], lags_since: None }),
            }
        }
        incidents
    }

    /// Makes a replay skip these faults, and repair those that are already active at its origin.
    pub(super) fn prevent(&self, incidents: &[Incident], edit: &mut Edit) {
        for &Incident { fault, .. } in incidents {
            if faults::active(self.origin).contains(&fault) {
                edit.at_origin.extend(fault.repair());
            }
            edit.prevented.push(fault);
        }
    }
}
