//! The logic in each chunk, a part of the WebAssembly module that a release downloads on demand.
//!
//! `split_functions!` fills a table of `chunks.rs` with functions. Linking a table makes it available to its callers.

use raft_library::recognition::recognise;
use raft_library::trials::Trial;

use super::chunks::{
    COURSE, Course, DETAILS, Details, EVENT_LINES, EventLines, GAME, Game, TOOLS, Tools, WHITEBOARD, Whiteboard,
};
use super::{commands, overlays, own_program, tasks, url};
use crate::controls::random_faults;
use crate::event_list::visible_lines;
use crate::host::loading::split_functions;
use crate::saved::store;
use crate::whiteboard::session::StoryStore;
use crate::{answers, compare, course, game, whiteboard, why};

/// The store of all stories, from the whiteboard and from the sandbox.
const STORY_STORE: StoryStore = StoryStore { load: store::load_story, save: store::save_story };

split_functions! {
    TOOLS: Tools {
        task = tasks::tool_task;
        command = commands::tool_command;
        open_overlay = overlays::open_overlay;
        find_answer = answers::shown::find;
        recognise_story = recognise;
        find_trial = Trial::find;
        compare_clusters = |page, contrast| compare::choice::show(page, compare::comparison::Pairing::Contrast(contrast));
        start_program = own_program::start;
        load_program = own_program::load;
        follow_program = own_program::follow;
        follow_faults = random_faults::follow;
        follow_story = |page| whiteboard::sandbox::follow(page, STORY_STORE);
    }
}

split_functions! {
    EVENT_LINES: EventLines {
        follow = visible_lines::follow;
    }
}

split_functions! {
    COURSE: Course {
        open = course::navigation::open;
        command = course::navigation::command;
    }
}

split_functions! {
    GAME: Game {
        open = game::table::open;
        command = game::table::command;
    }
}

split_functions! {
    WHITEBOARD: Whiteboard {
        command = whiteboard::story::command;
        template = whiteboard::draft::template;
        linked_logs = whiteboard::draft::linked_logs;
        follow = |page| whiteboard::story::follow(page, STORY_STORE);
    }
}

split_functions! {
    DETAILS: Details {
        ask = why::inquiry::ask;
        ask_about_speed = why::inquiry::ask_about_speed;
        toggle_questions = why::inquiry::toggle;
        repair = url::repair::repair;
    }
}

/// Links all tables of the logic, for a page without views.
#[cfg(test)]
pub(super) fn link_logic() {
    EventLines::link();
    Course::link();
    course::chunks::CourseCards::link();
    crate::exercise::chunks::ExerciseWork::link();
    Game::link();
    Whiteboard::link();
    Details::link();
    Tools::link();
    crate::exercise::chunks::ExerciseTools::link();
    crate::state::run::library_texts::LibraryTexts::link();
}
