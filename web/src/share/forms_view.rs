//! The forms of a run for course material: an iframe, a component, a picture and slides, each with its preview.
//!
//! The first two are embeds. They share their fields, which edit an [`EmbedForm`].

use std::sync::Arc;

use leptos::prelude::*;
use raft_library::trials::OPENING_TIME;
use raft_sim_engine::share_link::route::Place;
use raft_sim_explain::export::{Excerpt, Until, linked};

use super::embed_form::{EmbedForm, Opening, Source};
use super::embed_snippets::{Run, Theme};
use super::export::{MAX_EVENTS, picture_link};
use super::inline_embed::InlineEmbed;
use super::known_embeds::KnownEmbed;
use super::moments::{Moment, MomentField, TickBox, moments};
use super::picture_view::PictureForm;
use super::preview_view::EmbedPreview;
use super::settings_view::SettingsChoice;
use super::stop_links_view::{EmbedChoice, IdField, StopField, StopLinks, StoryEmbeds};
use super::{subject_view, text as texts};
use crate::dom::browser;
use crate::dom::copy_and_save::{CopyField, file_url};
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::{Anew, When};
use crate::host::scheduler;
use crate::signal::{SetIfNew as _, react};
use crate::state::embed_options::STAGED_HEIGHT;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;
use crate::state::sharing::link_base;
use crate::state::sharing::share_form::{ChosenForm, Form};
use crate::state::workspace::DiagramKind;
use crate::text::common;
use crate::text::language::{in_language, t};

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
    let has_logs = RwSignal::new(source(page) == Source::Sandbox || page.embeds_logs_of(&page.scenario()));

    let button = move |(form, name, purpose)| {
        view! {
            <button
                aria-pressed=move || (chosen.get() == Some(form)).to_string()
                on:click=move |_| chosen.set(Some(form))
            >
                <b>{t(name)}</b>
                <small>{t(purpose)}</small>
            </button>
        }
    };

    let chosen_form = move || {
        let form = chosen.get()?;

        // Another part of the page can open the dialog at a form.
        scheduler::soon(|| {
            if let Some(button) = browser::find(".forms [aria-pressed=true]") {
                browser::focus_on(&button);
            }
        });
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
            Form::Frame | Form::Component if page.scenario().programs.are_needed() => {
                view! { <p class="tool-refusal">{t(texts::EMBED_LACKS_PROGRAM)}</p> }.into_any()
            }
            Form::Frame | Form::Component => {
                let is_component = form == Form::Component;
                let embeds = StoryEmbeds::load(page);
                let fields = move || {
                    // Each known embed has choices of its own, so the fields start anew with it.
                    let known = embeds.chosen();
                    view! { <EmbedFields is_component has_logs is_story embeds known /> }
                };
                view! {
                    {is_component.then(|| view! { <EmbedChoice embeds /> })}
                    <Anew view=fields />
                }
                .into_any()
            }
        })
    };

    view! {
        <section class="field forms" aria-labelledby="forms-label">
            <h3 id="forms-label">{t(texts::FORMS)}</h3>
            <div class="doors">{FORMS.into_iter().map(button).collect_view()}</div>
            <When holds=move || chosen.get().is_some()>
                <subject_view::CaptionWarning />
            </When>
            <Anew view=chosen_form />
        </section>
    }
}

