//! The texts of a card's questions. The texts of facts and steps are in `raft_sim_explain::narration::why`.

use raft_core::{Position, Time};
use raft_sim_explain::narration::why::Said;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common::moment;

/// The label of the choice of questions.
pub const QUESTION: &str = "Question";
/// The button that searches for steps.
pub const TAKE: &str = "What would it take?";
/// The button that cancels the search.
pub const STOP: &str = "Stop";
/// The button that executes the steps.
pub const DO: &str = "Run these steps";
/// The button that asks the question again.
pub const AGAIN: &str = "Ask again now";
/// The note that the run has changed since the answer.
pub const CHANGED: &str = "The run has changed since this answer. Ask again.";
/// The note that the steps had another result.
pub const MISSED: &str = "The steps had a different result. Search again.";

/// Returns the time of an answer about the past.
pub fn asked(at: Time) -> Text {
    text!("This answer is about {time}.", time = moment(at))
}

/// Returns the button that goes to the time of the answer.
pub fn back(at: Time) -> Text {
    text!("Back to {time}", time = moment(at))
}

/// Returns the note that an answer is about `meant`, although `selected` is another entry at the same index.
pub fn other_entry(meant: Position, selected: Position, is_committed: bool) -> Said {
    let index = meant.index;
    let text = if is_committed {
        text!(
            "Entry {index} of term {meant} is committed. It replaces entry {index2} of term {entry}.",
            index,
            meant = meant.term,
            index2 = index,
            entry = selected.term
        )
    } else {
        text!(
            "Logs differ at entry {index}. This answer is about the entry of term {meant}, not of term {entry}.",
            index,
            meant = meant.term,
            entry = selected.term
        )
    };
    (text, Some("§5.3"))
}

/// Returns the text of an executed step.
pub fn done(step: usize, total: usize, instruction: Text) -> Text {
    text!("Step {n} of {all}: {order}", n = step, all = total, order = instruction)
}
