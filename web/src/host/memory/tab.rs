//! The things that a user, and the passing of time, do to a tab.

use std::cell::RefCell;
use std::rc::Rc;

use reactive_graph::graph::untrack;

use super::history::Session;
use super::{Browser, CURRENT, Document, Downloads, frames};
use crate::host::Event;

/// The real time between two animation frames. It is the longest that the page counts in full.
const FRAME_MILLIS: u64 = 100;

/// A tab of a [`Browser`]. Each method returns when the page has nothing left to do before its next frame or timer.
pub struct Tab {
    document: RefCell<Rc<Document>>,
}

impl Tab {
    /// Opens a URL, such as `#demo=terms` or `?embed=1#board`. The caller starts the page.
    pub fn open(browser: &Rc<Browser>, url: &str) -> Tab {
        frames::install_executor();
        Tab { document: RefCell::new(Document::new(browser, Session::at(url))) }
    }

    fn document(&self) -> Rc<Document> {
        self.document.borrow().clone()
    }

    /// Returns the browser of the tab.
    pub fn browser(&self) -> Rc<Browser> {
        self.document().browser.clone()
    }

    /// Runs code in this tab as the handler of an event, and then the effects and events that follow from it.
    pub fn run<T>(&self, handler: impl FnOnce() -> T) -> T {
        let result = self.enter(handler);
        self.settle();
        result
    }

    fn enter<T>(&self, code: impl FnOnce() -> T) -> T {
        let document = self.document();
        let outer = CURRENT.replace(Some(document.clone()));
        let result = document.owner.with(|| untrack(code));
        CURRENT.set(outer);
        result
    }

    fn settle(&self) {
        let document = self.document();
        self.enter(|| {
            loop {
                document.queues.run_microtasks();
                let arrives = document.browser.downloads.get() != Downloads::Held;
                let has_worked = document.window.fire_next() || (arrives && document.downloads.deliver_next());
                if !has_worked {
                    break;
                }
            }
        });
    }

    /// Lets real time pass, with its timers and animation frames.
    pub fn pass(&self, millis: u64) {
        let document = self.document();
        for _ in 0..millis.div_ceil(FRAME_MILLIS) {
            document.browser.clock.update(|micros| micros + FRAME_MILLIS * 1_000);
            for callback in document.queues.take_due(document.browser.clock.get()) {
                self.run(callback);
            }
        }
    }

    /// Returns the fragment in the address bar, with its `#`.
    pub fn fragment(&self) -> String {
        self.document().session.fragment()
    }

    /// Returns the title of the tab.
    pub fn title(&self) -> String {
        self.document().session.title.borrow().clone()
    }

    /// Returns the index of the current entry in the history, and the number of entries.
    pub fn position(&self) -> (usize, usize) {
        self.document().session.position()
    }

    /// Types a fragment into the address bar, or follows a link to it.
    pub fn navigate(&self, fragment: &str) {
        self.change_entry(|session| session.navigate(fragment));
    }

    /// Presses Back for -1, and Forward for 1. Returns false if the history has no such entry.
    pub fn travel(&self, distance: isize) -> bool {
        self.change_entry(|session| session.travel(distance))
    }

    fn change_entry(&self, change: impl FnOnce(&Session) -> bool) -> bool {
        let document = self.document();
        let before = document.session.fragment();
        if !change(&document.session) {
            return false;
        }

        document.window.queue(Event::EntryChanged);
        if document.session.fragment() != before {
            document.window.queue(Event::FragmentChanged);
        }
        self.settle();
        true
    }

    /// Returns true if the page waits for a download.
    pub fn is_downloading(&self) -> bool {
        self.document().downloads.is_waiting()
    }

    /// Lets the oldest of the held downloads arrive. Returns false if there is none.
    pub fn deliver_download(&self) -> bool {
        self.run(|| self.document().downloads.deliver_next())
    }

    /// Lets all held downloads fail, and dismisses the loader's card about them.
    pub fn fail_downloads(&self) {
        self.run(|| self.document().downloads.fail_all());
    }

    /// Ends the document, and begins another one at the current entry. The caller starts the page.
    pub fn reload(&self) {
        self.end_document();
        let old = self.document();
        self.document.replace(Document::new(&old.browser, old.session.clone()));
    }

    /// Returns the tab as it would be after a reload, in a copy of its browser. This one goes on as if the user had
    /// looked at another window, so it has stored its work.
    pub fn reloaded_copy(&self) -> Tab {
        let document = self.document();
        let tab_items = document.session.items.borrow().clone();
        self.run(|| document.window.fire(Event::Hidden));

        let browser = document.browser.copy();
        let copy = Document::new(&browser, Rc::new(Session::clone(&document.session)));
        document.session.items.replace(tab_items);
        Tab { document: RefCell::new(copy) }
    }

    /// Lets the page know that it is hidden, and then stops it wherever it is.
    fn end_document(&self) {
        let document = self.document();
        self.enter(|| {
            document.window.fire(Event::Hidden);
            // A browser runs no cleanup of the page. Here it frees the memory, so it must reach nothing that lasts.
            CURRENT.set(Some(Document::blank()));
            document.queues.clear();
            document.downloads.clear();
            document.owner.cleanup();
        });
    }
}

impl Drop for Tab {
    fn drop(&mut self) {
        if std::thread::panicking() {
            // The page can be in the middle of a change, and would panic again.
            return std::mem::forget(self.document());
        }
        self.end_document();
    }
}
