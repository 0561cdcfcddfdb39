//! The elements of the browser, for the views: shared components, events, the focus, files. The logic has `host`.
#![cfg(target_arch = "wasm32")]

pub(crate) mod browser;
pub(crate) mod browser_translation;
pub(crate) mod direction;
pub(crate) mod js;
pub(crate) mod events;
pub(crate) mod focus;
pub(crate) mod press;
pub(crate) mod double_click;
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
mod lazy_view;
pub(crate) mod log_advice;
pub(crate) mod resize;
pub(crate) mod storage_text;
pub(crate) mod text_file;
pub(crate) mod version_cards;
pub(crate) mod zoom;
