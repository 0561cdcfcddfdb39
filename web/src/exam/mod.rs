//! Exam questions: the instructor's dialog with the key, a student's sheet, and "Test yourself".
//! `raft_sim_classroom` makes the questions.

pub(crate) mod links;
pub mod practice;
pub mod practice_text;
pub mod revision;
pub mod story_question;
pub mod text;
#[cfg(target_arch = "wasm32")]
mod answer_view;
#[cfg(target_arch = "wasm32")]
mod key_view;
#[cfg(target_arch = "wasm32")]
mod paper_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod practice_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod sample_view;
#[cfg(target_arch = "wasm32")]
mod settings_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod sheet_view;
#[cfg(target_arch = "wasm32")]
mod story_question_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
