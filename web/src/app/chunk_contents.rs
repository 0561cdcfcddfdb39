//! The contents of each chunk, a part of the WebAssembly module that a release downloads on demand.
//!
//! `split_functions!` fills a table of `chunks.rs` with functions, and `chunks!` assigns the tables to the chunks.
//! Linking a chunk makes its tables available to their callers.

use leptos::prelude::*;
use raft_library::recognition::recognise;
use raft_library::trials::Trial;

use super::bars::OpenCard;
use super::chunks::{
    CHARTS, COURSE, Charts, Course, DETAILS, DIAGRAMS, Details, Diagrams, GAME, Game, TOOLS, Tools, WHITEBOARD,
    Whiteboard,
};
use super::diagrams::{self, DiagramAlone};
use super::dialogs::{self, OpenDialog};
use super::embed_dashboard::EmbedDashboard;
use super::{
    cards, commands, dropped_file, library, own_program, play, side_panel, talk, tasks, url, whiteboard_frame,
};
use crate::answers::chunks::AnswerTools;
use crate::cluster_view::menu::Menu;
use crate::components::diagram_preview::DiagramPreview;
use crate::components::load_charts::LoadCharts;
use crate::components::term_view::GlossaryCards;
use crate::controls::random_faults_view;
use crate::course::chunks::CourseCards;
use crate::exercise::chunks::{ExerciseCards, ExerciseTools};
use crate::host::loading::split_functions;
use crate::library::chunks::LibraryTools;
use crate::roles::view::RolesDiagram;
use crate::state::run::library_texts::LibraryTexts;
use crate::why::chunks::WhyTools;
use crate::{answers, compare, course, game, grade, highlights, inspector, rules, whiteboard, why};

split_functions! {
    TOOLS: Tools {
        dialog = |dialog| view! { <OpenDialog dialog /> }.into_any();
        card = |popover| view! { <OpenCard popover /> }.into_any();
        panel = side_panel::tool_panel;
        story_session = || whiteboard_frame::StorySession().into_any();
        story_editor = || whiteboard_frame::SandboxStoryEditor().into_any();
        highlight_panel = || highlights::view::HighlightPanel().into_any();
        open_trial = || crate::trials::view::OpenTrial().into_any();
        library_parts = || library::LibraryParts().into_any();
        answer_parts = || answers::view::AnswerParts().into_any();
        task = tasks::tool_task;
        command = commands::tool_command;
        open_overlay = dialogs::open_overlay;
        find_answer = answers::shown::find;
        recognise_story = recognise;
        find_trial = Trial::find;
        compare_clusters = |page, contrast| compare::view::show(page, compare::comparison::Pairing::Contrast(contrast));
        first_difference = || rules::first_difference::FirstDifferenceCard().into_any();
        open_files = dropped_file::open;
        grade_drop = grade::view::take_drop;
        start_program = own_program::start;
        load_program = own_program::load;
        follow_program = own_program::follow;
        follow_faults = random_faults_view::follow;
        draw_highlight = highlights::view::draw_highlight;
    }
}

split_functions! {
    COURSE: Course {
        open = course::navigation::open;
        command = course::navigation::command;
        head = || course::lesson_view::LessonHead().into_any();
        exercise_parts = || play::TaskParts().into_any();
        lesson_parts = || talk::LessonParts().into_any();
    }
}

split_functions! {
    GAME: Game {
        open = game::table::open;
        command = game::table::command;
        parts = || play::LevelParts().into_any();
    }
}

split_functions! {
    WHITEBOARD: Whiteboard {
        parts = || whiteboard_frame::WhiteboardParts().into_any();
        command = whiteboard::story::command;
        template = whiteboard::draft::template;
        linked_logs = whiteboard::draft::linked_logs;
    }
}

split_functions! {
    DETAILS: Details {
        card = cards::loaded_part;
        ask = why::inquiry::ask;
        ask_about_speed = why::inquiry::ask_about_speed;
        toggle_questions = why::inquiry::toggle;
        show_refusal = inspector::exchange_view::show_refusal;
        show_arrival = inspector::exchange_view::show_arrival;
        impossible_start = || rules::violation_card::ImpossibleStartCard().into_any();
        repair = url::repair::repair;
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
    course: Course, CourseCards, ExerciseCards;
    game: Game;
    board: Whiteboard;
    details: Details, GlossaryCards;
    charts: Charts;
    diagrams: Diagrams, DiagramPreview;
    menu: Menu;
    tools: Tools, AnswerTools, ExerciseTools, LibraryTools, LibraryTexts, WhyTools;
}
