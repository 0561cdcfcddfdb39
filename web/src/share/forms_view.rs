//! The forms of a run for course material: a frame, a component, a picture and slides, each with its preview.

use leptos::prelude::*;
use raft_core::Time;
use raft_library::trials::OPENING_TIME;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_explain::export::Until;
use raft_sim_scenario::labels;

use super::embed_snippets::{Run, Theme};
use super::moments::{Moment, MomentField, TickBox, moments};
use super::picture_view::PictureForm;
use super::preview_view::EmbedPreview;
use super::settings_view::SettingsChoice;
use super::{subject_view, text as texts};
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::{Anew, When};
use crate::dom::take_away::CopyField;
use crate::dom::{browser, scheduler};
use crate::state::activity::Layout;
use crate::state::app_state::{Page, use_page};
use crate::state::embed_options::STAGED_HEIGHT;
use crate::state::embed_options::dashboard::Dashboard;
use crate::state::link_base;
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
    let has_logs = RwSignal::new(page.embeds_logs_of(&page.labelled()));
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
            Form::Slides => {
                let slides = slides.clone();
                let deck = move || {
                    page.title.track();
                    link_base::track();
                    slides.run()
                };
                view! { <Anew view=deck /> }.into_any()
            }
            Form::Picture => {
                let picture = move || {
                    page.title.track();
                    view! { <PictureForm has_logs /> }
                };
                view! { <Anew view=picture /> }.into_any()
            }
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
    // The whiteboard and a chapter have a layout of their own, which always has the logs.
    let is_lesson = page.has_lesson();
    let is_staged = is_lesson || page.layout.get_untracked() == Layout::Whiteboard;
    let chosen = RwSignal::new(0);
    let is_block = RwSignal::new(false);
    let is_slide = RwSignal::new(false);
    let theme = RwSignal::new(Theme::Light);
    let trial = if is_staged { None } else { untrack(|| page.trial()) };
    let restarts_trial = RwSignal::new(trial.is_some());
    let is_sandbox = page.layout.get_untracked() == Layout::Tools;
    let has_charts = RwSignal::new(is_sandbox && page.read(Playback::has_load_series));
    let settings = RwSignal::new(Vec::new());
    // Only the sandbox has a dashboard.
    let takes_dashboard = move || !is_staged && !is_story.get();
    // A code block has only the scenario, without the card of a trial or the other runs of a chapter.
    let takes_block = form == Form::Component && trial.is_none() && !is_lesson;
    let result = move || {
        let &Moment { at, until, digest, .. } = moments.get(chosen.get())?;
        let is_story = is_story.get();
        let is_drawn = page.labelled().is_drawn();
        let mut link =
            if is_story || is_staged { subject_view::link(page, is_story) } else { page.link_at(at, digest) };
        let mut until = match (is_story, is_staged) {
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
        let mut story = page.labelled();
        if let Some(lesson) = page.lesson.get_untracked() {
            let stop = if is_story { lesson.script.stops().first()? } else { lesson.stop() };
            story = labels::Labelled::plain(stop.run.scenario().clone());
            until = Until::Event(stop.event);
        }
        let title = page.shared_title(common::NAME);
        let has_logs = has_logs.get() || is_staged;
        let names_view = !is_lesson && has_logs != page.embeds_logs_of(&page.labelled());
        let run = Run {
            has_logs,
            is_story: is_story && !is_lesson,
            names_view,
            dashboard,
            theme: theme.get(),
            is_slide: is_slide.get(),
            picture: hosted_picture(page),
            ..Run::of_link(link_base::get(), &link, title)
        };
        let is_block = is_block.get();
        let code = match form {
            Form::Component if is_block => {
                run.code_block(&page.text(), (!is_story && at > Time::ZERO).then(|| at.to_string()))
            }
            Form::Component => run.component(),
            _ => run.frame(if is_staged { STAGED_HEIGHT as i32 } else { run.height() }),
        };
        let lacks_script = form == Form::Component && link_base::is_single_file(&run.page);
        let rows = if is_block { 5 } else { 2 };
        Some(view! {
            <EmbedPreview story until run />
            <CopyField id="share-embed" name=texts::CODE rows text=move || code.clone() />
            {lacks_script.then(|| view! { <p role="note">{t(texts::NEEDS_FOLDER)}</p> })}
        })
    };
    view! {
        <div class="with">
            <span class="with" hidden=is_staged>
                <span hidden=move || is_story.get() || restarts_trial.get()>
                    <MomentField name=texts::STARTS choices chosen />
                </span>
                <TickBox name=texts::WITH_LOGS is_on=has_logs />
            </span>
            <When holds=takes_dashboard>
                <TickBox name="With the charts" is_on=has_charts />
                {trial.is_some().then(|| view! { <TickBox name="Without my changes" is_on=restarts_trial /> })}
            </When>
            <When holds=move || form == Form::Component && !is_block.get()>
                <TickBox name=texts::FOR_SLIDE is_on=is_slide />
            </When>
            <When holds=move || takes_block && !is_slide.get()>
                <TickBox name=texts::AS_BLOCK is_on=is_block />
            </When>
            <ThemeField theme />
        </div>
        <When holds=takes_dashboard>
            <SettingsChoice chosen=settings />
        </When>
        <Anew view=result />
    }
}

/// Returns the name of the open story, if the host of the links has its picture.
fn hosted_picture(page: Page) -> Option<&'static str> {
    // A development build has neither these pictures nor reference pages.
    let is_release = link_base::public_url().is_some() || browser::root().has_attribute("data-docs");
    if is_release { subject_view::library_story(page) } else { None }
}

/// The choice of an embed's colours.
#[component]
fn ThemeField(theme: RwSignal<Theme>) -> impl IntoView {
    const THEMES: [(Theme, &str); 3] =
        [(Theme::Light, "light"), (Theme::Dark, "dark"), (Theme::System, texts::READERS_THEME)];
    let choice = |(index, (_, name)): (usize, (Theme, &'static str))| {
        view! { <Choice value=index.to_string() name is_chosen=index == 0 /> }
    };
    let choices = THEMES.into_iter().enumerate().map(choice).collect_view();
    view! {
        <Labelled name="Theme">
            <select on:change=on_number(move |index| theme.set(THEMES[index as usize].0))>{choices}</select>
        </Labelled>
    }
}

/// Returns the field with the embed code of a level.
pub fn level_embed_code(fragment: String, title: String) -> AnyView {
    let code =
        move || Run::of_link(link_base::get(), &format!("#{fragment}"), title.clone()).frame(STAGED_HEIGHT as i32);
    view! { <CopyField id="share-embed" name=texts::CODE rows=2 text=code /> }.into_any()
}
