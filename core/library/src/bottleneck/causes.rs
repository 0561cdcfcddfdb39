//! The search for the cause: a factor is a cause if the symptom is gone in a replay in which that factor is ideal.

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_scenario::{Action, Change, Replication};

use super::experiment::Outcome;
use super::factors::Cause;
use super::faults::{self, Fault, Incident};
use super::figures::Figures;
use super::lab::{Lab, Need};
use super::remedies::set_everywhere;
use super::timing::{Timing, depends_on_chance, everywhere, times, windows, writes_in};
use super::window::{Edit, Window};

/// The factors that are tried first. Generous timers would hide several of them, and no latency nearly all.
const FACTORS: [Cause; 6] = [Cause::Faults, Cause::Rules, Cause::Loss, Cause::Bandwidth, Cause::Disk, Cause::Limits];

/// The shares of the missing writes, of the median latency and of a long tail that a cause removes.
const MISSING_PERCENT: u64 = 90;
const LATENCY_PERCENT: u64 = 33;
const TAIL_PERCENT: u64 = 66;

/// The number of round trips beyond which a latency needs an explanation.
const MAX_HEALTHY_TRIPS: u64 = 3;

/// The number of different faults up to which each is tried alone.
const MAX_SUSPECTS: usize = 5;

/// The figure that needs an explanation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Symptom {
    MissingWrites,
    Latency,
    /// The p99 latency.
    Tail,
}

/// The result of the search.
pub(super) struct Finding {
    pub(super) symptom: Symptom,
    /// Empty for a healthy cluster.
    pub(super) causes: Vec<Cause>,
    /// The figures with each cause removed alone.
    pub(super) alone: Vec<(Cause, Figures)>,
    /// The figures with all of them removed, if none is enough alone.
    pub(super) together: Option<Figures>,
    /// The faults to blame, if faults are a cause.
    pub(super) incidents: Vec<Incident>,
    /// True if the present settings would not have caused the symptom.
    pub(super) is_aftermath: bool,
    /// True if an experiment was cut short, so that a cause may be missing.
    pub(super) is_incomplete: bool,
}

/// Explains the window. Returns `None` if it has no figures.
pub(super) fn find(lab: &Lab, window: &Window) -> Result<Option<Finding>, Need> {
    let Some(actual) = &window.actual else { return Ok(None) };
    let symptom = if actual.figures.misses_writes(lab.load()) { Symptom::MissingWrites } else { Symptom::Latency };
    let search = Search { lab, window, actual, origin: lab.state(window.origin)?.world(), symptom };
    // A long tail matters more than a median that is about as low as the links and disks allow.
    let has_low_median = actual.figures.writes.median <= Some(times(2, Timing::of(search.present()).commit));
    if symptom == Symptom::Latency && has_low_median && actual.figures.long_tail().is_some() {
        let of_tail = Search { symptom: Symptom::Tail, ..search };
        let causes = of_tail.single_causes()?;
        if !causes.is_empty() {
            return of_tail.finding(causes).map(Some);
        }
    }
    search.finding(search.causes()?).map(Some)
}

struct Search<'a> {
    lab: &'a Lab,
    window: &'a Window,
    actual: &'a Outcome,
    /// The world at the origin of the replays.
    origin: &'a World,
    symptom: Symptom,
}

