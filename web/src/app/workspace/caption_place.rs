//! The place under the picture: the caption, or the one thing that matters more at this moment.

use leptos::prelude::*;

use crate::app::main_area::{HaltCard, StartWarning};
use crate::app::view_chunks::TOOL_VIEWS;
use crate::cluster_view::text::DRAW_NOW;
use crate::dom::flow::{Anew, When};
use crate::event_list::caption_view::CaptionLine;
use crate::exercise::current::has_card;
use crate::exercise::view::ExerciseCard;
use crate::rules::violation_card::{RulesOffBanner, StallCard, UnstableCard, ViolationLine};
use crate::signal::WithSome as _;
use crate::state::learning::quiz::Halt;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::text::language::t;

/// The main content of the place, in the order of precedence.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Content {
    HowToDraw,
    /// A text or question of the scenario.
    Halt,
    /// The field of the story editor.
    Field,
    Violation,
    Stall,
    Unstable,
    /// An exercise has its task instead of captions.
    Task,
    Caption,
}

/// The place. It has a fixed height, unless it holds a task or a question.
#[component]
pub fn CaptionPlace(is_violation_new: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let shown = Memo::new(move |_| choose_content(page, is_violation_new.get()));

    // The style sheet sizes the place by this attribute.
    let content_kind = move || {
        if has_card(page) {
            "task"
        } else if shown.get() == Content::Halt || is_at_script_end(page) {
            "question"
        } else if matches!(shown.get(), Content::Caption | Content::Stall | Content::Unstable) {
            "caption"
        } else {
            "notice"
        }
    };

    let content = move || match shown.get() {
        Content::HowToDraw => view! { <p class="hint says">{t(DRAW_NOW)}</p> }.into_any(),
        Content::Halt => view! { <HaltCard /> }.into_any(),
        // The hidden caption still emphasizes the things that it names in the picture.
        Content::Field => view! {
            <div hidden>
                <CaptionLine />
            </div>
        }
        .into_any(),
        Content::Violation => view! { <ViolationLine /> }.into_any(),
        Content::Stall => view! { <StallCard /> }.into_any(),
        Content::Unstable => view! { <UnstableCard /> }.into_any(),
        Content::Task => view! { <StartWarning /> }.into_any(),
        Content::Caption => view! {
            <StartWarning />
            <CaptionLine />
        }
        .into_any(),
    };

    view! {
        // Long texts scroll here, also by keyboard.
        <div class="notes caption-place" data-holds=content_kind tabindex="0">
            <RulesOffBanner />
            <ExerciseCard />
            <Anew view=content />
            <ScriptEndCard />
            <When holds=move || page.shows_story_editor()>{TOOL_VIEWS.view(|tools| (tools.story_editor)())}</When>
        </div>
    }
}

fn choose_content(page: Page, is_violation_new: bool) -> Content {
    if page.is_drawing.get() {
        Content::HowToDraw
    } else if waits_at_text(page) {
        Content::Halt
    } else if page.shows_story_editor() {
        Content::Field
    } else if is_violation_new {
        Content::Violation
    } else if page.watch(|playback| playback.world().stall().is_some()) {
        Content::Stall
    } else if page.watch(|playback| playback.world().unstable().is_some()) {
        Content::Unstable
    } else if has_task(page) {
        Content::Task
    } else {
        Content::Caption
    }
}

/// Returns true if the run waits at a question, or at a text that the story editor does not show.
fn waits_at_text(page: Page) -> bool {
    let is_caption = |said: &String| page.read(Playback::captions).iter().any(|(_, caption)| caption == said);
    page.halt.with_some(|halt| match halt {
        Halt::Violated => false,
        Halt::Said(said) => !(page.shows_story_editor() && is_caption(said)),
        Halt::Asked(_) | Halt::Program(_) => true,
    })
}

fn has_task(page: Page) -> bool {
    page.watch(|playback| !playback.scenario().goals.is_empty())
}

fn is_at_script_end(page: Page) -> bool {
    page.halt.with(Option::is_none) && page.watch(Playback::is_stranded)
}

/// The choice of how to deliver messages after the last step of a scenario that delivers each one itself.
#[component]
fn ScriptEndCard() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || is_at_script_end(page)>
            <div class="script-end" role="group" aria-labelledby="script-end">
                <span id="script-end" role="status">
                    {t("No steps are left. How should messages be delivered now?")}
                </span>
                <button class="primary" on:click=move |_| page.let_flow()>
                    {t("Auto")}
                </button>
                <button on:click=move |_| page.go_by_hand()>{t("By hand")}</button>
            </div>
        </When>
    }
}
