//! The texts that several features share, and the translation of all texts.

pub mod table;

#[cfg(target_arch = "wasm32")]
pub(crate) mod language;
pub mod common;
pub mod file_name;
pub mod glossary;
pub mod references;
pub mod setting_text;
