//! The dialog: the choice of runs, the result, the pictures, the charts, the clock, and the folded figures.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::share_link::route::Overlay;
use raft_sim_engine::timeline::compare::{Contrast, Knob};
use raft_sim_scenario::Protocol;

use super::answers::with_answers;
use super::choices_view::Choices;
use super::comparison::{Comparison, Pairing};
use super::figures_view::{FirstDifference, MoreFigures};
use super::link_view::ComparisonLink;
use super::player::Player;
use super::runs_view::{Charts, Pictures};
use super::{text as texts, verdict};
use crate::components::modal::Modal;
use crate::dom::events::{on_number, undo_on_scroll};
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::Expander;
use crate::signal::SetIfNew as _;
use crate::state::page::{Dialog, Model, Page, use_page};
use crate::state::playback::{Pace, Playback};
use crate::state::run::comparison::GivenRuns;
use crate::text::common::moment;
use crate::text::language::{t, verbatim};

/// The runs that the dialog shows, or showed last.
#[derive(Default)]
pub(super) struct Chosen(pub RwSignal<Option<Pairing>>);

/// Opens the dialog with the latest other branch, or else with the most obvious other cluster.
pub fn open(page: Page) {
    match page.branches.get_untracked().checked_sub(1) {
        Some(latest) => show(page, Pairing::Branch(latest)),
        None if page.scenario().programs.are_needed() => show(page, Pairing::Raft),
        None if texts::rule_sides(&page.scenario()).is_some() => show(page, Pairing::Rules),
        None if page.scenario().protocol == Protocol::MultiPaxos => vary(page, Knob::PROTOCOL),
        None => vary(page, Knob::REPLICATION),
    }
}

/// Opens the dialog with two clusters that differ in one setting.
pub fn vary(page: Page, knob: Knob) {
    show(page, Pairing::Contrast(Contrast::default_for(knob, &page.scenario())));
}

/// Opens the dialog with two given runs. The open run waits behind it, and then plays on.
pub fn given(page: Page, runs: GivenRuns) {
    let was_playing = page.read(Playback::is_playing);
    let visit = page.visit.get_untracked();

    show(page, Pairing::Given(Arc::new(runs)));
    page.state::<Resume>().0.set(was_playing.then_some(visit));
}

/// The value of `Page::visit` at which [`given`] paused a playing run. Closing the dialog clears it, and resumes the
/// run unless the user has entered another activity since.
#[derive(Default)]
struct Resume(std::cell::Cell<Option<u32>>);

/// Opens the dialog that a URL names. `is_return` is true if this tab has shown it. Returns false if this tab
/// lacks the other run.
pub fn reopen(page: Page, overlay: &Overlay, is_return: bool) -> bool {
    let branch_count = page.read(|playback| playback.branches().len());
    let last_shown = page.state::<Chosen>().0.get_untracked();

    // This reverses the mapping in `show`. If the overlay does not identify the runs, `last_shown` does.
    match overlay {
        Overlay::CompareModes(workload) => show(page, Pairing::Modes(*workload)),
        Overlay::CompareProgram => show(page, Pairing::Raft),
        Overlay::CompareRules => show(page, Pairing::Rules),
        Overlay::CompareBranch => {
            let Some(pairing) = branch_or_given_runs(last_shown, branch_count, is_return) else {
                // An open notice stays, because it may say that the run itself differs from the link.
                if page.notice.with_untracked(Option::is_none) {
                    page.inform("The run opens without its comparison.", "The link contains only one of the two runs.");
                }
                return false;
            };
            show(page, pairing);
        }
        // The caller passes only comparisons, so this is `CompareSettings`.
        _ => match last_shown {
            Some(contrast @ Pairing::Contrast(_)) => show(page, contrast),
            _ => vary(page, Knob::REPLICATION),
        },
    }
    true
}

/// Returns the runs for `Overlay::CompareBranch`, which stands for all runs that no URL contains.
fn branch_or_given_runs(last_shown: Option<Pairing>, branch_count: usize, is_return: bool) -> Option<Pairing> {
    match last_shown {
        Some(branch @ Pairing::Branch(index)) if index < branch_count => Some(branch),
        Some(given @ Pairing::Given(_)) if is_return => Some(given),
        // A link can name a scenario of the library with a fix, which is its first branch.
        _ if branch_count > 0 => Some(Pairing::Branch(0)),
        _ => None,
    }
}

/// Opens the dialog, or shows other runs in it, and lets the URL name them.
pub fn show(page: Page, pairing: Pairing) {
    page.contrast.set_if_new(pairing.contrast());
    page.dialog_content.set_if_new(Some(match pairing {
        // No URL contains these runs, but Back needs one to close the dialog.
        Pairing::Branch(_) | Pairing::Given(_) => Overlay::CompareBranch,
        Pairing::Contrast(_) => Overlay::CompareSettings,
        Pairing::Raft => Overlay::CompareProgram,
        Pairing::Rules => Overlay::CompareRules,
        Pairing::Modes(workload) => Overlay::CompareModes(workload),
    }));
    page.state::<Chosen>().0.set(Some(pairing));

    page.pause_behind_dialog();
    page.popover.set(None);
    page.dialog.set_if_new(Some(Dialog::Compare));
}

