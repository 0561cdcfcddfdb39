//! Lets the user's program play both runs before they are compared. The answers that a branch has kept can come
//! from an earlier version of the program, and can end before the other branch does.

use std::cell::RefCell;
use std::rc::Rc;

use leptos::prelude::*;
use raft_sim_scenario::Scenario;

use super::comparison::{Comparison, Pairing};
use crate::host::scheduler;
use crate::state::page::Page;
use crate::state::run::comparison::{SideRun, SideRuns};
use crate::state::run::open_run::Servers;

/// Asks for the answers that a comparison needs. The returned function gives `None` until all have come, and
/// subscribes to that. Then it gives the comparison, once.
pub(super) fn with_answers(page: Page, comparison: Comparison) -> impl Fn() -> Option<Comparison> {
    let is_live = matches!(comparison.pairing, Pairing::Branch(_) | Pairing::Contrast(_))
        && page.read(|playback| playback.servers() == Servers::Program);
    let scenarios = comparison.sides.iter().map(|side| Scenario::clone(side.timeline.scenario()));
    let asked: Vec<(usize, Scenario)> =
        scenarios.enumerate().filter(|(_, scenario)| is_live && scenario.programs.are_needed()).collect();

    let until = comparison.end;
    let missing = ArcRwSignal::new(asked.len());
    let waiting = Rc::new(RefCell::new(Some(comparison)));

    for (side, scenario) in asked {
        let (waiting, missing) = (waiting.clone(), missing.clone());
        let then = Box::new(move |answered| {
            if let Some(comparison) = waiting.borrow_mut().as_mut() {
                comparison.take_answers(side, answered);
            }
            missing.update(|count| *count -= 1);
        });
        page.state::<SideRuns>().0.borrow_mut().push(SideRun { scenario, until, then });
        scheduler::wake();
    }

    move || if missing.get() == 0 { waiting.take() } else { None }
}
