//! The figures of Raft and Multi-Paxos with many seeds.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::figures_view::FigureTable;
use super::player::Player;
use super::protocols::SeedRuns;
use super::text as texts;
use crate::dom::flow::Anew;
use crate::host::scheduler::{self, Job};
use crate::text::language::t;

/// The number of events between two checks of the frame's time budget.
const EVENTS_PER_CHECK: usize = 200;

/// The runs in progress.
static RUNS: Job = Job::idle();

/// The button that starts the runs, and their results.
#[component]
pub fn ManySeeds(player: Player) -> impl IntoView {
    // `None` unless the runs are in progress.
    let seeds_done = RwSignal::new(None);
    let results = RwSignal::new(None::<(Vec<Vec<Text>>, Text)>);
    on_cleanup(|| RUNS.end());

    let start = move |_| {
        let until = player.peek(|comparison| comparison.end);
        let runs = player.peek(|comparison| {
            let [first, second] = [&comparison.sides[0], &comparison.sides[1]];
            SeedRuns::new([first.timeline.scenario(), second.timeline.scenario()], until)
        });
        let Some(mut runs) = runs else { return };

        RUNS.start(move || {
            let is_over = scheduler::work(|| runs.advance(EVENTS_PER_CHECK), |is_over| !is_over);
            if is_over {
                seeds_done.set(None);
                results.set(Some((runs.rows(), texts::seeds_remark(until, runs.runs_with_problems()))));
            } else {
                seeds_done.set(Some(runs.seeds_done() as u64));
            }
            is_over
        });
    };

    let button_label = move || t(seeds_done.get().map_or(texts::RUN_MANY.into(), texts::running));
    let table = move || {
        let (rows, remark) = results.get()?;
        Some(view! {
            <div>
                <FigureTable player title=texts::MANY rows />
                <p role="status">{t(remark)}</p>
            </div>
        })
    };

    view! {
        <p>{t(texts::PROTOCOLS_DIFFER)}</p>
        <button on:click=start>{button_label}</button>
        <Anew view=table />
    }
}
