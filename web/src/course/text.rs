//! The texts that both courses share, and those of their cards in the library.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that starts the course.
pub const START: &str = "Start the course";
/// The button that restarts the course.
pub const AGAIN: &str = "Start again";
/// The list of lessons.
pub const CHAPTERS: &str = "All chapters and extras";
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

/// Returns the button that opens the second part of the course.
pub fn part_two(title: &str) -> Text {
    text!("Part two: {title}", title = title.to_owned())
}
