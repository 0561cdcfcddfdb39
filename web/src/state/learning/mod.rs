//! Learning and teaching: the course, the open lesson, level or trial, questions, exams, and the user's progress.

pub mod course;
pub(crate) mod chapter_link;
pub mod progress;
pub mod lesson_files;
pub mod lesson_text;
pub mod open_lesson;
pub mod open_game;
mod open_trial;
pub mod quiz;
pub mod quiz_text;
pub(crate) mod exam;
pub(crate) mod homework;
pub(crate) mod rule_failure;
pub(crate) mod rule_step;
pub mod answer_link;