/// The dialog.
#[component]
pub fn CompareDialog() -> impl IntoView {
    let page = use_page();
    let is_unfolded = RwSignal::new(false);
    on_cleanup(move || {
        if page.state::<Resume>().0.take() == Some(page.visit.get_untracked()) {
            page.play();
        }
    });

    let runs = move || {
        let pairing = page.state::<Chosen>().0.get()?;
        let (at, played) = page.with(Model::moment_and_end);
        let played = played.max(page.with(|model| model.linked_end));

        Some(match page.read(|playback| Comparison::new(playback, pairing, at, played)) {
            Ok(comparison) => view! { <AnsweredRuns comparison is_unfolded /> }.into_any(),
            Err(why) => view! {
                <p class="warm" role="alert">
                    {t(why)}
                </p>
            }
            .into_any(),
        })
    };
    // Another URL can name other runs while the dialog stays open.
    let choices = move || {
        page.visit.track();
        view! { <Choices /> }
    };

    view! {
        <Modal title=texts::TITLE has_fields=true tools=move || view! { <Anew view=choices /> }>
            <Anew view=runs />
        </Modal>
    }
}

/// The runs, as soon as the user's program has played those that it must.
#[component]
fn AnsweredRuns(comparison: Comparison, is_unfolded: RwSignal<bool>) -> impl IntoView {
    let answered = with_answers(use_page(), comparison);
    let runs = move || match answered() {
        Some(comparison) => view! { <Runs comparison is_unfolded /> }.into_any(),
        None => view! { <p role="status">{t(texts::PROGRAM_PLAYS)}</p> }.into_any(),
    };

    view! { <Anew view=runs /> }
}

/// The content of the dialog for one choice of runs.
#[component]
fn Runs(comparison: Comparison, is_unfolded: RwSignal<bool>) -> impl IntoView {
    let is_busy = use_page().world(|world| world.is_under_heavy_load());
    let player = Player::new(comparison, if is_busy { Pace::REAL_TIME } else { Pace::DEFAULT });
    let sentence = Memo::new(move |_| player.read(verdict::sentence));

    // Screen readers do not announce the result during play, because it can then change all the time.
    let aria_live = move || if player.is_playing.get() { "off" } else { "polite" };

    view! {
        <div class="compare">
            <div class="compare-result">
                <h3 aria-live=aria_live>{move || t(sentence.get())}</h3>
                <p>{t(player.peek(texts::about))} " " {move || t(player.read(verdict::scope))}</p>
                <p class="warm">{move || t(player.read(texts::caveats))}</p>
                <ComparisonLink player />
            </div>
            <Pictures player />
            <When holds=move || player.read(Comparison::has_load)>
                <Charts player />
            </When>
            <Clock player />
            <FirstDifference player />
            <Expander name=texts::MORE open=is_unfolded class="fold-button" />
            <When holds=move || is_unfolded.get()>
                <MoreFigures player />
            </When>
        </div>
    }
}

/// The controls of the common clock.
#[component]
fn Clock(player: Player) -> impl IntoView {
    let at = move || player.read(|comparison| comparison.at);
    let millis = |time: Time| (time.0 / 1_000).to_string();
    let first_difference = move || player.read(Comparison::first_difference);

    let option = |(index, pace): (usize, Pace)| {
        view! {
            <option value=index selected=pace == player.pace.get_untracked()>
                {pace.name()}
            </option>
        }
    };

    view! {
        <div class="compare-time">
            <button class="primary" data-command="play" on:click=move |_| player.toggle()>
                {move || t(if player.is_playing.get() { texts::PAUSE } else { texts::PLAY })}
            </button>
            <select
                aria-label=t(texts::PACE)
                on:change=on_number(move |index| player.pace.set(Pace::ALL[index as usize]))
            >
                {Pace::ALL.into_iter().enumerate().map(option).collect_view()}
            </select>
            <input
                type="range"
                use:undo_on_scroll
                step="5"
                aria-label=t(texts::CLOCK)
                max=move || millis(player.read(|comparison| comparison.end))
                aria-valuetext=move || verbatim(moment(at()))
                prop:value=move || millis(at())
                on:input=on_number(move |millis| player.seek(Time::millis(millis)))
            />
            <span class="mono">{move || verbatim(moment(at()))}</span>
            <button
                hidden=player.peek(|comparison| comparison.sides.len() > 2)
                disabled=move || first_difference().is_none()
                on:click=move |_| player.seek(untrack(first_difference).unwrap_or_default())
            >
                {t(texts::TO_DIFFERENCE)}
            </button>
        </div>
    }
}
