//! The two live charts of a load, with the present figures and a mark for each change and fault.
//!
//! They have the time axis of the scrub bar. Only code that loads on demand may use them.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::MouseEvent;
use raft_core::Time;
use raft_sim_engine::metrics::{WriteFigures, Writes};
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_picture::lettering::Font;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::slow_writes_link::SlowWritesLink;
use crate::dom::flow::{Repeat, When};
use crate::dom::resize::watch_size;
use crate::drawing::geometry::{draw, tenths};
use crate::drawing::load_charts::{Label, Plot, Readings, columns, percent};
use crate::drawing::load_marks::{LoadMark, MarkKind, marks, place_names};
use crate::state::app_state::{Page, use_page};
use crate::state::embed_options::Control;
use crate::state::playback::Playback;
use crate::text::common::length;
use crate::text::language::{t, verbatim};

/// The type of a mark's name, as in `load-charts.css`.
const NAME_FONT: Font = Font::regular(12.0);

/// The pixels that a mark's button adds to the width of its name.
const NAME_PADDING: f64 = 10.0;

/// The pixels by which a name may pass the end of the charts.
const NAME_OVERHANG: f64 = 24.0;

/// The mean distance between marks, in pixels, below which their lines would hide the charts.
const DENSE_DISTANCE: f64 = 48.0;

/// The distance in pixels up to which a click means a mark's line.
const SNAP_DISTANCE: f64 = 6.0;

/// The columns of a run, including those after the present moment.
#[derive(Clone, PartialEq, Default)]
struct KnownSeries {
    version: u64,
    end: Time,
    columns: Vec<WriteFigures>,
}

/// A mark that has room for its name.
#[derive(PartialEq)]
struct PlacedMark {
    mark: LoadMark,
    /// The marks before it that have no room for their names.
    unnamed: Vec<LoadMark>,
    /// The start of its name, in pixels.
    left: f64,
}

