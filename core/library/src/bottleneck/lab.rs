//! The experiments and their conclusion.
//!
//! [`Lab::conclude`] reads as if all results were known. Where it meets one that is not, it returns that experiment as
//! its error. The lab then runs the experiment in slices, and concludes again.

use std::ops::Range;
use std::sync::Arc;

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::metrics::Writes;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Step, Trigger, text};

use super::MAX_EVENTS_PER_RUN;
use super::figures::Figures;
use super::remedies::{self, Remedy, Subject, has_jitter};
use super::report::{LAG_FACTOR, Report, Suggestion, commits_far_less, disk_backlog, lag_of_screen};
use super::restart::{Restart, established_leader};
use super::timing::{Timing, everywhere};

/// The number of changes in an answer.
const MAX_SUGGESTIONS: usize = 3;

/// The number of seeds with which a change must win if runs vary.
const SEEDS: u64 = 3;

/// The share of the promised throughput below which the present run does not follow a change.
const MIN_KEPT_PERCENT: u64 = 80;

/// One run. `remedy` is a position in [`Lab::remedies`], or `None` for no change.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Experiment {
    /// The restarted cluster, with the seed of the run plus an offset.
    Restarted { remedy: Option<usize>, seed_offset: u64 },
    /// The present cluster, with its backlog and its queues.
    Present { remedy: Option<usize> },
}

/// The result of an experiment.
#[derive(Clone, Copy)]
struct Outcome {
    /// `None` if too little time fitted into the limit of events.
    figures: Option<Figures>,
    /// The start and the end of the measured time.
    measured: (Time, Time),
    /// True if the limit of events ended it.
    is_cut_short: bool,
    /// True if an election began after the start of the load.
    has_elections: bool,
    /// True if a step was impossible, or a safety property was violated.
    has_failed: bool,
    /// The leader at its end.
    leader: Option<(ServerId, Term)>,
}

/// An experiment in progress.
struct Running {
    experiment: Experiment,
    run: Run,
    /// The time of the change.
    start: Time,
    period: Range<Time>,
    first_event: u64,
    known_elections: u64,
    known_violations: usize,
}

/// A change that helps.
#[derive(Clone, Copy)]
struct Candidate {
    remedy: usize,
    figures: Figures,
}

/// The present cluster, the changes that apply to it, and the results so far.
pub(super) struct Lab {
    present: Run,
    timing: Timing,
    restart: Restart,
    remedies: Vec<Remedy>,
    outcomes: Vec<(Experiment, Outcome)>,
    running: Option<Running>,
    /// The number of simulated events.
    events: u64,
}

impl Lab {
    pub(super) fn new(present: Run, events: u64) -> Lab {
        let timing = Timing::of(present.world());
        let restart = Restart::of(&present, &timing);
        let remedies = remedies::all(&present, &timing);
        Lab { present, timing, restart, remedies, outcomes: Vec::new(), running: None, events }
    }

    /// Simulates at most this many events. Returns the report once no experiment is missing.
    pub(super) fn advance(&mut self, events: usize, screen: &World) -> Option<Report> {
        let Some(running) = &mut self.running else {
            match self.conclude(screen) {
                Ok(report) => return Some(report),
                Err(missing) => self.running = Some(self.start(missing)),
            }
            return None;
        };
        // The result must not depend on the size of the slices.
        let allowed = events.min((MAX_EVENTS_PER_RUN - running.events()) as usize);
        let has_ended = running.run.advance(running.period.end, allowed, &mut Trace::silent());
        if has_ended || running.events() >= MAX_EVENTS_PER_RUN {
            self.events += running.events();
            self.outcomes.push((running.experiment, running.outcome(has_ended)));
            self.running = None;
        }
        None
    }

    // ---- The conclusion ------------------------------------------------------------------------------

