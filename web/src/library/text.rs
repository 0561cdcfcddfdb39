//! The texts of the library.

use raft_library::stories::Counterpart;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The title of the first card at the end of a story.
pub const NEXT_STORY: &str = "Next story";

/// The name of the library.
pub const TITLE: &str = "Library";
/// The heading of its first page, and the line below it.
pub const START_HERE: (&str, &str) = ("Start here", "Four stories show how Raft works. The topics have the others.");
/// The same for the contents of the course.
pub const COURSE: (&str, &str) = ("The course", "Invent Raft rule by rule, and then prepare it for production.");
/// The same for the trials.
pub const TRIALS: (&str, &str) = ("Try this", "In each trial, you change a running cluster and measure the effect.");
/// The same for the exercises.
pub const EXERCISES: (&str, &str) =
    ("Exercises", "Reach the goal of an exercise. The share link of your run is the solution.");
/// The same for the saved runs.
pub const SAVED_WORK: (&str, &str) = ("Saved work", "Open a saved run, or begin a new one.");
/// The way to the game, and where it leads.
pub const PLAY: (&str, &str) = ("Play and break", "Sixteen levels in which you are the network");
/// The way to the tools for a class.
pub const FOR_CLASS: (&str, &str) = ("Teach a class", "Slides, embeds, homework and exams");
/// The way to the problems of real clusters.
pub const PROBLEMS: (&str, &str) = ("My cluster has a problem", "Slow disks, lost servers, and your own log");
/// The way to the sandbox.
pub const SANDBOX: (&str, &str) = ("Sandbox", "Five servers that have just started");
/// The heading of the scenarios without a rule, and the line below it.
pub const BUGS: (&str, &str) = ("Bugs to watch", "Each story breaks one rule of Raft, and shows the harm.");
/// The link to the pages of the answers.
pub const PAGES: &str = "These answers as pages that you can link to";

/// Returns the number of stops in a story.
pub fn stops(count: usize) -> Text {
    match count {
        1 => "1 stop".into(),
        n => text!("{n} stops", n),
    }
}

/// Returns the link to the counterpart of a story.
pub fn counterpart(kind: Counterpart) -> &'static str {
    match kind {
        Counterpart::WithoutRule => "Without the rule",
        Counterpart::WithRule => "With the rule",
        Counterpart::WithFix => "With the fix",
        Counterpart::WithoutFix => "Without the fix",
    }
}
