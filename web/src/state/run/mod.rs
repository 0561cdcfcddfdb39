//! The open run as the page has it: reading it, acting on it, editing it, and moving through its time.
//!
//! `playback` has the run itself. These files connect it to the signals, the notices and the layout. Only `editing.rs`
//! changes the run, and only `access.rs` opens another one.

mod access;
pub mod open_run;
pub mod work;
pub mod stored_extras;
pub mod stored_branch;
pub(crate) mod actions;
mod editing;
pub(crate) mod undo;
pub(crate) mod variant;
pub(crate) mod settings;
pub mod tuning;
pub mod membership;
mod transport;
pub(crate) mod time;
pub(crate) mod turns;
mod title;
pub mod first_run;
pub(crate) mod failed_run;
pub mod supplied_texts;
pub(crate) mod library_texts;
mod loaded_scenarios;
pub mod fixed_times;
pub mod branch_name;
pub mod comparison;
pub(crate) mod own_cluster;
pub(crate) mod shown_moment;
mod log_introduction;
