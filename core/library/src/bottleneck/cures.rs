//! Tries each remedy, ranks those that help, and adds their warnings.
//!
//! A remedy is normally applied to the present run, which then *continues*. A replay of the past would spare it the
//! backlog, and promise too much. Remedies are *replayed* only if the cluster recovers from its faults by itself, so
//! that the present has nothing left to cure.

use std::cmp::Reverse;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Replication, Scenario};

use super::cluster::{depends_on_chance, established_leader, times};
use super::experiment::{Outcome, Plan, leader_of};
use super::factors::Cause;
use super::figures::Figures;
use super::lab::{Lab, Need};
use super::remedies::{Remedy, Subject};
use super::report::{Diagnosis, Report, Suggestion};
use super::timing::{Timing, ceil_to_tick};
use super::window::{self, Edit, Window};
use super::wording::Warning;
use crate::companions::{GROUP_COMMIT, group_commit_caveat};
use crate::throughput::has_outage;

/// The number of changes in an answer.
const MAX_SUGGESTIONS: usize = 3;

/// The longest wait for the queues of disks and links. An overloaded queue never empties.
const MAX_QUEUE_WAIT: Time = Time::seconds(10);

/// The batches that a measurement needs, so that one more or less hardly changes its rate, and the longest time spent
/// on them.
const MIN_BATCHES: u64 = 25;
const MAX_TIME_FOR_BATCHES: Time = Time::seconds(20);

/// The p99 latency, in undisturbed commits, from which lost messages and stalls shape the figures.
const ERRATIC_COMMITS: u64 = 3;

/// Completes the answer with its cures.
pub(super) fn report(lab: &Lab, window: &Window, diagnosis: &Diagnosis, remedies: &[Remedy]) -> Result<Report, Need> {
    let mut report = Report::without_cures(diagnosis.clone(), Scenario::clone(&lab.past.scenario));
    if let Some(actual) = &window.actual
        && let Some(later) = continue_with(lab, window, None)?
    {
        let recovers = !later.figures.misses_writes(lab.load())
            && !has_outage(&later.figures.writes)
            && later.figures.improves_on(actual.figures);
        let is_replayed = recovers && diagnosis.causes.contains(&Cause::Faults);
        let unchanged = if is_replayed { actual } else { later };

        report.is_replayed = is_replayed;
        report.unchanged = Some(unchanged.figures);
        Ranking { lab, window, unchanged, is_replayed }.fill(&mut report, remedies)?;
    }

    report.is_cut_short = lab.is_cut_short();
    report.events = lab.events;
    Ok(report)
}

/// Applies a remedy now, if one is given, and measures the run once it has settled.
fn continue_with<'a>(lab: &'a Lab, window: &Window, remedy: Option<&Remedy>) -> Result<Option<&'a Outcome>, Need> {
    let present = lab.present().world();
    let actions = remedy.map(|remedy| remedy.actions.clone()).unwrap_or_default();
    let changed = with_actions(present, &actions);
    let timing = Timing::of(present);
    let shortest = window::shortest(present);

    // Wait for the queued work, one more period, and an election if there can be one.
    let mut wait = changed.longest_disk_queue().max(changed.longest_link_queue()).min(MAX_QUEUE_WAIT) + shortest;
    let is_unstable = window.actual.as_ref().is_some_and(|actual| actual.figures.is_unstable());
    let may_depose = remedy.is_some_and(|remedy| remedy.subject == Subject::Faults);
    if is_unstable || may_depose || established_leader(present).is_none() {
        wait = wait + timing.election(changed.settings());
    }
    let start = ceil_to_tick(present.now() + wait);

    // A steady run shows its figures at once. In any other, a lucky second must not pass for a cure.
    let length = if is_steady(lab, window) { shortest } else { window.length().max(times(2, shortest)) };
    let for_batches = ceil_to_tick(times(MIN_BATCHES, timing.commit)).min(MAX_TIME_FOR_BATCHES);
    lab.outcome(Plan::Continue(actions), &(start..start + length.max(for_batches)))
}

/// Returns true if neither chance nor elections have shaped the figures of a window.
fn is_steady(lab: &Lab, window: &Window) -> bool {
    let Some(Outcome { figures, .. }) = window.actual else { return false };
    let elections_cost_writes = figures.is_unstable() && figures.misses_writes(lab.load());
    !is_erratic(lab.present().world(), figures) && !elections_cost_writes
}

/// Returns true if lost messages or stalls shape the figures of a cluster.
fn is_erratic(world: &World, figures: Figures) -> bool {
    depends_on_chance(world) && figures.writes.p99 > Some(times(ERRATIC_COMMITS, Timing::of(world).commit))
}

