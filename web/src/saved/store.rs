//! The saved runs in the storage of the browser, and the whiteboard's access to them.

use std::cell::RefCell;

use js_sys::Date;
use raft_sim_classroom::whiteboard::StoredStory;
use raft_sim_engine::share_link::decode_ignoring_labels;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::{Book, MAX_FILE_BYTES, SavedRun, clean, text as texts};
use crate::dom::browser;
use crate::dom::storage::{self, Refusal};
use crate::state::app_state::Page;

pub(super) const SAVED: &str = "saved";
const UNREAD: &str = "saved.unread";

/// Moves unreadable saved runs to another key, so that they are not overwritten. Returns true if there are any.
pub(super) fn set_aside() -> bool {
    let Some(text) = browser::stored(SAVED).filter(|text| Book::read(text).is_err()) else { return false };
    // A full storage has no room for a copy.
    if storage::set(SAVED, None).and_then(|()| storage::set(UNREAD, Some(&text))).is_err() {
        browser::store(SAVED, &text);
    }
    true
}

/// The stored text as it was last seen, with its runs. Reading it checks every link, which is too slow for each key.
#[derive(Default)]
struct LastRead(RefCell<(String, Book)>);

/// Returns the runs that are saved at this moment; `None` if they cannot be read.
pub(super) fn book(page: Page) -> Option<Book> {
    let text = storage::read(SAVED).text;
    let mut last = page.state::<LastRead>().0.borrow_mut();
    if last.0 != text {
        last.1 = if text.is_empty() { Book::default() } else { Book::read(&text).ok()? };
        last.0 = text;
    }
    Some(last.1.clone())
}

/// Returns a saved story.
pub fn load_story(page: Page, id: &str) -> Option<StoredStory> {
    book(page)?.story(id)?.story()
}

/// Saves a story, or says why not. A refused version does not wait for room: the whiteboard has it, and tries again.
pub fn save_story(page: Page, id: &str, name: &str, story: &StoredStory) -> Result<(), Text> {
    let no_room = || text!("The storage of this browser is full.");
    let StoredStory { link, draft, .. } = story.clone();
    let run =
        SavedRun { name: clean(name), at: Date::now() as u64, link, id: Some(id.into()), draft, ..SavedRun::default() };
    if !story.is_readable() || decode_ignoring_labels(&run.own_link()).is_err() {
        return Err(text!("It is too long for a link."));
    }
    if book(page).is_none() && set_aside() {
        page.inform(texts::TITLE, texts::UNREADABLE);
    }
    let mut book = book(page).ok_or_else(no_room)?;
    book.save_story(run).map_err(|_| texts::full())?;
    let text = Some(book.text()).filter(|text| text.len() <= MAX_FILE_BYTES).ok_or_else(no_room)?;
    storage::set(SAVED, Some(&text)).map_err(|why| match why {
        Refusal::Full => no_room(),
        Refusal::Forbidden => text!("This browser does not let the page store data."),
    })?;
    page.state::<LastRead>().0.replace((text, book));
    Ok(())
}
