//! *Random faults*: the work of each frame while they are on. `raft_library` chooses the faults.

use std::cell::{Cell, RefCell};

use raft_library::random_faults::{Next, RandomFaults};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::playback::{Pace, Playback};
use crate::state::run::undo;

/// The minimum real time between two steps (a fault or its repair), so that the user can follow them.
const GAP_MICROS: u64 = 2_500_000;

/// The same at a high speed, at which the user wants many faults instead.
const FAST_GAP_MICROS: u64 = 250_000;

/// The state of the faults, which go on while the panel is closed.
#[derive(Default)]
pub(super) struct State {
    pub is_on: RwSignal<bool>,
    pub status: RwSignal<Text>,
    faults: RefCell<RandomFaults>,
    /// The last [`open_run_id`]. [`follow`] switches the faults off when it changes.
    run_id: Cell<(u32, u64)>,
    /// The real time for which the run has played since the last step.
    played_micros: Cell<u64>,
    /// True from the first step after [`start`] on. Only that step gets an entry in the undo history.
    has_begun: Cell<bool>,
}

impl State {
    fn set_on(&self, page: Page, is_on: bool) {
        self.is_on.set_if_new(is_on);
        page.update(|model| model.playback.expect_faults(is_on));
    }

    fn report(&self, remark: Option<&'static str>) {
        let count = text!("Faults survived: {count}.", count = self.faults.borrow().survived());
        self.status.set_if_new(Text::sentences([count].into_iter().chain(remark.map(Text::from))));
    }
}

pub(super) fn start(page: Page) {
    let state = page.state::<State>();
    state.faults.borrow_mut().start_again();
    state.run_id.set(open_run_id(page));
    // The first fault is due at once.
    state.played_micros.set(GAP_MICROS);
    state.has_begun.set(false);

    state.set_on(page, true);
    state.report(None);
    page.play();
}

pub(super) fn stop(page: Page) {
    let state = page.state::<State>();
    state.set_on(page, false);
    state.report(None);

    // In the past, a repair would start a branch.
    if page.read(is_at_end)
        && let Some(repair) = page.read(|playback| state.faults.borrow_mut().repair(playback.run()))
    {
        page.act(repair);
    }
}

/// Appends the next fault or repair after a frame that took `real_micros`, if it is due.
pub fn follow(page: Page, real_micros: u64) {
    let state = page.state::<State>();
    let run_id = open_run_id(page);
    let is_another_run = state.run_id.replace(run_id) != run_id;
    if is_another_run {
        state.set_on(page, false);
        state.status.set_if_new(Text::default());
    }
    if !state.is_on.get_untracked() {
        return;
    }

    // A violation pauses the run, and must still end the faults.
    let is_violated = page.world(|world| !world.checker().violations().is_empty());
    if is_violated {
        return take_next_step(page);
    }
    if !page.read(is_at_end) {
        return state.report(Some(texts::FAULTS_AT_END));
    }
    if !page.read(Playback::is_playing) || page.read(Playback::needs_program) {
        return;
    }

    let gap = if page.pace.get_untracked().is_some_and(Pace::is_fast) { FAST_GAP_MICROS } else { GAP_MICROS };
    state.played_micros.update(|played| played + real_micros);
    if state.played_micros.get() >= gap {
        take_next_step(page);
    }
}

/// Does what [`RandomFaults`] chooses: waits, appends a step, or switches the faults off.
fn take_next_step(page: Page) {
    let state = page.state::<State>();
    match page.read(|playback| state.faults.borrow_mut().next(playback.run())) {
        Next::Wait => {}
        Next::WaitForMajority => state.report(Some(texts::FAULTS_WAIT)),
        Next::Step(actions) => {
            state.played_micros.set(0);
            // Only the first step enters the undo history, so one Undo takes back all random faults.
            if state.has_begun.replace(true) {
                undo::join(page);
            }

            let is_accepted = page.act_all(actions);
            state.set_on(page, is_accepted);
            state.report(None);
        }
        Next::Violated => {
            state.set_on(page, false);
            state.report(Some(texts::FAULTS_VIOLATED));
        }
        Next::LinkFull => {
            state.set_on(page, false);
            state.report(Some(texts::FAULTS_FULL));
            page.inform(texts::FAULTS_STOPPED, texts::FAULTS_FULL);
        }
    }
}

/// Returns a value that changes with each visit, with each run that opens, and with Undo.
fn open_run_id(page: Page) -> (u32, u64) {
    (page.visit.get_untracked(), page.with(|model| model.opened_runs + model.returns))
}

/// Returns true if the run has neither a step left nor a played future, so that a new step starts no branch.
fn is_at_end(playback: &Playback) -> bool {
    playback.run().is_over() && playback.now() >= playback.end()
}
