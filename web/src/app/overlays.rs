//! Opens the dialog of a route. An `Overlay` is the part of a URL that names a dialog and its content.

use raft_library::stories::OPERATION;
use raft_sim_engine::share_link::route::Overlay;

use crate::game::linked_solutions;
use crate::library::Section;
use crate::state::page::{MissingContent, Page};
use crate::state::place::screen_route;
use crate::{compare, exam};

/// Opens the dialog of a route. Returns false if its link has an error. `is_return` is true if this tab has shown it.
pub(super) fn open_overlay(page: Page, overlay: &Overlay, is_return: bool) -> bool {
    // A URL never contains the user's files. The dialog says so, unless this tab still has them.
    let note_missing = |words| page.state::<MissingContent>().0.set((!is_return).then_some(words));

    let mut is_valid = true;
    match overlay {
        Overlay::Library => page.open_library(Section::Start.name(), None),
        Overlay::Problems => page.open_library(OPERATION.name, None),
        Overlay::Map | Overlay::Teach | Overlay::Practice => {}
        Overlay::ServerLogs => note_missing(super::text::NO_SERVER_LOGS),
        Overlay::Grade | Overlay::GradeExam => note_missing(super::text::NO_CLASS_LIST),
        Overlay::CompareSettings
        | Overlay::CompareBranch
        | Overlay::CompareProgram
        | Overlay::CompareRules
        | Overlay::CompareModes(_) => {
            if !compare::choice::reopen(page, overlay, is_return) {
                // The link is valid, and its run stays.
                page.close_dialog();
                return true;
            }
        }
        Overlay::Solved(link) => is_valid = linked_solutions::take_link(page, link),
        Overlay::MakeExam => exam::links::take_stored_exam(page),
        Overlay::Exam(link) => is_valid = exam::links::take_exam(page, link),
        Overlay::Sheet(link) => is_valid = exam::links::take_sheet(page, link),
        Overlay::PossibleLogs(_) => unreachable!("`url/place.rs` opens these logs on the whiteboard"),
    }

    if is_valid {
        page.set_dialog_content(overlay.clone());
        match screen_route::dialog_of(overlay) {
            Some(dialog) => page.open_dialog(dialog),
            None => page.close_dialog(),
        }
    }
    is_valid
}
