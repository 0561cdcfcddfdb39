//! The histogram of a thousand elections with the present settings. The runs are simulated in slices after each
//! frame, so that the controls react at once.

use leptos::prelude::*;
use raft_sim_engine::timeline::election_sampling::{self, Election, Elections};
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_scenario::{Protocol, Scenario};

use super::text as texts;
use super::timing::{self, BARS, Bar, Scale, Timing, Warning};
use crate::components::built_in_only::{ToolRefusal, has_programs};
use crate::components::reference_view::with_references;
use crate::dom::charts::Histogram;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::Expander;
use crate::host::scheduler::{self, Job};
use crate::signal::WithSome as _;
use crate::state::page::use_page;
use crate::text::common::length;
use crate::text::language::t;

/// The runs with the present settings. New settings end the runs of the old ones.
static RUNS: Job = Job::idle();

/// The results so far.
#[derive(Clone, PartialEq)]
struct Results {
    scale: Scale,
    bars: [Bar; BARS],
    summary: timing::Summary,
    is_over: bool,
}

/// The warnings about the timeouts, and the button that measures their effect.
#[component]
pub fn ElectionTiming() -> impl IntoView {
    let page = use_page();
    let timing = page.setting(|settings| Timing::of(settings.all()));
    let can_split_votes = Memo::new(move |_| page.cluster.with(|cluster| cluster.protocol == Protocol::Raft));
    let open = RwSignal::new(false);
    let has_programs = has_programs(page);

    let warning_list = move || {
        let mut warnings = timing.with(Timing::warnings);
        warnings.retain(|warning| can_split_votes.get() || !matches!(warning, Warning::SplitVotes { .. }));
        (!warnings.is_empty()).then(|| view! { <TimingWarnings warnings /> })
    };

    view! {
        <Anew view=warning_list />
        <div class="settings-tools">
            <Expander name="Measure 1,000 elections" open />
        </div>
        <When holds=move || open.get()>
            <When holds=move || !has_programs.get() fallback=|| view! { <ToolRefusal /> }>
                <MeasuredElections timing />
            </When>
        </When>
    }
}

#[component]
fn MeasuredElections(timing: Memo<Timing>) -> impl IntoView {
    let page = use_page();
    // The setup is built again only for another version of the run, or after one of its steps.
    let position = Memo::new(move |_| page.watch(|playback| (playback.version(), playback.run().steps_done())));
    let setup = Memo::new(move |_| {
        let (_, steps_done) = position.get();
        election_sampling::setup(&page.scenario(), steps_done)
    });

    let results: RwSignal<Option<Results>> = RwSignal::new(None);
    Effect::new(move |_| start_runs(setup.get(), timing.with(Scale::of), results));
    on_cleanup(|| RUNS.end());

    let open = move |election: Election| {
        let scenario = election_sampling::of_seed(&setup.get_untracked(), election.seed);
        page.hide_popover();
        // The run opens where its election ends, or where the sampling gave up on it.
        let is_playing = false;
        page.enter_variant(scenario, election.took.unwrap_or(election_sampling::PATIENCE), is_playing);
    };

    view! {
        <ElectionHistogram results open />
        <ElectionSummary results />
        <p class="setting-meaning">{t(texts::ABOUT)}</p>
    }
}

/// Continues the runs for a slice after every frame.
fn start_runs(setup: Scenario, scale: Scale, results: RwSignal<Option<Results>>) {
    /// The number of events between two checks of the time. They take less than a millisecond.
    const EVENTS_PER_CHECK: usize = 100;

    let Ok(setup) = BuiltIn::of(setup) else { return RUNS.end() };
    let mut runs = Elections::new(setup);
    RUNS.start(move || {
        let is_over = scheduler::work(|| runs.go(EVENTS_PER_CHECK), |is_over| !is_over);

        let found = runs.found();
        let scale = scale.covering(found);
        results.set(Some(Results {
            scale,
            bars: timing::bars(scale, found),
            summary: timing::summary(found),
            is_over,
        }));
        is_over
    });
}

/// The problems that the present times can cause.
#[component]
fn TimingWarnings(warnings: Vec<Warning>) -> impl IntoView {
    let line = |warning| {
        view! {
            <li>
                <span aria-hidden="true">"⚠ "</span>
                <span>{with_references(t(texts::warning(warning)))}</span>
            </li>
        }
    };

    view! { <ul class="fears">{warnings.into_iter().map(line).collect_view()}</ul> }
}

/// The histogram of the elections. Each bar is a button that opens its first run.
#[component]
fn ElectionHistogram(results: RwSignal<Option<Results>>, open: impl Fn(Election) + Copy + 'static) -> impl IntoView {
    let bar = move |index: usize| results.with_some(|results| results.bars[index]);
    let runs = move |index| bar(index).runs;
    let name = move |index: usize| results.with_some(|results| texts::bar(results.scale, index, &results.bars[index]));
    let from = move |index| {
        let from = results.with_some(|results| length(results.scale.span(index).0));
        if index == BARS - 1 { format!("{from} …") } else { from }
    };

    let press = move |index| {
        if let Some(election) = bar(index).first {
            open(election);
        }
    };

    view! {
        <div>
            <Histogram bars=BARS label=|| texts::BARS.into() runs name from open=press />
        </div>
    }
}

/// The progress of the elections. At the end, a screen reader announces the result.
#[component]
fn ElectionSummary(results: RwSignal<Option<Results>>) -> impl IntoView {
    let is_over = move || results.with_some(|results| results.is_over);
    let summary = move || t(results.with_some(|results| texts::summary(&results.summary)));
    let progress = move || if is_over() { String::new() } else { summary() };
    let result = move || if is_over() { summary() } else { String::new() };

    view! {
        <div class="counted">
            <p>{progress}</p>
            <p role="status">{result}</p>
        </div>
    }
}
