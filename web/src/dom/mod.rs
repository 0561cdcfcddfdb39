//! The browser: elements, signals, animation frames, storage. No other layer below the features uses the browser.
#![cfg(target_arch = "wasm32")]

pub(crate) mod browser;
pub(crate) mod js;
pub(crate) mod element;
pub(crate) mod components;
pub(crate) mod scheduler;
pub(crate) mod icons;
pub(crate) mod dropped;
pub(crate) mod lazy_script;
pub(crate) mod signal;
pub(crate) mod resize;
pub(crate) mod widgets;
pub(crate) mod storage;
pub(crate) mod storage_text;
pub(crate) mod versions;
