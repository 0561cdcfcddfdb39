//! Passes each [`ViewTask`] of the logic to the view that carries it out.

use leptos::prelude::*;

use super::presentation_view;
use super::view_chunks::{DETAIL_VIEWS, TOOL_VIEWS};
use crate::cluster_view::wall_gesture;
use crate::embed::{embedded_page, post_message};
use crate::spacetime::causality;
use crate::state::page::Page;
use crate::state::page::tasks::ViewTask;

/// Carries out a task. Returns false if it has no effect.
pub fn carry_out(page: Page, task: ViewTask) -> bool {
    match task {
        ViewTask::DrawCut => wall_gesture::ask(page, !page.is_drawing.get_untracked()),
        ViewTask::CancelCut => return wall_gesture::forget(page),
        ViewTask::ForgetRun => causality::forget(page),
        ViewTask::ToggleFullScreen => presentation_view::toggle_full_screen(page),
        ViewTask::ReportChanges { at_once } => post_message::send_changes(&page, at_once),
        ViewTask::ReportError(notice) => post_message::error(page, &notice),
        ViewTask::ReportHeight => embedded_page::report_height(page),
        ViewTask::TurnSlide { is_forward } => post_message::turn_slide(page, is_forward),
        ViewTask::CheckLog(text) => TOOL_VIEWS.with(move |tools| (tools.check_log)(page, &text)),
        ViewTask::ShowRefusal(voter) => DETAIL_VIEWS.with(move |details| (details.show_refusal)(page, voter)),
    }
    true
}
