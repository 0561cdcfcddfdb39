//! The same scenario with many seeds: a table and a histogram whose values open the runs. The runs continue in slices
//! after each frame, even while another panel is open.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::metrics::seeds::{self, Plan, Sample, Samples};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::seeds::{BARS, Comparison, Metric, bars};
use super::text as texts;
use crate::components::built_in_only::{ToolRefusal, has_programs};
use crate::components::link_notice::LinkNotice;
use crate::dom::charts::{GridTable, Histogram};
use crate::dom::copy_and_save::save_file;
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::{Repeat, When};
use crate::host::scheduler::{self, Job};
use crate::signal::WithSome as _;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::sharing::link_base;
use crate::text::language::{t, verbatim};

/// The numbers of runs to choose from.
const COUNTS: [u64; 3] = [100, 300, 1_000];

/// The number of events that run before a slice checks whether its time is up.
const EVENTS_PER_CLOCK_CHECK: usize = 100;

/// The runs. They stay while the reader opens one of them.
#[derive(Default)]
struct SeedsState(RwSignal<Option<Comparison>>);

/// The running comparison: a new one ends the old one.
static RUNS: Job = Job::idle();

fn comparison(page: Page) -> RwSignal<Option<Comparison>> {
    page.state::<SeedsState>().0
}

/// Returns a row of the table.
fn metric(page: Page, row: usize) -> Option<Metric> {
    comparison(page).with(|comparison| comparison.as_ref()?.metrics.get(row).cloned())
}

fn metric_count(page: Page) -> usize {
    comparison(page).with_some(|comparison| comparison.metrics.len())
}

/// Starts this many runs, which end at the visible moment.
fn start_runs(page: Page, count: u64) {
    let until = page.now();
    let Ok(scenario) = BuiltIn::of(page.scenario_for_seeds()) else { return };
    let plan = Plan::new(scenario, Time::ZERO, Some(until));

    comparison(page).set(Some(Comparison::new(plan.clone(), until, count)));
    let mut runs = Samples::new(plan, 0..count);
    RUNS.start(move || advance(page, &mut runs));
}

fn stop_runs(page: Page) {
    RUNS.end();
    comparison(page).update(|comparison| {
        if let Some(comparison) = comparison {
            comparison.is_running = false;
        }
    });
}

/// Executes a slice of the runs after every frame. Returns true at their end.
fn advance(page: Page, runs: &mut Samples) -> bool {
    let is_over = scheduler::work(|| runs.go(EVENTS_PER_CLOCK_CHECK), |is_over| !is_over);
    comparison(page).update(|comparison| {
        if let Some(comparison) = comparison {
            comparison.add(runs);
            comparison.is_running = !is_over;
        }
    });
    is_over
}

/// Opens a run at its end, where its metrics are those of the table.
fn open_run(page: Page, seed: u64) {
    let run = comparison(page).with_untracked(|comparison| {
        let comparison = comparison.as_ref()?;
        Some((comparison.plan.scenario().clone(), Time(comparison.run(seed)?.to)))
    });
    if let Some((scenario, end)) = run {
        page.enter_with_seed(scenario, seed, Some(end));
    }
}

/// The part of the panel for many seeds.
#[component]
pub fn SeedsSection() -> impl IntoView {
    let has_programs = has_programs(use_page());
    view! {
        <section class="seeds" aria-label=t(texts::SEEDS)>
            <h3>{t(texts::SEEDS)}</h3>
            <When holds=move || !has_programs.get() fallback=|| view! { <ToolRefusal /> }>
                <SeedRuns />
            </When>
        </section>
    }
}

#[component]
fn SeedRuns() -> impl IntoView {
    let comparison = comparison(use_page());
    view! {
        <p>{t(texts::ABOUT)}</p>
        <SeedControls />
        <SeedProgress />
        <When holds=move || comparison.with_some(|runs| !runs.samples.is_empty())>
            <SeedResults />
        </When>
        <When holds=move || comparison.with_some(|runs| !runs.samples.is_empty() && !runs.is_running)>
            <SeedRemarks />
        </When>
    }
}

