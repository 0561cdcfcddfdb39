//! The search for a run in which edited rules fail: first in known runs, then in simple runs that need progress. It
//! continues in slices between frames.

use std::cell::Cell;

use raft_core::Time;
use raft_library::counterexamples::{known_runs, worse_runs};
use raft_sim_explore::{Trial, Trials};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Scenario, Trigger};

use crate::host::scheduler;
use crate::state::page::Page;

/// The number of events between two checks of the clock.
const EVENTS_PER_SLICE: u64 = 500;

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

/// Searches a failure of these rules, and gives the result to `on_result`. A new search ends the one before.
pub fn find(page: Page, rules: Vec<EditedRule>, on_result: impl FnOnce(Failure) + 'static) {
    let Rounds(rounds) = page.state();
    let round = rounds.get().wrapping_add(1);
    rounds.set(round);

    // Rules that are known to be safe can only stall.
    let is_safe = rules.iter().all(|edited| edited.compare().is_safe());
    let phase = if is_safe { Phase::Progress } else { Phase::Safety };
    let search = Search {
        round,
        safety_runs: known_runs(&rules),
        progress_runs: worse_runs(&rules),
        on_result: Box::new(on_result),
    };
    advance(page, search, phase);
}

/// A search that is under way.
struct Search {
    /// The value of [`Rounds`] at its start.
    round: u32,
    safety_runs: Trials,
    progress_runs: Trials,
    on_result: Box<dyn FnOnce(Failure)>,
}

/// The phases of a search, in order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Safety,
    Progress,
    Done,
}

/// Does one slice of the work, and schedules the next one.
fn advance(page: Page, mut search: Search, phase: Phase) {
    let is_superseded = page.state::<Rounds>().0.get() != search.round;
    if is_superseded {
        return;
    }

    let (runs, next_phase) = match phase {
        Phase::Safety => (&mut search.safety_runs, Phase::Progress),
        Phase::Progress => (&mut search.progress_runs, Phase::Done),
        Phase::Done => return (search.on_result)(Failure::None),
    };

    // `work` repeats the slice while the result is still open and the frame has time.
    match scheduler::work(|| runs.run(EVENTS_PER_SLICE), |trial| *trial == Trial::Open) {
        Trial::Fails(run) if phase == Phase::Safety => (search.on_result)(Failure::Violates(Scenario::clone(&run))),
        Trial::Fails(run) => (search.on_result)(Failure::Stalls(Scenario::clone(&run), end_of(&run))),
        Trial::Passed => scheduler::later(0, move || advance(page, search, next_phase)),
        Trial::Open => scheduler::later(0, move || advance(page, search, phase)),
    }
}

/// Returns the time of the last step.
fn end_of(run: &Scenario) -> Time {
    match run.steps.last().map(|step| &step.trigger) {
        Some(Trigger::At(at)) => *at,
        _ => Time::ZERO,
    }
}
