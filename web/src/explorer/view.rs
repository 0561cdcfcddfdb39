//! The search on the page. `search/search.js` runs the explorer in a worker, or in slices if workers are refused. The
//! page loads the script when a search starts, and receives its progress.

use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use js_sys::Function;
use leptos::prelude::*;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario as scenario;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text;

use super::text as texts;
use super::{BUDGET, Finding, Search, Stage, Tally, Target, wrong_budget};
use crate::dom::events::{on_enter, on_number};
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::{Anew, When};
use crate::dom::signal::react;
use crate::dom::widgets::{Expander, NotLoaded};
use crate::dom::{browser, js, lazy_script};
use crate::state::app_state::{Model, Page, use_page};
use crate::state::side_panel::EVENT_LIST;
use crate::state::tasks::Task;
use crate::text::language::t;

/// The script that runs a search.
const SCRIPT: &str = "search/search.js";

/// The time limits to choose from, in seconds.
const TIMES: [u64; 3] = [10, 60, 600];

/// The number of random runs that a visitor can start.
const HISTORIES: u64 = 10_000;

/// The function that receives the messages of a search.
type MessageHandler = Closure<dyn FnMut(JsValue)>;

/// The current search, and the connection to its script.
#[derive(Default)]
struct SearchState {
    search: RwSignal<Search>,
    /// Its parameters, for another attempt.
    order: RefCell<JsValue>,
    /// The labels of the run from which it began.
    labels: RefCell<Labels>,
    /// The switched-off and the edited rules that its result is about.
    rules: RefCell<(Vec<Bug>, Vec<EditedRule>)>,
    /// The function that ends it while it runs.
    end: RefCell<Option<Function>>,
    /// The receiver of its messages.
    news: RefCell<Option<MessageHandler>>,
}

fn state(page: Page) -> &'static SearchState {
    page.state()
}

/// The button that starts a search, with its result and its folded options. `beside` follows the button.
#[component]
pub fn ViolationSearch(beside: AnyView) -> impl IntoView {
    let page = use_page();
    forget_search_of_other_rules(page);
    let anywhere = RwSignal::new(true);
    let budget = RwSignal::new(String::from(BUDGET));
    let seconds = RwSignal::new(TIMES[1]);
    let shows_options = RwSignal::new(false);
    let wrong = Memo::new(move |_| budget.with(|text| wrong_budget(text)));
    let warning = |why: String| {
        view! {
            <p class="warm" role="alert">
                {t(text!("{why}.", why))}
            </p>
        }
    };
    let time = |n: u64| view! { <Choice value=n.to_string() name=texts::seconds(n) is_chosen=n == TIMES[1] /> };
    // The card does not submit a form, because a sandboxed frame refuses that.
    let begin = move || {
        let budget = budget.get_untracked();
        if wrong_budget(&budget).is_none() {
            find(page, anywhere.get_untracked(), budget, seconds.get_untracked() * 1_000);
        } else {
            shows_options.set(true);
        }
    };
    view! {
        <section class="violation-search" aria-label=t(texts::FIND)>
            <div class="row">
                <SearchButton target=Target::Violation words=texts::BEGIN begin />
                {beside}
                <Expander name=texts::OPTIONS open=shows_options class="small quiet" />
            </div>
            <div class="hunt-form" hidden=move || !shows_options.get()>
                <p>{t(texts::ABOUT)}</p>
                <Labelled name=texts::FROM>
                    <select on:change=move |event| anywhere.set(event_target_value(&event) == "anywhere")>
                        <Choice value="anywhere" name=texts::ANYWHERE is_chosen=true />
                        <Choice value="here" name=texts::HERE is_chosen=false />
                    </select>
                </Labelled>
                <Labelled name=texts::FAULTS>
                    <textarea
                        rows="2"
                        id="hunt-faults"
                        spellcheck="false"
                        aria-invalid=move || wrong.with(Option::is_some).to_string()
                        prop:value=move || budget.get()
                        on:input=move |event| budget.set(event_target_value(&event))
                        on:keydown=on_enter(begin)
                    />
                </Labelled>
                <Anew view=move || wrong.get().map(warning) />
                <Labelled name=texts::FOR>
                    <select on:change=on_number(move |n| seconds.set(n))>{TIMES.map(time).collect_view()}</select>
                </Labelled>
            </div>
            <SearchOutcome target=Target::Violation />
        </section>
    }
}

