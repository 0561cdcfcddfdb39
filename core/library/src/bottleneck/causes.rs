//! The search for the cause of a symptom.
//!
//! A *factor* is a [`Cause`] under suspicion. A replay *without* a factor makes it ideal: without `Disk`, disk writes
//! take no time. The *effect* of a replay is the share of the symptom that it removes, and a large enough effect
//! *cures* the symptom. The causes are the factors whose removal does that, alone or else together.
//!
//! All replays branch off the run at the same time, the *origin*, and measure the same period, the *window*.
//!
//! Each replay is costly, so conditions test it last. One that has not run yet ends the search with a [`Need`].

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_scenario::{Action, Change};

use super::cluster::{depends_on_chance, everywhere, times, writes_in};
use super::experiment::Outcome;
use super::factors::{Cause, Symptom};
use super::faults::Incident;
use super::figures::Figures;
use super::lab::{Lab, Need};
use super::remedies::set_everywhere;
use super::suspects::Suspects;
use super::timing::Timing;
use super::window::{Edit, Window};

/// The factors that are tried first. `Timers` and `Latency` come later, because ideal timers would hide several of
/// these, and an ideal latency nearly all.
const FACTORS: [Cause; 6] = [Cause::Faults, Cause::Rules, Cause::Loss, Cause::Bandwidth, Cause::Disk, Cause::Limits];

/// The effect that cures missing writes, a high median latency and a long tail.
const MISSING_PERCENT: u64 = 90;
const LATENCY_PERCENT: u64 = 33;
const TAIL_PERCENT: u64 = 66;

/// The number of round trips beyond which a latency needs an explanation.
const MAX_HEALTHY_TRIPS: u64 = 3;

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
    let search =
        Search { lab, window, actual, origin: lab.state(window.origin)?.world(), symptom, keeps_faults: false };

    // A long tail matters more than a median that is about as low as the links and disks allow.
    let has_low_median = actual.figures.writes.median <= Some(times(2, Timing::of(search.present()).commit));
    if symptom == Symptom::Latency && has_low_median && actual.figures.long_tail().is_some() {
        let of_tail = Search { symptom: Symptom::Tail, ..search };
        let causes = of_tail.single_causes()?;
        if !causes.is_empty() {
            return of_tail.beyond_trigger(of_tail.finding(causes)?).map(Some);
        }
    }

    search.beyond_trigger(search.finding(search.causes()?)?).map(Some)
}

/// The search for the causes of one symptom.
pub(super) struct Search<'a> {
    pub(super) lab: &'a Lab,
    pub(super) window: &'a Window,
    pub(super) actual: &'a Outcome,
    /// The world at the origin of the replays.
    pub(super) origin: &'a World,
    pub(super) symptom: Symptom,
    /// True if all replays keep the faults.
    pub(super) keeps_faults: bool,
}

