//! A signal that any code can read, and only `state` can write. Its rules then have one place: the methods of `Page`.

use std::panic::Location;

use crate::signal::*;

/// A signal of the page. It has the methods that read one, such as `get`, `with` and `track`.
pub struct Published<T>(RwSignal<T>);

impl<T: Send + Sync + 'static> Published<T> {
    pub(super) fn new(value: T) -> Published<T> {
        Published(RwSignal::new(value))
    }

    pub(in crate::state) fn set(&self, value: T) {
        self.0.set(value);
    }

    pub(in crate::state) fn set_if_new(&self, value: T)
    where
        T: PartialEq,
    {
        self.0.set_if_new(value);
    }

    pub(in crate::state) fn update(&self, change: impl FnOnce(&mut T)) {
        self.0.update(change);
    }
}

impl<T> Clone for Published<T> {
    fn clone(&self) -> Published<T> {
        *self
    }
}

impl<T> Copy for Published<T> {}

impl<T: Default + Send + Sync + 'static> Default for Published<T> {
    fn default() -> Published<T> {
        Published::new(T::default())
    }
}

impl<T> DefinedAt for Published<T> {
    fn defined_at(&self) -> Option<&'static Location<'static>> {
        self.0.defined_at()
    }
}

impl<T: Send + Sync + 'static> Track for Published<T> {
    #[track_caller]
    fn track(&self) {
        self.0.track();
    }
}

impl<T: Send + Sync + 'static> ReadUntracked for Published<T> {
    type Value = <RwSignal<T> as ReadUntracked>::Value;

    fn try_read_untracked(&self) -> Option<Self::Value> {
        self.0.try_read_untracked()
    }
}
