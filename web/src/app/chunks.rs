//! The split points of the page: the tables of function pointers through which it calls the code of each chunk.
//!
//! A chunk is a part of the WebAssembly module that a release downloads on demand. A direct call would pull its code
//! into the caller's chunk, so callers use these tables, and only `chunk_contents.rs` names the functions.
//!
//! An `open` function returns false if it has refused its route. A `command` function returns whether the key had an
//! effect, or `None` to leave the key to `commands.rs`.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::web_sys::{Event, File};
use raft_core::ServerId;
use raft_library::recognition::Recognised;
use raft_library::trials::Trial;
use raft_sim_engine::share_link::route::{Overlay, Route};
use raft_sim_engine::timeline::compare::Contrast;
use raft_sim_explain::why::Question;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use crate::drawing::spacetime::Frame;
use crate::host::loading::split_points;
use crate::state::keymap::Command;
use crate::state::page::tasks::Task;
use crate::state::page::{Dialog, Model, Page};
use crate::state::place::activity::ShownAnswer;
use crate::state::selection::Selection;
use crate::state::selection::highlight::HighlightNotes;
use crate::state::workspace::DiagramKind;
use crate::state::workspace::popover::Popover;
use crate::state::workspace::side_panel::{Panel, PanelId};

split_points! {
    /// The dialogs, cards, panels and commands that a user of a link does not need.
    pub(super) static TOOLS: Tools in Tools {
        dialog: fn(Dialog) -> AnyView;
        card: fn(Popover) -> AnyView;
        panel: fn(PanelId) -> &'static Panel;
        story_session: fn() -> AnyView;
        story_editor: fn() -> AnyView;
        highlight_panel: fn() -> AnyView;
        open_trial: fn() -> AnyView;
        library_parts: fn() -> AnyView;
        answer_parts: fn() -> AnyView;
        task: fn(Page, Task) -> bool;
        command: fn(Page, Command);
        // The flag is true if this tab has shown the dialog before.
        open_overlay: fn(Page, &Overlay, bool) -> bool;
        find_answer: fn(&str, Option<&'static str>) -> Option<ShownAnswer>;
        recognise_story: fn(&Scenario) -> Option<Recognised>;
        find_trial: fn(&str) -> Result<&'static Trial, Text>;
        compare_clusters: fn(Page, Contrast);
        first_difference: fn() -> AnyView;
        open_files: fn(Page, Vec<File>);
        grade_drop: fn(Page, &Event);
        start_program: fn(Page);
        // It returns false if the user has no program.
        load_program: fn(Page) -> bool;
        follow_program: fn(Page);
        // The number is the real time of the frame in microseconds.
        follow_faults: fn(Page, u64);
        // The flag is true if more than positions can have changed.
        draw_highlight: fn(&mut Model, Page, Option<&Frame>, bool) -> HighlightNotes;
    }
}

split_points! {
    /// The views and keys of a lesson, and the frame of an exercise.
    pub(super) static COURSE: Course in Course {
        open: fn(Page, &Route) -> bool;
        command: fn(Page, Command) -> Option<bool>;
        head: fn() -> AnyView;
        exercise_parts: fn() -> AnyView;
        lesson_parts: fn() -> AnyView;
    }
}

split_points! {
    /// The views and keys of a level.
    pub(super) static GAME: Game in Game {
        open: fn(Page, &Route) -> bool;
        command: fn(Page, Command) -> Option<bool>;
        parts: fn() -> AnyView;
    }
}

split_points! {
    /// The views and keys of the whiteboard, and the runs that it starts with.
    pub(super) static WHITEBOARD: Whiteboard in Whiteboard {
        parts: fn() -> AnyView;
        command: fn(Page, Command) -> Option<bool>;
        template: fn(&str) -> Option<Arc<Scenario>>;
        linked_logs: fn(Page, &str) -> Option<Arc<Scenario>>;
    }
}

split_points! {
    /// The cards with their questions, the check of given logs, and a text's repairs.
    pub(super) static DETAILS: Details in Details {
        card: fn(Option<Selection>) -> AnyView;
        ask: fn(Page, Question);
        ask_about_speed: fn(Page);
        toggle_questions: fn(Page);
        show_refusal: fn(Page, ServerId);
        // The number is that of a message.
        show_arrival: fn(Page, u64);
        impossible_start: fn() -> AnyView;
        repair: fn(Page, &str) -> Option<String>;
    }
}

split_points! {
    /// The charts of a load, and the dashboard of an embed.
    pub(super) static CHARTS: Charts in Charts {
        load_charts: fn() -> AnyView;
        embed_dashboard: fn() -> AnyView;
    }
}

split_points! {
    /// The diagram of the roles, and the sequence diagram.
    pub(super) static DIAGRAMS: Diagrams in Diagrams {
        alone: fn(DiagramKind) -> AnyView;
        roles: fn() -> AnyView;
        // The number is the real time of the frame in microseconds.
        paint: fn(&mut Model, Page, u64);
    }
}
