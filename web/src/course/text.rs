//! The texts that both courses share, and those of their cards in the library.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that starts the course.
pub const START: &str = "Start the course";
/// The button that restarts the course.
pub const AGAIN: &str = "Start again";
/// The link to the contents.
pub const CONTENTS: &str = "All chapters and practice";
/// The description of "Test yourself" in the contents.
pub const ABOUT_TEST: &str = "Fifteen questions on both parts. A wrong answer names the chapter to revisit.";
/// The same for the game.
pub const ABOUT_GAME: &str = "You are the network, and decide which messages arrive.";
/// The same for "Write Raft".
pub const ABOUT_RULES: &str = "Write twelve rules as expressions, and have each one checked.";
/// The button that opens the previous lesson.
pub const PREVIOUS: &str = "Previous";
/// The button that closes the course.
pub const LEAVE: &str = "Leave the course";
/// The message if a link names a lesson that does not exist.
pub const NO_LESSON: &str = "This link could not be opened.";

/// Returns the progress in the course.
pub fn progress(done: usize, of: usize) -> Text {
    text!("{done} of {all} chapters done", done, all = of)
}

/// Returns the button that continues the course.
pub fn continue_with(lesson: usize) -> Text {
    text!("Continue with chapter {n}", n = lesson)
}

/// Returns the heading of a part in the contents.
pub fn part(number: usize, title: &str) -> Text {
    text!("Part {number}: {title}", number, title = title.to_owned())
}
