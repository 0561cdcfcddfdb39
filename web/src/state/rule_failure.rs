//! The search for a run in which edited rules fail: first in known runs, then in simple runs that need progress. It
//! continues in slices between frames.

use std::cell::Cell;

use raft_core::Time;
use raft_library::counterexamples::{known_runs, worse_runs};
use raft_sim_explore::{Trial, Trials};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Scenario, Trigger};

use super::app_state::Page;
use crate::dom::scheduler;

/// The events of one piece of work.
const EVENTS: u64 = 500;

/// The number of started searches. Only the last one continues.
#[derive(Default)]
struct Rounds(Cell<u32>);

/// A run in which edited rules fail.
#[derive(Clone, Debug)]
pub enum Failure {
    /// The run violates a safety property.
    Violates(Scenario),
    /// The cluster makes no progress at the end of the run, at this time.
    Stalls(Scenario, Time),
    /// No run of the search fails.
    None,
}

/// Searches a failure of these rules, and gives the result to `then`. A new search ends the one before.
pub fn find(page: Page, rules: Vec<EditedRule>, then: impl FnOnce(Failure) + 'static) {
    let Rounds(rounds) = page.state();
    let round = rounds.get().wrapping_add(1);
    rounds.set(round);
    let trials = [known_runs(&rules), worse_runs(&rules)];
    let is_safe = rules.iter().all(|edited| edited.compare().is_safe());
    advance(page, round, trials, usize::from(is_safe), Box::new(then));
}

/// Continues with the known runs (0) or with the runs that need progress (1).
fn advance(page: Page, round: u32, mut trials: [Trials; 2], at: usize, then: Box<dyn FnOnce(Failure)>) {
    if page.state::<Rounds>().0.get() != round {
        return;
    }
    let Some(current) = trials.get_mut(at) else { return then(Failure::None) };
    match scheduler::work(|| current.run(EVENTS), |trial| *trial == Trial::Open) {
        Trial::Fails(run) if at == 0 => then(Failure::Violates(Scenario::clone(&run))),
        Trial::Fails(run) => then(Failure::Stalls(Scenario::clone(&run), end_of(&run))),
        Trial::Passed => scheduler::later(0, move || advance(page, round, trials, at + 1, then)),
        Trial::Open => scheduler::later(0, move || advance(page, round, trials, at, then)),
    }
}

/// Returns the time of the last step.
fn end_of(run: &Scenario) -> Time {
    match run.steps.last().map(|step| &step.trigger) {
        Some(Trigger::At(at)) => *at,
        _ => Time::ZERO,
    }
}