/// Returns false if a change should make a server the leader, and that server does not lead.
fn is_in_effect(remedy: &Remedy, outcome: &Outcome) -> bool {
    remedy.new_leader.is_none() || remedy.new_leader == outcome.leader.map(|(leader, _)| leader)
}

/// Returns true if a heartbeat can wait behind entries for longer than the shortest election timeout.
fn risks_elections(world: &World) -> bool {
    let timing = Timing::of(world);
    let all = world.settings().all();
    let is_protected = all.pre_vote || all.replication == Replication::Streaming;
    !is_protected && timing.transmission > timing.timeouts(world.settings()).start
}

fn with_actions(world: &World, actions: &[Action]) -> World {
    let mut changed = world.clone();
    for action in actions {
        // The experiment reports an impossible action.
        _ = changed.act(action, &mut Trace::silent());
    }
    changed
}

/// A change that helps.
#[derive(Clone, Copy)]
struct Candidate<'a> {
    remedy: &'a Remedy,
    outcome: &'a Outcome,
}

struct Ranking<'a> {
    lab: &'a Lab,
    window: &'a Window,
    /// The outcome that a remedy must beat.
    unchanged: &'a Outcome,
    is_replayed: bool,
}

impl Ranking<'_> {
    /// Tries the remedies, and sorts them into the lists of the report.
    fn fill(&self, report: &mut Report, remedies: &[Remedy]) -> Result<(), Need> {
        let mut candidates = Vec::new();
        let mut useless = Vec::new();
        let mut unmeasured = Vec::new();
        let mut not_in_effect = Vec::new();
        for remedy in remedies.iter().filter(|remedy| self.is_worth_trying(remedy.subject)) {
            match self.outcome(remedy)? {
                None => unmeasured.push(remedy.subject),
                // The remedy is impossible now, or lets a rule that is switched off do harm.
                Some(outcome) if outcome.has_failed && !self.unchanged.has_failed => {}
                Some(outcome) if !is_in_effect(remedy, outcome) => not_in_effect.push(remedy.subject),
                Some(outcome) if self.helps(outcome) => candidates.push(Candidate { remedy, outcome }),
                // Do not call it useless: it may have shortened an outage that still outlasts the window.
                Some(outcome) if self.is_replayed && outcome.figures.writes.committed == 0 => {}
                Some(_) => useless.push(remedy.subject),
            }
        }

        // A subject can have several remedies, but appears in one list only.
        not_in_effect.retain(|subject| !unmeasured.contains(subject));
        useless.retain(|subject| !unmeasured.contains(subject) && !not_in_effect.contains(subject));
        let names = |mut subjects: Vec<Subject>| {
            subjects.retain(|subject| candidates.iter().all(|candidate| candidate.remedy.subject != *subject));
            // This removes only adjacent duplicates, and `remedies::all` lists the remedies of a subject together.
            subjects.dedup();
            subjects.into_iter().map(Subject::name).collect()
        };
        report.without_effect = names(useless);
        report.not_measured = names(unmeasured);
        report.not_in_effect = names(not_in_effect);

        let winners = winners(candidates);
        report.suggestions = winners.iter().take(MAX_SUGGESTIONS).map(|winner| self.suggest(*winner)).collect();
        report.also_helpful = winners.iter().skip(MAX_SUGGESTIONS).map(|winner| winner.remedy.name_in_list()).collect();
        Ok(())
    }

    fn is_worth_trying(&self, subject: Subject) -> bool {
        match subject {
            Subject::ShorterTimeout => self.is_replayed,
            // These remedies concern elections, so they are tried only after an election or an outage.
            Subject::LongerTimeout | Subject::PreVote | Subject::Elections => self.unchanged.figures.is_unstable(),
            Subject::LogRepair => self.unchanged.figures.is_unstable() || self.unchanged.figures.writes.committed == 0,
            // A replay would apply these before the fault, when nobody knows yet which server it will hit.
            Subject::Leader | Subject::Faults => !self.is_replayed,
            _ => true,
        }
    }

    /// Returns `None` if the remedy's experiment was cut short by a limit of events.
    fn outcome(&self, remedy: &Remedy) -> Result<Option<&Outcome>, Need> {
        if self.is_replayed {
            self.window.replay(self.lab, Edit::of_settings(remedy.actions.clone()))
        } else {
            continue_with(self.lab, self.window, Some(remedy))
        }
    }

    fn helps(&self, outcome: &Outcome) -> bool {
        let load = self.lab.load();
        let before = self.unchanged.figures;
        let after = outcome.figures;

        // Any change leads to other elections, so it must save a third of the missing writes to be more than luck.
        if has_outage(&after.writes) && before.misses_writes(load) {
            return 3 * after.shortfall(load) <= 2 * before.shortfall(load);
        }
        after.improves_on(before)
    }

    fn suggest(&self, winner: Candidate) -> Suggestion {
        let Candidate { remedy, outcome } = winner;
        let warnings = self.warnings(winner).into_iter().map(Warning::text);
        let warning = Text::sentences(warnings.chain(self.caveat(remedy)));
        Suggestion {
            name: remedy.name.clone(),
            actions: remedy.actions.clone(),
            figures: outcome.figures,
            scenario: Scenario::clone(&outcome.scenario),
            period: outcome.figures.writes.from..outcome.figures.writes.to,
            warning: (!warning.is_empty()).then_some(warning),
        }
    }

    /// Returns what a change does to the present run that its figures do not show.
    fn warnings(&self, Candidate { remedy, outcome }: Candidate) -> Vec<Warning> {
        let mut warnings = Vec::new();
        if remedy.subject == Subject::LongerTimeout {
            warnings.push(Warning::SlowFailover);
        }
        if self.is_replayed {
            return warnings;
        }

        let present = self.lab.present().world();
        let changed = with_actions(present, &remedy.actions);
        // Writes are also refused when the logs fill the simulator's memory, which is no sign of elections.
        if has_outage(&outcome.figures.writes) && !outcome.is_full {
            warnings.push(Warning::Elections);
        } else if is_erratic(&changed, outcome.figures) || risks_elections(&changed) {
            warnings.push(Warning::Chance);
        }
        if outcome.figures.has_disk_backlog {
            warnings.push(Warning::DiskBacklog);
        }

        // The leader loses its term with this change, but not without it.
        if let Some((leader, term)) = leader_of(present)
            && remedy.new_leader.is_none()
            && !outcome.all_leaders.contains(&(leader, term))
            && self.unchanged.leader == Some((leader, term))
        {
            warnings.push(Warning::Deposes(leader));
        }
        warnings
    }

    /// Describes how a change differs from its counterpart in the real system.
    fn caveat(&self, remedy: &Remedy) -> Option<Text> {
        let is_group_commit = |action: &Action| matches!(action, Action::Set(set) if set.change == GROUP_COMMIT);
        if remedy.actions.iter().any(is_group_commit) { group_commit_caveat(&self.lab.past.scenario) } else { None }
    }
}

