//! The texts of the search for violations.

use super::{Finding, Tally};
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The name of the search, for screen readers.
pub const FIND: &str = "Find a run that violates a safety property";
/// The explanation of the search.
pub const ABOUT: &str = "The explorer tries schedules in this browser. It continues from schedules that reach new states, and shortens the run that it finds.";
/// The label of the start.
pub const FROM: &str = "Start from";
/// The choice of any small cluster as the start.
pub const ANYWHERE: &str = "any small cluster";
/// The choice of the current run as the start.
pub const HERE: &str = "this run at this time";
/// The label of the fault budget.
pub const FAULTS: &str = "Faults per run";
/// The label of the time limit.
pub const TIME_LIMIT: &str = "Time limit";
/// The button that starts the search.
pub const BEGIN: &str = "Search for a violation";
/// The search with the program of the Code tab.
pub const BY_TESTS: &str = "The tests in the Code tab search your program, with fixed and random faults.";
/// The search with the program of `raftlab play`.
pub const BY_RAFTLAB: &str = "To search your program with fixed and random faults, run `raftlab test`.";
/// The button that shows the form of the search.
pub const OPTIONS: &str = "Options";
/// The button that cancels the search.
pub const CANCEL: &str = "Cancel";
/// The button that opens the result.
pub const OPEN: &str = "Open it";
/// The message before the first progress.
pub const BEGINS: &str = "The search starts.";
/// The message after the shortening of a found run was cancelled.
pub const CANCELLED: &str = "Cancelled.";
/// The error for a run that already has a violation.
pub const ALREADY_VIOLATED: &str =
    "A safety property was violated before this time. Step back to an earlier time, or search from any small cluster.";

/// The heading of the random runs.
pub const RANDOM_RUNS: &str = "Repeat in this browser";
/// The explanation of the random runs.
pub const RANDOM_RUNS_ABOUT: &str =
    "Random runs of small clusters with all rules on, checked after every event. No run may violate a safety property.";

/// Returns the button that starts the random runs.
pub fn check_random_runs(count: u64) -> Text {
    text!("Check {n} random runs", n = grouped(count))
}

/// Returns a time limit.
pub fn seconds(n: u64) -> Text {
    text!("{n} seconds", n)
}

/// Returns the amount of work so far.
pub fn tried(tally: &Tally) -> Text {
    let Tally { runs, events, milliseconds } = *tally;
    let events = grouped(events);
    let time = format!("{}.{}", milliseconds / 1_000, milliseconds % 1_000 / 100);

    match runs {
        1 => text!("1 run, {events} events, {time} s", events, time),
        _ => text!("{runs} runs, {events} events, {time} s", runs = grouped(runs), events, time),
    }
}

/// Returns the message of a running search.
pub fn searching(tried: Text) -> Text {
    text!("No violation yet in {tried}.", tried)
}

/// Returns the message while a found run is being shortened.
pub fn shortening(tried: Text) -> Text {
    text!("Found. Shortening the run: {tried}.", tried)
}

/// Returns the message about a found violation.
pub fn found(found: &Finding, tried: Text) -> Text {
    let Finding { property, original_steps: before, steps: after, servers, .. } = found;
    text!(
        "{property} is violated in {after} steps on {servers} servers (shortened from {before} steps). Searched: {tried}.",
        property = property.to_string(),
        after,
        servers,
        before,
        tried
    )
}

/// Returns the message if no violation was found.
pub fn not_found(tried: Text) -> Text {
    text!("No violation in {tried}.", tried)
}

/// Returns the message after a cancelled search.
pub fn cancelled(tried: Text) -> Text {
    text!("Cancelled. No violation in {tried}.", tried)
}

/// Returns the message after a failed search.
pub fn failed(why: &str) -> Text {
    text!("The search stopped: {why}", why = why.to_owned())
}
