//! Signals and memos of any type, based on Leptos signals of a single type.
//!
//! Leptos compiles its signals and memos again for every type of value, which is a sixth of the code of a first
//! visit. Here, Leptos manages the listeners, the updates and the lifetimes. The value is stored separately, and only
//! its readers know its type.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::marker::PhantomData;
use std::rc::Rc;

use leptos::prelude::{Get, GetUntracked, GetValue, LocalStorage, Notify, Owner, StoredValue, Track, Trigger};

thread_local! {
    /// True while the fixed parts of an element of a list are built.
    static IS_SEALED: Cell<bool> = const { Cell::new(false) };
}

/// Calls a function that builds the element for an item of a list. The element stays as long as its item, so any other
/// state that it copied would become outdated. In a debug build, reading such state outside an effect panics.
pub(super) fn sealed<T>(build: impl FnOnce() -> T) -> T {
    with_seal(true, build)
}

/// Calls a function that may read any state, because the caller keeps the result up to date.
pub fn unsealed<T>(read: impl FnOnce() -> T) -> T {
    with_seal(false, read)
}

fn with_seal<T>(is_sealed: bool, run: impl FnOnce() -> T) -> T {
    if !cfg!(debug_assertions) {
        return run();
    }
    let before = IS_SEALED.replace(is_sealed);
    let result = run();
    IS_SEALED.set(before);
    result
}

/// Panics in a debug build if the element of a list is about to copy state that is not in its item.
pub fn assert_unsealed() {
    debug_assert!(!IS_SEALED.get(), "an element of a list shows only its item, and what it follows with an effect");
}

/// A value of any type that Leptos drops with its owner.
#[derive(Clone, Copy)]
struct Place(StoredValue<Rc<dyn Any>, LocalStorage>);

impl Place {
    fn new(value: Rc<dyn Any>) -> Place {
        Place(StoredValue::new_local(value))
    }

    /// Returns the value, unless its owner is gone.
    fn find<T: 'static>(self) -> Option<Rc<T>> {
        self.0.try_get_value()?.downcast().ok()
    }
}

/// A value that notifies its readers of changes.
pub struct RwSignal<T> {
    place: Place,
    changes: Trigger,
    of: PhantomData<fn() -> T>,
}

/// A value that is computed from signals. It is computed again when one of them changes, and notifies its readers
/// only if the result differs.
pub struct Memo<T> {
    place: Place,
    version: leptos::prelude::Memo<u32>,
    of: PhantomData<fn() -> T>,
}

impl<T: 'static> RwSignal<T> {
    /// Creates a signal that belongs to the current owner.
    pub fn new(value: T) -> RwSignal<T> {
        RwSignal { place: Place::new(Rc::new(RefCell::new(value))), changes: Trigger::new(), of: PhantomData }
    }

    /// Creates a signal that lives as long as the page. Features store their own state in such signals, in a
    /// `thread_local`.
    pub fn lasting(value: T) -> RwSignal<T> {
        // `Owner::new_root` would also become the owner of everything that the caller creates next.
        let owner = Owner::default();
        let signal = owner.with(|| RwSignal::new(value));
        std::mem::forget(owner);
        signal
    }

    /// Reads the value and subscribes to it.
    pub fn with<U>(self, read: impl FnOnce(&T) -> U) -> U {
        self.track();
        self.with_untracked(read)
    }

    /// Reads the value without subscribing.
    pub fn with_untracked<U>(self, read: impl FnOnce(&T) -> U) -> U {
        assert_unsealed();
        let cell: Rc<RefCell<T>> = self.place.find().expect("a signal is read while its owner is there");
        let value = cell.borrow();
        read(&value)
    }

    /// Changes the value. Does nothing if the owner no longer exists.
    pub fn update(self, change: impl FnOnce(&mut T)) {
        if let Some(cell) = self.place.find::<RefCell<T>>() {
            change(&mut cell.borrow_mut());
            self.changes.notify();
        }
    }

    /// Sets the value.
    pub fn set(self, value: T) {
        self.update(|old| *old = value);
    }

    /// Subscribes to the value.
    pub fn track(self) {
        self.changes.track();
    }
}

