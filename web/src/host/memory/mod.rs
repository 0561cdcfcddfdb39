//! The host in memory: a browser without a screen, for the tests. `app/tests/tab.rs` starts the page in it.
//!
//! A [`Browser`] has the storage and the network, which its tabs share. A [`Tab`] has a history, and shows one
//! *document* until it reloads. The host's functions serve the *current* document, which [`Tab::run`] chooses.
//!
//! Nothing happens by itself. Time passes in [`Tab::pass`], and a held download waits for its test, so every run of a
//! test is the same. There are no elements: the focus is only noted, and no picture is drawn.

pub mod items;
pub mod history;
pub mod frames;
pub mod window;
pub mod focus;
pub mod downloads;
pub mod network;
mod tab;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::{Rc, Weak};

use reactive_graph::owner::Owner;

pub use self::downloads::Downloads;
pub use self::items::Room;
pub use self::tab::Tab;
use super::Values;

/// A browser with its settings, which a test can change at any time.
pub struct Browser {
    /// The items of `localStorage`.
    pub items: RefCell<BTreeMap<String, String>>,
    /// The writes that the storage accepts.
    pub room: Cell<Room>,
    /// The way in which chunks, scenarios and linked files arrive.
    pub downloads: Cell<Downloads>,
    /// The files that a link can name, by their URLs.
    pub files: RefCell<BTreeMap<String, String>>,
    /// The width and the height of the window.
    pub size: Cell<(f64, f64)>,
    /// True if the system asks for less motion.
    pub reduced_motion: Cell<bool>,
    /// The real time in microseconds.
    clock: Cell<u64>,
    /// The number of random numbers so far.
    draws: Cell<u64>,
    documents: RefCell<Vec<Weak<Document>>>,
}

impl Browser {
    /// Returns a desktop browser without stored values, on a fast network.
    pub fn new() -> Rc<Browser> {
        Rc::new(Browser {
            items: RefCell::default(),
            room: Cell::new(Room::Plenty),
            downloads: Cell::new(Downloads::Arrive),
            files: RefCell::default(),
            size: Cell::new((1280.0, 800.0)),
            reduced_motion: Cell::new(false),
            clock: Cell::new(0),
            draws: Cell::new(0),
            documents: RefCell::default(),
        })
    }

    /// Returns a browser with the same stored values and settings, on a fast network.
    fn copy(&self) -> Rc<Browser> {
        Rc::new(Browser {
            items: self.items.clone(),
            room: self.room.clone(),
            downloads: Cell::new(Downloads::Arrive),
            files: self.files.clone(),
            size: self.size.clone(),
            reduced_motion: self.reduced_motion.clone(),
            clock: self.clock.clone(),
            draws: self.draws.clone(),
            documents: RefCell::default(),
        })
    }
}

/// All that a tab forgets when it reloads.
struct Document {
    browser: Rc<Browser>,
    session: Rc<history::Session>,
    /// The owner of the page's signals, effects and listeners.
    owner: Owner,
    values: Values,
    queues: frames::Queues,
    window: window::Window,
    downloads: downloads::Progress,
}

impl Document {
    fn new(browser: &Rc<Browser>, session: Rc<history::Session>) -> Rc<Document> {
        let document = Rc::new(Document {
            browser: browser.clone(),
            session,
            owner: Owner::default(),
            values: Values::default(),
            queues: frames::Queues::default(),
            window: window::Window::default(),
            downloads: downloads::Progress::new(browser.downloads.get()),
        });
        browser.documents.borrow_mut().push(Rc::downgrade(&document));
        document
    }

    /// Returns the document of a test that opens no tab. It has all code and all scenarios.
    fn blank() -> Rc<Document> {
        let browser = Browser::new();
        browser.downloads.set(Downloads::Needless);
        Document::new(&browser, history::Session::at(""))
    }
}

thread_local! {
    static CURRENT: RefCell<Option<Rc<Document>>> = const { RefCell::new(None) };
}

fn document() -> Rc<Document> {
    CURRENT.with_borrow_mut(|current| current.get_or_insert_with(Document::blank).clone())
}

pub(super) fn with_values<T>(read: impl FnOnce(&Values) -> T) -> T {
    read(&document().values)
}
