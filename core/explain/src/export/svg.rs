//! Pictures of a run as SVG files. Each has a title and a description, and needs no script, style sheet or other file.
//! A colour is a term, and red is a fault.

mod canvas;
mod cluster;
mod history;
mod messages;
mod metrics;
mod moving;
mod space_time;

pub use canvas::COLOURS;
pub(super) use canvas::clock;
pub(super) use cluster::{caption_height, frame};
pub use cluster::{log, ring, rows};
pub use history::history;
pub use metrics::metrics;
pub use moving::{moving, moving_rows};
pub use raft_sim_picture::svg::escaped;
pub use space_time::space_time;
