//! The links to the open run, and the URL with which they start.

pub(crate) mod links;
pub(crate) mod link_base;
pub(crate) mod share_form;
pub mod shared_run;
