//! The two courses: the chapters that explain Raft, and "Write Raft". The tour of the home page leads into the first.
//!
//! A chapter is a unit of a course, and a lesson is its file. Other features list chapters too, so the table of
//! contents is in `state/learning/course.rs`. A step of "Write Raft" is an exercise, which that feature shows.

pub mod essay;
pub mod lecture;
pub mod lesson_link;
pub mod next_step;
pub mod rule_course_text;
pub mod text;
pub(crate) mod chunks;
#[cfg(target_arch = "wasm32")]
pub(crate) mod contents_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod essay_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod fault_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod found_rules_view;
#[cfg(target_arch = "wasm32")]
pub mod lesson_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod list_view;
#[cfg(target_arch = "wasm32")]
mod motion_view;
pub(crate) mod navigation;
#[cfg(target_arch = "wasm32")]
pub(crate) mod next_step_view;
