//! The saved runs in the storage of the browser, and the whiteboard's access to them.

use std::cell::RefCell;

use js_sys::Date;
use raft_sim_classroom::whiteboard::StoredStory;
use raft_sim_engine::share_link::decode_ignoring_labels;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::{MAX_FILE_BYTES, SavedRun, SavedRunList, clean, text as texts};
use crate::dom::browser;
use crate::dom::storage::{self, Refusal};
use crate::state::app_state::Page;

pub(super) const SAVED_KEY: &str = "saved";
const UNREADABLE_KEY: &str = "saved.unread";

/// Moves unreadable saved runs to another key, so that they are not overwritten. Returns true if there are any.
pub(super) fn set_aside_unreadable() -> bool {
    let Some(text) = browser::stored(SAVED_KEY).filter(|text| SavedRunList::read(text).is_err()) else { return false };

    // The text is removed first, because a full storage has no room for a copy.
    let moved = storage::set(SAVED_KEY, None).and_then(|()| storage::set(UNREADABLE_KEY, Some(&text)));
    if moved.is_err() {
        browser::store(SAVED_KEY, &text);
    }
    true
}

/// The stored text as it was last seen, with its runs. Parsing checks every link, which is too slow for each keystroke.
#[derive(Default)]
struct Cache {
    text: String,
    list: SavedRunList,
}

/// Returns the runs that are saved at this moment; `None` if they cannot be read.
pub(super) fn load_list(page: Page) -> Option<SavedRunList> {
    let text = storage::read(SAVED_KEY).text;

    let mut cache = page.state::<RefCell<Cache>>().borrow_mut();
    if cache.text != text {
        cache.list = if text.is_empty() { SavedRunList::default() } else { SavedRunList::read(&text).ok()? };
        cache.text = text;
    }
    Some(cache.list.clone())
}

/// Returns a saved story.
pub fn load_story(page: Page, id: &str) -> Option<StoredStory> {
    load_list(page)?.story(id)?.story()
}

/// Saves a story, or says why not. It leaves no pending change in `storage`, because the whiteboard keeps a refused
/// version and tries again.
pub fn save_story(page: Page, id: &str, name: &str, story: &StoredStory) -> Result<(), Text> {
    let no_room = || text!("The storage of this browser is full.");

    let StoredStory { link, draft, .. } = story.clone();
    let run =
        SavedRun { name: clean(name), at: Date::now() as u64, link, id: Some(id.into()), draft, ..SavedRun::default() };
    if !story.is_readable() || decode_ignoring_labels(&run.own_link()).is_err() {
        return Err(text!("It is too long for a link."));
    }

    if load_list(page).is_none() && set_aside_unreadable() {
        page.inform(texts::TITLE, texts::UNREADABLE);
    }
    let mut list = load_list(page).ok_or_else(no_room)?;
    list.save_story(run).map_err(|_| texts::full())?;

    let text = list.text();
    if text.len() > MAX_FILE_BYTES {
        return Err(no_room());
    }
    storage::set(SAVED_KEY, Some(&text)).map_err(|why| match why {
        Refusal::Full => no_room(),
        Refusal::Forbidden => text!("This browser does not let the page store data."),
    })?;

    page.state::<RefCell<Cache>>().replace(Cache { text, list });
    Ok(())
}
