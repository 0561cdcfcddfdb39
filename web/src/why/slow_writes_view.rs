//! The answer to "Why are writes slow?": the cause, and the changes that help, each with *Apply* and *Compare*.
//! `raft_library::bottleneck` runs the experiments and has the sentences.
//!
//! The answer arrives in two parts: first the [`Diagnosis`] from a replay of the run, and then the [`Report`] from
//! trying changes on copies of the cluster.

use leptos::prelude::*;
use raft_core::Time;
use raft_library::bottleneck::{Analysis, Diagnosis, Figures, Obstacle, Report, Suggestion};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Scope, Settings, text};

use super::inquiry::ask_about_speed;
use super::text as texts;
use crate::components::built_in_only::ToolRefusal;
use crate::dom::flow::{Anew, When};
use crate::host::scheduler::{self, Job};
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::run::comparison::GivenRuns;
use crate::state::run::tuning::load;
use crate::text::language::t;
use crate::text::setting_text;

/// The microseconds of each frame for the experiments. The user waits for them, so they get as much as the run.
const SLICE_MICROS: u64 = 16_000;

/// The number of events between two looks at the clock.
const EVENTS_PER_LOOK: usize = 200;

/// The writes per second that the panel offers to add.
const OFFERED_LOAD: u32 = 3_000;

static EXPERIMENTS: Job = Job::idle();

/// The results of the experiments so far.
#[derive(Clone, Copy, Default)]
struct Results {
    diagnosis: RwSignal<Option<Diagnosis>>,
    report: RwSignal<Option<Report>>,
    percent_done: RwSignal<usize>,
}

/// The answer for the moment at which this view is built. The run goes on meanwhile.
#[component]
pub fn SlowWrites() -> impl IntoView {
    let page = use_page();
    let mut analysis = match page.read(|playback| Analysis::of(playback.timeline())) {
        Ok(analysis) => analysis,
        Err(Obstacle::NoLoad) => return view! { <NoLoad /> }.into_any(),
        Err(Obstacle::Programs) => return view! { <ToolRefusal /> }.into_any(),
    };

    let results = Results::default();
    EXPERIMENTS.start(move || run_slice(page, &mut analysis, results));

    // Passing time does not outdate the answer, but an action or a step of the scenario does.
    let version_and_steps = |playback: &Playback| (playback.version(), playback.run().steps_done());
    let when_asked = page.read(version_and_steps);
    let is_outdated = move || page.watch(version_and_steps) != when_asked;

    let asked_at = page.now();
    let settings = page.world(|world| world.settings().all().clone());
    let cause = move || results.diagnosis.get().map(|diagnosis| view! { <Explanation diagnosis asked_at /> });
    let suggestions = move || match results.report.get() {
        Some(report) => view! { <Suggestions report settings=settings.clone() /> }.into_any(),
        None => progress_bar(results).into_any(),
    };

    view! {
        <div class="slow-writes">
            <When holds=is_outdated>
                <div class="why-row">
                    <p>{t(texts::CHANGED)}</p>
                    <button on:click=move |_| ask_about_speed(page)>{t(texts::AGAIN)}</button>
                </div>
            </When>
            <Anew view=cause />
            <Anew view=suggestions />
        </div>
    }
    .into_any()
}

/// Continues the experiments for one frame. Returns true if they are done, or if their view is gone.
fn run_slice(page: Page, analysis: &mut Analysis, results: Results) -> bool {
    if results.report.is_disposed() {
        return true;
    }

    let mut has_time = scheduler::time(SLICE_MICROS);
    while has_time() {
        if let Some(report) = analysis.advance(EVENTS_PER_LOOK) {
            results.report.set(Some(report));
            return true;
        }
        if let Some(diagnosis) = analysis.diagnosis()
            && results.diagnosis.with_untracked(Option::is_none)
        {
            page.announcement.set(diagnosis.headline.clone());
            results.diagnosis.set(Some(diagnosis.clone()));
        }
    }

    results.percent_done.set(analysis.percent_done());
    false
}

fn progress_bar(results: Results) -> impl IntoView {
    let activity = move || {
        if results.diagnosis.with(Option::is_none) {
            t("Replaying the run to find the cause …")
        } else {
            t("Trying one change at a time on copies of the cluster …")
        }
    };

    view! {
        <label class="slow-note slow-progress">
            {activity} <progress max="100" value=move || results.percent_done.get().to_string() />
        </label>
    }
}

