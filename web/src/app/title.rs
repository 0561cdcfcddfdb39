//! The title of the tab.

use raft_sim_engine::share_link::route::Overlay;
use raft_sim_scenario::text::Text;

use super::missing;
use crate::library::{self, Section};
use crate::state::page::Page;
use crate::state::place::activity::Activity;
use crate::state::place::screen_route::overlay;
use crate::text::common;
use crate::text::language::t;
use crate::{compare, exam, game, grade, trace, whiteboard};

/// Returns the title of the tab, and subscribes to it.
pub fn title(page: Page) -> String {
    let subject: Text = match (overlay(page), page.activity()) {
        (Some(overlay), _) => title_of_overlay(&overlay).into(),
        (None, Activity::Home) => return t(common::NAME),
        (None, Activity::Library(library)) => match Section::named(library.section) {
            Some(Section::Start) | None => library::text::TITLE.into(),
            Some(section) => section.words().0.into(),
        },
        (None, Activity::Lesson(lesson)) => lesson.title,
        (None, Activity::Level(game)) => game.title.clone(),
        (None, Activity::Missing(route)) => missing::explain(&route).heading,
        (None, Activity::Sandbox(sandbox)) if sandbox.is_on_whiteboard() => {
            page.title_or(whiteboard::text::NAME).into()
        }
        (None, Activity::Sandbox(sandbox)) if sandbox.is_in_viewer() => page.title_or(common::UNTITLED_STORY).into(),
        (None, Activity::Sandbox(sandbox)) => {
            sandbox.answer.map_or_else(|| page.title_or(common::UNTITLED).into(), |answer| answer.question.into())
        }
    };
    [t(subject), t(common::NAME)].join(" – ")
}

fn title_of_overlay(overlay: &Overlay) -> &'static str {
    match overlay {
        Overlay::Library | Overlay::Problems => library::text::TITLE,
        Overlay::Map | Overlay::Solved(_) => game::text::NAME,
        Overlay::Teach => super::teach_text::TITLE,
        Overlay::ServerLogs => trace::text::TITLE,
        Overlay::Grade | Overlay::GradeExam => grade::text::TITLE,
        Overlay::CompareSettings
        | Overlay::CompareBranch
        | Overlay::CompareProgram
        | Overlay::CompareRules
        | Overlay::CompareModes(_) => compare::text::TITLE,
        Overlay::MakeExam | Overlay::Exam(_) => exam::text::TITLE,
        Overlay::Sheet(_) => exam::text::SHEET,
        Overlay::Practice => common::TEST_YOURSELF,
        Overlay::PossibleLogs(_) => common::POSSIBLE_LOGS,
    }
}
