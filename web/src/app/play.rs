//! The layouts of a level of the game and of an exercise. Both show a task and the picture, without the sandbox's
//! tools.

use leptos::prelude::*;

use super::cards::CardPlace;
use super::header::Brand;
use super::main_area::PictureArea;
use super::text as texts;
use super::write_raft::WriteRaftParts;
use crate::cluster_view::text::DRAW_NOW;
use crate::cluster_view::tools::DrawWallButton;
use crate::components::sentence::PointingSentence;
use crate::dom::flow::When;
use crate::event_list::caption_view;
use crate::exercise::quiz_view::QuizCard;
use crate::exercise::rule_view::RuleTaskCard;
use crate::exercise::text as exercise_text;
use crate::exercise::view::ExerciseCard;
use crate::game::board_view::GameBoard;
use crate::game::view::{LevelHead, LevelStrip, LevelTask};
use crate::state::page::use_page;
use crate::text::common;
use crate::text::language::t;
use crate::timeline::transport::StepButtons;

/// The parts of a level.
#[component]
pub fn LevelParts() -> impl IntoView {
    let page = use_page();
    let header = if page.is_embed {
        view! { <h1>{t(common::NAME)}</h1> }.into_any()
    } else {
        view! {
            <Brand />
            <LevelHead />
        }
        .into_any()
    };

    view! {
        <header class=if page.is_embed { "unseen" } else { "top" }>{header}</header>
        <LevelTask />
        <main class="stage" aria-label=t(texts::CLUSTER)>
            <PictureArea />
            <GameBoard />
        </main>
        <CardPlace />
        <LevelStrip />
    }
}

/// The parts of an exercise. One that asks only for rules has the layout of "Write Raft".
#[component]
pub fn TaskParts() -> impl IntoView {
    let page = use_page();
    let asks_only_rules = move || page.watch(|playback| playback.scenario().goals.is_empty());
    view! {
        <When holds=asks_only_rules fallback=|| view! { <ExerciseParts /> }>
            <WriteRaftParts />
        </When>
    }
}

/// The parts of an exercise under the header: its task, the picture with its menus, and the playback controls.
#[component]
fn ExerciseParts() -> impl IntoView {
    let page = use_page();
    view! {
        <main class="stage" aria-label=t(texts::CLUSTER)>
            <div class="notes exercise-task" tabindex="0">
                <ExerciseCard />
            </div>
            <RuleTaskCard />
            <PictureArea />
            <div class="picture-tools">
                <DrawWallButton />
                <When holds=move || page.cluster.with(|cluster| !cluster.cuts.is_empty())>
                    <button class="small" on:click=move |_| page.heal()>
                        {t("Heal links")}
                    </button>
                </When>
                <small>{t(exercise_text::HOW)}</small>
                <span class="space" />
                <button class="small quiet" on:click=move |_| page.choose_all_tools()>
                    {t("All tools")}
                </button>
            </div>
        </main>
        <ExerciseStrip />
    }
}

/// The strip under the picture of an exercise: a text or question of the scenario, otherwise what happens.
#[component]
fn ExerciseStrip() -> impl IntoView {
    let page = use_page();
    let caption = caption_view::present(page);

    // A paused exercise names its latest event. While time runs, events follow each other too quickly to be read.
    let sentence = move || {
        if page.is_drawing.get() {
            DRAW_NOW.into()
        } else if page.playing.get() {
            caption.get().text
        } else {
            page.event_list.with(|list| list.last_news().map(|line| line.title.clone()).unwrap_or_default())
        }
    };
    let paragraph = move || {
        view! {
            <p>
                <PointingSentence text=sentence />
            </p>
        }
    };
    let controls = view! { <StepButtons /> }.into_any();

    view! {
        <CardPlace />
        <section class="talk speech" aria-label=t("What happens")>
            <When holds=move || page.halt.with(Option::is_some) fallback=paragraph>
                <QuizCard />
            </When>
            {controls}
        </section>
    }
}
