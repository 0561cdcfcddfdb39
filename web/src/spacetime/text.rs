//! The texts of the space-time diagram.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that shows the causes and effects of an event.
pub const CAUSES: &str = "Causes";

/// Returns the legend of the marked events.
pub fn causes_legend(past: usize, future: usize) -> Text {
    text!("{past} events caused this event (solid bar). {future} events may be its effects (dashed bar).", past, future)
}
