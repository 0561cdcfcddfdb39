//! Shows a run in which a wrong answer is correct. The search starts at the question, and the result is a branch with
//! its own name.
//!
//! A [`Counterfactual`] is the claim of such an answer: that a condition comes to hold, or that it never does.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, text};

use raft_sim_engine::world::World;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_explain::narration::why::found as describe_result;
use raft_sim_explain::why::{Averting, Found, Goal, Search, Step};

use super::view_chunks::TOOLS;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::host;
use crate::host::scheduler::{self, Job};
use crate::signal::WithSome as _;
use crate::state::learning::quiz::{Asked, Counterfactual};
use crate::state::learning::quiz_text as texts;
use crate::state::page::{Page, use_page};
use crate::state::playback::{BranchEdit, Edit};
use crate::text::common::{self, steps};
use crate::text::language::t;

/// The real time between two steps, in milliseconds.
const STEP_DELAY: u64 = 600;

/// The work between two checks of the clock, for each kind of search.
const WORLDS_PER_CALL: usize = 1;
const EVENTS_PER_CALL: usize = 20;

/// The state of the search for another run.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum SearchStage {
    Idle,
    Searching,
    Failed(Text),
}

/// The running search.
static SEARCH: Job = Job::idle();

/// Returns the function that continues a search: for steps that lead to a condition, or for an action that prevents it.
fn search(claim: Counterfactual, world: BuiltIn<&World>) -> Box<dyn FnMut() -> Found> {
    match claim {
        Counterfactual::Holds(predicate) => {
            let mut search = Search::new(Goal::Holds(predicate.into()), world);
            Box::new(move || search.advance(WORLDS_PER_CALL).clone())
        }
        Counterfactual::Never(predicate, until) => {
            let mut averting = Averting::new(world, predicate, until);
            Box::new(move || averting.advance(EVENTS_PER_CALL).clone())
        }
    }
}

/// The button below a wrong answer, and its result.
#[component]
pub fn CounterfactualOffer(asked: Memo<Option<Asked>>) -> impl IntoView {
    let page = use_page();
    let stage = RwSignal::new(SearchStage::Idle);
    let claim_and_event = Memo::new(move |_| asked.with_some(|asked| Some((asked.counterfactual()?, asked.event))));

    let offer = move || {
        let (claim, event) = claim_and_event.get()?;
        let start = move |_| {
            let claim = claim.clone();
            TOOLS.with(move |tools| {
                // The question may be gone when the tools have loaded.
                if stage.try_get_untracked().is_some() {
                    (tools.start_search)(page, stage, claim, event);
                }
            });
        };

        Some(match stage.get() {
            SearchStage::Idle => view! { <button on:click=start>{t(texts::HOW)}</button> }.into_any(),
            SearchStage::Searching => view! { <SearchStatus words=common::SEARCHING /> }.into_any(),
            SearchStage::Failed(words) => view! { <SearchStatus words /> }.into_any(),
        })
    };

    view! {
        <span class="otherwise">
            <Anew view=offer />
        </span>
    }
}

/// A status text that replaces the button and takes its focus.
#[component]
fn SearchStatus(#[prop(into)] words: Text) -> impl IntoView {
    host::focus_soon("otherwise");
    view! {
        <span role="status" id="otherwise" tabindex="-1">
            {t(words)}
        </span>
    }
}

/// Searches in slices after each frame. The card does not change during the search.
pub(super) fn start_search(page: Page, stage: RwSignal<SearchStage>, claim: Counterfactual, event: u64) {
    page.pause();
    let world = page.read(|playback| playback.timeline().run_at(event).world().clone());
    let mut advance = match BuiltIn::of(&world) {
        Ok(world) => search(claim.clone(), world),
        Err(refusal) => return stage.set(SearchStage::Failed(refusal.text())),
    };
    stage.set(SearchStage::Searching);

    let version = page.read(|playback| playback.version());
    // The job ends when its closure returns true, whereas `scheduler::work` continues while its predicate is true.
    SEARCH.start(move || {
        let has_left_question =
            page.read(|playback| playback.version()) != version || page.halt.with_untracked(Option::is_none);
        if has_left_question {
            return true;
        }

        match scheduler::work(&mut advance, |found| *found == Found::NotYet) {
            Found::NotYet => return false,
            // A condition may be prevented without any step, but it needs one to come true.
            Found::Way(way) if !way.is_empty() || matches!(claim, Counterfactual::Never(..)) => {
                start_branch(page, &claim, event, way)
            }
            found => _ = stage.try_set(SearchStage::Failed(describe_result(&found))),
        }
        true
    });
}

/// Starts the branch at the question, with a note about its difference.
fn start_branch(page: Page, claim: &Counterfactual, event: u64, way: Vec<Step>) {
    page.seek_event(event);

    let (Counterfactual::Holds(predicate) | Counterfactual::Never(predicate, _)) = claim;
    let is_never = matches!(claim, Counterfactual::Never(..));
    let name = texts::branch(predicate, is_never);
    let text = page.world(|world| match way.as_slice() {
        [] => texts::UNSCRIPTED.into(),
        way => {
            let found = describe_result(&Found::Way(way.to_vec()));
            Text::sentences([found].into_iter().chain(steps(way, world)))
        }
    });

    // The branch starts with a note, even if its first step is to wait.
    if !page.act(Action::Note(name.to_string())) {
        return;
    }
    // Without room for another name, the branch is known by its first difference.
    _ = page.try_apply(Edit::Branch(BranchEdit::Rename(None, name.to_string())));

    page.announcement.set(Text::sentences([text!("{name}.", name = name.clone()), text.clone()]));
    page.inform(name, text);
    scheduler::soon(|| {
        if let Some(button) = browser::find(".notice button") {
            browser::focus_on(&button);
        }
    });

    schedule_step(page, way, 0, is_never);
}

/// Executes the steps from `index` on, each after a delay, until the reader changes the run. `is_never` is true
/// for the steps of a [`Counterfactual::Never`].
fn schedule_step(page: Page, way: Vec<Step>, index: usize, is_never: bool) {
    let version = page.read(|playback| playback.version());
    scheduler::later(STEP_DELAY, move || {
        if page.read(|playback| playback.version() != version) {
            return;
        }

        if let Some(step) = way.get(index) {
            if page.take(step) {
                schedule_step(page, way, index + 1, is_never);
            }
        } else if is_never {
            // To show that a condition never becomes true, the run continues.
            page.play();
        } else {
            // The remaining events of this time still happen.
            page.seek(page.now());
        }
    });
}
