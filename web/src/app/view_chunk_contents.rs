//! The views in each chunk, and the linking of the chunks.
//!
//! `split_functions!` fills a table of `view_chunks.rs` with functions, and `chunks!` assigns all tables to the chunks.

use leptos::prelude::*;

use super::bars::OpenCard;
use super::chunks::{Course, Details, EventLines, Game, Tools, Whiteboard};
use super::diagrams::{self, DiagramAlone};
use super::dialogs::OpenDialog;
use super::embed_dashboard::EmbedDashboard;
use super::sandbox_chunk::Sandbox;
use super::view_chunks::{
    CHARTS, COURSE_VIEWS, Charts, CourseViews, DETAIL_VIEWS, DIAGRAMS, DetailViews, Diagrams, GAME_VIEWS, GameViews,
    TOOL_VIEWS, ToolViews, WHITEBOARD_VIEWS, WhiteboardViews,
};
use super::{cards, dropped_file, library, play, side_panel, talk, whiteboard_frame};
use crate::answers::chunks::AnswerTools;
use crate::cluster_view::menu::Menu;
use crate::components::diagram_preview::DiagramPreview;
use crate::components::load_charts::LoadCharts;
use crate::components::term_view::GlossaryCards;
use crate::course::chunks::CourseCards;
use crate::exercise::chunks::{ExerciseTools, ExerciseWork};
use crate::exercise::view_chunks::{ExerciseCards, QuizTools};
use crate::host::loading::split_functions;
use crate::library::chunks::LibraryTools;
use crate::roles::view::RolesDiagram;
use crate::state::run::library_texts::LibraryTexts;
use crate::why::chunks::WhyTools;
use crate::{answers, course, grade, highlights, inspector, rules};

split_functions! {
    TOOL_VIEWS: ToolViews {
        dialog = |dialog| view! { <OpenDialog dialog /> }.into_any();
        card = |popover| view! { <OpenCard popover /> }.into_any();
        panel = side_panel::tool_panel;
        story_editor = || whiteboard_frame::SandboxStoryEditor().into_any();
        highlight_panel = || highlights::view::HighlightPanel().into_any();
        open_trial = || crate::trials::view::OpenTrial().into_any();
        library_parts = || library::LibraryParts().into_any();
        answer_parts = || answers::view::AnswerParts().into_any();
        first_difference = || rules::first_difference_view::FirstDifferenceCard().into_any();
        open_files = dropped_file::open;
        grade_drop = grade::view::take_drop;
        draw_highlight = highlights::view::draw_highlight;
        check_log = crate::trace::view::open_text;
    }
}

split_functions! {
    COURSE_VIEWS: CourseViews {
        head = || course::lesson_view::LessonHead().into_any();
        exercise_parts = || play::TaskParts().into_any();
        lesson_parts = || talk::LessonParts().into_any();
    }
}

split_functions! {
    GAME_VIEWS: GameViews {
        parts = || play::LevelParts().into_any();
    }
}

split_functions! {
    WHITEBOARD_VIEWS: WhiteboardViews {
        parts = || whiteboard_frame::WhiteboardParts().into_any();
    }
}

split_functions! {
    DETAIL_VIEWS: DetailViews {
        card = cards::loaded_part;
        show_refusal = inspector::exchange_view::show_refusal;
        show_arrival = inspector::exchange_view::show_arrival;
        impossible_start = || rules::violation_card::ImpossibleStartCard().into_any();
    }
}

split_functions! {
    CHARTS: Charts {
        load_charts = || LoadCharts().into_any();
        embed_dashboard = || EmbedDashboard().into_any();
    }
}

split_functions! {
    DIAGRAMS: Diagrams {
        alone = |kind| view! { <DiagramAlone kind /> }.into_any();
        roles = || view! { <RolesDiagram is_alone=false /> }.into_any();
        paint = diagrams::paint;
    }
}

/// Declares the tables that arrive with each chunk.
macro_rules! chunks {
    ($($chunk:ident: $($table:ident),*;)*) => {
        /// Links a chunk whose files the loader has downloaded. Returns false if the browser refuses one of them.
        #[cfg(feature = "split")]
        #[wasm_bindgen::prelude::wasm_bindgen]
        pub async fn link_chunk(name: String) -> bool {
            $(
                // The attribute moves this function into the chunk, and makes it async.
                #[wasm_split_helpers::wasm_split($chunk, fallible)]
                fn $chunk() -> Result<(), wasm_split_helpers::SplitLoaderError> {
                    $($table::link();)*
                    Ok(())
                }
            )*

            match name.as_str() {
                $(stringify!($chunk) => $chunk().await.is_ok(),)*
                _ => false,
            }
        }

        /// Links all chunks of a page that is one module.
        #[cfg(not(feature = "split"))]
        pub(super) fn link_all() {
            $($($table::link();)*)*
        }
    };
}

chunks! {
    sandbox: Sandbox, EventLines;
    course: Course, CourseViews, CourseCards, ExerciseWork, ExerciseCards, EventLines;
    game: Game, GameViews;
    board: Whiteboard, WhiteboardViews;
    details: Details, DetailViews, GlossaryCards;
    charts: Charts;
    diagrams: Diagrams, DiagramPreview;
    menu: Menu;
    tools: Tools, ToolViews, AnswerTools, ExerciseTools, QuizTools, LibraryTools, LibraryTexts, WhyTools;
}