/// Ends the search and removes its result when the rules change, because it says nothing about the new ones.
fn forget_search_of_other_rules(page: Page) {
    let SearchState { search, rules, .. } = state(page);
    react(move || {
        let now = page.cluster.with(|cluster| (cluster.bugs.clone(), cluster.rules.clone()));
        if rules.replace(now.clone()) != now && search.with_untracked(|search| search.target == Target::Violation) {
            end(page);
            search.set(Search::default());
        }
    });
}

/// The button for random runs, with its result.
#[component]
pub fn RandomRuns() -> impl IntoView {
    let page = use_page();
    let search = state(page).search;
    view! {
        <section class="hunt" aria-label=t(texts::LOOK_AGAIN)>
            <h3>{t(texts::LOOK_AGAIN)}</h3>
            <When holds=move || search.with(|search| search.target != Target::Histories)>
                <p>{t(texts::HISTORIES_ARE)}</p>
            </When>
            <SearchOutcome target=Target::Histories />
            <SearchButton target=Target::Histories words=texts::look_at(HISTORIES) begin=move || histories(page) />
        </section>
    }
}

/// The button that starts the search for a target, or the button that ends it.
#[component]
fn SearchButton(
    target: Target,
    #[prop(into)] words: Text,
    begin: impl Fn() + Copy + Send + Sync + 'static,
) -> impl IntoView {
    let page = use_page();
    let search = state(page).search;
    let goes = move || search.with(|search| search.target == target && search.goes());
    let begin = move || {
        view! {
            <button class="primary" on:click=move |_| begin()>
                {t(&words)}
            </button>
        }
    };
    view! {
        <When holds=goes fallback=begin>
            <button type="button" on:click=move |_| cancel(page)>
                {t(texts::CANCEL)}
            </button>
        </When>
    }
}

/// The state and the result of the search for a target.
#[component]
fn SearchOutcome(target: Target) -> impl IntoView {
    let page = use_page();
    let search = state(page).search;
    let says = move || search.with(|search| if search.target == target { search.says() } else { Text::default() });
    let found = Memo::new(move |_| {
        search.with(|search| match &search.stage {
            Stage::Found(found) if search.target == target => Some(found.clone()),
            _ => None,
        })
    });
    let open = move |found| {
        view! {
            <button class="primary" id="hunt-open" on:click=move |_| open(page, &found)>
                {t(texts::OPEN)}
            </button>
        }
    };
    let again = move || begin(page, target, state(page).order.take());
    let missing = move || {
        search.with(|search| match &search.stage {
            Stage::NotLoaded(file) if search.target == target => Some(view! { <NotLoaded file again /> }),
            _ => None,
        })
    };
    view! {
        <div class="why-row hunt-outcome">
            <p role="status" class="hunt-says">
                {move || t(says())}
            </p>
            <Anew view=move || found.get().map(open) />
            <Anew view=missing />
        </div>
    }
}

fn open(page: Page, found: &Finding) {
    let view = View { at: Some(found.begins), ..View::default() };
    let labels = state(page).labels.borrow().clone();
    let named = scenario::parse(&found.scenario).ok().filter(|_| !labels.is_empty());
    let text = named.map_or_else(|| found.scenario.clone(), |parsed| labels.format(&parsed.scenario));
    page.dispatch(Task::OpenText(text, view));
    page.arrange(|workspace| workspace.tab = EVENT_LIST);
    // Playing would cancel a long seek to the beginning of the finding.
    if !browser::reduced_motion() && !page.with(Model::is_seeking) {
        page.play();
    }
    browser::focus_soon("play");
}

