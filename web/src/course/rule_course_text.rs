//! The texts in the contents of the course in which the reader writes rules.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that starts the course.
pub const START: &str = "Write the first rule";
/// The list of all steps.
pub const STEPS: &str = "All steps";

/// Returns the button that continues the course.
pub fn continue_with(step: usize) -> Text {
    text!("Continue with step {n}", n = step)
}

/// Returns the progress in the course.
pub fn progress(done: usize, of: usize) -> Text {
    text!("{done} of {all} rules written", done, all = of)
}
