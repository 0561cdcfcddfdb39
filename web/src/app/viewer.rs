//! The layout of the viewer, on the page, in an embed and in a presentation. It shows a story (a scenario with
//! captions), or the answer to a question from the search field.

use leptos::prelude::*;

use super::cards::CardPlace;
use super::embed_inline::{InlineControls, PassedQuestion};
use super::header::{Brand, HelpAndShare, ScenarioChooser};
use super::main_area::PictureArea;
use super::view_chunks::TOOL_VIEWS;
use super::{presentation, text as texts};
use crate::answers::own_cluster_view::OwnClusterCard;
use crate::components::place_link::BackLink;
use crate::dom::direction::directed;
use crate::dom::flow::Anew;
use crate::dom::widgets::CloseButton;
use crate::exercise::quiz_view::StoryQuestion;
use crate::library::related_view::RelatedCards;
use crate::library::search_text;
use crate::library::search_view::SearchField;
use crate::state::page::use_page;
use crate::state::place::activity::Layout;
use crate::text::common;
use crate::text::language::{authored, t};
use crate::timeline::transport::PlaygroundLink;
use crate::viewer::caption_view::StoryCaption;
use crate::viewer::contents_view::{EndChoices, StoryHead};
use crate::viewer::controls_view::StoryControls;
use crate::viewer::margin_view::StoryMargin;

/// The header, the picture, and the parts of a story or an answer around it.
#[component]
pub fn ViewerParts(layout: Layout) -> impl IntoView {
    let page = use_page();
    let is_inline = page.embed_options.is_inline && layout == Layout::Viewer;
    let hides_caption = is_inline && !page.embed_options.has_caption;

    let parts = match layout {
        Layout::Answer => view! {
            {TOOL_VIEWS.view(|tools| (tools.answer_parts)())}
            <CardPlace />
        }
        .into_any(),
        _ if is_inline => view! {
            <StoryCaption question=PassedQuestion />
            {page.embed_options.has_controls().then(InlineControls)}
            <StoryMargin />
            <CardPlace />
        }
        .into_any(),
        _ => view! {
            <StoryCaption question=StoryQuestion />
            <StoryControls />
            <EndChoices>
                <RelatedCards />
            </EndChoices>
            <StoryMargin />
            <CardPlace />
        }
        .into_any(),
    };

    let header = if page.is_embed || layout == Layout::Present {
        view! { <SlimHeader /> }.into_any()
    } else {
        view! { <ViewerHeader has_search=layout == Layout::Answer /> }.into_any()
    };

    view! {
        {header}
        <main class="viewer" class:is-inline=is_inline class:hides-caption=hides_caption aria-label=t(texts::CLUSTER)>
            <StoryHead />
            <div class="stage">
                // The menus have headings of the next level.
                <h2 class="unseen">{t(texts::CLUSTER)}</h2>
                {(layout != Layout::Present).then(|| view! { <OwnClusterCard /> })}
                <PictureArea />
            </div>
            {parts}
        </main>
    }
}

#[component]
fn ViewerHeader(has_search: bool) -> impl IntoView {
    let page = use_page();
    let edit_button = move || {
        page.version.track();
        (page.is_in_viewer() && page.can_edit_story()).then(|| {
            view! {
                <button class="quiet edit-copy" on:click=move |_| page.edit_story()>
                    {t(page.edit_label())}
                </button>
            }
        })
    };

    view! {
        <header class="top viewer-top">
            <Brand />
            <BackLink />
            <ScenarioChooser />
            <span class="space" />
            {has_search.then(|| view! { <SearchField id="question" resting=search_text::ASK /> })}
            <Anew view=edit_button />
            <button class="experiment" aria-label=t(common::TO_SANDBOX) on:click=move |_| page.experiment()>
                <span>{t(common::TO_SANDBOX)}</span>
                <span>{t("Experiment")}</span>
            </button>
            <HelpAndShare />
        </header>
    }
}

/// The title, and the way out of an embed or a presentation.
#[component]
fn SlimHeader() -> impl IntoView {
    let page = use_page();
    let end = move || presentation::toggle(page);
    // An inline embed has this link among its controls.
    let has_link = page.is_embed && page.embed_options.links && !page.embed_options.is_inline;
    let hides_title = !page.embed_options.has_story_title;
    let title = move || directed(authored(page.title_or(common::UNTITLED_STORY)));

    view! {
        <header class="viewer-title">
            <h1 class:unseen=hides_title>{title}</h1>
            {has_link.then(|| view! { <PlaygroundLink /> })}
            {(!page.is_embed).then(|| view! { <CloseButton name="End the presentation" close=end /> })}
        </header>
    }
}
