//! The single run that releases up to 0.3.0 stored for *Continue*. It becomes a record when the page starts. A tab of
//! such a release can store another one at any time, and that one follows at the next start.

use std::sync::Arc;

use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::value::Value;

use super::record::{self, Life, Record};
use super::shown::content_of;
use crate::host::storage::{self, Refusal};
use crate::host::{self};
use crate::state::raw_json::read_string;
use crate::state::run::stored_extras::{StoredExtras, clean};
use crate::state::run::work::DocumentId;
use crate::state::story::open_story::UNSAVED;

/// The link of the run.
const LAST: &str = "last";
/// A copy of the link if its run was only watched.
const WATCHED: &str = "last.watched";
/// The link again, with the extras of its run.
const EXTRAS: &str = "last.extras";

/// The document of a run that was only watched. No link has it, so only the home page offers such a run.
const NO_DOCUMENT: DocumentId = DocumentId(0);

/// Moves the stored run into the list. A link that does not open stays, for the release that wrote it.
pub(super) fn take_over() {
    for name in storage::names_of(LAST) {
        let Some(link) = storage::stored(&name) else { continue };
        let Ok(route) = Route::parse(&link) else { continue };
        let is_watched = storage::stored(WATCHED).as_ref() == Some(&link);

        // The course has its own note of a chapter, and a watched run never was worth more than an edited one.
        let is_needless = matches!(route.place, Place::Lesson(_)) || (is_watched && !record::all().is_empty());
        if is_needless || add(&link, extras_of(&link), is_watched) == Some(Ok(())) {
            for name in [&name, WATCHED, EXTRAS] {
                _ = storage::set(name, None);
            }
        }
    }
}

/// Adds the run from the backup of such a release. Returns `None` if its link does not open.
pub fn import(link: &str) -> Option<Result<(), Refusal>> {
    add(link, StoredExtras::default(), false)
}

fn add(link: &str, mut extras: StoredExtras, is_watched: bool) -> Option<Result<(), Refusal>> {
    let route = Route::parse(link).ok()?;
    let run = run_of(&route)?;

    let whole = extras.extras();
    let document = if is_watched { NO_DOCUMENT } else { DocumentId::of_run(whole.role.exercise().unwrap_or(&run)) };
    let key =
        record::key_of(document, content_of(&run, &whole, route.typed_rule.as_deref(), route.saved_story.as_deref()));
    if record::exists(&key) {
        return Some(storage::read(&key).refusal.map_or(Ok(()), Err));
    }

    // Nothing says whether the user has typed a part of an edited run.
    extras.work.document = Some(document);
    extras.work.has_typed_text = !is_watched;
    let life = match route.saved_story {
        Some(id) if !id.ends_with(UNSAVED) => Life::Pointer,
        _ if is_watched => Life::Passing,
        _ => Life::Lasting,
    };

    let name = clean(&run.title);
    Some(Record { key, at: host::unix_millis(), name, life, link: link.into(), text: String::new(), extras }.store())
}

fn run_of(route: &Route) -> Option<Arc<Scenario>> {
    match &route.place {
        Place::Scenario(run) => Some(run.clone()),
        Place::Text(text) => Some(Document::parse(text).ok()?.scenario()?.scenario.into()),
        _ => None,
    }
}

/// Returns the stored extras, unless they are those of another link: a release before 0.3.0 replaces only the link.
fn extras_of(link: &str) -> StoredExtras {
    let stored = storage::stored(EXTRAS).unwrap_or_default();
    if stored.starts_with('{') {
        let is_of_link = Value::read(&stored).is_ok_and(|json| json.field("link").and_then(read_string) == Some(link));
        return if is_of_link { StoredExtras::read(&stored).unwrap_or_default() } else { StoredExtras::default() };
    }

    // Release 0.3.0 has the link, the servers and the role, one on each line, and then the text of the exercise.
    let mut lines = stored.splitn(4, '\n').map(String::from);
    let [own_link, servers, role, exercise] = [(); 4].map(|()| lines.next().unwrap_or_default());
    if own_link == link {
        StoredExtras { servers, role, exercise, ..StoredExtras::default() }
    } else {
        StoredExtras::default()
    }
}
