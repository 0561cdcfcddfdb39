//! The picture of each run, and the charts of a load with a line for each run.
//!
//! A `side` is the index of a run in [`Comparison::sides`], and a *column* has the writes of one period of a chart.

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_engine::metrics::WriteFigures;
use raft_sim_engine::timeline::compare::{Knob, Owner, Unit};
use raft_sim_picture::text::grouped;
use raft_sim_picture::{Arrangement, Moment, Picture, View, picture};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::comparison::{Comparison, Pairing, Side};
use super::player::Player;
use super::run_difference::{self, with_unit};
use super::{modes, text as texts};
use crate::components::load_charts::PlotView;
use crate::drawing::geometry::tenths;
use crate::drawing::load_charts::{Plot, columns, percent};
use crate::drawing::still::WidePicture;
use crate::drawing::translated;
use crate::state::page::use_page;
use crate::text::common;
use crate::text::language::t;

/// The height of a picture, unless its rows need more.
const HEIGHT: f64 = 250.0;

/// The classes that give each run its kind of line.
const LINE_CLASSES: [&str; 3] = ["first-run", "second-run", "third-run"];

/// The pictures side by side.
#[component]
pub fn Pictures(player: Player) -> impl IntoView {
    let panes = (0..player.peek(|comparison| comparison.sides.len())).map(|side| view! { <Pane player side /> });
    view! { <div class="compare-panes">{panes.collect_view()}</div> }
}

/// The picture of one run under its name.
#[component]
fn Pane(player: Player, side: usize) -> impl IntoView {
    let page = use_page();
    let title = player.peek(|comparison| comparison.sides[side].name.title.clone());
    let pairing = player.peek(|comparison| comparison.pairing.clone());

    let drawn = move |width| {
        let is_moving = player.is_playing.get();
        player.moved.track();
        player.peek(|comparison| draw(comparison, side, width, is_moving))
    };
    let sentences = move || player.read(|comparison| describe_servers(comparison, side));
    let window = move || player.read(|comparison| modes::window(comparison.sides[side].world()).map(texts::window));

    let open_run = move |_| {
        let mut scenario = player.peek(|comparison| Scenario::clone(comparison.sides[side].timeline.scenario()));
        if page.scenario().protocol != scenario.protocol {
            scenario.forget_texts();
        }
        let is_playing = true;
        page.leave_dialog(move || page.enter_variant(scenario, Time::ZERO, is_playing));
    };

    let open_button = pairing.varies(Knob::PROTOCOL).then(|| {
        view! {
            <button class="small" on:click=open_run>
                {t(texts::open(&title))}
            </button>
        }
    });

    view! {
        <section class=LINE_CLASSES[side] aria-label=t(&title)>
            <div class="compare-pane-head">
                <h4 class:compare-key=move || player.read(Comparison::has_load)>{t(&title)}</h4>
                {pairing.varies(Knob::REPLICATION).then(|| view! { <span>{move || window().map(t)}</span> })}
                {open_button}
            </div>
            {matches!(pairing, Pairing::Modes(_)).then(|| view! { <p>{t(texts::MODE_ABOUT[side])}</p> })}
            <WidePicture picture=Box::new(drawn) sentences=Box::new(sentences) />
        </section>
    }
}

/// Returns the picture of one run, with a note beside each server that differs.
fn draw(comparison: &Comparison, side: usize, width: f64, is_moving: bool) -> Picture {
    let timeline = &comparison.sides[side].timeline;
    let mut moment = Moment::of(timeline.run().world(), timeline.records());
    moment.read_scenario_as(timeline.scenario(), comparison.labels.says_drawn || timeline.scenario().looks_drawn());

    moment.obey_show(&comparison.labels);

    let is_of_modes = matches!(comparison.pairing, Pairing::Modes(_));
    if is_of_modes {
        // The modes write only a load, whose values mean nothing.
        for server in &mut moment.servers {
            server.store = None;
        }
        // The modes differ in their single messages, which the picture of a heavy load would merge into a flow.
        moment.is_heavy_load = false;
    }

    let notes = difference_notes(comparison, &moment);
    let arrangement = if is_of_modes { Arrangement::Ring } else { Arrangement::Rows };
    let mut view = View::new(width, HEIGHT, arrangement);
    view.labels = &comparison.labels;
    view.server_notes = &notes;
    view.translate = translated;
    view.has_key = false;
    view.has_wide_lane = true;
    // The replication modes count as moving even in a pause, so that their many messages keep their shapes.
    view.is_moving = is_moving || is_of_modes;

    picture(&moment, &view)
}

