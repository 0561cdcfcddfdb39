//! Runs the page's one search. `search/search.js` runs the explorer in a worker, or in slices if workers are refused.
//!
//! The page loads that script when a search starts. The script takes the parameters and a handler for its messages, and
//! returns a function that stops it.

use std::cell::RefCell;
use std::sync::Arc;

use js_sys::Function;
use leptos::prelude::*;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_core::Time;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_scenario as scenario;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::rule::EditedRule;

use super::{Finding, Search, Stage, Tally, Target, text as texts};
use crate::dom::{js, lazy_script};
use crate::host;
use crate::signal::react;
use crate::state::page::Page;

const SCRIPT: &str = "search/search.js";

/// The number of random runs that a visitor can start.
pub const RANDOM_RUNS: u64 = 10_000;
const MAX_RANDOM_RUNS_MILLIS: i32 = 600_000;

type MessageHandler = Closure<dyn FnMut(JsValue)>;

/// The current search, and the connection to its script.
#[derive(Default)]
struct SearchState {
    search: RwSignal<Search>,
    /// Kept for another attempt.
    parameters: RefCell<JsValue>,
    /// The run that the search continues, whose labels its result gets.
    labelled: RefCell<Option<Arc<Scenario>>>,
    /// The switched-off and the edited rules that the result is about.
    rules: RefCell<(Vec<Bug>, Vec<EditedRule>)>,
    /// The scenario of the open run when a search began from its present moment.
    continued: RefCell<Option<Arc<Scenario>>>,
    stop: RefCell<Option<Function>>,
    /// Kept because JavaScript cannot call a dropped closure.
    handler: RefCell<Option<MessageHandler>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StartFrom {
    AnyCluster,
    PresentMoment,
}

fn state(page: Page) -> &'static SearchState {
    page.state()
}

pub fn current_search(page: Page) -> RwSignal<Search> {
    state(page).search
}

/// Starts a search with the rules of the open run, which ends at its present moment. `budget` lists the faults per run.
pub fn find_violation(page: Page, run: &BuiltIn<Scenario>, from: StartFrom, budget: String, milliseconds: u64) {
    let continues_run = from == StartFrom::PresentMoment;
    state(page).continued.replace(continues_run.then(|| page.scenario()));

    let has_violation = page.world(|world| !world.checker().violations().is_empty());
    if continues_run && has_violation {
        let stage = Stage::Failed(texts::ALREADY_VIOLATED.into());
        return current_search(page).set(Search { stage, ..Search::default() });
    }

    let start_time = continues_run.then_some(page.now().0 as f64);
    let parameters = [
        ("text", scenario::format(&run.as_played()).into()),
        ("at", start_time.into()),
        ("budget", budget.into()),
        ("seed", 0.into()),
        ("milliseconds", (milliseconds as f64).into()),
    ];

    state(page).labelled.replace(continues_run.then(|| page.scenario()));
    start(page, Target::Violation, js::object(&parameters));
}

/// Starts the random runs with all rules on. Most of these schedules are new.
pub fn check_random_runs(page: Page) {
    // If the browser refuses random numbers, each search uses the same seed.
    let seed = getrandom::u32().unwrap_or_default();
    let parameters = [
        ("histories", (RANDOM_RUNS as f64).into()),
        ("seed", seed.into()),
        ("milliseconds", MAX_RANDOM_RUNS_MILLIS.into()),
    ];

    state(page).labelled.take();
    start(page, Target::RandomRuns, js::object(&parameters));
}

pub fn retry(page: Page, target: Target) {
    start(page, target, state(page).parameters.take());
}

pub fn cancel(page: Page) {
    stop_script(page);
    current_search(page).update(Search::cancel);
}

/// Ends the search for a violation and removes its result when it no longer belongs to the open run: after a change of
/// the rules, or of the scenario that it continues.
pub fn reset_when_run_changes(page: Page) {
    let SearchState { search, rules, continued, .. } = state(page);
    react(move || {
        let new_rules = page.cluster.with(|cluster| (cluster.bugs.clone(), cluster.rules.clone()));
        let has_other_rules = rules.replace(new_rules.clone()) != new_rules;

        page.version.track();
        let scenario = page.scenario();
        let has_other_scenario =
            continued.borrow().as_ref().is_some_and(|continued| !continued.eq_without_labels(&scenario));

        let is_outdated = |search: &Search| {
            search.target == Target::Violation
                && (has_other_rules || (has_other_scenario && !has_found(page, search, &scenario)))
        };
        if search.with_untracked(is_outdated) {
            stop_script(page);
            continued.take();
            search.set(Search::default());
        }
    });
}

