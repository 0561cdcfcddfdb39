//! The offer to continue earlier work. A link opens what it says, as in a fresh browser, and offers the newest record
//! of its document. The home page offers the newest one of all.

use std::cell::Cell;

use raft_sim_engine::share_link::route::Route;

use super::record::{self, Record};
use super::shown;
use crate::signal::*;
use crate::state::learning::course::Course;
use crate::state::learning::{chapter_link, progress};
use crate::state::page::Page;
use crate::state::place::activity::Layout;

/// Something to continue.
#[derive(Clone, PartialEq, Debug)]
pub enum Offer {
    /// The user's work.
    Record(Box<Record>),
    /// The course, for a reader who has made nothing.
    Chapter(Box<Route>),
}

#[derive(Default)]
struct Offered {
    offer: RwSignal<Option<Offer>>,
    /// False until the first run of this visit has opened.
    has_opened: Cell<bool>,
}

/// Returns the offer, and subscribes to it.
pub fn offered(page: Page) -> Option<Offer> {
    page.state::<Offered>().offer.get()
}

/// Opens what is offered.
pub fn take(page: Page) {
    let offer = untrack(|| offered(page));
    withdraw(page);
    match offer {
        Some(Offer::Record(record)) => latest_version(page, *record).open(page),
        Some(Offer::Chapter(route)) => _ = page.go(*route),
        None => {}
    }
}

/// Returns the record, or else the newest one of this place, because another tab has continued it since the offer.
fn latest_version(page: Page, offered: Record) -> Record {
    if record::exists(&offered.key) { offered } else { newest_record(page).unwrap_or(offered) }
}

/// Ends the offer.
pub fn withdraw(page: Page) {
    page.state::<Offered>().offer.set_if_new(None);
}

pub(super) fn make(page: Page) {
    // Whoever has just left the course needs no reminder of it.
    let has_arrived = !page.state::<Offered>().has_opened.replace(true);
    let offer = match newest_record(page) {
        Some(record) => Some(Offer::Record(record.into())),
        None if has_arrived && is_home(page) => chapter().map(|route| Offer::Chapter(route.into())),
        None => None,
    };
    page.state::<Offered>().offer.set_if_new(offer);
}

/// Ends an offer that is not about the document on the screen.
pub(super) fn follow_page(page: Page) {
    let is_about_screen = match untrack(|| offered(page)) {
        Some(Offer::Record(offered)) => {
            shown::document(page).is_some_and(|document| offered.key.starts_with(&record::prefix_of(document)))
        }
        _ => false,
    };
    if !is_about_screen {
        withdraw(page);
    }
}

fn is_home(page: Page) -> bool {
    page.layout.get_untracked() == Layout::Start
}

fn newest_record(page: Page) -> Option<Record> {
    // A saved story opens in its latest version anyway.
    if untrack(|| page.saved_story()).is_some() {
        return None;
    }
    let document = shown::document(page)?;
    let records = if is_home(page) { record::all() } else { record::of_document(document) };
    records.into_iter().next()
}

/// Returns the reader's position in the course, if they have begun it and not finished it.
fn chapter() -> Option<Route> {
    let has_begun = chapter_link::unfinished().is_some() || Course::first().chapters_done(&progress::done()) > 0;
    let position = chapter_link::reread().or_else(|| has_begun.then(chapter_link::next_chapter))?;
    chapter_link::number_of(&position).is_some().then_some(position)
}
