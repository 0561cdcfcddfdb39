//! The texts around the questions of "Test yourself".

use raft_sim_classroom::possible_logs::exam::{Proof, Question};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The label of the choice that starts another round.
pub const DIFFICULTY: &str = "Difficulty";
/// The warning after that choice, if the round has answers.
pub const DISCARDS: &str = "Another difficulty starts a new round, and discards your answers.";
/// The button that accepts this.
pub const NEW_ROUND: &str = "Start a new round";
/// The button that declines it.
pub const KEEP_ROUND: &str = "Keep this round";
/// The heading of what all questions assume.
pub const ASSUMPTIONS: &str = "Assumptions";
/// The button that submits an answer.
pub const CHECK: &str = "Check answer";
/// The note beside it, if the answer is a set of servers.
pub const TICK_ALL: &str = "Tick all that are right.";
/// The verdict on a right answer.
pub const RIGHT: &str = "✓ Right.";
/// The mark of a box that belongs to the right answer.
pub const RIGHT_BOX: &str = "✓ right answer";
/// The mark of a chosen box that does not.
pub const WRONG_BOX: &str = "✕ wrong answer";
/// The words before the misconception behind a wrong answer.
pub const BELIEF: &str = "This wrong belief leads to your answer:";
/// The description of a proof.
pub const PROOF: &str = "This run shows the right answer to your question.";
/// The button that opens the story of a question.
pub const TO_STORY: &str = "See it in a story";
/// The button after a verdict.
pub const NEXT: &str = "Next question";
/// The same after the last question.
pub const TO_RESULT: &str = "See your result";
/// The button that starts another round.
pub const AGAIN: &str = "New questions";
/// The same with the next difficulty.
pub const HARDER: &str = "Harder questions";

/// Returns the position in a round.
pub fn position(number: usize, all: usize) -> Text {
    text!("Question {number} of {all}", number, all)
}

/// Returns the verdict on a wrong answer.
pub fn wrong(right: &str) -> Text {
    text!("✕ The right answer is: {right}.", right = Text::verbatim(right))
}

/// Returns the link to the chapter for a wrong answer.
pub fn revisit(number: usize, title: &str) -> Text {
    text!("Revisit chapter {number}: {title}", number, title = title.to_owned())
}

/// Returns the result of a round.
pub fn score(points: usize, all: usize) -> Text {
    text!("You got {points} of {all} right.", points, all)
}

/// Returns the addition to the reason of an answer that a reader of the course needs.
pub fn note(question: &Question) -> Option<Text> {
    (question.proof == Proof::Bug("no-noop")).then(|| {
        text!("Reads still wait for the leader's first commit. The outdated read in chapter 14 needs a leader that skips this wait, too.")
    })
}
