//! The layout of the whiteboard, the editor of stories: its header, the task of an exercise, and other features' tools.
//! The sandbox gets its caption field and its strip of stops from here, too.

use leptos::prelude::*;
use raft_sim_scenario::text;

use super::header::{Brand, HelpAndShare, SafetySign};
use super::main_area::PictureArea;
use super::presentation::present_story;
use super::view_chunks::TOOL_VIEWS;
use crate::cluster_view::tools::DrawWallButton;
use crate::components::mode_switch::ModeSwitch;
use crate::components::place_link::{BackLink, ReadButton};
use crate::components::popover::PopoverButton;
use crate::dom::flow::{Anew, When};
use crate::dom::icons::DownIcon;
use crate::exercise::view::ExerciseCard;
use crate::host;
use crate::saved::stories_view::RecentStories;
use crate::state::keymap::Command;
use crate::state::page::{Page, use_page};
use crate::state::story::story_editor::StoryEditor;
use crate::state::workspace::popover::Popover;
use crate::text::common;
use crate::text::language::t;
use crate::timeline::transport::PlaygroundLink;
use crate::whiteboard::draft;
use crate::whiteboard::strip_view::{StoryCaption, StoryStrip, StoryTab};
use crate::whiteboard::view::{SavedWorkButton, StoryTitle, Whiteboard};

/// The parts of the whiteboard.
#[component]
pub fn WhiteboardParts() -> impl IntoView {
    let page = use_page();

    view! {
        <WhiteboardHeader />
        <When holds=move || is_exercise(page)>
            <section class="notes exercise-task" aria-label=t("Your task") tabindex="0">
                <ExerciseCard />
            </section>
        </When>
        // A narrow header has no room for these.
        <When holds=move || offers_saved_work(page)>
            <nav class="story-tools" aria-label=t("Saved work")>
                <StoryTitle />
                <ReadButton />
                <SavedWorkButton />
            </nav>
        </When>
        <Whiteboard picture=PictureArea tools=NetworkTools stories=RecentStories />
        <StoryStrip present=present_story />
    }
}

#[component]
fn WhiteboardHeader() -> impl IntoView {
    let page = use_page();
    let offers_rules = move || page.embed_options.allows(Command::Rules) && !is_exercise(page);
    let card = move || page.popover.get().map(|popover| TOOL_VIEWS.view(move |tools| (tools.card)(popover)));

    let brand = if page.is_embed {
        view! { <h1 class="unseen">{t(common::NAME)}</h1> }.into_any()
    } else {
        view! { <Brand /> }.into_any()
    };
    let links = || {
        if page.is_embed {
            page.embed_options.links.then(|| view! { <PlaygroundLink /> }).into_any()
        } else {
            view! { <HelpAndShare /> }.into_any()
        }
    };

    view! {
        <header class="top">
            <div>{brand} <BackLink /> {(!page.is_embed).then(|| view! { <StoryTitle /> })} <ReadButton /></div>
            {(!page.embed_options.readonly).then(|| view! { <ModeSwitch /> })}
            <div>
                <When holds=move || offers_saved_work(page)>
                    <SavedWorkButton />
                </When>
                <When holds=move || !page.embed_options.exam && !draft::hides_answer(page)>
                    <SafetySign has_chip=false />
                </When>
                <div class="pops">
                    <When holds=offers_rules>
                        <RulesButton />
                    </When>
                    <Anew view=card />
                </div>
                {links()}
            </div>
        </header>
    }
}

fn is_exercise(page: Page) -> bool {
    page.watch(|playback| !playback.scenario().goals.is_empty())
}

fn offers_saved_work(page: Page) -> bool {
    !page.is_embed && !is_exercise(page)
}

/// The caption field of the sandbox.
#[component]
pub fn SandboxStoryEditor() -> impl IntoView {
    // Focus the strip, not the caption field, which would swallow the sandbox's keys and open a phone's keyboard.
    if use_page().state::<StoryEditor>().wants_focus.take() {
        host::focus_soon("story-strip");
    }
    view! { <StoryCaption /> }
}

/// The sandbox's tab with the stops of its story.
#[component]
pub fn SandboxStops() -> impl IntoView {
    view! { <StoryTab present=present_story /> }
}

/// The button that opens the rules and the protocol settings. It says whether a rule is broken.
#[component]
fn RulesButton() -> impl IntoView {
    let page = use_page();
    let words = move || match page.cluster.with(|cluster| cluster.bugs.len() + cluster.rules.len()) {
        0 if page.watch(|playback| playback.world().has_programs()) => text!("Your Raft"),
        0 => text!("Correct Raft"),
        count => text!("Broken rules: {count}", count),
    };
    view! { <PopoverButton popover=Popover::Rules>{move || t(words())} <DownIcon /></PopoverButton> }
}

/// The buttons that partition and heal the network, and open the cluster's settings.
#[component]
fn NetworkTools() -> impl IntoView {
    let page = use_page();
    view! {
        {(!page.is_embed).then(|| view! { <DrawWallButton /> })}
        <When holds=move || page.cluster.with(|cluster| !cluster.cuts.is_empty())>
            <button on:click=move |_| page.heal()>{t("Heal links")}</button>
        </When>
        <PopoverButton popover=Popover::More>{t("More …")}</PopoverButton>
    }
}
