//! The host: all that the page's logic asks of the world outside it.
//!
//! WebAssembly gets the functions of `browser`. Any other target gets those of [`memory`], on which the tests run the
//! real page with several tabs, late downloads and a full storage. Both have the same names, which are listed here, so
//! a new function needs a line in this file and a body in each.
//!
//! The modules beside them are written once, on top of these functions.

pub mod storage;
pub mod stored_values;
pub mod versions;
pub mod scheduler;
pub mod loading;

#[cfg(target_arch = "wasm32")]
mod browser;
#[cfg(not(target_arch = "wasm32"))]
pub mod memory;

use std::any::Any;
use std::cell::RefCell;

#[cfg(target_arch = "wasm32")]
use self::browser as current;
#[cfg(not(target_arch = "wasm32"))]
use self::memory as current;

pub use self::current::focus::{
    focus, focus_first_in, focus_found, focus_in_place, has_element, scroll_into_view, scroll_to_top,
};
pub use self::current::history::{
    entry_state, fragment, here, parse_url, published, query, set_title, url_without_fragment, write_entry,
};
pub use self::current::network::{fetch_linked_file, request_raftlab, run_program, served_key, served_link};
pub use self::current::window::{
    has_card_column, height, is_top, listen, mark, marked, random, reduced_motion, unix_millis, warn, width,
};

/// Something that happens to the tab.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Event {
    /// The fragment of the URL has changed, and the page has not written it.
    FragmentChanged,
    /// The browser has gone to another entry of its history, perhaps with the same URL.
    EntryChanged,
    /// Another tab may have changed a stored value.
    StorageChanged,
    /// The tab is hidden or closed, and may never run again.
    Hidden,
    /// The window has another size.
    Resized,
}

/// The effect of a write on the browser's history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WriteMode {
    /// Adds an entry, and removes those after the current one.
    Push,
    /// Changes the current entry.
    Replace,
}

/// A URL as the browser normalizes it.
pub struct Url {
    /// Its scheme, without the colon.
    pub scheme: String,
    /// Its host, without the port.
    pub host: String,
    /// Its origin and its path.
    pub base: String,
    /// True if it has a user name, a password or a query.
    pub has_login_or_query: bool,
}

/// The reply to [`run_program`].
pub enum ProgramReply {
    /// The recording of the run, or the reason why the program cannot play it.
    Text(String),
    /// This file of the worker did not load.
    MissingFile(String),
    /// The worker has ended without a text.
    Nothing,
}

/// Returns true if the URL asks for an embed.
pub fn is_embed() -> bool {
    query("embed").as_deref() == Some("1")
}

/// Returns true after a panic.
pub fn has_stopped() -> bool {
    marked("data-boot").as_deref() == Some("stopped")
}

/// Moves the keyboard focus to an element that is about to appear.
pub fn focus_soon(id: &'static str) {
    scheduler::soon(move || focus(id));
}

/// The values of [`of_document`].
type Values = RefCell<Vec<&'static dyn Any>>;

/// Returns the value of a type that lasts until the tab reloads or closes. It stands in for a `static`, which the tabs
/// of a test would share. Code that has the page uses `page.state()`.
fn of_document<T: Default + 'static>() -> &'static T {
    let value = find_or_create(|value| value.is::<T>(), || Box::new(T::default()));
    value.downcast_ref().expect("the value was found by its type")
}

/// Does the work of [`of_document`]. It is not generic, so the download contains its code only once.
fn find_or_create(has_type: fn(&dyn Any) -> bool, create: fn() -> Box<dyn Any>) -> &'static dyn Any {
    current::with_values(|values| {
        let existing = values.borrow().iter().copied().find(|value| has_type(*value));
        existing.unwrap_or_else(|| {
            let value: &'static dyn Any = Box::leak(create());
            values.borrow_mut().push(value);
            value
        })
    })
}
