//! The controls and the results of both searches: for a violation, and through random runs.

use leptos::prelude::*;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::script::{self, RANDOM_RUNS, StartFrom};
use super::{BUDGET, Finding, Stage, Target, budget_error, text as texts};
use crate::components::built_in_only::{ToolRefusal, has_programs};
use crate::dom::events::{on_enter, on_number};
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::{Expander, NotLoaded, Prose};
use crate::host;
use crate::state::page::tasks::Task;
use crate::state::page::{Model, Page, use_page};
use crate::state::playback::Playback;
use crate::state::workspace::EVENT_LIST;
use crate::text::language::t;

/// The time limits to choose from, in seconds.
const TIME_LIMITS: [u64; 3] = [10, DEFAULT_TIME_LIMIT, 600];
const DEFAULT_TIME_LIMIT: u64 = 60;

/// The search for a violation, or what takes its place for other servers. `beside` builds a button for the same row.
/// `show_tests` tests the user's program, unless that runs outside the page.
#[component]
pub fn ViolationSearch(beside: fn() -> AnyView, show_tests: Option<fn(Page)>) -> impl IntoView {
    let page = use_page();
    script::reset_when_run_changes(page);
    let has_programs = has_programs(page);

    view! {
        <section class="violation-search" aria-label=t(texts::FIND)>
            <When holds=move || !has_programs.get() fallback=move || view! { <ProgramTests show_tests /> }>
                <SearchForm beside=beside() />
            </When>
        </section>
    }
}

/// The way to the tests of the user's program, which search with random faults. A recording has none.
#[component]
fn ProgramTests(show_tests: Option<fn(Page)>) -> impl IntoView {
    let page = use_page();
    let is_live = Memo::new(move |_| page.watch(Playback::has_live_program));

    let content = move || {
        if !is_live.get() {
            view! { <ToolRefusal /> }.into_any()
        } else if let Some(show_tests) = show_tests {
            view! {
                <div class="row">
                    <button class="primary" on:click=move |_| show_tests(page)>
                        {t(texts::BEGIN)}
                    </button>
                </div>
                <p>{t(texts::BY_TESTS)}</p>
            }
            .into_any()
        } else {
            view! {
                <p class="tool-refusal">
                    <Prose words=texts::BY_RAFTLAB />
                </p>
            }
            .into_any()
        }
    };

    view! { <Anew view=content /> }
}

/// The button that starts a search, with its result and its folded options. `beside` follows the button.
#[component]
fn SearchForm(beside: AnyView) -> impl IntoView {
    let page = use_page();

    let starts_anywhere = RwSignal::new(true);
    let budget = RwSignal::new(String::from(BUDGET));
    let seconds = RwSignal::new(DEFAULT_TIME_LIMIT);
    let shows_options = RwSignal::new(false);
    let error = Memo::new(move |_| budget.with(|text| budget_error(text)));

    let warning = |why: String| {
        view! {
            <p class="warm" role="alert">
                {t(text!("{why}.", why))}
            </p>
        }
    };
    let time_choices = TIME_LIMITS.map(|limit| {
        view! { <Choice value=limit.to_string() name=texts::seconds(limit) is_chosen=limit == DEFAULT_TIME_LIMIT /> }
    });

    // The card does not submit a form, because a sandboxed frame refuses that.
    let start = move || {
        let budget = budget.get_untracked();
        if budget_error(&budget).is_some() {
            return shows_options.set(true);
        }

        let from = if starts_anywhere.get_untracked() { StartFrom::AnyCluster } else { StartFrom::PresentMoment };
        if let Ok(run) = BuiltIn::of(page.read(|playback| playback.run().scenario_until_now())) {
            script::find_violation(page, &run, from, budget, seconds.get_untracked() * 1_000);
        }
    };

    view! {
        <div class="row">
            <SearchButton target=Target::Violation words=texts::BEGIN start />
            {beside}
            <Expander name=texts::OPTIONS open=shows_options class="small quiet" />
        </div>
        <div class="hunt-form" hidden=move || !shows_options.get()>
            <p>{t(texts::ABOUT)}</p>
            <Labelled name=texts::FROM>
                <select on:change=move |event| starts_anywhere.set(event_target_value(&event) == "anywhere")>
                    <Choice value="anywhere" name=texts::ANYWHERE is_chosen=true />
                    <Choice value="here" name=texts::HERE is_chosen=false />
                </select>
            </Labelled>
            <Labelled name=texts::FAULTS>
                <textarea
                    rows="2"
                    id="hunt-faults"
                    spellcheck="false"
                    aria-invalid=move || error.with(Option::is_some).to_string()
                    prop:value=move || budget.get()
                    on:input=move |event| budget.set(event_target_value(&event))
                    on:keydown=on_enter(start)
                />
            </Labelled>
            <Anew view=move || error.get().map(warning) />
            <Labelled name=texts::TIME_LIMIT>
                <select on:change=on_number(move |limit| seconds.set(limit))>{time_choices.collect_view()}</select>
            </Labelled>
        </div>
        <SearchOutcome target=Target::Violation />
    }
}

