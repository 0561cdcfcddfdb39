//! The histogram of a thousand elections with the present settings. The runs are simulated in slices after each
//! frame, so that the controls react at once.

use leptos::prelude::*;
use raft_sim_engine::timeline::election_sampling::{self, Election, Elections};
use raft_sim_scenario::{Protocol, Scenario};

use super::text as texts;
use super::timing::{self, BARS, Bar, Scale, Timing, Warning};
use crate::dom::charts::Histogram;
use crate::dom::flow::{Anew, When};
use crate::dom::scheduler::{self, Job};
use crate::dom::signal::WithSome as _;
use crate::dom::widgets::Expander;
use crate::state::app_state::use_page;
use crate::text::common::length;
use crate::text::language::t;

/// The runs with the present settings. New settings end the runs of the old ones.
static RUNS: Job = Job::idle();

/// The results so far.
#[derive(Clone, PartialEq)]
struct Known {
    scale: Scale,
    bars: [Bar; BARS],
    summary: timing::Summary,
    over: bool,
}

/// The warnings about the timeouts, and the button that measures their effect.
#[component]
pub fn ElectionTiming() -> impl IntoView {
    let page = use_page();
    let timing = page.setting(|settings| Timing::of(settings.all()));
    let can_split_votes = Memo::new(move |_| page.cluster.with(|cluster| cluster.protocol == Protocol::Raft));
    let warnings = move || {
        let mut all = timing.with(Timing::warnings);
        all.retain(|warning| can_split_votes.get() || !matches!(warning, Warning::Splits(..)));
        (!all.is_empty()).then(|| view! { <TimingWarnings all /> })
    };
    let open = RwSignal::new(false);
    view! {
        <Anew view=warnings />
        <div class="settings-tools">
            <Expander name="Measure 1,000 elections" open />
        </div>
        <When holds=move || open.get()>
            <MeasuredElections timing />
        </When>
    }
}

#[component]
fn MeasuredElections(timing: Memo<Timing>) -> impl IntoView {
    let page = use_page();
    let position = Memo::new(move |_| page.watch(|playback| (playback.version(), playback.run().steps_done())));
    let setup = Memo::new(move |_| {
        let (_, steps_done) = position.get();
        election_sampling::setup(&page.scenario(), steps_done)
    });
    let known: RwSignal<Option<Known>> = RwSignal::new(None);
    Effect::new(move |_| begin(setup.get(), timing.with(Scale::of), known));
    on_cleanup(|| RUNS.end());
    let open = move |election: Election| {
        let scenario = election_sampling::of_seed(&setup.get_untracked(), election.seed);
        page.popover.set(None);
        page.load_variant(scenario, election.took.unwrap_or(election_sampling::PATIENCE), false);
    };
    view! {
        <ElectionHistogram known open />
        <ElectionSummary known />
        <p class="setting-meaning">{t(texts::ABOUT)}</p>
    }
}

/// Continues the runs for a slice after every frame.
fn begin(setup: Scenario, scale: Scale, known: RwSignal<Option<Known>>) {
    /// The number of events between two checks of the time. They take less than a millisecond.
    const EVENTS: usize = 100;
    let mut runs = Elections::new(setup);
    RUNS.start(move || {
        let over = scheduler::work(|| runs.go(EVENTS), |over| !over);
        let found = runs.found();
        let scale = scale.covering(found);
        known.set(Some(Known { scale, bars: timing::bars(scale, found), summary: timing::summary(found), over }));
        over
    });
}

/// The problems that the present times can cause.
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