impl Search<'_> {
    /// Returns the simplest explanation that the replays support; empty for a healthy cluster.
    pub(super) fn causes(&self) -> Result<Vec<Cause>, Need> {
        if self.actual.is_full && self.symptom == Symptom::MissingWrites {
            return Ok(vec![Cause::Simulator]);
        }

        // Try one factor at a time.
        let single = self.single_causes()?;
        if !single.is_empty() {
            return Ok(single);
        }
        let suspects_timers = self.actual.figures.is_unstable() && self.fits(Cause::Timers);
        if suspects_timers && self.is_cured(self.replay_without(&[Cause::Timers])?) {
            return Ok(vec![Cause::Timers]);
        }

        // Try all of them together.
        let factors = self.flawed_factors();
        let ideal = self.replay_without(&factors)?;
        if self.is_cured(ideal) {
            return self.minimise(factors, &|outcome| self.is_cured(outcome));
        }

        match ideal {
            Some(ideal) if self.is_limited_by_simulator(ideal) => self.causes_with_simulator(factors, ideal),
            _ if self.symptom == Symptom::Latency && self.has_usual_latency() => Ok(Vec::new()),
            Some(_) => self.causes_with_last_resort(factors),
            // The replay was cut short.
            None => Ok(vec![Cause::Unknown]),
        }
    }

    /// Returns the factors whose removal alone cures the symptom, except those with under half the best effect.
    fn single_causes(&self) -> Result<Vec<Cause>, Need> {
        let mut effects = Vec::new();
        for factor in self.flawed_factors() {
            let outcome = self.replay_without(&[factor])?;
            if self.is_cured(outcome) {
                effects.push((factor, self.effect(outcome)));
            }
        }

        // Prefer factors in the disks and links that commits wait for. Improving another follower only bypasses them.
        let delays_commits = |(factor, _): &(Cause, u64)| !self.suspects().is_spare(*factor);
        if effects.iter().any(delays_commits) {
            effects.retain(delays_commits);
        }
        Ok(strongest(effects))
    }

    /// Blames the simulator's limit, after the factors that keep the throughput below that of the `ideal` replay.
    fn causes_with_simulator(&self, factors: Vec<Cause>, ideal: &Outcome) -> Result<Vec<Cause>, Need> {
        let is_as_good = |outcome: &Outcome| !ideal.figures.commits_more_than(outcome.figures);
        let mut causes = self.minimise(factors, &|outcome| outcome.is_some_and(is_as_good))?;
        causes.push(Cause::Simulator);
        Ok(causes)
    }

    /// Adds the network latency, and then the timers, to factors whose removal was no cure.
    fn causes_with_last_resort(&self, mut factors: Vec<Cause>) -> Result<Vec<Cause>, Need> {
        let has_slow_messages = everywhere(self.present()).any(|settings| settings.latency_slow > Time::ZERO);
        if self.symptom != Symptom::MissingWrites && !has_slow_messages {
            return Ok(vec![Cause::Unknown]);
        }

        for last_resort in [Cause::Latency, Cause::Timers].into_iter().filter(|factor| self.fits(*factor)) {
            // `minimise` tries to drop the first factor first, so it stays only if the others cannot replace it.
            factors.insert(0, last_resort);
            if self.is_cured(self.replay_without(&factors)?) {
                let mut causes = self.minimise(factors, &|outcome| self.is_cured(outcome))?;
                // The answer names it last.
                causes.rotate_left(1);
                return Ok(causes);
            }
        }
        Ok(vec![Cause::Unknown])
    }

    /// Drops each factor in turn if removing only the others still gives a good outcome.
    fn minimise(
        &self,
        mut factors: Vec<Cause>,
        is_good: &dyn Fn(Option<&Outcome>) -> bool,
    ) -> Result<Vec<Cause>, Need> {
        for factor in factors.clone() {
            let others: Vec<Cause> = factors.iter().copied().filter(|other| *other != factor).collect();
            if is_good(self.replay_without(&others)?) {
                factors = others;
            }
        }
        Ok(factors)
    }

    /// Collects the figures and the faults that support these causes.
    pub(super) fn finding(&self, mut causes: Vec<Cause>) -> Result<Finding, Need> {
        let has_unreached_limits = self.has_unreached_limits(&causes)?;
        if has_unreached_limits {
            causes.retain(|cause| *cause != Cause::Limits);
        }

        let mut removable = causes.clone();
        removable.retain(|cause| !matches!(cause, Cause::Simulator | Cause::Unknown));

        let mut alone = Vec::new();
        let mut one_is_enough = false;
        for cause in &removable {
            let outcome = self.replay_without(&[*cause])?;
            one_is_enough |= self.is_cured(outcome);
            alone.extend(outcome.map(|outcome| (*cause, outcome.figures)));
        }

        let mut joint = Vec::new();
        let mut together = None;
        if removable.len() > 1 && !one_is_enough {
            joint = removable;
            together = self.replay_without(&joint)?.map(|outcome| outcome.figures);
        }
        // The limits get no blame, but a replay that keeps them is no cure.
        if has_unreached_limits {
            joint.push(Cause::Limits);
        }

        let blames_faults = causes.contains(&Cause::Faults);
        Ok(Finding {
            symptom: self.symptom,
            alone,
            together,
            incidents: if blames_faults { self.guilty_incidents(&joint)? } else { Vec::new() },
            is_aftermath: !causes.is_empty() && !blames_faults && self.is_aftermath()?,
            is_incomplete: self.lab.is_cut_short(),
            causes,
        })
    }

    /// Returns true if the sending limits would cost writes only once the other causes let a leader last.
    fn has_unreached_limits(&self, causes: &[Cause]) -> Result<bool, Need> {
        let has_other_cause = causes.iter().any(|cause| !matches!(cause, Cause::Limits | Cause::Simulator));
        if !causes.contains(&Cause::Limits) || !has_other_cause || !self.suspects().lacks_leader() {
            return Ok(false);
        }

        // Other limits might have kept the leader, but while nothing commits, no message is too small.
        if self.actual.figures.writes.committed == 0 {
            return Ok(true);
        }

        let unlimited = self.replay_without(&[Cause::Limits])?;
        Ok(unlimited.is_some_and(|outcome| !outcome.figures.commits_more_than(self.actual.figures)))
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

    /// Returns the factors that were not ideal all along, and that can have produced the symptom.
    fn flawed_factors(&self) -> Vec<Cause> {
        let actions = self.lab.past.actions_since(self.window.origin);
        // A factor was ideal all along if the replay without it would change nothing.
        let is_flawed = |factor: &Cause| {
            let edit = self.edit_without(&[*factor]);
            let changes_later = actions.iter().any(|past| edit.freezes(&past.action));
            changes_later || edit.restores_rules || !edit.at_origin.is_empty() || !edit.prevented.is_empty()
        };
        FACTORS.into_iter().filter(is_flawed).filter(|factor| self.fits(*factor)).collect()
    }

    fn suspects(&self) -> Suspects<'_> {
        Suspects { world: self.present(), actual: self.actual, symptom: self.symptom }
    }

    /// Returns true if a factor is worth a replay.
    fn fits(&self, factor: Cause) -> bool {
        if factor == Cause::Faults { !self.keeps_faults } else { self.suspects().fits(factor) }
    }

    /// Returns the outcome of the replay in which these factors are ideal, or `None` if it was cut short.
    pub(super) fn replay_without(&self, factors: &[Cause]) -> Result<Option<&Outcome>, Need> {
        if factors.is_empty() {
            return Ok(Some(self.actual));
        }
        self.window.replay(self.lab, self.edit_without(factors))
    }

    pub(super) fn edit_without(&self, factors: &[Cause]) -> Edit {
        let has_wrong_rules = !self.origin.bugs().is_empty() || !self.origin.edited_rules().is_empty();
        let mut edit = Edit { restores_rules: has_wrong_rules && factors.contains(&Cause::Rules), ..Edit::default() };
        for change in factors.iter().flat_map(|factor| factor.ideal_settings(self.present())) {
            edit.at_origin.extend(set_everywhere(self.origin, &|_| change.clone()));
            edit.frozen.push(change.name());
        }

        // A running timer would keep its old length.
        edit.at_origin.extend(self.origin.timer_restarts(&edit.at_origin));

        if factors.contains(&Cause::Faults) {
            self.prevent(&self.incidents(), &mut edit);
        }
        edit
    }

    pub(super) fn is_cured(&self, outcome: Option<&Outcome>) -> bool {
        let enough = match self.symptom {
            Symptom::MissingWrites => MISSING_PERCENT,
            Symptom::Latency => LATENCY_PERCENT,
            Symptom::Tail => TAIL_PERCENT,
        };
        self.effect(outcome) >= enough
    }

    /// Returns the share of the symptom that a replay removes, in percent; 0 for one that was cut short.
    pub(super) fn effect(&self, outcome: Option<&Outcome>) -> u64 {
        let load = self.lab.load();
        let severity = |outcome: &Outcome| match self.symptom {
            Symptom::MissingWrites => Some(outcome.figures.shortfall(load)),
            // Refusing writes is no way to a lower latency.
            _ if outcome.figures.misses_writes(load) => None,
            Symptom::Latency => outcome.figures.writes.median.map(|time| time.0),
            Symptom::Tail => outcome.figures.writes.p99.map(|time| time.0),
        };

        let Some((before, after)) = severity(self.actual).zip(outcome.and_then(severity)) else { return 0 };
        (before.saturating_sub(after) * 100).checked_div(before).unwrap_or(0)
    }

    /// Returns true if even an ideal cluster has too many writes under way. Each takes at most two round trips.
    fn is_limited_by_simulator(&self, ideal: &Outcome) -> bool {
        let under_way = writes_in(times(2, ideal.round_trip.unwrap_or_default()), self.present().settings().all());
        self.symptom == Symptom::MissingWrites && ideal.figures.writes.over_limit > 0 && under_way > MAX_UNCOMMITTED
    }

    fn has_usual_latency(&self) -> bool {
        let median = self.actual.figures.writes.median;
        self.actual.round_trip.is_none_or(|trip| median <= Some(times(MAX_HEALTHY_TRIPS, trip)))
    }

    pub(super) fn present(&self) -> &World {
        self.lab.present().world()
    }
}

/// Returns the suspects with at least half the best effect.
pub(super) fn strongest<T>(effects: Vec<(T, u64)>) -> Vec<T> {
    let best = effects.iter().map(|(_, effect)| *effect).max().unwrap_or_default();
    effects.into_iter().filter(|(_, effect)| 2 * effect >= best).map(|(suspect, _)| suspect).collect()
}
