//! The state of the page: the run, its speed, the user's selection, and the actions on them.
//!
//! State that only one feature uses is in the folder of the feature, and shared views are in `components`.

pub mod activity;
pub mod answer_link;
pub mod branch_name;
pub mod comparison;
pub mod course;
pub mod diagram_link;
pub mod facts;
pub mod membership;
pub mod fixed_times;
pub mod first_run;
pub mod progress;
pub mod embed_options;
pub mod keymap;
pub mod highlight;
pub mod lesson_files;
pub mod lesson_text;
pub mod open_game;
pub mod open_lesson;
pub mod open_run;
pub mod paused_message;
pub mod playback;
pub mod quiz;
pub mod quiz_text;
pub mod reveal;
pub mod server_fields;
pub mod story_keys;
pub mod supplied_texts;
pub mod tuning;
pub mod workspace;

pub use raft_library::{rule_topics, scenarios};

#[cfg(target_arch = "wasm32")]
pub(crate) mod actions;
#[cfg(target_arch = "wasm32")]
mod card;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chronicle;
#[cfg(target_arch = "wasm32")]
pub(crate) mod app_state;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chapter_link;
#[cfg(target_arch = "wasm32")]
pub(crate) mod mode;
#[cfg(target_arch = "wasm32")]
mod editing;
#[cfg(target_arch = "wasm32")]
pub(crate) mod exam;
#[cfg(target_arch = "wasm32")]
pub(crate) mod failed_run;
#[cfg(target_arch = "wasm32")]
pub(crate) mod homework;
#[cfg(target_arch = "wasm32")]
pub(crate) mod layout;
#[cfg(target_arch = "wasm32")]
pub(crate) mod library_texts;
#[cfg(target_arch = "wasm32")]
mod loaded_scenarios;
#[cfg(target_arch = "wasm32")]
pub(crate) mod link_base;
#[cfg(target_arch = "wasm32")]
mod log_introduction;
#[cfg(target_arch = "wasm32")]
pub(crate) mod navigation;
#[cfg(target_arch = "wasm32")]
mod open_story;
#[cfg(target_arch = "wasm32")]
mod open_trial;
#[cfg(target_arch = "wasm32")]
pub(crate) mod own_cluster;
#[cfg(target_arch = "wasm32")]
pub(crate) mod popover;
#[cfg(target_arch = "wasm32")]
pub(crate) mod rule_failure;
#[cfg(target_arch = "wasm32")]
pub(crate) mod rule_step;
#[cfg(target_arch = "wasm32")]
pub(crate) mod selection;
#[cfg(target_arch = "wasm32")]
pub(crate) mod settings;
#[cfg(target_arch = "wasm32")]
pub(crate) mod share_form;
pub mod shared_run;
#[cfg(target_arch = "wasm32")]
pub(crate) mod story_editor;
#[cfg(target_arch = "wasm32")]
pub(crate) mod shown_moment;
#[cfg(target_arch = "wasm32")]
mod story_diagram;
#[cfg(target_arch = "wasm32")]
pub(crate) mod side_panel;
#[cfg(target_arch = "wasm32")]
pub(crate) mod tasks;
#[cfg(target_arch = "wasm32")]
pub(crate) mod time;
#[cfg(target_arch = "wasm32")]
mod title;
#[cfg(target_arch = "wasm32")]
mod transport;
#[cfg(target_arch = "wasm32")]
pub(crate) mod turns;
#[cfg(target_arch = "wasm32")]
pub(crate) mod undo;
#[cfg(target_arch = "wasm32")]
pub(crate) mod variant;

/// Removes an item from a selection, or adds it at the end.
pub fn toggle<T: PartialEq>(selection: &mut Vec<T>, item: T) {
    match selection.iter().position(|other| *other == item) {
        Some(index) => _ = selection.remove(index),
        None => selection.push(item),
    }
}