/// A form that embeds the run, with the choice of its first moment and of its parts. The component of a story starts as
/// the `known` embed.
#[component]
fn EmbedFields(
    is_component: bool,
    has_logs: RwSignal<bool>,
    is_story: RwSignal<bool>,
    embeds: StoryEmbeds,
    known: Option<KnownEmbed>,
) -> impl IntoView {
    let page = use_page();
    let moments = moments(page);
    let choices: Vec<_> = moments.iter().map(|moment| moment.name.clone()).collect();
    let source = source(page);

    let mut first_form = EmbedForm {
        source,
        is_component,
        has_logs_by_default: page.embeds_logs_of(&page.scenario()),
        has_charts: page.layout.get_untracked() == Layout::Tools && page.read(Playback::has_load_series),
        has_actions: true,
        restarts_trial: true,
        stop_count: subject_view::stop_count(page),
        proposed_stop: proposed_stop(page),
        diagram: untrack(|| page.story_diagram()),
        theme: themes(is_component)[0].0,
        ..EmbedForm::default()
    };
    if let Some(known) = known
        && is_component
        && first_form.stop_count > 0
    {
        first_form = known.restore(first_form);
        // Only a whole story can be inline.
        first_form.is_inline &= is_story.get_untracked();
        has_logs.set(first_form.has_logs);
    }

    let form = RwSignal::new(first_form);
    let mut was_inline = false;
    react(move || {
        let form = form.get();
        // The change that gives it a box counts too, or it would open inline again.
        was_inline |= form.is_inline;
        if is_component && was_inline && !form.id.is_empty() {
            embeds.remember(&form);
        }
    });

    // The other parts of the dialog share these two choices.
    react(move || {
        form.set_if_new(EmbedForm { has_logs: has_logs.get(), is_story: is_story.get(), ..form.get_untracked() })
    });

    let id = field(form, |form| &mut form.id);
    let shows_links = RwSignal::new(false);

    // Only an embed with a box can open at the beginning, so the choices change with `is_inline`. The proposed stop
    // changes with the diagram.
    let chosen_stop = field(form, |form| &mut form.chosen_stop);
    let first_stop = Memo::new(move |_| form.with(|form| form.takes_stop().then_some(usize::from(form.is_inline))));
    let diagram = Memo::new(move |_| form.with(EmbedForm::diagram));
    let stop_field = move || {
        let first = first_stop.get()?;
        diagram.track();
        let form = form.get_untracked();
        Some(view! { <StopField first last=form.stop_count shown=form.stop().unwrap_or(0) chosen=chosen_stop /> })
    };

    view! {
        <div class="with">
            <Anew view=stop_field />
            <span hidden=move || !form.with(EmbedForm::takes_diagram)>
                <DiagramField chosen=field(form, |form| &mut form.diagram) />
            </span>
            <span class="with" hidden=move || form.with(|form| form.is_staged() || form.diagram().is_some())>
                <span hidden=move || form.with(EmbedForm::opening) != Opening::Moment>
                    <MomentField name=texts::STARTS choices chosen=field(form, |form| &mut form.moment) />
                </span>
                <TickBox name=texts::WITH_LOGS is_on=has_logs />
            </span>
            <When holds=move || source == Source::Sandbox>
                <TickBox name="With the action buttons" is_on=field(form, |form| &mut form.has_actions) />
            </When>
            <When holds=move || form.with(EmbedForm::takes_dashboard)>
                <TickBox name="With the charts" is_on=field(form, |form| &mut form.has_charts) />
                <When holds=move || matches!(source, Source::Trial(_))>
                    <TickBox name="Without my changes" is_on=field(form, |form| &mut form.restarts_trial) />
                </When>
            </When>
            <When holds=move || form.with(EmbedForm::takes_chart_figure)>
                <TickBox name="Only the charts" is_on=field(form, |form| &mut form.has_only_charts) />
            </When>
            <When holds=move || form.with(EmbedForm::takes_inline)>
                <TickBox name=texts::INLINE is_on=field(form, |form| &mut form.is_inline) />
            </When>
            <When holds=move || form.with(|form| form.is_inline)>
                <TickBox name=texts::WITH_CAPTIONS is_on=field(form, |form| &mut form.has_captions) />
            </When>
            <When holds=move || form.with(EmbedForm::takes_poster)>
                <TickBox name="With a picture while it loads" is_on=field(form, |form| &mut form.has_poster) />
            </When>
            <When holds=move || form.with(EmbedForm::takes_slide)>
                <TickBox name=texts::FOR_SLIDE is_on=field(form, |form| &mut form.is_slide) />
            </When>
            <When holds=move || form.with(EmbedForm::takes_block)>
                <TickBox name=texts::AS_BLOCK is_on=field(form, |form| &mut form.is_block) />
            </When>
            <ThemeField is_component theme=field(form, |form| &mut form.theme) />
        </div>
        <When holds=move || form.with(|form| form.takes_dashboard() && !form.is_chart_figure())>
            <SettingsChoice chosen=field(form, |form| &mut form.settings) />
        </When>
        <When holds=move || is_component && form.with(|form| form.is_inline)>
            <IdField id embeds is_block=Signal::derive(move || form.with(|form| form.is_block)) />
        </When>
        <Anew view=move || preview_and_code(page, &form.get(), &moments, embeds, shows_links) />
    }
}

