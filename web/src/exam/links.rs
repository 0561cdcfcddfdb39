//! Takes the exam or the sheet of a link, before its dialog opens.

use raft_sim_classroom::possible_logs::exam::{Exam, Sheet};
use std::cell::RefCell;

use crate::signal::*;
use crate::state::learning::exam::ChosenExam;
use crate::state::page::Page;
use crate::text::common;

/// Takes the exam of a link. Returns false if the link has an error.
pub fn take_exam(page: Page, link: &str) -> bool {
    let chosen = page.state::<ChosenExam>();
    let take = |exam| {
        chosen.open(exam);
        // Its link has left the browser.
        chosen.hand_out();
    };
    check_link(page, Exam::read(link).map(take))
}

/// Takes the latest stored exam, unless this tab has one already. A URL without a seed names no other.
pub fn take_stored_exam(page: Page) {
    let chosen = page.state::<ChosenExam>();
    let own = untrack(|| chosen.get());
    if !chosen.stored.has(&own.link())
        && let Some(latest) = chosen.all_stored().into_iter().next()
    {
        chosen.open(latest);
    }
}

/// Takes the sheet of a link. Returns false if the link has an error.
pub fn take_sheet(page: Page, link: &str) -> bool {
    check_link(page, Sheet::read(link).map(|sheet| _ = page.state::<LinkedSheet>().0.replace(Some(sheet))))
}

/// Shows the error of a link. Returns true if it has none.
fn check_link(page: Page, result: Result<(), String>) -> bool {
    let Err(why) = result else { return true };
    page.show_error("This link could not be opened.", common::error(why.into()), "");
    false
}

/// The sheet of the last link.
#[derive(Default)]
pub(super) struct LinkedSheet(pub RefCell<Option<Sheet>>);