impl<T: PartialEq + 'static> RwSignal<T> {
    /// Sets the value and notifies its readers, if the new value differs.
    pub fn set_if_new(self, value: T) {
        if self.with_untracked(|old| *old != value) {
            self.set(value);
        }
    }
}

impl<T: 'static> RwSignal<Option<T>> {
    /// Reads the value and subscribes to it. Without a value, the result is the default.
    pub fn with_some<U: Default>(self, read: impl FnOnce(&T) -> U) -> U {
        self.with(|value| value.as_ref().map(read).unwrap_or_default())
    }
}

impl<T: Clone + 'static> RwSignal<T> {
    /// Returns the value and subscribes to it.
    pub fn get(self) -> T {
        self.with(T::clone)
    }

    /// Returns the value without subscribing.
    pub fn get_untracked(self) -> T {
        self.with_untracked(T::clone)
    }
}

impl<T: Default + 'static> Default for RwSignal<T> {
    fn default() -> Self {
        RwSignal::new(T::default())
    }
}

impl<T: PartialEq + 'static> Memo<T> {
    /// Creates a memo that belongs to the current owner.
    pub fn new(compute: impl Fn() -> T + 'static) -> Memo<T> {
        let cell: Rc<RefCell<Option<T>>> = Rc::default();
        let place = Place::new(cell.clone());
        let renew = move || {
            let new = Some(compute());
            let differs = *cell.borrow() != new;
            if differs {
                *cell.borrow_mut() = new;
            }
            differs
        };
        Memo { place, version: version(Rc::new(renew)), of: PhantomData }
    }
}

impl<T: 'static> Memo<T> {
    /// Reads the value and subscribes to it.
    pub fn with<U>(self, read: impl FnOnce(&T) -> U) -> U {
        self.version.get();
        self.read(read)
    }

    /// Reads the value without subscribing.
    pub fn with_untracked<U>(self, read: impl FnOnce(&T) -> U) -> U {
        self.version.get_untracked();
        self.read(read)
    }
    fn read<U>(self, read: impl FnOnce(&T) -> U) -> U {
        assert_unsealed();
        let cell: Rc<RefCell<Option<T>>> = self.place.find().expect("a memo is read while its owner is there");
        let value = cell.borrow();
        read(value.as_ref().expect("its version was asked for, so it is computed"))
    }
}

impl<T: 'static> Memo<Option<T>> {
    /// Reads the value and subscribes to it. Without a value, the result is the default.
    pub fn with_some<U: Default>(self, read: impl FnOnce(&T) -> U) -> U {
        self.with(|value| value.as_ref().map(read).unwrap_or_default())
    }
}

impl<T: Clone + 'static> Memo<T> {
    /// Returns the value and subscribes to it.
    pub fn get(self) -> T {
        self.with(T::clone)
    }

    /// Returns the value without subscribing.
    pub fn get_untracked(self) -> T {
        self.with_untracked(T::clone)
    }
}

/// Creates a counter of the changes of the value.
fn version(renew: Rc<dyn Fn() -> bool>) -> leptos::prelude::Memo<u32> {
    let renew = Place::new(Rc::new(renew));
    leptos::prelude::Memo::new(move |before: Option<&u32>| {
        let differs = (renew.find::<Rc<dyn Fn() -> bool>>().expect("a memo is computed while its owner is there"))();
        before.map_or(0, |before| before.wrapping_add(u32::from(differs)))
    })
}

// A derived implementation would require `T: Clone`.
impl<T> Clone for RwSignal<T> {
    fn clone(&self) -> Self {
        *self
    }
}
impl<T> Copy for RwSignal<T> {}
impl<T> Clone for Memo<T> {
    fn clone(&self) -> Self {
        *self
    }
}
impl<T> Copy for Memo<T> {}
