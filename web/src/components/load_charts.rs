//! The two live charts of a load, with the present figures and a mark for each change and fault.
//!
//! A *column* has the writes of one period, and the *span* is the length of the time axis, which is that of the scrub
//! bar. Only code that loads on demand may use these charts.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::metrics::{WriteFigures, Writes};
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_picture::moment::{RaftPart, ShownParts};
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::load_marks::Marks;
use super::slow_writes_link::SlowWritesLink;
use crate::dom::flow::{Repeat, When};
use crate::drawing::geometry::{scrub, tenths};
use crate::drawing::load_charts::{Label, Plot, Readings, columns, percent};
use crate::state::page::use_page;
use crate::state::playback::Playback;
use crate::text::common::{self, length};
use crate::text::language::{t, verbatim};

/// The width for which the ticks are chosen. It gives at most six, whose words fit on a phone.
const WIDTH_FOR_TICKS: f64 = 500.0;

/// The columns of a run, including those after the present moment.
#[derive(Clone, PartialEq, Default)]
struct KnownSeries {
    /// The [`Playback::version`] of the run.
    version: u64,
    end: Time,
    columns: Vec<WriteFigures>,
}

/// The charts and the limits of the model; nothing for a run without load.
#[component]
pub fn LoadCharts() -> impl IntoView {
    let page = use_page();
    let is_refusing = move || page.watch(|playback| is_over_limit(playback.world()));
    let limit_text = move || t(page.watch(|playback| limit(playback.world())));

    view! {
        <When holds=move || page.watch(Playback::has_load_series)>
            <LiveCharts />
            <p class="load-limits">
                <SlowWritesLink />
                <span class:refusals=is_refusing>{limit_text}</span>
            </p>
        </When>
    }
}

/// Returns the limit of the model that matters most at this moment.
fn limit(world: &World) -> Text {
    let recent = world.metrics().writes().map(Writes::recent).unwrap_or_default();
    if is_over_limit(world) {
        text!("The simulator refuses writes beyond {limit} uncommitted entries.", limit = grouped(MAX_UNCOMMITTED))
    } else if recent.refused > 0 && world.is_full_of_entries() {
        text!("More entries would need too much memory. Snapshots keep the log short.")
    } else {
        text!("In this model, computation is free and each link has its own bandwidth.")
    }
}

fn is_over_limit(world: &World) -> bool {
    world.metrics().writes().is_some_and(|writes| writes.recent().over_limit > 0)
}

#[component]
fn LiveCharts() -> impl IntoView {
    let page = use_page();
    let span = Memo::new(move |_| page.scrub_bar.get().1);
    let series = Memo::new(move |known| page.watch(|playback| longest_series(playback, known)));
    let readings = Memo::new(move |_| page.watch(|playback| Readings::of(playback.world())));

    view! { <ChartGrid series span readings is_live=true /> }
}

/// The charts of another run than the open one, up to its last moment.
#[component]
pub fn StillCharts(writes: Option<Writes>) -> impl IntoView {
    let Some(writes) = writes else {
        return view! { <p class="no-charts">{t("The charts appear once the cluster is under load.")}</p> }.into_any();
    };

    let end = writes.recent().to;
    let readings = Readings::of_last_second(&writes);
    let series = Memo::new(move |_| KnownSeries { version: 0, end, columns: columns(&writes) });
    let span = Memo::new(move |_| end);
    let readings = Memo::new(move |_| readings);

    view! { <ChartGrid series span readings is_live=false /> }.into_any()
}

/// Both charts with their figures. Only live ones have marks.
#[component]
fn ChartGrid(series: Memo<KnownSeries>, span: Memo<Time>, readings: Memo<Readings>, is_live: bool) -> impl IntoView {
    let rates = Memo::new(move |_| series.with(|series| Plot::of_rates(&series.columns, span.get())));
    let latencies = Memo::new(move |_| series.with(|series| Plot::of_latencies(&series.columns, span.get())));
    let page = use_page();
    let says_saved = move || page.watch(|playback| !ShownParts::of(playback.labels()).has(RaftPart::Commits));
    let latency = |time: Option<Time>| time.map_or_else(|| "–".to_owned(), length);

    view! {
        <div class="load-charts" role="group" aria-label=t("Writes over time")>
            <div class="load-grid">
                <p class="load-figure">
                    <span>{t("Writes per second")}</span>
                    <span class="load-value">
                        <b>{move || grouped(readings.get().committed)}</b>
                        " "
                        <span class="load-key">{move || t(if says_saved() { "saved" } else { "committed" })}</span>
                    </span>
                    <span class="load-key dashed">
                        {move || t(text!("{rate} offered", rate = grouped(readings.get().offered)))}
                    </span>
                </p>
                <PlotView plot=rates />
                <p class="load-figure">
                    <span>{t("Write latency, last 1 s")}</span>
                    <span class="load-value">
                        <b>{move || latency(readings.get().median)}</b>
                        " "
                        <span class="load-key">{t("median")}</span>
                    </span>
                    <span class="load-key dashed">{verbatim("p99")} " " {move || latency(readings.get().p99)}</span>
                </p>
                <PlotView plot=latencies />
                {is_live.then(|| view! { <Marks span /> })}
                <TimeTicks span />
            </div>
        </div>
    }
}

/// The times under the charts.
#[component]
fn TimeTicks(span: Memo<Time>) -> impl IntoView {
    let step = Memo::new(move |_| scrub::tick(span.get().0, WIDTH_FOR_TICKS));
    let tick = move |number: usize| {
        let at = move || Time(number as u64 * step.get());
        view! {
            <span style:left=move || {
                tenths(percent(at(), span.get())) + "%"
            }>{move || verbatim(if number == 0 { "0".into() } else { common::tick(at(), step.get()) })}</span>
        }
    };

    view! {
        <div class="load-ticks" aria-hidden="true">
            <Repeat count=move || (span.get().0 / step.get()) as usize + 1 children=tick />
        </div>
    }
}

/// Keeps the known series after a seek into the past, because the last keyframe can be well before the run's end.
fn longest_series(playback: &Playback, known: Option<&KnownSeries>) -> KnownSeries {
    let Some(writes) = playback.load_series() else { return KnownSeries::default() };
    let version = playback.version();
    let end = writes.recent().to;

    match known {
        Some(known) if known.version == version && known.end >= end => known.clone(),
        _ => KnownSeries { version, end, columns: columns(writes) },
    }
}

/// One chart. Screen readers get the figures beside it.
#[component]
pub fn PlotView(plot: Memo<Plot>) -> impl IntoView {
    let path = move |class: &'static str, field: fn(&Plot) -> &String| {
        view! { <path class=class d=move || plot.with(|plot| field(plot).clone()) /> }
    };
    let label = move |index: usize| {
        // Returns a closure that follows one property of the label at this index.
        let follow = move |read: fn(&Label) -> String| move || plot.with(|plot| plot.labels.get(index).map(read));
        view! {
            <text
                class=follow(|label| label.class.into())
                x=follow(|label| tenths(label.at.x) + "%")
                y=follow(|label| tenths(label.at.y) + "%")
            >
                {follow(|label| t(&label.text))}
            </text>
        }
    };

    view! {
        <svg class="load-plot" aria-hidden="true">
            <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                {path("load-levels", |plot| &plot.grid)}
                {path("load-failures", |plot| &plot.bars)}
                {path("load-dashed", |plot| &plot.dashed)}
                {path("load-line", |plot| &plot.line)}
            </svg>
            <Repeat count=move || plot.with(|plot| plot.labels.len()) children=label />
        </svg>
    }
}
