//! The texts that several features share, and the translation of all texts.

pub mod table;

pub(crate) mod language;
#[cfg(target_arch = "wasm32")]
pub(crate) mod language_choice;
pub mod common;
pub mod file_name;
pub mod glossary;
pub mod references;
pub mod setting_text;
