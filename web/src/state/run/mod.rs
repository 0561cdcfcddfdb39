//! The open run as the page has it: reading it, acting on it, editing it, and moving through its time.
//!
//! `playback` has the run itself. These files connect it to the signals, the notices and the layout. Only `editing.rs`
//! changes the run, and only `access.rs` opens another one.

#[cfg(target_arch = "wasm32")]
mod access;
pub mod open_run;
#[cfg(target_arch = "wasm32")]
pub(crate) mod actions;
#[cfg(target_arch = "wasm32")]
mod editing;
#[cfg(target_arch = "wasm32")]
pub(crate) mod undo;
#[cfg(target_arch = "wasm32")]
pub(crate) mod variant;
#[cfg(target_arch = "wasm32")]
pub(crate) mod settings;
pub mod tuning;
pub mod membership;
#[cfg(target_arch = "wasm32")]
mod transport;
#[cfg(target_arch = "wasm32")]
pub(crate) mod time;
#[cfg(target_arch = "wasm32")]
pub(crate) mod turns;
#[cfg(target_arch = "wasm32")]
mod title;
pub mod first_run;
#[cfg(target_arch = "wasm32")]
pub(crate) mod failed_run;
pub mod supplied_texts;
#[cfg(target_arch = "wasm32")]
pub(crate) mod library_texts;
#[cfg(target_arch = "wasm32")]
mod loaded_scenarios;
pub mod fixed_times;
pub mod branch_name;
pub mod comparison;
#[cfg(target_arch = "wasm32")]
pub(crate) mod own_cluster;
#[cfg(target_arch = "wasm32")]
pub(crate) mod shown_moment;
#[cfg(target_arch = "wasm32")]
mod log_introduction;
