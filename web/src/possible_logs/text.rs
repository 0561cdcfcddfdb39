//! The texts of "Could these logs exist?".

use raft_core::{ServerId, Term};
use raft_sim_classroom::possible_logs::Committed;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common;

/// The title of the dialog.
pub const TITLE: &str = common::POSSIBLE_LOGS;
/// The explanation of the grid.
pub const ABOUT: &str = "Type or click the term of each entry. Each row is the log of a server.";
/// The title of the field for a printed table.
pub const PASTE: &str = "Paste the logs of a question";
/// The button that reads it.
pub const READ: &str = "Read these logs";
/// The title of the fields for the things that a question says about each server.
pub const FACTS: &str = "Leader, crashes, terms and votes";
/// The explanation of these fields.
pub const ABOUT_FACTS: &str = "Write what the question says about a server:";
/// The answer while these fields have a mistake.
pub const UNREADABLE: &str = "These logs cannot be read.";
/// The answer after a pasted text with a mistake.
pub const REFUSED: &str = "The pasted text cannot be read.";
/// The sentence after it.
pub const EARLIER_LOGS: &str = "The grid still has the earlier logs.";
/// The label of the switch that makes the link a question.
pub const AS_QUESTION: &str = "The link opens without the answer";
/// The task of such a link.
pub const TASK: &str = "Can the servers have these logs? Who can win the next election, and which entries can be lost?";
/// The button below it.
pub const SHOW: &str = "Show the answer";
/// The heading of the elections of the run.
pub const HISTORY: &str = "Who voted in the shortest run?";
/// The name of the grid.
pub const GRID: &str = "Logs";
/// The label of the number of servers.
pub const SERVERS: &str = "Servers";
/// The label of the switch for empty entries.
pub const NO_OP: &str = "New leaders append an empty entry (§8)";
/// The answer for logs that a run can have.
pub const POSSIBLE: &str = "Yes, these logs are possible.";
/// The answer for logs that no run has.
pub const IMPOSSIBLE: &str = "No, these logs are impossible.";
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
/// The button that starts a cluster with the logs.
pub const GO_ON: &str = "Go on from here";
/// The label of the link.
pub const LINK: &str = "Link to these logs";
/// The button that makes the logs a question of the exam.
pub const ON_SHEET: &str = "Put these logs on an exam sheet …";

/// Returns the sentence that leads to the fields for facts.
pub fn place_of_facts() -> Text {
    text!("Its field is under “{title}”.", title = FACTS)
}

/// Returns the error for one question too many.
pub fn sheet_is_full(most: usize) -> Text {
    text!("The exam already has {most} questions with your logs: remove one of them first.", most)
}

/// Returns the name of a cell for screen readers.
pub fn cell(server: Text, index: usize, term: Option<u64>) -> Text {
    match term {
        Some(term) => text!("{server}, entry {index}: term {term}", server, index, term),
        None => text!("{server}, entry {index}: empty", server, index),
    }
}

/// Returns the word for the commitment of an entry.
pub fn committed(committed: Committed) -> &'static str {
    match committed {
        Committed::Yes => "yes",
        Committed::Maybe => "perhaps",
        Committed::No => "no",
    }
}

/// Returns the leaders of the shortest run.
pub fn leaders(leaders: &[(Term, ServerId)]) -> Text {
    let leaders = leaders.iter().map(|(term, server)| text!("{server} in term {term}", server, term));
    text!("Leaders of the shortest run: {leaders}.", leaders = Text::list(leaders))
}
