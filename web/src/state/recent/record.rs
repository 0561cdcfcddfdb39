//! A record of recent work as the browser stores it. Each has a value of its own, so that two tabs never write the
//! same one, and a keystroke costs as much with 200 records as with none.
//!
//! ```text
//! work.DOCUMENT.CONTENT = {"at": 1800000000000, "name": "Homework 2", "life": "lasting", "link": "#s2.…", "text": "", …}
//! ```
//!
//! The name of the value has two digests: the id of the document, and one of all that the user has made. The link and
//! the text are those of an entry of the history, and the fields of `run/stored_extras.rs` follow them.

use raft_core::compact;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::value::Value;

use crate::host::storage::{self, Refusal};
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::raw_json::{read_string, write_string};
use crate::state::run::stored_extras::{StoredExtras, clean};
use crate::state::run::work::DocumentId;

/// The start of the name of each record.
const PREFIX: &str = "work.";

/// The number of records that stay beside the lasting ones.
pub const MAX_PASSING: usize = 20;

/// The way in which a record ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Life {
    /// It has typed text or an attempt at an exercise, and stays until the user deletes it.
    Lasting,
    /// It makes room for newer work.
    Passing,
    /// It does so too, and no list has it, because it only leads to a saved story.
    Pointer,
}

const LIVES: [(Life, &str); 3] = [(Life::Lasting, "lasting"), (Life::Passing, "passing"), (Life::Pointer, "pointer")];

/// The work on one document, as the user has left it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Record {
    /// The name of its stored value.
    pub key: String,
    /// The time of its last change, in milliseconds since 1970.
    pub at: u64,
    /// The title of its run or level; may be empty.
    pub name: String,
    /// The way in which it ends.
    pub life: Life,
    /// The link to its screen, from `#` on. It has even a sample solution.
    pub link: String,
    /// The text of its run, if that is too long for the link.
    pub text: String,
    /// The other parts of its run.
    pub extras: StoredExtras,
}

/// Returns the key for some content on a document.
pub(super) fn key_of(document: DocumentId, content: u64) -> String {
    format!("{}{content:x}", prefix_of(document))
}

pub(super) fn prefix_of(DocumentId(id): DocumentId) -> String {
    format!("{PREFIX}{id:x}.")
}

/// Returns true if the browser has a record with this key, or if this tab keeps it until there is room.
pub(super) fn exists(key: &str) -> bool {
    !storage::read(key).text.is_empty()
}

/// Deletes the record with a key.
pub fn delete(key: &str) {
    storage::replace(key, None);
}

/// Returns all records, the newest first. One in an unknown form stays stored for the release that wrote it.
pub fn all() -> Vec<Record> {
    with_prefix(PREFIX)
}

/// Returns the records of a document, the newest first.
pub(super) fn of_document(document: DocumentId) -> Vec<Record> {
    with_prefix(&prefix_of(document))
}

fn with_prefix(prefix: &str) -> Vec<Record> {
    let mut records: Vec<Record> = Vec::new();
    for key in storage::names().into_iter().filter(|name| name.starts_with(prefix)) {
        // A value that is stored, and also waits for room, has its name twice.
        if records.iter().all(|known| known.key != key) {
            records.extend(Record::read(key));
        }
    }
    compact::sort_by_key(&mut records, |record| core::cmp::Reverse(record.at));
    records
}

/// Returns the keys of the records that can make room, the newest first.
fn passing_keys() -> Vec<String> {
    all().into_iter().filter(|record| record.life != Life::Lasting).map(|record| record.key).collect()
}

/// Deletes the oldest records that are not lasting, until [`MAX_PASSING`] are left.
pub(super) fn trim() {
    for key in passing_keys().iter().skip(MAX_PASSING) {
        delete(key);
    }
}

impl Record {
    fn read(key: String) -> Option<Record> {
        let json = storage::read(&key).text;
        let object = Value::read(&json).ok()?;
        let string = |name| object.field(name).and_then(read_string);

        let (life, _) = LIVES.into_iter().find(|(_, word)| string("life") == Some(word))?;
        let Value::Number(at) = object.field("at")? else { return None };
        Some(Record {
            key,
            at: u64::try_from(*at).ok()?,
            name: clean(string("name")?),
            life,
            link: string("link")?.into(),
            text: string("text")?.into(),
            extras: StoredExtras::read(&json).ok()?,
        })
    }

    fn json(&self) -> String {
        let Record { key: _, at, name, life, link, text, extras } = self;
        let life = LIVES.iter().find(|(known, _)| known == life).map_or("", |(_, word)| word);

        let mut json = format!("{{\"at\": {at}");
        for (field, value) in [("name", name.as_str()), ("life", life), ("link", link), ("text", text)] {
            json.extend([", \"", field, "\": "]);
            write_string(&mut json, value);
        }
        extras.write(&mut json);
        json + "}"
    }

    /// Stores it. In a full storage, passing records make room for a lasting one. If the browser still refuses, this tab
    /// keeps the record, lists it, and tries again.
    pub fn store(&self) -> Result<(), Refusal> {
        let mut refusal = storage::replace(&self.key, Some(&self.json()));

        if refusal == Some(Refusal::Full) && self.life == Life::Lasting {
            let mut passing = passing_keys();
            while refusal.is_some()
                && let Some(oldest) = passing.pop()
            {
                delete(&oldest);
                refusal = storage::read(&self.key).refusal;
            }
        }
        refusal.map_or(Ok(()), Err)
    }

    /// Opens it, so that the user's next change replaces it.
    pub fn open(&self, page: Page) {
        page.dispatch(match Route::parse(&self.link) {
            Ok(route) if self.text.is_empty() => Task::Reopen(Box::new((route, self.extras.extras()))),
            Ok(route) => {
                let route = Route { place: Place::Text(self.text.clone()), ..route };
                Task::Reopen(Box::new((route, self.extras.extras())))
            }
            // This shows the error.
            Err(_) => Task::OpenLink(self.link.clone()),
        });
    }
}