/// The charts and the limits of the model; nothing for a run without load.
#[component]
pub fn LoadCharts() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || page.watch(Playback::has_load_series)>
            <Charts />
            <p class="load-limits">
                <SlowWritesLink />
                <span class:refusals=move || {
                    page.watch(|playback| is_over_limit(playback.world()))
                }>{move || t(page.watch(|playback| limit(playback.world())))}</span>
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
fn Charts() -> impl IntoView {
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
    let latency = |time: Option<Time>| time.map_or_else(|| "–".to_owned(), length);
    view! {
        <div class="load-charts" role="group" aria-label=t("Writes over time")>
            <div class="load-grid">
                <p class="load-figure">
                    <span>{t("Writes per second")}</span>
                    <span class="load-value">
                        <b>{move || grouped(readings.get().committed)}</b>
                        " "
                        <span class="load-key">{t("committed")}</span>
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
                <div class="ends" aria-hidden="true">
                    <span>"0"</span>
                    <span>{move || length(span.get())}</span>
                </div>
            </div>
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
    let path = move |class: &'static str, of: fn(&Plot) -> &String| {
        view! { <path class=class d=move || plot.with(|plot| of(plot).clone()) /> }
    };
    let label = move |place: usize| {
        let of = move |read: fn(&Label) -> String| move || plot.with(|plot| plot.labels.get(place).map(read));
        view! {
            <text class=of(|label| label.class.into()) x=of(|label| share(label.at.x)) y=of(|label| share(label.at.y))>
                {of(|label| t(&label.text))}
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

/// The layer over both charts: it has the marks, dims the future, and takes the clicks.
#[component]
fn Marks(span: Memo<Time>) -> impl IntoView {
    let page = use_page();
    let layer = NodeRef::<html::Div>::new();
    let width = RwSignal::new(0.0);
    layer.on_load(move |layer| watch_size(&layer, move |wide, _| _ = width.try_set(wide)));
    let marks = Memo::new(move |_| page.watch(|playback| marks(&playback.history)));
    let time_of = move |pixels: f64| (span.get().0 as f64 * pixels / width.get().max(1.0)) as u64;
    let is_dense = Memo::new(move |_| marks.read().len() as f64 * DENSE_DISTANCE > width.get());
    let named = Memo::new(move |_| place_marks(&marks.read(), span.get(), width.get()));
    let lines = move |of_faults: bool| {
        let mut path = String::new();
        for mark in marks.read().iter().filter(|mark| (mark.kind == MarkKind::Fault) == of_faults) {
            let is_tick = is_dense.get() && !named.read().iter().any(|placed| placed.mark.at == mark.at);
            draw(&mut path, &[("M", percent(mark.at, span.get()))], if is_tick { " 95V100" } else { " 0V100" });
        }
        path
    };
    let click = move |event: MouseEvent| {
        let Some(bounds) = layer.get().map(|layer| layer.get_bounding_client_rect()) else { return };
        let pointed = time_of((f64::from(event.client_x()) - bounds.left()) * width.get() / bounds.width());
        let nearest = marks.read().iter().map(|mark| mark.at).min_by_key(|at| at.0.abs_diff(pointed));
        let snapped = nearest.filter(|at| at.0.abs_diff(pointed) <= time_of(SNAP_DISTANCE));
        go_to(page, snapped.unwrap_or(Time(pointed)));
    };
    let now = move || percent(page.moment.get().1, span.get()).min(100.0);
    view! {
        <div class="load-marks" node_ref=layer inert=!page.embed_options.has(Control::Scrub)>
            <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" on:click=click>
                <rect x=move || tenths(now()) width=move || tenths(100.0 - now()) height="100" />
                <path d=move || lines(false) />
                <path class="failed" d=move || lines(true) />
            </svg>
            <Repeat count=move || named.with(Vec::len) let:place>
                <MarkButton named place />
            </Repeat>
        </div>
    }
}

/// The name of a mark.
#[component]
fn MarkButton(named: Memo<Vec<PlacedMark>>, place: usize) -> impl IntoView {
    let page = use_page();
    let of = move |read: fn(&PlacedMark) -> String| move || named.read().get(place).map(read).unwrap_or_default();
    let click = move |_| {
        if let Some(at) = named.with(|named| named.get(place).map(|placed| placed.mark.at)) {
            go_to(page, at);
        }
    };
    view! {
        <button
            class=of(|placed| if placed.mark.kind == MarkKind::Fault { "failed".into() } else { String::new() })
            style:left=of(|placed| tenths(placed.left) + "px")
            title=of(tooltip)
            aria-label=of(button_name)
            on:click=click
        >
            {of(|placed| t(&placed.mark.name))}
        </button>
    }
}

fn button_name(PlacedMark { mark, .. }: &PlacedMark) -> String {
    t(text!("{change}: go to {time}", change = &mark.name, time = length(mark.at)))
}

/// Lists a mark after those that have no button of their own.
fn tooltip(placed: &PlacedMark) -> String {
    let line = |mark: &LoadMark| format!("{} ({})", t(&mark.name), length(mark.at));
    placed.unnamed.iter().chain([&placed.mark]).map(line).collect::<Vec<_>>().join("\n")
}

/// Returns the marks whose names fit above charts of this width.
fn place_marks(marks: &[LoadMark], span: Time, width: f64) -> Vec<PlacedMark> {
    let measure =
        |mark: &LoadMark| (percent(mark.at, span) * width / 100.0, NAME_FONT.width(&t(&mark.name)) + NAME_PADDING);
    let rooms = place_names(&marks.iter().map(measure).collect::<Vec<_>>(), width + NAME_OVERHANG);
    let mut placed = Vec::new();
    let mut unnamed = Vec::new();
    for (mark, room) in marks.iter().cloned().zip(rooms) {
        match room {
            Some(room) => placed.push(PlacedMark { mark, unnamed: std::mem::take(&mut unnamed), left: room.start }),
            None => unnamed.push(mark),
        }
    }
    placed
}

fn go_to(page: Page, time: Time) {
    page.poster.set(false);
    page.pause();
    page.seek(time);
}

fn share(percent: f64) -> String {
    tenths(percent) + "%"
}
