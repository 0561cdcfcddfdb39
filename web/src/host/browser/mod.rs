//! The host in a browser. In a sandboxed frame, a refused operation has no effect.

pub mod items;
pub mod history;
pub mod frames;
pub mod window;
pub mod focus;
pub mod downloads;
pub mod network;
mod linked_file;

use super::Values;

thread_local! {
    static VALUES: Values = Values::default();
}

pub(super) fn with_values<T>(read: impl FnOnce(&Values) -> T) -> T {
    VALUES.with(read)
}
