//! The split points of the page: the tables of function pointers through which it calls the code of each chunk.
//!
//! A chunk is a part of the WebAssembly module that a release downloads on demand. A direct call would pull its code
//! into the caller's chunk, so callers use these tables, and only `chunk_contents.rs` names the functions.
//! `view_chunks.rs` has the tables of the views.
//!
//! An `open` function returns false if it has refused its route. A `command` function returns whether the key had an
//! effect, or `None` to leave the key to `commands.rs`.

use std::sync::Arc;

use raft_library::recognition::Recognised;
use raft_library::trials::Trial;
use raft_sim_engine::share_link::route::{Overlay, Route};
use raft_sim_engine::timeline::compare::Contrast;
use raft_sim_explain::why::Question;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use crate::host::loading::split_points;
use crate::state::keymap::Command;
use crate::state::page::tasks::Task;
use crate::state::page::{Model, Page};
use crate::state::place::activity::ShownAnswer;

split_points! {
    /// The tasks, commands and programs that a user of a link does not need.
    pub(super) static TOOLS: Tools in Tools {
        task: fn(Page, Task) -> bool;
        command: fn(Page, Command);
        // The flag is true if this tab has shown the dialog before.
        open_overlay: fn(Page, &Overlay, bool) -> bool;
        find_answer: fn(&str, Option<&'static str>) -> Option<ShownAnswer>;
        recognise_story: fn(&Scenario) -> Option<Recognised>;
        find_trial: fn(&str) -> Result<&'static Trial, Text>;
        compare_clusters: fn(Page, Contrast);
        start_program: fn(Page);
        // It returns false if the user has no program.
        load_program: fn(Page) -> bool;
        follow_program: fn(Page);
        // The number is the real time of the frame in microseconds.
        follow_faults: fn(Page, u64);
        follow_story: fn(Page);
    }
}

split_points! {
    /// The lines of the event list. An exercise shows the latest one, so the course's chunk brings them too.
    pub(super) static EVENT_LINES: EventLines in Sandbox {
        follow: fn(&Model, Page, bool, u64);
    }
}

split_points! {
    /// The opening and the keys of a lesson.
    pub(super) static COURSE: Course in Course {
        open: fn(Page, &Route) -> bool;
        command: fn(Page, Command) -> Option<bool>;
    }
}

split_points! {
    /// The opening and the keys of a level.
    pub(super) static GAME: Game in Game {
        open: fn(Page, &Route) -> bool;
        command: fn(Page, Command) -> Option<bool>;
    }
}

split_points! {
    /// The state and the keys of the whiteboard, and the runs that it starts with.
    pub(super) static WHITEBOARD: Whiteboard in Whiteboard {
        command: fn(Page, Command) -> Option<bool>;
        template: fn(&str) -> Option<Arc<Scenario>>;
        linked_logs: fn(Page, &str) -> Option<Arc<Scenario>>;
        follow: fn(Page);
    }
}

split_points! {
    /// The questions of a card, and a text's repairs.
    pub(super) static DETAILS: Details in Details {
        ask: fn(Page, Question);
        ask_about_speed: fn(Page);
        toggle_questions: fn(Page);
        repair: fn(Page, &str) -> Option<String>;
    }
}
