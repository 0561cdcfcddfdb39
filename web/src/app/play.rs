//! The layouts of a level of the game and of an exercise. Both show a task and the picture, without the sandbox's
//! tools.

use leptos::prelude::*;

use super::header::Brand;
use super::main_area::PictureArea;
use super::talk::SpeechStrip;
use super::text as texts;
use super::write_raft::WriteRaftParts;
use crate::cluster_view::tools::DrawWallButton;
use crate::course::rule_course_view;
use crate::dom::flow::When;
use crate::exercise::text as exercise_text;
use crate::exercise::view::ExerciseCard;
use crate::game::board_view::GameBoard;
use crate::game::view::{LevelHead, LevelStrip, LevelTask};
use crate::state::app_state::use_page;
use crate::text::common;
use crate::text::language::t;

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
        <LevelStrip />
    }
}

/// The parts of an exercise, or of a step of "Write Raft".
#[component]
pub fn TaskParts() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || rule_course_view::is_step(page) fallback=|| view! { <ExerciseParts /> }>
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
        <SpeechStrip />
    }
}
