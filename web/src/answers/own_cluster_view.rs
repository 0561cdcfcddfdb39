//! The card above the picture for a problem of real clusters: the run with the fix, and a form for the numbers of the
//! reader's own cluster. The runs with these numbers go on in slices after each frame.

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
use crate::dom::scheduler;
use crate::dom::scheduler::Job;
use crate::dom::signal::SetIfNew as _;
use crate::dom::widgets::{CloseButton, Expander, OuterLink};
use crate::state::activity::Layout;
use crate::state::app_state::use_page;
use crate::state::own_cluster::OwnNumbers;
use crate::state::tasks::Task;
use crate::text::language::t;

/// The runs with the numbers of the form. After a change, older runs end.
static RUNS: Job = Job::idle();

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
        scenarios::fix_name(page.library_scenario.get().filter(|_| !page.is_embed)?)?;
        let has_numbers = page.state::<OwnNumbers>().0.get().is_some();
        let is_open =
            RwSignal::new(matches!(page.layout.get_untracked(), Layout::Answer | Layout::Viewer) && has_numbers);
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
    let OwnNumbers(kept) = use_page().state();
    let numbers = RwSignal::new(kept.get().unwrap_or_default());
    let known = RwSignal::new(ForecastResults::default());
    Effect::new(move |_| {
        let numbers = numbers.get();
        kept.set(Some(numbers));
        // The results of other numbers would mislead.
        known.set(ForecastResults::default());
        begin(Forecast::of(numbers), known);
    });
    on_cleanup(|| RUNS.end());
    let field = |place: usize| {
        let set = move |value: u64| {
            // A number outside the valid range becomes the nearest valid one, and the field shows it.
            numbers.update(|numbers| *numbers = changed(*numbers, place, value).valid());
        };
        let name = texts::FIELDS[place];
        view! {
            <Labelled name>
                <NumberField name most=60_000 value=move || value(numbers.get(), place) set />
            </Labelled>
        }
    };
    let item = move |summary: &Summary| {
        let numbers = numbers.get_untracked();
        let href = encode(&numbers.scenario(summary.fault, summary.seed), &View::default());
        view! { <li>{t(texts::result(numbers.numbers, summary))} " " <OuterLink href>{t(texts::OPEN)}</OuterLink></li> }
    };
    let results = move || view! { <ul>{known.get().summaries.iter().map(item).collect_view()}</ul> };
    let progress = move || match known.get().percent {
        100 => Text::default(),
        percent => texts::progress(percent),
    };
    view! {
        <div class="own-cluster">
            <div class="hunt-form">{(0..texts::FIELDS.len()).map(field).collect_view()}</div>
            <Anew view=results />
            <p role="status">{move || t(progress())}</p>
            <EtcdSettings numbers />
            <p class="why">{t(texts::ABOUT)}</p>
        </div>
    }
}

/// The settings of etcd for this cluster, and the button that tries them.
#[component]
fn EtcdSettings(numbers: RwSignal<Cluster>) -> impl IntoView {
    let settings = move || {
        let fitting = numbers.get().with_settings_for_etcd();
        let apply = || {
            view! {
                <button class="small" on:click=move |_| numbers.set(fitting)>
                    {t(texts::TRY)}
                </button>
            }
        };
        view! { <p>{t(texts::settings(fitting.numbers))} " " {(numbers.get() != fitting).then(apply)}</p> }
    };
    view! { <Anew view=settings /> }
}

/// A slice of the runs after every frame.
fn begin(mut runs: Forecast, known: RwSignal<ForecastResults>) {
    /// The number of events between two checks of the time. They take less than a millisecond.
    const EVENTS: usize = 100;
    RUNS.start(move || {
        let over = scheduler::work(|| runs.go(EVENTS), |over| !over);
        known.set_if_new(ForecastResults { percent: runs.percent(), summaries: runs.summaries() });
        over
    });
}

/// Returns the number of a field: a count, or milliseconds.
fn value(mut cluster: Cluster, place: usize) -> u64 {
    match place {
        0 => cluster.numbers.servers,
        1 => cluster.numbers.sites,
        _ => time(&mut cluster, place).0 / 1_000,
    }
}

fn changed(mut cluster: Cluster, place: usize, value: u64) -> Cluster {
    match place {
        0 => cluster.numbers.servers = value,
        1 => cluster.numbers.sites = value,
        _ => *time(&mut cluster, place) = Time::millis(value.min(60_000)),
    }
    cluster
}

/// Returns the time of a field.
fn time(cluster: &mut Cluster, place: usize) -> &mut Time {
    let numbers = &mut cluster.numbers;
    match place {
        2 => &mut numbers.round_trip,
        3 => &mut numbers.disk_write,
        4 => &mut cluster.disk_stall,
        5 => &mut numbers.heartbeat,
        _ => &mut numbers.election_timeout,
    }
}
