//! The forms of a run for course material: a frame, a component, a picture and slides, each with its preview.

use leptos::prelude::*;
use raft_core::Time;
use raft_library::trials::OPENING_TIME;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_explain::export::Until;
use raft_sim_scenario::labels::Labelled;

use super::embed_snippets::Run;
use super::export::cluster_picture;
use super::moments::{Moment, MomentField, TickBox, moments};
use super::picture_view::PictureForm;
use super::settings_view::SettingsChoice;
use super::{subject_view, text as texts};
use crate::dom::flow::{Anew, When};
use crate::dom::icons::PlayIcon;
use crate::dom::take_away::{CopyField, url_of};
use crate::dom::widgets::OuterLink;
use crate::dom::{browser, scheduler};
use crate::state::activity::Layout;
use crate::state::app_state::use_page;
use crate::state::embed_options::dashboard::Dashboard;
use crate::state::embed_options::{STAGED_HEIGHT, is_about_logs};
use crate::state::playback::Playback;
use crate::state::share_form::{ChosenForm, Form};
use crate::text::common;
use crate::text::language::t;

/// The forms, each with its name and its use.
const FORMS: [(Form, &str, &str); 4] = [
    (Form::Frame, texts::FRAME, texts::FRAME_USE),
    (Form::Component, texts::COMPONENT, texts::COMPONENT_USE),
    (Form::Picture, texts::PICTURE, texts::PICTURE_USE),
    (Form::Slides, texts::SLIDES, texts::SLIDES_USE),
];

/// The buttons of the forms, and the chosen form. `slides` creates the form with the slides.
#[component]
pub fn Forms(slides: ViewFn, is_story: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let ChosenForm(chosen) = *page.state::<ChosenForm>();
    on_cleanup(move || chosen.set(None));
    let has_logs = RwSignal::new(page.labelled().is_drawn() || is_about_logs(&page.scenario()));
    let button = move |(form, name, used)| {
        view! {
            <button
                aria-pressed=move || (chosen.get() == Some(form)).to_string()
                on:click=move |_| chosen.set(Some(form))
            >
                <b>{t(name)}</b>
                <small>{t(used)}</small>
            </button>
        }
    };
    let shown = move || {
        let form = chosen.get()?;
        // Another part of the page can open the dialog at a form.
        scheduler::soon(|| browser::find(".forms [aria-pressed=true]").iter().for_each(browser::focus_on));
        browser::reveal(".forms");
        Some(match form {
            Form::Slides => slides.run(),
            Form::Picture => view! { <PictureForm has_logs /> }.into_any(),
            _ => view! { <EmbedForm form has_logs is_story /> }.into_any(),
        })
    };
    view! {
        <section class="field forms" aria-labelledby="forms-label">
            <h3 id="forms-label">{t(texts::FORMS)}</h3>
            <div class="doors">{FORMS.into_iter().map(button).collect_view()}</div>
            <When holds=move || chosen.get().is_some()>
                <subject_view::CaptionWarning />
            </When>
            <Anew view=shown />
        </section>
    }
}