    fn conclude(&self, screen: &World) -> Result<Report, Experiment> {
        let is_stuck = self.is_stuck()?;
        let unchanged = self.measured(None, 0)?;
        let seeds = if !is_stuck && (unchanged.has_elections || self.is_random()) { SEEDS } else { 1 };
        let baseline = self.with_seeds(None, seeds)?;
        let mut tried = Vec::new();
        let mut suggestions = Vec::new();
        if let Some(baseline) = &baseline {
            let mut candidates = Vec::new();
            for (index, remedy) in self.remedies.iter().enumerate() {
                // A timeout that never expires limits nothing.
                if remedy.subject == Subject::ElectionTimeout && !unchanged.has_elections {
                    continue;
                }
                let Some(figures) = self.measured(Some(index), 0)?.figures else { continue };
                tried.push(index);
                if figures.improves_on(baseline[0]) {
                    candidates.push(Candidate { remedy: index, figures });
                }
            }
            let mut winners = self.confirm(&mut candidates, baseline)?;
            let helps = |subject| winners.iter().chain(&candidates).any(|it| self.subject(it.remedy) == subject);
            tried.retain(|remedy| !helps(self.subject(*remedy)));
            // A change that the present run does not follow comes last, whatever its restart promises.
            let mut doubtful = Vec::new();
            while let Some(winner) = self.take_best(&mut winners) {
                let list = if self.shortfall(winner)?.is_some() { &mut doubtful } else { &mut suggestions };
                list.push(self.suggest(winner)?);
            }
            suggestions.append(&mut doubtful);
        }

        let mut useless: Vec<Subject> = tried.into_iter().map(|remedy| self.subject(remedy)).collect();
        useless.dedup();
        let load = u64::from(screen.settings().all().load);
        let figures = baseline.as_deref().and_then(Figures::worst);
        // With elections that cost writes, a bad second on the screen is normal.
        let steady = figures.filter(|it| !unchanged.has_elections || it.tenths_per_second == load * 10);
        Ok(Report {
            load,
            unchanged: figures,
            scenario: self.measured_scenario(&[])?,
            suggestions,
            without_effect: useless.into_iter().map(Subject::name).collect(),
            lag: if is_stuck { None } else { steady.and_then(|figures| lag_of_screen(screen, figures)) },
            is_stuck,
            seeds,
            is_cut_short: self.outcomes.iter().any(|(_, outcome)| outcome.is_cut_short),
            events: self.events,
        })
    }

    /// Returns true if the present run stays far slower than its restart. Restarts then say nothing about its cure.
    fn is_stuck(&self) -> Result<bool, Experiment> {
        let restarted = self.restarted(None, 0)?;
        if restarted.has_elections || !self.lags_behind_restart() {
            return Ok(false);
        }
        let present = self.in_present(None)?;
        let Some((present_figures, restarted_figures)) = present.figures.zip(restarted.figures) else {
            return Ok(false);
        };
        let stays_slow = present_figures.tenths_per_second * LAG_FACTOR < restarted_figures.tenths_per_second;
        Ok(stays_slow && !present.is_cut_short)
    }

    fn lags_behind_restart(&self) -> bool {
        let restarted = self.restarted(None, 0).ok().and_then(|unchanged| unchanged.figures);
        let world = self.present.world();
        !world.is_full_of_entries() && restarted.is_some_and(|figures| commits_far_less(world, figures))
    }

    /// Takes the best candidates that win with every seed and are safe to apply, at most one for each subject.
    fn confirm(&self, candidates: &mut Vec<Candidate>, baseline: &[Figures]) -> Result<Vec<Candidate>, Experiment> {
        let mut winners = Vec::new();
        while winners.len() < MAX_SUGGESTIONS
            && let Some(Candidate { remedy, .. }) = self.take_best(candidates)
        {
            let Some(runs) = self.with_seeds(Some(remedy), baseline.len() as u64)? else { continue };
            let always_wins = runs.iter().zip(baseline).all(|(changed, unchanged)| changed.improves_on(*unchanged));
            if let Some(figures) = Figures::worst(&runs)
                && always_wins
                && !self.causes_failure(remedy)?
            {
                winners.push(Candidate { remedy, figures });
                candidates.retain(|other| self.subject(other.remedy) != self.subject(remedy));
            }
        }
        Ok(winners)
    }