/// The choice of the number of runs, and the button that starts and stops them.
#[component]
fn SeedControls() -> impl IntoView {
    let page = use_page();
    let count = RwSignal::new(COUNTS[0]);
    let is_running = Memo::new(move |_| comparison(page).with_some(|comparison| comparison.is_running));
    let is_early = Memo::new(move |_| page.watch(Playback::now) == Time::ZERO);

    let choice = |n: u64| view! { <Choice value=n.to_string() name=n.to_string() is_chosen=false /> };
    // One button for both, so that the keyboard focus stays.
    let press =
        move |_| if is_running.get_untracked() { stop_runs(page) } else { start_runs(page, count.get_untracked()) };

    view! {
        <div>
            <div class="row">
                <select aria-label=t(texts::COUNT) on:change=on_number(move |n| count.set(n))>
                    {COUNTS.map(choice).collect_view()}
                </select>
                <button class="primary" disabled=move || is_early.get() && !is_running.get() on:click=press>
                    {move || t(if is_running.get() { texts::STOP.into() } else { texts::run(count.get()) })}
                </button>
            </div>
            <p>{move || t(if is_early.get() { texts::TOO_EARLY } else { "" })}</p>
        </div>
    }
}

/// The progress of the runs. At the end, a screen reader announces it.
#[component]
fn SeedProgress() -> impl IntoView {
    let page = use_page();
    let comparison = comparison(page);
    let is_outdated = Memo::new(move |_| {
        page.version.track();
        page.last_variant().track();
        comparison.with_some(|runs| runs.is_outdated(&page.scenario_for_seeds()))
    });

    let progress = move || comparison.with_some(|runs| runs.is_running.then(|| texts::progress(runs)));
    let result = move || comparison.with_some(|runs| (!runs.is_running).then(|| texts::progress(runs)));

    view! {
        <div class="counted">
            <p>{move || t(progress().unwrap_or_default())}</p>
            <p role="status">{move || t(result().unwrap_or_default())}</p>
            <p>{move || t(if is_outdated.get() { texts::OUTDATED } else { "" })}</p>
        </div>
    }
}

/// The table and the histogram of the runs, and the button that saves them.
#[component]
fn SeedResults() -> impl IntoView {
    let page = use_page();
    let was_saved = RwSignal::new(false);

    let save = move |_| {
        let text = comparison(page).with_untracked(|runs| Some(csv(page, runs.as_ref()?)));
        save_file(&page.file_name("-seeds.csv"), &text.unwrap_or_default());
        was_saved.set(true);
    };
    let row = move |row: usize| {
        let metric = Memo::new(move |_| metric(page, row));
        // The first head is that of the names.
        let quantiles = 0..texts::HEADS.len() - 1;
        view! {
            <tr>
                <th scope="row">{move || metric.with_some(|metric| t(metric.title))}</th>
                {quantiles.map(|column| view! { <QuantileCell metric column /> }).collect_view()}
            </tr>
        }
    };

    view! {
        <div>
            <div class="wide">
                <GridTable name=texts::DISTRIBUTION heads=texts::HEADS rows=move || metric_count(page) children=row />
            </div>
            <SeedHistogram />
            <div class="row">
                <button class="small" on:click=save>
                    {t(texts::SAVE_CSV)}
                </button>
            </div>
            <When holds=move || was_saved.get()>
                <LinkNotice />
            </When>
        </div>
    }
}

/// Returns the runs as a CSV file, with a link to each.
fn csv(page: Page, runs: &Comparison) -> String {
    let scenario = Arc::new(Scenario::clone(runs.plan.scenario()).with_look_of(&page.scenario()));
    let link = link_base::get() + &Route::from(Place::Scenario(scenario)).to_string();
    let link_of_seed = |seed| format!("{link}{}", View { seed: Some(seed), ..View::default() });
    seeds::csv(&runs.samples, &runs.summary, link_of_seed)
}