/// A form that embeds the run, with the choice of its first moment and of its parts.
#[component]
fn EmbedForm(form: Form, has_logs: RwSignal<bool>, is_story: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let moments = moments(page);
    let choices: Vec<_> = moments.iter().map(|moment| moment.name.clone()).collect();
    // The whiteboard always has its logs.
    let is_whiteboard = page.layout.get_untracked() == Layout::Whiteboard;
    let chosen = RwSignal::new(0);
    let is_block = RwSignal::new(false);
    let trial = if is_whiteboard { None } else { untrack(|| page.trial()) };
    let restarts_trial = RwSignal::new(trial.is_some());
    let is_sandbox = page.layout.get_untracked() == Layout::Tools;
    let has_charts = RwSignal::new(is_sandbox && page.read(Playback::has_load_series));
    let settings = RwSignal::new(Vec::new());
    // The viewer and the whiteboard have no dashboard.
    let takes_dashboard = move || !is_whiteboard && !is_story.get();
    let result = move || {
        let &Moment { at, until, digest, .. } = moments.get(chosen.get())?;
        let is_story = is_story.get();
        let is_drawn = page.labelled().is_drawn();
        let mut link =
            if is_story || is_whiteboard { subject_view::link(page, is_story) } else { page.link_at(at, digest) };
        let mut until = match (is_story, is_whiteboard) {
            (true, _) if is_drawn => Until::FirstStop,
            (true, _) => Until::Event(0),
            (false, true) => until,
            (false, false) => Until::Time(at),
        };
        let mut dashboard = Dashboard::default();
        if takes_dashboard() {
            dashboard = Dashboard { has_charts: has_charts.get(), trial, settings: settings.get() };
            if let Some(trial) = trial
                && restarts_trial.get()
            {
                link = Route::from(Place::Trial(trial.name.into())).to_string();
                until = Until::Time(OPENING_TIME);
            }
        }
        let title = untrack(|| page.title_or(common::NAME));
        let has_logs = has_logs.get() || is_whiteboard;
        let names_view = has_logs != (is_drawn || is_about_logs(&page.scenario()));
        let run = Run { has_logs, names_view, dashboard, ..Run::of_link(browser::published(), &link, title) };
        let is_block = is_block.get();
        let code = match form {
            Form::Component if is_block => {
                run.code_block(&page.text(), (!is_story && at > Time::ZERO).then(|| at.to_string()))
            }
            Form::Component => run.component(),
            _ => run.frame(if is_whiteboard { STAGED_HEIGHT as i32 } else { run.height() }),
        };
        let is_local = run.is_local();
        let notes = move || is_local.then(|| view! { <small>{t(texts::LOCAL)}</small> });
        let rows = if is_block { 5 } else { 2 };
        Some(view! {
            <EmbedPreview story=page.labelled() until run />
            <CopyField id="share-embed" name=texts::CODE rows text=move || code.clone() notes />
        })
    };
    view! {
        <div class="with">
            <span class="with" hidden=is_whiteboard>
                <span hidden=move || is_story.get() || restarts_trial.get()>
                    <MomentField name=texts::STARTS choices chosen />
                </span>
                <TickBox name=texts::WITH_LOGS is_on=has_logs />
            </span>
            <When holds=takes_dashboard>
                <TickBox name="With the charts" is_on=has_charts />
                {trial.is_some().then(|| view! { <TickBox name="Without my changes" is_on=restarts_trial /> })}
            </When>
            // A code block has only the scenario, without the card of a trial.
            {(form == Form::Component && trial.is_none())
                .then(|| view! { <TickBox name=texts::AS_BLOCK is_on=is_block /> })}
        </div>
        <When holds=takes_dashboard>
            <SettingsChoice chosen=settings />
        </When>
        <Anew view=result />
    }
}

/// The first picture of an embed, as a link to the embed itself. The policy of the page allows no frame.
#[component]
pub fn EmbedPreview(story: Labelled, until: Until, run: Run) -> impl IntoView {
    let svg = cluster_picture(&story, until, run.has_logs).map(|(svg, _)| svg);
    view! {
        <OuterLink href=run.embed_url() class="form-preview">
            {svg.map(|svg| view! { <img src=url_of("image/svg+xml", &svg) alt=t(texts::PREVIEW) /> })}
            <span>
                <PlayIcon />
                {t(texts::TRY)}
            </span>
        </OuterLink>
    }
}

/// Returns the field with the embed code of a level.
pub fn level_embed_code(fragment: String, title: String) -> AnyView {
    let code = Run::of_link(browser::published(), &format!("#{fragment}"), title).frame(STAGED_HEIGHT as i32);
    view! { <CopyField id="share-embed" name=texts::CODE rows=2 text=move || code.clone() /> }.into_any()
}
