//! The diagram of the roles on the page. `raft_sim_picture::roles` has its content and its layout.

#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
