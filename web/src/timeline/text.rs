//! The texts of the card that goes to an event.

use raft_sim_engine::timeline::go_to::Stop;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The title of the card.
pub const TITLE: &str = "Go to an event";
/// The label of the choice of events.
pub const KIND: &str = "Kind of event";
/// The button that goes to the previous event.
pub const PREVIOUS: &str = "‹ Previous";
/// The button that goes to the next event.
pub const NEXT: &str = "Next ›";
/// The label of the field for a time.
pub const MOMENT: &str = "Go to this time";
/// The button that goes to the time.
pub const GO: &str = "Go";
/// The label of the field for a condition.
pub const CONDITION: &str = "Condition";
/// The label of the time limit.
pub const WITHIN: &str = "Simulated time limit";
/// The words before the time limit.
pub const AT_MOST: &str = "At most ";
/// The button that opens the comparison of two runs.
pub const COMPARE: &str = "Compare with another run …";
/// The button that starts the search.
pub const RUN: &str = "Run until the condition holds";
/// The button that cancels the search.
pub const CANCEL: &str = "Cancel";

/// Returns the name of a kind of event.
pub fn kind(stop: Stop) -> &'static str {
    match stop {
        Stop::Message => "a message arrives",
        Stop::Lost => "a message is lost",
        Stop::Candidate => "an election starts",
        Stop::Election => "a leader is elected",
        Stop::Commit => "entries are committed",
        Stop::Answer => "a client receives a response",
        Stop::Crash => "a server stops or starts",
        Stop::Link => "links are cut or healed",
        Stop::Mark => "the scenario shows a note",
        Stop::Section => "a section begins",
        Stop::Violation => "a safety property is violated",
    }
}

/// Returns the error for a text that is not a time.
pub fn no_moment(text: &str) -> Text {
    let text: String = text.chars().take(20).collect();
    text!(
        "“{text}” is not a time. Write a number and its unit, such as 820ms or 1.5s, up to one day.",
        text = Text::verbatim(text)
    )
}

/// Returns the progress of a search for an event.
pub fn looks(what: Text, now: String) -> Text {
    text!("Searching: {what} … {now}", what, now)
}

/// Returns the message about a found event.
pub fn found(what: Text, at: String) -> Text {
    text!("At {at}: {what}.", at, what)
}

/// Returns the message if there is no later event of a kind.
pub fn none_after(what: Text, within: Text) -> Text {
    text!("Not in the next {within}: {what}.", within, what)
}

/// Returns the message if there is no earlier event of a kind.
pub fn none_before(what: Text) -> Text {
    text!("Not before this time: {what}.", what)
}

/// Returns the message if the answers of the user's program end before a search has a result.
pub fn unanswered(what: Text, at: String) -> Text {
    text!("Not up to {at}, where the answers of the program end: {what}.", at, what)
}

/// Returns a limit of simulated time.
pub fn limit(seconds: u64) -> Text {
    match seconds {
        3_600 => "1 hour".into(),
        60 => "1 minute".into(),
        61.. => text!("{n} minutes", n = seconds / 60),
        _ => text!("{n} seconds", n = seconds),
    }
}

/// Returns the message about a condition that did not become true.
pub fn nowhere(what: &str, within: String) -> Text {
    text!("“{what}” did not happen within {within}.", what = Text::verbatim(what), within)
}
