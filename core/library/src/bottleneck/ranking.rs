//! The conclusion from the experiments: the changes that help, in their order, with their warnings.
//!
//! The code reads as if all results were known. Where it meets one that is not, it returns that experiment as its error.
//! The caller has the lab run it, and concludes again.

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, text};

use super::figures::Figures;
use super::lab::{Experiment, Lab, leader_of};
use super::remedies::{Remedy, Subject};
use super::report::{Report, Suggestion, disk_backlog, lag_of_screen};
use super::timing::everywhere;
use crate::companions::{GROUP_COMMIT, group_commit_caveat, has_jitter};

/// The number of changes in an answer.
const MAX_SUGGESTIONS: usize = 3;

/// The number of seeds with which a change must win if runs vary.
const SEEDS: u64 = 3;

/// The share of the promised throughput below which the present run does not follow a change.
const MIN_KEPT_PERCENT: u64 = 80;

/// Returns the answer for the run on the screen, or the next experiment that it needs.
pub(super) fn conclude(lab: &Lab, screen: &World) -> Result<Report, Experiment> {
    Ranking { lab }.report(screen)
}

/// A change that helps.
#[derive(Clone, Copy)]
struct Candidate {
    remedy: usize,
    figures: Figures,
}

struct Ranking<'a> {
    lab: &'a Lab,
}

impl Ranking<'_> {
    fn report(&self, screen: &World) -> Result<Report, Experiment> {
        let is_stuck = self.lab.is_stuck()?;
        let unchanged = self.lab.measured(None, 0)?;
        let seeds = if !is_stuck && (unchanged.has_elections || self.is_random()) { SEEDS } else { 1 };
        let baseline = self.lab.with_seeds(None, seeds)?;
        let mut tried = Vec::new();
        let mut suggestions = Vec::new();
        if let Some(baseline) = &baseline {
            let mut candidates = Vec::new();
            for (index, remedy) in self.lab.remedies.iter().enumerate() {
                // A timeout that never expires limits nothing.
                if remedy.subject == Subject::ElectionTimeout && !unchanged.has_elections {
                    continue;
                }
                let Some(figures) = self.lab.measured(Some(index), 0)?.figures else { continue };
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
            scenario: self.lab.measured_scenario(&[])?,
            suggestions,
            without_effect: useless.into_iter().map(Subject::name).collect(),
            lag: if is_stuck { None } else { steady.and_then(|figures| lag_of_screen(screen, figures)) },
            is_stuck,
            seeds,
            is_cut_short: self.lab.is_cut_short(),
            events: self.lab.events,
        })
    }

    /// Takes the best candidates that win with every seed and are safe to apply, at most one for each subject.
    fn confirm(&self, candidates: &mut Vec<Candidate>, baseline: &[Figures]) -> Result<Vec<Candidate>, Experiment> {
        let mut winners = Vec::new();
        while winners.len() < MAX_SUGGESTIONS
            && let Some(Candidate { remedy, .. }) = self.take_best(candidates)
        {
            let Some(runs) = self.lab.with_seeds(Some(remedy), baseline.len() as u64)? else { continue };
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
        Ok(self.lab.in_present(Some(remedy))?.has_failed && !self.lab.in_present(None)?.has_failed)
    }

    fn suggest(&self, winner: Candidate) -> Result<Suggestion, Experiment> {
        let Candidate { remedy: index, figures } = winner;
        let remedy = &self.lab.remedies[index];
        let (start, end) = self.lab.measured(Some(index), 0)?.measured;
        Ok(Suggestion {
            period: start..end,
            name: remedy.name.clone(),
            actions: remedy.actions.clone(),
            figures,
            scenario: self.lab.measured_scenario(&remedy.actions)?,
            warning: self.warning(winner)?.or_else(|| self.caveat(remedy)),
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
        let after = self.lab.in_present(Some(remedy))?.leader;
        if let Some(server) = self.lab.remedies[remedy].new_leader {
            let has_moved = after.is_some_and(|(leader, _)| leader == server);
            return Ok(
                (!has_moved).then(|| text!("Tried on the present run, this did not make {server} the leader.", server))
            );
        }
        let Some(before @ (leader, _)) = leader_of(self.lab.present.world()) else { return Ok(None) };
        let is_deposed = after != Some(before) && self.lab.in_present(None)?.leader == Some(before);
        Ok(is_deposed.then(|| text!("Tried on the present run, this deposed the leader {leader}.", leader)))
    }

    /// Describes how a change differs from its counterpart in the real system.
    fn caveat(&self, remedy: &Remedy) -> Option<Text> {
        let is_group_commit = |action: &Action| matches!(action, Action::Set(set) if set.change == GROUP_COMMIT);
        if remedy.actions.iter().any(is_group_commit) { group_commit_caveat(self.lab.present.scenario()) } else { None }
    }

    /// Returns the figures of the present run with a change, if they stay far below those of its restart.
    fn shortfall(&self, winner: Candidate) -> Result<Option<Figures>, Experiment> {
        let present = self.lab.in_present(Some(winner.remedy))?.figures;
        if !self.lab.may_stay_unstable() {
            return Ok(None);
        }
        let promised = winner.figures.tenths_per_second;
        Ok(present.filter(|figures| figures.tenths_per_second * 100 < promised * MIN_KEPT_PERCENT))
    }

    fn subject(&self, remedy: usize) -> Subject {
        self.lab.remedies[remedy].subject
    }

    /// Returns true if the network or a disk draws random numbers.
    fn is_random(&self) -> bool {
        everywhere(self.lab.present.world()).any(|it| {
            has_jitter(it) || it.loss_percent + it.duplicate_percent > 0 || it.fsync_jitter + it.fsync_slow > Time::ZERO
        })
    }
}
