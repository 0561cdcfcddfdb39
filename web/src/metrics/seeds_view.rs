//! The same scenario with many seeds: a table and a histogram whose values open the runs. The runs continue in slices
//! after each frame, also while another panel is open.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::metrics::seeds::{Plan, Samples, csv_with_extras};
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario as scenario;
use raft_sim_scenario::text::Text;

use super::seeds::{BARS, Bar, Comparison, Metric, bars};
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::dom::charts::{GridTable, Histogram};
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::{Repeat, When};
use crate::dom::scheduler;
use crate::dom::scheduler::Job;
use crate::dom::signal::WithSome as _;
use crate::dom::take_away::save_file;
use crate::state::app_state::{Page, use_page};
use crate::state::link_base;
use crate::state::playback::Playback;
use crate::text::language::{t, verbatim};

/// The numbers of runs to choose from.
const COUNTS: [u64; 3] = [100, 300, 1_000];

/// The events between two looks at the clock.
const EVENTS: usize = 100;

/// The runs. They stay while the reader opens one of them.
#[derive(Default)]
struct KnownRuns(RwSignal<Option<Comparison>>);

/// The running comparison: a new one ends the old one.
static RUNS: Job = Job::idle();

fn known(page: Page) -> RwSignal<Option<Comparison>> {
    page.state::<KnownRuns>().0
}

/// Returns a row of the table.
fn metric(page: Page, row: usize) -> Option<Metric> {
    known(page).with(|known| known.as_ref()?.metrics.get(row).cloned())
}

fn metric_count(page: Page) -> usize {
    known(page).with_some(|known| known.metrics.len())
}

// ---- The runs ----------------------------------------------------------------------------------------

fn begin(page: Page, count: u64) {
    let until = page.now();
    let text = scenario::format(&page.scenario_for_seeds());
    // The lines of problems are those of the text that the editor shows, or for a variant those of its story.
    let Ok(parsed) = scenario::parse(&text) else { return };
    let plan = Plan::new(parsed, Time::ZERO, Some(until));
    known(page).set(Some(Comparison::new(plan.clone(), until, count)));
    let mut runs = Samples::new(plan, 0..count);
    RUNS.start(move || advance(page, &mut runs));
}

fn end(page: Page) {
    RUNS.end();
    known(page).update(|known| {
        if let Some(known) = known {
            known.is_running = false;
        }
    });
}

/// Executes a slice of the runs after every frame. Returns true at their end.
fn advance(page: Page, runs: &mut Samples) -> bool {
    let is_over = scheduler::work(|| runs.go(EVENTS), |is_over| !is_over);
    known(page).update(|known| {
        if let Some(known) = known {
            known.add(runs);
            known.is_running = !is_over;
        }
    });
    is_over
}

/// Opens a run at its end, where its metrics are those of the table.
fn open(page: Page, seed: u64) {
    let run = known(page).with_untracked(|known| {
        let known = known.as_ref()?;
        Some((known.plan.scenario().clone(), Time(known.run(seed)?.to)))
    });
    if let Some((scenario, end)) = run {
        page.load_with_seed(scenario, seed, Some(end));
    }
}

// ---- What is shown -----------------------------------------------------------------------------------

/// The part of the panel for many seeds.
#[component]
pub fn SeedsSection() -> impl IntoView {
    let known = known(use_page());
    view! {
        <section class="seeds" aria-label=t(texts::SEEDS)>
            <h3>{t(texts::SEEDS)}</h3>
            <p>{t(texts::ABOUT)}</p>
            <SeedControls />
            <SeedProgress />
            <When holds=move || known.with_some(|known| !known.samples.is_empty())>
                <SeedResults />
            </When>
            <When holds=move || known.with_some(|known| !known.samples.is_empty() && !known.is_running)>
                <SeedRemarks />
            </When>
        </section>
    }
}

