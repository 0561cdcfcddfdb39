//! The texts of "Could these logs exist?".

use raft_sim_classroom::possible_logs::Committed;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The answer for logs that a run can have.
pub const POSSIBLE: &str = "Raft can reach these logs.";
/// The answer for logs that no run has.
pub const IMPOSSIBLE: &str = "Raft cannot reach these logs.";
/// The heading of the forms of a question.
pub const AS_TASK: &str = "Ask about these logs";
/// The button that opens the exam.
pub const EXAM: &str = "Make exam questions …";
/// The heading of the run to the logs.
pub const HISTORY: &str = "How does Raft get there?";
/// The label of the switch that makes the link a question.
pub const AS_QUESTION: &str = "The link opens without the answer";
/// The task of such a link.
pub const TASK: &str = "Can the servers have these logs? Who can win the next election, and which entries can be lost?";
/// The button below it.
pub const SHOW: &str = "Show the answer";
/// The heading of the candidates.
pub const ELECTION: &str = "Who can win the next election?";
/// The heading of the entries.
pub const ENTRIES: &str = "Which entries are safe?";
/// The columns of the table of entries.
pub const COLUMNS: [&str; 5] = ["Entry", "Term", "Servers", "Committed", "Can be lost"];
/// The explanation of the column *Committed*.
pub const COMMITTED: &str = "Committed: a leader stored an entry of its own term on a majority, this one or one after it. \"Perhaps\" means that only some runs to these logs did this.";
/// The button that plays the run.
pub const PLAY: &str = "Play the run to these logs";
/// The label of the link.
pub const LINK: &str = "Link to these logs";
/// The button that makes the logs a question of the exam.
pub const ON_SHEET: &str = "Put these logs on an exam sheet …";

/// Returns the answer for logs that end after the last index that the check can follow.
pub fn unchecked(last: usize) -> Text {
    text!("Past index {last}, the whiteboard cannot check whether Raft can reach these logs. They still play.", last)
}

/// Returns the error for one question too many.
pub fn sheet_is_full(most: usize) -> Text {
    text!("The exam already has {most} questions with your logs: remove one of them first.", most)
}

/// Returns the word for the commitment of an entry.
pub fn committed(committed: Committed) -> &'static str {
    match committed {
        Committed::Yes => "yes",
        Committed::Maybe => "perhaps",
        Committed::No => "no",
    }
}
