//! The seven numbers of Raft and Multi-Paxos: for the two runs, and with many seeds.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::metrics::seeds::{self, Measure, NEXT_COMMIT, OF_PROTOCOLS, Sample};
use raft_sim_engine::timeline::compare::Unit;
use raft_sim_engine::world::World;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::desk::Desk;
use super::protocols::{Many, SEEDS};
use super::side_by_side::{VersusRow, VersusTable};
use super::text as texts;
use crate::dom::flow::Anew;
use crate::dom::scheduler;
use crate::state::app_state::use_page;
use crate::text::language::t;

/// The events between two looks at the clock.
const EVENTS: usize = 200;

fn unit(of: seeds::Unit) -> Unit {
    if of == seeds::Unit::Time { Unit::Time } else { Unit::Count }
}

/// The numbers of both runs, and the buttons for many seeds and for one run alone.
#[component]
pub fn ProtocolNumbers(desk: Desk) -> impl IntoView {
    let samples = Memo::new(move |_| desk.read(|compared| compared.worlds().map(Sample::of)));
    let row = move |measure: &'static Measure| {
        let values = move || samples.with(|both| both.as_ref().map(|both| both.each_ref().map(measure.of)));
        view! { <VersusRow title=measure.title unit=unit(measure.unit) values=move || values().unwrap_or_default() /> }
    };
    let until_commit = move || {
        let of = |world: &World| Some(world.metrics().longest_until_commit(world.now()).0);
        desk.read(|compared| compared.worlds().map(of)).unwrap_or_default()
    };
    let adapted = move |side: usize| {
        desk.read(|compared| texts::adapted(&compared.names[side], &compared.impossible[side])).unwrap_or_default()
    };
    let halted = move |side: usize| {
        let said = desk.read(|compared| {
            let run = compared.sides[side].run();
            let failure = run.failures().last().filter(|_| run.is_halted())?;
            Some(texts::halted(&compared.names[side], &failure.text))
        });
        said.flatten().unwrap_or_default()
    };
    view! {
        <div>
            <VersusTable desk title=texts::NUMBERS>
                {OF_PROTOCOLS.iter().map(row).collect_view()}
                <VersusRow title=NEXT_COMMIT.1 unit=unit(NEXT_COMMIT.2) values=until_commit />
            </VersusTable>
            <p>
                <small>{t(texts::PROTOCOLS_DIFFER)}</small>
            </p>
            <p class="warm">{move || t(adapted(0))}</p>
            <p class="warm">{move || t(adapted(1))}</p>
            <p class="warm">{move || t(halted(0))}</p>
            <p class="warm">{move || t(halted(1))}</p>
            <ManySeeds desk />
        </div>
    }
}

/// The button that opens one of the runs with all tools.
#[component]
fn OpenRunButton(desk: Desk, side: usize) -> impl IntoView {
    let page = use_page();
    let open = move |_| {
        let Some(mut scenario) = desk.peek(|compared| Scenario::clone(compared.sides[side].scenario())) else { return };
        if page.scenario().protocol != scenario.protocol {
            scenario.forget_texts();
        }
        page.leave_dialog(move || page.load_variant(scenario, Time::ZERO, true));
    };
    let words = move || desk.read(|compared| texts::open(&compared.names[side])).unwrap_or_default();
    view! { <button on:click=open>{move || t(words())}</button> }
}

/// The buttons below the numbers, and the results of many seeds.
#[component]
fn ManySeeds(desk: Desk) -> impl IntoView {
    // The work ends when this signal no longer has the runs.
    let runs = RwSignal::new_local(None::<(Rc<RefCell<Many>>, Time)>);
    let done = RwSignal::new(0);
    let begin = move |_| {
        let new = desk.peek(|compared| {
            let many = Many::new([0, 1].map(|side| &**compared.sides[side].scenario()), compared.end)?;
            Some((Rc::new(RefCell::new(many)), compared.end))
        });
        let Some(new) = new.flatten() else { return };
        let work = Rc::downgrade(&new.0);
        runs.set(Some(new));
        advance(work, done);
    };
    let results = move || {
        let (many, until) = runs.get().filter(|_| done.get() == SEEDS)?;
        let many = many.borrow();
        let measures = OF_PROTOCOLS.iter().map(|measure| (measure.title, measure.unit, many.spread(measure)));
        let rows = measures.chain([(NEXT_COMMIT.1, NEXT_COMMIT.2, many.next_commit())]).flat_map(|(name, of, both)| {
            [texts::median(name), "p99".into()].into_iter().zip(0..).map(move |(title, place): (Text, usize)| {
                view! { <VersusRow title unit=unit(of) values=move || both.map(|side| Some(side?[place])) /> }
            })
        });
        let rows = rows.collect_view();
        Some(view! {
            <div>
                <VersusTable desk title=texts::MANY>
                    {rows}
                </VersusTable>
                <p role="status">{t(texts::counted(until, many.troubled()))}</p>
            </div>
        })
    };
    let words = move || match done.get() {
        0 | SEEDS => texts::RUN_MANY.into(),
        done => texts::running(done),
    };
    view! {
        <div class="compare-both">
            <div class="row">
                <button on:click=begin>{move || t(words())}</button>
                <OpenRunButton desk side=0 />
                <OpenRunButton desk side=1 />
            </div>
            <Anew view=results />
        </div>
    }
}

fn advance(work: Weak<RefCell<Many>>, done: RwSignal<u64>) {
    let Some(many) = work.upgrade() else { return };
    let is_over = scheduler::work(|| many.borrow_mut().go(EVENTS), |is_over| !is_over);
    let count = many.borrow().done();
    done.set(count as u64);
    if !is_over {
        scheduler::soon(move || advance(work, done));
    }
}
