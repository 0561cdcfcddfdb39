//! The one run that the next visit offers to continue.
//!
//! The user has either *edited* a run or only *watched* it. A watched run never replaces another run that was edited.

use raft_sim_engine::share_link::decode;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::value::Value;

use crate::host::storage::{self, Refusal};
use crate::signal::*;
use crate::state::learning::chapter_link;
use crate::state::page::Page;
use crate::state::raw_json;
use crate::state::run::open_run::{Extras, Servers};
use crate::state::run::stored_extras::StoredExtras;

const LAST_KEY: &str = "last";
/// A copy of the link if its run was only watched. Earlier releases store none, so their runs count as edited.
const WATCHED_KEY: &str = "last.watched";
/// A JSON object with the link, and with the extras of its run. Most runs have none.
const EXTRAS_KEY: &str = "last.extras";

/// Returns the stored link, if this version can open it.
pub(super) fn link() -> Option<String> {
    Some(storage::read(&storage::usable_name(LAST_KEY, can_open)).text).filter(|link| !link.is_empty())
}

/// Returns the extras of the stored link.
pub(super) fn extras(link: &str) -> Extras {
    let stored = storage::read(EXTRAS_KEY).text;
    let (stored_link, extras) = if stored.starts_with('{') { read_extras(&stored) } else { read_lines(&stored) };
    // An import or an earlier release replaces only the link.
    if stored_link == link { extras.extras() } else { Extras::default() }
}

fn read_extras(json: &str) -> (String, StoredExtras) {
    let link = Value::read(json).ok().and_then(|object| Some(raw_json::read_string(object.field("link")?)?.to_owned()));
    (link.unwrap_or_default(), StoredExtras::read(json).unwrap_or_default())
}

/// Reads the form of 0.3.0: the link, the servers and the role, one on each line, and then the text of the exercise.
fn read_lines(stored: &str) -> (String, StoredExtras) {
    let mut lines = stored.splitn(4, '\n').map(String::from);
    let [link, servers, role, exercise] = [(); 4].map(|()| lines.next().unwrap_or_default());
    (link, StoredExtras { servers, role, exercise, ..StoredExtras::default() })
}

fn store_extras(page: Page, link: &str) {
    // The branches could fill the storage.
    let extras =
        Extras { name: String::new(), branches: Vec::new(), ..page.read(|playback| playback.open_run().extras) };
    let extras = StoredExtras::of(&extras);

    let mut json = String::from("{\"link\": ");
    raw_json::write_string(&mut json, link);
    extras.write(&mut json);
    json.push('}');
    storage::replace(EXTRAS_KEY, (extras != StoredExtras::default()).then_some(&json));
}

/// Returns the stored link if the user has edited its run.
pub(super) fn edited_link() -> Option<String> {
    link().filter(|link| storage::read(WATCHED_KEY).text != *link)
}

/// Stores the edited run of another browser, unless this one has an edited run.
pub(super) fn fill_in(link: &str) -> Result<(), Refusal> {
    if edited_link().is_some() {
        return Ok(());
    }
    storage::set(&storage::usable_name(LAST_KEY, can_open), Some(link))?;
    storage::set(WATCHED_KEY, None)
}

/// Returns true if this version can open a link.
pub(super) fn can_open(link: &str) -> bool {
    chapter_of(link).is_some() || decode(link).is_ok()
}

/// Returns the number of the chapter that a link opens.
pub(super) fn chapter_of(link: &str) -> Option<usize> {
    chapter_link::number_of(&Route::parse(link).ok()?)
}

/// Stores the run if it is edited, because the user goes to another place.
pub fn store_edits(page: Page) {
    if page.is_edited() {
        store(page);
    }
}

/// Stores the open run. A watched run does not replace another edited one, and a watched default run replaces no other
/// run.
pub fn store(page: Page) {
    let Some(new_link) = link_to_store(page).filter(|link| can_open(link)) else { return };
    let mut is_edited = page.is_edited();

    if let Some(old_link) = link() {
        let was_edited = storage::read(WATCHED_KEY).text != old_link;

        // Release 0.1.4 kept a whiteboard drawing only under this key. A story with an id does not overwrite that
        // single copy, because it is also among the saved runs.
        let is_legacy_drawing = was_edited && old_link.contains("&in=board") && story_id(&old_link).is_none();
        if is_legacy_drawing && story_id(&new_link).is_some() {
            return;
        }

        if is_same_run(&old_link, &new_link) {
            is_edited |= was_edited;
        } else {
            let is_worth_less = !is_edited && (was_edited || is_default_run(page));
            if is_worth_less {
                return;
            }
        }
    }

    // If this fails, the next visit starts like the first one.
    storage::replace(&storage::usable_name(LAST_KEY, can_open), Some(&new_link));
    storage::replace(WATCHED_KEY, (!is_edited).then_some(&new_link));
    store_extras(page, &new_link);
}

/// Returns the link that continues the open run; `None` if there is nothing to continue.
fn link_to_store(page: Page) -> Option<String> {
    // The library stores the run behind it when it opens.
    let has_own_run = !page.is_embed && !page.has_level() && untrack(|| page.activity()).library().is_none();
    if !has_own_run || page.with(|model| model.is_untouched || model.playback.servers() == Servers::Recording) {
        return None;
    }

    // A chapter is stored as the link to its stop, because its run makes no sense without the captions. A lesson from
    // the user's own file has no number, and is not stored.
    let mut link = match page.lesson.get_untracked() {
        Some(lesson) if lesson.number.is_some() => lesson.route().to_string(),
        Some(_) => return None,
        None => fragment(page),
    };
    if let Some(id) = untrack(|| page.saved_story()) {
        link.extend(["&story=", &id]);
    }
    Some(link)
}

/// Compares two links by their run, which ends at the first `&`, and by their saved story.
fn is_same_run(a: &str, b: &str) -> bool {
    a.split('&').next() == b.split('&').next() && story_id(a) == story_id(b)
}

fn story_id(link: &str) -> Option<&str> {
    link.split('&').find_map(|part| part.strip_prefix("story="))
}

/// Returns true for the run of the home page or of a new sandbox, which also waits behind dialogs.
fn is_default_run(page: Page) -> bool {
    page.with(|model| {
        model.origin.as_ref().is_some_and(|origin| matches!(origin.route.place, Place::Home | Place::FreePlay))
    })
}

/// Returns the link to the present moment, from `#` on.
pub(super) fn fragment(page: Page) -> String {
    let link = page.link();
    link.find('#').map_or_else(String::new, |at| link[at..].to_owned())
}