    /// Takes the candidate with the most throughput. Among ties, those whose disks keep up come first, then
    /// settings, and then latency decides.
    fn take_best(&self, candidates: &mut Vec<Candidate>) -> Option<Candidate> {
        let most = candidates.iter().map(|it| it.figures).max_by_key(|figures| figures.tenths_per_second)?;
        let mut ties: Vec<&Candidate> = candidates.iter().filter(|it| !most.commits_more_than(it.figures)).collect();
        if ties.iter().any(|it| !it.figures.has_disk_backlog) {
            ties.retain(|it| !it.figures.has_disk_backlog);
        }
        if ties.iter().any(|it| self.subject(it.remedy).is_setting()) {
            ties.retain(|it| self.subject(it.remedy).is_setting());
        }
        let quickest = ties.iter().map(|it| it.figures).min_by_key(|figures| figures.latency)?;
        let best = *ties.into_iter().filter(|it| !it.figures.is_slower_than(quickest)).min_by_key(|it| it.remedy)?;
        candidates.retain(|it| it.remedy != best.remedy);
        Some(best)
    }

    /// Returns true if a change is impossible in the present run, or lets a rule that is switched off do harm there.
    fn causes_failure(&self, remedy: usize) -> Result<bool, Experiment> {
        Ok(self.in_present(Some(remedy))?.has_failed && !self.in_present(None)?.has_failed)
    }

    fn suggest(&self, winner: Candidate) -> Result<Suggestion, Experiment> {
        let Candidate { remedy: index, figures } = winner;
        let remedy = &self.remedies[index];
        let (start, end) = self.measured(Some(index), 0)?.measured;
        Ok(Suggestion {
            period: start..end,
            name: remedy.name.clone(),
            actions: remedy.actions.clone(),
            figures,
            scenario: self.measured_scenario(&remedy.actions)?,
            warning: self.warning(winner)?,
        })
    }

    /// Describes what a change does to the present run, if that differs from what the user expects.
    fn warning(&self, winner: Candidate) -> Result<Option<Text>, Experiment> {
        if let Some(figures) = self.shortfall(winner)? {
            let rate = figures.throughput();
            return Ok(Some(text!("Tried on the present run, this gave only {rate} writes/s.", rate)));
        }
        if winner.figures.has_disk_backlog {
            return Ok(Some(disk_backlog()));
        }
        let remedy = winner.remedy;
        let after = self.in_present(Some(remedy))?.leader;
        if let Some(server) = self.remedies[remedy].new_leader {
            let has_moved = after.is_some_and(|(leader, _)| leader == server);
            return Ok(
                (!has_moved).then(|| text!("Tried on the present run, this did not make {server} the leader.", server))
            );
        }
        let Some(before @ (leader, _)) = leader_of(self.present.world()) else { return Ok(None) };
        let is_deposed = after != Some(before) && self.in_present(None)?.leader == Some(before);
        Ok(is_deposed.then(|| text!("Tried on the present run, this deposed the leader {leader}.", leader)))
    }

    /// Returns the figures of the present run with a change, if they stay far below those of its restart.
    fn shortfall(&self, winner: Candidate) -> Result<Option<Figures>, Experiment> {
        let present = self.in_present(Some(winner.remedy))?.figures;
        if !self.may_stay_unstable() {
            return Ok(None);
        }
        let promised = winner.figures.tenths_per_second;
        Ok(present.filter(|figures| figures.tenths_per_second * 100 < promised * MIN_KEPT_PERCENT))
    }

    /// Returns true if elections disturb the unchanged cluster. Their backlog can cause new ones even after a change.
    fn may_stay_unstable(&self) -> bool {
        self.restarted(None, 0).is_ok_and(|unchanged| unchanged.has_elections)
    }

    fn subject(&self, remedy: usize) -> Subject {
        self.remedies[remedy].subject
    }

    /// Returns true if the network or a disk draws random numbers.
    fn is_random(&self) -> bool {
        everywhere(self.present.world()).any(|it| {
            has_jitter(it) || it.loss_percent + it.duplicate_percent > 0 || it.fsync_jitter + it.fsync_slow > Time::ZERO
        })
    }

    // ---- The experiments -----------------------------------------------------------------------------

    /// Returns the figures for each seed, or `None` if one of the runs has none.
    fn with_seeds(&self, remedy: Option<usize>, seeds: u64) -> Result<Option<Vec<Figures>>, Experiment> {
        let mut runs = Vec::new();
        for seed_offset in 0..seeds {
            let Some(figures) = self.measured(remedy, seed_offset)?.figures else { return Ok(None) };
            runs.push(figures);
        }
        Ok(Some(runs))
    }

