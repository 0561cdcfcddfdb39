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
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::dom::flow::{Repeat, When};
use crate::dom::resize::watch_size;
use crate::drawing::geometry::{draw, tenths};
use crate::drawing::load_charts::{Label, Plot, columns, percent};
use crate::drawing::load_marks::{LoadMark, MarkKind, marks};
use crate::state::app_state::{Page, use_page};
use crate::state::embed_options::Control;
use crate::state::playback::Playback;
use crate::text::common::length;
use crate::text::language::{t, verbatim};

/// The least width of a mark's button, in pixels. A mark with less room shares a tooltip.
const MIN_BUTTON_WIDTH: f64 = 24.0;

/// The width of a typical name, such as "S1 restarts", in pixels.
const NAME_WIDTH: f64 = 88.0;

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
    /// The marks that follow too closely for a button of their own.
    crowded: Vec<LoadMark>,
    /// Its position, in percent of the width.
    left: f64,
    /// Its room, as a CSS length.
    max_width: String,
}

/// The charts and the limits of the model; nothing for a run without load.
#[component]
pub fn LoadCharts() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || page.watch(Playback::has_load_series)>
            <Charts />
            <p class="load-limits">{move || t(page.watch(|playback| limit(playback.world())))}</p>
        </When>
    }
}

/// Returns the limit of the model that matters most at this moment.
fn limit(world: &World) -> Text {
    let recent = world.metrics().writes().map(Writes::recent).unwrap_or_default();
    if recent.over_limit > 0 {
        text!("The simulator refuses writes beyond {limit} uncommitted entries.", limit = grouped(MAX_UNCOMMITTED))
    } else if recent.refused > 0 && world.is_full_of_entries() {
        text!("More entries would need too much memory. Snapshots keep the log short.")
    } else {
        text!("In this model, computation is free and each link has its own bandwidth.")
    }
}

#[component]
fn Charts() -> impl IntoView {
    let page = use_page();
    let span = Memo::new(move |_| page.scrub_bar.get().1);
    let series = Memo::new(move |known| page.watch(|playback| longest_series(playback, known)));
    let recent = Memo::new(move |_| {
        page.watch(|playback| playback.world().metrics().writes().map(Writes::recent).unwrap_or_default())
    });
    view! { <ChartGrid series span recent is_live=true /> }
}

/// The charts of another run than the open one, up to its last moment.
#[component]
pub fn StillCharts(writes: Option<Writes>) -> impl IntoView {
    let Some(writes) = writes else {
        return view! { <p class="no-charts">{t("The charts appear once the cluster is under load.")}</p> }.into_any();
    };
    let recent = writes.recent();
    let end = recent.to;
    let series = Memo::new(move |_| KnownSeries { version: 0, end, columns: columns(&writes) });
    let span = Memo::new(move |_| end);
    let recent = Memo::new(move |_| recent);
    view! { <ChartGrid series span recent is_live=false /> }.into_any()
}

/// Both charts with their figures. Only live ones have marks.
#[component]
fn ChartGrid(series: Memo<KnownSeries>, span: Memo<Time>, recent: Memo<WriteFigures>, is_live: bool) -> impl IntoView {
    let rates = Memo::new(move |_| series.with(|series| Plot::of_rates(&series.columns, span.get())));
    let latencies = Memo::new(move |_| series.with(|series| Plot::of_latencies(&series.columns, span.get())));
    let latency = |time: Option<Time>| time.map_or_else(|| "–".to_owned(), length);
    view! {
        <div class="load-charts" role="group" aria-label=t("Writes over time")>
            <div class="load-grid">
                <p class="load-figure">
                    <span>{t("Writes per second")}</span>
                    <span class="load-value">
                        <b>{move || grouped(recent.get().committed_per_second())}</b>
                        " "
                        <span class="load-key">{t("committed")}</span>
                    </span>
                    <span class="load-key dashed">
                        {move || t(text!("{rate} offered", rate = grouped(recent.get().offered_per_second())))}
                    </span>
                </p>
                <PlotView plot=rates />
                <p class="load-figure">
                    <span>{t("Commit latency, last 1 s")}</span>
                    <span class="load-value">
                        <b>{move || latency(recent.get().median)}</b>
                        " "
                        <span class="load-key">{t("median")}</span>
                    </span>
                    <span class="load-key dashed">{verbatim("p99")} " " {move || latency(recent.get().p99)}</span>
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

/// One chart. Screen readers get the figures beside it, and the table of the Metrics panel.
#[component]
fn PlotView(plot: Memo<Plot>) -> impl IntoView {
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
    // Many marks would hide the charts, and cut each other's names to one letter. So most of them get only a tick.
    let is_dense = Memo::new(move |_| marks.read().len() as f64 * NAME_WIDTH > 1.5 * width.get());
    let named = Memo::new(move |_| {
        let min_width = if is_dense.get() { NAME_WIDTH } else { MIN_BUTTON_WIDTH };
        place_marks(&marks.read(), span.get(), Time(time_of(min_width)))
    });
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
            style:left=of(|placed| share(placed.left))
            style:max-width=of(|placed| placed.max_width.clone())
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

/// Returns the whole text of each mark under a button.
fn tooltip(placed: &PlacedMark) -> String {
    let mut lines = vec![button_name(placed)];
    for mark in &placed.crowded {
        lines.push(format!("{} ({})", t(&mark.name), length(mark.at)));
    }
    lines.join("\n")
}

/// Gives each mark the room up to the next one that is far enough away.
fn place_marks(marks: &[LoadMark], span: Time, min_distance: Time) -> Vec<PlacedMark> {
    let mut placed: Vec<PlacedMark> = Vec::new();
    for mark in marks {
        let left = percent(mark.at, span);
        if let Some(previous) = placed.last_mut() {
            if mark.at.since(previous.mark.at) < min_distance {
                previous.crowded.push(mark.clone());
                continue;
            }
            previous.max_width = share(left - previous.left);
        }
        let max_width = format!("calc({} + var(--after))", share(100.0 - left));
        placed.push(PlacedMark { mark: mark.clone(), crowded: Vec::new(), left, max_width });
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