/// Returns the best variant of each change, the best first.
fn winners(mut candidates: Vec<Candidate>) -> Vec<Candidate> {
    let mut winners = Vec::new();
    while let Some(winner) = best(&candidates) {
        candidates.retain(|other| !other.remedy.is_variant_of(winner.remedy));
        winners.push(winner);
    }

    // The fastest one must be among the suggestions, even if its drawbacks have ranked it lower.
    let slowness = |index: &usize| {
        let figures = winners[*index].outcome.figures;
        (Reverse(figures.tenths_per_second), figures.latency)
    };
    if let Some(fastest) = (0..winners.len()).min_by_key(slowness)
        && fastest >= MAX_SUGGESTIONS
    {
        winners.swap(MAX_SUGGESTIONS - 1, fastest);
    }
    winners
}

/// Chooses by throughput, then by drawbacks, then by latency, and then the earliest. Close figures count as a tie.
fn best<'a>(candidates: &[Candidate<'a>]) -> Option<Candidate<'a>> {
    let figures_of = |candidate: &Candidate| candidate.outcome.figures;
    let mut ties = candidates.to_vec();

    let most_commits = ties.iter().map(figures_of).max_by_key(|figures| figures.tenths_per_second)?;
    ties.retain(|candidate| !most_commits.commits_more_than(figures_of(candidate)));

    let mildest = ties.iter().map(Drawbacks::of).min()?;
    ties.retain(|candidate| Drawbacks::of(candidate) == mildest);

    let quickest = ties.iter().map(figures_of).min_by_key(|figures| figures.latency)?;
    ties.into_iter().find(|candidate| !figures_of(candidate).is_slower_than(quickest))
}

/// The reasons against a candidate. Field order matters: the derived ordering compares the most serious one first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Drawbacks {
    has_outage: bool,
    has_disk_backlog: bool,
    needs_more_than_a_setting: bool,
}

impl Drawbacks {
    fn of(Candidate { remedy, outcome }: &Candidate) -> Drawbacks {
        Drawbacks {
            has_outage: has_outage(&outcome.figures.writes),
            has_disk_backlog: outcome.figures.has_disk_backlog,
            needs_more_than_a_setting: !remedy.subject.is_setting(),
        }
    }
}
