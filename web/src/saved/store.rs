//! The saved runs in the storage of the browser, and the whiteboard's access to them.

use std::cell::RefCell;

use raft_sim_classroom::whiteboard::StoredStory;
use raft_sim_engine::share_link::decode;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::{CheckedRuns, MAX_LIST_BYTES, SavedRun, SavedRunList, text as texts};
use crate::host;
use crate::host::storage::{self, Refusal};
use crate::state::page::Page;
use crate::state::run::stored_extras::clean;

const SAVED_KEY: &str = "saved";

/// Releases up to 0.1.11 move the whole list here if one of its runs does not open, and never read it again.
const SET_ASIDE_KEY: &str = "saved.unread";

/// Returns the name under which the runs are stored.
fn list_name() -> String {
    storage::usable_name(SAVED_KEY, SavedRunList::is_list)
}

/// Returns the runs in the text under [`list_name`], which is empty before the first one is saved.
fn parse(page: Page, text: &str) -> SavedRunList {
    SavedRunList::read_stored(text, page.state()).unwrap_or_default()
}

/// Moves the runs that are stored under other names into the list. Returns a message about what stays there.
///
/// It precedes a change of the list, because an earlier release in another tab would overwrite [`SET_ASIDE_KEY`] with
/// the next list that it cannot read. It never answers a change by that tab, which would then put the list aside again
/// at each keystroke, with one more version of its story.
pub(super) fn recover(page: Page) -> Option<&'static str> {
    let own_name = list_name();
    let mut other_names = storage::names_of(SAVED_KEY);
    other_names.push(SET_ASIDE_KEY.into());
    other_names.retain(|name| *name != own_name);

    let mut message = None;
    for name in other_names {
        let Some(text) = storage::stored(&name) else { continue };
        if !SavedRunList::is_list(&text) {
            message = Some(texts::UNREADABLE);
        } else if !move_runs(page, &name, &text, &own_name) {
            message = Some(texts::WAITS_FOR_ROOM);
        }
    }
    message
}

/// Returns false if [`recover`] has nothing to move. It parses nothing, and so is fast enough for each keystroke.
fn has_several_lists() -> bool {
    let spare_names = storage::names_of(SAVED_KEY).split_off(1);
    storage::stored(SET_ASIDE_KEY).is_some() || spare_names.iter().any(|name| storage::stored(name).is_some())
}

/// Moves the runs of a stored text to another name, as far as they fit. Returns true if all did.
fn move_runs(page: Page, from: &str, text: &str, to: &str) -> bool {
    let mut list = parse(page, &storage::stored(to).unwrap_or_default());
    let rest = list.take_over(parse(page, text));
    let rest_text = (!rest.runs.is_empty()).then(|| rest.stored_text());
    let list_text = list.stored_text();
    if list_text.len() > MAX_LIST_BYTES {
        return false;
    }

    // The runs leave their old place first, because a full storage has no room for a copy.
    let moved = storage::set(from, rest_text.as_deref()).and_then(|()| storage::set(to, Some(&list_text)));
    if moved.is_err() {
        storage::store(from, text);
    }
    moved.is_ok() && rest.runs.is_empty()
}

/// The runs that a reader of the list needs. The others stay unread, and are written back as they are.
#[derive(Clone, Copy, PartialEq, Default)]
enum Scope {
    #[default]
    Stories,
    All,
}

/// The stored text as it was last seen, with its runs.
#[derive(Default)]
struct Cache {
    name: String,
    text: String,
    list: SavedRunList,
    scope: Scope,
}

impl Cache {
    fn is_current(&self, scope: Scope) -> bool {
        let has_runs = self.scope == Scope::All || scope == Scope::Stories;
        has_runs && !self.text.is_empty() && storage::read(&self.name).text == self.text
    }
}

fn load(page: Page, scope: Scope) -> SavedRunList {
    let mut cache = page.state::<RefCell<Cache>>().borrow_mut();
    if !cache.is_current(scope) {
        let name = list_name();
        let text = storage::read(&name).text;
        let list = match scope {
            Scope::Stories => SavedRunList::read_stored_stories(&text, page.state()).unwrap_or_default(),
            Scope::All => parse(page, &text),
        };
        *cache = Cache { name, text, list, scope };
    }
    cache.list.clone()
}

/// Returns the runs that are saved at this moment. This takes long unless the [`unchecked_runs`] are few.
pub(super) fn load_list(page: Page) -> SavedRunList {
    load(page, Scope::All)
}

