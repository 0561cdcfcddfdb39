//! The texts of an exercise that asks for rules, and of the steps of "Write Raft".

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The heading of the fields, in an exercise that also has a condition to reach.
pub const YOUR_RULE: &str = "Your rule";
/// The button that checks the reader's rule.
pub const CHECK: &str = "Check this rule";
/// The label of the words that an expression can have.
pub const WORDS: &str = "You can use numbers, parentheses and these words:";
/// The message while a run is searched.
pub const SEARCHING: &str = "Searching for a run in which your rule fails …";
/// The message about a run that violates a safety property.
pub const VIOLATES: &str = "This run has your rule, and violates a safety property.";
/// The message about a run without progress.
pub const STALLS: &str = "This run has your rule, and the cluster does not reach the goal of the run.";
/// The message if no run fails.
pub const NO_RUN: &str =
    "Your rule fails in no simple run, but it is not right. Correct this answer to solve the exercise.";
/// The message about a right rule.
pub const RIGHT: &str = "Right: your rule always gives the right answer. The run starts again with your rule.";
/// The message about a run that has lost the header or the steps of its exercise, such as a counterexample.
pub const OTHER_RUN: &str = "This is not the run of the exercise. Check a rule to return to it.";

/// The button that opens the previous step.
pub const PREVIOUS: &str = "Previous";
/// The button that closes a step.
pub const LEAVE: &str = "Leave the course";
/// The button that opens the next step.
pub const NEXT: &str = "Next step";
/// The question after a right rule.
pub const NEARLY: &str = "This expression is nearly right. In which run does it fail?";
/// The button that opens this run.
pub const SHOW: &str = "Show this run";
/// The message after the last step.
pub const ALL_DONE: &str = "That was the last rule.";

/// Returns the number of a step.
pub fn step(step: usize, of: usize) -> Text {
    text!("Step {n} of {all}", n = step, all = of)
}

/// Returns the button that shows the next hint.
pub fn hint(hint: usize, of: usize) -> Text {
    text!("Hint {n} of {all}", n = hint, all = of)
}

/// The answer to a check in a counterexample whose link has no exercise.
pub const LACKS_EXERCISE: &str =
    "This link lacks the exercise. Open the link of the exercise, and check your rule there.";
