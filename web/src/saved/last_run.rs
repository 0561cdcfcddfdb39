//! The offer to continue the last run of the previous visit, which `autosave.rs` has stored.

use raft_sim_engine::share_link::{Source, decode};
use raft_sim_scenario::text::Text;

use super::autosave::{self, chapter_of};
use super::text as texts;
use crate::host;
use crate::signal::*;
use crate::state::learning::course::Course;
use crate::state::learning::{chapter_link, lesson_text};
use crate::state::page::Page;
use crate::text::common;

/// The link of the previous visit's last run, while the home page offers it.
#[derive(Default)]
struct Offer(RwSignal<Option<String>>);

/// Makes the offer to a visitor without a link, and stores the last moment of this visit.
pub fn begin(page: Page) {
    if host::fragment().is_empty() {
        page.state::<Offer>().0.set(link_to_continue());
    }
    host::listen(host::Event::Hidden, move || autosave::store(page));
}

/// Returns the offered link, and subscribes to it.
pub fn offered(page: Page) -> Option<String> {
    page.state::<Offer>().0.get()
}

/// Opens the offered run.
pub fn take_offer(page: Page) {
    let Some(link) = untrack(|| offered(page)) else { return };
    withdraw(page);
    page.reopen(&link, autosave::extras(&link));
}

/// Ends the offer.
pub fn withdraw(page: Page) {
    page.state::<Offer>().0.set_if_new(None);
}

/// Returns the stored link. For a chapter of the course, returns the reader's latest position.
fn link_to_continue() -> Option<String> {
    let link = autosave::link()?;

    let Some(number) = chapter_of(&link) else { return Some(link) };

    let is_extra_chapter = number > Course::first().chapter_count();
    // The reader may have gone on since the link was stored.
    let latest = chapter_link::reread().unwrap_or_else(chapter_link::next_chapter);
    let link = if is_extra_chapter { link } else { latest.to_string() };
    chapter_of(&link).is_some().then_some(link)
}

pub(super) fn describe_link(link: &str) -> Text {
    if let Some(number) = chapter_of(link) {
        return lesson_text::title(&Course::first(), number);
    }

    let Ok(link) = decode(link) else { return Text::default() };
    let Source::Scenario(scenario, _) = link.source else { return Text::default() };
    let title = if scenario.title.is_empty() { common::UNTITLED } else { &scenario.title };
    texts::at(title, common::moment(link.view.at.unwrap_or_default()))
}