/// Returns the stories that are saved at this moment.
pub(super) fn load_stories(page: Page) -> impl Iterator<Item = SavedRun> {
    load(page, Scope::Stories).runs.into_iter().filter(|run| run.id.is_some())
}

/// Returns the JSON of the runs whose links [`load_list`] has yet to check.
pub(super) fn unchecked_runs(page: Page) -> Vec<String> {
    if page.state::<RefCell<Cache>>().borrow().is_current(Scope::All) {
        return Vec::new();
    }
    page.state::<CheckedRuns>().missing_in(&storage::read(&list_name()).text)
}

/// Returns the reason why the runs last only as long as the page.
pub(super) fn refusal() -> Option<Refusal> {
    storage::read(&list_name()).refusal
}

/// Changes the runs that are saved at this moment. Returns the result of `change`, or `None` if the list would be too
/// large.
///
/// `change` must affect only its list, because it runs again if another tab changes the storage while the browser
/// refuses to store this change.
pub(super) fn change_list<T>(page: Page, change: impl Fn(&mut SavedRunList) -> T + 'static) -> Option<T> {
    let mut list = load_list(page);
    let result = change(&mut list);
    let text = list.stored_text();
    // Names and links are limited, but a story's draft is not, and named branches can add many links.
    if text.len() > MAX_LIST_BYTES {
        return None;
    }

    let cache = page.state::<RefCell<Cache>>();
    let Cache { name, text: old_text, .. } = cache.take();
    let new_text = text.clone();
    storage::change(&name, move |stored| {
        if stored == old_text {
            return new_text.clone();
        }
        let mut list = parse(page, stored);
        change(&mut list);
        list.stored_text()
    });

    cache.replace(Cache { name, text, list, scope: Scope::All });
    Some(result)
}

/// The stories whose last edit the storage has refused: `page.state::<RefusedStories>()`.
#[derive(Default)]
struct RefusedStories(RefCell<Vec<RefusedStory>>);

struct RefusedStory {
    edited: SavedRun,
    /// The stored version that it was to replace.
    earlier: Option<SavedRun>,
}

/// Returns the runs for a backup: those of a list, with the edits of stories that the storage has refused.
pub(super) fn with_refused_stories(page: Page, mut list: SavedRunList) -> SavedRunList {
    for RefusedStory { edited, earlier } in page.state::<RefusedStories>().0.borrow().iter() {
        let listed = edited.id.as_ref().and_then(|id| list.story(id));
        // A version that was changed since stays, too. A file can have no more runs than the list.
        _ = if listed == earlier.as_ref() { list.save_story(edited.clone()) } else { list.add(edited.clone()) };
    }
    list
}

/// Returns a saved story.
pub fn load_story(page: Page, id: &str) -> Option<StoredStory> {
    load(page, Scope::Stories).story(id)?.story()
}

/// Saves a story, or says why not. It leaves no pending change in `storage`, because the whiteboard keeps a refused
/// version and tries again.
pub fn save_story(page: Page, id: &str, name: &str, story: &StoredStory) -> Result<(), Text> {
    let StoredStory { link, draft, .. } = story.clone();
    let run = SavedRun {
        name: clean(name),
        at: host::unix_millis(),
        link,
        id: Some(id.into()),
        draft,
        ..SavedRun::default()
    };
    if !story.is_readable() || decode(&run.own_link()).is_err() {
        return Err(text!("It is too long for a link."));
    }

    if has_several_lists() {
        recover(page);
    }
    let mut list = load(page, Scope::Stories);
    let earlier = list.story(id).cloned();
    list.save_story(run.clone()).map_err(|_| texts::full())?;

    let mut refused = page.state::<RefusedStories>().0.borrow_mut();
    refused.retain(|story| story.edited.id != run.id);

    let text = list.stored_text();
    let mut cache = page.state::<RefCell<Cache>>().borrow_mut();
    let stored = if text.len() > MAX_LIST_BYTES { Err(Refusal::Full) } else { storage::set(&cache.name, Some(&text)) };
    if let Err(why) = stored {
        refused.push(RefusedStory { edited: run, earlier });
        return Err(match why {
            Refusal::Full => text!("The storage of this browser is full."),
            Refusal::Forbidden => text!("This browser does not let the page store data."),
        });
    }

    cache.text = text;
    cache.list = list;
    Ok(())
}
