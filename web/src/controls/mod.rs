//! The controls that change the run: the Settings panel, and the cards for requests, partitions and voters.

pub(crate) mod random_faults;
pub mod groups;
pub mod new_cluster;
pub mod timing;
pub mod text;

#[cfg(target_arch = "wasm32")]
pub(crate) mod settings_view;
#[cfg(target_arch = "wasm32")]
mod new_cluster_view;
#[cfg(target_arch = "wasm32")]
mod servers_view;
#[cfg(target_arch = "wasm32")]
mod timing_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod random_faults_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod faults;
#[cfg(target_arch = "wasm32")]
pub(crate) mod voters;
