//! The six numbers of Raft and Multi-Paxos: for the two runs, and with many seeds.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use raft_core::Time;
use raft_sim_engine::metrics::seeds::{self, Measure, OF_PROTOCOLS, Sample};
use raft_sim_engine::timeline::compare::Unit;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::protocols::{Many, SEEDS};
use super::side_by_side::{versus, versus_row};
use super::text as says;
use super::view::Desk;
use crate::dom::element::{El, html};
use crate::dom::scheduler;
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::row;

/// The events between two looks at the clock.
const EVENTS: usize = 200;

fn unit(measure: &Measure) -> Unit {
    if measure.unit == seeds::Unit::Time { Unit::Time } else { Unit::Count }
}

/// Returns the numbers of both runs, and the buttons for many seeds and for one run alone.
pub fn numbers(desk: Desk) -> El {
    let samples = Memo::new(move || desk.read(|compared| compared.worlds().map(Sample::of)));
    let rows = OF_PROTOCOLS.iter().map(|measure| {
        let values = move || samples.with(|both| both.as_ref().map(|both| both.each_ref().map(measure.of)));
        versus_row(measure.title.into(), unit(measure), move || values().unwrap_or_default())
    });
    let halted = move |side: usize| {
        let said = move || {
            desk.read(|compared| {
                let run = compared.sides[side].run();
                let failure = run.failures().last().filter(|_| run.is_halted())?;
                Some(says::halted(&compared.names[side], &failure.text))
            })
        };
        html("p").class("warm").say(move || said().flatten().unwrap_or_default())
    };
    html("div")
        .child(versus(desk, says::NUMBERS, rows.collect()))
        .child(html("p").child(html("small").text(says::PROTOCOLS_DIFFER)))
        .children([0, 1].map(halted))
        .child(many(desk))
}

/// Returns the button that opens one of the runs with all tools.
fn open(desk: Desk, side: usize) -> El {
    let open = move || {
        let Some(mut scenario) = desk.peek(|compared| Scenario::clone(compared.sides[side].scenario())) else { return };
        if desk.page.scenario().protocol != scenario.protocol {
            scenario.forget_texts();
        }
        desk.page.leave_dialog(move || desk.page.load(scenario, Time::ZERO, true));
    };
    html("button").click(open).say(move || desk.read(|compared| says::open(&compared.names[side])).unwrap_or_default())
}

fn many(desk: Desk) -> El {
    // The work ends when this signal no longer has the runs.
    let runs = RwSignal::new(None::<(Rc<RefCell<Many>>, Time)>);
    let done = RwSignal::new(0);
    let begin = move || {
        let new = desk.peek(|compared| {
            let many = Many::new(compared.sides.each_ref().map(|side| &**side.scenario()), compared.end)?;
            Some((Rc::new(RefCell::new(many)), compared.end))
        });
        let Some(new) = new.flatten() else { return };
        let work = Rc::downgrade(&new.0);
        runs.set(Some(new));
        go_on(work, done);
    };
    let results = move || {
        let (many, until) = runs.get().filter(|_| done.get() == SEEDS)?;
        let many = many.borrow();
        let rows = OF_PROTOCOLS.iter().flat_map(|measure| {
            let both = many.spread(measure);
            [says::median(measure.title), "p99".into()].into_iter().zip(0..).map(
                move |(title, place): (Text, usize)| {
                    versus_row(title, unit(measure), move || both.map(|side| Some(side?[place])))
                },
            )
        });
        let remark = html("p").attr("role", "status").text(says::counted(until, many.troubled()));
        Some(html("div").child(versus(desk, says::MANY, rows.collect())).child(remark))
    };
    let words = move || match done.get() {
        0 | SEEDS => says::RUN_MANY.into(),
        done => says::running(done),
    };
    let buttons = row().child(html("button").click(begin).say(words)).children([0, 1].map(|side| open(desk, side)));
    html("div").class("compare-both").child(buttons).slot(results)
}

fn go_on(work: Weak<RefCell<Many>>, done: RwSignal<u64>) {
    let Some(many) = work.upgrade() else { return };
    let is_over = scheduler::work(|| many.borrow_mut().go(EVENTS), |is_over| !is_over);
    let count = many.borrow().done();
    done.set(count as u64);
    if !is_over {
        scheduler::soon(move || go_on(work, done));
    }
}