impl Search<'_> {
    fn causes(&self) -> Result<Vec<Cause>, Need> {
        if self.actual.is_full && self.symptom == Symptom::MissingWrites {
            return Ok(vec![Cause::Simulator]);
        }
        let single = self.single_causes()?;
        if !single.is_empty() {
            return Ok(single);
        }
        if self.actual.figures.is_unstable() && self.is_cured(self.ideal(&[Cause::Timers])?) {
            return Ok(vec![Cause::Timers]);
        }
        let mut factors = self.flawed_factors();
        let ideal = self.ideal(&factors)?;
        if self.is_cured(ideal) {
            return self.needed(factors, &|outcome| self.is_cured(outcome));
        }
        if let Some(ideal) = ideal.filter(|ideal| self.is_limited_by_simulator(ideal)) {
            let is_as_good =
                |outcome: Option<&Outcome>| outcome.is_some_and(|it| !ideal.figures.commits_more_than(it.figures));
            let mut causes = self.needed(factors, &is_as_good)?;
            causes.push(Cause::Simulator);
            return Ok(causes);
        }
        if self.symptom == Symptom::Latency && self.has_usual_latency() {
            return Ok(Vec::new());
        }
        let has_slow_messages = everywhere(self.present()).any(|it| it.latency_slow > Time::ZERO);
        if ideal.is_some() && (self.symptom == Symptom::MissingWrites || has_slow_messages) {
            for last_resort in [Cause::Latency, Cause::Timers] {
                // The first factor is the first to be restored, so it stays only if the others cannot replace it.
                factors.insert(0, last_resort);
                if self.is_cured(self.ideal(&factors)?) {
                    let mut causes = self.needed(factors, &|outcome| self.is_cured(outcome))?;
                    // The answer names it last.
                    causes.rotate_left(1);
                    return Ok(causes);
                }
            }
        }
        Ok(vec![Cause::Unknown])
    }

    /// Returns the factors that each remove the symptom alone, except those with under half the best effect.
    fn single_causes(&self) -> Result<Vec<Cause>, Need> {
        let mut effects = Vec::new();
        for factor in self.flawed_factors() {
            let outcome = self.ideal(&[factor])?;
            if self.is_cured(outcome) {
                effects.push((factor, self.effect(outcome)));
            }
        }
        // Huge messages can make up for lost ones, but that does not make an ample window their cause.
        if effects.iter().any(|(factor, _)| *factor == Cause::Loss) && self.has_ample_window() {
            effects.retain(|(factor, _)| *factor != Cause::Limits);
        }
        Ok(strongest(effects))
    }

    fn has_ample_window(&self) -> bool {
        let all = self.present().settings().all();
        let needed = writes_in(Timing::of(self.present()).commit, all);
        all.replication != Replication::StopAndWait && windows(all).iter().all(|entries| *entries > needed)
    }

    /// Restores each ideal factor without which the outcome is still good, and returns the others.
    fn needed(&self, mut ideal: Vec<Cause>, is_good: &dyn Fn(Option<&Outcome>) -> bool) -> Result<Vec<Cause>, Need> {
        for factor in ideal.clone() {
            let others: Vec<Cause> = ideal.iter().copied().filter(|other| *other != factor).collect();
            if is_good(self.ideal(&others)?) {
                ideal = others;
            }
        }
        Ok(ideal)
    }

    fn finding(&self, causes: Vec<Cause>) -> Result<Finding, Need> {
        let mut removable = causes.clone();
        removable.retain(|cause| !matches!(cause, Cause::Simulator | Cause::Unknown));
        let mut alone = Vec::new();
        let mut is_joint = removable.len() > 1;
        for cause in &removable {
            let outcome = self.ideal(&[*cause])?;
            is_joint &= !self.is_cured(outcome);
            alone.extend(outcome.map(|outcome| (*cause, outcome.figures)));
        }
        Ok(Finding {
            symptom: self.symptom,
            alone,
            together: if is_joint { self.ideal(&removable)?.map(|outcome| outcome.figures) } else { None },
            incidents: if causes.contains(&Cause::Faults) { self.guilty_incidents()? } else { Vec::new() },
            is_aftermath: !causes.is_empty() && !causes.contains(&Cause::Faults) && self.is_aftermath()?,
            is_incomplete: self.lab.is_cut_short(),
            causes,
        })
    }

    /// Returns the faults whose absence helps most, or all if none makes a difference alone.
    fn guilty_incidents(&self) -> Result<Vec<Incident>, Need> {
        let incidents = self.incidents();
        if incidents.len() > MAX_SUSPECTS {
            return Ok(incidents);
        }
        let mut effects = Vec::new();
        for mut incident in incidents {
            incident.lags_since = self.restart_without_catch_up(incident.fault)?;
            let mut edit = Edit::default();
            self.prevent(incident.fault, &mut edit);
            effects.push((incident, self.effect(self.window.replay(self.lab, edit)?)));
        }
        Ok(strongest(effects))
    }

    /// Returns the time of a restart before the window, if the server still lacks entries from before the window.
    fn restart_without_catch_up(&self, fault: Fault) -> Result<Option<Time>, Need> {
        let start = self.window.period.start;
        let committed = self.lab.state(start)?.world().checker().committed().min(self.present().checker().committed());
        let Fault::Crash(id) = fault else { return Ok(None) };
        let lags = self.present().server(id).is_some_and(|it| it.runs() && it.log().last_index() < committed);
        let restart = fault.repair();
        let latest =
            self.lab.past.actions_since(self.window.origin).iter().rfind(|it| Some(&it.action) == restart.as_ref());
        Ok(latest.map(|it| it.time).filter(|time| lags && *time < start))
    }

    /// Returns true if the symptom is gone when the latest settings hold from the origin on.
    fn is_aftermath(&self) -> Result<bool, Need> {
        let actions = self.lab.past.actions_since(self.window.origin).iter().map(|past| &past.action);
        let is_tuning = |action: &&Action| matches!(action, Action::Set(set) if !matches!(set.change, Change::Load(_)));
        let sets: Vec<Action> = actions.filter(is_tuning).cloned().collect();
        // Under elections and stalls, another run can be better by chance.
        if sets.is_empty() || self.actual.figures.is_unstable() || depends_on_chance(self.present()) {
            return Ok(false);
        }
        Ok(self.is_cured(self.window.replay(self.lab, Edit::of_settings(sets))?))
    }

    /// Returns the faults from the origin to the end of the window.
    fn incidents(&self) -> Vec<Incident> {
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

    /// Returns the factors that were not ideal all along.
    fn flawed_factors(&self) -> Vec<Cause> {
        let is_flawed = |factor: &Cause| {
            let edit = self.edit(&[*factor]);
            let mut actions = self.lab.past.actions_since(self.window.origin).iter();
            let changes_later =
                actions.any(|it| matches!(&it.action, Action::Set(set) if edit.frozen.contains(&set.change.name())));
            changes_later || edit.restores_rules || !edit.first.is_empty() || !edit.prevented.is_empty()
        };
        FACTORS.into_iter().filter(is_flawed).collect()
    }

    fn ideal(&self, factors: &[Cause]) -> Result<Option<&Outcome>, Need> {
        if factors.is_empty() { Ok(Some(self.actual)) } else { self.window.replay(self.lab, self.edit(factors)) }
    }

    fn edit(&self, ideal: &[Cause]) -> Edit {
        let has_wrong_rules = !self.origin.bugs().is_empty() || !self.origin.edited_rules().is_empty();
        let mut edit = Edit { restores_rules: has_wrong_rules && ideal.contains(&Cause::Rules), ..Edit::default() };
        for change in ideal.iter().flat_map(|factor| factor.ideal_settings(self.present())) {
            edit.first.extend(set_everywhere(self.origin, &|_| change.clone()));
            edit.frozen.push(change.name());
        }
        if ideal.contains(&Cause::Faults) {
            self.incidents().iter().for_each(|incident| self.prevent(incident.fault, &mut edit));
        }
        edit
    }

    fn prevent(&self, fault: Fault, edit: &mut Edit) {
        if faults::standing(self.origin).contains(&fault) {
            edit.first.extend(fault.repair());
        }
        edit.prevented.push(fault);
    }

    fn is_cured(&self, outcome: Option<&Outcome>) -> bool {
        let enough = match self.symptom {
            Symptom::MissingWrites => MISSING_PERCENT,
            Symptom::Latency => LATENCY_PERCENT,
            Symptom::Tail => TAIL_PERCENT,
        };
        self.effect(outcome) >= enough
    }

    /// Returns the share of the symptom that a replay removes, in percent.
    fn effect(&self, outcome: Option<&Outcome>) -> u64 {
        let load = self.lab.load();
        let size = |outcome: &Outcome| match self.symptom {
            Symptom::MissingWrites => Some(outcome.figures.shortfall(load)),
            // Refusing writes is no way to a lower latency.
            _ if outcome.figures.misses_writes(load) => None,
            Symptom::Latency => outcome.figures.writes.median.map(|time| time.0),
            Symptom::Tail => outcome.figures.writes.p99.map(|time| time.0),
        };
        let Some((before, after)) = size(self.actual).zip(outcome.and_then(size)) else { return 0 };
        (before.saturating_sub(after) * 100).checked_div(before).unwrap_or(0)
    }

    /// Returns true if even an ideal cluster has too many writes under way. Each takes at most two round trips.
    fn is_limited_by_simulator(&self, ideal: &Outcome) -> bool {
        let under_way = writes_in(times(2, ideal.round_trip.unwrap_or_default()), self.present().settings().all());
        self.symptom == Symptom::MissingWrites && ideal.figures.writes.over_limit > 0 && under_way > MAX_UNCOMMITTED
    }

    fn has_usual_latency(&self) -> bool {
        self.actual
            .round_trip
            .is_none_or(|trip| self.actual.figures.writes.median <= Some(times(MAX_HEALTHY_TRIPS, trip)))
    }

    fn present(&self) -> &World {
        self.lab.present().world()
    }
}

/// Returns the suspects with at least half the best effect.
fn strongest<T>(effects: Vec<(T, u64)>) -> Vec<T> {
    let best = effects.iter().map(|(_, effect)| *effect).max().unwrap_or_default();
    effects.into_iter().filter(|(_, effect)| 2 * effect >= best).map(|(suspect, _)| suspect).collect()
}