/// Returns the signal through which a control edits one choice of the form. It starts with the form's value, and from
/// then on only writes to the form, so nothing else may change that choice.
fn field<T: Clone + Send + Sync + 'static>(
    form: RwSignal<EmbedForm>,
    select: fn(&mut EmbedForm) -> &mut T,
) -> RwSignal<T> {
    let value = RwSignal::new(select(&mut form.get_untracked()).clone());
    react(move || {
        let mut changed = form.get_untracked();
        *select(&mut changed) = value.get();
        form.set_if_new(changed);
    });
    value
}

fn source(page: Page) -> Source {
    if page.has_lesson() {
        Source::Chapter
    } else if page.layout.get_untracked() == Layout::Whiteboard {
        Source::Whiteboard
    } else if let Some(trial) = untrack(|| page.trial()) {
        Source::Trial(trial)
    } else if subject_view::stops(page).is_empty() && page.scenario().goals.is_empty() {
        Source::Sandbox
    } else {
        Source::Run
    }
}

/// Returns the stop that a reader sees or has passed last, from 1. An author has usually just written the ending, and
/// gets stop 1.
fn proposed_stop(page: Page) -> usize {
    let stop = match page.bookmark.get_untracked() {
        Some(bookmark) => bookmark.stop,
        None if let Some(lesson) = page.lesson.get_untracked() => {
            lesson.script.stops().len().min(lesson.stop_index + 1)
        }
        None if subject_view::is_in_editor(page) => 1,
        None => page.read(Playback::stops_passed),
    };
    stop.max(1)
}

fn preview_and_code(
    page: Page,
    form: &EmbedForm,
    moments: &[Moment],
    embeds: StoryEmbeds,
    shows_links: RwSignal<bool>,
) -> Option<AnyView> {
    let moment = form.linked_moment(moments.get(form.moment)?.linked);
    let (route, until) = match form.opening() {
        Opening::Trial(trial) => (Place::Trial(trial.name.into()).into(), Until::Time(OPENING_TIME)),
        _ => (subject_view::route(page, moment), moment.until(&page.shared_scenario())),
    };

    // The preview draws this story at this position.
    let (story, until) = match page.lesson.get_untracked() {
        Some(lesson) => {
            let stop = match form.opening() {
                Opening::Story => lesson.script.stops().get(form.stop().unwrap_or(1) - 1)?,
                _ => lesson.stop(),
            };
            (Arc::new(stop.run.scenario().clone()), Until::Event(stop.event))
        }
        None => (page.shared_scenario(), until),
    };

    let measured =
        form.inline_choice().map(|choice| (InlineEmbed::measure(&story, choice, MAX_EVENTS, in_language), choice));
    let inline = measured.as_ref().map(|(measured, choice)| {
        let inline = InlineEmbed::of(measured, *choice, in_language);
        match page.lesson.get_untracked() {
            Some(lesson) => inline.with_stops_of(&lesson.script, in_language),
            None => inline,
        }
    });
    let poster_file =
        (form.has_poster && form.takes_poster()).then(|| page.file_name(&format!("-{}.svg", form.stop().unwrap_or(1))));
    let poster = poster_file.clone().zip(measured).and_then(|(file, (measured, _))| {
        let excerpt = Excerpt::of_story(&story, None, until, MAX_EVENTS)?;
        let svg = linked(&measured.poster(excerpt.end(), page.has_lesson()), &picture_link(page, route.clone()));
        Some(view! { <PosterDownload svg file /> })
    });

    let plain = Run::of_route(link_base::get(), &route, page.shared_title(common::NAME));
    let run = form.applied_to(Run { picture: hosted_picture(page), inline, poster: poster_file, ..plain });
    let code = form.code(&run, &route);

    // Only the component's script can make a link move an embed.
    let has_links = form.is_component && form.is_inline;
    let stop_links = has_links.then(|| view! { <StopLinks run=run.clone() open=shows_links embeds /> });

    let lacks_script = form.is_component && link_base::is_single_file(&run.page);
    let rows = if form.is_block { 5 } else { 2 };
    let parts = view! {
        <CopyField id="share-embed" name=texts::CODE rows text=move || code.clone() />
        {lacks_script.then(|| view! { <p role="note">{t(texts::NEEDS_FOLDER)}</p> })}
        {poster}
        {stop_links}
        <EmbedPreview story until run />
    };
    Some(parts.into_any())
}

