//! The ways to read and edit a story, which is a run with captions: the viewer and its diagram, the whiteboard, and the
//! sandbox's story editor. All of them show the open run, so a switch between them loads nothing.

pub(crate) mod mode;
pub(crate) mod open_story;
pub(crate) mod story_editor;
mod story_diagram;
pub(crate) mod chronicle;
pub mod diagram_link;
pub mod story_keys;
