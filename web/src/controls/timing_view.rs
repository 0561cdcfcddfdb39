//! The card for election timing. Its controls change the timeouts and the latency, and its histogram shows a thousand
//! elections with these settings. The runs are simulated in slices after each frame, so that the controls react at
//! once.

use std::ops::Range;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::election_sampling;
use raft_sim_engine::timeline::election_sampling::{Election, Elections};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, Scenario};

use super::text as texts;
use super::timing;
use super::timing::{BARS, Bar, Scale, Timing, Warning};
use crate::components::popover::PopoverCard;
use crate::dom::charts::Histogram;
use crate::dom::events::on_number;
use crate::dom::flow::Anew;
use crate::dom::scheduler::{self, Job};
use crate::dom::signal::WithSome as _;
use crate::state::actions::whole_milliseconds;
use crate::state::app_state::use_page;
use crate::state::popover::Popover;
use crate::text::common::length;
use crate::text::language::t;

/// The runs with the tried settings. New settings end the runs of the old ones.
static RUNS: Job = Job::idle();

/// The ends of a range, in milliseconds.
#[derive(Clone, Copy)]
struct Dial {
    low: RwSignal<u64>,
    high: RwSignal<u64>,
    /// The highest value.
    reach: u64,
    least: u64,
}

impl Dial {
    fn new(range: &Range<Time>, least: u64, default: u64) -> Dial {
        let low = (range.start.0 / 1_000).max(least);
        let high = (range.end.0.saturating_sub(1)).div_ceil(1_000).max(low);
        let reach = if high * 4 > default * 3 { high * 2 } else { default };
        Dial { low: RwSignal::new(low), high: RwSignal::new(high), reach, least }
    }

    fn range(self) -> Range<Time> {
        whole_milliseconds(self.low.get(), self.high.get())
    }

    /// Moves one thumb. It pushes the other thumb if necessary.
    fn set(self, upper: bool, to: u64) {
        let to = to.clamp(self.least, self.reach);
        let (own, other) = if upper { (self.high, self.low) } else { (self.low, self.high) };
        own.set(to);
        let pushed = if upper { other.get_untracked() > to } else { other.get_untracked() < to };
        if pushed {
            other.set(to);
        }
    }
}

/// The results so far.
#[derive(Clone, PartialEq)]
struct Known {
    scale: Scale,
    bars: [Bar; BARS],
    summary: timing::Summary,
    over: bool,
}

/// The card for election timing.
#[component]
pub fn TimingCard() -> impl IntoView {
    let page = use_page();
    let setup = page.read(|playback| election_sampling::setup(playback.scenario(), playback.run().steps_done()));
    let in_use = move || page.world(|world| Timing::of(world.settings().all()));
    let timing = in_use();
    let timeout = Dial::new(&timing.timeout, 1, 600);
    let latency = Dial::new(&timing.latency, 0, 100);
    let setup = StoredValue::new_local(setup);
    let wanted = Memo::new({
        let timing = timing.clone();
        move |_| Timing { timeout: timeout.range(), latency: latency.range(), ..timing.clone() }
    });
    let known: RwSignal<Option<Known>> = RwSignal::new(None);
    Effect::new(move |_| {
        let timing = wanted.get();
        begin(setup.with_value(|setup| changed(setup, &timing)), Scale::of(&timing), known);
    });
    on_cleanup(|| RUNS.end());
    let used = RwSignal::new(timing);
    let same = move || used.get() == wanted.get();
    let take = move |_| {
        let (now, wanted) = (used.get_untracked(), wanted.get_untracked());
        let timeout = (now.timeout != wanted.timeout).then_some(Change::ElectionTimeout(wanted.timeout));
        let latency = (now.latency != wanted.latency).then_some(Change::Latency(wanted.latency));
        timeout.into_iter().chain(latency).for_each(|change| _ = page.set(change));
        used.set(in_use());
    };
    let open = move |election: Election| {
        let scenario = setup.with_value(|setup| changed(setup, &wanted.get_untracked()));
        page.popover.set(None);
        page.load_variant(
            election_sampling::of_seed(&scenario, election.seed),
            election.took.unwrap_or(election_sampling::PATIENCE),
            false,
        );
    };
    let warnings = move || {
        let mut all = wanted.with(Timing::warnings);
        let votes_split = page.cluster.with_untracked(|cluster| cluster.protocol == raft_sim_scenario::Protocol::Raft);
        all.retain(|warning| votes_split || !matches!(warning, Warning::Splits(..)));
        (!all.is_empty()).then(|| view! { <TimingWarnings all /> })
    };
    view! {
        <PopoverCard popover=Popover::Timing title=texts::TITLE>
            <RangeSlider name=texts::TIMEOUT dial=timeout />
            <RangeSlider name=texts::LATENCY dial=latency />
            <Anew view=warnings />
            <ElectionHistogram known open />
            <ElectionSummary known />
            <div class="row">
                <button class="primary" disabled=same on:click=take>
                    {move || t(if same() { texts::IN_USE } else { texts::USE })}
                </button>
            </div>
            <p class="why">{t(texts::ABOUT)}</p>
        </PopoverCard>
    }
}

