//! The links to the open run, and the URL with which they start.

#[cfg(target_arch = "wasm32")]
pub(crate) mod links;
#[cfg(target_arch = "wasm32")]
pub(crate) mod link_base;
#[cfg(target_arch = "wasm32")]
pub(crate) mod share_form;
pub mod shared_run;
