//! The search on the page. `search/search.js` runs the explorer in a worker, or in slices if workers are refused. The
//! page loads the script when a search starts, and receives its progress.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use js_sys::Function;
use leptos::prelude::{event_target_value, untrack};
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_scenario as scenario;

use super::text as words;
use super::{BUDGET, Finding, Search, Stage, Tally, Target, wrong_budget};
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{labelled, not_loaded, option, text_button};
use crate::dom::{browser, js, lazy_script};
use crate::state::app_state::Page;
use crate::state::side_panel::STORY;
use crate::state::tasks::Task;

/// The script that runs a search.
const SCRIPT: &str = "search/search.js";

/// The time limits to choose from, in seconds.
const TIMES: [u64; 3] = [10, 60, 600];

/// The function that receives the messages of a search.
type MessageHandler = Closure<dyn FnMut(JsValue)>;

thread_local! {
    /// The current search.
    static SEARCH: RwSignal<Search> = RwSignal::lasting(Search::default());
    /// The parameters of the current search, for another attempt.
    static ORDER: RefCell<JsValue> = const { RefCell::new(JsValue::UNDEFINED) };
    /// The function that ends the running search.
    static END: RefCell<Option<Function>> = const { RefCell::new(None) };
    /// The receiver of the messages of the running search.
    static NEWS: RefCell<Option<MessageHandler>> = const { RefCell::new(None) };
}

fn search() -> RwSignal<Search> {
    SEARCH.with(|search| *search)
}

/// Returns the card that starts a search.
pub fn card(page: Page) -> El {
    let budget = RwSignal::new(String::from(BUDGET));
    let seconds = RwSignal::new(TIMES[1]);
    let anywhere =
        RwSignal::new(page.cluster.with_untracked(|cluster| !cluster.bugs.is_empty() || !cluster.rules.is_empty()));
    let wrong = Memo::new(move || budget.with(|text| wrong_budget(text)));
    let here = untrack(|| !anywhere.get());
    let from = html("select")
        .on("change", move |event| anywhere.set(event_target_value(&event) == "anywhere"))
        .child(option("anywhere", words::ANYWHERE, !here))
        .child(option("here", words::HERE, here));
    let times = TIMES.map(|n| option(n, words::seconds(n), n == TIMES[1]));
    let time = html("select").on_number("change", move |n| seconds.set(n)).children(times);
    let faults = html("textarea")
        .attr("rows", "2")
        .attr("id", "hunt-faults")
        .attr("spellcheck", "false")
        .truth("aria-invalid", move || wrong.with(Option::is_some))
        .edits(budget);
    // The card does not submit a form, because a sandboxed frame refuses that.
    let begin_it = move || {
        let budget = budget.get_untracked();
        if wrong_budget(&budget).is_none() {
            find(page, anywhere.get_untracked(), budget, seconds.get_untracked() * 1_000);
        }
    };
    let faults = faults.on_enter(begin_it);
    let begin = move || text_button(words::BEGIN, begin_it).class("primary");
    let form = html("div")
        .class("hunt-form")
        .child(labelled(words::FROM, from))
        .child(labelled(words::FAULTS, faults))
        .slot(move || wrong.get().map(|why| html("p").class("warm").attr("role", "alert").text(format!("{why}."))))
        .child(labelled(words::FOR, time));
    html("section")
        .class("hunt")
        .attr("aria-label", words::FIND)
        .child(html("h2").text(words::FIND))
        .child(html("p").text(words::ABOUT))
        .child(begin_or_cancel(form, Target::Violation, begin))
        .child(outcome(page, Target::Violation))
}

/// Adds the button that starts the search for a target, or the button that ends it.
fn begin_or_cancel(parent: El, target: Target, begin: impl Fn() -> El + 'static) -> El {
    let goes = move || search().with(|search| search.target == target && search.goes());
    parent.when(move || !goes(), begin).when(goes, || text_button(words::CANCEL, cancel).attr("type", "button"))
}

