//! The faults that an answer blames, and the obstacle behind them.
//!
//! Removing a fault from the past also cures whatever it has exposed. Raft should survive a fault that leaves a
//! connected majority, so once that majority has had time to elect, the search goes on with the fault left in.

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
    /// Replaces faults that only began the trouble with the obstacle that keeps it up. Those that last stay beside it.
    pub(super) fn beyond_trigger(&self, trigger: Finding) -> Result<Finding, Need> {
        let settled = settled_at(self.lab);
        if !trigger.causes.contains(&Cause::Faults) || !self.should_have_recovered(&trigger, settled) {
            return Ok(trigger);
        }
        let mut origin = self.window.origin;
        let is_stable = !self.actual.figures.is_unstable();
        if is_stable {
            // A replay of the election could be cured by another winner.
            origin = origin.max(settled.min(self.window.period.start));
        }
        let window = Window { origin, ..self.window.clone() };
        let search = Search { window: &window, origin: self.lab.state(origin)?.world(), keeps_faults: true, ..*self };
        let mut causes = search.causes()?;
        causes.retain(|cause| *cause != Cause::Unknown);
        if !causes.contains(&Cause::Latency)
            && self.has_farther_majority()?
            && self.is_cured(search.ideal(&[Cause::Latency])?)
        {
            causes.push(Cause::Latency);
        }
        if causes.is_empty() {
            return Ok(trigger);
        }
        let mut finding = search.finding(causes)?;
        finding.incidents = trigger.incidents.into_iter().filter(|incident| self.lasts(incident)).collect();
        if !finding.incidents.is_empty() {
            finding.causes.insert(0, Cause::Faults);
            finding.is_aftermath = false;
            if finding.together.is_none() {
                finding.alone.splice(..0, trigger.alone.into_iter().filter(|(cause, _)| *cause == Cause::Faults));
            }
        }
        Ok(finding)
    }

    fn should_have_recovered(&self, trigger: &Finding, settled: Time) -> bool {
        let figures = self.actual.figures;
        let period = &self.window.period;
        // A median does not notice a short outage.
        let has_had_time = settled <= if self.symptom == Symptom::Latency { period.end } else { period.start };
        let is_obstacle = |incident: &Incident| match incident.fault {
            Fault::Held | Fault::Manual => true,
            // Its server can depose one leader after another.
            Fault::Deaf(_) | Fault::Link(..) | Fault::Clock(_) => figures.is_unstable(),
            _ => false,
        };
        has_had_time
            && figures.latency != Latency::Falls
            && Quorum::of(self.present(), None).is_some()
            && !trigger.incidents.iter().any(|incident| self.lasts(incident) && is_obstacle(incident))
    }

    /// Returns true if the faults have made the leader's round trip to a majority longer by half.
    fn has_farther_majority(&self) -> Result<bool, Need> {
        let without_faults = self.ideal(&[Cause::Faults])?.and_then(|outcome| outcome.round_trip);
        Ok(self.actual.round_trip.zip(without_faults).is_some_and(|(trip, usual)| times(2, trip) > times(3, usual)))
    }

    fn lasts(&self, incident: &Incident) -> bool {
        let standing = faults::standing(self.present());
        // Cuts that were made one by one add up to another fault, with the same repair.
        incident.lags_since.is_some() || standing.iter().any(|fault| fault.repair() == incident.fault.repair())
    }

    /// Returns the faults whose absence helps most, or all if none makes a difference alone. `joint` has the causes that
    /// only cure the symptom together.
    pub(super) fn guilty_incidents(&self, joint: &[Cause]) -> Result<Vec<Incident>, Need> {
        let others: Vec<Cause> = joint.iter().copied().filter(|cause| *cause != Cause::Faults).collect();
        let without = |incidents: &[Incident]| {
            let mut edit = self.edit(&others);
            incidents.iter().for_each(|incident| self.prevent(incident.fault, &mut edit));
            self.window.replay(self.lab, edit)
        };
        let mut incidents = self.incidents();
        for incident in &mut incidents {
            incident.lags_since = self.restart_without_catch_up(incident.fault)?;
        }
        // Without an old crash, another server may lead, and a later fault may miss it by chance.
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

    /// Leaves out what was over before the window.
    fn recent(&self, incidents: &[Incident]) -> Result<Vec<Incident>, Need> {
        let start = self.window.period.start;
        let at_start = faults::standing(self.lab.state(start)?.world());
        let long_ago = start.since(Timing::failover(self.present()));
        let mut recent = incidents.to_vec();
        recent.retain(|it| self.lasts(it) || at_start.contains(&it.fault) || it.times.last() >= Some(&long_ago));
        for incident in &mut recent {
            // More times than two are a pattern, and worth naming.
            if let [first, second] = incident.times[..]
                && first < long_ago
                && (second < start || !at_start.contains(&incident.fault))
            {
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
        let lags = self.present().server(id).is_some_and(|it| it.runs() && it.log().last_index() < committed);
        // A follower that lags harms only by its elections, or if commits need it.
        let is_harmful = self.actual.figures.is_unstable() || self.actual.figures.writes.committed == 0;
        let restart = fault.repair();
        let latest =
            self.lab.past.actions_since(self.window.origin).iter().rfind(|it| Some(&it.action) == restart.as_ref());
        Ok(latest.map(|it| it.time).filter(|time| lags && is_harmful && *time < start))
    }

    /// Returns the faults from the origin to the end of the window.
    pub(super) fn incidents(&self) -> Vec<Incident> {
        let standing = faults::standing(self.origin).into_iter();
        let mut incidents: Vec<Incident> =
            standing.map(|fault| Incident { fault, times: Vec::new(), lags_since: None }).collect();
        for past in self.lab.past.actions_since(self.window.origin).iter().filter(|it| it.time < self.window.period.end)
        {
            let Some(fault) = past.fault else { continue };
            match incidents.iter_mut().find(|known| known.fault == fault) {
                Some(known) if known.times.last() == Some(&past.time) => {}
                Some(known) => known.times.push(past.time),
                None => incidents.push(Incident { fault, times: vec![past.time], lags_since: None }),
            }
        }
        incidents
    }

    pub(super) fn prevent(&self, fault: Fault, edit: &mut Edit) {
        if faults::standing(self.origin).contains(&fault) {
            edit.first.extend(fault.repair());
        }
        edit.prevented.push(fault);
    }
}
