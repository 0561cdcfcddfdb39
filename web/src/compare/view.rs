//! The dialog: the choice of runs, the result, the pictures, the charts, the clock, and the folded figures.

use leptos::prelude::*;
use raft_core::Time;

use super::answers::with_answers;
use super::choice::{Chosen, Resume};
use super::choices_view::Choices;
use super::comparison::Comparison;
use super::figures_view::{FirstDifference, MoreFigures};
use super::link_view::ComparisonLink;
use super::player::Player;
use super::runs_view::{Charts, Pictures};
use super::{text as texts, verdict};
use crate::components::modal::Modal;
use crate::dom::events::{on_number, undo_on_scroll};
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::Expander;
use crate::state::page::{Model, use_page};
use crate::state::playback::Pace;
use crate::text::common::moment;
use crate::text::language::{t, verbatim};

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