/// The button that saves the picture which the code names.
#[component]
fn PosterDownload(svg: String, file: String) -> impl IntoView {
    view! {
        <p class="with">
            <a class="button" href=file_url(&svg) download=file>
                {t("Save the picture")}
            </a>
            {t("Put this file beside your page.")}
        </p>
    }
}

/// Returns the name of the open story, if the host of the links has its picture.
fn hosted_picture(page: Page) -> Option<&'static str> {
    // A development build lacks these pictures. It also lacks `data-docs`, the URL of the reference pages.
    let is_release = link_base::public_url().is_some() || browser::root().has_attribute("data-docs");
    if is_release { subject_view::library_story(page) } else { None }
}

/// Returns the themes with their names, the default first. An iframe cannot follow its page.
fn themes(is_component: bool) -> &'static [(Theme, &'static str)] {
    const THEMES: &[(Theme, &str)] = &[
        (Theme::Page, texts::PAGES_THEME),
        (Theme::Light, "light"),
        (Theme::Dark, "dark"),
        (Theme::System, texts::READERS_THEME),
    ];
    if is_component { THEMES } else { &THEMES[1..] }
}

/// The choice between the cluster and a diagram.
#[component]
fn DiagramField(chosen: RwSignal<Option<DiagramKind>>) -> impl IntoView {
    const DIAGRAMS: [Option<DiagramKind>; 3] = [None, Some(DiagramKind::Roles), Some(DiagramKind::SpaceTime)];
    let is_chosen = move |index: usize| DIAGRAMS[index] == chosen.get_untracked();

    view! {
        <Labelled name="Shows">
            <select on:change=on_number(move |index| chosen.set(DIAGRAMS[index as usize]))>
                <Choice value="0".to_owned() name="Cluster" is_chosen=is_chosen(0) />
                <Choice value="1".to_owned() name="Diagram of the roles" is_chosen=is_chosen(1) />
                <Choice value="2".to_owned() name="Sequence diagram" is_chosen=is_chosen(2) />
            </select>
        </Labelled>
    }
}

/// The choice of an embed's colours.
#[component]
fn ThemeField(is_component: bool, theme: RwSignal<Theme>) -> impl IntoView {
    let themes = themes(is_component);
    let choice = |(index, (offered, name)): (usize, (Theme, &'static str))| {
        view! { <Choice value=index.to_string() name is_chosen=offered == theme.get_untracked() /> }
    };
    let choices = themes.iter().copied().enumerate().map(choice).collect_view();

    view! {
        <Labelled name="Theme">
            <select on:change=on_number(move |index| theme.set(themes[index as usize].0))>{choices}</select>
        </Labelled>
    }
}

/// Returns the field with the embed code of a level.
pub fn level_embed_code(fragment: String, title: String) -> AnyView {
    let code =
        move || Run::of_link(link_base::get(), &format!("#{fragment}"), title.clone()).frame(STAGED_HEIGHT as i32);
    view! { <CopyField id="share-embed" name=texts::CODE rows=2 text=code /> }.into_any()
}