fn find(page: Page, anywhere: bool, budget: String, milliseconds: u64) {
    let fell = page.world(|world| !world.checker().violations().is_empty());
    if fell && !anywhere {
        return state(page)
            .search
            .set(Search { stage: Stage::Failed(texts::ALREADY_VIOLATED.into()), ..Search::default() });
    }
    let scenario = page.read(|playback| playback.run().scenario_until_now());
    let at = (!anywhere).then_some(page.now().0 as f64);
    let order = [
        ("text", scenario::format(&scenario).into()),
        ("at", at.into()),
        ("budget", budget.into()),
        ("seed", 0.into()),
        ("milliseconds", (milliseconds as f64).into()),
    ];
    state(page).labels.replace(if anywhere { Labels::default() } else { page.labels_without_look() });
    begin(page, Target::Violation, js::object(&order));
}

/// Starts the random runs with all rules on. Most of these schedules are new.
fn histories(page: Page) {
    // If the browser refuses random numbers, each search uses the same seed.
    let seed = getrandom::u32().unwrap_or_default();
    let order = [("histories", (HISTORIES as f64).into()), ("seed", seed.into()), ("milliseconds", 600_000.into())];
    state(page).labels.take();
    begin(page, Target::Histories, js::object(&order));
}

/// Ends the running search.
fn cancel(page: Page) {
    end(page);
    state(page).search.update(|search| {
        if search.goes() {
            search.stage = Stage::Cancelled;
        }
    });
}

fn end(page: Page) {
    if let Some(end) = state(page).end.take() {
        let _ = end.call0(&JsValue::NULL);
    }
}

/// Starts a search. `order` has the parameters for the script.
fn begin(page: Page, target: Target, order: JsValue) {
    end(page);
    state(page).search.set(Search { target, stage: Stage::Begins, tally: Tally::default() });
    state(page).order.replace(order.clone());
    lazy_script::with(SCRIPT, "raftSearch", move |script| match script {
        Some(script) => start(page, &script, &order),
        None => state(page).search.update(|search| search.stage = Stage::NotLoaded(SCRIPT.into())),
    });
}

fn start(page: Page, script: &Function, order: &JsValue) {
    // The search may have been cancelled.
    if !state(page).search.with_untracked(Search::goes) {
        return;
    }
    let news = Closure::new(move |news: JsValue| hear(page, &news));
    let end = script.call2(&JsValue::NULL, order, news.as_ref());
    state(page).news.replace(Some(news));
    state(page).end.replace(end.ok().and_then(|end| end.dyn_into().ok()));
}

fn hear(page: Page, news: &JsValue) {
    let number = |name: &str| js::number(news, name) as u64;
    let text = |name: &str| js::get(news, name).as_string();
    let tally = Tally { runs: number("runs"), events: number("events"), milliseconds: number("milliseconds") };
    let stage = match text("type").as_deref() {
        Some("looks") => Stage::Looks,
        Some("shortens") => Stage::Shortens,
        Some("done") => match text("scenario") {
            Some(scenario) => Stage::Found(Finding {
                scenario,
                promise: text("promise").unwrap_or_default(),
                begins: Time(number("begins")),
                steps: [number("foundSteps"), number("steps")],
                servers: number("servers"),
            }),
            None => Stage::None,
        },
        Some("missing") => Stage::NotLoaded(text("file").unwrap_or_default()),
        _ => Stage::Failed(text("what").unwrap_or_default()),
    };
    state(page).search.update(|search| {
        if !search.goes() {
            return;
        }
        if !matches!(stage, Stage::Failed(_)) {
            search.tally = tally;
        }
        search.stage = stage;
    });
    if state(page).search.with_untracked(|search| matches!(search.stage, Stage::Found(_))) {
        browser::focus_soon("hunt-open");
    }
}
