//! Pictures of a run as SVG files. Each has a title and a description, and needs no script, style sheet or other file.
//! All positions are whole numbers.

mod canvas;
mod history;
mod log;
mod metrics;
mod moving;
mod ring;
mod space_time;

pub use canvas::COLOURS;
pub(super) use canvas::clock;
pub use canvas::escaped;
pub use history::history;
pub use log::log;
pub use metrics::metrics;
pub use moving::moving;
pub use ring::ring;
pub use space_time::space_time;
