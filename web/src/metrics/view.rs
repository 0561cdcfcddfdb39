//! The Metrics panel: one table of the run up to the visible moment, whose rows open their charts.

use leptos::prelude::*;
use raft_sim_engine::metrics::Report;
use raft_sim_explain::export::to_json;
use raft_sim_scenario::text::Text;

use super::seeds_view::SeedsSection;
use super::table::{Row, Section};
use super::text as texts;
use crate::components::panel::Panel;
use crate::dom::copy_and_save::save_file;
use crate::dom::flow::{Each, When};
use crate::dom::widgets::Expander;
use crate::signal::WithSome as _;
use crate::state::page::use_page;
use crate::state::workspace::PanelId;
use crate::state::workspace::side_panel::scroll_to_top;
use crate::text::language::{t, verbatim};

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel {
    id: PanelId("metrics"),
    title: "Metrics",
    view: || view! { <MetricsPanel /> }.into_any(),
    open: |_| (),
    needs: None,
};

/// The metrics of this run, and of many seeds.
#[component]
fn MetricsPanel() -> impl IntoView {
    let page = use_page();
    let report = Memo::new(move |_| page.watch(|playback| Report::of(playback.world())));
    scroll_to_top();

    let save_button = |words: &'static str, suffix: &'static str, serialize: fn(&Report) -> String| {
        let save = move |_| save_file(&page.file_name(suffix), &serialize(&page.world(Report::of)));
        view! {
            <button class="small" on:click=save>
                {t(words)}
            </button>
        }
    };

    view! {
        <div class="measures">
            <table class="metrics">
                <caption>{move || t(report.with(texts::until))}</caption>
                {Section::ALL.map(|section| view! { <MetricsSection section report /> }).collect_view()}
            </table>
            <div class="row">
                {save_button(texts::SAVE_JSON, "-metrics.json", to_json)}
                {save_button(texts::SAVE_CSV, "-metrics.csv", Report::csv)}
            </div>
            <SeedsSection />
        </div>
    }
}

#[component]
fn MetricsSection(section: Section, report: Memo<Report>) -> impl IntoView {
    let page = use_page();
    let rows = Memo::new(move |_| report.with(|report| page.watch(|playback| section.rows(playback.world(), report))));
    // Rows come and go while the run plays, so each finds its figures by its name.
    let names = Memo::new(move |_| rows.read().iter().map(|row| row.name.clone()).collect::<Vec<Text>>());

    view! {
        <tbody hidden=move || names.with(Vec::is_empty)>
            <tr>
                <th scope="rowgroup" colspan="3">
                    {t(texts::section(section))}
                </th>
            </tr>
            <Each items=move || names.get() let:name>
                <MetricRow name rows />
            </Each>
        </tbody>
    }
}

/// A row of the table, and below it its chart while it is open.
#[component]
fn MetricRow(name: Text, rows: Memo<Vec<Row>>) -> impl IntoView {
    let wanted = name.clone();
    let row = Memo::new(move |_| rows.read().iter().find(|row| row.name == wanted).cloned());
    let open = RwSignal::new(false);

    let figure = move |index: usize| {
        view! {
            <td on:click=move |_| open.update(|open| *open = !*open)>
                <b>{move || verbatim(row.with_some(|row| row.figures[index].0.clone()))}</b>
                " "
                <small>{move || row.with_some(|row| t(&row.figures[index].1))}</small>
            </td>
        }
    };

    view! {
        <tr class="metric">
            <th scope="row">
                <Expander name open class="fold-button" />
            </th>
            {[0, 1].map(figure).collect_view()}
        </tr>
        <When holds=move || open.get()>
            <tr>
                <td colspan="3">
                    <MetricChart row />
                </td>
            </tr>
        </When>
    }
}

#[component]
fn MetricChart(row: Memo<Option<Row>>) -> impl IntoView {
    let from_row = move |read: fn(&Row) -> String| move || row.with(|row| row.as_ref().map(read));
    let tick =
        move |index: usize| view! { <span>{move || row.with_some(|row| row.chart.ticks()[index].clone())}</span> };

    view! {
        <figure class="chart">
            <span aria-hidden="true">{from_row(|row| row.chart.top.clone())}</span>
            <svg viewBox=from_row(|row| row.chart.view_box()) preserveAspectRatio="none" aria-hidden="true">
                <path d=from_row(|row| row.chart.path()) />
            </svg>
            <div class="ends" aria-hidden="true">
                {[0, 1, 2].map(tick).collect_view()}
            </div>
            <figcaption>{from_row(|row| t(&row.about))}</figcaption>
        </figure>
    }
}
