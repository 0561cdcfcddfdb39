//! The texts of exercises.

use raft_core::{ServerId, Term, Time};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common::moment;

/// The heading of the task.
pub const TASK: &str = "Your task";
/// The way to act in the calm frame.
pub const HOW: &str = "Press a server or a message to act on it.";
/// The button that opens the dialog with the link to submit.
pub const SHARE: &str = "Share as your solution";

/// The message if the run lacks a step of the exercise.
pub const OTHER: &str = "This run does not count as a solution. Keep the settings and steps of the exercise, and add your actions after them.";

/// The note on an edited copy of a built-in exercise.
pub const EDITED: &str = "This is another exercise than the library's with this title, and does not count for it.";

/// The button that copies the link of the exercise.
pub const FOR_STUDENTS: &str = "Copy the link for students";

/// The button that removes the reader's actions.
pub const START_OVER: &str = "Start over";
/// The button that ends the pause in which the reader takes over.
pub const LET_RUN: &str = "Let time run";

/// The button that goes to the moment at which the goal is reached.
pub const GO_THERE: &str = "Go there";
/// The verdict on a run that is allowed, and does not solve the exercise.
pub const NOT_REACHED: &str = "This run does not reach the goal.";
/// The verdict on a run from which the reader has deleted the line of a rule.
pub const RULE_MISSING: &str = "This run has no line for your rule, so it does not count. Check a rule to add one.";
/// The button that goes to a question without an answer.
pub const ANSWER_IT: &str = "Answer it";
/// The warning about a link that lacks a typed rule.
pub const UNCHECKED_RULE: &str = "The rule that you have typed is not in this link yet. Check or run it first.";
/// The way to begin again if the page no longer knows the exercise.
pub const OPEN_AGAIN: &str = "To start over, open the link of the exercise again.";

/// The answer to the question of the exercise `two-leaders`.
pub const TWO_LEADERS: &str = "Election Safety allows this: it forbids only two leaders of the same term. These two lead different terms, and the older one cannot commit a new entry.";

/// A question has no written answer yet.
pub fn unanswered(question: &str) -> Text {
    text!("You have not answered “{question}” yet.", question = Text::verbatim(question))
}

/// The exercise is solved.
pub fn reached(at: Time) -> Text {
    text!("You reached the goal at {moment}.", moment = moment(at))
}

/// The exercise is solved after the present moment.
pub fn reached_later(at: Time) -> Text {
    text!("This run reaches the goal later, at {moment}.", moment = moment(at))
}

/// The rules that the reader has written solve the exercise.
pub fn rules_right(rules: &str) -> Text {
    text!("“{rule}” gives the paper's answers.", rule = Text::verbatim(rules))
}

/// A rule that the reader must write is still wrong.
pub fn rule_wrong(rule: &str) -> Text {
    text!("“{rule}” does not give the paper's answers.", rule = Text::verbatim(rule))
}

/// The goal is missed, because its term has a leader.
pub fn won(leader: ServerId, term: Term) -> Text {
    text!("The goal is missed: {leader} has won term {term}. Go back, and try another order.", leader, term)
}

/// The goal is missed, because its term is over.
pub fn term_over(server: ServerId, term: Term) -> Text {
    text!("The goal is missed: {server} has left term {term}. Go back, and try another order.", server, term)
}

/// The goal is missed, because the time after its `within` is over.
pub fn time_over(limit: Time, until: Time) -> Text {
    text!(
        "The goal is missed: its time limit of {limit} has ended at {moment}. Go back, or start over.",
        limit = Text::verbatim(limit),
        moment = moment(until)
    )
}

/// An action that the exercise does not allow.
pub fn over(action: &str, allowed: &str) -> Text {
    text!(
        "“{action}” is not allowed. This exercise allows only: {allowed}.",
        action = Text::verbatim(action),
        allowed = Text::verbatim(allowed)
    )
}

/// An action that no exercise allows.
pub fn forbidden(action: &str) -> Text {
    text!("“{action}” is not allowed: an exercise has fixed settings.", action = Text::verbatim(action))
}
