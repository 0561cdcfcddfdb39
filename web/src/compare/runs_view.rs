//! The picture of each run, and the charts of a load with a line for each run.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::metrics::WriteFigures;
use raft_sim_engine::timeline::compare::{Knob, Owner, Unit};
use raft_sim_picture::text::grouped;
use raft_sim_picture::{Arrangement, Moment, Picture, View, picture};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::comparison::{Comparison, Pairing, Side};
use super::desk::Desk;
use super::run_difference::{self, shown};
use super::{modes, text as texts};
use crate::components::load_charts::PlotView;
use crate::drawing::geometry::tenths;
use crate::drawing::load_charts::{Plot, columns, percent};
use crate::drawing::still::WidePicture;
use crate::drawing::translated;
use crate::state::app_state::use_page;
use crate::text::common;
use crate::text::language::t;

/// The height of a picture, unless its rows need more.
const HEIGHT: f64 = 250.0;

/// The classes that give each run its kind of line.
const LINES: [&str; 3] = ["first-run", "second-run", "third-run"];

/// The pictures side by side.
#[component]
pub fn Pictures(desk: Desk) -> impl IntoView {
    let panes = (0..desk.peek(|comparison| comparison.sides.len())).map(|side| view! { <Pane desk side /> });
    view! { <div class="compare-panes">{panes.collect_view()}</div> }
}

#[component]
fn Pane(desk: Desk, side: usize) -> impl IntoView {
    let page = use_page();
    let (title, pairing) = desk.peek(|all| (all.sides[side].name.title.clone(), all.pairing.clone()));
    let drawn = move |width| {
        let is_moving = desk.is_playing.get();
        desk.moved.track();
        desk.peek(|comparison| draw(comparison, side, width, is_moving))
    };
    let sentences = move || desk.read(|comparison| sentences(comparison, side));
    let window = move || desk.read(|comparison| modes::window(comparison.sides[side].world()).map(texts::window));
    let watch = move |_| {
        let mut scenario = desk.peek(|comparison| Scenario::clone(comparison.sides[side].timeline.scenario()));
        if page.scenario().protocol != scenario.protocol {
            scenario.forget_texts();
        }
        page.leave_dialog(move || page.load_variant(scenario, Time::ZERO, true));
    };
    view! {
        <section class=LINES[side] aria-label=t(&title)>
            <div class="compare-pane-head">
                <h4 class:compare-key=move || desk.read(Comparison::has_load)>{t(&title)}</h4>
                {pairing.varies(Knob::REPLICATION).then(|| view! { <span>{move || window().map(t)}</span> })}
                {pairing
                    .varies(Knob::PROTOCOL)
                    .then(|| {
                        view! {
                            <button class="small" on:click=watch>
                                {t(texts::open(&title))}
                            </button>
                        }
                    })}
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
    moment.read_labelled(timeline.scenario(), &comparison.labels);
    let is_of_modes = matches!(comparison.pairing, Pairing::Modes(_));
    if is_of_modes {
        // The modes write only a load, whose values mean nothing.
        moment.servers.iter_mut().for_each(|server| server.store = None);
        // They differ in their single messages, which a flow would hide.
        moment.is_heavy_load = false;
    }
    // Under load, every server differs at every moment.
    let found = if comparison.has_load() { None } else { run_difference::of_servers(comparison) };
    let differs = |id| found.iter().flatten().any(|found| found.of == Some(Owner::Server(id)));
    let differing = moment.servers.iter().filter(|server| differs(server.id));
    let notes: Vec<_> = differing.map(|server| (server.id, translated(texts::DIFFERS.into()))).collect();
    let mut view =
        View::new(width, HEIGHT, if is_of_modes { Arrangement::Ring } else { Arrangement::Rows }).with_eight_hues();
    view.labels = &comparison.labels;
    view.server_notes = &notes;
    view.translate = translated;
    view.has_key = false;
    view.has_wide_lane = true;
    // A pause of the modes keeps the forms of their messages, which are many and alike.
    view.is_moving = is_moving || is_of_modes;
    picture(&moment, &view)
}

fn sentences(comparison: &Comparison, side: usize) -> Vec<Text> {
    let servers = Moment::of(comparison.sides[side].world(), &[]).servers;
    servers.iter().map(|server| common::server_with_log(&comparison.labels.name(server.id), server)).collect()
}

/// The two charts of the sandbox. The figures beside them are those of the result.
#[component]
pub fn Charts(desk: Desk) -> impl IntoView {
    let rate = |side: &Side, writes: &WriteFigures| grouped(side.throughput(writes));
    let latency = |_: &Side, writes: &WriteFigures| shown(Unit::Time, writes.median.map(|median| median.0));
    view! {
        <div class="load-charts" role="group" aria-label=t("Writes over time")>
            <div class="load-grid">
                <Chart desk title="Writes per second" figure=rate plot=Plot::of_rates_among />
                <Chart desk title="Median write latency" figure=latency plot=Plot::of_latencies_among />
                <div class="ends" aria-hidden="true">
                    <span>"0"</span>
                    <span>{move || t(Text::verbatim(common::length(desk.read(|comparison| comparison.end))))}</span>
                </div>
            </div>
        </div>
    }
}

#[component]
fn Chart(
    desk: Desk,
    title: &'static str,
    figure: fn(&Side, &WriteFigures) -> String,
    /// Returns the chart of some columns, on the axis of all columns.
    plot: fn(&[WriteFigures], &[WriteFigures], Time) -> Plot,
) -> impl IntoView {
    let sides = || 0..desk.peek(|comparison| comparison.sides.len());
    let figures = Memo::new(move |_| {
        desk.read(|all| Vec::from_iter(all.sides.iter().zip(all.writes()).map(|(side, writes)| figure(side, &writes))))
    });
    let series = Memo::new(move |_| desk.read(|all| (all.sides.iter().map(medians).collect::<Vec<_>>(), all.end)));
    let value = |side: usize| {
        view! {
            <span class=LINES[side]>
                <span class="unseen">{t(desk.peek(|comparison| comparison.sides[side].name.title.clone()))} " "</span>
                <b class="compare-key">{move || figures.read()[side].clone()}</b>
            </span>
        }
    };
    let line = |side: usize| {
        let plot = Memo::new(move |_| {
            let Plot { line, grid, mut labels, .. } = series.with(|(all, end)| plot(&all[side], &all.concat(), *end));
            // The lines lie over each other, so only the first one draws the axis.
            labels.retain(|label| side == 0 && label.class == "before");
            Plot { line, labels, grid: if side == 0 { grid } else { String::new() }, ..Plot::default() }
        });
        view! {
            <div class=LINES[side]>
                <PlotView plot />
            </div>
        }
    };
    let now = move || tenths(desk.read(|comparison| percent(comparison.at, comparison.end))) + "%";
    view! {
        <p class="load-figure">
            <span>{t(title)}</span>
            <span class="compare-values">{sides().map(value).collect_view()}</span>
        </p>
        <div class="compare-lines">{sides().map(line).collect_view()} <i style:left=now /></div>
    }
}

/// Returns the columns of a run without their p99, which these charts leave out and need no room for.
fn medians(side: &Side) -> Vec<WriteFigures> {
    let mut columns = side.last_world().metrics().writes().map(columns).unwrap_or_default();
    columns.iter_mut().for_each(|column| column.p99 = column.median);
    columns
}
