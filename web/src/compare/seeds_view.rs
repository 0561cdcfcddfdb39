//! The figures of Raft and Multi-Paxos with many seeds.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::desk::Desk;
use super::figures_view::FigureTable;
use super::protocols::Many;
use super::text as texts;
use crate::dom::flow::Anew;
use crate::dom::scheduler::{self, Job};
use crate::text::language::t;

/// The events between two looks at the clock.
const EVENTS: usize = 200;

/// The runs in progress.
static RUNS: Job = Job::idle();

/// The button that starts the runs, and their results.
#[component]
pub fn ManySeeds(desk: Desk) -> impl IntoView {
    let done = RwSignal::new(None);
    let results = RwSignal::new(None::<(Vec<Vec<Text>>, Text)>);
    on_cleanup(|| RUNS.end());
    let begin = move |_| {
        let until = desk.peek(|comparison| comparison.end);
        let many = desk.peek(|all| Many::new([0, 1].map(|side| &**all.sides[side].timeline.scenario()), until));
        let Some(mut many) = many else { return };
        RUNS.start(move || {
            let is_over = scheduler::work(|| many.go(EVENTS), |is_over| !is_over);
            done.set((!is_over).then(|| many.done() as u64));
            if is_over {
                results.set(Some((many.rows(), texts::counted(until, many.troubled()))));
            }
            is_over
        });
    };
    let table = move || {
        let (rows, remark) = results.get()?;
        Some(view! {
            <div>
                <FigureTable desk title=texts::MANY rows />
                <p role="status">{t(remark)}</p>
            </div>
        })
    };
    view! {
        <p>{t(texts::PROTOCOLS_DIFFER)}</p>
        <button on:click=begin>{move || t(done.get().map_or(texts::RUN_MANY.into(), texts::running))}</button>
        <Anew view=table />
    }
}
