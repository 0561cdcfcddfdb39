//! The downloads of a document, with the rules of `www/loader`.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

use raft_library::scenarios;

use super::document;
use crate::host::is_embed;
use crate::host::loading::{self, Chunk, Purpose};

/// The way in which downloads arrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Downloads {
    /// A document has all code and all scenarios from its start, as under `trunk serve`.
    Needless,
    /// Each one arrives after the event that has asked for it.
    Arrive,
    /// Each one waits until the test delivers it or lets it fail.
    Held,
}

pub(super) struct Progress {
    has_everything: bool,
    has_tools: Cell<bool>,
    chunks: RefCell<Vec<Chunk>>,
    scenarios: RefCell<Vec<String>>,
    waits: RefCell<VecDeque<Wait>>,
    /// The functions that run when no wait with their purpose is left.
    followers: RefCell<Vec<Wait>>,
}

struct Wait {
    /// `None` if the loader does not know of the download.
    purpose: Option<Purpose>,
    /// Gets false if the download has failed.
    then: Box<dyn FnOnce(bool)>,
}

impl Progress {
    pub fn new(downloads: Downloads) -> Progress {
        Progress {
            has_everything: downloads == Downloads::Needless,
            has_tools: Cell::new(false),
            chunks: RefCell::default(),
            scenarios: RefCell::default(),
            waits: RefCell::default(),
            followers: RefCell::default(),
        }
    }

    pub fn is_waiting(&self) -> bool {
        !self.waits.borrow().is_empty()
    }

    pub fn add(&self, purpose: Option<Purpose>, then: impl FnOnce(bool) + 'static) {
        self.waits.borrow_mut().push_back(Wait { purpose, then: Box::new(then) });
    }

    pub fn deliver_next(&self) -> bool {
        let Some(wait) = self.waits.borrow_mut().pop_front() else { return false };
        (wait.then)(true);
        self.release_followers(true);
        true
    }

    pub fn fail_all(&self) {
        for wait in self.waits.take() {
            (wait.then)(false);
        }
        self.release_followers(false);
    }

    pub fn clear(&self) {
        self.waits.take();
        self.followers.take();
    }

    fn after(&self, purpose: Purpose, then: Box<dyn FnOnce(bool)>) {
        self.followers.borrow_mut().push(Wait { purpose: Some(purpose), then });
        self.release_followers(true);
    }

    fn release_followers(&self, has_arrived: bool) {
        let is_due = |follower: &mut Wait| self.waits.borrow().iter().all(|wait| wait.purpose != follower.purpose);
        let due: Vec<Wait> = self.followers.borrow_mut().extract_if(.., is_due).collect();
        for follower in due {
            (follower.then)(has_arrived);
        }
    }

    fn link(&self, chunk: Chunk) {
        self.chunks.borrow_mut().push(chunk);
        self.has_tools.set(self.has_tools.get() || chunk == Chunk::Tools);
        loading::announce_arrival();
    }
}

pub fn has_arrived(chunk: Chunk) -> bool {
    let progress = &document().downloads;
    let comes_with_tools = || !(chunk == Chunk::Diagrams && is_embed());
    progress.has_everything
        || progress.chunks.borrow().contains(&chunk)
        || (progress.has_tools.get() && comes_with_tools())
}

pub fn load_chunk(chunk: Chunk, purpose: Purpose, then: Box<dyn FnOnce()>) {
    document().downloads.add(Some(purpose), move |has_arrived| {
        if has_arrived {
            document().downloads.link(chunk);
            then();
        }
    });
}

pub fn prefetch(chunk: Chunk) {
    document().downloads.add(None, move |has_arrived| {
        if has_arrived {
            document().downloads.link(chunk);
        }
    });
}

pub fn load_scenario(name: &str, then: impl FnOnce() + 'static) {
    let names: Vec<String> = [Some(name), scenarios::fix_name(name)].into_iter().flatten().map(String::from).collect();
    document().downloads.add(Some(Purpose::OpenRun), move |has_arrived| {
        if has_arrived {
            document().downloads.scenarios.borrow_mut().extend(names);
            then();
        }
    });
}

pub fn scenario_text(name: &str) -> Option<String> {
    let progress = &document().downloads;
    let is_loaded = progress.has_everything || progress.scenarios.borrow().iter().any(|loaded| loaded == name);
    if is_loaded { Some(scenarios::find(name)?.text.into()) } else { None }
}

pub fn after_scenarios(then: impl FnOnce(bool) + 'static) {
    document().downloads.after(Purpose::OpenRun, Box::new(then));
}

pub fn after_code(then: impl FnOnce(bool) + 'static) {
    document().downloads.after(Purpose::Other, Box::new(then));
}

/// The host has no other version.
pub fn report_refused_start() {}