/// The offer to add load, without which there is nothing to measure.
#[component]
fn NoLoad() -> impl IntoView {
    let page = use_page();

    let add = move |_| {
        let mut sets = vec![raft_sim_scenario::Set { change: Change::Load(OFFERED_LOAD), on: Scope::All }];
        sets.extend(page.read(|playback| load::companions(playback.run())));
        if page.set_all(sets) {
            ask_about_speed(page);
        }
    };

    let label = text!("Add {rate} writes/s", rate = raft_sim_picture::text::grouped(OFFERED_LOAD.into()));
    let add_button = (!page.embed_options.readonly).then(|| {
        view! {
            <button class="primary" on:click=add>
                {t(label)}
            </button>
        }
    });

    view! {
        <div class="slow-writes">
            <p class="slow-answer">{t("The cluster has no load, so there is nothing to measure.")}</p>
            {add_button}
        </div>
    }
}

/// The run's figures, their cause, and the measured period.
#[component]
fn Explanation(diagnosis: Diagnosis, asked_at: Time) -> impl IntoView {
    let period = diagnosis.period_text(asked_at);
    let evidence = Text::sentences(diagnosis.evidence.into_iter().chain(diagnosis.recovering));

    view! {
        <p class="slow-answer">{t(diagnosis.headline)}</p>
        <p>{t(evidence)} " " <span class="slow-note">{t(period)}</span></p>
    }
}

/// The changes that help a cluster with these settings.
#[component]
fn Suggestions(report: Report, settings: Settings) -> impl IntoView {
    let chosen = RwSignal::new(0);
    let load = report.diagnosis.load;

    let row = |(index, suggestion): (usize, &Suggestion)| {
        let runs = GivenRuns {
            names: [Report::no_change(), suggestion.name.clone()],
            scenarios: [report.scenario.clone(), suggestion.scenario.clone()],
            start: suggestion.period.start,
            end: suggestion.period.end,
        };
        let replaced = replaced_setting(&suggestion.actions, &settings);
        view! { <SuggestionRow suggestion=suggestion.clone() replaced load runs index chosen /> }
    };

    // The table compares the suggestions with the unchanged cluster, so it needs both.
    let unchanged = if report.suggestions.is_empty() { None } else { report.unchanged };
    let table = unchanged.map(|figures| {
        view! {
            <div class="slow-cells slow-note" aria-hidden="true">
                {Report::columns().map(|name| view! { <span>{t(name)}</span> }).collect_view()}
            </div>
            <ul class="slow-changes" role="list">
                <li class="unchanged">
                    <Cells name=Report::no_change() figures load />
                </li>
                {report.suggestions.iter().enumerate().map(row).collect_view()}
            </ul>
        }
    });

    view! {
        <p class="slow-note slow-introduction">{t(report.introduction())}</p>
        {table}
        <p class="slow-note">{t(report.footnote())}</p>
    }
}

/// Returns the value that a change replaces, if it changes one setting of the whole cluster.
fn replaced_setting(actions: &[Action], settings: &Settings) -> Option<Text> {
    let [Action::Set(raft_sim_scenario::Set { change, on: Scope::All })] = actions else { return None };
    let setting = setting_text::change(&settings.current(change.name())?);
    Some(text!("Now: {setting}", setting))
}

/// A change with its figures. The chosen one has the buttons.
#[component]
fn SuggestionRow(
    suggestion: Suggestion,
    replaced: Option<Text>,
    load: u64,
    runs: GivenRuns,
    index: usize,
    chosen: RwSignal<usize>,
) -> impl IntoView {
    let page = use_page();
    let Suggestion { name, actions, figures, warning, .. } = suggestion;

    let apply = move |_| {
        if page.act_all(actions.clone()) {
            ask_about_speed(page);
        }
    };
    let compare = move |_| _ = page.dispatch(Task::CompareRuns(Box::new(runs.clone())));

    view! {
        <li class:chosen=move || chosen.get() == index>
            <button aria-expanded=move || (chosen.get() == index).to_string() on:click=move |_| chosen.set(index)>
                <Cells name figures load />
            </button>
            <div class="why-row" hidden=move || chosen.get() != index>
                {replaced.map(|replaced| view! { <p class="slow-replaced">{t(replaced)}</p> })}
                {warning.map(|warning| view! { <p class="slow-warning">{t(warning)}</p> })}
                <button class="primary" hidden=page.embed_options.readonly on:click=apply>
                    {t("Apply")}
                </button>
                <button aria-haspopup="dialog" on:click=compare>
                    {t("Compare")}
                </button>
            </div>
        </li>
    }
}

/// A name, its figures, and a bar for the share of the load that is committed.
#[component]
fn Cells(name: Text, figures: Figures, load: u64) -> impl IntoView {
    let [_, rate_unit, latency_unit] = Report::columns();
    // The load is in writes per second, so 100 % × (tenths / 10) / load.
    let percent = figures.tenths_per_second * 10 / load;

    view! {
        <span class="slow-cells">
            <span>{t(name)}</span>
            <span>
                " " {t(figures.throughput())} <span class="unseen">" " {t(rate_unit)} ", " {t(latency_unit)} " "</span>
            </span>
            <span>{t(figures.latency_text())}</span>
            <span class="slow-bar" style:width=format!("{percent}%") />
        </span>
    }
}
