//! The three replication modes side by side: their messages, their logs and their numbers.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Workload;
use raft_sim_engine::timeline::compare::{Measure, Unit};
use raft_sim_picture::Arrangement;

use super::desk::{Compared, Desk, Pairing};
use super::modes::{self, Setup, WORKLOADS};
use super::run_difference::shown;
use super::side_by_side::RunPicture;
use super::text as texts;
use crate::text::language::t;

/// The buttons for the workloads, with the description of the chosen one.
#[component]
pub fn WorkloadChoice(desk: Desk) -> impl IntoView {
    let chosen = move || if let Pairing::Modes(workload) = desk.choice.get() { Some(workload) } else { None };
    let button = move |workload: Workload| {
        view! {
            <button
                class="small"
                aria-pressed=move || (chosen() == Some(workload)).to_string()
                on:click=move |_| desk.choose(Pairing::Modes(workload))
            >
                {t(Setup::of(workload).name)}
            </button>
        }
    };
    view! {
        <div class="workloads" role="group" aria-label=t(texts::LOAD)>
            {WORKLOADS.map(button).collect_view()}
            <p>{move || t(chosen().map_or("", |workload| Setup::of(workload).about))}</p>
        </div>
    }
}

/// A pane for each mode.
#[component]
pub fn ModePanes(desk: Desk) -> impl IntoView {
    view! { <div class="compare-panes modes">{[0, 1, 2].map(|side| view! { <ModePane desk side /> })}</div> }
}

#[component]
fn ModePane(desk: Desk, side: usize) -> impl IntoView {
    let name = t(texts::mode(side));
    let number = move |title: &'static str, value: fn(&Compared, usize) -> String| {
        let value = move || desk.read(|compared| value(compared, side));
        view! {
            <div>
                <dt>{t(title)}</dt>
                <dd>{move || value().unwrap_or_default()}</dd>
            </div>
        }
    };
    view! {
        <section aria-label=name.clone()>
            <h3>{name.clone()}</h3>
            <p>{t(texts::MODE_ABOUT[side])}</p>
            <dl>
                {number(texts::measure(Measure::Rate), throughput)}
                {number(texts::measure(Measure::CommitHalf), latency)} {number(texts::UNACKNOWLEDGED, window)}
            </dl>
            <RunPicture desk side arrangement=Arrangement::Ring />
            <RunPicture desk side arrangement=Arrangement::Logs />
        </section>
    }
}

fn throughput(compared: &Compared, side: usize) -> String {
    let world = compared.sides[side].run().world();
    shown(Unit::Rate, modes::throughput(world, compared.start, compared.committed_at_start[side]))
}

fn latency(compared: &Compared, side: usize) -> String {
    shown(Unit::Time, Measure::CommitHalf.of(compared.sides[side].run().world()))
}

fn window(compared: &Compared, side: usize) -> String {
    modes::window(compared.sides[side].run().world()).map_or("–".into(), |(used, size)| {
        format!("{}{} {used}/{size}", "■".repeat(used), "□".repeat(size.saturating_sub(used)))
    })
}
