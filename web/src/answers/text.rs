//! The texts around an answer.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The name of the strip with an answer.
pub const ANSWER: &str = "Answer";
/// The button that opens the run of a common mistake.
pub const WHY_NOT: &str = "Show why not";

/// Returns what many people think instead of the answer.
pub fn many_think(belief: &'static str) -> Text {
    text!("Many people think that {belief}", belief)
}
