//! The menu of trials, and the card with the question, the controls and the results of the open one.

use std::ops::Range;

use leptos::prelude::*;
use raft_core::Time;
use raft_library::trials::{Control, Figure, Measurement, Periods, TRIALS, Trial};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::settings::Setting;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scope, text};

use super::text as texts;
use crate::components::move_leader::MoveLeader;
use crate::components::setting_control::SettingControl;
use crate::components::slow_writes_link::SlowWritesLink;
use crate::dom::dropdown::Dropdown;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::CloseButton;
use crate::host::{self, scheduler};
use crate::state::page::{Page, use_page};
use crate::state::workspace::SETTINGS;
use crate::text::language::t;

/// The id of the card's heading.
const HEADING: &str = "trial-title";

/// The menu "Try this". An embed shows only the run that its author chose.
#[component]
pub fn TrialMenu() -> impl IntoView {
    let page = use_page();
    let open = RwSignal::new(false);

    let item = move |trial: &'static Trial| {
        let choose = move |_| {
            open.set(false);
            start(page, trial);
        };
        view! {
            <button class="trial-item" on:click=choose>
                <b>{t(trial.title)}</b>
                " "
                <small>{t(trial.about)}</small>
            </button>
        }
    };

    (!page.is_embed).then(|| {
        view! {
            <Dropdown name="Try this" open>
                {TRIALS.iter().map(item).collect_view()}
            </Dropdown>
        }
    })
}

fn start(page: Page, trial: &'static Trial) {
    // The new run replaces the clicked button, whose event must end first.
    scheduler::soon(move || {
        page.go(start_route(page, trial));
        page.restore_poster();
        host::focus_soon(HEADING);
    });
}

/// Returns the start of a trial. In an embed, that includes the changes and the moment that its author chose.
fn start_route(page: Page, trial: &Trial) -> Route {
    let place = Place::Trial(trial.name.into());
    if page.is_embed
        && let Ok(embedded) = Route::parse(&host::fragment())
        && (embedded.place == place || embedded.trial.as_deref() == Some(trial.name))
    {
        return embedded;
    }
    place.into()
}

/// The card of the open trial, if there is one.
#[component]
pub fn OpenTrial() -> impl IntoView {
    let page = use_page();
    let trial = Memo::new(move |_| page.trial());
    view! { <Anew view=move || trial.get().map(|trial| view! { <TrialCard trial /> }) /> }
}

#[component]
fn TrialCard(trial: &'static Trial) -> impl IntoView {
    let page = use_page();
    let close = move || {
        host::focus(&SETTINGS.tab());
        scheduler::soon(move || close_trial(page));
    };
    let control = |control: &Control| view! { <TrialControl control=*control /> };

    view! {
        <section class="trial" aria-labelledby=HEADING>
            <div class="trial-question">
                <div class="trial-head">
                    <h2 id=HEADING tabindex="-1">
                        {t(trial.title)}
                    </h2>
                    <When holds=move || !page.embed_options.readonly>
                        <button class="small quiet" on:click=move |_| start(page, trial)>
                            {t("Start again")}
                        </button>
                    </When>
                    {(!page.is_embed).then(|| view! { <CloseButton name="Close the trial" close /> })}
                </div>
                <p>{t(trial.about)}</p>
                {trial.controls.iter().map(control).collect_view()}
            </div>
            <Results trial />
        </section>
    }
}

#[component]
fn TrialControl(control: Control) -> impl IntoView {
    let find_setting = |name| Setting::find(name).expect("a trial names only known settings");
    match control {
        Control::Setting(name) => view! { <SettingControl setting=find_setting(name) /> }.into_any(),
        Control::Latency(from, to) => {
            let on = vec![Scope::Link { from, to }, Scope::Link { from: to, to: from }];
            let label = text!("Latency {from}–{to}", from, to);
            view! { <SettingControl setting=find_setting("latency") on label /> }.into_any()
        }
        Control::MoveLeader => view! { <MoveLeader /> }.into_any(),
    }
}

/// Returns the figures of a period. A period in the past needs a replay, so it is measured only once for each run.
fn measure(page: Page, period: Memo<Option<Range<Time>>>) -> Memo<Option<Measurement>> {
    Memo::new(move |_| {
        page.version.track();
        let period = period.get()?;
        page.read(|playback| Measurement::of(playback.timeline(), &period))
    })
}

/// The figures before and after the latest change, and their reason.
#[component]
fn Results(trial: &'static Trial) -> impl IntoView {
    let page = use_page();
    let periods = Memo::new(move |_| page.watch(|playback| Periods::of(playback.run())));
    let before = measure(page, Memo::new(move |_| periods.get().before));
    let after = measure(page, Memo::new(move |_| periods.get().after));
    let elections_note = Memo::new(move |_| trial.unexpected_elections(&before.get()?, &after.get()?));
    let status = Memo::new(move |_| status_line(page, trial, &periods.get(), elections_note));

    let row = move |&figure: &Figure| {
        view! {
            <tr>
                <th scope="row">{t(texts::name(figure))}</th>
                <td>{move || t(texts::value(figure, before.get()))}</td>
                <td>{move || t(texts::value(figure, after.get()))}</td>
            </tr>
        }
    };

    let status_text = move || status.get().map(Text::from).or_else(|| elections_note.get()).unwrap_or_default();

    view! {
        <div class="trial-results">
            <table>
                <thead>
                    <tr>
                        <td></td>
                        <th scope="col">{t("Before")}</th>
                        <th scope="col">{t("After")}</th>
                    </tr>
                </thead>
                <tbody>{trial.figures.iter().map(row).collect_view()}</tbody>
            </table>
            <small>{t(texts::PERIODS)}</small>
            <p role="status">{move || t(status_text())}</p>
            <When holds=move || trial.has_load() && status.get().is_none()>
                <SlowWritesLink />
            </When>
        </div>
    }
}

/// Returns the next thing to do, or the trial's reason. An exam hides the reason, and so do unexpected elections and a
/// change that it does not cover.
fn status_line(
    page: Page,
    trial: &Trial,
    periods: &Periods,
    elections_note: Memo<Option<Text>>,
) -> Option<&'static str> {
    if !periods.has_change {
        return Some(texts::MAKE_CHANGE);
    }
    if periods.after.is_none() {
        return Some(if page.playing.get() { texts::MEASURING } else { texts::PLAY_TO_MEASURE });
    }

    let has_reason = page.watch(|playback| trial.explains_latest_change(playback.run()));
    let shows_reason = has_reason && elections_note.with(Option::is_none) && !page.embed_options.exam;
    shows_reason.then_some(trial.why)
}

/// Removes the trial's card, and keeps its run.
fn close_trial(page: Page) {
    // The link that opened the run would bring the card back.
    page.update(|model| model.origin = None);
    page.change_sandbox(|sandbox| sandbox.trial = None);
}