    /// Returns the outcome that a row of the answer shows.
    fn measured(&self, remedy: Option<usize>, seed_offset: u64) -> Result<Outcome, Experiment> {
        if self.is_stuck()? { self.in_present(remedy) } else { self.restarted(remedy, seed_offset) }
    }

    /// Returns the scenario of such a row.
    fn measured_scenario(&self, actions: &[Action]) -> Result<Scenario, Experiment> {
        Ok(if self.is_stuck()? { self.present_with(actions) } else { self.restart.with(actions) })
    }

    fn present_with(&self, actions: &[Action]) -> Scenario {
        let mut scenario = Scenario::clone(self.present.scenario());
        if !actions.is_empty() {
            scenario.steps.push(Step { trigger: Trigger::At(self.present.world().now()), actions: actions.to_vec() });
        }
        scenario
    }

    fn restarted(&self, remedy: Option<usize>, seed_offset: u64) -> Result<Outcome, Experiment> {
        self.outcome(Experiment::Restarted { remedy, seed_offset })
    }

    fn in_present(&self, remedy: Option<usize>) -> Result<Outcome, Experiment> {
        self.outcome(Experiment::Present { remedy })
    }

    fn outcome(&self, experiment: Experiment) -> Result<Outcome, Experiment> {
        self.outcomes.iter().find(|(done, _)| *done == experiment).map(|(_, outcome)| *outcome).ok_or(experiment)
    }

    fn start(&self, experiment: Experiment) -> Running {
        let world = self.present.world();
        let (Experiment::Restarted { remedy, .. } | Experiment::Present { remedy }) = experiment;
        let actions = remedy.map_or(&[][..], |remedy| &self.remedies[remedy].actions);
        let mut settings = world.settings().clone();
        for action in actions {
            if let Action::Set(set) = action {
                settings.apply(set);
            }
        }
        let warm_up = self.timing.warm_up(&settings);

        let (run, start, period) = match experiment {
            Experiment::Restarted { seed_offset, .. } => {
                let mut scenario = self.restart.with(actions);
                scenario.seed = scenario.seed.wrapping_add(seed_offset);
                let start = self.restart.load_start;
                let has_leader = established_leader(world).is_some();
                let from =
                    start + warm_up + if has_leader { Time::ZERO } else { self.timing.time_for_elections(&settings) };
                (Run::new(Arc::new(scenario), &mut Trace::silent()), start, from..from + self.timing.period(&settings))
            }
            Experiment::Present { .. } => {
                let now = world.now();
                let mut run = self.present.clone();
                run.rewrite(Arc::new(self.present_with(actions)));
                // Queued work keeps its due time, and a blocked follower times out only afterwards.
                let queue = world.longest_disk_queue().max(world.longest_link_queue());
                let settled = now + queue + warm_up + self.timing.timeouts(&settings).end;
                let is_measured = self.may_stay_unstable() || self.lags_behind_restart();
                let period = if is_measured { self.timing.period(&settings) } else { Time::ZERO };
                (run, now, settled..settled + period)
            }
        };
        let first_event = run.world().events();
        let known_violations = run.world().checker().violations().len();
        let known_elections = elections(run.world());
        Running { experiment, run, start, period, first_event, known_elections, known_violations }
    }
}

impl Running {
    fn events(&self) -> u64 {
        self.run.world().events() - self.first_event
    }

    fn outcome(&self, has_ended: bool) -> Outcome {
        let world = self.run.world();
        let now = world.now();
        // A run that is cut short early still has a second half.
        let from =
            if has_ended { self.period.start } else { self.period.start.min(Time(self.start.0.midpoint(now.0))) };
        let has_failed = self.run.is_halted() || world.checker().violations().len() > self.known_violations;
        Outcome {
            figures: if self.run.is_halted() { None } else { Figures::measure(world, &(from..now)) },
            measured: (from, now),
            is_cut_short: !has_ended,
            has_elections: elections(world) > self.known_elections,
            has_failed,
            leader: leader_of(world),
        }
    }
}

/// Returns the number of elections since the load began.
fn elections(world: &World) -> u64 {
    world.metrics().writes().map(Writes::total).map_or(0, |total| total.elections)
}

fn leader_of(world: &World) -> Option<(ServerId, Term)> {
    world.leading().map(|leader| (leader.id, leader.term()))
}