/// Returns true if a scenario is the result of a search.
fn has_found(page: Page, search: &Search, scenario: &Scenario) -> bool {
    let Stage::Found(found) = &search.stage else { return false };
    scenario::parse(&labelled_text(page, found)).is_ok_and(|parsed| parsed.scenario.eq_without_labels(scenario))
}

/// Returns the found scenario with the labels of the run from which the search began. The texts of its new steps count
/// as supplied.
pub fn labelled_text(page: Page, found: &Finding) -> String {
    let Ok(parsed) = scenario::parse(&found.scenario) else { return found.scenario.clone() };
    let labelled = state(page).labelled.borrow().clone();
    let Some(run) = labelled else { return scenario::format(&parsed.scenario.supplied_from(0)) };

    scenario::format(&continuation(&run, parsed.scenario))
}

/// Gives the result of a search what the search did not get of its run: the labels and the hidden texts.
fn continuation(run: &Scenario, mut found: Scenario) -> Scenario {
    let earlier_steps = run.as_played().common_steps(&found);
    found.steps[..earlier_steps].clone_from_slice(&run.steps[..earlier_steps]);

    let continued = Scenario { labels: run.labels.without_look(), ..found.with_labels_of(run) };
    continued.with_supplied(&run.labels.supplied).supplied_from(earlier_steps)
}

fn start(page: Page, target: Target, parameters: JsValue) {
    stop_script(page);
    current_search(page).set(Search { target, stage: Stage::Starting, tally: Tally::default() });
    state(page).parameters.replace(parameters.clone());

    lazy_script::with(SCRIPT, "raftSearch", move |script| match script {
        Some(script) => call_script(page, &script, &parameters),
        None => current_search(page).update(|search| search.stage = Stage::NotLoaded(SCRIPT.into())),
    });
}

fn call_script(page: Page, script: &Function, parameters: &JsValue) {
    // The search may have been cancelled while the script was loading.
    if !current_search(page).with_untracked(Search::is_running) {
        return;
    }

    let handler = Closure::new(move |message: JsValue| receive(page, &message));
    let stop = script.call2(&JsValue::NULL, parameters, handler.as_ref());
    state(page).handler.replace(Some(handler));
    state(page).stop.replace(stop.ok().and_then(|stop| stop.dyn_into().ok()));
}

fn stop_script(page: Page) {
    if let Some(stop) = state(page).stop.take() {
        let _ = stop.call0(&JsValue::NULL);
    }
}

fn receive(page: Page, message: &JsValue) {
    let (stage, tally) = parse_message(message);
    current_search(page).update(|search| {
        if !search.is_running() {
            return;
        }
        if !matches!(stage, Stage::Failed(_)) {
            search.tally = tally;
        }
        search.stage = stage;
    });

    if current_search(page).with_untracked(|search| matches!(search.stage, Stage::Found(_))) {
        host::focus_soon("hunt-open");
    }
}

/// Reads a message of `www/search/search.js`, which defines these types and field names.
fn parse_message(message: &JsValue) -> (Stage, Tally) {
    let number = |name: &str| js::number(message, name) as u64;
    let text = |name: &str| js::get(message, name).as_string();

    let tally = Tally { runs: number("runs"), events: number("events"), milliseconds: number("milliseconds") };
    let stage = match text("type").as_deref() {
        Some("looks") => Stage::Searching,
        Some("shortens") => Stage::Shortening,
        Some("done") => match text("scenario") {
            Some(scenario) => Stage::Found(Finding {
                scenario,
                property: text("promise").unwrap_or_default(),
                diverges_at: Time(number("begins")),
                original_steps: number("foundSteps"),
                steps: number("steps"),
                servers: number("servers"),
            }),
            None => Stage::NotFound,
        },
        Some("missing") => Stage::NotLoaded(text("file").unwrap_or_default()),
        _ => Stage::Failed(text("what").unwrap_or_default()),
    };
    (stage, tally)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Scenario {
        scenario::parse(text).expect(text).scenario
    }

    #[test]
    fn a_result_has_the_hidden_texts_of_its_run_and_leaves_the_users_own_unlisted() {
        let story = read("raft 1\nseed 3\nat 1s note Supplied.\n").supplied_from(0);
        let run = read(&(scenario::format(&story).replace("seed 3", "seed 4") + "at 2s note Mine.\n"));
        let found = read(&(scenario::format(&run.as_played()) + "at 3s crash S1\nnote Found.\n"));

        let continued = continuation(&run, found);
        assert_eq!(continued.steps[..2], run.steps);

        let reseeded = read(&scenario::format(&continued).replace("seed 4", "seed 3"));
        let shown: Vec<_> = reseeded.actions().filter_map(scenario::Action::caption).collect();
        assert_eq!(shown, ["Supplied.", "Mine."]);
    }
}
