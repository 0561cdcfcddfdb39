//! The browser: shared components, animation frames, storage. No other layer below the features uses the browser.
#![cfg(target_arch = "wasm32")]

pub(crate) mod browser;
pub(crate) mod browser_translation;
pub(crate) mod direction;
pub(crate) mod js;
pub(crate) mod events;
pub(crate) mod scheduler;
pub(crate) mod focus;
pub(crate) mod press;
pub(crate) mod double_click;
pub(crate) mod signal;
mod rows;
pub(crate) mod flow;
pub(crate) mod icons;
pub(crate) mod widgets;
pub(crate) mod dropdown;
pub(crate) mod fields;
pub(crate) mod charts;
pub(crate) mod copy_and_save;
pub(crate) mod dropped;
pub(crate) mod lazy_script;
pub(crate) mod loading;
pub(crate) mod log_advice;
pub(crate) mod resize;
pub(crate) mod storage;
pub(crate) mod storage_text;
pub(crate) mod stored_values;
pub(crate) mod text_file;
pub(crate) mod versions;
pub(crate) mod zoom;