/// The choice of the number of runs, and the button that starts and stops them.
#[component]
fn SeedControls() -> impl IntoView {
    let page = use_page();
    let count = RwSignal::new(COUNTS[0]);
    let goes = Memo::new(move |_| known(page).with_some(|known| known.is_running));
    let is_early = Memo::new(move |_| page.watch(Playback::now) == Time::ZERO);
    let choice = |n: u64| view! { <Choice value=n.to_string() name=n.to_string() is_chosen=false /> };
    // One button for both, so that the keyboard focus stays.
    let press = move |_| if goes.get_untracked() { end(page) } else { begin(page, count.get_untracked()) };
    view! {
        <div>
            <div class="row">
                <select aria-label=t(texts::COUNT) on:change=on_number(move |n| count.set(n))>
                    {COUNTS.map(choice).collect_view()}
                </select>
                <button class="primary" disabled=move || is_early.get() && !goes.get() on:click=press>
                    {move || t(if goes.get() { texts::STOP.into() } else { texts::run(count.get()) })}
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
    let known = known(page);
    let said = move |running: bool| {
        known.with_some(|known| if known.is_running == running { texts::progress(known) } else { Text::default() })
    };
    let outdated = Memo::new(move |_| {
        page.version.track();
        page.last_variant().track();
        known.with_some(|known| known.is_outdated(&page.scenario_for_seeds()))
    });
    view! {
        <div class="counted">
            <p>{move || t(said(true))}</p>
            <p role="status">{move || t(said(false))}</p>
            <p>{move || t(if outdated.get() { texts::OUTDATED } else { "" })}</p>
        </div>
    }
}

/// The table and the histogram of the runs, and the button that saves them.
#[component]
fn SeedResults() -> impl IntoView {
    let page = use_page();
    // The file has a link to each run.
    let was_saved = RwSignal::new(false);
    let save = move |_| {
        let text = known(page).with_untracked(|known| {
            let known = known.as_ref()?;
            let run = page.labelled().with_scenario(known.plan.scenario().clone());
            let link = link_base::get() + &Route::from(Place::Scenario(run)).to_string();
            let of_seed = |seed| format!("{link}{}", View { seed: Some(seed), ..View::default() });
            Some(csv_with_extras(&known.samples, &known.extras, &known.summary, of_seed))
        });
        save_file(&page.file_name("-seeds.csv"), &text.unwrap_or_default());
        was_saved.set(true);
    };
    let row = move |row: usize| {
        let metric = Memo::new(move |_| metric(page, row));
        view! {
            <tr>
                <th scope="row">{move || metric.with_some(|metric| t(metric.title))}</th>
                {(0..4).map(|column| view! { <QuantileCell metric column /> }).collect_view()}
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

/// A value of the table. It is a button that opens its run.
#[component]
fn QuantileCell(metric: Memo<Option<Metric>>, column: usize) -> impl IntoView {
    let page = use_page();
    let ranked = Memo::new(move |_| metric.with(|metric| Some(metric.as_ref()?.quantiles()?[column])));
    let name = move || Some(t(texts::cell(metric.read().as_ref()?, texts::HEADS[column + 1], ranked.get()?)));
    let value = move || Some(verbatim(texts::value(metric.read().as_ref()?, ranked.get()?.value)));
    let press = move |_| {
        if let Some(ranked) = ranked.get_untracked() {
            open(page, ranked.seed);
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
    let chosen = RwSignal::new(0_usize);
    let shown = Memo::new(move |_| metric(page, chosen.get()));
    let all = Memo::new(move |_| shown.with_some(|metric| bars(&metric.values)));
    let seed = Memo::new(move |_| page.watch(|playback| playback.scenario().seed));
    let runs = move |place| all.with(|bars| bars.get(place).map_or(0, |bar: &Bar| bar.seeds.len()));
    let bar = move |place: usize| all.with(|bars| bars.get(place).cloned());
    let name = move |place| {
        shown.with_some(|metric| bar(place).map(|bar| texts::bar(metric, &bar, seed.get()))).unwrap_or_default()
    };
    let from =
        move |place| shown.with_some(|metric| bar(place).map(|bar| texts::value(metric, bar.from))).unwrap_or_default();
    let press = move |place: usize| {
        if let Some(seed) = all.with_untracked(|bars| bars.get(place)?.next(seed.get_untracked())) {
            open(page, seed);
        }
    };
    let choice = move |row: usize| view! { <option value=row>{move || metric(page, row).map(|metric| t(metric.title))}</option> };
    view! {
        <div>
            <Labelled name=texts::METRIC>
                <select on:change=on_number(move |n| { chosen.set(n as usize) })>
                    <Repeat count=move || metric_count(page) children=choice />
                </select>
            </Labelled>
            <Histogram bars=BARS label=move || shown.with_some(texts::histogram) runs name from open=press />
        </div>
    }
}

/// The violations, and the steps that some runs could not do.
#[component]
fn SeedRemarks() -> impl IntoView {
    let page = use_page();
    let (sentences, is_safe) = known(page).with_untracked(|known| {
        let Some(Comparison { summary, .. }) = known else { return (Vec::new(), true) };
        let violations = summary.violations.iter().map(|found| (found.sentence(summary.runs), found.seed));
        let problems = summary.problems.iter().map(|found| (found.sentence(summary.runs), found.seed));
        (violations.chain(problems).collect::<Vec<(Text, u64)>>(), summary.violations.is_empty())
    });
    let line = |(sentence, seed): (Text, u64)| {
        view! {
            <li>
                <p>{t(sentence)}</p>
                <button class="small" on:click=move |_| open(page, seed)>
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
