//! The history of a tab, which outlasts a reload.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use super::document;
use crate::host::{Url, WriteMode};

/// The URL at which the page is served.
const HERE: &str = "https://playground.example/raft/";

/// All that a tab keeps when it reloads.
#[derive(Clone)]
pub(super) struct Session {
    /// The URL without its fragment, which is the same in all entries.
    url: url::Url,
    entries: RefCell<Vec<Entry>>,
    current: Cell<usize>,
    pub title: RefCell<String>,
    /// The items of `sessionStorage`.
    pub items: RefCell<BTreeMap<String, String>>,
}

#[derive(Clone)]
struct Entry {
    fragment: String,
    state: Option<String>,
}

/// Splits a URL, which can be relative to the page, into its fragment and the rest.
fn split(url: &str) -> (url::Url, String) {
    let mut url = url::Url::parse(HERE).and_then(|here| here.join(url)).expect("a URL of the page");
    let fragment = url.fragment().filter(|fragment| !fragment.is_empty()).map(|fragment| format!("#{fragment}"));
    url.set_fragment(None);
    (url, fragment.unwrap_or_default())
}

impl Session {
    pub fn at(url: &str) -> Rc<Session> {
        let (url, fragment) = split(url);
        Rc::new(Session {
            url,
            entries: RefCell::new(vec![Entry { fragment, state: None }]),
            current: Cell::new(0),
            title: RefCell::default(),
            items: RefCell::default(),
        })
    }

    pub fn fragment(&self) -> String {
        self.entries.borrow()[self.current.get()].fragment.clone()
    }

    pub fn position(&self) -> (usize, usize) {
        (self.current.get(), self.entries.borrow().len())
    }

    /// Adds an entry without a state. Returns false if the tab is at this URL already.
    pub fn navigate(&self, url: &str) -> bool {
        let (_, fragment) = split(url);
        let is_other = fragment != self.fragment();
        if is_other {
            self.write(WriteMode::Push, Entry { fragment, state: None });
        }
        is_other
    }

    pub fn travel(&self, distance: isize) -> bool {
        let (current, count) = self.position();
        let Some(target) = current.checked_add_signed(distance).filter(|target| *target < count) else { return false };
        self.current.set(target);
        true
    }

    fn write(&self, mode: WriteMode, entry: Entry) {
        let mut entries = self.entries.borrow_mut();
        match mode {
            WriteMode::Replace => entries[self.current.get()] = entry,
            WriteMode::Push => {
                self.current.update(|current| current + 1);
                entries.truncate(self.current.get());
                entries.push(entry);
            }
        }
    }
}

pub fn fragment() -> String {
    document().session.fragment()
}

pub fn query(name: &str) -> Option<String> {
    document().session.url.query_pairs().find(|(key, _)| key == name).map(|(_, value)| value.into_owned())
}

pub fn url_without_fragment() -> String {
    document().session.url.to_string()
}

pub fn here() -> String {
    HERE.into()
}

pub fn published() -> String {
    here()
}

pub fn entry_state() -> Option<String> {
    let session = &document().session;
    session.entries.borrow()[session.current.get()].state.clone()
}

pub fn write_entry(mode: WriteMode, url: &str, state: &str) -> bool {
    // A browser stores the parsed value.
    serde_json::from_str::<serde_json::Value>(state).expect("the state of an entry is JSON");
    let (_, fragment) = split(url);
    document().session.write(mode, Entry { fragment, state: Some(state.into()) });
    true
}

pub fn set_title(title: &str) {
    document().session.title.replace(title.into());
}

pub fn parse_url(text: &str) -> Option<Url> {
    let url = url::Url::parse(text).ok()?;
    let has_query = url.query().is_some_and(|query| !query.is_empty());
    Some(Url {
        scheme: url.scheme().into(),
        host: url.host_str().unwrap_or_default().into(),
        base: url.origin().ascii_serialization() + url.path(),
        has_login_or_query: !url.username().is_empty() || url.password().is_some() || has_query,
    })
}
