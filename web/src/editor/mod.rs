//! The editor for the scenario text of the open run. Typing changes the run, and actions on the page change the text.
//!
//! `draft` decides how the text follows the run, `merge` changes its lines, and `view` connects both to the panel.

pub(crate) mod session;
mod draft;
mod merge;
mod comments;
mod step_lines;
mod highlighting;
mod offsets;
pub mod text;

#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod field;
#[cfg(target_arch = "wasm32")]
pub(crate) mod completion;
#[cfg(target_arch = "wasm32")]
mod controls;

pub use comments::fragment_with_comments;
pub use draft::{Draft, Missed};
pub use highlighting::{Piece, pieces, unchanged_lines};
pub use offsets::{bytes_before, correction, cursor_after_change, error_offset, line_and_column, units_before};
pub use raft_sim_scenario::document::{formatted, has_comments};
pub use step_lines::{current_line, step_of_line, time_of_step};

#[cfg(test)]
mod tests;
