//! Learning and teaching: the course, the open lesson, level or trial, questions, exams, and the user's progress.

pub mod course;
#[cfg(target_arch = "wasm32")]
pub(crate) mod chapter_link;
pub mod progress;
pub mod lesson_files;
pub mod lesson_text;
pub mod open_lesson;
pub mod open_game;
#[cfg(target_arch = "wasm32")]
mod open_trial;
pub mod quiz;
pub mod quiz_text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod exam;
#[cfg(target_arch = "wasm32")]
pub(crate) mod homework;
#[cfg(target_arch = "wasm32")]
pub(crate) mod rule_failure;
#[cfg(target_arch = "wasm32")]
pub(crate) mod rule_step;
pub mod answer_link;
