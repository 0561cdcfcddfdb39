//! The split points of the views, like those of the logic in `chunks.rs`. `view_chunk_contents.rs` names the functions.

use leptos::prelude::*;
use leptos::web_sys::{Event, File};
use raft_core::ServerId;

use crate::components::panel::Panel;
use crate::drawing::spacetime::Frame;
use crate::host::loading::split_points;
use crate::state::page::{Dialog, Model, Page};
use crate::state::selection::Selection;
use crate::state::selection::highlight::HighlightNotes;
use crate::state::workspace::popover::Popover;
use crate::state::workspace::{DiagramKind, PanelId};

split_points! {
    /// The dialogs, cards and panels that a user of a link does not need.
    pub(super) static TOOL_VIEWS: ToolViews in Tools {
        dialog: fn(Dialog) -> AnyView;
        card: fn(Popover) -> AnyView;
        panel: fn(PanelId) -> &'static Panel;
        story_editor: fn() -> AnyView;
        highlight_panel: fn() -> AnyView;
        open_trial: fn() -> AnyView;
        library_parts: fn() -> AnyView;
        answer_parts: fn() -> AnyView;
        first_difference: fn() -> AnyView;
        open_files: fn(Page, Vec<File>);
        grade_drop: fn(Page, &Event);
        // The flag is true if more than positions can have changed.
        draw_highlight: fn(&mut Model, Page, Option<&Frame>, bool) -> HighlightNotes;
        check_log: fn(Page, &str);
    }
}

split_points! {
    /// The views of a lesson, and the frame of an exercise.
    pub(super) static COURSE_VIEWS: CourseViews in Course {
        head: fn() -> AnyView;
        exercise_parts: fn() -> AnyView;
        lesson_parts: fn() -> AnyView;
    }
}

split_points! {
    /// The views of a level.
    pub(super) static GAME_VIEWS: GameViews in Game {
        parts: fn() -> AnyView;
    }
}

split_points! {
    /// The views of the whiteboard.
    pub(super) static WHITEBOARD_VIEWS: WhiteboardViews in Whiteboard {
        parts: fn() -> AnyView;
    }
}

split_points! {
    /// The cards, and the check of given logs.
    pub(super) static DETAIL_VIEWS: DetailViews in Details {
        card: fn(Option<Selection>) -> AnyView;
        show_refusal: fn(Page, ServerId);
        // The number is that of a message.
        show_arrival: fn(Page, u64);
        impossible_start: fn() -> AnyView;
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
