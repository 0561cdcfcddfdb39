//! The texts of a lesson.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that pauses the run.
pub const PAUSE: &str = "Pause";
/// The message after an action of the reader.
pub const CHANGED: &str = "You changed the run.";
/// The explanation of this message.
pub const CHANGED_ABOUT: &str = "The lesson waits where you left it.";
/// The button that returns to the run of the lesson.
pub const BACK: &str = "Back to the lesson";
/// The words before the sentence at the end.
pub const REMEMBER: &str = "✓ Done. Remember:";
/// The button that starts the lesson again.
pub const AGAIN: &str = "Watch again";
/// The button after the last lesson.
pub const EXERCISES: &str = "More exercises";
/// The button that returns to the previous text.
pub const EARLIER: &str = "← Back";
/// The button that opens the previous lesson.
pub const PREVIOUS: &str = "Previous lesson";

/// Returns the heading of a lesson.
pub fn title(lesson: usize, of: usize, title: &str) -> Text {
    text!("Lesson {n} of {all} · {title}", n = lesson, all = of, title = title.to_owned())
}

/// Returns the text of the button that opens a lesson.
pub fn open(lesson: usize) -> Text {
    text!("Open lesson {n}", n = lesson)
}
