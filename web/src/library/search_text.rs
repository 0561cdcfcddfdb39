//! The texts of the search field.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The label of the field.
pub const FIELD: &str = "Ask a question, or paste a line of your log";
/// The text in the library's field, until it has the focus.
pub const IN_LIBRARY: &str = "Search, or ask a question";
/// The text in the small field of the header, until it has the focus.
pub const ASK: &str = "Ask …";
/// The label of the results.
pub const RESULTS: &str = "Answers, best match first";
/// The row for a link or a scenario.
pub const OPEN: &str = "Open this run";
/// The row for a log with several lines.
pub const CHECK_LOG: &str = "Check this log for violations";
/// The row that opens the editor for a program.
pub const OWN_RAFT: &str = "Write your own Raft in JavaScript";
/// The text of a first row that does not answer the question.
pub const NEAR: &str = "A related scenario.";
/// The message if nothing was found.
pub const NOTHING: &str = "Nothing fits. Try fewer words, a name such as nextIndex, a problem such as \"the leader changes often\", or the warnings and errors of your log.";

/// Returns the line that names the scenario of a problem in a log.
pub fn mechanism(title: &str) -> Text {
    text!("See the mechanism: {title}", title = title.to_owned())
}
