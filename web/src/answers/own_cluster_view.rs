//! The card above the picture for a problem of real clusters: the run with the fix, and a form for the numbers of the
//! reader's own cluster. A *forecast* simulates faults with these numbers, in slices after each frame.

use leptos::prelude::*;
use raft_core::Time;
use raft_library::forecast::{Cluster, Forecast, Summary};
use raft_library::scenarios;
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario::text::Text;

use super::chunks::TOOLS;
use super::own_cluster_text as texts;
use crate::dom::fields::{Labelled, NumberField};
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::{CloseButton, Expander, OuterLink};
use crate::host::scheduler::{self, Job};
use crate::signal::SetIfNew as _;
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::state::place::activity::Layout;
use crate::state::run::own_cluster::OwnNumbers;
use crate::text::language::t;

/// The highest number in a field.
const MAX_VALUE: u64 = 60_000;

/// The running forecast. A change in the form replaces it.
static FORECAST: Job = Job::idle();

/// The results so far.
#[derive(Clone, PartialEq, Default)]
struct ForecastResults {
    percent: usize,
    summaries: Vec<Summary>,
}

/// The card about the reader's own cluster, if the scenario has a run with a fix. The form is closed at first, unless
/// it has room and knows numbers of the reader.
#[component]
pub fn OwnClusterCard() -> impl IntoView {
    let page = use_page();
    let card = move || {
        let scenario = page.library_scenario.get()?;
        if page.is_embed || scenarios::fix_name(scenario).is_none() {
            return None;
        }

        let has_numbers = page.state::<OwnNumbers>().0.get().is_some();
        let has_room = matches!(page.layout.get_untracked(), Layout::Answer | Layout::Viewer);
        let is_open = RwSignal::new(has_room && has_numbers);
        let is_closed = RwSignal::new(false);
        let compare = move |_| _ = page.dispatch(Task::CompareBranch(0));

        Some(view! {
            <section class="lesson" hidden=move || is_closed.get() aria-label=t(texts::TITLE)>
                <div class="lesson-head">
                    <h2>{t(texts::TITLE)}</h2>
                    <button class="small" on:click=compare>
                        {t(texts::FIX)}
                    </button>
                    <Expander name=texts::NUMBERS open=is_open class="small" />
                    <CloseButton name=texts::CLOSE close=move || is_closed.set(true) />
                </div>
                <When holds=move || is_open.get()>{TOOLS.view(|tools| (tools.own_cluster)())}</When>
            </section>
        })
    };

    view! { <Anew view=card /> }
}

/// The fields, and the results below them.
#[component]
pub(super) fn OwnClusterForm() -> impl IntoView {
    let OwnNumbers(remembered) = use_page().state();
    let cluster = RwSignal::new(remembered.get().unwrap_or_default());
    let results = RwSignal::new(ForecastResults::default());

    Effect::new(move |_| {
        let cluster = cluster.get();
        remembered.set(Some(cluster));
        // The results of other numbers would mislead.
        results.set(ForecastResults::default());
        start_forecast(Forecast::of(cluster), results);
    });
    on_cleanup(|| FORECAST.end());

    let field = |index: usize| {
        let set = move |value: u64| {
            // A number outside the valid range becomes the nearest valid one, and the field shows it.
            cluster.update(|cluster| *cluster = with_field(*cluster, index, value).valid());
        };
        let name = texts::FIELDS[index];
        view! {
            <Labelled name>
                <NumberField name most=MAX_VALUE value=move || field_value(cluster.get(), index) set />
            </Labelled>
        }
    };

    let item = move |summary: &Summary| {
        let cluster = cluster.get_untracked();
        let href = encode(&cluster.scenario(summary.fault, summary.seed), &View::default());
        view! { <li>{t(texts::result(cluster.numbers, summary))} " " <OuterLink href>{t(texts::OPEN)}</OuterLink></li> }
    };
    let result_list = move || view! { <ul>{results.get().summaries.iter().map(item).collect_view()}</ul> };
    let progress = move || match results.get().percent {
        100 => Text::default(),
        percent => texts::progress(percent),
    };

    view! {
        <div class="own-cluster">
            <div class="hunt-form">{(0..texts::FIELDS.len()).map(field).collect_view()}</div>
            <Anew view=result_list />
            <p role="status">{move || t(progress())}</p>
            <EtcdSettings cluster />
            <p class="why">{t(texts::ABOUT)}</p>
        </div>
    }
}

/// The settings of etcd for this cluster, and the button that tries them.
#[component]
fn EtcdSettings(cluster: RwSignal<Cluster>) -> impl IntoView {
    let settings = move || {
        let recommended = cluster.get().with_settings_for_etcd();
        let try_button = || {
            view! {
                <button class="small" on:click=move |_| cluster.set(recommended)>
                    {t(texts::TRY)}
                </button>
            }
        };
        let differs = cluster.get() != recommended;
        view! { <p>{t(texts::settings(recommended.numbers))} " " {differs.then(try_button)}</p> }
    };

    view! { <Anew view=settings /> }
}

/// Advances a forecast after every frame, and publishes its results so far.
fn start_forecast(mut forecast: Forecast, results: RwSignal<ForecastResults>) {
    /// The number of events between two checks of the time. They take less than a millisecond.
    const EVENTS: usize = 100;

    FORECAST.start(move || {
        let is_over = scheduler::work(|| forecast.go(EVENTS), |is_over| !is_over);
        results.set_if_new(ForecastResults { percent: forecast.percent(), summaries: forecast.summaries() });
        is_over
    });
}

/// Returns a count or milliseconds, by the field's index in [`texts::FIELDS`].
fn field_value(mut cluster: Cluster, index: usize) -> u64 {
    match index {
        0 => cluster.numbers.servers,
        1 => cluster.numbers.sites,
        _ => time_field(&mut cluster, index).0 / 1_000,
    }
}

fn with_field(mut cluster: Cluster, index: usize, value: u64) -> Cluster {
    match index {
        0 => cluster.numbers.servers = value,
        1 => cluster.numbers.sites = value,
        _ => *time_field(&mut cluster, index) = Time::millis(value.min(MAX_VALUE)),
    }
    cluster
}

fn time_field(cluster: &mut Cluster, index: usize) -> &mut Time {
    let numbers = &mut cluster.numbers;
    match index {
        2 => &mut numbers.round_trip,
        3 => &mut numbers.disk_write,
        4 => &mut cluster.disk_stall,
        5 => &mut numbers.heartbeat,
        _ => &mut numbers.election_timeout,
    }
}
