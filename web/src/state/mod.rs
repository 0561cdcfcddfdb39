//! The state of the page: the run, its speed, the user's selection, and the actions on them.
//!
//! State that only one feature uses is in the folder of the feature, and shared views are in `components`.

pub(crate) mod page;
pub mod playback;
pub mod run;
pub mod place;
pub(crate) mod recent;
pub mod workspace;
pub mod selection;
pub mod story;
pub mod learning;
pub mod sharing;
pub mod embed_options;
pub mod keymap;
pub(crate) mod raw_json;

pub use raft_library::{rule_topics, scenarios};

/// Removes an item from a selection, or adds it at the end.
pub fn toggle<T: PartialEq>(selection: &mut Vec<T>, item: T) {
    match selection.iter().position(|other| *other == item) {
        Some(index) => _ = selection.remove(index),
        None => selection.push(item),
    }
}
