//! The ways to read and edit a story, which is a run with captions: the viewer and its diagram, the whiteboard, and the
//! sandbox's story editor. All of them show the open run, so a switch between them loads nothing.

#[cfg(target_arch = "wasm32")]
pub(crate) mod mode;
#[cfg(target_arch = "wasm32")]
mod open_story;
#[cfg(target_arch = "wasm32")]
pub(crate) mod story_editor;
#[cfg(target_arch = "wasm32")]
mod story_diagram;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chronicle;
pub mod diagram_link;
pub mod story_keys;