/// The state and the result of the search for this target.
pub fn outcome(page: Page, target: Target) -> El {
    let says = move || search().with(|search| if search.target == target { search.says() } else { Text::default() });
    let found = Memo::new(move || {
        search().with(|search| match &search.stage {
            Stage::Found(found) if search.target == target => Some(found.clone()),
            _ => None,
        })
    });
    let missing = move || {
        search().with(|search| match &search.stage {
            Stage::NotLoaded(file) if search.target == target => {
                Some(not_loaded(file, move || begin(target, ORDER.with_borrow(JsValue::clone))))
            }
            _ => None,
        })
    };
    html("div")
        .class("why-row")
        .child(html("p").attr("role", "status").class("hunt-says").say(says))
        .slot(move || found.get().map(|found| open_button(page, found)))
        .slot(missing)
}

fn open_button(page: Page, found: Finding) -> El {
    let open = move || {
        let view = View { at: Some(found.begins), ..View::default() };
        page.dispatch(Task::OpenText(found.scenario.clone(), view));
        page.panel.set(STORY);
        browser::focus_soon("play");
    };
    text_button(words::OPEN, open).class("primary").attr("id", "hunt-open")
}

/// Searches for a violation with the rules of this run, in any small cluster, and shows the card with the progress.
pub fn with_rules(page: Page) {
    find(page, true, String::from(BUDGET), TIMES[1] * 1_000);
    browser::reveal("#hunt-faults");
}

fn find(page: Page, anywhere: bool, budget: String, milliseconds: u64) {
    let fell = page.world(|world| !world.checker().violations().is_empty());
    if fell && !anywhere {
        return search().set(Search { stage: Stage::Failed(words::ALREADY_VIOLATED.into()), ..Search::default() });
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
    begin(Target::Violation, js::object(&order));
}

/// Starts this many random runs with all rules on. Most of these schedules are new.
pub fn histories(count: u64) {
    // If the browser refuses random numbers, each search uses the same seed.
    let seed = getrandom::u32().unwrap_or_default();
    let order = [("histories", (count as f64).into()), ("seed", seed.into()), ("milliseconds", 600_000.into())];
    begin(Target::Histories, js::object(&order));
}

/// Ends the running search.
pub fn cancel() {
    end();
    search().update(|search| {
        if search.goes() {
            search.stage = Stage::Cancelled;
        }
    });
}

fn end() {
    if let Some(end) = END.take() {
        let _ = end.call0(&JsValue::NULL);
    }
}

/// Starts a search. `order` has the parameters for the script.
fn begin(target: Target, order: JsValue) {
    end();
    search().set(Search { target, stage: Stage::Begins, tally: Tally::default() });
    ORDER.set(order.clone());
    lazy_script::with(SCRIPT, "raftSearch", move |script| match script {
        Some(script) => start(&script, &order),
        None => search().update(|search| search.stage = Stage::NotLoaded(SCRIPT.into())),
    });
}

fn start(script: &Function, order: &JsValue) {
    // The search may have been cancelled.
    if !search().with_untracked(Search::goes) {
        return;
    }
    let news = Closure::new(move |news: JsValue| hear(&news));
    let end = script.call2(&JsValue::NULL, order, news.as_ref());
    NEWS.set(Some(news));
    END.set(end.ok().and_then(|end| end.dyn_into().ok()));
}

fn hear(news: &JsValue) {
    let number = |name: &str| js::number(news, name) as u64;
    let text = |name: &str| js::get(news, name).as_string();
    let tally = Tally {
        runs: number("runs"),
        events: number("events"),
        worlds: number("worlds"),
        milliseconds: number("milliseconds"),
    };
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
    search().update(|search| {
        if !search.goes() {
            return;
        }
        if !matches!(stage, Stage::Failed(_)) {
            search.tally = tally;
        }
        search.stage = stage;
    });
    if search().with_untracked(|search| matches!(search.stage, Stage::Found(_))) {
        browser::focus_soon("hunt-open");
    }
}

/// The number of random runs that a visitor can start.
const HISTORIES: u64 = 10_000;

/// Returns the button for random runs, with its result.
pub fn again(page: Page) -> El {
    let begin = move || text_button(words::look_at(HISTORIES), move || histories(HISTORIES)).class("primary");
    let first = move || search().with(|search: &Search| search.target != Target::Histories);
    let section = html("section")
        .class("hunt")
        .attr("aria-label", words::LOOK_AGAIN)
        .child(html("h3").text(words::LOOK_AGAIN))
        .when(first, || html("p").text(words::HISTORIES_ARE))
        .child(outcome(page, Target::Histories));
    begin_or_cancel(section, Target::Histories, begin)
}