/// The button for random runs, with its result.
#[component]
pub fn RandomRuns() -> impl IntoView {
    let page = use_page();
    let search = script::current_search(page);
    let start = move || script::check_random_runs(page);

    view! {
        <section class="hunt" aria-label=t(texts::RANDOM_RUNS)>
            <h3>{t(texts::RANDOM_RUNS)}</h3>
            <When holds=move || search.with(|search| search.target != Target::RandomRuns)>
                <p>{t(texts::RANDOM_RUNS_ABOUT)}</p>
            </When>
            <SearchOutcome target=Target::RandomRuns />
            <SearchButton target=Target::RandomRuns words=texts::check_random_runs(RANDOM_RUNS) start />
        </section>
    }
}

/// The button that starts the search for a target, or the button that ends it.
#[component]
fn SearchButton(
    target: Target,
    #[prop(into)] words: Text,
    start: impl Fn() + Copy + Send + Sync + 'static,
) -> impl IntoView {
    let page = use_page();
    let search = script::current_search(page);
    let is_running = move || search.with(|search| search.target == target && search.is_running());

    let start_button = move || {
        view! {
            <button class="primary" on:click=move |_| start()>
                {t(&words)}
            </button>
        }
    };

    view! {
        <When holds=is_running fallback=start_button>
            <button type="button" on:click=move |_| script::cancel(page)>
                {t(texts::CANCEL)}
            </button>
        </When>
    }
}

/// The state and the result of the page's one search, while it has this target.
#[component]
fn SearchOutcome(target: Target) -> impl IntoView {
    let page = use_page();
    let search = script::current_search(page);
    let status = move || search.with(|search| if search.target == target { search.status() } else { Text::default() });

    let found = Memo::new(move |_| {
        search.with(|search| match &search.stage {
            Stage::Found(found) if search.target == target => Some(found.clone()),
            _ => None,
        })
    });
    let open_button = move |found| {
        view! {
            <button class="primary" id="hunt-open" on:click=move |_| open_finding(page, &found)>
                {t(texts::OPEN)}
            </button>
        }
    };

    let again = move || script::retry(page, target);
    let load_error = move || {
        search.with(|search| match &search.stage {
            Stage::NotLoaded(file) if search.target == target => Some(view! { <NotLoaded file again /> }),
            _ => None,
        })
    };

    view! {
        <div class="why-row hunt-outcome">
            <p role="status" class="hunt-says">
                {move || t(status())}
            </p>
            <Anew view=move || found.get().map(open_button) />
            <Anew view=load_error />
        </div>
    }
}

fn open_finding(page: Page, found: &Finding) {
    let view = View { at: Some(found.diverges_at), ..View::default() };
    page.dispatch(Task::OpenText(script::labelled_text(page, found), view));
    page.arrange(|workspace| workspace.tab = EVENT_LIST);

    // Playing would cancel a long seek to the beginning of the finding.
    if !host::reduced_motion() && !page.with(Model::is_seeking) {
        page.play();
    }
    host::focus_soon("play");
}
