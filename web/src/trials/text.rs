//! The texts of a trial's results.

use raft_core::Time;
use raft_library::trials::{Figure, Measurement};
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text::Text;

use crate::text::common::length;

/// The line in place of the reason, before the first change.
pub const MAKE_CHANGE: &str = "Make a change to see its effect, and the reason.";
/// The same right after a change.
pub const MEASURING: &str = "Measuring …";
/// The same while the run is paused.
pub const PLAY_TO_MEASURE: &str = "Play the run for at least 1 s of simulated time to measure the effect.";
/// The periods of the two columns, which are longer than that of the figures beside the charts.
pub const PERIODS: &str = "“Before” covers up to 2 s before your latest change, and “After” the last 1 to 2 s.";

/// Returns the heading of a figure's row.
pub fn name(figure: Figure) -> &'static str {
    match figure {
        Figure::Throughput => "Commits per second",
        Figure::Median => "Median latency",
        Figure::P99 => "p99 latency",
        Figure::Elections => "Elections per second",
    }
}

/// Returns a figure, or a dash if it was not measured.
pub fn value(figure: Figure, measurement: Option<Measurement>) -> Text {
    let latency = |time: Option<Time>| time.map(length);
    let value = measurement.and_then(|Measurement { writes, election_tenths, .. }| match figure {
        Figure::Throughput => Some(grouped(writes?.committed_per_second()).to_string()),
        Figure::Median => latency(writes?.median),
        Figure::P99 => latency(writes?.p99),
        Figure::Elections => Some(format!("{}.{}", election_tenths / 10, election_tenths % 10)),
    });
    Text::verbatim(value.as_deref().unwrap_or("–"))
}
