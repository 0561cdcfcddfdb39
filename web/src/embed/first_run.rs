//! The first run of an embed: the wait for it, and a mistake in its text.

use raft_sim_scenario::ParseError;

use crate::host::{self, scheduler};
use crate::state::page::Page;
use crate::state::page::tasks::ViewTask;
use crate::text::common;

/// Shows the mistake in the text of an embed, with the whole line for its author.
pub fn show_mistake(page: Page, text: &str, mistake: &ParseError) {
    let line = text.lines().nth((mistake.line as usize).saturating_sub(1)).unwrap_or_default();
    page.show_error("This scenario cannot be read.", common::parse_error_with_position(mistake), line.trim());
}

/// Marks an embed whose own text did not open, so that it shows the notice instead of a run.
pub fn set_unread(page: Page, is_unread: bool) {
    host::mark("data-unread", (page.is_embed && is_unread).then_some(""));
}

/// Hides the page while its first run waits for a download.
pub fn set_opening(page: Page, is_opening: bool) {
    host::mark("data-opening", is_opening.then_some(""));
    if page.is_embed {
        scheduler::later(0, move || _ = page.ask_views(ViewTask::ReportHeight));
    }
}
