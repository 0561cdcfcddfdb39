//! The preview of an embed. It is drawn here, because the page's content security policy allows no iframe.

use std::sync::Arc;

use leptos::prelude::*;
use raft_library::trials::Trial;
use raft_sim_explain::export::Until;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::settings::Setting;
use raft_sim_scenario::text;

use super::embed_snippets::Run;
use super::export::MAX_EVENTS;
use super::preview::Preview;
use super::text as texts;
use crate::components::diagram_preview::DIAGRAM_PREVIEW;
use crate::components::load_charts::StillCharts;
use crate::dom::browser;
use crate::dom::icons::PlayIcon;
use crate::dom::widgets::OuterLink;
use crate::drawing::still::WidePicture;
use crate::state::workspace::DiagramKind;
use crate::text::language::{in_language, t};
use crate::text::setting_text;

/// The width at which a thumbnail is drawn, before a stylesheet shrinks it.
const THUMBNAIL_WIDTH: f64 = 600.0;

/// The width of the picture until its box is measured.
const MIN_WIDTH: f64 = 280.0;

/// The first moment of an embed with its dashboard, in its theme, as a link to the embed itself.
#[component]
pub fn EmbedPreview(
    story: Arc<Scenario>,
    until: Until,
    run: Run,
    #[prop(optional)] is_thumbnail: bool,
) -> impl IntoView {
    let min_width = if is_thumbnail { THUMBNAIL_WIDTH } else { MIN_WIDTH };
    let href = run.embed_url();
    let Run { has_logs, has_actions, diagram, theme, dashboard, inline, is_story, stop, is_chart_figure, .. } = run;

    let mut preview = Preview::of(&story, until, has_logs, MAX_EVENTS);
    match (&mut preview, inline) {
        (Some(preview), Some(inline)) => preview.make_inline(&inline),
        (Some(preview), None) if is_story && stop.is_none() => preview.add_cover(&story),
        (Some(preview), None) => preview.is_sandbox = has_actions,
        (None, _) => {}
    }

    let charts = match &preview {
        Some(preview) if dashboard.has_charts => {
            Some(view! { <StillCharts writes=preview.world().metrics().writes().cloned() /> })
        }
        _ => None,
    };

    let picture = preview.filter(|_| !is_chart_figure).map(|preview| {
        if let Some(kind) = diagram {
            let cover = if kind == DiagramKind::SpaceTime { preview.cover_position() } else { None };
            let position = cover.unwrap_or(preview.position()).clone();
            let diagram = DIAGRAM_PREVIEW.view(move |table| (table.draw)(kind, &position));
            return view! {
                <div class="diagram-preview" role="img" aria-label=t(texts::PREVIEW)>
                    {diagram}
                </div>
            }
            .into_any();
        }

        let preview = StoredValue::new_local(preview);
        let picture = Box::new(move |width: f64| {
            preview.with_value(|preview| preview.picture(width.max(min_width), in_language))
        });
        view! { <WidePicture picture sentences=Box::new(|| vec![texts::PREVIEW.into()]) /> }.into_any()
    });

    let question_of = |trial: &'static Trial| {
        view! {
            <p>
                <b>{t(trial.title)}</b>
                " "
                {t(trial.about)}
            </p>
        }
    };

    let control = |setting: &'static Setting| {
        view! { <p>{t(text!("Readers can change “{setting}”.", setting = setting_text::label(setting)))}</p> }
    };
    let controls = dashboard.settings.into_iter().filter_map(Setting::find).map(control).collect_view();

    let question = dashboard.trial.map(question_of);
    let (charts_above, charts_below) = if question.is_some() { (charts, None) } else { (None, charts) };

    view! {
        <OuterLink href class="form-preview">
            <div class="embed-preview" data-theme=theme.option()>
                {question}
                {charts_above}
                {picture}
                {charts_below}
                {controls}
            </div>
            <span>
                <PlayIcon />
                {t(texts::TRY)}
            </span>
        </OuterLink>
    }
}

/// The link to the example of lecture notes with inline embeds. The single-file page does not have them.
#[component]
pub fn ExampleNotesLink() -> impl IntoView {
    (!browser::is_one_file()).then(|| {
        view! {
            <OuterLink href="embed/notes.html" class="button">
                {t("Example lecture notes")}
            </OuterLink>
        }
    })
}