fn changed(setup: &Scenario, timing: &Timing) -> Scenario {
    let setup = election_sampling::with(setup.clone(), Change::ElectionTimeout(timing.timeout.clone()));
    election_sampling::with(setup, Change::Latency(timing.latency.clone()))
}

// ---- The runs ----------------------------------------------------------------------------------------

/// Continues the runs for a slice after every frame.
fn begin(setup: Scenario, scale: Scale, known: RwSignal<Option<Known>>) {
    /// The number of events between two checks of the time. They take less than a millisecond.
    const EVENTS: usize = 100;
    let mut runs = Elections::new(setup);
    RUNS.start(move || {
        let over = scheduler::work(|| runs.go(EVENTS), |over| !over);
        let found = runs.found();
        known.set(Some(Known { scale, bars: timing::bars(scale, found), summary: timing::summary(found), over }));
        over
    });
}

// ---- What is shown -----------------------------------------------------------------------------------

/// A range with a thumb at each end. Each thumb is its own slider, so that the keyboard can move it.
#[component]
fn RangeSlider(name: &'static str, dial: Dial) -> impl IntoView {
    let share = move |of: RwSignal<u64>| (of.get() * 1_000 / dial.reach.max(1)).to_string();
    let thumb = move |upper: bool| {
        let own = if upper { dial.high } else { dial.low };
        let label = if upper { texts::most(name) } else { texts::least(name) };
        view! {
            <input
                type="range"
                min=dial.least.to_string()
                max=dial.reach.to_string()
                aria-label=t(label)
                aria-valuetext=move || t(Text::verbatim(texts::value(own.get())))
                prop:value=move || own.get().to_string()
                on:input=on_number(move |to| dial.set(upper, to))
            />
        }
    };
    view! {
        <div class="dial" role="group" aria-label=t(name)>
            <div class="ends-of">
                <b>{t(name)}</b>
                <span>{move || t(texts::range(dial.low.get(), dial.high.get()))}</span>
            </div>
            <div class="thumbs">
                <span
                    class="between"
                    aria-hidden="true"
                    style=("--from", move || share(dial.low))
                    style=("--to", move || share(dial.high))
                />
                {thumb(false)}
                {thumb(true)}
            </div>
        </div>
    }
}

/// The problems that the tried times can cause.
#[component]
fn TimingWarnings(all: Vec<Warning>) -> impl IntoView {
    let line = |warning| {
        view! {
            <li>
                <span aria-hidden="true">"⚠ "</span>
                <span>{t(texts::warning(warning))}</span>
            </li>
        }
    };
    view! { <ul class="fears">{all.into_iter().map(line).collect_view()}</ul> }
}

/// The histogram of the elections. Each bar is a button that opens its first run.
#[component]
fn ElectionHistogram(known: RwSignal<Option<Known>>, open: impl Fn(Election) + Copy + 'static) -> impl IntoView {
    let bar = move |place: usize| known.with(|known| known.as_ref().map(|known| (known.scale, known.bars[place])));
    let runs = move |place| bar(place).map_or(0, |(_, bar)| bar.runs);
    let name = move |place| bar(place).map(|(scale, bar)| texts::bar(scale, place, &bar)).unwrap_or_default();
    let from = move |place| {
        let from = bar(place).map(|(scale, _)| length(scale.span(place).0)).unwrap_or_default();
        if place == BARS - 1 { format!("{from} …") } else { from }
    };
    let press = move |place| bar(place).and_then(|(_, bar)| bar.first).into_iter().for_each(open);
    view! {
        <div>
            <Histogram bars=BARS label=|| texts::BARS.into() runs name from open=press />
        </div>
    }
}

/// The progress of the elections. At the end, a screen reader announces the result.
#[component]
fn ElectionSummary(known: RwSignal<Option<Known>>) -> impl IntoView {
    let said = move |over: bool| {
        known.with_some(|known| (known.over == over).then(|| texts::summary(&known.summary))).unwrap_or_default()
    };
    view! {
        <div class="counted">
            <p>{move || t(said(false))}</p>
            <p role="status">{move || t(said(true))}</p>
        </div>
    }
}