fn difference_notes(comparison: &Comparison, moment: &Moment<'_>) -> Vec<(ServerId, String)> {
    // Under load, every server differs at every moment.
    if comparison.has_load() {
        return Vec::new();
    }

    let differences = run_difference::of_servers(comparison).unwrap_or_default();
    let mut notes = Vec::new();
    for server in &moment.servers {
        if differences.iter().any(|difference| difference.of == Some(Owner::Server(server.id))) {
            notes.push((server.id, translated(texts::DIFFERS.into())));
        }
    }
    notes
}

/// Returns the content of a picture for screen readers.
fn describe_servers(comparison: &Comparison, side: usize) -> Vec<Text> {
    let moment = Moment::of(comparison.sides[side].world(), &[]);
    let names = &comparison.labels;
    moment.servers.iter().map(|server| common::server_with_log(&moment, &names.name(server.id), server)).collect()
}

/// The two charts of the sandbox. The figures beside them are those of the result.
#[component]
pub fn Charts(player: Player) -> impl IntoView {
    let rate = |side: &Side, writes: &WriteFigures| grouped(side.throughput(writes));
    let latency = |_: &Side, writes: &WriteFigures| with_unit(Unit::Time, writes.median.map(|median| median.0));

    view! {
        <div class="load-charts" role="group" aria-label=t("Writes over time")>
            <div class="load-grid">
                <Chart player title="Writes per second" figure=rate plot=Plot::of_rates_among />
                <Chart player title="Median write latency" figure=latency plot=Plot::of_latencies_among />
                <div class="ends" aria-hidden="true">
                    <span>"0"</span>
                    <span>{move || t(Text::verbatim(common::length(player.read(|comparison| comparison.end))))}</span>
                </div>
            </div>
        </div>
    }
}

/// Formats the figure beside a chart from the measured writes of a run.
type FormatFigure = fn(&Side, &WriteFigures) -> String;

/// Plots the columns of one run up to a time, on an axis that fits the columns of all runs.
type PlotAmong = fn(own: &[WriteFigures], all: &[WriteFigures], end: Time) -> Plot;

/// One chart, with a figure and a line for each run.
#[component]
fn Chart(player: Player, title: &'static str, figure: FormatFigure, plot: PlotAmong) -> impl IntoView {
    let side_count = player.peek(|comparison| comparison.sides.len());
    let figures = Memo::new(move |_| player.read(|comparison| figure_of_each_run(comparison, figure)));
    let series = Memo::new(move |_| player.read(Series::of));

    let value = |side: usize| {
        view! {
            <span class=LINE_CLASSES[side]>
                <span class="unseen">{t(player.peek(|comparison| comparison.sides[side].name.title.clone()))} " "</span>
                <b class="compare-key">{move || figures.read()[side].clone()}</b>
            </span>
        }
    };
    let line = |side: usize| {
        let plot = Memo::new(move |_| series.with(|series| series.line(side, plot)));
        view! {
            <div class=LINE_CLASSES[side]>
                <PlotView plot />
            </div>
        }
    };
    let now = move || tenths(player.read(|comparison| percent(comparison.at, comparison.end))) + "%";

    view! {
        <p class="load-figure">
            <span>{t(title)}</span>
            <span class="compare-values">{(0..side_count).map(value).collect_view()}</span>
        </p>
        <div class="compare-lines">{(0..side_count).map(line).collect_view()} <i style:left=now /></div>
    }
}

fn figure_of_each_run(comparison: &Comparison, figure: FormatFigure) -> Vec<String> {
    let writes = comparison.writes();
    comparison.sides.iter().zip(&writes).map(|(side, writes)| figure(side, writes)).collect()
}

/// The data of a chart.
#[derive(PartialEq)]
struct Series {
    columns_by_side: Vec<Vec<WriteFigures>>,
    end: Time,
}

impl Series {
    fn of(comparison: &Comparison) -> Series {
        Series { columns_by_side: comparison.sides.iter().map(columns_without_p99).collect(), end: comparison.end }
    }

    /// Plots the main line of one run. The plots lie over each other, so only the first one has the axis.
    fn line(&self, side: usize, plot: PlotAmong) -> Plot {
        // `Plot::add_level` gives this class to the numbers of the axis.
        const AXIS_LABEL_CLASS: &str = "before";

        let all_columns = self.columns_by_side.concat();
        let Plot { line, grid, mut labels, .. } = plot(&self.columns_by_side[side], &all_columns, self.end);
        if side > 0 {
            return Plot { line, ..Plot::default() };
        }

        labels.retain(|label| label.class == AXIS_LABEL_CLASS);
        Plot { line, grid, labels, ..Plot::default() }
    }
}

/// Returns the columns of a run. These charts leave out the p99, so their axis needs no room for it.
fn columns_without_p99(side: &Side) -> Vec<WriteFigures> {
    let mut columns = side.last_world().metrics().writes().map(columns).unwrap_or_default();
    for column in &mut columns {
        column.p99 = column.median;
    }
    columns
}
