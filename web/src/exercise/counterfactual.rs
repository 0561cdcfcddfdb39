//! Shows a run in which a wrong answer is correct. The search starts at the question, and the result is a branch with
//! its own name.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, text};

use raft_sim_engine::world::World;
use raft_sim_explain::narration::why::found as found_words;
use raft_sim_explain::why::{Averting, Found, Goal, Search, Step};

use super::chunks::TOOLS;
use crate::dom::flow::Anew;
use crate::dom::scheduler::Job;
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::quiz::{Asked, Counterfactual};
use crate::state::quiz_text as texts;
use crate::text::common;
use crate::text::common::steps;
use crate::text::language::t;

/// The real time between two steps, in milliseconds.
const STEP: u64 = 600;

/// The state of the search for another run.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum RunSearch {
    Idle,
    Looks,
    None(Text),
}

/// The running search.
static SEARCH: Job = Job::idle();

/// Returns the function that continues a search: for steps that lead to a condition, or for an action that prevents it.
fn search(what: Counterfactual, world: &World) -> Box<dyn FnMut() -> Found> {
    match what {
        Counterfactual::Holds(predicate) => {
            let mut search = Search::new(Goal::Holds(predicate.into()), world);
            Box::new(move || search.advance(1).clone())
        }
        Counterfactual::Never(predicate, until) => {
            let mut averting = Averting::new(world, predicate, until);
            Box::new(move || averting.advance(20).clone())
        }
    }
}

/// The button below a wrong answer, and its result.
#[component]
pub fn CounterfactualOffer(asked: Memo<Option<Asked>>) -> impl IntoView {
    let (page, stage) = (use_page(), RwSignal::new(RunSearch::Idle));
    let what = Memo::new(move |_| asked.with(|asked| Some((asked.as_ref()?.counterfactual()?, asked.as_ref()?.event))));
    let offer = move || {
        let (what, event) = what.get()?;
        let start = move |_| {
            let what = what.clone();
            // The question may be gone by then.
            TOOLS.with(move |tools| _ = stage.try_get_untracked().map(|_| (tools.otherwise)(page, stage, what, event)));
        };
        Some(match stage.get() {
            RunSearch::Idle => view! { <button on:click=start>{t(texts::HOW)}</button> }.into_any(),
            RunSearch::Looks => view! { <SearchStatus words=common::LOOKS /> }.into_any(),
            RunSearch::None(words) => view! { <SearchStatus words /> }.into_any(),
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
    browser::focus_soon("otherwise");
    view! {
        <span role="status" id="otherwise" tabindex="-1">
            {t(words)}
        </span>
    }
}

/// Searches in slices after each frame. The card does not change during the search.
pub(super) fn look(page: Page, stage: RwSignal<RunSearch>, what: Counterfactual, event: u64) {
    page.pause();
    let world = page.read(|playback| playback.timeline().run_at(event).world().clone());
    let mut advance = search(what.clone(), &world);
    stage.set(RunSearch::Looks);
    let version = page.read(|playback| playback.version());
    SEARCH.start(move || {
        let gone = page.read(|playback| playback.version()) != version || page.halt.with_untracked(Option::is_none);
        if gone {
            return true;
        }
        match scheduler::work(&mut advance, |found| *found == Found::NotYet) {
            Found::NotYet => return false,
            Found::Way(way) if !way.is_empty() || matches!(what, Counterfactual::Never(..)) => {
                show(page, &what, event, way)
            }
            found => _ = stage.try_set(RunSearch::None(found_words(&found))),
        }
        true
    });
}

/// Starts the branch at the question, with a note about its difference.
fn show(page: Page, what: &Counterfactual, event: u64, way: Vec<Step>) {
    page.seek_event(event);
    let name = match what {
        Counterfactual::Holds(predicate) => texts::branch(predicate, false),
        Counterfactual::Never(predicate, _) => texts::branch(predicate, true),
    };
    let text = page.world(|world| match way.as_slice() {
        [] => texts::UNSCRIPTED.into(),
        way => {
            let found = found_words(&Found::Way(way.to_vec()));
            Text::sentences([found].into_iter().chain(steps(way, world)))
        }
    });
    // The branch starts with a note, even if its first step is to wait.
    if !page.act(Action::Note(name.to_string())) {
        return;
    }
    page.rename(None, &name);
    page.announcement.set(Text::sentences([text!("{name}.", name = name.clone()), text.clone()]));
    page.inform(name, text);
    scheduler::soon(|| browser::find(".notice button").iter().for_each(browser::focus_on));
    let version = page.read(|playback| playback.version());
    let goes_on = matches!(what, Counterfactual::Never(..));
    scheduler::later(STEP, move || step(page, way, 0, version, goes_on));
}

/// Executes the steps one after another until the reader does something else.
fn step(page: Page, way: Vec<Step>, n: usize, version: u64, goes_on: bool) {
    if page.read(|playback| playback.version() != version) {
        return;
    }
    match way.get(n) {
        Some(step) => {
            if !page.take(step) {
                return;
            }
        }
        // The remaining events of this time still happen. To show that a condition never becomes true, the run
        // continues.
        None if goes_on => return page.play(),
        None => return page.seek(page.now()),
    }
    let version = page.read(|playback| playback.version());
    scheduler::later(STEP, move || step(page, way, n + 1, version, goes_on));
}