/// A value of the table. It is a button that opens its run.
#[component]
fn QuantileCell(metric: Memo<Option<Metric>>, column: usize) -> impl IntoView {
    let page = use_page();
    let ranked = Memo::new(move |_| metric.with(|metric| Some(metric.as_ref()?.quantiles()?[column])));
    let name = move || Some(t(texts::cell(metric.read().as_ref()?, texts::HEADS[column + 1], ranked.get()?)));
    let value = move || Some(verbatim(texts::value(metric.read().as_ref()?, ranked.get()?.value)));

    let press = move |_| {
        if let Some(ranked) = ranked.get_untracked() {
            open_run(page, ranked.seed);
        }
    };

    view! {
        <td>
            <button hidden=move || ranked.get().is_none() aria-label=name title=name on:click=press>
                {value}
            </button>
        </td>
    }
}

/// The histogram of a chosen metric. Each bar is a button that opens its runs one after another.
#[component]
fn SeedHistogram() -> impl IntoView {
    let page = use_page();
    let chosen_row = RwSignal::new(0_usize);
    let shown = Memo::new(move |_| metric(page, chosen_row.get()));
    let bars = Memo::new(move |_| shown.with_some(|metric| bars(&metric.values)));
    let open_seed = Memo::new(move |_| page.watch(|playback| playback.scenario().seed));

    // The histogram asks for each bar by its index. A metric without values has no bars.
    let run_count = move |index: usize| bars.read().get(index).map_or(0, |bar| bar.seeds.len());
    let name = move |index: usize| Some(texts::bar(shown.read().as_ref()?, bars.read().get(index)?, open_seed.get()));
    let start = move |index: usize| Some(texts::value(shown.read().as_ref()?, bars.read().get(index)?.from));

    let open_next_run = move |index: usize| {
        if let Some(seed) = bars.with_untracked(|bars| bars.get(index)?.next(open_seed.get_untracked())) {
            open_run(page, seed);
        }
    };
    let choice = move |row: usize| {
        let title = move || Some(t(metric(page, row)?.title));
        view! { <option value=row>{title}</option> }
    };

    view! {
        <div>
            <Labelled name=texts::METRIC>
                <select on:change=on_number(move |row| { chosen_row.set(row as usize) })>
                    <Repeat count=move || metric_count(page) children=choice />
                </select>
            </Labelled>
            <Histogram
                bars=BARS
                label=move || shown.with_some(texts::histogram)
                runs=run_count
                name=move |index| name(index).unwrap_or_default()
                from=move |index| start(index).unwrap_or_default()
                open=open_next_run
            />
        </div>
    }
}

/// The violations, and the steps that some runs could not do.
#[component]
fn SeedRemarks() -> impl IntoView {
    let page = use_page();
    let (sentences, is_safe) = comparison(page).with_untracked(|comparison| {
        let Some(Comparison { summary, samples, .. }) = comparison else { return (Vec::new(), true) };
        let violations = summary.violations.iter().map(|found| (found.sentence(summary.runs), found.seed));
        let problems = summary.problems.iter().map(|found| (found.sentence(summary.runs), found.seed));
        let unchecked = Sample::unchecked(samples);
        let is_safe = summary.violations.is_empty() && unchecked.is_none();
        (violations.chain(unchecked).chain(problems).collect::<Vec<(Text, u64)>>(), is_safe)
    });

    let line = |(sentence, seed): (Text, u64)| {
        view! {
            <li>
                <p>{t(sentence)}</p>
                <button class="small" on:click=move |_| open_run(page, seed)>
                    {t(texts::open(seed))}
                </button>
            </li>
        }
    };

    view! {
        <div>
            {is_safe.then(|| view! { <p>{t(texts::SAFE)}</p> })}
            <ul>{sentences.into_iter().map(line).collect_view()}</ul>
        </div>
    }
}
