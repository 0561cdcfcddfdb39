//! Undo on the whiteboard. It watches the run, so it also covers what menus, cards and keys do.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_classroom::whiteboard::Setup;
use raft_sim_engine::share_link::route::Route;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labelled;

use crate::dom::signal::react;
use crate::state::app_state::Page;

/// The number of changes that can be undone exactly. Before them, Undo removes the last step.
const MAX_UNDOS: usize = 200;

/// The story at one moment.
#[derive(Clone)]
struct Snapshot {
    story: Labelled,
    now: Time,
    event: u64,
    back: Option<Box<Route>>,
}

#[derive(Default)]
struct UndoStack {
    earlier: RwSignal<Vec<Snapshot>>,
    latest: RefCell<Option<Snapshot>>,
    /// The value of `Page::visit` to which the snapshots belong.
    visit: Cell<u32>,
}

impl Snapshot {
    fn of(page: Page) -> Snapshot {
        let back = untrack(|| page.activity()).sandbox().and_then(|sandbox| sandbox.back.clone());
        let event = page.world(|world| world.events());
        Snapshot { story: page.labelled(), now: page.now(), event, back }
    }

    /// Returns true for the same story. The answers of a program are no change.
    fn has_story_of(&self, other: &Snapshot) -> bool {
        let (own, other) = (&self.story, &other.story);
        let written = || Scenario { programs: other.scenario.programs.clone(), ..Scenario::clone(&own.scenario) };
        own.labels == other.labels && (Arc::ptr_eq(&own.scenario, &other.scenario) || written() == *other.scenario)
    }
}

/// Notes each change of the story.
pub(super) fn follow(page: Page) {
    let UndoStack { earlier, latest, visit } = page.state();
    react(move || {
        page.moment.track();
        page.version.track();
        let (now, present_visit) = (Snapshot::of(page), page.visit.get());
        let before = latest.replace(Some(now.clone()));
        if visit.replace(present_visit) != present_visit {
            earlier.set(Vec::new());
        } else if let Some(before) = before.filter(|before| !before.has_story_of(&now)) {
            earlier.update(|earlier| {
                earlier.drain(..(earlier.len() + 1).saturating_sub(MAX_UNDOS));
                earlier.push(before);
            });
        }
    });
}

/// Returns true if the story ends at the present moment with a move or a stop, and subscribes to this.
fn can_remove_last_step(page: Page) -> bool {
    page.watch(|playback| {
        let (scenario, done) = (playback.scenario(), playback.run().steps_done());
        scenario.goals.is_empty() && done == scenario.steps.len() && done > Setup::steps_in(scenario)
    })
}

/// Returns true if there is something to undo, and subscribes to this.
pub(super) fn is_possible(page: Page) -> bool {
    page.state::<UndoStack>().earlier.with(|earlier| !earlier.is_empty()) || can_remove_last_step(page)
}

/// Takes the last change back.
pub(super) fn undo(page: Page) {
    let UndoStack { earlier, latest, .. } = page.state();
    match earlier.try_update(Vec::pop).flatten() {
        Some(Snapshot { story, now, event, back }) => {
            page.change_sandbox(|sandbox| sandbox.back = back);
            page.change(|playback| playback.show_moment(Scenario::clone(&story.scenario), now, event));
            page.edit_labels(story.labels);
        }
        None if untrack(|| can_remove_last_step(page)) => {
            let mut scenario = Scenario::clone(&page.scenario());
            // A step without actions has only let time pass.
            let is_move = scenario.steps.pop().is_some_and(|step| !step.actions.is_empty());
            let steps = scenario.steps.len();
            page.change(|playback| match is_move {
                true => playback.show_moment(scenario, playback.now(), playback.world().events() - 1),
                false => playback.show_steps(scenario, steps),
            });
        }
        None => return,
    }
    page.menu.set(false);
    latest.replace(Some(Snapshot::of(page)));
}
