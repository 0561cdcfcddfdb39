//! The window of a document: its listeners, its waiting events, and the attributes of its element `html`.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::{Rc, Weak};

use raft_sim_scenario::hasher::Digest;
use reactive_graph::owner::StoredValue;

use super::document;
use crate::host::Event;

/// The date at which the clock starts, in milliseconds since 1970.
const FIRST_DATE: u64 = 1_800_000_000_000;

type Listener = (Event, Weak<dyn Fn()>);

#[derive(Default)]
pub(super) struct Window {
    listeners: RefCell<Vec<Listener>>,
    events: RefCell<VecDeque<Event>>,
    attributes: RefCell<BTreeMap<String, String>>,
}

impl Window {
    /// Lets an event happen when the document runs next.
    pub fn queue(&self, event: Event) {
        self.events.borrow_mut().push_back(event);
    }

    /// Fires the oldest waiting event. Returns false if there is none.
    pub fn fire_next(&self) -> bool {
        let next = self.events.borrow_mut().pop_front();
        next.map(|event| self.fire(event)).is_some()
    }

    pub fn fire(&self, event: Event) {
        let listeners = self.listeners.borrow().clone();
        for (_, handler) in listeners.iter().filter(|(wanted, _)| *wanted == event) {
            if let Some(handler) = handler.upgrade() {
                handler();
            }
        }
    }
}

pub fn listen(event: Event, handler: impl Fn() + Clone + 'static) {
    let handler: Rc<dyn Fn()> = Rc::new(move || reactive_graph::graph::untrack(&handler));
    document().window.listeners.borrow_mut().push((event, Rc::downgrade(&handler)));
    // The current owner has the only strong reference.
    StoredValue::new_local(handler);
}

pub fn width() -> f64 {
    document().browser.size.get().0
}

pub fn height() -> f64 {
    document().browser.size.get().1
}

/// Without styles, a window that is wider than high has the column.
pub fn has_card_column() -> bool {
    width() > height()
}

pub fn reduced_motion() -> bool {
    document().browser.reduced_motion.get()
}

pub fn is_top() -> bool {
    !crate::host::is_embed()
}

pub fn mark(name: &str, value: Option<&str>) {
    let attributes = &document().window.attributes;
    match value {
        Some(value) => attributes.borrow_mut().insert(name.into(), value.into()),
        None => attributes.borrow_mut().remove(name),
    };
}

pub fn marked(name: &str) -> Option<String> {
    document().window.attributes.borrow().get(name).cloned()
}

pub fn warn(_warning: &str) {}

pub fn unix_millis() -> u64 {
    FIRST_DATE + super::frames::clock() / 1_000
}

pub fn random() -> u64 {
    let draws = &document().browser.draws;
    Digest::of(&draws.replace(draws.get() + 1))
}
